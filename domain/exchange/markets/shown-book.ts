import { Side } from "../exchange-messages.ts";
import { type Order, opposite } from "../orders/order.ts";
import type { MarketBook } from "./market-book.ts";
import { NO_BID, NO_OFFER } from "./price-ladder.ts";

/**
 * The one place that decides whether the public sees a resting order; see "Hide orders" in ../README.md. The answer must not change
 * while the order rests.
 */
export function isShown(_order: Order): boolean {
  return true;
}

/** What can be read of a book. */
export type BookView = Pick<
  MarketBook,
  "bestBid" | "bestOffer" | "behind" | "quantityAt" | "countAt" | "ordersAt" | "pricesAgainst" | "nextMaker"
>;

/** A book without the orders that are not shown. It visits the orders of each level that is read. */
export class ShownBook implements BookView {
  constructor(private readonly book: BookView) {}

  get bestBid(): number {
    return this.shownFrom(Side.Buy, this.book.bestBid);
  }
  get bestOffer(): number {
    return this.shownFrom(Side.Sell, this.book.bestOffer);
  }

  behind(side: Side, price: number): number {
    return this.shownFrom(side, this.book.behind(side, price));
  }

  quantityAt(side: Side, price: number): number {
    return [...this.ordersAt(side, price)].reduce((lots, order) => lots + order.remaining, 0);
  }

  countAt(side: Side, price: number): number {
    return [...this.ordersAt(side, price)].length;
  }

  *ordersAt(side: Side, price: number): Iterable<Order> {
    for (const order of this.book.ordersAt(side, price)) if (isShown(order)) yield order;
  }

  *pricesAgainst(takerSide: Side, limit: number): Iterable<number> {
    for (const price of this.book.pricesAgainst(takerSide, limit)) {
      if (this.oldestAt(opposite(takerSide), price) !== undefined) yield price;
    }
  }

  nextMaker(takerSide: Side, limit: number): Order | undefined {
    const [price] = this.pricesAgainst(takerSide, limit);
    return price === undefined ? undefined : this.oldestAt(opposite(takerSide), price);
  }

  /** Returns this price, or the next one behind it that shows an order. */
  private shownFrom(side: Side, price: number): number {
    while (price !== NO_BID && price !== NO_OFFER && this.oldestAt(side, price) === undefined) {
      price = this.book.behind(side, price);
    }
    return price;
  }

  private oldestAt(side: Side, price: number): Order | undefined {
    const [order] = this.ordersAt(side, price);
    return order;
  }
}
