import type * as feed from "./feed.ts";
import type * as exchange from "./messages/exchange.ts";
import type * as exchangeHistory from "./messages/exchange-history.ts";
import type * as positions from "./messages/positions.ts";
import type {} from "@lockstep/gateway/client/lockstep-api";

declare module "@lockstep/gateway/client/lockstep-api" {
  interface KnownApis {
    readonly exchange: exchange.Api;
    readonly exchangeHistory: exchangeHistory.Api;
    readonly positions: positions.Api;
  }
  interface FeedChannels extends feed.Channels {}
}

export type { exchange, exchangeHistory, feed, positions };
