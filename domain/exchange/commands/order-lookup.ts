// Finds the order that a request names, if the caller may act for its account.
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { type Decoder, RejectionCode } from "../exchange-messages.ts";
import { GUARDED_MARKETS, PAST_ORDERS_KNOWN } from "../exchange-versions.ts";
import { type KnownOrder, type Order, RememberedOrder } from "../orders/order.ts";
import type { Trading } from "../trading/trading.ts";

/** Names an order by exactly one of its ids; the other is 0. */
export interface OrderReference {
  readonly accountId: number;
  readonly orderId: number;
  readonly clientOrderId: number;
}

export function referenceOf(
  message: Decoder<"CancelOrder"> | Decoder<"AmendOrder"> | Decoder<"Order">,
): OrderReference {
  return {
    accountId: message.accountId,
    orderId: message.hasOrderId ? message.orderId : 0,
    clientOrderId: message.hasClientOrderId ? message.clientOrderId : 0,
  };
}

/** @param forgottenCode rejection of an order that is closed and no longer remembered */
export function findOrder(
  { orders, rules }: Trading,
  { accountId, orderId, clientOrderId }: OrderReference,
  context: Context,
  forgottenCode: number = RejectionCode.UnknownOrder,
): KnownOrder | Rejection {
  const forbidden = rules.checkCaller(accountId, context);
  if (forbidden !== undefined) return forbidden;
  if ((orderId === 0) === (clientOrderId === 0)) return new Rejection(RejectionCode.BadOrderReference);
  const order =
    orderId === 0
      ? orders.byClientOrderId(accountId, clientOrderId, context)
      : orders.byId(accountId, orderId);
  if (order !== undefined) return order;
  const code = orders.pool.isPast(orderId) ? forgottenCode : RejectionCode.UnknownOrder;
  return new Rejection(code, orderId || clientOrderId);
}

export function findOpenOrder(
  trading: Trading,
  reference: OrderReference,
  context: Context,
): Order | Rejection {
  // An order id proves that the order was open once, even if the exchange has forgotten the rest.
  const code = context.version < PAST_ORDERS_KNOWN ? RejectionCode.UnknownOrder : RejectionCode.OrderClosed;
  const order = findOrder(trading, reference, context, code);
  return order instanceof RememberedOrder ? new Rejection(RejectionCode.OrderClosed, order.id) : order;
}

/** Finds the order of a cancel or an amendment, which must be in the market that the command names. */
export function findOrderToChange(
  trading: Trading,
  message: Decoder<"CancelOrder"> | Decoder<"AmendOrder">,
  context: Context,
): Order | Rejection {
  const order = findOpenOrder(trading, referenceOf(message), context);
  if (order instanceof Rejection || !message.hasMarketId || context.version < GUARDED_MARKETS) return order;
  const { marketId } = order;
  return marketId === message.marketId ? order : new Rejection(RejectionCode.OrderInOtherMarket, marketId);
}
