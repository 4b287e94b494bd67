import { expect, test } from "vitest";
import { raftMutants } from "../raft-simulator/raft-mutants.ts";
import { simulateRaft } from "../raft-simulator/raft-simulation.ts";

test("a simulated group commits, keeps every invariant, and repeats itself", () => {
  const result = simulateRaft(5);
  expect(result.violation).toBeUndefined();
  expect(result.committed).toBeGreaterThan(0);
  expect(simulateRaft(5)).toEqual(result);
});

test.each(raftMutants.filter(({ name }) => /^a vote leaves|by a lease|pending at once/.test(name)))(
  "the simulator notices when $name",
  (mutant) => {
    const seeds = Array.from({ length: 200 }, (_, at) => at + 1);
    const seed = seeds.find((each) => simulateRaft(each, { mutant }).violation !== undefined);
    expect(seed).toBeDefined();
    expect(simulateRaft(seed!).violation).toBeUndefined();
  },
);
