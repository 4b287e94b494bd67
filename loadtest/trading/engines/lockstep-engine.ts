import { OrderBook } from "@lockstep/domain/exchange/markets/order-book";
import { OrderPool } from "@lockstep/domain/exchange/orders/order-pool";
import { OrderKind } from "../orders/market-orders.ts";
import { runEngine } from "./run-engine.ts";

/**
 * Runs this exchange's book like the other engines: it finds orders by their numbers, and adds the fills to the digest.
 */
runEngine("lockstep, bare book", (orders, digest) => {
  const { kinds, sides, prices, lots } = orders;
  const pool = new OrderPool();
  const book = new OrderBook(pool);
  /** Slots by order number, and order numbers by slot. */
  const slots = new Int32Array(orders.adds + 1);
  const numbers = new Int32Array(orders.adds + 2);
  return (begin, end) => {
    for (let n = begin; n < end; n++) {
      const order = orders.orders[n]!;
      if (kinds[n] === OrderKind.Add) {
        const slot = pool.take();
        slots[order] = slot;
        numbers[slot] = order;
        pool.place(slot, 0, 1, sides[n]!, prices[n]!, lots[n]!, 0, 0);
        book.add(slot);
      } else if (kinds[n] === OrderKind.Cancel) {
        const slot = slots[order]!;
        digest.cancel(n, order, pool.remaining(slot));
        book.remove(slot);
        pool.give(slot);
      } else take(n, sides[n]!, prices[n]!, lots[n]!);
    }
  };

  function take(command: number, side: number, limit: number, quantity: number): void {
    for (let left = quantity; left > 0;) {
      const maker = book.bestAgainst(side, limit);
      if (maker === 0) return;
      const available = pool.remaining(maker);
      const filled = left < available ? left : available;
      digest.fill(command, numbers[maker]!, pool.price(maker), filled);
      book.fill(maker, filled);
      if (filled === available) pool.give(maker);
      left -= filled;
    }
  }
});
