import { setImmediate as nextTurn } from "node:timers/promises";
import { CORE_MUTANTS } from "./faults/core-mutants.ts";
import { NODE_MUTANTS, type NodeMutant } from "./faults/node-mutants.ts";
import { simulateCluster } from "./cluster-simulation.ts";
import type { InvariantViolation } from "./history/violation.ts";
import { WORKLOADS } from "./workloads/workloads.ts";
import { brokenWorkload, SERVICE_MUTANTS } from "./faults/service-mutants.ts";

const SEEDS_MAX = 200;
/** No timer rests: some bugs show in very few seeds, and each change to the rules of resting would lose those. */
const RUN = { seconds: 20, restAfterMs: Infinity } as const;

type Variety = Required<Pick<NodeMutant, "conditions" | "snapshots">>;
const USUAL: Variety = { conditions: {}, snapshots: {} };

/** Runs a seed with or without the bug. */
type Trial = (seed: number, isBroken: boolean) => InvariantViolation | undefined;

/**
 * Runs every known mistake, in nodes and in services: each must break an invariant within its seeds, and the same seed must
 * be clean without it.
 *
 * @param say called with one line for each
 * @returns how many were not found
 */
export async function runMutants(service: string, say: (line: string) => void): Promise<number> {
  const trials = new Map<string, { trial: Trial; foundBy: number | undefined }>();
  // Many mutants share their seed and conditions, and so the run without a bug.
  const unbrokenRuns = new Map<string, InvariantViolation | undefined>();
  const unbroken = (seed: number, name: string, variety: Variety = USUAL): InvariantViolation | undefined => {
    const key = JSON.stringify([seed, name, variety]);
    if (!unbrokenRuns.has(key)) {
      const options = { ...variety, workload: WORKLOADS[name]!(), ...RUN };
      unbrokenRuns.set(key, simulateCluster(seed, options).violation);
    }
    return unbrokenRuns.get(key);
  };
  const withHistory = Object.keys(WORKLOADS).find((name) => WORKLOADS[name]!().history !== undefined);
  for (const mutant of [...CORE_MUTANTS, ...NODE_MUTANTS]) {
    const name = mutant.needsHistory === true ? withHistory : service;
    if (name === undefined) {
      say(`not run, because no workload keeps a history: a node that ${mutant.name}`);
      continue;
    }
    const { conditions = {}, snapshots = {} } = mutant;
    const trial: Trial = (seed, isBroken) => {
      if (!isBroken) return unbroken(seed, name, { conditions, snapshots });
      const options = { workload: WORKLOADS[name]!(), ...RUN, conditions, snapshots, mutant };
      return simulateCluster(seed, options).violation;
    };
    trials.set(`a node that ${mutant.name}`, { trial, foundBy: mutant.foundBy });
  }
  for (const mutant of SERVICE_MUTANTS) {
    const trial: Trial = (seed, isBroken) => {
      if (!isBroken) return unbroken(seed, mutant.service);
      return simulateCluster(seed, { workload: brokenWorkload(mutant), ...RUN }).violation;
    };
    trials.set(`a ${mutant.service} service that ${mutant.name}`, { trial, foundBy: mutant.foundBy });
  }
  let survivors = 0;
  for (const [name, { trial, foundBy }] of trials) {
    const { verdict, isFound } = await judge(trial, foundBy);
    if (!isFound) survivors++;
    say(`${verdict}: ${name}`);
  }
  return survivors;
}

async function judge(trial: Trial, foundBy = 1): Promise<{ verdict: string; isFound: boolean }> {
  for (const seed of new Set([foundBy, ...Array.from({ length: SEEDS_MAX }, (_, at) => at + 1)])) {
    await nextTurn(); // Releases the clusters of the previous run, as seed-run.ts does.
    const violation = trial(seed, true);
    // A seed that only breaks an assertion is not enough: an invariant must detect the bug.
    if (violation === undefined || violation.invariant === "no assertion breaks") continue;
    const unbroken = trial(seed, false);
    if (unbroken === undefined) {
      return { verdict: `found by seed ${seed}, ${violation.invariant}`, isFound: true };
    }
    return {
      verdict: `not told from what is right, which breaks ${unbroken.invariant} in seed ${seed}`,
      isFound: false,
    };
  }
  return { verdict: `NOT FOUND in ${SEEDS_MAX} seeds`, isFound: false };
}
