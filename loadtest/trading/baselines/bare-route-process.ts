import { createBareRoute } from "@lockstep/gateway/http/bare-route";
import { type Form, PLACE_ORDER_URL } from "../orders/place-order.ts";
import { sayReady, stopOnSignal } from "../../bench/server-ready.ts";
import { orderSchemas } from "./order-schemas.ts";

/**
 * Process with the baseline of the HTTP load test: the route that places orders, with the gateway's plugins, schema and
 * authentication, but without a cluster behind it.
 *
 *     node bare-route-process.js KEY FORM REPLY
 */
const [key, form, replyText] = process.argv.slice(2);
const reply = JSON.parse(replyText) as object;
const app = await createBareRoute({
  url: PLACE_ORDER_URL,
  ...orderSchemas(form as Form, reply),
  reply,
  developmentKey: { key, principalId: 1, roles: 1 },
  limits: { requestsPerSecondMax: 1_000_000_000 },
});
sayReady({ url: await app.listen({ host: "127.0.0.1", port: 0 }) });
stopOnSignal(() => app.close());
