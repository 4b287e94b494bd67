import { Side } from "../exchange-messages.ts";
import { type Order, opposite } from "../orders/order.ts";
import { OrderBook } from "./order-book.ts";
import { NO_BID, NO_OFFER } from "./price-ladder.ts";

/** The book as the rules use it: with orders, where `OrderBook` has slots. */
export class MarketBook extends OrderBook {
  /** Finds the order that a taker meets next: the oldest at the best price of the other side, within its limit. */
  nextMaker(takerSide: Side, limit: number): Order | undefined {
    return this.pool.orderIn(this.bestAgainst(takerSide, limit));
  }

  /** Lists the prices that a taker would meet up to its limit, the best first. */
  *pricesAgainst(takerSide: Side, limit: number): Iterable<number> {
    const isBuy = takerSide === Side.Buy;
    let price = isBuy ? this.bestOffer : this.bestBid;
    while (isBuy ? price <= limit && price !== NO_OFFER : price >= limit && price !== NO_BID) {
      yield price;
      price = this.behind(opposite(takerSide), price);
    }
  }

  /** Lists the orders at a price, the oldest first. The level must not change meanwhile. */
  *ordersAt(side: Side, price: number): Iterable<Order> {
    for (let slot = this.firstAt(side, price); slot !== 0; slot = this.pool.next(slot)) {
      yield this.pool.orderIn(slot)!;
    }
  }

  oldestAt(side: Side, price: number): Order | undefined {
    return this.pool.orderIn(this.firstAt(side, price));
  }

  /** Finds an order in the same page of prices. */
  orderNear(price: number): Order | undefined {
    return this.pool.orderIn(this.firstInPageOf(price));
  }

  /** Puts an order behind the others of its price. The caller has checked `hasRoomAt`. */
  addOrder(order: Order): void {
    this.add(order.slot);
  }

  removeOrder(order: Order): void {
    this.remove(order.slot);
  }

  /** Takes lots off a resting order, which keeps its place, or leaves the book if none remain. */
  reduceOrder(order: Order, lots: number): void {
    this.fill(order.slot, lots);
  }

  /** Does the same to the level alone, for a caller that then reduces `remaining` itself. */
  reduceLevel(order: Order, lots: number): void {
    if (lots === order.remaining) this.remove(order.slot);
    else this.lighten(order.slot, lots);
  }
}
