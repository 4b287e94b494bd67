// `Map` and `Set` would tell two views of one order apart. These do not, and also iterate in the order of insertion.
import type { Order } from "./order.ts";

export class OrderMap<Value> {
  private readonly entries = new Map<number, readonly [Order, Value]>();

  get size(): number {
    return this.entries.size;
  }
  get(order: Order): Value | undefined {
    return this.entries.get(order.slot)?.[1];
  }
  set(order: Order, value: Value): void {
    this.entries.set(order.slot, [order, value]);
  }
  delete(order: Order): void {
    this.entries.delete(order.slot);
  }
  [Symbol.iterator](): Iterator<readonly [Order, Value]> {
    return this.entries.values();
  }
}

export class OrderSet {
  private readonly orders = new Map<number, Order>();
  /** The first order and those behind it, if known. A new iterator would pass all deleted entries again, which is quadratic. */
  private head: Order | undefined;
  private rest: MapIterator<Order> | undefined;

  get size(): number {
    return this.orders.size;
  }
  get first(): Order | undefined {
    if (this.orders.size === 0) return undefined;
    this.rest ??= this.orders.values();
    return (this.head ??= this.rest.next().value);
  }
  add(order: Order): this {
    this.orders.set(order.slot, order);
    this.head = this.rest = undefined; // An iterator that rests would keep every outgrown table of the map.
    return this;
  }
  delete(order: Order): void {
    this.orders.delete(order.slot);
    if (this.head?.slot === order.slot) this.head = undefined;
  }
  [Symbol.iterator](): Iterator<Order> {
    return this.orders.values();
  }
}
