import type { Decoder, Side, Trigger, Validity } from "../exchange-messages.ts";
import { LAYOUT } from "../output/message-layout.ts";
import { withMovedExpiry, withTerms } from "./order-flags.ts";
import type { OrderPool } from "./order-pool.ts";

/** Conditions of an order in messages. */
interface Conditions {
  trigger: Trigger;
  triggerPriceTicks: number;
  trailingTicks: number;
  visibleLots: number;
  validFor: Validity;
  trailsFromPriceTicks: number;
  triggerSide: Side;
}

/**
 * Writes the terms of an order that has any.
 * @param triggerPrice ticks; 0 if the order waits for no price
 * @param endsAt end of the part of the day in which the order is valid, in microseconds; 0 for none
 */
export function readConditions(
  message: Decoder<"PlaceOrder">,
  triggerPrice: number,
  endsAt: number,
  pool: OrderPool,
  slot: number,
): void {
  const { terms } = pool;
  terms.begin(slot);
  if (message.hasTrigger) terms.set(slot, "trigger", message.trigger + 1);
  terms.set(slot, "triggerPrice", triggerPrice);
  if (message.hasTrailingTicks) terms.set(slot, "trailing", message.trailingTicks);
  if (message.hasVisibleLots) terms.set(slot, "visible", message.visibleLots);
  if (message.hasTrailsFromPriceTicks) terms.set(slot, "trailsFrom", message.trailsFromPriceTicks);
  if (message.hasTriggerSide) terms.set(slot, "triggerSide", message.triggerSide + 1);
  terms.set(slot, "askedHash", conditionsHash(message));
  pool.setFlags(slot, withTerms(pool.flags(slot)));
  if (endsAt === 0) return;
  terms.set(slot, "validFor", message.validFor + 1);
  pool.setExpiresAt(slot, endsAt);
  pool.setFlags(slot, withMovedExpiry(pool.flags(slot))); // The client has not requested this expiry.
}

export function writeConditions(to: Partial<Conditions>, { terms }: OrderPool, slot: number): void {
  if (terms.trigger(slot) > 0) to.trigger = (terms.trigger(slot) - 1) as Trigger;
  const trailsFrom = terms.trailsFrom(slot);
  if (trailsFrom !== 0) to.trailsFromPriceTicks = Math.abs(trailsFrom);
  if (terms.triggerSide(slot) > 0) to.triggerSide = (terms.triggerSide(slot) - 1) as Side;
  if (terms.triggerPrice(slot) > 0 && trailsFrom <= 0) to.triggerPriceTicks = terms.triggerPrice(slot);
  if (terms.trailing(slot) > 0) to.trailingTicks = terms.trailing(slot);
  if (terms.visible(slot) > 0) to.visibleLots = terms.visible(slot);
  if (terms.validFor(slot) > 0) to.validFor = (terms.validFor(slot) - 1) as Validity;
}

/** Hashes everything that a client requests beyond the terms of version 1; 0 if that is nothing. */
export function conditionsHash(message: Decoder<"PlaceOrder">): number {
  let hash = mix(0, message.hasTrigger ? message.trigger + 1 : 0);
  hash = mix(hash, message.hasTriggerPriceTicks ? message.triggerPriceTicks + 1 : 0);
  hash = mix(hash, message.hasTrailingTicks ? message.trailingTicks + 1 : 0);
  hash = mix(hash, message.hasVisibleLots ? message.visibleLots + 1 : 0);
  hash = mix(hash, message.hasQuoteAmount ? message.quoteAmount + 1 : 0);
  hash = mix(hash, message.hasInsteadOfOrderId ? message.insteadOfOrderId + 1 : 0);
  hash = mix(hash, message.hasAfterOrderId ? message.afterOrderId + 1 : 0);
  hash = mix(hash, message.hasValidFor ? message.validFor + 1 : 0);
  if (message.hasTrailsFromPriceTicks) hash = mix(hash, message.trailsFromPriceTicks);
  if (message.hasTriggerSide) hash = mix(hash, message.triggerSide + 1);
  for (const letter of customTextOf(message)) hash = mix(hash, letter.codePointAt(0)!);
  return mix(hash, message.hasQuoteAmount ? message.quantityLots : 0); // For other orders, the quantity is compared by itself.
}

/** Returns the order's custom fields. The core reads no further than the block of a plain order, so neither do the classes. */
export function customTextOf(message: Decoder<"PlaceOrder">): string {
  return message.view.getUint16(message.offset, true) > LAYOUT.placeOrderBlock1
    ? (message.customFields ?? "")
    : "";
}

function mix(hash: number, value: number): number {
  const mixed = Math.imul(hash ^ (value | 0) ^ ((value / 4_294_967_296) | 0), 0x2c1b3c6d);
  return mixed ^ (mixed >>> 15);
}
