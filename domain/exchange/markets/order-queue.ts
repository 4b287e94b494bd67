import { lengthened } from "../../contract/values/typed-arrays.ts";
import type { OrderPool } from "../orders/order-pool.ts";

/**
 * Waiting orders by rank, the lowest first, and of one rank the oldest. A binary heap, whose layout is not part of the
 * state. An order is in at most one queue, because the pool keeps one place for it.
 */
export class OrderQueue {
  count = 0;
  private slots = new Int32Array(16);
  /** Rank and sequence of each place. Reading them from the orders would miss the cache at every comparison. */
  private keys = new Float64Array(32);

  constructor(private readonly pool: OrderPool) {}

  /** Slot of the first order; 0 for none. */
  get first(): number {
    return this.count === 0 ? 0 : this.slots[0];
  }

  /** Infinity if the queue is empty. */
  get firstRank(): number {
    return this.count === 0 ? Infinity : this.keys[0];
  }

  /** Lists the slots, the oldest order first. */
  all(): number[] {
    const { pool } = this;
    return [...this.slots.subarray(0, this.count)].sort(
      (one, other) => pool.sequence(one) - pool.sequence(other),
    );
  }

  add(slot: number, rank: number = 0): void {
    if (this.count === this.slots.length) {
      this.slots = lengthened(this.slots, 2 * this.count);
      this.keys = lengthened(this.keys, 4 * this.count);
    }
    this.insert(this.count++, slot, rank, this.pool.sequence(slot));
  }

  remove(slot: number): void {
    const { keys, slots } = this;
    const last = --this.count;
    if (slots[last] === slot) return;
    this.insert(this.pool.terms.place(slot), slots[last], keys[2 * last], keys[2 * last + 1]);
  }

  /** Puts an order into the heap, which has a hole at this place. */
  private insert(hole: number, slot: number, rank: number, sequence: number): void {
    const { count, keys } = this;
    let place = hole;
    while (place > 0 && !this.isBefore((place - 1) >> 1, rank, sequence)) {
      place = this.move((place - 1) >> 1, place);
    }
    for (let child = 2 * place + 1; child < count; child = 2 * place + 1) {
      if (child + 1 < count && this.isBefore(child + 1, keys[2 * child], keys[2 * child + 1])) child++;
      if (!this.isBefore(child, rank, sequence)) break;
      place = this.move(child, place);
    }
    this.put(place, slot, rank, sequence);
  }

  private isBefore(place: number, rank: number, sequence: number): boolean {
    const own = this.keys[2 * place];
    return own === rank ? this.keys[2 * place + 1] < sequence : own < rank;
  }

  /** @returns the new hole */
  private move(from: number, to: number): number {
    this.put(to, this.slots[from], this.keys[2 * from], this.keys[2 * from + 1]);
    return from;
  }

  private put(place: number, slot: number, rank: number, sequence: number): void {
    this.slots[place] = slot;
    this.keys[2 * place] = rank;
    this.keys[2 * place + 1] = sequence;
    this.pool.terms.setPlace(slot, place);
  }
}
