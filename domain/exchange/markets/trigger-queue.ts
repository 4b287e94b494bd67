import type { OrderPool } from "../orders/order-pool.ts";
import { terms } from "../orders/order-terms.ts";

const TRIGGER_PRICE = terms.named("triggerPriceTicks");

/**
 * Orders of a market that wait for its price to rise, or to fall. A heap: on top is the order that is
 * triggered first, and of orders with one trigger price the oldest. The layout of the heap is not part of the
 * state.
 */
export class TriggerQueue {
  count = 0;
  private readonly pool: OrderPool;
  private readonly rises: boolean;
  private slots = new Int32Array(64);

  constructor(pool: OrderPool, rises: boolean) {
    this.pool = pool;
    this.rises = rises;
  }

  /** Slot of the order that is triggered first; 0 for none. */
  get first(): number {
    return this.count === 0 ? 0 : this.slots[0];
  }

  add(slot: number): void {
    if (this.count === this.slots.length) {
      const larger = new Int32Array(2 * this.count);
      larger.set(this.slots);
      this.slots = larger;
    }
    this.up(this.count++, slot);
  }

  remove(slot: number): void {
    const place = this.pool.terms.place(slot);
    const last = this.slots[--this.count];
    if (last === slot) return;
    this.up(place, last);
    this.down(this.pool.terms.place(last), last);
  }

  private up(from: number, slot: number): void {
    let place = from;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (!this.isBefore(slot, this.slots[parent])) break;
      this.put(place, this.slots[parent]);
      place = parent;
    }
    this.put(place, slot);
  }

  private down(from: number, slot: number): void {
    let place = from;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= this.count) break;
      if (child + 1 < this.count && this.isBefore(this.slots[child + 1], this.slots[child])) child++;
      if (!this.isBefore(this.slots[child], slot)) break;
      this.put(place, this.slots[child]);
      place = child;
    }
    this.put(place, slot);
  }

  private put(place: number, slot: number): void {
    this.slots[place] = slot;
    this.pool.terms.setPlace(slot, place);
  }

  private isBefore(slot: number, other: number): boolean {
    const { pool } = this;
    const distance = pool.terms.read(slot, TRIGGER_PRICE) - pool.terms.read(other, TRIGGER_PRICE);
    if (distance !== 0) return distance < 0 === this.rises;
    return pool.sequence(slot) < pool.sequence(other);
  }
}
