import type { Caller } from "./context.ts";
import type { EventCursor } from "./projection.ts";

export type { Caller, EventCursor };

/**
 * Port through which gateways and programs use a cluster. `cluster/client` implements it, over a socket or inside the
 * node's process; tests use one in memory. The port knows neither contracts nor transports.
 */
export interface ClusterPort {
  /**
   * Queues one command; all commands of one event-loop turn leave in one frame. The listener is called exactly once.
   *
   * @param message SBE message, header included; copied before this returns
   * @param tag passed back to the listener, so that one listener serves many requests
   */
  submit(
    caller: Caller,
    message: Uint8Array,
    options: SubmitOptions,
    listener: AnswerListener,
    tag: number,
  ): void;

  /**
   * Queues commands as `submit` would one after the other, for less work per command. Only for a cluster with
   * `keepsOrder`; absent where commands have to be sent one by one.
   *
   * @param run copied before this returns
   * @param listener called exactly once for each command, with its index as the tag
   * @returns false, with nothing done, if `submit` might refuse one of them
   */
  submitRun?(caller: Caller, run: SessionRun, timeoutMs: number, listener: RunListener): boolean;

  /** Queries the state, without changing it. */
  query(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void;

  /**
   * Delivers every event after `from`, in order, without a gap or a repetition over reconnects. If the node no longer
   * has the events in between, it calls `onResync` first.
   *
   * @param from cursor of the last event seen; `undefined` begins now
   * @param schemaId schema id of the contract whose events are delivered; 0, the default, for all
   */
  subscribe(from: EventCursor | undefined, listener: EventListener, schemaId?: number): Subscription;

  /** Returns the present status of the cluster, as this node and its client know it. */
  status(): ClusterStatus;

  /** Returns the status with all else that a node reports, for `/readyz`; absent where there is no more. */
  report?(): ClusterStatus;

  /** Returns the latencies of the stages of commands while the node led; absent where they are not measured. */
  stages?(): readonly StageFigures[];

  /** Asks the leader for the microseconds that a recent command has spent in each stage; empty if it no longer knows. */
  stagesAt?(position: number): Promise<Readonly<Record<string, number | undefined>>>;
}

/**
 * State of a leader in this process, which has applied every command that was answered. Unlike a linearizable query, a
 * read of it does not confirm that the node still leads. Valid until the caller returns to the event loop.
 */
export interface LeaderState {
  readonly appliedPosition: number;
  /** @returns the SBE message of the reply or rejection, valid until the next query; personal fields stay encrypted */
  query(view: DataView, offset: number, length: number, principalId: number, roles: number): Uint8Array;
}

export interface SubmitOptions {
  /**
   * 16 bytes over (principal, key) and 16 bytes over the content: a command with the same key gets the first answer.
   */
  readonly idempotency?: {
    readonly keyHash: Uint8Array;
    readonly contentHash: Uint8Array;
    /** Time for which the key is needed, if less than ten minutes. Only for a cluster with `hasClientSessions`. */
    readonly neededMs?: number;
  };
  /**
   * Replaces a key in a cluster with `hasClientSessions`: a command with the same number gets the first answer. With
   * `keepsOrder`, a command may have both.
   */
  readonly sequence?: Sequence;
  /** Time in milliseconds after which the command is dropped if it is not sequenced yet. */
  readonly timeoutMs: number;
}

/** Place of a command in a client session, which belongs to the caller's principal. */
export interface Sequence {
  /** 16 bytes over the session's name. */
  readonly sessionHash: Uint8Array;
  readonly number: number;
  /** Lower number up to which the client sends no command again: the cluster forgets their replies. */
  readonly acknowledged: number;
  /**
   * Lower number of a command that this one must not overtake, in a cluster with `keepsOrder`. If that one was neither
   * applied nor acknowledged, this one has the outcome Overloaded.
   */
  readonly after?: number;
}

/** Commands of a client session with rising numbers, of which none may overtake the one before. */
export interface SessionRun extends Omit<Sequence, "number" | "after"> {
  /** Predecessor of the first command; 0 for none. */
  readonly after: number;
  readonly view: DataView;
  readonly commands: readonly RunCommand[];
}

/** Sequence number of a command, and the place of its SBE message in the run's view. */
export interface RunCommand {
  readonly number: number;
  readonly offset: number;
  readonly length: number;
}

export interface QueryOptions {
  readonly consistency: "linearizable" | "local";
  /** Position that must be applied before the answer (read your own writes on any node). */
  readonly minPosition?: number;
  /** True to take the service's own rejection for a thing that it has forgotten, and not to ask the history. */
  readonly skipsHistory?: boolean;
  readonly timeoutMs: number;
}

/** Outcome of a request. */
export const Outcome = {
  /** The command was applied, or the service refused it: the bytes are its reply, or a rejection. */
  Replied: 0,
  /** The command was certainly not applied: there is no leader to take it. */
  NoLeader: 1,
  /** The command was certainly not applied: a bound was reached, or it waited longer than its time-out. */
  Overloaded: 2,
  /** The command was certainly not applied: the node refused the bytes; the answer has the reason in UTF-8. */
  Invalid: 3,
  /** The apply is halted, so there is no answer; the bytes have the reason in UTF-8. */
  Halted: 4,
  /** The command was certainly not applied: the leader's disk is short of room; the bytes have the reason in UTF-8. */
  OutOfSpace: 5,
  /** The command may or may not have been applied, now or later. With an idempotency key a retry is safe. */
  Unknown: 6,
  /** The rows that the query needs are not made yet; the bytes are a `HistoryDelay` as JSON. */
  HistoryBehind: 7,
  /** A gateway refused the request, because the caller's API key may not send it; the bytes have the reason in UTF-8. */
  Forbidden: 8,
} as const;
export type Outcome = (typeof Outcome)[keyof typeof Outcome];

/** Delay of the rows from which a node answers queries about the past. */
export interface HistoryDelay {
  /** Position up to which the rows are complete. */
  readonly position: number;
  readonly behindCommands: number;
  /** Absent while there are no rows. */
  readonly behindSeconds?: number;
}

export interface AnswerListener {
  /**
   * @param bytes SBE message of the reply (valid during the call), or a reason
   * @param position position of the command; for a query, the applied position it saw; 0 when not applied
   */
  onAnswer(tag: number, outcome: Outcome, bytes: Uint8Array, position: number): void;
}

/** Receives the answers of a run, without an object per command. The bytes are valid during the call. */
export interface RunListener {
  /** @param view holds the reply's SBE message, or a reason in UTF-8, at `offset`, `length` bytes */
  onRunAnswer(
    tag: number,
    outcome: Outcome,
    view: DataView,
    offset: number,
    length: number,
    position: number,
  ): void;
}

export interface EventListener {
  /** True to get each event's time, and to learn reliably where a command's events end. */
  readonly isDated?: boolean;
  /**
   * @param view has the SBE message at `offset`; valid during the call
   * @param timeUs cluster time of the event's command; undefined if the node does not send it
   * @param hasMore true if the subscription has a further event of the same command
   */
  onEvent(
    view: DataView,
    offset: number,
    length: number,
    position: number,
    step: number,
    timeUs?: number,
    hasMore?: boolean,
  ): void;
  /** Called when the events up to `cursor` are gone from memory: drop derived state, and get snapshots anew. */
  onResync(cursor: EventCursor): void;
  /**
   * Called when all of the subscription's events up to `cursor` were delivered: at the end of the stored ones, and now
   * and then when other events arrived.
   */
  onCaughtUp?(cursor: EventCursor): void;
}

export interface Subscription {
  close(): void;
}

/** Latencies of commands in one stage of their way through the leader, since the node started. */
export interface StageFigures {
  readonly stage: string;
  /** Number of commands. */
  readonly count: number;
  readonly meanUs: number;
  /** Commands that took less than 2, 4, 8 … microseconds. */
  readonly belowPowersOfTwo: readonly number[];
}

export interface ClusterStatus {
  /**
   * Id that identifies the log; a cluster that was restored from a backup has another. Absent or 0 while it is unknown,
   * and for several logs.
   */
  readonly clusterId?: number | undefined;
  readonly nodeId: number;
  readonly role: "leader" | "follower" | "candidate" | "learner" | "none";
  readonly term: number;
  /** 0 when unknown. */
  readonly leaderId: number;
  /** Address of the leader's gateway, when known: `http://host:port`. */
  readonly leaderGatewayUrl: string | undefined;
  readonly lastPosition: number;
  readonly commitPosition: number;
  readonly appliedPosition: number;
  readonly clusterTimeUs: number;
  /** Load of the ingress queue, 0 to 1. */
  readonly ingressLoad: number;
  /** Reason why the apply has stopped; `undefined` while it runs. */
  readonly halted: string | undefined;
  /** Reason why the node would take no commands if it led: its disk is short of room. */
  readonly shortage: string | undefined;
  /** Absent while the log has no personal data. */
  readonly keyring?: KeyringStatus | undefined;
  /** True if this node differs from the others, and serves no client; `halted` has the reason. */
  readonly isQuarantined: boolean;
  /**
   * True in a restored cluster until an operator declares it the successor: it may be a copy beside the running one, so
   * nothing may act on the outside.
   */
  readonly isPaused?: boolean | undefined;
  /** True if the log has activated client sessions, and idempotency keys for less than ten minutes. */
  readonly hasClientSessions?: boolean | undefined;
  /** True if the log has activated `Sequence.after`. */
  readonly keepsOrder?: boolean | undefined;
  /** Active versions of the running services, by schema id; absent in a process that has no node. */
  readonly activeVersions?: Readonly<Record<number, number>> | undefined;
  /** Active versions, by schema id, of the extensions of which the node's build has a higher one. */
  readonly olderVersions?: Readonly<Record<number, number>> | undefined;
  /** Number of batches that this node had lost, and got from others when it started. */
  readonly repairedBatches: number;
  /** Clock of this machine minus the time of the majority of the voters; absent while it is unknown. */
  readonly clockOffsetMs?: number | undefined;
  /** Reason why no leader can be elected, and advice; absent while one can. */
  readonly majorityLoss?: string | undefined;
  /** Expiry of the node's certificate for other members, in milliseconds since 1970; absent without one. */
  readonly certificateExpiresMs?: number | undefined;
  /** Newest snapshot; `undefined` before the first. */
  readonly snapshot: SnapshotFigures | undefined;
  /** Snapshots that were verified, or failed, since the node started. */
  readonly snapshotsTaken: number;
  readonly snapshotsFailed: number;
}

/** State of a node's keys for personal data. */
export interface KeyringStatus {
  /** Keys that the log has alive, and those of them that this node lacks. */
  readonly keys: number;
  readonly lostKeys: number;
  /** Repairs since the node started. */
  readonly repairs: number;
  /** Trouble that the node cannot repair, with advice. */
  readonly problem?: string | undefined;
}

/** Measurements of a snapshot. */
export interface SnapshotFigures {
  readonly position: number;
  readonly bytes: number;
  /** Time for which commands waited while the state was copied; 0 for a snapshot of an earlier process, or a received one. */
  readonly pauseUs: number;
  /** Time until it was verified. */
  readonly seconds: number;
}

/** Status of a node that has not reported yet. */
export const NO_STATUS: ClusterStatus = {
  nodeId: 0,
  role: "none",
  term: 0,
  leaderId: 0,
  leaderGatewayUrl: undefined,
  lastPosition: 0,
  commitPosition: 0,
  appliedPosition: 0,
  clusterTimeUs: 0,
  ingressLoad: 0,
  halted: undefined,
  shortage: undefined,
  isQuarantined: false,
  repairedBatches: 0,
  snapshot: undefined,
  snapshotsTaken: 0,
  snapshotsFailed: 0,
};
