import { expect, onTestFinished, test } from "vitest";
import type { ProcessSetup } from "../system/seed-runner.ts";
import { SeedRunner } from "../system/seed-runner.ts";

function runnerOf(setup?: ProcessSetup): SeedRunner {
  const runner = new SeedRunner(setup);
  onTestFinished(() => runner.close());
  return runner;
}

test("a seed of the whole system runs the same way, whatever its process has run before", async () => {
  const runner = runnerOf();
  const run = (seed: number) => runner.run({ seed, scenario: "clients" });
  const [first, other, again] = [await run(1), await run(2), await run(1)];
  expect([first.violation, other.violation]).toEqual([undefined, undefined]);
  expect(first.counts["calls applied"]).toBeGreaterThan(50);
  expect([again.traceHash, again.notes]).toEqual([first.traceHash, first.notes]);
  expect(other.traceHash).not.toBe(first.traceHash);
});

test("an exception that nobody catches in a simulated process fails the seed", async () => {
  const edit = {
    module: "/scenarios/journal.js",
    from: "new Journal()",
    to: "(setTimeout(() => null.x, 50), new Journal())",
  };
  const { violation } = await runnerOf({ edits: [edit] }).run({ seed: 1, scenario: "clients" });
  expect(violation?.message).toMatch(/^no process ends by itself: node \d: TypeError/);
});
