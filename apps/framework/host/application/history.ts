import type { HistoryDefinition } from "@lockstep/cluster/history/history";
import { keptEvents, type Projection } from "@lockstep/domain/contract/projection";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { rejectionsProjection } from "../history/rejections/rejections.ts";
import { TimeZone } from "../node/time-zone.ts";
import type { Application } from "./definition.ts";

/** Parts of an application that define its history. */
export type HistoryParts = Pick<Application, "protocols" | "projections" | "units">;

export function historyOf(application: HistoryParts): HistoryDefinition {
  return {
    projections: projectionsOf(application),
    kept: keptEvents(application.protocols.map(({ contract }) => contract)),
    clockOf(name) {
      const zone = TimeZone.named(name);
      return zone && { offsetUs: (timeUs) => zone.at(timeUs / 1_000).offsetNanoseconds / 1_000 };
    },
  };
}

/** Lists an application's projections, and that of the rejected commands, which every history has. */
export function projectionsOf({ protocols, projections, units }: HistoryParts): readonly Projection[] {
  return projections === undefined ? [] : [...projections, rejectionsProjection(protocols, units)];
}

/** Schema ids of the queries that the history answers. */
export function historySchemaIdsOf(application: HistoryParts): ReadonlySet<number> {
  return new Set(projectionsOf(application).map(({ protocol }) => protocol.contract.schemaId));
}

/** Protocols of the services and of the history, with the names that clients use for both. */
export function allProtocolsOf(application: Application): readonly Protocol[] {
  const ofHistory = projectionsOf(application).map(({ protocol }): Protocol => {
    const { contract } = protocol;
    return {
      ...protocol,
      isOfHistory: true,
      contract: { ...contract, name: contract.partOf ?? contract.name },
    };
  });
  return [...application.protocols, ...ofHistory];
}
