import { failedSeeds } from "@lockstep/test-kit/simulator/failed-seeds";
import { expect, test } from "vitest";

test("no seed that has failed is skipped because its service or scenario was renamed", async () => {
  const seeds = await failedSeeds();
  expect(seeds.length).toBeGreaterThan(0);
  expect(seeds.filter(({ options }) => options === undefined)).toEqual([]);
});

test("the list takes the arguments that a failure prints, each once, and skips a deleted product's", async () => {
  const printed = "--scenario views --seed 7 --verbose";
  const text = `# why\r\n${printed}\r\n\n${printed} # again\n--seed 0x1f --service register\n--seed 1 --service gone`;
  expect((await failedSeeds(text)).map(({ options }) => options)).toMatchObject([
    { scenario: "views", seed: 7, verbose: false },
    { service: "register", seed: 31 },
    undefined,
  ]);
  await expect(failedSeeds("12345")).rejects.toThrow("a line without --seed: 12345");
});

test("a seed runs twice only if its runs have differed", async () => {
  const seeds = await failedSeeds("--seed 1\n--seed 1 # not deterministic");
  expect(seeds.map(({ options }) => options?.isOnce)).toEqual([true, false]);
});
