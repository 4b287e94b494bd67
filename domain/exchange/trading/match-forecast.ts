import { SelfTradePrevention } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { PayableFill } from "../orders/fee-tiers.ts";
import { opposite } from "../orders/order.ts";
import type { Taker } from "./matching.ts";
import { boundOf } from "./order-execution.ts";
import type { Trading } from "./trading.ts";

export interface Forecast {
  readonly executedLots: number;
  /** Minor units of the quote asset. */
  readonly quoteAmount: number;
  readonly fills: readonly ForecastFill[];
}

export interface ForecastFill extends PayableFill {
  readonly priceTicks: number;
}

const { CancelOldest, Decrement, None } = SelfTradePrevention;

/**
 * Computes what `OrderExecution` would trade of the lots that the book shows, and changes nothing. The oracle tests compare the
 * two where nothing is hidden.
 */
export function forecastMatch(
  trading: Trading,
  taker: Taker,
  quantity: number,
  market: Market,
  limit: number,
): Forecast {
  const { execution, limits, selfTrades } = trading;
  const forecast = { executedLots: 0, quoteAmount: 0, fills: [] as ForecastFill[] };
  const book = market.book.shown;
  const bound = market.isPlain ? limit : boundOf(taker.side, market, limit, book);
  if (market.book.isCalled || execution.isKilled(taker, quantity, market, bound)) return forecast;
  let left = quantity;
  let matches = 0;
  for (const price of book.pricesAgainst(taker.side, bound)) {
    for (const maker of book.ordersAt(opposite(taker.side), price)) {
      if (left === 0 || matches++ === limits.matchesMax) return forecast;
      const prevention = selfTrades.preventionOf(taker, maker);
      if (prevention === CancelOldest) continue;
      if (prevention !== None && prevention !== Decrement) return forecast;
      const lots = Math.min(left, maker.remaining);
      left -= lots;
      if (prevention === Decrement) continue;
      const notional = market.notionalOf(price, lots);
      forecast.executedLots += lots;
      forecast.quoteAmount += notional;
      // Lots that self-trade prevention has taken no longer belong to the order.
      const orderLots = forecast.executedLots + left;
      forecast.fills.push({ order: taker, orderLots, lots, notional, priceTicks: price });
    }
  }
  return forecast;
}
