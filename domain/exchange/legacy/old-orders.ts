import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { InnerOrders } from "../commands/inner-orders.ts";
import {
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
import { NO_BID, NO_OFFER } from "../markets/price-ladder.ts";
import { type OrderCost, OrderRules } from "../trading/order-rules.ts";
import { type OrderRequest, requestOf } from "../orders/order-request.ts";
import { SWEEPING_MARKET_ORDERS } from "../exchange-versions.ts";
import { isResting } from "../orders/order.ts";

export class VersionedOrderRules extends OrderRules {
  protected override costOfMarketOrder(
    request: OrderRequest,
    quantity: number,
    market: Market,
    context: Context,
  ): OrderCost | Rejection {
    if (
      context.version >= SWEEPING_MARKET_ORDERS ||
      isResting(request.timeInForce) ||
      request.priceTicks !== undefined
    ) {
      return super.costOfMarketOrder(request, quantity, market, context);
    }
    return costOfMarketOrder1(request.side, quantity, market);
  }
}

/** Checks a market order of version 1, which holds all of its lots at the worst price, and has no smallest notional. */
function costOfMarketOrder1(side: Side, quantity: number, market: Market): OrderCost | Rejection {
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
  const { maximumNotional } = market.rules;
  const notional = market.notionalOf(limit, lots);
  return notional > maximumNotional
    ? new Rejection(RejectionCode.BadNotional, maximumNotional)
    : { limit, lots, notional };
}

/**
 * Places a bracket as version 2 does: its legs follow the entry's execution, and each may be rejected alone.
 *
 * @param isKnown true if the entry repeats an earlier one, whose legs exist already
 */
export function placeBracket2(
  command: Message<"PlaceBracket">,
  isKnown: boolean,
  parts: InnerOrders,
  context: Context,
): void {
  const { takeProfitPriceTicks, stopPriceTicks, ...order } = command;
  const placeNext = (next: Message<"PlaceOrder">): { orderId: number | undefined; rejection: number } => {
    const placed = parts.submit(requestOf("bracket", next, context), context);
    if (placed instanceof Rejection) return { orderId: undefined, rejection: placed.code };
    return { orderId: placed.reply.orderId, rejection: 0 };
  };
  const first = parts.submit(requestOf("bracket", order, context), context);
  if (first instanceof Rejection) return reject(first, context);
  const { reply } = first;
  const { orderId, executedLots, status } = reply;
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
    priceTicks: takeProfitPriceTicks,
  });
  const stop = placeNext({
    ...behind,
    type: OrderType.Market,
    timeInForce: TimeInForce.ImmediateOrCancel,
    trigger: Trigger.Stop,
    triggerPriceTicks: stopPriceTicks,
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
