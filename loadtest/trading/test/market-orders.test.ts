import { expect, test } from "vitest";
import { NaiveBook } from "../../../domain/exchange/test/naive-book.ts";
import { countOf, drawLap, OrderKind } from "../orders/market-orders.ts";

test("a lap has the mix that was asked for, and about as many resting orders throughout", () => {
  const lap = drawLap(200, 20_000);
  const share = (kind: number): number => (100 * countOf(lap, kind)) / lap.count;
  expect(share(OrderKind.Add)).toBeCloseTo(60, -1);
  expect(share(OrderKind.Cancel)).toBeCloseTo(30, -1);
  expect(share(OrderKind.Take)).toBeCloseTo(10, -1);
  expect(lap.count).toBeLessThan(20_000 + 200 + 400);
});

test("matched by price and time, every cancel finds its order open and the book ends empty", () => {
  const lap = drawLap(50, 20_000);
  const book = new NaiveBook();
  const surprises: string[] = [];
  for (let at = 0; at < lap.count; at++) {
    const kind = lap.kinds[at];
    if (kind === OrderKind.Cancel) {
      if (!book.cancel(lap.targets[at])) surprises.push(`command ${at}: ${lap.targets[at]} is closed`);
      continue;
    }
    const isAdd = kind === OrderKind.Add;
    const trades = book.place(at, lap.sides[at] === 0, lap.prices[at], lap.quantities[at], isAdd);
    if (isAdd && trades.length > 0) surprises.push(`command ${at} does not rest whole`);
  }
  expect(surprises).toEqual([]);
  expect([book.bids, book.offers]).toEqual([[], []]);
});

test("takers find on average what the adds leave over", () => {
  const lap = drawLap(100, 20_000);
  const [adds, cancels, takers] = [OrderKind.Add, OrderKind.Cancel, OrderKind.Take].map((kind) =>
    countOf(lap, kind),
  );
  const takenPerTaker = (adds - cancels) / takers;
  expect(takenPerTaker).toBeGreaterThan(2);
  expect(takenPerTaker).toBeLessThan(4);
});

test("prices stay where the markets' bands let them", () => {
  const lap = drawLap(50, 5_000);
  for (let at = 0; at < lap.count; at++) {
    if (lap.kinds[at] === OrderKind.Cancel) continue;
    expect(lap.prices[at]).toBeGreaterThan(900_000);
    expect(lap.prices[at]).toBeLessThan(1_100_000);
    expect(lap.quantities[at]).toBeGreaterThan(0);
  }
});

test("a lap of one kind ends too", () => {
  expect(countOf(drawLap(10, 100, { adds: 100, cancels: 0, takers: 0 }), OrderKind.Add)).toBe(110);
  const takers = drawLap(10, 100, { adds: 0, cancels: 0, takers: 100 });
  expect(countOf(takers, OrderKind.Take)).toBeGreaterThan(10);
});

test("two laps are the same", () => {
  const [one, other] = [drawLap(20, 500), drawLap(20, 500)];
  expect(other.kinds).toEqual(one.kinds);
  expect(other.prices).toEqual(one.prices);
  expect(other.targets).toEqual(one.targets);
});
