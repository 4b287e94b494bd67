import type * as ticketing from "./messages/ticketing.ts";
import type * as ticketingHistory from "./messages/ticketing-history.ts";
import type {} from "@lockstep/gateway/client/lockstep-api";

declare module "@lockstep/gateway/client/lockstep-api" {
  interface KnownApis {
    readonly ticketing: ticketing.Api;
    readonly ticketingHistory: ticketingHistory.Api;
  }
}

export type { ticketing, ticketingHistory };
