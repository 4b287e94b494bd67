import { History } from "@lockstep/cluster/history/history";
import type { StateMachineLimits } from "@lockstep/cluster/state-machine/state-machine";
import { MemoryHistoryStore } from "../memory/memory-history-store.ts";
import type { Projection } from "@lockstep/domain/contract/projection";
import type { MessageTypes, Protocol } from "@lockstep/domain/contract/protocol";
import type { Service } from "@lockstep/domain/contract/context";
import { historyOf, historySchemaIdsOf } from "@lockstep/host/application";

/** Subject of a scenario; every `Application` is one. */
export interface Tested<P extends Protocol = Protocol> {
  /** Creates new, empty services, connected as the application connects them. */
  services(): readonly Service[];
  readonly protocols: readonly P[];
  /** Projections, whose queries are answered from the rows of all events so far. */
  readonly projections?: readonly Projection[];
  /** The highest version of its own services, unless a contract names a higher one. */
  readonly version?: number;
  /**
   * The highest active version of any service at the beginning of a scenario; by default each service has its newest
   * one.
   */
  readonly activeVersion?: number;
  /** Versions of single services at the beginning, by name; 0 for an extension that is not added yet. */
  readonly activeVersions?: Readonly<Record<string, number>>;
  /** Smaller limits of the cluster's own tables. */
  readonly limits?: Partial<StateMachineLimits>;
  /** True to treat an exception in a hook or a declared handler as a node does. By default it fails the test. */
  readonly survivesExceptions?: boolean;
}

/** Creates empty history rows in memory; undefined without projections. */
export function newHistory(tested: Tested): History | undefined {
  if (tested.projections === undefined) return undefined;
  return new History(new MemoryHistoryStore(), historyOf(tested), (error) => {
    throw error;
  });
}

/** True if a message is a query of the history. */
export function isOfHistory(tested: Tested, message: Uint8Array): boolean {
  const schemaId = new DataView(message.buffer, message.byteOffset, message.byteLength).getUint16(4, true);
  return historySchemaIdsOf(tested).has(schemaId);
}

/** Message types of its protocols, as a union. */
export type TypesOf<P> = P extends Protocol<infer Types extends MessageTypes> ? Types : never;
