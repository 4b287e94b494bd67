import { LockstepClient } from "@lockstep/gateway/client";
import { application } from "@lockstep/test-kit/application";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { expect, onTestFinished, test } from "vitest";
import { startNodeInProcess } from "./node-in-process.ts";

test("the client library numbers its commands, and so takes no room from idempotency keys", async () => {
  const node = await startNodeInProcess(application, { data: makeDirectory(), demo: false, history: false });
  onTestFinished(() => node.stop());
  const client = new LockstepClient({ urls: [node.url], key: "dev" });
  onTestFinished(() => client.close());
  await until(() => client.hasSessions);
  await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  expect(metrics).toMatch(/^lockstep_bound_used_ratio\{.*"idempotency keys".*\} 0$/m);
});
