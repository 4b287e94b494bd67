import type { RouteAccess } from "@lockstep/gateway/gateway-plugin";

/**
 * Makes Fastify's options for routes of pages and monitoring: they are answered also under pressure, and not listed at
 * `/docs`.
 */
export function unlistedRoute(access: RouteAccess): { readonly config: object; readonly schema: object } {
  return { config: { rateLimit: false, pressureHandler: () => undefined, access }, schema: { hide: true } };
}

/** Options of such a route that needs no credential. */
export const UNLISTED_ROUTE: object = unlistedRoute("public");
