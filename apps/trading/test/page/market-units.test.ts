import type { Asset, MarketTerms } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { MarketUnits } from "../../page/market-units.ts";

const usd: Asset = { assetId: 1, code: "USD", decimals: 2 };
/** A lot is a hundredth of a bitcoin, and a tick is a cent per lot: a dollar per bitcoin. */
const bitcoin = new MarketUnits(
  { lotSize: 1_000_000, tickSize: 1 } as MarketTerms,
  { assetId: 2, code: "BTC", decimals: 8 },
  usd,
);

test("thousands with a point are asked back where there are no such decimals", () => {
  expect(() => bitcoin.minorUnitsOf("1.200")).toThrow("1200 or 1.2: 1.200 can be either");
});

test("prices and quantities are exact both ways", () => {
  expect([bitcoin.priceText(65_210), bitcoin.quantityText(25)]).toEqual(["65,210.00", "0.25"]);
  expect([bitcoin.ticksOf("65.210,00"), bitcoin.lotsOf("0,25")]).toEqual([65_210, 25]);
  expect(bitcoin.amountText(bitcoin.notional(65_210, 25))).toBe("16,302.50");
});

test("what lies between two steps is refused with the nearest", () => {
  expect(() => bitcoin.ticksOf("65210.40")).toThrow(
    "must be a multiple of 1.00, such as 65210.00 or 65211.00",
  );
  expect(() => bitcoin.lotsOf("0.005")).toThrow("must be a multiple of 0.01");
  expect(() => bitcoin.lotsOf("0")).toThrow("is zero");
  expect(() => bitcoin.lotsOf("99999999")).toThrow("is too large");
});

test("a price of the feed gives its ticks back, also where no decimal is exact", () => {
  const coin = { assetId: 2, code: "COIN", decimals: 3 };
  for (const [lotSize, tickSize] of [
    [1, 1],
    [3, 1],
    [7, 25],
    [1_000, 5],
    [30_000, 1],
  ]) {
    const units = new MarketUnits({ lotSize, tickSize } as MarketTerms, coin, usd);
    const all = [1, 2, 99, 65_211, 0xffff_ffff];
    expect(all.map((ticks) => units.ticksAt(units.plainPrice(ticks)))).toEqual(all);
  }
});
