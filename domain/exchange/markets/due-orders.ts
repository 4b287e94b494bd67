import { MarketPhase, OrderType } from "../exchange-messages.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { isResting } from "../orders/order.ts";
import { OrderQueue } from "./order-queue.ts";

const { Auction, ClosingAuction, LimitOnly, Open, OpeningAuction, PostOnly, PreOpen } = MarketPhase;

/**
 * Triggered orders of one market that are due to enter it. They are queued by kind, because phases accept
 * different kinds; each queue begins with the oldest.
 */
export class DueOrders {
  private readonly resting: OrderQueue;
  private readonly passing: OrderQueue;
  private readonly atMarket: OrderQueue;

  constructor(private readonly pool: OrderPool) {
    this.resting = new OrderQueue(pool);
    this.passing = new OrderQueue(pool);
    this.atMarket = new OrderQueue(pool);
  }

  get count(): number {
    return this.resting.count + this.passing.count + this.atMarket.count;
  }

  all(): number[] {
    return [this.resting, this.passing, this.atMarket].flatMap((queue) => queue.all());
  }

  add(slot: number): void {
    this.queueOf(slot).add(slot);
  }

  remove(slot: number): void {
    this.queueOf(slot).remove(slot);
  }

  /** Slot of the oldest order; 0 for none. */
  get first(): number {
    return this.olderOf(this.firstWithLimit, this.atMarket.first);
  }

  /** Returns the slot of the oldest order that a phase accepts; 0 for none. */
  firstIn(phase: MarketPhase): number {
    if (phase === Open) return this.first;
    if (phase === LimitOnly) return this.firstWithLimit;
    const gathers = phase === PreOpen || phase === OpeningAuction || phase === Auction;
    return gathers || phase === ClosingAuction || phase === PostOnly ? this.resting.first : 0;
  }

  private get firstWithLimit(): number {
    return this.olderOf(this.resting.first, this.passing.first);
  }

  private olderOf(slot: number, other: number): number {
    if (slot === 0 || other === 0) return slot || other;
    return this.pool.sequence(slot) < this.pool.sequence(other) ? slot : other;
  }

  private queueOf(slot: number): OrderQueue {
    if (this.pool.type(slot) === OrderType.Market) return this.atMarket;
    return isResting(this.pool.timeInForce(slot)) ? this.resting : this.passing;
  }
}
