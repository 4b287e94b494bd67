import { numberOf, type ReportedOrder } from "./reported-order.ts";

const COUNT_MAX = 4_000;
/** Numbers of an order, and its other members. */
const NUMBERS = 6;
const OTHERS = 5;

/**
 * Ring of the orders that have closed last, without busted trades. Each order is added and few are looked for, so there is
 * no index, and no object that the garbage collector would have to move.
 */
export class ClosedOrders {
  readonly #numbers: number[] = [];
  readonly #others: unknown[] = [];
  #next = 0;

  /** Hot path. */
  add(order: ReportedOrder): void {
    const numbers = this.#numbers;
    const others = this.#others;
    let at = NUMBERS * this.#next;
    numbers[at++] = numberOf(order.orderId);
    numbers[at++] = order.quantityLots;
    numbers[at++] = order.executedLots;
    numbers[at++] = order.remainingLots;
    numbers[at++] = order.quoteAmount;
    numbers[at] = order.priceTicks;
    at = OTHERS * this.#next;
    others[at++] = order.market;
    others[at++] = order.status;
    others[at++] = order.clientId;
    others[at++] = order.listId;
    others[at] = order.terms;
    this.#next = (this.#next + 1) % COUNT_MAX;
  }

  /** Returns the state that was added last. */
  get(orderId: string): ReportedOrder | undefined {
    const number = numberOf(orderId);
    const count = Number.isNaN(number) ? 0 : this.#numbers.length / NUMBERS;
    for (let age = 1; age <= count; age++) {
      const nth = (this.#next - age + count) % count;
      if (this.#numbers[NUMBERS * nth] !== number) continue;
      const [, quantityLots, executedLots, remainingLots, quoteAmount, priceTicks] = this.#numbers.slice(
        NUMBERS * nth,
        NUMBERS * (nth + 1),
      );
      const [market, status, clientId, listId, terms] = this.#others.slice(OTHERS * nth, OTHERS * (nth + 1));
      const sums = { quantityLots, executedLots, remainingLots, quoteAmount };
      return {
        orderId,
        market,
        clientId,
        listId,
        status,
        ...sums,
        priceTicks,
        terms,
        bustedLots: 0,
      } as ReportedOrder;
    }
    return undefined;
  }
}
