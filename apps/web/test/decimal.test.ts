import { type Asset, type MarketTerms, plainDecimal } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { amountText } from "../page/units/decimal.ts";
import { MarketUnits, readCount } from "../page/units/market-units.ts";

const usd: Asset = { assetId: 1, code: "USD", decimals: 2 };
/** A lot is a hundredth of a bitcoin, and a tick is a cent per lot: a dollar per bitcoin. */
const bitcoin = new MarketUnits(
  { lotSize: 1_000_000, tickSize: 1 } as MarketTerms,
  { assetId: 2, code: "BTC", decimals: 8 },
  usd,
);

test.each([
  [0, 0, "0"],
  [5, 2, "0.05"],
  [-123_456_789, 2, "−1,234,567.89"],
  [-123_456, 0, "−123,456"],
  [100_000_000, 8, "1.00000000"],
  [1_000, 0, "1,000"],
])("%d with %d decimals is written %s", (units, decimals, text) => {
  expect(amountText(units, { decimals })).toBe(text);
});

test.each([
  ["0.25", "0.25"],
  ["0,25", "0.25"],
  [".5", "0.5"],
  ["5.", "5"],
  ["65 200.50", "65200.50"],
  ["65\u202f200,5", "65200.5"],
  ["65,200.50", "65200.50"],
  ["65.200,50", "65200.50"],
  ["1,234,567", "1234567"],
  ["0,125", "0.125"],
  ["+7", "7"],
  ["1e-7", "0.0000001"],
  ["1'000", "1000"],
  ["1’234’567.5", "1234567.5"],
])("%s is read as it is meant", (text, plain) => {
  expect(plainDecimal(text)).toBe(plain);
});

test.each([
  ["65,200", "“65,200” can be 65.200 or 65200: write it without the comma"],
  ["", "is missing"],
  ["-1", "“-1” is not an amount"],
  ["1 2", "“1 2” has its separators in odd places"],
  ["1.234.567.8", "has its separators in odd places"],
  ["12,34,5.6", "“12,34,5.6” has its separators in odd places"],
  ["ten", "“ten” is not an amount"],
])("%j is refused with the reason", (text, reason) => {
  expect(() => plainDecimal(text)).toThrow(reason);
});

test("thousands with a point are asked back where there are no such decimals", () => {
  expect(() => readCount("1.000")).toThrow("has to be 1000 or 1: 1.000 can be either");
  expect(() => readCount("2,5")).toThrow("has to be a whole number, such as 2 or 3");
  expect([readCount("1000"), readCount("1 000")]).toEqual([1_000, 1_000]);
  expect(() => bitcoin.minorUnitsOf("1.200")).toThrow("1200 or 1.2: 1.200 can be either");
});

test("prices and quantities are exact both ways", () => {
  expect([bitcoin.priceText(65_210), bitcoin.quantityText(25)]).toEqual(["65,210.00", "0.25"]);
  expect([bitcoin.ticksOf("65.210,00"), bitcoin.lotsOf("0,25")]).toEqual([65_210, 25]);
  expect(bitcoin.amountText(bitcoin.notional(65_210, 25))).toBe("16,302.50");
});

test("what lies between two steps is refused with the nearest", () => {
  expect(() => bitcoin.ticksOf("65210.40")).toThrow(
    "has to be a multiple of 1.00, such as 65210.00 or 65211.00",
  );
  expect(() => bitcoin.lotsOf("0.005")).toThrow("has to be a multiple of 0.01");
  expect(() => bitcoin.lotsOf("0")).toThrow("is zero");
  expect(() => bitcoin.lotsOf("99999999")).toThrow("is too large");
});
