import { expect, test } from "vitest";
import {
  type Asset,
  Market,
  type MarketTerms,
  readAmount,
  readTypedAmount,
  writeAmount,
} from "../../client/index.ts";

const USD: Asset = { assetId: 1, code: "USD", decimals: 2 };
const BTC: Asset = { assetId: 3, code: "BTC", decimals: 8 };
const SHARE: Asset = { assetId: 2, code: "AAPL", decimals: 0 };

const market = (base: Asset, lotSize: number, tickSize: number): Market =>
  new Market({ marketId: 1, symbol: `${base.code}-USD`, lotSize, tickSize } as MarketTerms, base, USD);

const bitcoin = market(BTC, 1_000_000, 1); // Lots are hundredths of a bitcoin, ticks are a dollar.

test("prices and quantities are read and written exactly", () => {
  expect(bitcoin.ticks("64500.00")).toBe(64_500);
  expect(bitcoin.price(64_500)).toBe("64500.00");
  expect(bitcoin.lots("0.25")).toBe(25);
  expect(bitcoin.quantity(25)).toBe("0.25");
  expect([readAmount(USD, "10.5"), writeAmount(USD, 1050)]).toEqual([1050, "10.50"]);
});

test.each([
  ["64500", 64_500],
  [" 64500. ", 64_500],
  [64_500, 64_500],
  ["064500.000", 64_500],
  ["6.45e4", 64_500],
  ["+64500", 64_500],
  ["64,500.00", 64_500],
  ["64.500,00", 64_500],
  ["64 500", 64_500],
  ["64'500", 64_500],
  ["64500 USD", 64_500],
  ["$64500", 64_500],
  ["usd 64,500.00", 64_500],
])("%j is a price, from a program and from a person", (text, ticks) => {
  expect([bitcoin.ticks(text), bitcoin.priceGrid.readTyped(String(text))]).toEqual([ticks, ticks]);
});

test.each(["64,500", "€64500", "64500 EUR", "6 4500", "1+2", "1k", "-1", "", ".", "NaN", "٣"])(
  "%j is no price from anyone",
  (text) => {
    expect(() => bitcoin.ticks(text)).toThrow("it takes a decimal such as 585.33");
    expect(() => bitcoin.priceGrid.readTyped(text)).toThrow("it takes a decimal such as 585.33");
  },
);

test.each([
  ["1+2", "is not an amount"],
  ["1,500", "can be 1.500 or 1500"],
  ["1.500 USD", "1.500 can be either"],
  ["0x10", "is not an amount"],
  ["1.50.000", "has misplaced separators"],
])("a program that sends %j is told the cause", (text, cause) => {
  expect(() => readAmount(USD, text)).toThrow(cause);
});

test("an amount is read from what JavaScript and Python make of a small one", () => {
  expect([1e-7, "1e-07", "0.0000001"].map((text) => readAmount(BTC, text))).toEqual([10, 10, 10]);
});

test("a program's 1.500 is one and a half", () => {
  expect([readAmount(USD, "1.500"), bitcoin.lots("1.500"), bitcoin.ticks("150.000")]).toEqual([
    150, 150, 150,
  ]);
});

test("a person's 1.200 is asked back for an asset without such decimals, and read for others", () => {
  expect(() => readTypedAmount(USD, "1.200")).toThrow("it takes 1200 or 1.2: 1.200 can be either");
  expect(readTypedAmount(BTC, "1.200")).toBe(120_000_000);
});

test("a decimal between two ticks or lots is refused with the nearest ones", () => {
  expect(() => bitcoin.ticks("64500.50")).toThrow(
    'price is "64500.50"; it takes a multiple of 1.00, such as 64500.00 or 64501.00',
  );
  expect(() => bitcoin.lots("0.255")).toThrow("such as 0.25 or 0.26");
  expect(() => bitcoin.ticks(0.1 + 0.2)).toThrow("such as 1.00 or 2.00");
});

test("a tick may be a part of a cent for each share of a lot", () => {
  const shares = market(SHARE, 100, 150);
  expect([shares.price(200), shares.ticks("3")]).toEqual(["3.000", 200]);
  expect(() => shares.ticks("1.00")).toThrow("such as 0.990 or 1.005");
});

test("a coin that is traded by the billion has a price with many zeros", () => {
  const coins = market(SHARE, 1_000_000_000, 1);
  expect([coins.price(12), coins.ticks("0.00000000012")]).toEqual(["0.00000000012", 12]);
});

test("a price that no decimal says is shown rounded, and never taken for another", () => {
  const thirds = market(SHARE, 3, 1);
  expect(thirds.price(1)).toBe("0.00333333");
  expect(thirds.ticks("0.01")).toBe(3);
  expect(() => thirds.ticks("0.00333334")).toThrow("a multiple of");
});

test("each price is read as it was written, also where no decimal is exact", () => {
  const all = [1, 2, 3, 99, 29_999, 0xffff_ffff];
  for (const base of [SHARE, BTC]) {
    for (const [lotSize, tickSize] of [
      [1, 1],
      [3, 1],
      [7, 25],
      [300, 1],
      [30_000, 7],
    ]) {
      const odd = market(base, lotSize, tickSize);
      expect(all.map((ticks) => odd.ticks(odd.price(ticks)))).toEqual(all);
    }
  }
});
