// The exits of a bracket, a take profit and a stop loss, which are placed with its entry: all three orders, or none.
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode, SelfTradePrevention, Side, TimeInForce } from "../exchange-messages.ts";
import { type IncomingTerms, limitTerms } from "../extensions/hook-subjects.ts";
import type { Market } from "../markets/market.ts";
import { observedPrice } from "../markets/trigger-prices.ts";
import type { Bracket, BracketExits, LegIds } from "../orders/brackets.ts";
import { isResting, type Order, opposite } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import { ENTRY } from "../orders/order-terms.ts";
import { placeLegs } from "../trading/leg-placement.ts";
import { isPrice } from "../trading/order-rules.ts";
import type { Trading } from "../trading/trading.ts";
import type { Admission } from "./order-admission.ts";

/** Checks the exits of a request, if it has any. */
export function checkExits(
  trading: Trading,
  entry: OrderRequest,
  market: Market,
  context: Context,
): Rejection | undefined {
  const { accountId, exits } = entry;
  if (exits === undefined) return undefined;
  const { limits, orders, rules } = trading;
  const { ids, stopTriggerSide, takeProfitPriceTicks } = exits;
  if (!isPrice(takeProfitPriceTicks)) return new Rejection(RejectionCode.BadPrice, takeProfitPriceTicks);
  if (!stopsLoss(entry, exits, market)) return new Rejection(RejectionCode.BadTrigger, market.lastPrice);
  const openCount = isResting(entry.timeInForce) || entry.trigger !== undefined ? 3 : 2;
  return (
    checkIds(trading, entry, ids, context) ??
    (stopTriggerSide === undefined ? undefined : rules.checkVisitedOrders(accountId, market, context)) ??
    rules.checkOpenOrders(accountId, TimeInForce.GoodTillCancelled, market, openCount) ??
    (orders.pool.used + 3 > limits.ordersMax ? new Rejection(RejectionCode.BookFull) : undefined)
  );
}

/** Lists the exits of a request for extensions. */
export function exitTerms({
  market,
  quantity,
  request,
}: Pick<Admission, "market" | "quantity" | "request">): IncomingTerms[] {
  const { accountId, exits, side } = request;
  if (exits === undefined) return [];
  const legAt = (price: number): IncomingTerms => ({
    ...limitTerms(accountId, opposite(side), price, quantity, market),
    isWaiting: true,
    isBracketLeg: true,
  });
  return [legAt(exits.takeProfitPriceTicks), { ...legAt(exits.stopPriceTicks), priceTicks: 0 }];
}

/** Places the exits of an entry that has not traded yet. */
export function placeExits(
  trading: Trading,
  entry: Order,
  exits: BracketExits,
  market: Market,
  context: Context,
): Bracket {
  const { None, CancelOldest } = SelfTradePrevention;
  const bracket: Bracket = {
    orderIds: [entry.id],
    accountId: entry.accountId,
    marketId: market.id,
    side: opposite(entry.side),
    // An order of the account that is in an exit's way is cancelled, not the exit.
    selfTradePrevention: entry.selfTradePrevention === None ? None : CancelOldest,
    takeProfitPriceTicks: exits.takeProfitPriceTicks,
    stopPriceTicks: exits.stopPriceTicks,
    stopTriggerSide: exits.stopTriggerSide === undefined ? 0 : exits.stopTriggerSide + 1,
    bought: 0,
    sold: 0,
  };
  placeLegs(trading, bracket, entry.openLots, entry, market, context, exits.ids);
  entry.bracketRole = ENTRY;
  return bracket;
}

/** Checks that each client order id names one order of the account. */
function checkIds(
  { orders }: Trading,
  entry: OrderRequest,
  { stop, takeProfit }: LegIds,
  context: Context,
): Rejection | undefined {
  const own = [takeProfit.clientOrderId, stop.clientOrderId].filter((id) => id !== undefined);
  const all = [entry.clientOrderId, ...own];
  if (own.includes(0)) return new Rejection(RejectionCode.BadOrderReference);
  if (new Set(all).size < all.length) return new Rejection(RejectionCode.ClientOrderIdTaken);
  for (const id of own) {
    const taken = orders.byClientOrderId(entry.accountId, id, context);
    if (taken !== undefined) return new Rejection(RejectionCode.ClientOrderIdTaken, taken.id);
  }
  return undefined;
}

/** True if the stop is on the losing side of both the entry's price and the take profit. */
function stopsLoss(entry: OrderRequest, exits: BracketExits, market: Market): boolean {
  const { stopPriceTicks: stopPrice, takeProfitPriceTicks: takeProfitPrice } = exits;
  if (!isPrice(stopPrice)) return false;
  const price = entryPriceOf(entry, market);
  if (entry.side === Side.Buy) return stopPrice < takeProfitPrice && (price === 0 || stopPrice < price);
  return stopPrice > takeProfitPrice && stopPrice > price;
}

/** Returns the price at which an entry would trade, now or later; 0 if it is unknown. */
function entryPriceOf(entry: OrderRequest, market: Market): number {
  const { priceTicks: limit = 0, side, triggerPriceTicks = 0 } = entry;
  if (entry.trigger !== undefined || entry.afterOrderId !== undefined) return limit || triggerPriceTicks;
  const best = observedPrice(market, opposite(side));
  if (limit === 0) return best || market.lastPrice;
  if (best === 0) return limit;
  return side === Side.Buy ? Math.min(limit, best) : Math.max(limit, best);
}
