import { expect, test } from "vitest";
import { Random } from "../drawing/random.ts";

test("chance is xoshiro128**", () => {
  const random = new Random(0);
  Object.assign(random, { state: Uint32Array.of(1, 2, 3, 4) });
  expect([1, 2, 3, 4].map(() => random.nextUint32())).toEqual([11520, 0, 5927040, 70819200]);
});

test("chance is spread over streams that do not depend on each other", () => {
  const draws = (random: Random): number[] => Array.from({ length: 8 }, () => random.below(1_000_000));
  const first = new Random(2 ** 52 + 1);
  expect(draws(first.stream(1))).toEqual(draws(new Random(2 ** 52 + 1, 1)));
  expect(
    new Set([...draws(first.stream(1)), ...draws(first.stream(2)), ...draws(new Random(1, 1))]).size,
  ).toBe(24);
});

test("chance is even, and delays have the mean that was asked for", () => {
  const random = new Random(3);
  const counts = [0, 0, 0, 0];
  let delays = 0;
  for (let i = 0; i < 40_000; i++) {
    counts[random.below(4)]!++;
    delays += random.delay(10);
  }
  for (const count of counts) expect(Math.abs(count - 10_000)).toBeLessThan(400);
  expect(Math.abs(delays / 40_000 - 10)).toBeLessThan(0.3);
});
