import { SelfTradePrevention, TimeInForce } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { BUY } from "../markets/order-book.ts";
import { NO_BID, NO_OFFER } from "../markets/price-ladder.ts";
import { boundOf } from "./order-execution.ts";
import type { Trading } from "./trading.ts";

/** Terms of an order that enters the market now. */
export interface IncomingOrder {
  readonly accountId: number;
  readonly side: number;
  readonly quantity: number;
  /** Worst price in ticks. */
  readonly limit: number;
  readonly timeInForce: TimeInForce;
  readonly prevention: SelfTradePrevention;
}

export interface Forecast {
  readonly executedLots: number;
  /** Minor units of the quote asset. */
  readonly quoteAmount: number;
}

/** The shown lots of a resting order. */
interface Slice {
  readonly slot: number;
  readonly price: number;
  readonly lots: number;
  /** Lots that an iceberg shows later. */
  readonly hidden: number;
}

const { CancelOldest, Decrement, None } = SelfTradePrevention;

/** Computes what `OrderExecution` would trade, and changes nothing. A property test compares the two. Cold. */
export function forecastMatch(trading: Trading, market: Market, order: IncomingOrder): Forecast {
  const { limits, matching, orders, terms } = trading;
  const { accountId, prevention, quantity, side } = order;
  const forecast = { executedLots: 0, quoteAmount: 0 };
  if (market.book.isCalled) return forecast;
  const limit = market.isPlain ? order.limit : boundOf(side, market, order.limit);
  const isWhole = order.timeInForce === TimeInForce.FillOrKill;
  if (isWhole && !matching.canFillLots(accountId, side, quantity, prevention, market, limit)) return forecast;
  const isOwn = (slot: number): boolean =>
    prevention !== None && terms.areTogether(orders.pool.account(slot), accountId);
  const isCancelled = (slot: number): boolean => prevention === CancelOldest && isOwn(slot);
  let left = quantity;
  let matches = 0;
  for (const slice of slicesAgainst(trading, market, side, limit, isCancelled)) {
    if (left === 0 || matches++ === limits.matchesMax) break;
    if (isCancelled(slice.slot)) continue;
    if (isOwn(slice.slot) && prevention !== Decrement) break;
    const lots = Math.min(left, slice.lots);
    left -= lots;
    if (isOwn(slice.slot)) continue;
    forecast.executedLots += lots;
    forecast.quoteAmount += market.notionalOf(slice.price, lots);
  }
  return forecast;
}

/**
 * Lists what an incoming order meets if it takes everything, in price-time priority: the next part of an iceberg goes
 * behind the other orders of its price.
 *
 * @param isCancelled true for a resting order that leaves the book, hidden lots included, when it is met
 */
function* slicesAgainst(
  { orders: { pool } }: Trading,
  { book }: Market,
  side: number,
  limit: number,
  isCancelled: (slot: number) => boolean,
): Iterable<Slice> {
  const isInside = (price: number): boolean =>
    side === BUY ? price <= limit && price !== NO_OFFER : price >= limit && price !== NO_BID;
  let price = side === BUY ? book.bestOffer : book.bestBid;
  for (; isInside(price); price = book.behind(1 - side, price)) {
    const refilled: Slice[] = [];
    const meet = (slice: Slice): Slice => {
      const { slot, hidden } = slice;
      if (hidden === 0 || isCancelled(slot)) return slice;
      const lots = Math.min(pool.terms.visible(slot), hidden);
      refilled.push({ ...slice, lots, hidden: hidden - lots });
      return slice;
    };
    for (let slot = book.firstAt(1 - side, price); slot !== 0; slot = pool.next(slot)) {
      const lots = pool.remaining(slot);
      yield meet({ slot, price, lots, hidden: pool.openLots(slot) - lots });
    }
    for (const slice of refilled) yield meet(slice); // The list grows meanwhile.
  }
}
