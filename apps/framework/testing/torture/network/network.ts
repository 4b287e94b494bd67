import type { NodeNetwork } from "../../processes/node-network.ts";

/** One end of a link: a node by its number, or all clients. */
export type Place = number | "clients";

/** Faults of a link in one direction. */
export interface LinkFault {
  /** True if nothing arrives. */
  readonly isCut?: boolean;
  /** Share of lost packets, 0 to 1. */
  readonly loss?: number;
  readonly delayMs?: { readonly mean: number; readonly jitter: number };
  /** Share of chunks with one flipped bit, 0 to 1. */
  readonly corruption?: number;
}

export interface FaultyLink extends LinkFault {
  readonly from: Place;
  readonly to: Place;
}

/** Addresses of nodes and clients, and the faults of their links. */
export interface Network extends NodeNetwork {
  /** Kind of network, for the report. */
  readonly mode: "network namespaces" | "loopback proxies";
  /** Faults that it supports. */
  readonly can: ReadonlySet<"cut" | "loss" | "delay" | "corruption" | "resets">;
  /** Applies these faults and repairs all other links. */
  setFaults(links: readonly FaultyLink[]): Promise<void>;
  /** Ends all connections with a reset, once. */
  resetAll(): Promise<void>;
}

/** Creates links in both directions between all places of different groups. */
export function apart(groups: readonly (readonly Place[])[], fault: LinkFault): FaultyLink[] {
  return groups.flatMap((group, at) =>
    groups.flatMap((other, otherAt) => (at === otherAt ? [] : from(group, other, fault))),
  );
}

/** Creates links in one direction, from every place of one group to every place of another. */
export function from(group: readonly Place[], other: readonly Place[], fault: LinkFault): FaultyLink[] {
  return group.flatMap((a) =>
    other.filter((b) => b !== a).map((b): FaultyLink => ({ from: a, to: b, ...fault })),
  );
}
