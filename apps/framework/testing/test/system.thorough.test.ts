import { afterAll, expect, test } from "vitest";
import { SeedRunner } from "../system/seed-runner.ts";

const THROWS_LATER = {
  module: "/dist/application-node.js",
  from: "guardGlobalFetch();",
  to: "setTimeout(() => null.x, 50); guardGlobalFetch();",
};
const runner = new SeedRunner({ edits: [], switched: [[THROWS_LATER]] });
afterAll(() => runner.close());

test("a seed of the whole system runs the same way, whatever its process has run before", async () => {
  const run = (seed: number) => runner.run({ seed, scenario: "clients" });
  const [first, other, again] = [await run(1), await run(2), await run(1)];
  expect([first.violation, other.violation]).toEqual([undefined, undefined]);
  expect(first.counts["calls applied"]).toBeGreaterThan(50);
  expect([again.traceHash, again.notes]).toEqual([first.traceHash, first.notes]);
  expect(other.traceHash).not.toBe(first.traceHash);
});

test("a mutant that is switched on fails the seed with an exception that nobody catches", async () => {
  const { violation } = await runner.run({ seed: 1, scenario: "clients", mutant: 0 });
  expect(violation?.message).toMatch(/^no process ends by itself: node \d: TypeError/);
});
