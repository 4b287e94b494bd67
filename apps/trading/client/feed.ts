import type { FeedGap } from "@lockstep/gateway/client";
import type { exchange } from "./trading-api.ts";

/** The feed's trading channels. Prices, quantities and amounts are decimal strings. */
export interface Channels {
  readonly book: {
    readonly options: Symbols & {
      /** Levels of each side; 10 by default. */
      readonly depth?: 1 | 5 | 10 | 20 | 25 | 50 | 100 | 500 | 1_000 | undefined;
      /** Shortest time between updates; by default 0, for one per command. */
      readonly intervalMs?: 0 | 50 | 100 | 250 | 500 | 1_000 | undefined;
    };
    readonly snapshot: Listing & Book;
    readonly update: Book & { readonly previousSequence: number };
    readonly delisted: Delisted;
    readonly gap: never;
  };
  readonly trades: {
    readonly options: Symbols & {
      /** Cursors of earlier messages, by symbol: only later trades follow, without a snapshot. */
      readonly from?: Readonly<Record<string, string | undefined>> | undefined;
    };
    readonly snapshot: Listing & Resumable & { readonly lastTradeId: string };
    readonly update: Trade;
    readonly bust: Omit<Trade, "takerSide">;
    readonly delisted: Delisted & Resumable;
    readonly gap: FeedGap & { readonly symbol: string };
  };
  readonly ticker: {
    readonly options: Symbols;
    readonly snapshot: Listing & Ticker;
    readonly update: Ticker;
    readonly delisted: Delisted;
    readonly gap: never;
  };
  readonly candles: {
    readonly options: Symbols & { readonly interval?: Interval | undefined };
    readonly snapshot: Listing & Candles;
    readonly update: Candles;
    readonly delisted: Delisted;
    readonly gap: never;
  };
  readonly markets: {
    readonly options: Symbols;
    readonly snapshot: Listing & MarketStatus;
    readonly update: MarketStatus;
    readonly delisted: Delisted;
    readonly gap: never;
  };
  readonly orders: {
    readonly options: {
      readonly accountId: number;
      /** Cursor of an earlier message: only later events follow, without a snapshot. */
      readonly from?: string | undefined;
    };
    readonly snapshot: OfAccount & { readonly orders: readonly Order[] };
    readonly update: OrderUpdate;
    readonly delisted: never;
    readonly gap: FeedGap & { readonly accountId: number };
  };
}

export interface Symbols {
  readonly symbols: readonly string[];
}

export interface Resumable {
  /** Opaque; pass the last one as `from` to resume on any node. */
  readonly cursor: string;
}

export interface OfSymbol {
  readonly symbol: string;
  /** Cluster time, in microseconds since 1970. */
  readonly timeUs: number;
}

export interface OfAccount extends Resumable {
  readonly accountId: number;
  readonly timeUs: number;
}

/** The market that has the symbol. Its id and steps can change when the symbol is listed again. */
export interface Listing extends OfSymbol {
  readonly marketId: number;
  readonly priceStep: string;
  readonly quantityStep: string;
}

export interface Delisted extends OfSymbol {
  readonly marketId: number;
  readonly detail: string;
}

/** Rules and phase of a market. Fees are in millionths of a trade's amount. */
export interface MarketStatus extends OfSymbol {
  /** Codes of its assets. */
  readonly base: string;
  readonly quote: string;
  readonly phase: exchange.MarketPhase;
  /** Result of its auction if that ended now; null outside auctions, and if nothing would trade. */
  readonly auction: { readonly price: string; readonly quantity: string; readonly imbalance: string } | null;
  readonly minimumQuantity: string;
  readonly maximumQuantity: string;
  readonly minimumNotional: string;
  readonly maximumNotional: string;
  readonly maximumPosition?: string;
  readonly priceBandPpm: number;
  readonly openOrdersMax: number;
  readonly unfilledOrdersMax?: number;
  readonly makerFeePpm: number;
  readonly takerFeePpm: number;
  readonly interruptionUs?: number;
  readonly showsOrders?: boolean;
}

/** Levels, best first. An update has the changed ones, where the quantity "0" removes a level. */
export interface Book extends OfSymbol {
  readonly phase: exchange.MarketPhase;
  readonly sequence: number;
  /** CRC-32 of the best ten bids and asks after this message. */
  readonly checksum: number;
  readonly bids: readonly (readonly [price: string, quantity: string])[];
  readonly asks: readonly (readonly [price: string, quantity: string])[];
}

export interface Trade extends OfSymbol, Resumable {
  readonly tradeId: string;
  readonly price: string;
  readonly quantity: string;
  readonly takerSide: exchange.Side;
}

/** Best prices, and the figures of the last 24 hours. A price is null if there is none. */
export interface Ticker extends OfSymbol {
  readonly phase: exchange.MarketPhase;
  readonly last: string | null;
  readonly open: string | null;
  readonly high: string | null;
  readonly low: string | null;
  readonly volume: string;
  readonly quoteAmount: string;
  readonly tradeCount: number;
  readonly bidPrice: string | null;
  readonly bidQuantity: string;
  readonly askPrice: string | null;
  readonly askQuantity: string;
}

export type Interval = "1s" | "1m" | "5m" | "15m" | "1h" | "4h" | "1d" | "1w" | "1M";

export interface Candles extends OfSymbol {
  readonly interval: Interval;
  /** Oldest first. In an update, each replaces the one with the same `beginsUs`. */
  readonly candles: readonly Candle[];
}

export interface Candle {
  readonly beginsUs: number;
  /** True once its period is over. */
  readonly isClosed: boolean;
  readonly open: string;
  readonly high: string;
  readonly low: string;
  readonly close: string;
  readonly volume: string;
  readonly quoteAmount: string;
  readonly tradeCount: number;
  /** Quantity that takers bought, and the amount that they paid. */
  readonly bought?: string;
  readonly boughtAmount?: string;
}

export interface Order {
  readonly orderId: string;
  readonly clientOrderId?: string;
  readonly symbol: string;
  readonly status: exchange.OrderStatus;
  readonly side: exchange.Side;
  readonly type: exchange.OrderType;
  readonly timeInForce: exchange.TimeInForce;
  readonly selfTradePrevention: exchange.SelfTradePrevention;
  readonly postOnly: boolean;
  readonly price?: string | null;
  readonly quantity: string;
  readonly executedQuantity: string;
  readonly remainingQuantity: string;
  /** Of all fills, including busted ones. Absent before the first; null if the node cannot tell. */
  readonly averagePrice?: string | null;
  readonly visibleQuantity?: string;
  readonly placedAtUs?: number;
  readonly expiresAtUs?: number;
  readonly validFor?: exchange.Validity;
  readonly trigger?: exchange.Trigger;
  readonly triggerSide?: exchange.Side | null;
  readonly triggerPrice?: string | null;
  readonly trailing?: string | null;
  readonly trailsFromPrice?: string | null;
  readonly customFields?: Readonly<Record<string, string | number | boolean>>;
}

export interface OrderUpdate extends OfAccount {
  /** Later versions may add others. */
  readonly event: keyof exchange.Api["channels"]["exchange.orders"]["events"];
  /** The order's state after the event, and the terms that the event sets: merge it into your copy. */
  readonly order: Pick<Order, "orderId" | "symbol"> &
    Partial<Order> & {
      readonly cancelledQuantity?: string;
      readonly reason?: exchange.CancelReason;
      readonly keptPriority?: boolean;
      /** Name, number and value of the rejection in `order-rejected`. */
      readonly code?: string;
      readonly rejection?: number;
      readonly value?: number;
    };
  /** The trade of `order-filled` and `fill-busted`. */
  readonly fill?: {
    readonly tradeId: string;
    readonly price: string;
    readonly quantity: string;
    readonly quoteAmount: string;
    readonly fee: string;
    readonly rebate?: string;
    readonly liquidity?: exchange.Liquidity;
  };
  /** The trade that `self-trade-prevented` has blocked. */
  readonly match?: {
    readonly restingOrderId: string;
    readonly price: string;
    readonly quantity: string;
    readonly restingRemainingQuantity: string;
  };
}
