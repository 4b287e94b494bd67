import Fastify from "fastify";
import { Pool } from "pg";
import { sayReady, stopOnSignal } from "../server-ready.ts";
import type { SqlRoute } from "./postgres-comparison.ts";

/**
 * Process with what a team would build on PostgreSQL: Fastify, a pool, and one prepared statement for each request. It has no
 * authentication.
 *
 *     node postgres-app-process.js DATABASE-URL CONNECTIONS ROUTES
 */
const [connectionString, connections, routes] = process.argv.slice(2);
const pool = new Pool({ connectionString, max: Number(connections) });
const app = Fastify();
for (const { path, fields, text, isKeyed } of JSON.parse(routes) as SqlRoute[]) {
  const properties = Object.fromEntries(fields.map((field) => [field, { type: "integer" }]));
  app.post<{ Body: Record<string, number> }>(path, {
    schema: { body: { type: "object", properties, required: fields } },
    async handler({ body, headers }) {
      const values = [
        ...fields.map((field) => body[field]),
        ...(isKeyed ? [headers["idempotency-key"]] : []),
      ];
      return (await pool.query<object>({ name: path, text, values })).rows[0];
    },
  });
}
sayReady({ url: await app.listen({ host: "127.0.0.1", port: 0 }) });
stopOnSignal(async () => {
  await app.close();
  await pool.end();
});
