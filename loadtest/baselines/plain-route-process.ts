import Fastify from "fastify";
import { exchangeProtocol, PLACE_ORDER_URL } from "../orders/place-order.ts";
import { sayReady, stopOnSignal } from "../bench/server-ready.ts";

/**
 * Process with the baseline of the HTTP load test: Fastify without a plugin, and the route that places
 * orders, which validates the same JSON and answers at once.
 *
 *     node plain-route-process.js REPLY
 */
const reply = JSON.parse(process.argv[2]) as object;
const app = Fastify({ ajv: { customOptions: { allowUnionTypes: true } } });
app.post(PLACE_ORDER_URL, {
  schema: {
    body: exchangeProtocol.named("PlaceOrder")!.jsonSchema,
    response: { 200: exchangeProtocol.named("OrderPlaced")!.jsonSchema },
  },
  handler: async () => reply,
});
sayReady({ url: await app.listen({ host: "127.0.0.1", port: 0 }) });
stopOnSignal(() => app.close());
