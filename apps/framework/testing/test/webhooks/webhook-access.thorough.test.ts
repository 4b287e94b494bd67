import { expect, onTestFinished, test } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../../host/test/node-in-process.ts";
import { signedBy } from "../../../host/test/public-node.ts";
import { application } from "../../ticker/application.ts";

test("a webhook reads a whole channel, so only an operator's key without limits may add one", async () => {
  const node = await startNodeInProcess(application, {});
  onTestFinished(() => node.stop());
  const { app } = node.gateway;
  const operate = (url: string, payload: object) =>
    app.inject({ method: "POST", url, headers: { "x-lockstep-key": DEVELOPMENT_KEY }, payload });
  await operate("/v1/access/create-principal", { principalId: 71, roles: ["operator"], name: "operator" });
  await operate("/v1/access/create-principal", { principalId: 72, roles: ["trader"], name: "trader" });
  const statusWith = async (key: object): Promise<number> => {
    const { keyId, secret } = (await operate("/v1/keys", key)).json<{ keyId: string; secret: string }>();
    const payload = JSON.stringify({ url: `${node.url}/livez`, channel: "access.access", key: "99" });
    const proof = signedBy({ key: keyId, secret }, "POST", "/v1/webhooks", payload);
    const headers = { ...proof, "content-type": "application/json" };
    return (await app.inject({ method: "POST", url: "/v1/webhooks", headers, payload })).statusCode;
  };
  const limits = [{ rights: ["operate"] }, { rights: ["read", "operate"] }, { accounts: "1" }];
  for (const limit of limits) expect(await statusWith({ principalId: 71, ...limit })).toBe(403);
  expect(await statusWith({ principalId: 72 })).toBe(403);
  expect(await statusWith({ principalId: 71 })).toBe(200);
});
