import cors, { type FastifyCorsOptions } from "@fastify/cors";
import type { FastifyInstance, FastifyPluginAsync, onRequestHookHandler } from "fastify";
import { sharedPlugin } from "../shared-plugin.ts";

export interface PageAccessOptions {
  /** Origins whose web pages may call the gateway: those of the members, and others. */
  readonly corsOrigins: readonly string[];
}

/**
 * Lets web pages of other origins call the gateway. Registered before all hooks that refuse requests, so that the pages
 * can read the reason.
 */
export const pageAccess: FastifyPluginAsync<PageAccessOptions> = sharedPlugin(
  async (app, { corsOrigins }) => {
    if (corsOrigins.length === 0) return; // Only the node's own pages may call.
    await app.register(corsForPages, {
      origin: [...corsOrigins],
      methods: ["GET", "POST", "PUT", "DELETE"],
      exposedHeaders: "*", // Pages may read and send any header: plug-ins have their own.
      maxAge: 600,
    });
  },
);

/** Registers `@fastify/cors` so that its hook sees only requests of pages. It has no option for that. */
const corsForPages: FastifyPluginAsync<FastifyCorsOptions> = sharedPlugin(async (app, options) => {
  const addHook = (name: "onRequest", hook: onRequestHookHandler): unknown =>
    app.addHook(name, (request, reply, done) => {
      if (request.headers.origin !== undefined || request.method !== "POST") {
        return hook.call(app, request, reply, done);
      }
      done(); // No cache stores the answer to a POST, so it needs no `Vary`.
    });
  await new Promise((resolve) =>
    cors(Object.create(app, { addHook: { value: addHook } }) as FastifyInstance, options, resolve),
  );
});
