import type { AnyModel } from "../checkers/history-check.ts";
import type { ModelChoice } from "../checkers/history-file.ts";
import type { ServiceMutant } from "./faults/service-mutant.ts";
import type { Workload } from "./workloads/workload.ts";

/** A product's part of the simulator; its `testing/simulation.ts` exports it as `simulation`. */
export interface Simulation {
  readonly workloads: readonly NamedWorkload[];
  readonly mutants: readonly ServiceMutant[];
  /** Models that a history file may name. @param wrong creates the error for a wrong parameter */
  readonly models: Readonly<
    Record<string, (choice: ModelChoice, wrong: (what: string) => Error) => AnyModel>
  >;
}

export interface NamedWorkload {
  /** Value of `--service`. */
  readonly name: string;
  /** Seeds take the workloads in the order of these numbers. A new workload takes a higher number than all others. */
  readonly turn: number;
  /** @param seed of the run, for a workload whose services are drawn */
  readonly create: (seed?: number) => Workload;
}

/** True for a whole number from 1, as most parameters of models are. */
export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 1;
}
