import { OrderBook } from "@lockstep/domain/exchange/markets/order-book";
import { OrderPool } from "@lockstep/domain/exchange/orders/order-pool";
import { type MarketOrders, OrderKind } from "../orders/market-orders.ts";

/** Order book without accounts, rules or messages. */
export class BareBook {
  private readonly pool = new OrderPool();
  private readonly book = new OrderBook(this.pool);
  fills = 0;

  constructor(private readonly flow: MarketOrders) {}

  /** Applies the flow's commands from `begin` to before `end`, in order. */
  run(begin: number, end: number): void {
    const { kinds, sides, prices, quantities, slots } = this.flow;
    const pool = this.pool;
    const book = this.book;
    for (let n = begin; n < end; n++) {
      const kind = kinds[n];
      if (kind === OrderKind.Add) {
        const slot = pool.take();
        pool.place(slot, 0, 1, sides[n], prices[n], quantities[n], 0, 0);
        book.add(slot);
      } else if (kind === OrderKind.Cancel) {
        const slot = slots[n];
        book.remove(slot);
        pool.give(slot);
      } else this.take(sides[n], prices[n], quantities[n]);
    }
  }

  private take(side: number, limit: number, quantity: number): void {
    const pool = this.pool;
    const book = this.book;
    let left = quantity;
    while (left > 0) {
      const maker = book.bestAgainst(side, limit);
      if (maker === 0) return;
      const available = pool.remaining(maker);
      const lots = left < available ? left : available;
      book.fill(maker, lots);
      if (lots === available) pool.give(maker);
      left -= lots;
      this.fills++;
    }
  }
}
