import { expect, test } from "vitest";
import { Holdings, isWithinShare } from "../values/shares.ts";

/** Lets principals take all that they can, one after the other. @returns the entries of each that got some */
function greedy(max: number): number[] {
  const taken: number[] = [];
  for (let used = 0; used < max;) {
    let held = 0;
    while (isWithinShare(held, used + held, max)) held++;
    taken.push(held);
    used += held;
  }
  return taken;
}

test("a principal that is alone gets five sixths of a table, and the next one most of the rest", () => {
  expect(greedy(9_600).slice(0, 3)).toEqual([8_000, 889, 99]);
});

test.each([
  [1_000, 60],
  [10_000, 200],
  [1_048_576, 250],
])("a table of %i entries is not filled by %i principals", (max, principalCount) => {
  expect(greedy(max).length).toBeGreaterThan(principalCount);
});

test("a full table takes no entry", () => {
  expect(isWithinShare(0, 5, 5)).toBe(false);
});

test("holdings name the principal that has the most", () => {
  const holdings = new Holdings();
  for (const principalId of [4, 9, 9, 2, 2]) holdings.add(principalId, 1);
  expect(holdings.largest()).toBe(9);
  holdings.add(9, -2);
  expect([holdings.of(9), holdings.largest()]).toEqual([0, 2]);
});
