import type { Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { observedPrice, observeTrades } from "../markets/trigger-prices.ts";
import * as present from "../markets/triggers.ts";
import type { Bracket } from "../orders/brackets.ts";
import { Order } from "../orders/order.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { acceptSlots, extend, releasedClass } from "./wrapping.ts";

/** The lists of slots are copies. */
function wrapTriggers(triggers: present.Triggers, pool: OrderPool) {
  const { links } = triggers;
  const at = (slot: number): Order => new Order(pool, slot);
  const slotsOf = (orders: Iterable<Order>): number[] => Array.from(orders, ({ slot }) => slot);
  // These signatures have no context in which to publish the new quantity.
  const release = (order: Order, lotsMax: number): void => {
    if (lotsMax < order.quantity) Object.assign(order, { quantity: lotsMax, remaining: lotsMax });
    links.toRelease.push(order);
  };
  return extend(acceptSlots(triggers, pool, { add: 1, remove: 1, release: 1 }), {
    get any(): number {
      return triggers.first?.slot ?? 0;
    },
    get hasLinks(): boolean {
      return links.hasWork;
    },
    get closing(): number[] {
      return slotsOf(triggers.forClosing);
    },
    get ended(): number[] {
      return slotsOf(links.toCancel);
    },
    get released(): number[] {
      return slotsOf(links.toRelease);
    },
    get changed(): Map<number, number> {
      return new Map(Array.from(links.toResize, ([{ slot }, lots]) => [slot, lots]));
    },
    unprotected: links.toProtect,
    onTraded: (slot: number, lots: number): void => links.onTraded(at(slot), lots),
    onExecuted: (orderId: number, lots: number): void => links.onExecuted(orderId, lots),
    onClosed: (slot: number, isFilled: boolean, bought: number = 0): void =>
      links.onClosed(at(slot), isFilled, bought, release),
    legsOf: (bracket: Bracket): number[] => slotsOf(links.legsOf(bracket)),
    part: (slot: number): void => links.cancelPartner(at(slot)),
    change: (slot: number, lots: number): void => links.resize(at(slot), lots),
    endEntry: (slot: number): void => links.cancelEntry(at(slot)),
    comeFor: (slot: number, lots: number): void => release(at(slot), lots),
    leave: (slot: number): void => links.detachLeg(at(slot)),
    goByTrades: (slot: number, lastPrice: number): void => observeTrades(at(slot), lastPrice),
    takeBack: triggers.onBust.bind(triggers),
  });
}

export const Triggers = releasedClass(
  present.Triggers,
  (...given: ConstructorParameters<typeof present.Triggers>) => given,
  wrapTriggers,
);
export type Triggers = InstanceType<typeof Triggers>;

export function triggersOf(market: Market, pool: OrderPool): Triggers {
  const triggers = present.triggersOf(market, pool);
  return "comeFor" in triggers ? (triggers as Triggers) : wrapTriggers(triggers, pool);
}

/** @param triggerSide one more than the side; 0 for the last trade */
export function watchedPrice(market: Market, triggerSide: number): number {
  return observedPrice(market, triggerSide === 0 ? undefined : ((triggerSide - 1) as Side));
}
