import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import {
  DATED_EVENTS_OFFSET,
  EVENTS_OFFSET,
  FrameType,
  QUERY_REPLY_OFFSET,
} from "../client-protocol/frame.ts";
import {
  RECORD_HEADER_BYTES,
  recordLength,
  REPLIES_FRAME_HEADER_BYTES,
} from "../state-machine/tables/outputs.ts";
import { MESSAGE_HEADER_BYTES } from "../log/batches/batch.ts";
import { schemaIdOf, systemBlockBytes, templateIdOf } from "../state-machine/system-messages.ts";

const CURSOR_FRAME_BYTES = 24;
/**
 * Shortest record. The checks keep a client from hanging or failing because of malformed frames, whichever program
 * answers.
 */
const RECORD_BYTES_MIN = RECORD_HEADER_BYTES + MESSAGE_HEADER_BYTES;

/**
 * Checks that a frame of a node has the length that its type and its own counts require, before it is read. Hot path:
 * one look at each record.
 *
 * @returns the fault; `undefined` if there is none
 */
export function nodeFrameProblem(
  type: number,
  view: DataView,
  offset: number,
  length: number,
): string | undefined {
  switch (type) {
    case FrameType.Replies: {
      if (length < REPLIES_FRAME_HEADER_BYTES) return "a frame of replies is too short";
      const count = view.getUint32(offset + 24, true);
      const found = recordsIn(view, offset + REPLIES_FRAME_HEADER_BYTES, offset + length);
      return found === count && count > 0 ? undefined : "a frame does not hold the replies that it counts";
    }
    case FrameType.Events:
    case FrameType.DatedEvents: {
      const headerBytes = type === FrameType.Events ? EVENTS_OFFSET : DATED_EVENTS_OFFSET;
      if (length < headerBytes) return "a frame of events is too short";
      const found = recordsIn(view, offset + headerBytes, offset + length);
      return found < 0 ? "a frame of events is not made of events" : undefined;
    }
    case FrameType.QueryReply: {
      if (length < QUERY_REPLY_OFFSET) return "an answer to a query is too short";
      const bytes = view.getUint32(offset + 28, true);
      const isKnown = view.getUint8(offset + 24) <= Outcome.Unknown;
      return isKnown && bytes <= length - QUERY_REPLY_OFFSET
        ? undefined
        : "an answer to a query is malformed";
    }
    case FrameType.Resync:
    case FrameType.CaughtUp:
      return length < CURSOR_FRAME_BYTES ? "a place in the events is too short" : undefined;
  }
  return undefined;
}

/** Counts the records that lie there without a gap; below 0 if any bytes are not a record. */
function recordsIn(view: DataView, from: number, end: number): number {
  let count = 0;
  for (let at = from; at < end; count++) {
    if (end - at < RECORD_BYTES_MIN) return -1;
    const length = recordLength(view, at);
    if (length < RECORD_BYTES_MIN || length > end - at || length % 8 !== 0) return -1;
    const message = at + RECORD_HEADER_BYTES;
    // The client reads the cluster's own messages itself.
    if (schemaIdOf(view, message) === SYSTEM_SCHEMA_ID) {
      if (length < RECORD_BYTES_MIN + systemBlockBytes(templateIdOf(view, message))) return -1;
    }
    at += length;
  }
  return count;
}
