// When a price triggers one order, and how a trailing stop follows it.
import { Side, Trigger } from "../exchange-messages.ts";
import type { Order } from "../orders/order.ts";
import type { Market } from "./market.ts";
import { NO_OFFER } from "./price-ladder.ts";

/** True if an order waits for the price to rise. */
export function risesFor(side: number, trigger: number | undefined): boolean {
  return (side === Side.Buy) === (trigger === Trigger.Stop);
}

/** Returns the price that triggers orders: the best of a side, or else the last trade's. In ticks; 0 if there is none. */
export function observedPrice({ book, lastPrice }: Market, triggerSide: Side | undefined): number {
  if (triggerSide === undefined) return lastPrice;
  if (triggerSide === Side.Buy) return book.shown.bestBid;
  const { bestOffer } = book.shown;
  return bestOffer === NO_OFFER ? 0 : bestOffer;
}

export function reachesTrigger({ side, trigger, triggerPriceTicks }: Order, price: number): boolean {
  return risesFor(side, trigger) ? price >= triggerPriceTicks : price <= triggerPriceTicks;
}

/** Lets a trailing order follow a price. @returns true if the price triggers it instead */
export function trail(order: Order, price: number): boolean {
  if (!activate(order, price)) return false;
  const { triggerPriceTicks, trailingTicks } = order;
  if (order.side === Side.Buy) {
    if (price >= triggerPriceTicks) return true;
    order.triggerPriceTicks = Math.min(triggerPriceTicks, price + trailingTicks);
  } else {
    if (price <= triggerPriceTicks) return true;
    order.triggerPriceTicks = Math.max(triggerPriceTicks, price - trailingTicks);
  }
  return false;
}

/** Sets the trigger of an order that begins to observe the market at this price. @returns true if it is due at once */
export function arm(order: Order, price: number): boolean {
  const isActive = activate(order, price);
  if (order.trailingTicks > 0) trailFrom(order, isActive ? price : order.trailsFromPriceTicks);
  return order.trigger === undefined || (isActive && reachesTrigger(order, price));
}

/** True if the trigger of an active trailing order was set by this price. */
export function isTrailing(order: Order, price: number): boolean {
  return order.trailsFromPriceTicks <= 0 && order.triggerPriceTicks === price + distanceOf(order);
}

/** Sets a trailing order's trigger as if it had seen only these prices. Without a busted one, it may not be active yet. */
export function trailAgain(order: Order, prices: readonly number[]): void {
  const rises = risesFor(order.side, order.trigger);
  const best = rises ? Math.min(...prices) : Math.max(...prices);
  const activationPrice = -order.trailsFromPriceTicks;
  const isEarly = activationPrice > 0 && (rises ? best > activationPrice : best < activationPrice);
  if (isEarly) order.trailsFromPriceTicks = activationPrice;
  if (prices.length > 0) trailFrom(order, isEarly ? activationPrice : best);
}

/** Lets an order that the book has triggered, and that waits again, observe trades. The same best price would trigger it without end. */
export function observeTrades(order: Order, lastPrice: number): void {
  if (order.triggerSide === undefined) return;
  const nearer = risesFor(order.side, order.trigger) ? Math.min : Math.max;
  order.triggerSide = undefined;
  order.triggerPriceTicks = nearer(order.triggerPriceTicks, lastPrice);
}

/** Activates a trailing order if the price has moved far enough in its favour. @returns false while it is not active */
function activate(order: Order, price: number): boolean {
  const activationPrice = order.trailsFromPriceTicks;
  if (activationPrice <= 0) return true;
  const isReached = risesFor(order.side, order.trigger) ? price <= activationPrice : price >= activationPrice;
  if (isReached) order.trailsFromPriceTicks = -activationPrice;
  return isReached;
}

function trailFrom(order: Order, price: number): void {
  order.triggerPriceTicks = Math.max(1, price + distanceOf(order));
}

function distanceOf({ side, trigger, trailingTicks }: Order): number {
  return risesFor(side, trigger) ? trailingTicks : -trailingTicks;
}
