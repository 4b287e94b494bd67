import type { Entry, Snapshot } from "./storage.ts";

/**
 * Messages between members, and from a node's storage to its core. The numbers are those on the wire.
 */
export const MessageType = {
  Append: 1,
  AppendReply: 2,
  Heartbeat: 3,
  HeartbeatReply: 4,
  Vote: 5,
  VoteReply: 6,
  PreVote: 7,
  PreVoteReply: 8,
  Snapshot: 9,
  /** The leader asks its chosen successor to campaign at once. */
  TimeoutNow: 10,
  /** Asks the leader to transfer its leadership to the member `from`. */
  TransferLeader: 11,
  Propose: 12,
  ReadIndex: 13,
  ReadIndexReply: 14,
  /** Sent by the log writer to its own core: the snapshot, if any, and entries up to (index, logTerm) are durable. */
  StorageAppended: 15,
  /** Sent by the applier to its own core: `entries` are applied. */
  StorageApplied: 16,
  /** Fetch and Fetched repair a log (log/log-fetch.ts). The core sees neither these nor the messages below. */
  Fetch: 17,
  Fetched: 18,
  /** Digest, DigestAsk and DigestAnswer compare the states of nodes (consistency/digest-words.ts). */
  Digest: 19,
  DigestAsk: 20,
  DigestAnswer: 21,
} as const;
export type MessageType = (typeof MessageType)[keyof typeof MessageType];

/** `from` of the messages that a node's own storage sends; no member has a negative id. */
export const LOCAL_APPEND = -1;
export const LOCAL_APPLY = -2;

/** `context` of a vote request that a leader has asked for: followers of that leader answer it, too. */
export const CONTEXT_TRANSFER = 1;

/** One plain object with all fields present, so that `step` always sees the same shape. */
export interface Message {
  type: MessageType;
  to: number;
  from: number;
  /** The sender's term; 0 for Propose, ReadIndex and StorageApplied, which belong to no term. */
  term: number;
  /**
   * Term of the entry at `index`. Rejected append: of the entry at the hint. Heartbeat: of the entry at `commit`; 0 from
   * earlier builds.
   */
  logTerm: number;
  /**
   * Append: index before `entries`. Vote, PreVote: last index. AppendReply: the index that matches, or was rejected.
   * VoteReply, PreVoteReply that refuse: the voter's commit index; 0 when it is not shared.
   */
  index: number;
  entries: readonly Entry[];
  commit: number;
  snapshot: Snapshot | null;
  /** HeartbeatReply: the member does not take the lead. */
  reject: boolean;
  /** Rejected append: the highest index that may match, with its term in `logTerm`. */
  rejectHint: number;
  /** Heartbeat: the leader's read token. ReadIndex: the number of the request. Vote: CONTEXT_TRANSFER or 0. */
  context: number;
}

export const NO_ENTRIES: readonly Entry[] = Object.freeze([]);

/** `from` and `term` are filled in when the message is sent. */
export function createMessage(type: MessageType, to: number): Message {
  return {
    type,
    to,
    from: 0,
    term: 0,
    logTerm: 0,
    index: 0,
    entries: NO_ENTRIES,
    commit: 0,
    snapshot: null,
    reject: false,
    rejectHint: 0,
    context: 0,
  };
}

/** Replies are taken from members only, so a removed one cannot count. */
export function isReply(type: MessageType): boolean {
  return (
    type === MessageType.AppendReply ||
    type === MessageType.HeartbeatReply ||
    type === MessageType.VoteReply ||
    type === MessageType.PreVoteReply ||
    type === MessageType.ReadIndexReply
  );
}

/** True if the message is for the node itself, not for its core; the incarnation does not matter then. */
export function isForNode(type: MessageType): boolean {
  return type >= MessageType.Fetch;
}

export function isLocal(type: MessageType): boolean {
  return type === MessageType.StorageAppended || type === MessageType.StorageApplied;
}
