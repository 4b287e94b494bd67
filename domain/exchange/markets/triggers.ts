import type { Bracket, Brackets } from "../orders/brackets.ts";
import { DueOrders } from "./due-orders.ts";
import { CancelReason, Side, Trigger, Validity } from "../exchange-messages.ts";
import type { Market } from "./market.ts";
import { BUY } from "./order-book.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { NO_BID, NO_OFFER } from "./price-ladder.ts";
import { TriggerQueue } from "./trigger-queue.ts";

/**
 * Reasons that end one of two bracket legs and leave the other one open. Bracket legs protect the quantity
 * that an entry has bought.
 */
const FAILURES: readonly number[] = [
  CancelReason.Refused,
  CancelReason.SelfTrade,
  CancelReason.MatchLimit,
  CancelReason.NoLiquidity,
  CancelReason.ImmediateOrCancel,
  CancelReason.FillOrKill,
];

/** Value of `triggerSide` in the terms of orders. */
const BEST_BID = Side.Buy + 1;

/** A trade that was not busted. */
export interface StandingTrade {
  readonly tradeId: number;
  readonly priceTicks: number;
}

/**
 * Orders of one market that wait for its last price. The market consults them only when the price of a trade
 * reaches `risesTo` or `fallsTo`.
 */
export class Triggers {
  /**
   * Lowest price that triggers an order by rising, and highest by falling. While orders trail, every price is
   * in this range.
   */
  risesTo: number = NO_OFFER;
  fallsTo: number = NO_BID;
  /** Triggered orders. They enter the market after the command's own order. */
  readonly due: DueOrders;
  private readonly pool: OrderPool;
  private readonly brackets: Brackets;
  private readonly rising: TriggerQueue;
  private readonly falling: TriggerQueue;
  /** Orders whose trigger prices move, so that they are in no queue. */
  private readonly trailing: number[] = [];
  /** Orders that go by the best bid or the best offer. */
  private readonly watching: number[] = [];
  private readonly onWatching: () => void;
  /** Orders that wait for another one to be filled; `children` has them by the slot of that order. */
  private readonly pending: Set<number> = new Set<number>();
  private readonly children: Map<number, Set<number>> = new Map<number, Set<number>>();
  /** Orders that wait for the closing auction, the oldest first. */
  readonly closing: number[] = [];
  /**
   * Work that remains for the current command: orders to cancel, and orders that no longer wait for another
   * one.
   */
  readonly ended: number[] = [];
  readonly released: number[] = [];
  /**
   * Bracket legs, by slot, with the change of the quantity that they protect, in lots; 0 for an order whose
   * partner has ended.
   */
  readonly changed: Map<number, number> = new Map<number, number>();
  /** Brackets that have a quantity to protect again, and no bracket leg. */
  readonly unprotected: Set<Bracket> = new Set<Bracket>();

  /** @param onWatching called when the first order begins to go by the book, and when the last one ends */
  constructor(pool: OrderPool, onWatching: () => void = () => undefined) {
    this.pool = pool;
    this.onWatching = onWatching;
    this.brackets = pool.brackets;
    this.due = new DueOrders(pool);
    this.rising = new TriggerQueue(pool, true);
    this.falling = new TriggerQueue(pool, false);
  }

  get count(): number {
    const { closing, due, falling, pending, rising } = this;
    return closing.length + due.count + falling.count + pending.size + rising.count + this.visitedCount;
  }
  /** True if a command has work beyond its own order. Most commands have none, and check only this. */
  get hasWork(): boolean {
    return this.due.count > 0 || this.closing.length > 0 || this.watching.length > 0 || this.hasLinks;
  }
  /** True if linked orders have a change to follow. */
  get hasLinks(): boolean {
    const { changed, ended, released, unprotected } = this;
    return changed.size > 0 || unprotected.size > 0 || ended.length > 0 || released.length > 0;
  }
  /** A waiting order; 0 if there is none. */
  get any(): number {
    const listed =
      this.due.first ?? this.trailing[0] ?? this.watching[0] ?? this.firstPending ?? this.closing[0];
    return listed ?? (this.rising.first || this.falling.first);
  }
  private get firstPending(): number | undefined {
    const [first] = this.pending;
    return first;
  }
  /** Number of orders that are in no queue, so that a change of their price visits all of them. */
  get visitedCount(): number {
    return this.trailing.length + this.watching.length;
  }
  /** Counts the orders of an account among those of `visitedCount`. */
  visitedCountOf(accountId: number): number {
    return [...this.trailing, ...this.watching].filter((slot) => this.pool.account(slot) === accountId)
      .length;
  }

  /** True if orders go by the best bid or the best offer. */
  get watchesBook(): boolean {
    return this.watching.length > 0;
  }

  /** Adds an order that begins to wait. Its terms are already written. */
  add(slot: number): void {
    const { terms } = this.pool;
    if (terms.parent(slot) !== 0) this.addPending(slot);
    else if (terms.isDue(slot)) this.addDue(slot);
    else if (terms.triggerSide(slot) > 0) this.watch(slot);
    else if (terms.trailing(slot) > 0) this.trailing.push(slot);
    else if (this.isForClosing(slot)) this.closing.push(slot);
    else this.queueOf(slot).add(slot);
    this.setPrices();
  }

  /** Removes an order that no longer waits. */
  remove(slot: number): void {
    const { terms } = this.pool;
    if (terms.parent(slot) !== 0) this.removePending(slot);
    else if (terms.isDue(slot)) this.due.remove(slot);
    else if (terms.triggerSide(slot) > 0) this.unwatch(slot);
    else if (terms.trailing(slot) > 0) this.trailing.splice(this.trailing.indexOf(slot), 1);
    else if (this.isForClosing(slot)) this.closing.splice(this.closing.indexOf(slot), 1);
    else this.queueOf(slot).remove(slot);
    terms.set(slot, "isDue", 0);
    this.setPrices();
  }

  /** Handles a trade of an order with terms: its alternative ends, and its bracket legs grow. */
  onTraded(slot: number, lots: number): void {
    const { terms } = this.pool;
    if (terms.isOfBracket(slot)) this.onExecuted(this.pool.idOf(slot), lots);
    if (!terms.isBracketLeg(slot)) this.part(slot);
  }

  /**
   * Counts executed lots of an order that may belong to a bracket, and may be closed.
   * @param lots negative for a busted trade
   */
  onExecuted(orderId: number, lots: number): void {
    const bracket = this.brackets.of(orderId);
    if (bracket === undefined) return;
    const before = leftOf(bracket);
    if (orderId === bracket.orderIds[0]) bracket.bought += lots;
    else bracket.sold += lots;
    const left = leftOf(bracket);
    const legs = this.legsOf(bracket);
    for (const slot of legs) {
      // The order that sells has already lost these lots.
      if (lots < 0 || this.pool.idOf(slot) !== orderId) this.change(slot, left - before);
    }
    if (legs.length === 0 && left > 0) this.unprotected.add(bracket);
  }

  /** Lists the slots of a bracket's open bracket legs. */
  legsOf({ orderIds }: Bracket): number[] {
    const slots = orderIds
      .slice(1)
      .slice(-2)
      .map((orderId) => this.pool.find(orderId));
    return slots.filter((slot) => slot !== 0);
  }

  /** Cancels the alternative of an order that has traded or ended. */
  part(slot: number): void {
    const partner = this.unbind(slot);
    if (partner !== 0) this.ended.push(partner);
  }

  /**
   * Handles the end of an order with terms. The orders that wait for it are released if it was filled, and
   * cancelled if not.
   * @param bought its executed lots, if orders behind it are released for a part, too; else 0
   */
  onClosed(slot: number, isFilled: boolean, bought: number): void {
    const { pool } = this;
    const { terms } = pool;
    if (terms.isBracketLeg(slot)) this.onLegClosed(slot, isFilled);
    else this.part(slot);
    if (!terms.isParent(slot)) return;
    for (const child of this.children.get(slot) ?? []) {
      if (terms.isBracketLeg(child)) {
        if ((this.changed.get(child) ?? 0) === 0) this.ended.push(child); // Otherwise the order is released for the bought quantity.
      } else if (isFilled || (bought > 0 && pool.side(child) !== pool.side(slot))) {
        this.released.push(child);
        this.limit(child, slot, bought);
      } else this.ended.push(child);
    }
  }

  /** Notes by how many lots the quantity that a bracket leg protects has changed. */
  change(slot: number, lots: number): void {
    this.changed.set(slot, (this.changed.get(slot) ?? 0) + lots);
  }

  /** Ends the entry of a bracket when a bracket leg ends the position, so that the entry buys no more. */
  endEntry(slot: number): void {
    const bracket = this.brackets.of(this.pool.idOf(slot));
    const entry = bracket === undefined ? 0 : this.pool.find(bracket.orderIds[0]);
    if (entry !== 0 && bracket!.bought > 0) this.ended.push(entry);
  }

  /**
   * Releases an order that waited for another one, and reduces it to these lots. It may still wait for its
   * trigger.
   */
  comeFor(slot: number, lots: number): void {
    const { pool } = this;
    if (lots < pool.quantity(slot)) {
      pool.setQuantity(slot, lots);
      pool.setRemaining(slot, lots);
    }
    this.released.push(slot);
  }

  /**
   * Separates a bracket leg that has nothing left to protect, or that cannot: the other one goes on alone.
   * Without another one, the entry ends.
   */
  leave(slot: number): void {
    const partner = this.unbind(slot);
    if (partner === 0) this.endEntry(slot);
    else this.change(partner, 0);
  }

  /** Handles the end of a bracket leg. If the client has ended it, the other one ends, too. */
  private onLegClosed(slot: number, isFilled: boolean): void {
    const { pool } = this;
    const bracket = this.brackets.of(pool.idOf(slot));
    if (bracket !== undefined && pool.price(slot) > 0) bracket.takeProfitPriceTicks = pool.price(slot);
    const reason = pool.closeReason(slot) - 1;
    const hasFailed = FAILURES.includes(reason);
    if (isFilled || (hasFailed && pool.terms.partner(slot) !== 0)) return this.leave(slot);
    this.part(slot);
    if (bracket !== undefined && !hasFailed && reason !== CancelReason.Linked) this.brackets.end(bracket);
  }

  /**
   * Reduces an order that sells the bought lots of another one, if that one has bought less than it ordered.
   */
  private limit(slot: number, parent: number, bought: number): void {
    const { pool } = this;
    const isLess = bought > 0 && bought < pool.firstQuantity(parent) && bought < pool.quantity(slot);
    if (!isLess || pool.side(slot) === pool.side(parent)) return;
    pool.setQuantity(slot, bought);
    pool.setRemaining(slot, bought);
  }

  private unbind(slot: number): number {
    const { terms } = this.pool;
    const partner = terms.partner(slot);
    if (partner === 0) return 0;
    terms.set(slot, "partner", 0);
    terms.set(partner, "partner", 0);
    return partner;
  }

  /** Ends the wait for another order. The order may still wait for its trigger. */
  release(slot: number, market: Market): void {
    const { pool } = this;
    const { terms } = pool;
    const lastPrice = watchedPrice(market, terms.triggerSide(slot)) || market.lastPrice; // That side may be empty.
    this.remove(slot);
    terms.set(slot, "parent", 0);
    const rises = risesFor(pool.side(slot), terms.trigger(slot) - 1);
    const distance = terms.trailing(slot);
    const follows = this.begins(slot, lastPrice);
    if (distance > 0) {
      const from = follows ? lastPrice : terms.trailsFrom(slot);
      terms.set(slot, "triggerPrice", Math.max(1, rises ? from + distance : from - distance));
    }
    const triggerPrice = terms.triggerPrice(slot);
    const isReached = follows && (rises ? lastPrice >= triggerPrice : lastPrice <= triggerPrice);
    terms.set(slot, "isDue", terms.trigger(slot) === 0 || isReached ? 1 : 0);
    this.add(slot);
  }

  /** Lets the price of a trade trigger orders, and lets trailing orders follow it. */
  onTrade(price: number): void {
    if (this.trailing.length > 0) this.followTrailing(price);
    const { terms } = this.pool;
    const { falling, rising } = this;
    while (rising.count > 0 && terms.triggerPrice(rising.first) <= price) this.trigger(rising);
    while (falling.count > 0 && terms.triggerPrice(falling.first) >= price) this.trigger(falling);
    this.setPrices();
  }

  /** Lets the best prices of the book trigger the orders that go by them. */
  onBook(market: Market): void {
    const { terms } = this.pool;
    const triggered = this.watching.filter((slot) => {
      const price = watchedPrice(market, terms.triggerSide(slot));
      return price !== 0 && this.isTriggeredAt(slot, price);
    });
    for (const slot of triggered) {
      this.unwatch(slot);
      this.addDue(slot);
    }
  }

  /**
   * Lets an order that was triggered and waits again go by the next trades. The same best price would trigger it at
   * once, without end.
   */
  goByTrades(slot: number, lastPrice: number): void {
    const { terms } = this.pool;
    if (terms.triggerSide(slot) === 0) return;
    const [least, most] = [terms.triggerPrice(slot), lastPrice].toSorted((a, b) => a - b);
    terms.set(slot, "triggerSide", 0);
    terms.set(slot, "triggerPrice", this.rises(slot) ? least : most);
  }

  private isTriggeredAt(slot: number, price: number): boolean {
    const { terms } = this.pool;
    if (terms.trailing(slot) > 0) return this.isTrailedTo(slot, price);
    return this.rises(slot) ? price >= terms.triggerPrice(slot) : price <= terms.triggerPrice(slot);
  }

  private watch(slot: number): void {
    if (this.watching.push(slot) === 1) this.onWatching();
  }

  private unwatch(slot: number): void {
    this.watching.splice(this.watching.indexOf(slot), 1);
    if (this.watching.length === 0) this.onWatching();
  }

  /**
   * Undoes the effects of a busted trade: trailing orders return to their earlier trigger prices, and orders
   * that it had triggered wait again. Cold.
   */
  takeBack(price: number, standing: readonly StandingTrade[], olderPrice: number): void {
    const { terms } = this.pool;
    for (const slot of this.trailing) {
      const distance = this.rises(slot) ? terms.trailing(slot) : -terms.trailing(slot);
      if (terms.triggerPrice(slot) !== price + distance || terms.trailsFrom(slot) > 0) continue;
      const prices = this.pricesFor(slot, standing, olderPrice);
      const best = this.rises(slot) ? Math.min(...prices) : Math.max(...prices);
      const from = -terms.trailsFrom(slot);
      // Without the busted trade, the order may not have begun to follow the price.
      const isEarly = from > 0 && (this.rises(slot) ? best > from : best < from);
      if (isEarly) terms.set(slot, "trailsFrom", from);
      if (prices.length > 0) terms.set(slot, "triggerPrice", Math.max(1, (isEarly ? from : best) + distance));
    }
    for (const slot of this.due.all()) {
      if (terms.trigger(slot) === 0 || terms.triggerSide(slot) > 0) continue;
      const triggerPrice = terms.triggerPrice(slot);
      const reaches = (each: number): boolean =>
        this.rises(slot) ? each >= triggerPrice : each <= triggerPrice;
      if (!reaches(price) || this.pricesFor(slot, standing, olderPrice).some(reaches)) continue;
      this.remove(slot);
      this.add(slot);
    }
    this.setPrices();
  }

  /** Lists the prices that an order has seen: the last price when it began to wait, and all later ones. */
  private pricesFor(slot: number, standing: readonly StandingTrade[], olderPrice: number): number[] {
    const from = this.pool.terms.waitsFrom(slot);
    const first = standing.findLastIndex(({ tradeId }) => ((tradeId - from) | 0) <= 0);
    const seen = standing.slice(Math.max(0, first)).map(({ priceTicks }) => priceTicks);
    return first < 0 && olderPrice > 0 ? [olderPrice, ...seen] : seen;
  }

  private rises(slot: number): boolean {
    return risesFor(this.pool.side(slot), this.pool.terms.trigger(slot) - 1);
  }

  private trigger(queue: TriggerQueue): void {
    const slot = queue.first;
    queue.remove(slot);
    this.addDue(slot);
  }

  private followTrailing(price: number): void {
    for (const slot of this.trailing.filter((each) => this.isTrailedTo(each, price))) {
      this.trailing.splice(this.trailing.indexOf(slot), 1);
      this.addDue(slot);
    }
  }

  /** True if a trailing order follows the last price: some wait until it has moved in their favour. */
  private begins(slot: number, price: number): boolean {
    const { terms } = this.pool;
    const from = terms.trailsFrom(slot);
    if (from <= 0) return true;
    const isReached = this.rises(slot) ? price <= from : price >= from;
    if (isReached) terms.set(slot, "trailsFrom", -from);
    return isReached;
  }

  /** @returns true if the price triggers the order; if not, the trigger price has followed the price */
  private isTrailedTo(slot: number, price: number): boolean {
    const { terms } = this.pool;
    if (!this.begins(slot, price)) return false;
    const triggerPrice = terms.triggerPrice(slot);
    const distance = terms.trailing(slot);
    if (this.pool.side(slot) === BUY) {
      if (price >= triggerPrice) return true;
      terms.set(slot, "triggerPrice", Math.min(triggerPrice, price + distance));
    } else {
      if (price <= triggerPrice) return true;
      terms.set(slot, "triggerPrice", Math.max(triggerPrice, price - distance));
    }
    return false;
  }

  private isForClosing(slot: number): boolean {
    return this.pool.terms.validFor(slot) === Validity.Closing + 1;
  }

  private addPending(slot: number): void {
    const parent = this.pool.terms.parent(slot);
    this.pending.add(slot);
    const children = this.children.get(parent);
    if (children === undefined) this.children.set(parent, new Set([slot]));
    else children.add(slot);
  }

  private removePending(slot: number): void {
    const parent = this.pool.terms.parent(slot);
    this.pending.delete(slot);
    const children = this.children.get(parent)!;
    children.delete(slot);
    if (children.size === 0) this.children.delete(parent);
  }

  private addDue(slot: number): void {
    this.pool.terms.set(slot, "isDue", 1);
    this.due.add(slot);
  }

  private queueOf(slot: number): TriggerQueue {
    return risesFor(this.pool.side(slot), this.pool.terms.trigger(slot) - 1) ? this.rising : this.falling;
  }

  private setPrices(): void {
    const { falling, pool, rising } = this;
    const isTrailing = this.trailing.length > 0;
    this.risesTo = isTrailing
      ? NO_BID
      : rising.first === 0
        ? NO_OFFER
        : pool.terms.triggerPrice(rising.first);
    this.fallsTo = falling.first === 0 ? NO_BID : pool.terms.triggerPrice(falling.first);
  }
}

/** Returns the lots that need protection. */
function leftOf({ bought, sold }: Bracket): number {
  return Math.max(0, bought - sold);
}

/** True if an order waits for the price to rise. */
export function risesFor(side: number, trigger: number): boolean {
  return (side === BUY) === (trigger === Trigger.Stop);
}

/**
 * Returns the price by which an order is triggered, in ticks; 0 if there is none.
 * @param triggerSide value in the order's terms
 */
export function watchedPrice({ book, lastPrice }: Market, triggerSide: number): number {
  if (triggerSide === 0) return lastPrice;
  if (triggerSide === BEST_BID) return book.bestBid;
  return book.bestOffer === NO_OFFER ? 0 : book.bestOffer;
}

/** Returns the triggers of a market, which are created for its first waiting order. */
export function triggersOf(market: Market, pool: OrderPool): Triggers {
  market.triggers ??= new Triggers(pool, () => market.noteRules());
  return market.triggers;
}
