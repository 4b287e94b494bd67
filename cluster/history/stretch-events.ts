import { compareCursorParts, isAfter } from "@lockstep/domain/contract/history/cursor-order";
import type { EventCursor, EventTime } from "@lockstep/domain/contract/projection";
import { assert } from "../assert.ts";
import {
  type Outputs,
  recordLength,
  recordPosition,
  recordStep,
  STEPS_MAX,
} from "../state-machine/tables/outputs.ts";
import type { EventStretch } from "./event-taker.ts";

/** @param record offset of the record's header @param at valid during the call */
export type OnRecord = (view: DataView, record: number, at: EventTime) => void;

/**
 * Passes on the events of a stretch that come after a cursor. Hot path of event takers.
 *
 * @returns the cursor up to which everything was passed on
 */
export function takeStretch(stretch: EventStretch, after: EventCursor, onRecord: OnRecord): EventCursor {
  assert(continues(stretch, after)); // A taker that jumped would lack the events between for good, and never know.
  const { records, times, through } = stretch;
  const view = new DataView(records.buffer, records.byteOffset, records.byteLength);
  const at = { position: 0, step: 0, timeUs: 0 };
  const { position: afterPosition, step: afterStep } = after; // Cursors have many shapes, which V8 reads slowly.
  let time = 0;
  for (let record = 0; record < records.length; record += recordLength(view, record)) {
    at.position = recordPosition(view, record);
    at.step = recordStep(view, record);
    while (times[time] < at.position) time += 2;
    at.timeUs = times[time + 1];
    if (compareCursorParts(at.position, at.step, afterPosition, afterStep) > 0) onRecord(view, record, at);
  }
  const { position, step } = through ?? at;
  return isAfter({ position, step }, after) ? { position, step } : after;
}

/** Makes the stretch of a batch. It is valid as long as the outputs. */
export function stretchOf(
  { events, rejected, position, clusterTimeUs }: Outputs,
  after: EventCursor,
): EventStretch {
  return {
    after,
    records: events.bytes.subarray(0, events.end),
    rejected: rejected.bytes.subarray(0, rejected.end),
    times: [position, clusterTimeUs],
    through: { position, step: STEPS_MAX - 1 },
  };
}

/** True if no event lies between a cursor and the beginning of a stretch. */
export function continues(stretch: EventStretch, cursor: EventCursor): boolean {
  return !isAfter(stretch.after, cursor);
}

/** Returns the cluster time of the last batch; `undefined` for a stretch without one. */
export function endTimeOf({ times }: EventStretch): number | undefined {
  return times.length === 0 ? undefined : times[times.length - 1];
}
