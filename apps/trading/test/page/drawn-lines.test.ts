import { expect, test, vi } from "vitest";

vi.stubGlobal("localStorage", { getItem: () => null });
vi.stubGlobal("addEventListener", () => undefined);

const { placeOf, timeAt } = await import("../../page/trade/chart/drawn-lines.ts");

test("a point keeps its time in a chart with other candles, also between two of them and beyond the last", () => {
  const candles = [100, 160, 220, 400].map((time) => ({ time }));
  expect([100, 130, 310, 580, 40].map((time) => placeOf(time, candles))).toEqual([0, 0.5, 2.5, 4, -1]);
  for (const time of [100, 130, 310, 580, 40]) expect(timeAt(placeOf(time, candles), candles)).toBe(time);
  expect([placeOf(7, []), timeAt(3, [])]).toEqual([0, 0]);
});
