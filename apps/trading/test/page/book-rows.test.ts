import { expect, test } from "vitest";
import { bookRows } from "../../page/trade/market/book-rows.ts";

const level = (priceTicks: number, quantityLots: number) => ({ priceTicks, quantityLots, orderCount: 1 });

test("joined levels never promise a better price than there is", () => {
  const bids = [level(109, 1), level(101, 2), level(99, 4)];
  expect(bookRows(bids, "buy", 10, 5)).toEqual([
    { priceTicks: 100, quantityLots: 3, totalLots: 3 },
    { priceTicks: 90, quantityLots: 4, totalLots: 7 },
  ]);
  const offers = [level(110, 1), level(111, 2), level(119, 4)];
  expect(bookRows(offers, "sell", 10, 5)).toEqual([
    { priceTicks: 110, quantityLots: 1, totalLots: 1 },
    { priceTicks: 120, quantityLots: 6, totalLots: 7 },
  ]);
});

test("the last row that fits has all levels of its price", () => {
  const bids = [level(19, 1), level(12, 2), level(11, 3), level(9, 4)];
  expect(bookRows(bids, "buy", 10, 1)).toEqual([{ priceTicks: 10, quantityLots: 6, totalLots: 6 }]);
});
