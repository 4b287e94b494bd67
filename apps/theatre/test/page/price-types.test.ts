import type { ticketing } from "../../client/index.ts";
import { PriceList } from "@lockstep/domain/ticketing/prices/tariff";
import { expect, test } from "vitest";
import { shownPrice } from "@lockstep/domain/ticketing/prices/shown-price";
import { priceTypesIn } from "../../page/box-office/purchase/price-types.ts";

const prices = [
  { category: 1, price: 4_500, priceType: 1, priceName: "" },
  { category: 1, price: 2_033, priceType: 2, priceName: "child" },
  { category: 2, price: 0, priceType: 1, priceName: "free" },
];

test("a price has the booking fee in it, as the office adds it", () => {
  for (const fee of [
    { amount: 150, ppm: 0 },
    { amount: 0, ppm: 15_000 },
    { amount: 99, ppm: 333_333 },
  ]) {
    const list = new PriceList(0, prices, fee);
    const show = { prices, feeAmount: fee.amount, feePpm: fee.ppm } as unknown as ticketing.ShowDetails;
    const shown = prices.map(({ category, priceType }) => shownPrice(show, category, priceType));
    expect(shown).toEqual(prices.map(({ category, priceType }) => list.total(category, priceType)));
  }
});

test("guests without a name for their price pay the full one", () => {
  const show = { prices } as unknown as ticketing.ShowDetails;
  expect(priceTypesIn(show, 1).map(({ name }) => name)).toEqual(["Full price", "child"]);
});
