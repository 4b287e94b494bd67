import { Rejection } from "../../contract/rejection.ts";
import { type Decoder, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { observedPrice, risesFor } from "../markets/trigger-prices.ts";
import type { Order } from "../orders/order.ts";
import { isPrice } from "../trading/order-rules.ts";

export function movesTrigger(message: Decoder<"AmendOrder">): boolean {
  return message.hasTriggerPriceTicks || message.hasTrailingTicks || message.hasTrailsFromPriceTicks;
}

/**
 * Returns the trigger price that a waiting order has after an amendment. A trailing order keeps the best price that it has seen,
 * and follows it at the new distance.
 */
export function amendedTriggerOf(
  order: Order,
  message: Decoder<"AmendOrder">,
  market: Market,
): number | Rejection {
  const { triggerPriceTicks: before, trailingTicks: distance } = order;
  if (!movesTrigger(message)) return before;
  const { hasTrailingTicks, hasTrailsFromPriceTicks, hasTriggerPriceTicks } = message;
  const isInactive = order.trailsFromPriceTicks > 0; // It does not follow the price yet.
  const isOfOtherKind = distance > 0 ? hasTriggerPriceTicks : hasTrailingTicks || hasTrailsFromPriceTicks;
  if (order.trigger === undefined || isOfOtherKind || (hasTrailsFromPriceTicks && !isInactive)) {
    return new Rejection(RejectionCode.BadTerms);
  }
  const lastPrice = observedPrice(market, order.triggerSide);
  const badTrigger = new Rejection(RejectionCode.BadTrigger, lastPrice);
  const rises = risesFor(order.side, order.trigger);
  const isPending = order.parent !== undefined;
  let price = message.triggerPriceTicks;
  if (distance > 0) {
    const trailing = hasTrailingTicks ? message.trailingTicks : distance;
    const best = rises ? before - distance : before + distance;
    const from = hasTrailsFromPriceTicks ? message.trailsFromPriceTicks : best;
    if (!isPrice(trailing) || (hasTrailsFromPriceTicks && !isPrice(from))) return badTrigger;
    if (isPending) return before; // The trigger price follows when the order's turn comes.
    if (hasTrailsFromPriceTicks && lastPrice !== 0 && (rises ? lastPrice <= from : lastPrice >= from)) {
      return badTrigger;
    }
    price = rises ? from + trailing : from - trailing;
  }
  const isReached =
    !isPending && !isInactive && lastPrice !== 0 && (rises ? lastPrice >= price : lastPrice <= price);
  return isPrice(price) && !isReached ? price : badTrigger;
}
