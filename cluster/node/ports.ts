import type { Message } from "../raft/message.ts";
import type { TransferMessage } from "../snapshots/transfer/transfer-messages.ts";

/** Clock of a node: a port, so that a simulator can supply another one. */
export interface Clock {
  /** Returns a time that never goes back; microseconds since some moment. */
  monotonicUs(): number;
  /** Returns the time of day; microseconds since 1970; may jump. */
  wallUs(): number;
}

export interface Scheduler {
  /** Runs a function once, after everything that this turn of the event loop brought. */
  atEndOfTurn(run: () => void): void;
  /** The first call may come early, to share a wake-up with other timers. @returns a function that stops the calls */
  every(intervalMs: number, run: () => void): () => void;
  /** Idle time after which a `RestingTimer` slows down; simulations vary it. */
  readonly restAfterMs?: number | undefined;
}

/** Sends messages to the other members; they may be lost, doubled and reordered, but not changed. */
export interface PeerTransport {
  /** Why this node gets no batches, although it may hear from a leader. Only a shared log has such faults. */
  readonly problem?: string | undefined;
  /** Why the servers of a shared log do not take what this node writes. */
  readonly writeProblem?: string | undefined;
  /**
   * @param message message whose entries' bytes are reused later: the transport copies those that it keeps beyond the
   *   call
   * @param wallUs wall clock of the sender, for the cluster's time
   */
  send(message: Message, wallUs: number): void;
  /** Sends the waiting messages now, instead of at the end of the turn. */
  flush?(): void;
  /** Takes back the bytes of an entry that came from a peer, because this node no longer needs them. */
  recycle?(data: Uint8Array): void;
  /**
   * Sends a message about the bytes of a snapshot, behind all others; it may be lost. Absent when no member can be
   * reached.
   */
  transfer?(nodeId: number, message: TransferMessage): void;
  /** Sets the present members, this node among them or not. */
  setMembers?(members: readonly PeerMember[]): void;
  /** Introduces this node to a member once more, because the introduction has changed. */
  reintroduce?(nodeId: number): void;
  /**
   * Fewest voters. A cluster that agrees by a shared log has at least two: one alone would commit by itself. Default 1.
   */
  readonly votersMin?: number;
  /** True to exchange no message with the other members: simulates a broken network, for trials. */
  isCutOff?: boolean;
}

/**
 * First message between two members, on every connection. It shows that a disk has lost its past, and gets it another
 * incarnation (membership-plans.ts).
 */
export interface Introduction {
  /** Incarnation of the sender; 0 if its disk is empty, or lost its past. */
  readonly incarnation: number;
  /** Random number that names a disk without an incarnation, drawn when its process starts. 0 for others. */
  readonly diskId: number;
  /**
   * Proof that the sender's log is empty and that it never voted, under this token and list of members (bootstrap.ts);
   * 0 without one.
   */
  readonly bootstrap: number;
  /** Incarnation of the receiver by the sender's log. */
  readonly given: GivenIncarnation;
  /** Index of the configuration entry that the sender applied last; 0 before the first. */
  readonly membersIndex: number;
  /** Addresses of the members at that index: for a node that was away while they changed. */
  readonly members: readonly PeerAddress[];
}

/** Address on which a member listens for the others: `host:port`. */
export interface PeerAddress {
  readonly nodeId: number;
  readonly peerAddress: string;
}

/** Edition of a contract that a member runs. */
export interface ContractFingerprint {
  readonly schemaId: number;
  /** 16 hexadecimal digits, over everything that two editions must have in common. */
  readonly fingerprint: string;
  /**
   * Highest version of its service that the build supports; `undefined` in builds that count all services with one
   * number.
   */
  readonly version?: number;
}

/** Services of a member's build, as far as the others must know them. */
export interface ServiceBuild {
  /** Highest version that it supports of any service, from 1. */
  readonly versionMax: number;
  readonly fingerprints: readonly ContractFingerprint[];
}

/** Newest incarnation of a member, by the log of another one. */
export interface GivenIncarnation {
  /** 0 if this log has no such member. */
  readonly incarnation: number;
  readonly diskId: number;
  /** Highest committed index that the member is known to have acknowledged in that incarnation. */
  readonly index: number;
  /** Term of the entry at `index`; absent if that is trimmed, and from earlier builds. */
  readonly term?: number;
}

/** Receives messages for operators, with their facts. */
export interface Logger {
  info(facts: object, message: string): void;
  warn(facts: object, message: string): void;
  error(facts: object, message: string): void;
}

export const SILENT_LOGGER: Logger = { info: () => {}, warn: () => {}, error: () => {} };

/** Member of the cluster, as the configuration names it. */
export interface Member {
  readonly nodeId: number;
  /** Address on which it serves clients of the native protocol: `host:port`. Empty when unknown. */
  readonly clientAddress: string;
  /** Address of its gateway: `http://host:port`. */
  readonly gatewayUrl: string | undefined;
  /** Address on which it listens for the other members: `host:port`. */
  readonly peerAddress?: string;
}

/** Facts by which a member connects to another one. */
export interface PeerMember extends Pick<Member, "nodeId" | "peerAddress"> {
  /** Other addresses that it may have: those given at start, and those that other members sent. */
  readonly otherAddresses?: readonly string[];
}
