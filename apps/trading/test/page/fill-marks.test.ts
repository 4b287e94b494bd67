import { expect, test } from "vitest";
import { fillMarks } from "../../page/trade/chart/fill-marks.ts";

const candle = (time: number) => ({ time, open: 1, high: 1, low: 1, close: 1, volume: 1 });
const fill = (timeS: number, side: "buy" | "sell") => ({ timeUs: timeS * 1_000_000, side });

test("own trades are marked once a candle and side, in the order of time", () => {
  const fills = [fill(130, "buy"), fill(119.9, "sell"), fill(61, "buy"), fill(60, "buy"), fill(59, "buy")];
  const marks = fillMarks(fills, [candle(60), candle(120)], "blue");
  expect(marks.map(({ time, shape, position }) => [time, shape, position])).toEqual([
    [60, "arrowDown", "aboveBar"],
    [60, "arrowUp", "belowBar"],
    [120, "arrowUp", "belowBar"],
  ]);
});
