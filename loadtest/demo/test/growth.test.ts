import { expect, test } from "vitest";
import type { Cost } from "../limits/cost-meter.ts";
import { growthOf } from "../limits/growth.ts";

const cost = (cpuMs: number, answerSize: number): Cost => ({ cpuMs, answerSize });
const refused = (cpuMs: number): Cost => ({ cpuMs, answerSize: 0, refusal: "UNKNOWN_ORDER" });

function linesOf(steps: Readonly<Record<string, readonly [Cost, Cost]>>): [string, number][] {
  const at = (size: 0 | 1) => new Map(Object.entries(steps).map(([step, costs]) => [step, costs[size]]));
  return growthOf(at(0), at(1)).map(({ step, excess }) => [step, excess]);
}

test("the worst step is the one whose CPU time grows most beyond its answer", () => {
  expect(
    linesOf({
      "export (busy)": [cost(99, 1_000), cost(999, 10_000)],
      "cheap (busy)": [cost(0, 10), cost(0.5, 10)],
      "scan (busy)": [cost(9, 10), cost(79, 10)],
    }),
  ).toEqual([
    ["scan (busy)", 8],
    ["cheap (busy)", 1.5],
    ["export (busy)", 1],
  ]);
});

test("a step shows its worst subject, and a refusal only if that grows", () => {
  expect(
    linesOf({
      "fills (busy)": [cost(1, 10), cost(1, 10)],
      "fills (quiet)": [cost(1, 10), cost(9, 10)],
      "order (busy)": [cost(1, 10), cost(1, 10)],
      "order (quiet)": [refused(1), refused(7)],
      "book (busy)": [cost(1, 10), cost(1, 10)],
      "book (quiet)": [refused(1), refused(2)],
    }),
  ).toEqual([
    ["fills (quiet)", 5],
    ["order (quiet)", 4],
    ["book (busy)", 1],
  ]);
});
