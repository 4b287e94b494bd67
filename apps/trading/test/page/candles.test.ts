import { expect, test } from "vitest";
import { addToCandles, type Candle, correctCandles, INTERVALS } from "../../page/trade/chart/candles.ts";

const trade = (tradeId: number, timeS: number, priceTicks: number, quantityLots = 1) => ({
  tradeId: `${tradeId}`,
  takerSide: "buy" as const,
  timeUs: timeS * 1_000_000,
  priceTicks,
  quantityLots,
});

const candlesOf = (name: string, trades: readonly ReturnType<typeof trade>[]): Candle[] => {
  const candles: Candle[] = [];
  const interval = INTERVALS.find((each) => each.name === name)!;
  for (const each of trades) addToCandles(candles, each, interval);
  return candles;
};

test("a trade makes its candle or changes the last one", () => {
  const trades = [trade(1, 61, 10, 1), trade(2, 62, 14, 2), trade(3, 119, 8, 3), trade(4, 120, 9, 4)];
  expect(candlesOf("minute", trades)).toEqual([
    { time: 60, open: 10, high: 14, low: 8, close: 8, volume: 6 },
    { time: 120, open: 9, high: 9, low: 9, close: 9, volume: 4 },
  ]);
});

test("five trades make a candle, also when they are of one moment", () => {
  const trades = Array.from({ length: 11 }, (_, at) => trade(at + 3, 7, 100 + at));
  const candles = candlesOf("trades", trades);
  expect(candles.map(({ open, close, volume }) => [open, close, volume])).toEqual([
    [100, 102, 3], // Trades 3 to 5: the page does not know earlier ones.
    [103, 107, 5],
    [108, 110, 3],
  ]);
  expect(candles.map(({ time }) => Math.round(time * 1_000))).toEqual([7_000, 7_001, 7_002]);
});

test("the history corrects a candle's volume, and adds those that were missed", () => {
  const candles = candlesOf("second", [trade(1, 5, 10, 1), trade(9, 7, 12, 1)]);
  const told = [
    { time: 5, open: 10, high: 11, low: 10, close: 11, volume: 3 },
    { time: 6, open: 11, high: 11, low: 9, close: 9, volume: 2 },
  ];
  expect(correctCandles(candles, told, false)).toHaveLength(2);
  expect(candles.map(({ time, volume }) => [time, volume])).toEqual([[5, 3], [6, 2], [7, 1]]); // prettier-ignore
});
