export * from "@lockstep/gateway/client";
export { FeedBook, type FeedBookOptions } from "./feed-book.ts";
export { Market, type MarketTerms } from "./market.ts";
export { Markets } from "./markets.ts";
export { type BookState, OrderBook, type OrderBookOptions, type PriceLevel } from "./order-book.ts";
export { type Balance, type OpenOrder, OwnAccount, type OwnAccountOptions } from "./own-account.ts";
export type { exchange, exchangeHistory, feed, positions } from "./trading-api.ts";
