import { numberOf, type ReportedOrder } from "./reported-order.ts";

const COUNT_MAX = 4_000;

/** Ring of the orders that have closed last. Each order is added and few are looked for, so there is no index. */
export class ClosedOrders {
  readonly #numbers: number[] = [];
  readonly #orders: ReportedOrder[] = [];
  #next = 0;

  add(order: ReportedOrder): void {
    this.#numbers[this.#next] = numberOf(order.orderId);
    this.#orders[this.#next] = order;
    this.#next = (this.#next + 1) % COUNT_MAX;
  }

  /** Returns the state that was added last. */
  get(orderId: string): ReportedOrder | undefined {
    const number = numberOf(orderId);
    if (Number.isNaN(number)) return undefined;
    const { length } = this.#numbers;
    for (let age = 1; age <= length; age++) {
      const at = age <= this.#next ? this.#next - age : this.#next - age + length;
      if (this.#numbers[at] === number) return this.#orders[at];
    }
    return undefined;
  }
}
