import { Role } from "@lockstep/domain/contract/context";
import type { Catalog } from "@lockstep/gateway/catalog";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { Deliveries } from "./deliveries.ts";
import { secretOf, secretText } from "./standard-webhooks.ts";
import type { Webhook } from "./webhooks-service.ts";

type Target = Pick<Webhook, "url" | "channel" | "key">;

/** A webhook reads a whole channel, private or not, so a key with any limit may not add one. */
const access = { right: "all", roles: Role.Operator, refusal: "Only operators may add webhooks." } as const;

/** Serves `POST /v1/webhooks`, which knows the channels and the secrets, and runs the deliveries. */
export const webhooksPlugin: GatewayPlugin = async (app) => {
  const deliveries = new Deliveries(app);
  app.addHook("onReady", async () => deliveries.start());
  app.addHook("preClose", () => deliveries.close());

  app.post("/v1/webhooks", { config: { access } }, async ({ body, principal, headers }, reply) => {
    const target = targetOf(body, app.cluster.catalog);
    const caller = { principalId: principal!.principalId, roles: Role.Gateway };
    const idempotencyKey = headers["idempotency-key"] as string | undefined;
    const answer = await app.cluster.send(caller, "webhooks.register-webhook", target, idempotencyKey);
    const added = answer.body as Pick<Webhook, "webhookId" | "addedUs">;
    const secret = secretText(secretOf(added, app.secretFor));
    return reply.header("cache-control", "no-store").send({ webhookId: added.webhookId, ...target, secret });
  });
};

/** @throws Problem that names the field */
export function targetOf(body: unknown, catalog: Catalog): Target {
  const { url, channel, key = "", ...others } = (body ?? {}) as Record<string, unknown>;
  const [other] = Object.keys(others);
  if (other !== undefined) {
    throw new Problem("UNKNOWN_FIELD", `A webhook has url, channel and key, but no ${other.slice(0, 100)}.`);
  }
  const address = typeof url === "string" && URL.canParse(url) ? new URL(url) : undefined;
  if (address === undefined || !["http:", "https:"].includes(address.protocol)) {
    throw new Problem("INVALID_PARAMETER", "url must begin with https:// or http://.");
  }
  if (address.username !== "" || address.password !== "") {
    throw new Problem(
      "INVALID_PARAMETER",
      "url must not contain a user name or password: verify the signature instead.",
    );
  }
  const entry = catalog.channel(channel as string);
  if (entry === undefined) {
    throw new Problem("UNKNOWN_CHANNEL", `channel must be one of ${catalog.channelPaths.join(", ")}.`);
  }
  const text = typeof key === "number" ? String(key) : key;
  if (typeof text !== "string" || (text !== "" && (entry.key === undefined || !entry.accepts(text)))) {
    const expected = entry.key === undefined ? "has no key" : `has a ${entry.key} as its key`;
    throw new Problem("INVALID_PARAMETER", `key does not fit: ${entry.path} ${expected}.`);
  }
  return { url: address.href, channel: entry.path, key: text };
}
