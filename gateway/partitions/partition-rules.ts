import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import type { Outcome } from "../cluster-port.ts";
import type { SpreadRequest } from "./spread-request.ts";

/** Message as a plain object. */
export type Fields = Readonly<Record<string, unknown>>;

/** Rules by which an application is divided: partitions are counted from 1. */
export interface PartitionRules {
  /** Functions that return the partition for a field's value, by the field's name in the contracts: `marketId`. */
  readonly places: Readonly<Record<string, (value: number) => number>>;
  /**
   * Functions that carry out requests without any of these fields, by path, such as `exchange.open-orders`. A request
   * that no rule covers is refused.
   */
  readonly ways: Readonly<Record<string, Way>>;
  /** Functions that make one answer of those of all partitions, for queries and for channels' snapshots. */
  readonly joins: Readonly<Record<string, Join>>;
  /** Contracts, requests and channels whose state only the first partition has, or all have alike. A way overrides it. */
  readonly onlyInFirst: readonly string[];
}

/** Outcome of a request, with bytes of its own. */
export interface PartitionAnswer {
  readonly outcome: Outcome;
  readonly bytes: Uint8Array;
  readonly position: number;
}

export type Way = (request: SpreadRequest) => Promise<PartitionAnswer>;

/**
 * @param replies replies of all partitions, in their order, as decoded or as JSON
 * @param message message that they are
 */
export type Join = (replies: readonly Fields[], message: MessageProtocol) => Fields;
