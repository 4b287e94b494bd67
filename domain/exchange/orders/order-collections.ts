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

  get size(): number {
    return this.orders.size;
  }
  get first(): Order | undefined {
    return this.orders.values().next().value;
  }
  add(order: Order): this {
    this.orders.set(order.slot, order);
    return this;
  }
  delete(order: Order): void {
    this.orders.delete(order.slot);
  }
  [Symbol.iterator](): Iterator<Order> {
    return this.orders.values();
  }
}
