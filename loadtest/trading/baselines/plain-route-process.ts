import Fastify from "fastify";
import { type Form, PLACE_ORDER_URL } from "../orders/place-order.ts";
import { sayReady, stopOnSignal } from "../../bench/server-ready.ts";
import { orderSchemas } from "./order-schemas.ts";

/**
 * Process with the baseline of the HTTP load test: Fastify without a plugin, and the route that places
 * orders, which validates the same JSON and answers at once.
 *
 *     node plain-route-process.js FORM REPLY
 */
const [form, replyText] = process.argv.slice(2);
const reply = JSON.parse(replyText) as object;
const { bodySchema, replySchema } = orderSchemas(form as Form, reply);
const app = Fastify({ ajv: { customOptions: { allowUnionTypes: true } } });
app.post(PLACE_ORDER_URL, {
  schema: { body: bodySchema, response: { 200: replySchema } },
  handler: async () => reply,
});
sayReady({ url: await app.listen({ host: "127.0.0.1", port: 0 }) });
stopOnSignal(() => app.close());
