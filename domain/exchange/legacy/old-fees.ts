import type { Market } from "../markets/market.ts";
import { feeOf, roundsFeesUp } from "../orders/fees.ts";
import type { KnownOrder } from "../orders/order.ts";
import type { RecentTrades } from "../output/recent-trades.ts";

/**
 * Estimates the fees in the first reply to an order from before version 7, which has not kept them. The result is wrong if the
 * order has traded again, and its rate has changed.
 *
 * @param ratePpm the account's usual taker rate; undefined if an extension sets the fees
 * @param market undefined if it is delisted
 */
export function estimateFirstFee(
  trades: RecentTrades,
  order: KnownOrder,
  ratePpm: number | undefined,
  market: Market | undefined,
): number {
  if (order.executed === order.firstExecuted) return order.fee;
  if (market === undefined) return 0;
  if (ratePpm !== undefined) return feeOf(order.firstNotional, ratePpm, roundsFeesUp(order));
  const { age, count } = trades.firstOf(order.id, order.firstExecuted);
  let fee = 0;
  for (let nth = 0; nth < count; nth++) fee += Math.max(0, trades.at(age - nth).takerFee);
  return fee;
}
