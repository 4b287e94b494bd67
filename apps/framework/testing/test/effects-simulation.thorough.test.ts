import type { Node } from "@lockstep/cluster/node/node";
import { expect, test } from "vitest";
import { simulateCluster } from "../simulator/cluster-simulation.ts";
import { EffectsWorkload } from "../simulator/workloads/effects-workload.ts";

const conditions = {
  clients: 2,
  thinkMeanMs: 30,
  burstMax: 2,
  crashEveryMeanMs: 700,
  partitionEveryMeanMs: 900,
};
const snapshots = { policy: undefined };

test.each([2, 3])("effects end once under crashes, partitions and restores (seed %i)", (seed) => {
  const workload = new EffectsWorkload();
  const { violation, counts } = simulateCluster(seed, {
    workload,
    seconds: 3,
    nodes: 3,
    conditions,
    snapshots,
  });
  expect(violation?.message).toBeUndefined();
  expect(counts.crashes).toBeGreaterThan(0);
  expect(workload.calls).toBeGreaterThan(20);
  expect(workload.restores).toBe(2);
});

test.each([2, 3, 4])(
  "a pipeline follows only successes, and never more than its length (seed %i)",
  (seed) => {
    const workload = new EffectsWorkload(3);
    const { violation } = simulateCluster(seed, { workload, seconds: 3, nodes: 3, conditions, snapshots });
    expect(violation?.message).toBeUndefined();
    expect(workload.pipelinedCalls).toBeGreaterThan(5);
  },
);

test("a node that overlooks the pause is found", () => {
  const patchNode = ({ report }: Node): void =>
    void Object.defineProperty(report, "isPaused", { value: false });
  const mutant = { name: "overlooks the pause", patchNode };
  const options = { workload: new EffectsWorkload(), seconds: 20, nodes: 3, conditions, mutant };
  expect(simulateCluster(1, options).violation?.invariant).toBe("a paused cluster calls nothing");
});
