import type { BreakPoint } from "@lockstep/cli/node-data/break-point";
import { seedOf } from "@lockstep/cluster/members/cluster-id";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { type Application, versionOf } from "@lockstep/host/application";

/** The application's services before the first command, as a node of that cluster makes them. */
export function machineOf(application: Application, clusterId: number, skips?: Skips): StateMachine {
  return new StateMachine({
    services: () => application.services(),
    versionMax: versionOf(application),
    clusterId,
    seed: seedOf(clusterId),
    ...(skips === undefined ? {} : { skips }),
  });
}

/** Makes the test with which the JavaScript build of a core stops, in its own text, when it begins the command. */
export function stoppingCore(point: BreakPoint): (position: number) => boolean {
  return (position) => {
    if (position === point.position) point.stops.push("core");
    return position === point.position;
  };
}
