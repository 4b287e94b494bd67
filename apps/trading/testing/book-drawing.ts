import { drawCells } from "@lockstep/test-kit/drawing/table-drawing";

/** A price level of an order book, as the exchange's `BookState` has it. */
export interface BookLevel {
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly orderCount: number;
}

/**
 * Draws an order book with the best prices in the middle. A level with several orders shows their number after its
 * quantity.
 *
 *      bid | price | offer
 *          | 102 | 7 (2)
 *          | 101 | 5
 *     3 | 100 |
 */
export function drawBook(book: {
  readonly bids: readonly BookLevel[];
  readonly offers: readonly BookLevel[];
}): string {
  const quantity = ({ quantityLots, orderCount }: BookLevel): string =>
    orderCount === 1 ? `${quantityLots}` : `${quantityLots} (${orderCount})`;
  const offers = book.offers.map((level) => ["", `${level.priceTicks}`, quantity(level)]).toReversed();
  const bids = book.bids.map((level) => [quantity(level), `${level.priceTicks}`, ""]);
  return drawCells([["bid", "price", "offer"], ...offers, ...bids], [true, true, false], " | ");
}
