import { connectionOf } from "@lockstep/gateway/http/connection-of";
import { refuseOtherSites } from "@lockstep/gateway/access/session-cookie";

export const TEN_MINUTES_MS = 600_000;
/** Attempts to sign in from one connection: a class or an office behind one address needs some. */
const ATTEMPTS_IN_TEN_MINUTES = 100;

/** Options of routes for the nodes' own pages, which `/docs` does not list. */
export const OWN_PAGES: object = {
  schema: { hide: true },
  config: { access: "public" },
  onRequest: refuseOtherSites,
};

const rateLimit = { max: ATTEMPTS_IN_TEN_MINUTES, timeWindow: TEN_MINUTES_MS, keyGenerator: connectionOf };

/** Options of routes by which people sign in. */
export const SIGN_IN: object = { ...OWN_PAGES, config: { access: "public", rateLimit } };

/** Options of the route that adds a user without an email. Nothing else makes such a user cost the visitor anything. */
export const SIGN_UP: object = {
  ...OWN_PAGES,
  config: { access: "public", rateLimit: { ...rateLimit, max: 10 } },
};

/** Options of routes that add a way to sign in. An API key must not: the new way would outlast it and its limits. */
export const SIGNED_IN: object = { ...OWN_PAGES, config: { access: { right: "session" }, rateLimit } };
