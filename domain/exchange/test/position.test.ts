import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  addTrade,
  noPosition,
  type Position,
  type PositionTrade,
  proportionOf,
} from "../positions/position.ts";

function after(...trades: readonly [quantity: number, quoteAmount: number][]): Position {
  const position = { ...noPosition };
  for (const [quantity, quoteAmount] of trades) addTrade(position, { quantity, quoteAmount, feeAmount: 1 });
  return position;
}

test("purchases add up, and a sale realises the profit on its part at the average price", () => {
  expect(after([10, 1_000], [10, 2_000])).toMatchObject({ quantity: 20, entryAmount: 3_000 });
  expect(after([10, 1_000], [10, 2_000], [-5, 1_000])).toEqual({
    quantity: 15,
    entryAmount: 2_250,
    realisedAmount: 250,
    feeAmount: 3,
  });
});

test("a sale beyond the position opens one in the other direction at the price of the sale", () => {
  expect(after([10, 1_000], [-15, 1_800])).toMatchObject({
    quantity: -5,
    entryAmount: 600,
    realisedAmount: 200,
  });
  expect(after([10, 1_000], [-15, 1_800], [5, 500])).toMatchObject({ quantity: 0, realisedAmount: 300 });
});

const trade: fc.Arbitrary<PositionTrade> = fc
  .record({
    size: fc.integer({ min: 1, max: 1_000_000 }),
    isSale: fc.boolean(),
    quoteAmount: fc.integer({ min: 0, max: 1e12 }),
    feeAmount: fc.integer({ min: 0, max: 1_000 }),
  })
  .map(({ size, isSale, ...amounts }) => ({ quantity: isSale ? -size : size, ...amounts }));

test("no money is lost to rounding: profit and entry amount are what the trades paid and received", async () => {
  await fc.assert(
    fc.property(fc.array(trade, { maxLength: 60 }), (trades) => {
      const position = { ...noPosition };
      for (const each of trades) addTrade(position, each);
      const received = trades.reduce(
        (sum, { quantity, quoteAmount }) => sum + (quantity < 0 ? quoteAmount : -quoteAmount),
        0,
      );
      const { quantity, entryAmount, realisedAmount } = position;
      expect(realisedAmount + (quantity < 0 ? entryAmount : -entryAmount)).toBe(received);
      expect(entryAmount).toBeGreaterThanOrEqual(0);
      expect(quantity === 0 && entryAmount !== 0).toBe(false);
    }),
  );
});

test("a share of an amount near 2^53 is exact", () => {
  expect(proportionOf(Number.MAX_SAFE_INTEGER, 2, 3)).toBe(6_004_799_503_160_660);
});
