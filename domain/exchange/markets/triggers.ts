import { type MarketPhase, Validity } from "../exchange-messages.ts";
import type { Order } from "../orders/order.ts";
import { OrderSet } from "../orders/order-collections.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { DueOrders } from "./due-orders.ts";
import { LinkedOrders } from "./linked-orders.ts";
import type { Market } from "./market.ts";
import { OrderQueue } from "./order-queue.ts";
import { NO_BID, NO_OFFER } from "./price-ladder.ts";
import {
  arm,
  isTrailing,
  observedPrice,
  reachesTrigger,
  risesFor,
  trail,
  trailAgain,
} from "./trigger-prices.ts";

/** A trade that was not busted. */
export interface StandingTrade {
  readonly tradeId: number;
  readonly priceTicks: number;
}

/**
 * The book of a market's waiting orders. Each is in exactly one list, which follows from its terms. The market consults them only
 * when the price of a trade reaches `risesTo` or `fallsTo`.
 */
export class Triggers {
  /** Lowest price that triggers an order by rising, and highest by falling. While orders trail, every price does. */
  risesTo: number = NO_OFFER;
  fallsTo: number = NO_BID;
  /** Triggered orders. They enter the market after the command's own order. */
  readonly due: DueOrders;
  readonly links: LinkedOrders;
  /** Orders that wait for the closing auction, the oldest first. */
  readonly forClosing: OrderSet = new OrderSet();
  /** Orders that wait for the price to rise, and to fall: first the one whose trigger it reaches first. */
  private readonly rising: OrderQueue;
  private readonly falling: OrderQueue;
  /** Orders whose trigger prices move, so that they are in no queue. */
  private readonly trailing = new OrderSet();
  /** Orders that the best bid or the best offer triggers. */
  private readonly watching = new OrderSet();

  constructor(private readonly pool: OrderPool) {
    this.due = new DueOrders(pool);
    this.links = new LinkedOrders(pool);
    this.rising = new OrderQueue(pool);
    this.falling = new OrderQueue(pool);
  }

  get count(): number {
    const { due, falling, forClosing, links, rising } = this;
    return (
      forClosing.size + due.count + falling.count + links.pending.size + rising.count + this.visitedCount
    );
  }

  /** True if a command has work beyond its own order. Most commands have none, and check only this. */
  get hasWork(): boolean {
    return this.due.count > 0 || this.forClosing.size > 0 || this.watchesBook || this.links.hasWork;
  }

  /** The order that a mass cancel takes next. */
  get first(): Order | undefined {
    return (
      this.pool.orderIn(this.due.first) ??
      this.trailing.first ??
      this.watching.first ??
      this.links.pending.first ??
      this.forClosing.first ??
      this.pool.orderIn(this.rising.first || this.falling.first)
    );
  }

  /** Returns the oldest triggered order that a phase accepts. */
  nextDue(phase: MarketPhase): Order | undefined {
    return this.pool.orderIn(this.due.firstIn(phase));
  }

  /** Number of orders that are in no queue, so that a change of their price visits all of them. */
  get visitedCount(): number {
    return this.trailing.size + this.watching.size;
  }
  visitedCountOf(accountId: number): number {
    return [...this.trailing, ...this.watching].filter((order) => order.accountId === accountId).length;
  }

  /** Lists the orders whose triggers follow a price, or did so until it triggered them. The oldest comes first. */
  trailingOrders(): Order[] {
    const due = this.due.all().map((slot) => this.pool.orderIn(slot)!);
    return [...this.trailing, ...this.watching, ...due]
      .filter((order) => order.trailingTicks > 0)
      .sort((one, other) => one.sequence - other.sequence);
  }

  get watchesBook(): boolean {
    return this.watching.size > 0;
  }

  /** Adds an order that begins to wait. Its terms are already written. */
  add(order: Order): void {
    if (order.parent !== undefined) this.links.addChild(order, order.parent);
    else if (order.isDue) this.due.add(order.slot);
    else if (order.triggerSide !== undefined) this.watching.add(order);
    else if (order.trailingTicks > 0) this.trailing.add(order);
    else if (order.validFor === Validity.Closing) this.forClosing.add(order);
    else if (this.queueOf(order) === this.rising) this.rising.add(order.slot, order.triggerPriceTicks);
    else this.falling.add(order.slot, -order.triggerPriceTicks);
    this.setPrices();
  }

  /** Removes an order that no longer waits, or whose terms are about to change. */
  remove(order: Order): void {
    if (order.parent !== undefined) this.links.removeChild(order, order.parent);
    else if (order.isDue) this.due.remove(order.slot);
    else if (order.triggerSide !== undefined) this.watching.delete(order);
    else if (order.trailingTicks > 0) this.trailing.delete(order);
    else if (order.validFor === Validity.Closing) this.forClosing.delete(order);
    else this.queueOf(order).remove(order.slot);
    order.isDue = false;
    this.setPrices();
  }

  /** Ends the wait for another order. The order may still wait for its trigger. */
  release(order: Order, market: Market): void {
    this.remove(order);
    order.parent = undefined;
    order.isDue = arm(order, observedPrice(market, order.triggerSide) || market.lastPrice); // That side may be empty.
    this.add(order);
  }

  /** Lets the price of a trade trigger orders, and lets trailing orders follow it. */
  onTrade(price: number): void {
    for (const order of this.trailing) if (trail(order, price)) this.trigger(order);
    this.triggerUpTo(this.rising, price);
    this.triggerUpTo(this.falling, -price);
    this.setPrices();
  }

  /** Lets the best prices of the book trigger the orders that watch them. */
  onBook(market: Market): void {
    for (const order of this.watching) {
      const price = observedPrice(market, order.triggerSide);
      if (price === 0) continue;
      if (order.trailingTicks > 0 ? trail(order, price) : reachesTrigger(order, price)) this.trigger(order);
    }
  }

  /** Undoes a busted trade: trailing orders return to their earlier trigger prices, and orders that it had triggered wait again. */
  onBust(price: number, standing: readonly StandingTrade[], olderPrice: number): void {
    for (const order of this.trailing) {
      if (isTrailing(order, price)) trailAgain(order, pricesSeenBy(order, standing, olderPrice));
    }
    for (const order of this.due.all().map((slot) => this.pool.orderIn(slot)!)) {
      if (order.trigger === undefined || order.triggerSide !== undefined) continue;
      const reaches = (each: number): boolean => reachesTrigger(order, each);
      if (!reaches(price) || pricesSeenBy(order, standing, olderPrice).some(reaches)) continue;
      this.remove(order);
      this.add(order);
    }
  }

  private trigger(order: Order): void {
    this.remove(order);
    order.isDue = true;
    this.add(order);
  }

  /** One trade may reach very many orders, so this does no more for each than change its queue. */
  private triggerUpTo(queue: OrderQueue, rank: number): void {
    while (queue.firstRank <= rank) {
      const slot = queue.first;
      queue.remove(slot);
      this.pool.orderIn(slot)!.isDue = true;
      this.due.add(slot);
    }
  }

  private queueOf({ side, trigger }: Order): OrderQueue {
    return risesFor(side, trigger) ? this.rising : this.falling;
  }

  private setPrices(): void {
    const { falling, rising, trailing } = this;
    this.risesTo = trailing.size > 0 ? NO_BID : rising.count > 0 ? rising.firstRank | 0 : NO_OFFER;
    this.fallsTo = falling.count > 0 ? -falling.firstRank | 0 : NO_BID;
  }
}

/** Lists the last price when an order began to wait, and all later ones. */
function pricesSeenBy(
  { waitsFrom }: Order,
  standing: readonly StandingTrade[],
  olderPrice: number,
): number[] {
  const first = standing.findLastIndex(({ tradeId }) => ((tradeId - waitsFrom) | 0) <= 0);
  const seen = standing.slice(Math.max(0, first)).map(({ priceTicks }) => priceTicks);
  return first < 0 && olderPrice > 0 ? [olderPrice, ...seen] : seen;
}

/** Returns the triggers of a market, which are created for its first waiting order. */
export function triggersOf(market: Market, pool: OrderPool): Triggers {
  market.triggers ??= new Triggers(pool);
  return market.triggers;
}
