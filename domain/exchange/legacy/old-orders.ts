import type { Context } from "../../contract/context.ts";
import type { InnerContext } from "../commands/inner-context.ts";
import type { InnerOrders } from "../commands/inner-orders.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStatus,
  OrderType,
  RejectionCode,
  Side,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { BUY } from "../markets/order-book.ts";
import { NO_BID, NO_OFFER, PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import type { OrderRules } from "../trading/order-rules.ts";

/** Checks a market order of version 1, which holds all of its lots at the worst price, and has no smallest notional. */
export function allowMarketOrder1(
  rules: OrderRules,
  side: number,
  quantity: number,
  market: Market,
  context: Context,
): boolean {
  const { book } = market;
  const isBuy = side === BUY;
  let price = isBuy ? book.bestOffer : book.bestBid;
  let limit = isBuy ? NO_BID : NO_OFFER; // Trades with nothing.
  let lots = 0;
  while (
    lots < quantity &&
    (isBuy
      ? price <= market.highestPrice && price !== NO_OFFER
      : price >= market.lowestPrice && price !== NO_BID)
  ) {
    lots = Math.min(quantity, lots + book.quantityAt(1 - side, price));
    limit = price;
    price = book.behind(1 - side, price);
  }
  rules.take(limit, lots, lots === 0 ? 0 : market.notionalOf(limit, lots));
  if (rules.notional <= market.rules.maximumNotional) return true;
  context.reject(RejectionCode.BadNotional, market.rules.maximumNotional);
  return false;
}

/**
 * Places a bracket as version 2 does: its legs follow the entry's execution, and each may be rejected alone.
 *
 * @param isKnown true if the entry repeats an earlier one, whose legs exist already
 */
export function placeBracket2(
  command: Decoder<"PlaceBracket">,
  isKnown: boolean,
  parts: InnerOrders,
  inner: InnerContext,
  context: Context,
): void {
  const { takeProfitPriceTicks, stopPriceTicks, ...order } = command.toObject();
  const placeNext = (next: Message<"PlaceOrder">): { orderId: number | undefined; rejection: number } => {
    const orderId = parts.place("bracket", next, context)?.orderId;
    return { orderId, rejection: inner.rejection };
  };
  const first = parts.place("bracket", order, context)?.toObject();
  if (first === undefined) return context.reject(inner.rejection, inner.value);
  const { orderId, executedLots, quoteAmount, feeAmount, status, furtherFillCount, fills = [] } = first;
  const reply = { orderId, executedLots, quoteAmount, feeAmount, status, furtherFillCount, fills };
  const none = { takeProfitRejection: 0, stopRejection: 0 };
  if (isKnown || status === OrderStatus.Cancelled) {
    new encoders.BracketPlaced().reply(context).set({ ...reply, ...none });
    return;
  }
  const behind = {
    accountId: order.accountId,
    marketId: order.marketId,
    side: order.side === Side.Buy ? Side.Sell : Side.Buy,
    selfTradePrevention: order.selfTradePrevention,
    postOnly: false,
    quantityLots: status === OrderStatus.Filled ? executedLots : order.quantityLots,
    ...(status === OrderStatus.Filled ? {} : { afterOrderId: orderId }),
  };
  const takeProfit = placeNext({
    ...behind,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    priceTicks: legPrice(takeProfitPriceTicks),
  });
  const stop = placeNext({
    ...behind,
    type: OrderType.Market,
    timeInForce: TimeInForce.ImmediateOrCancel,
    trigger: Trigger.Stop,
    triggerPriceTicks: legPrice(stopPriceTicks),
    ...(takeProfit.orderId === undefined ? {} : { insteadOfOrderId: takeProfit.orderId }),
  });
  new encoders.BracketPlaced().reply(context).set({
    ...reply,
    takeProfitRejection: takeProfit.rejection,
    stopRejection: stop.rejection,
    ...(takeProfit.orderId === undefined ? {} : { takeProfitOrderId: takeProfit.orderId }),
    ...(stop.orderId === undefined ? {} : { stopOrderId: stop.orderId }),
  });
}

/** Bounds a price to what an order's field holds. The bound is invalid too, so the leg is still rejected. */
const legPrice = (ticks: number): number => Math.min(ticks, PRICE_TICKS_MAX + 1);
