import { SIMULATIONS } from "../simulations.ts";
import type { Workload } from "./workload.ts";

/** Creates the workload of each service for a run, by the service's name, in the order in which seeds take them. */
export const WORKLOADS: Readonly<Record<string, (seed?: number) => Workload>> = Object.fromEntries(
  SIMULATIONS.flatMap(({ workloads }) => workloads)
    .toSorted((one, other) => one.turn - other.turn)
    .map(({ name, create }) => [name, create]),
);
