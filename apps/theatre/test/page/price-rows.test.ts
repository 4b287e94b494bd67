import { expect, test } from "vitest";
import { readPercent, readPrices, rowsOf } from "../../page/theatre/price-rows.ts";

const EUR = { assetId: 1, code: "EUR", decimals: 2 };
const normal = { priceType: 1, name: "", amounts: { 1: "45", 2: "30,50" } };
const child = { priceType: 2, name: "child", amounts: { 1: "20.00" } };

test("an organiser types prices by category and kind of guest, with a point or a comma", () => {
  const prices = [
    { category: 1, price: 4_500, priceType: 1, priceName: "", name: "" },
    { category: 2, price: 3_050, priceType: 1, priceName: "", name: "" },
    { category: 1, price: 2_000, priceType: 2, priceName: "child", name: "" },
  ];
  expect(readPrices([normal, child], [1, 2], EUR)).toEqual(prices);
  expect(rowsOf(prices, EUR)).toEqual([{ ...normal, amounts: { 1: "45.00", 2: "30.50" } }, child]);
});

test.each([
  [[{ ...normal, amounts: { 1: "45" } }], "The full price for category 2 is missing."],
  [[normal, { ...child, name: " " }], "Each price type needs a name."],
  [
    [normal, { ...child, name: "ü".repeat(51) }],
    `“${"ü".repeat(51)}” is too long. 100 letters fit, of which é counts as two and 学 as three.`,
  ],
])("a mistake in the prices is named", (rows, complaint) => {
  expect(readPrices(rows, [1, 2], EUR)).toBe(complaint);
});

test("percentages are read as people write them", () => {
  expect(["", "7", "5,5", "19 %", "x", "-1"].map(readPercent)).toEqual([
    0,
    70_000,
    55_000,
    190_000,
    undefined,
    undefined,
  ]);
});
