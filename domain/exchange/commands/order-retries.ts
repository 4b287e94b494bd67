import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode } from "../exchange-messages.ts";
import { NAMED_ORDERS } from "../exchange-versions.ts";
import { type KnownOrder, RememberedOrder } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import type { Orders } from "../orders/orders.ts";
import { retryHashOf } from "../orders/requested-terms.ts";
import { type PlacedReply, repeatedReplyTo } from "../output/order-answers.ts";
import type { Trading } from "../trading/trading.ts";

/**
 * Looks up the client order id of a request. Changes nothing.
 * @returns the first reply for a retry, a rejection if another order has the id, and undefined for a new order
 */
export function replyToRetry(
  { hooks, markets, orders, terms, trades, legacy }: Trading,
  request: OrderRequest,
  context: Context,
): PlacedReply | Rejection | undefined {
  const { accountId, clientOrderId, reusesClientOrderId } = request;
  if (clientOrderId === undefined) return undefined;
  if (clientOrderId === 0) return new Rejection(RejectionCode.BadOrderReference, 0);
  const earlier = orders.byClientOrderId(accountId, clientOrderId, context);
  if (earlier === undefined || (reusesClientOrderId && earlier instanceof RememberedOrder)) return undefined;
  if (!repeats(request, earlier) || !repeatsName(request, earlier, orders, context)) {
    return new Rejection(RejectionCode.ClientOrderIdTaken, earlier.id);
  }
  const market = markets.find(earlier.marketId);
  // @before exchange 7
  if (earlier.firstFee === undefined) {
    const ratePpm = hooks.fee.isUsed ? undefined : market && terms.takerFeePpm(accountId, market.rules);
    const fee = legacy.estimateFirstFee(trades, earlier, ratePpm, market);
    return repeatedReplyTo(trades, earlier, fee, market, context);
  }
  return repeatedReplyTo(trades, earlier, earlier.firstFee ?? 0, market, context);
}

function repeats(request: OrderRequest, order: KnownOrder): boolean {
  return (
    order.marketId === request.marketId &&
    order.side === request.side &&
    order.type === request.type &&
    order.timeInForce === request.timeInForce &&
    order.selfTradePrevention === request.selfTradePrevention &&
    order.postOnly === request.postOnly &&
    order.firstPrice === (request.priceTicks ?? 0) &&
    (order.firstQuantity === request.quantityLots || request.quoteAmount !== undefined) &&
    (order.expiresAt === (request.expiresAtUs ?? 0) || order.isExpiryMoved) &&
    order.retryHash === retryHashOf(request)
  );
}

/** Gateways derive the number from the name, so two names may share one. */
function repeatsName(
  { clientOrderName = "" }: OrderRequest,
  order: KnownOrder,
  { namedSinceUs }: Orders,
  { version }: Context,
): boolean {
  const name = order.clientOrderName;
  // @before exchange 7
  if (name === "" && order.hasTerms && order.placedAt <= namedSinceUs) return true;
  return version < NAMED_ORDERS || name === String(clientOrderName);
}
