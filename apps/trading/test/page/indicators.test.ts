import { expect, test } from "vitest";
import type { Candle } from "../../page/trade/chart/candles.ts";
import {
  bollingerBand,
  movingAverage,
  relativeStrength,
  volumeWeightedPrice,
} from "../../page/trade/chart/indicators.ts";

const candles = (closes: readonly number[]): Candle[] =>
  closes.map((close, at) => ({ time: 60 * at, open: close, high: close, low: close, close, volume: 1 }));

const rounded = (values: readonly (number | undefined)[]): (number | undefined)[] =>
  values.map((value) => (value === undefined ? undefined : Math.round(value * 100) / 100));

test("a moving average begins when there are enough candles", () => {
  expect(movingAverage(candles([10, 20, 30, 70]), 3)).toEqual([undefined, undefined, 20, 40]);
  expect(movingAverage(candles([10]), 3)).toEqual([undefined]);
});

test("Bollinger bands lie two standard deviations above and below the average", () => {
  const { upper, lower } = bollingerBand(candles([2, 4, 4, 4, 5, 5, 7, 9]), 8, 2); // Average 5, deviation 2.
  expect([upper.at(-1), lower.at(-1), upper[6]]).toEqual([9, 1, undefined]);
});

test("the volume-weighted price counts each candle by its volume, and begins anew at midnight", () => {
  const [cheap, dear, next] = candles([100, 200, 300]);
  const day = [cheap!, { ...dear!, volume: 3 }, { ...next!, time: 86_400 }];
  expect(volumeWeightedPrice(day)).toEqual([100, 175, 300]);
  expect(volumeWeightedPrice([{ ...cheap!, volume: 0 }])).toEqual([undefined]);
});

test("the relative strength is the share of gains; each value keeps a part of the one before", () => {
  // Gains and losses average 1 and 0.5 after two changes, then 1.5 and 0.25.
  expect(rounded(relativeStrength(candles([10, 12, 11, 13]), 2))).toEqual([
    undefined,
    undefined,
    66.67,
    85.71,
  ]);
  expect(relativeStrength(candles([5, 5, 5]), 2).at(-1)).toBe(50);
});
