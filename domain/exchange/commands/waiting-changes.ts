import type { Context } from "../../contract/context.ts";
import { type Decoder, OrderType, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import { risesFor, watchedPrice } from "../markets/triggers.ts";
import { typeOf } from "../orders/order-flags.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { isPrice } from "../trading/conditional-rules.ts";
import { allowNotional, refuse } from "../trading/order-rules.ts";
import type { Trading } from "../trading/trading.ts";
import { holdFor, passesHooks } from "./further-hold.ts";

/**
 * Changes price, quantity and trigger of an order that waits for its trigger. The order waits without a break,
 * so that a position is never without its stop. Cold.
 * @returns false if the change is rejected
 */
export function changeWaiting(
  trading: Trading,
  slot: number,
  message: Decoder<"AmendOrder">,
  market: Market,
  context: Context,
): boolean {
  const { accounts, orders, rules, settlement } = trading;
  const { pool } = orders;
  const { terms } = pool;
  const [accountId, quantity] = [pool.account(slot), message.quantityLots];
  if (accounts.isSuspended(accountId)) return refuse(context, RejectionCode.AccountSuspended, accountId);
  const isBracketLeg = terms.isBracketLeg(slot);
  if (isBracketLeg) {
    // It protects exactly the lots that its entry has bought.
    if (quantity !== pool.quantity(slot)) {
      return refuse(context, RejectionCode.BadQuantity, pool.quantity(slot));
    }
  } else if (!rules.allowQuantity(quantity, market, context)) return false;
  const isLimit = typeOf(pool.flags(slot)) === OrderType.Limit;
  const price = message.hasPriceTicks ? message.priceTicks : pool.price(slot);
  if (isLimit ? price < 1 || price > PRICE_TICKS_MAX : message.hasPriceTicks) {
    return refuse(context, RejectionCode.BadPrice, price);
  }
  const triggerPrice = triggerPriceOf(pool, slot, message, market, context);
  if (triggerPrice < 0) return false;
  const costPrice = price || triggerPrice;
  const notional = market.notionalOf(costPrice, quantity);
  const isAllowed =
    (isBracketLeg || costPrice === 0 || allowNotional(notional, notional, market, context)) &&
    rules.allowPosition(accountId, pool.side(slot), quantity - pool.quantity(slot), market, context);
  if (!isAllowed) return false;
  // An order that is linked to another one holds its amount when its turn comes.
  const remaining = quantity - pool.executed(slot);
  const held = pool.held(slot);
  if (held > 0 && !holdFor(trading, slot, costPrice, remaining, market, context)) return false;
  const onlyShrinks =
    price === pool.price(slot) &&
    triggerPrice === terms.triggerPrice(slot) &&
    quantity <= pool.quantity(slot);
  if (!onlyShrinks && !passesHooks(trading, slot, costPrice, remaining, held, market, context)) return false;

  const triggers = market.triggers!;
  triggers.remove(slot);
  pool.setPrice(slot, price);
  pool.setQuantity(slot, quantity);
  pool.setRemaining(slot, remaining);
  terms.set(slot, "triggerPrice", triggerPrice);
  if (message.hasTrailingTicks) terms.set(slot, "trailing", message.trailingTicks);
  if (message.hasTrailsFromPriceTicks) terms.set(slot, "trailsFrom", message.trailsFromPriceTicks);
  terms.set(slot, "waitsFrom", market.tradeId);
  triggers.add(slot);
  const bracket = isBracketLeg ? pool.brackets.of(pool.idOf(slot)) : undefined;
  if (bracket !== undefined && terms.trigger(slot) > 0) bracket.stopPriceTicks = triggerPrice;
  settlement.keep(slot, market, settlement.needFor(slot, market, remaining));
  return true;
}

/**
 * Returns the new trigger price. A trailing order keeps the best price that it has seen, and follows it at the
 * new distance.
 * @returns -1 if the change is rejected
 */
function triggerPriceOf(
  pool: OrderPool,
  slot: number,
  message: Decoder<"AmendOrder">,
  market: Market,
  context: Context,
): number {
  const { terms } = pool;
  const lastPrice = watchedPrice(market, terms.triggerSide(slot));
  const [before, distance] = [terms.triggerPrice(slot), terms.trailing(slot)];
  const { hasTrailingTicks, hasTrailsFromPriceTicks, hasTriggerPriceTicks } = message;
  const movesTrail = hasTrailingTicks || hasTrailsFromPriceTicks;
  if (!hasTriggerPriceTicks && !movesTrail) return before;
  const isAsleep = terms.trailsFrom(slot) > 0; // It does not follow the price yet.
  const isOther = distance > 0 ? hasTriggerPriceTicks : movesTrail;
  if (terms.trigger(slot) === 0 || isOther || (hasTrailsFromPriceTicks && !isAsleep)) {
    context.reject(RejectionCode.BadTerms);
    return -1;
  }
  const rises = risesFor(pool.side(slot), terms.trigger(slot) - 1);
  const isPending = terms.parent(slot) !== 0;
  let price = message.triggerPriceTicks;
  let isRight = true;
  if (distance > 0) {
    const trailing = hasTrailingTicks ? message.trailingTicks : distance;
    const best = rises ? before - distance : before + distance;
    const from = hasTrailsFromPriceTicks ? message.trailsFromPriceTicks : best;
    const isBegun =
      hasTrailsFromPriceTicks && lastPrice !== 0 && (rises ? lastPrice <= from : lastPrice >= from);
    isRight = isPrice(trailing) && (!hasTrailsFromPriceTicks || isPrice(from)) && (isPending || !isBegun);
    if (isPending && isRight) return before; // The trigger price follows when the order's turn comes.
    price = rises ? from + trailing : from - trailing;
  }
  const isReached =
    !isPending && !isAsleep && lastPrice !== 0 && (rises ? lastPrice >= price : lastPrice <= price);
  if (isRight && !isReached && isPrice(price)) return price;
  context.reject(RejectionCode.BadTrigger, lastPrice);
  return -1;
}
