import { setImmediate as nextTurn } from "node:timers/promises";
import { type ClusterSimulationResult, simulateCluster } from "./cluster-simulation.ts";
import { SCRIPT_FORMAT, type TroubleScript } from "./faults/trouble-action.ts";
import type { Invariant } from "./history/violation.ts";
import { WORKLOADS } from "./workloads/workloads.ts";

/** Parameters of a run, as plain data for other threads. */
export interface SeedRequest {
  readonly seed: number;
  readonly service: string;
  readonly seconds: number;
  readonly nodes: number | undefined;
  /** Trouble that replaces the drawn one. */
  readonly script?: TroubleScript;
  /** Runs the seed twice, to check that both runs are equal. */
  readonly isTwice: boolean;
}

/** Result of a run, as plain data. */
export interface SeedOutcome extends Omit<ClusterSimulationResult, "violation"> {
  readonly request: SeedRequest;
  readonly violation: { readonly invariant: Invariant; readonly message: string } | undefined;
  /** Hash of the second run, if there was one. */
  readonly secondTraceHash: number | undefined;
}

export async function runSeed(request: SeedRequest): Promise<SeedOutcome> {
  const { violation, ...result } = await runOnce(request);
  const isRepeated = request.isTwice && violation === undefined;
  return {
    ...result,
    request,
    violation: violation && { invariant: violation.invariant, message: violation.message },
    secondTraceHash: isRepeated ? (await runOnce(request)).traceHash : undefined,
  };
}

/** Returns a run's recorded trouble. */
export function scriptOf({ request, faults, record, violation }: SeedOutcome): TroubleScript {
  const { seed, service, seconds } = request;
  const found = violation?.message.split("\n", 1)[0] ?? "";
  return { format: SCRIPT_FORMAT, found, service, seed, seconds, faults: { ...faults }, actions: record };
}

export function requestOf(script: TroubleScript): SeedRequest {
  const { seed, service, seconds } = script;
  return { seed, service, seconds, nodes: undefined, script, isTwice: false };
}

async function runOnce(request: SeedRequest): Promise<ClusterSimulationResult> {
  const { seed, service, seconds, nodes, script } = request;
  const result = simulateCluster(seed, {
    workload: WORKLOADS[service]!(seed),
    seconds,
    ...(nodes === undefined ? {} : { nodes }),
    ...(script === undefined
      ? {}
      : {
          script: script.actions,
          conditions: { foundingHoldUpMeanMs: 0, ...script.faults, deathInWriteRate: 0 },
        }),
  });
  await nextTurn(); // Promises of its clients hold the whole cluster in memory until they are settled.
  return result;
}
