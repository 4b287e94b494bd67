import type { QueryHeader } from "@lockstep/cluster/client-protocol/frame";
import type { Leader, Subscribe, Welcome } from "@lockstep/cluster/client-protocol/frame-codec";
import type { ServedClient } from "@lockstep/cluster/client-protocol/served-client";

/** What ingress asks of its node, and hands to it. */
export interface IngressNode {
  readonly clusterId: number;
  readonly nodeId: number;
  /** Monotonic. */
  readonly nowMs: number;
  readonly isLeader: boolean;
  /** Why the apply stands still. */
  readonly haltedReason: string | undefined;
  /** Why this node serves no client. */
  readonly quarantine: { readonly text: string } | undefined;
  /** Why nothing more may go onto the disk. */
  readonly shortage: string | undefined;
  leader(): Leader;
  welcome(): Welcome;
  onQuery(client: ServedClient, query: QueryHeader, message: Uint8Array): void;
  onSubscribe(client: ServedClient, subscribe: Subscribe): void;
  onRequest(client: ServedClient, requestId: number, json: string): void;
  /** A sign of life of a session. */
  onSessionActive(sessionId: number): void;
  /** Something waits for the next poll. */
  wake(): void;
}

/**
 * How a leader proves that it still leads before it answers a linearizable read. quorum: by a round of heartbeats. lease: by
 * the last quorum check, which is right only as long as the members' clocks run equally fast. (Dissertation, 6.4.)
 */
export type ReadMode = "quorum" | "lease";

/**
 * What a leader does when a change that removes it, or makes it a learner, is applied. stay: it leads on, and takes no
 * proposals. step-down: it becomes a follower at once. hand-over: it asks the voter with the longest log to campaign, so
 * that the others wait for no time-out, and steps down after one.
 */
export type RemovalMode = "stay" | "step-down" | "hand-over";

/** How entries were added to the tail: behind its entries, instead of all of them, or instead of the last ones. */
export type AppendKind = "appended" | "replaced" | "truncated";

/** The effect of a completed write: the entry is durable, not in the tail, or replaced since. */
export type StableResult = "stable" | "missing" | "overwritten";

/** What happened to snapshots in a run. */
export interface SnapshotCounts {
  snapshotsCounted: number;
  /** Of those, what came from another node. */
  snapshotsReceived: number;
  snapshotsLost: number;
  snapshotsRotten: number;
}
