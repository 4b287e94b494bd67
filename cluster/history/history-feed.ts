import { isAfter } from "@lockstep/domain/contract/history/cursor-order";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { type RingCursor, type EventRing } from "../client-protocol/event-ring.ts";
import { recordLength, recordPosition, recordStep } from "../state-machine/tables/outputs.ts";
import type { EventStretch } from "./event-taker.ts";
import { LAST_STEP, wholePosition } from "./history.ts";

/** Most bytes of a stretch, but for one event that is longer: a chunk of the ring. */
const STRETCH_BYTES = 1_048_576;

/**
 * Feeds a running node's history with the events that the node keeps for subscribers. The history asks for them when it
 * has room. So it costs the node a copy of their bytes, and a slow history costs no memory: when the ring has lost the
 * next event, the history reads the log.
 */
export class HistoryFeed {
  private cursor: RingCursor | undefined;
  /** Cursor behind which the next stretch begins. */
  private after: EventCursor = { position: 0, step: 0 };
  /** Cursor up to which events were delivered when the ring was last read to its end. */
  private end: EventCursor | undefined;
  /** Delivered times of this chunk: a chunk of a quiet node has those of thousands of batches. */
  private timed = { chunk: -1, count: 0 };

  private readonly rejected: EventRing | null;
  private rejectedCursor: RingCursor | undefined;

  /** @param hasRejected true to deliver the rejected commands, too */
  constructor(
    private readonly ring: EventRing,
    hasRejected: boolean = false,
  ) {
    this.rejected = hasRejected ? ring.rejected : null;
  }

  /** Last position that is committed and applied here. */
  get position(): number {
    return this.ring.end.position;
  }

  /** Calls back once, within the node's turn, when there may be more events. @returns a function that cancels the call */
  onceChanged(listener: () => void): () => void {
    return this.ring.onceChanged(listener);
  }

  /** Continues behind a cursor. @returns false when events behind it are gone */
  beginAfter(eventCursor: EventCursor): boolean {
    this.cursor = this.ring.cursorAfter(eventCursor);
    this.rejectedCursor = this.rejected?.cursorAfter({
      position: wholePosition(eventCursor),
      step: LAST_STEP,
    });
    this.after = eventCursor;
    this.timed = { chunk: -1, count: 0 };
    this.end = undefined;
    return this.cursor !== undefined && !this.lacksRejected;
  }

  /**
   * Returns the next events, in memory of their own.
   *
   * @param memory memory of a stretch that was taken: new memory would cost more than the copy
   * @returns "nothing" when there are none yet, "gone" when they are in the ring no longer
   */
  next(memory?: ArrayBuffer): EventStretch | "nothing" | "gone" {
    const { ring, cursor } = this;
    if (ring.isWithheld) return "nothing"; // Not "gone": the taker would replay the same batches from the log.
    if (cursor === undefined || ring.isGone(cursor) || this.lacksRejected) return "gone";
    if (ring.end.position === this.end?.position) return "nothing";
    const records = copyOf(ring.read(cursor, STRETCH_BYTES), memory);
    const times = this.newTimes(cursor);
    this.end = ring.hasMore(cursor) ? undefined : ring.end;
    const { after } = this;
    // The taker is ahead of a node that applies its log again after a start.
    const reached = this.end ?? lastCursorOf(records) ?? after;
    if (isAfter(reached, after)) this.after = reached;
    return {
      after,
      records,
      rejected: this.rejectedThrough(wholePosition(reached)),
      times,
      through: this.end,
    };
  }

  private get lacksRejected(): boolean {
    const { rejected, rejectedCursor } = this;
    return rejected !== null && (rejectedCursor === undefined || rejected.isGone(rejectedCursor));
  }

  /** Copies the next rejected commands up to a position. @returns undefined if there is none */
  private rejectedThrough(position: number): Uint8Array | undefined {
    const { rejected, rejectedCursor: cursor } = this;
    if (rejected === null || cursor === undefined || !rejected.hasMore(cursor)) return undefined;
    const pieces: Uint8Array[] = [];
    for (let piece; (piece = rejected.read(cursor, STRETCH_BYTES)) !== undefined;) {
      const view = viewOf(piece);
      let end = 0;
      while (end < piece.length && recordPosition(view, end) <= position) end += recordLength(view, end);
      pieces.push(piece.subarray(0, end));
      cursor.offset -= piece.length - end;
      if (end < piece.length) break;
    }
    return Buffer.concat(pieces);
  }

  /** Returns the times of the records that were read last. */
  private newTimes(cursor: RingCursor): Float64Array {
    const times = this.ring.timesOf(cursor);
    const known = cursor.chunk === this.timed.chunk ? this.timed.count : 0;
    this.timed = { chunk: cursor.chunk, count: times.length };
    return new Float64Array(times.slice(known));
  }
}

function lastCursorOf(records: Uint8Array): EventCursor | undefined {
  if (records.length === 0) return undefined;
  const view = new DataView(records.buffer, records.byteOffset, records.byteLength);
  let last = 0;
  for (let next = 0; next < records.length; next += recordLength(view, next)) last = next;
  return { position: recordPosition(view, last), step: recordStep(view, last) };
}

function copyOf(records: Uint8Array = NOTHING, memory?: ArrayBuffer): Uint8Array {
  if (memory === undefined) return records.slice();
  const { length } = records;
  const copy = new Uint8Array(memory.byteLength < length ? new ArrayBuffer(2 * length) : memory, 0, length);
  copy.set(records);
  return copy;
}

const NOTHING = new Uint8Array(0);
