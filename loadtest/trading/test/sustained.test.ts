import { expect, test } from "vitest";
import { searchRate } from "../binary/sustained.ts";

const OPTIONS = { from: 30_000, seconds: 20 };

/** Searches on a cluster that holds up to a limit, except in one step. */
function found(limit: number, stalledStep = -1): Promise<number> {
  let step = 0;
  return searchRate(OPTIONS, (rate) => Promise.resolve(step++ !== stalledStep && rate <= limit));
}

test.each([20_000, 45_000, 400_000])(
  "the search ends at most 8 percent below a limit of %i",
  async (limit) => {
    expect(await found(limit)).toBeLessThanOrEqual(limit);
    expect(await found(limit)).toBeGreaterThanOrEqual(0.92 * limit);
  },
);

test("a stall in any one step costs the search at most 8 percent more", async () => {
  for (let step = 0; step < 12; step++) {
    expect(await found(80_000, step)).toBeGreaterThanOrEqual(0.92 * 0.92 * 80_000);
  }
});

test("the rate that is found has held for the whole time", async () => {
  const holds = (rate: number, seconds: number): Promise<boolean> =>
    Promise.resolve(rate <= (seconds < OPTIONS.seconds ? 80_000 : 40_000));
  expect(await searchRate(OPTIONS, holds)).toBeLessThanOrEqual(40_000);
});

test("the search finds nothing below half of its first rate", async () => {
  expect(await found(14_000)).toBe(0);
});
