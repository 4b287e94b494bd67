import { MarketPhase, OrderType } from "../exchange-messages.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { isResting } from "../orders/order.ts";

const { Auction, ClosingAuction, LimitOnly, Open, OpeningAuction, PostOnly, PreOpen } = MarketPhase;

/**
 * Triggered orders of one market that are due to enter it. They are listed by kind, because phases accept
 * different kinds; each list begins with the oldest.
 */
export class DueOrders {
  private readonly pool: OrderPool;
  private readonly resting: number[] = [];
  private readonly passing: number[] = [];
  private readonly atMarket: number[] = [];
  private readonly lists: readonly number[][] = [this.resting, this.passing, this.atMarket];

  constructor(pool: OrderPool) {
    this.pool = pool;
  }

  get count(): number {
    return this.resting.length + this.passing.length + this.atMarket.length;
  }

  all(): number[] {
    return this.lists.flat();
  }

  add(slot: number): void {
    const { pool } = this;
    const list = this.listOf(slot);
    const at = list.findIndex((other) => pool.sequence(other) > pool.sequence(slot));
    list.splice(at < 0 ? list.length : at, 0, slot);
  }

  remove(slot: number): void {
    const list = this.listOf(slot);
    list.splice(list.indexOf(slot), 1);
  }

  /** Oldest order; undefined if there is none. */
  get first(): number | undefined {
    return this.oldestOf(this.lists);
  }

  /** Returns the oldest order that a phase accepts; undefined if there is none. */
  firstIn(phase: MarketPhase): number | undefined {
    if (phase === Open) return this.first;
    if (phase === LimitOnly) return this.oldestOf([this.resting, this.passing]);
    const gathers = phase === PreOpen || phase === OpeningAuction || phase === Auction;
    return gathers || phase === ClosingAuction || phase === PostOnly ? this.resting[0] : undefined;
  }

  private oldestOf(lists: readonly number[][]): number | undefined {
    let oldest: number | undefined;
    for (const [slot] of lists) {
      if (slot === undefined) continue;
      if (oldest === undefined || this.pool.sequence(slot) < this.pool.sequence(oldest)) oldest = slot;
    }
    return oldest;
  }

  private listOf(slot: number): number[] {
    if (this.pool.type(slot) === OrderType.Market) return this.atMarket;
    return isResting(this.pool.timeInForce(slot)) ? this.resting : this.passing;
  }
}
