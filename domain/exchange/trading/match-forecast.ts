import { SelfTradePrevention } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { type Order, opposite } from "../orders/order.ts";
import type { Taker } from "./matching.ts";
import { boundOf } from "./order-execution.ts";
import type { Trading } from "./trading.ts";

export interface Forecast {
  readonly executedLots: number;
  /** Minor units of the quote asset. */
  readonly quoteAmount: number;
}

/** The shown lots of a resting order. */
interface Slice {
  readonly maker: Order;
  readonly lots: number;
  /** Lots that an iceberg shows later. */
  readonly hidden: number;
}

const { CancelOldest, Decrement, None } = SelfTradePrevention;

/** Computes what `OrderExecution` would trade, and changes nothing. A property test compares the two. */
export function forecastMatch(
  trading: Trading,
  taker: Taker,
  quantity: number,
  market: Market,
  limit: number,
): Forecast {
  const { execution, limits, selfTrades } = trading;
  const forecast = { executedLots: 0, quoteAmount: 0 };
  const bound = market.isPlain ? limit : boundOf(taker.side, market, limit);
  if (market.book.isCalled || execution.isKilled(taker, quantity, market, bound)) return forecast;
  let left = quantity;
  let matches = 0;
  for (const slice of slicesAgainst(trading, taker, market, bound)) {
    if (left === 0 || matches++ === limits.matchesMax) break;
    const prevention = selfTrades.preventionOf(taker, slice.maker);
    if (prevention === CancelOldest) continue;
    if (prevention !== None && prevention !== Decrement) break;
    const lots = Math.min(left, slice.lots);
    left -= lots;
    if (prevention === Decrement) continue;
    forecast.executedLots += lots;
    forecast.quoteAmount += market.notionalOf(slice.maker.price, lots);
  }
  return forecast;
}

/**
 * Lists what an incoming order meets if it takes everything, in price-time priority: the next part of an iceberg goes
 * behind the other orders of its price.
 */
function* slicesAgainst(
  { selfTrades }: Trading,
  taker: Taker,
  { book }: Market,
  limit: number,
): Iterable<Slice> {
  for (const price of book.pricesAgainst(taker.side, limit)) {
    const refills: Slice[] = [];
    const meet = (slice: Slice): Slice => {
      const { maker, hidden } = slice;
      if (hidden === 0 || selfTrades.preventionOf(taker, maker) === CancelOldest) return slice;
      const lots = Math.min(maker.visibleLots, hidden);
      refills.push({ maker, lots, hidden: hidden - lots });
      return slice;
    };
    for (const maker of book.ordersAt(opposite(taker.side), price)) {
      yield meet({ maker, lots: maker.remaining, hidden: maker.hiddenLots });
    }
    for (const slice of refills) yield meet(slice); // The list grows meanwhile.
  }
}
