import type { Service } from "@lockstep/domain/contract/context";
import { SIMULATIONS } from "../simulations.ts";
import type { Workload } from "../workloads/workload.ts";
import { WORKLOADS } from "../workloads/workloads.ts";
import type { ServiceMutant } from "./service-mutant.ts";

export const SERVICE_MUTANTS: readonly ServiceMutant[] = SIMULATIONS.flatMap(({ mutants }) => mutants);

/** Creates the workload of the service, with the bug. */
export function brokenWorkload({ service, breakOne }: ServiceMutant): Workload {
  const workload = WORKLOADS[service]!();
  const makeServices = workload.makeServices.bind(workload);
  workload.makeServices = (build?: number): readonly Service[] => {
    const services = makeServices(build);
    for (const one of services) breakOne(one, build ?? workload.builds ?? 1);
    return services;
  };
  return workload;
}
