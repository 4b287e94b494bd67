import { expect, test } from "vitest";
import { simulateCluster } from "@lockstep/test-kit/simulator/cluster-simulation";
import type { Workload } from "@lockstep/test-kit/simulator/workloads/workload";
import { WORKLOADS } from "@lockstep/test-kit/simulator/workloads/workloads";

/** Order in which the workload gives its exchanges a core. */
const turns = ["WebAssembly", "none"];

test("simulated nodes execute orders in the core, and agree with nodes that have none", () => {
  const executing = new Set<string>();
  const conditions = {
    clients: 3,
    thinkMeanMs: 20,
    burstMax: 3,
    crashEveryMeanMs: 0,
    partitionEveryMeanMs: 0,
  };
  const result = simulateCluster(1, { workload: observed(executing), seconds: 8, nodes: 3, conditions });
  expect(result.violation?.message).toBeUndefined();
  expect([...executing]).toEqual(["WebAssembly"]);
});

/** Makes a workload of traders that notes each turn whose core executes a command. */
function observed(executing: Set<string>): Workload {
  const workload = WORKLOADS["quoting"]!();
  const makeServices = workload.makeServices.bind(workload);
  let made = 0;
  workload.makeServices = (build) => {
    const services = makeServices(build);
    const turn = turns[made++ % turns.length]!;
    for (const core of services.flatMap(({ compiled }) => compiled ?? [])) {
      const run = core.run.bind(core);
      core.run = (offset, ...others) => {
        const end = run(offset, ...others);
        if (end > offset) executing.add(turn);
        return end;
      };
    }
    return services;
  };
  return workload;
}
