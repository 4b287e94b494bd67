import type { Context } from "../../contract/context.ts";
import type { InnerContext } from "../commands/inner-context.ts";
import type { InnerOrders } from "../commands/inner-orders.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStatus,
  OrderType,
  Side,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import { PRICE_TICKS_MAX } from "../markets/price-ladder.ts";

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
