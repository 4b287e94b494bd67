import { Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { NO_BID, NO_OFFER } from "../markets/price-ladder.ts";
import { type Order, opposite } from "../orders/order.ts";
import type { OrderCost } from "./order-rules.ts";

export interface Sweep extends OrderCost {
  /** True if the amount to spend has bounded the lots. */
  readonly isSpent: boolean;
}

export interface SweepBounds {
  readonly lots: number;
  /** Worst price in ticks. */
  readonly price: number;
  /** Largest notional, in minor units of the quote asset. */
  readonly spend: number;
  /** True for a resting order that is cancelled, and not traded with. */
  readonly isSkipped?: ((maker: Order) => boolean) | undefined;
  /** True to leave out the orders that are not shown, and the lots that icebergs hide. */
  readonly onlyShown?: boolean | undefined;
}

/**
 * Measures the effect of a market order on the current book. A market order is a limit order at the worst price that it needs,
 * and a buy holds the cost of the lots up to there. Without any lots, the limit is one that trades with nothing.
 */
export function sweepBook(market: Market, side: Side, bounds: SweepBounds): Sweep {
  const sweep = { limit: side === Side.Buy ? NO_BID : NO_OFFER, lots: 0, notional: 0, isSpent: false };
  const book = bounds.onlyShown ? market.book.shown : market.book;
  for (const price of book.pricesAgainst(side, bounds.price)) {
    const available = market.openLotsAt(opposite(side), price, bounds.isSkipped, bounds.onlyShown);
    const affordable = Math.floor((bounds.spend - sweep.notional) / market.notionalOf(price, 1));
    const lots = Math.min(bounds.lots - sweep.lots, available, affordable);
    if (lots > 0) {
      sweep.lots += lots;
      sweep.notional += market.notionalOf(price, lots);
      sweep.limit = price;
    }
    if (sweep.lots === bounds.lots) break;
    if (affordable < available) return { ...sweep, isSpent: true };
  }
  return sweep;
}
