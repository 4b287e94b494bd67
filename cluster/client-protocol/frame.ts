import { writeU53 } from "@lockstep/domain/contract/values/integers";
import { assert } from "../assert.ts";
import { RUN_HEADER_BYTES } from "../log/batches/batch.ts";

/**
 * The native client protocol, version 1: frames over one byte stream (TCP, or a pipe inside the process),
 * little-endian, every frame a multiple of 8 bytes so that runs stay aligned.
 *
 *     0 u32 length     of the frame with this header
 *     4 u8  type       FrameType
 *     5 u8, u16        zero
 *     8 body
 *
 * The frames of commands, queries and events are written where they are made:
 *
 *     Run           8 u53 deadlineMs by the node's clock (0: none), 16 one run as in batch.ts
 *     Replies       8 u53 sessionId, 16 u53 firstCorrelationId, 24 u32 count, u32 zero, 32 count reply records
 *     (outputs.ts)
 *     Query         8 u53 queryId, 16 u53 minPosition, 24 u53 deadlineMs, 32 u8 consistency, u8 roles, u16 zero,
 *                   36 u32 principalId, 40 one SBE message
 *     QueryReply    8 u53 queryId, 16 u53 position, 24 u8 outcome, 3 zero, 28 u32 length, 32 an SBE message, or UTF-8
 *     Events        8 u32 subscriptionId, u32 zero, 16 event records (outputs.ts)
 *     DatedEvents   8 u32 subscriptionId, u32 hasMore (1: the last command continues in the next frame), 16 u53 timeUs,
 *                   24 event records of one batch
 *
 * The fields of the others are in frame-codec.ts.
 *
 * A connection begins with the node's Challenge. The client proves in Hello that it holds the cluster's secret
 * (proof.ts). Only then does the node trust its principals and roles, and accept other frames. A pipe inside the
 * process needs no proof and begins with Welcome.
 */
export const FrameType = {
  Run: 1,
  Replies: 2,
  Challenge: 3,
  Hello: 4,
  Welcome: 5,
  Refused: 6,
  NotLeader: 7,
  Halted: 8,
  Query: 9,
  QueryReply: 10,
  Subscribe: 11,
  Unsubscribe: 12,
  Events: 13,
  Resync: 14,
  KeepAlive: 15,
  Error: 16,
  Request: 17,
  Answer: 18,
  CaughtUp: 19,
  DatedEvents: 20,
} as const;
export type FrameType = (typeof FrameType)[keyof typeof FrameType];

export const PROTOCOL_VERSION = 1;
export const FRAME_HEADER_BYTES = 8;
/** Offset of the run in a Run frame. */
export const RUN_OFFSET = 16;
/** Offset of the records in an Events frame. */
export const EVENTS_OFFSET = 16;
export const DATED_EVENTS_OFFSET = 24;
/** Offsets of the message in Query and QueryReply. */
export const QUERY_OFFSET = 40;
export const QUERY_REPLY_OFFSET = 32;
export const NONCE_BYTES = 32;

/** Reason why this node refused a run, which it did not sequence. */
export const RefusalCode = {
  /** A command is malformed: `badIndex` is its place in the run, the text the reason. */
  Invalid: 1,
  /** The run's deadline passed before it could be sequenced. */
  Late: 2,
  /** A run before it was refused: send again from there. */
  OutOfOrder: 3,
  /** The apply has halted; the text has position and reason. */
  Halted: 4,
  /** This node does not lead, or no longer; a NotLeader frame names the leader. */
  NotLeader: 5,
  /** The leader's disk is short of room; the text has the free space. */
  OutOfSpace: 6,
} as const;
export type RefusalCode = (typeof RefusalCode)[keyof typeof RefusalCode];

/** Reason why a connection ends. */
export const ErrorCode = {
  NotProven: 1,
  WrongVersion: 2,
  WrongCluster: 3,
  BadFrame: 4,
  TooManyConnections: 5,
  TooSlow: 6,
  Stopping: 7,
  /** This node's outputs or state differ from the other members': they serve clients. */
  Quarantined: 8,
} as const;
export type ErrorCode = (typeof ErrorCode)[keyof typeof ErrorCode];

export const MemberRole = { None: 0, Follower: 1, Candidate: 2, Leader: 3, Learner: 4 } as const;
export type MemberRole = (typeof MemberRole)[keyof typeof MemberRole];

export interface QueryHeader {
  queryId: number;
  minPosition: number;
  deadlineMs: number;
  consistency: 0 | 1;
  roles: number;
  principalId: number;
}

/** Values of `consistency` in a Query frame. */
export const Consistency = { Local: 0, Linearizable: 1 } as const;

export function writeFrameHeader(view: DataView, offset: number, type: FrameType, length: number): void {
  assert(length % 8 === 0);
  view.setUint32(offset, length, true);
  view.setUint32(offset + 4, type, true);
}

/** Writes the run's header; the commands follow it. Hot path: once per run. */
export function writeRunHeader(
  view: DataView,
  offset: number,
  run: { length: number; count: number; sessionId: number; firstCorrelationId: number; acknowledged: number },
): void {
  assert(run.length % 8 === 0 && run.length > RUN_HEADER_BYTES);
  view.setUint32(offset, run.length, true);
  view.setUint32(offset + 4, run.count, true);
  writeU53(view, offset + 8, run.sessionId);
  writeU53(view, offset + 16, run.firstCorrelationId);
  writeU53(view, offset + 24, run.acknowledged);
}
