import type { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import type { RetirementCheck } from "@lockstep/cluster/node/administration/retirement";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import { type Application, servicesModuleOf } from "../application.ts";
import type { TakerThreadData } from "./thread-messages.ts";

/** Parts of a node from which a plugin makes an `EventThread`: `app.eventSource`. */
export interface EventSource {
  readonly threadData: () => TakerThreadData;
  readonly openFeed: () => HistoryFeed;
  /** True if the log has added this service, and has not removed it. */
  readonly isActive: (service: string) => boolean;
  /** Lets a reader say, before a version is retired, whether it has passed the log that needs it. */
  readonly beforeRetirement: (check: RetirementCheck) => void;
}

/** @param directory the node's data directory */
export function eventSourceOf(application: Application, node: RunningNode, directory: string): EventSource {
  return {
    threadData: () => ({ directory, application: servicesModuleOf(application).url }),
    openFeed: () => node.openFeed(),
    beforeRetirement: (check) => void node.node.report.retirementChecks.push(check),
    isActive: (name) =>
      node.node.applier.machine.services.served.some(
        ({ service, version }) => service.name === name && version > 0,
      ),
  };
}
