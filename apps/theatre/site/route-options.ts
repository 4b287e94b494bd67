import { refuseOtherSites } from "@lockstep/gateway/access/session-cookie";
import { connectionOf } from "@lockstep/gateway/http/connection-of";

/** Requests that one connection may send in a second: a class that opens a show together sends fewer. */
const PAGES_PER_SECOND = 100;
const TEN_MINUTES_MS = 600_000;
const HOLDS_IN_TEN_MINUTES = 60;

/** Options of the site's pages. Visitors have no keys: a page acts as the guest of its cookie, and limits count connections. */
export const PAGE: object = {
  schema: { hide: true },
  config: {
    access: "public",
    rateLimit: { max: PAGES_PER_SECOND, timeWindow: 1_000, keyGenerator: connectionOf },
  },
};

/** Options of forms that send a command. */
export const FORM: object = { ...PAGE, onRequest: refuseOtherSites };

/** Options of forms by which a visitor becomes a guest with an account. */
export const GUEST_FORM: object = {
  ...FORM,
  config: {
    access: "public",
    addsEntry: true,
    rateLimit: { max: HOLDS_IN_TEN_MINUTES, timeWindow: TEN_MINUTES_MS, keyGenerator: connectionOf },
  },
};
