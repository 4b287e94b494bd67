import { expect, test } from "vitest";
import { Chance } from "../features/demo/chance.ts";

test("seeds make the same bots again", () => {
  const draws = (seed: number): number[] => {
    const chance = new Chance(seed);
    return Array.from({ length: 5 }, () => chance.between(1, 1_000_000));
  };
  expect(draws(1)).toEqual(draws(1));
  expect(draws(1)).not.toEqual(draws(2));
});
