import { isAfter } from "@lockstep/domain/contract/history/cursor-order";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import type {
  RowKey,
  EventCursor,
  EventTime,
  KeptEvent,
  OwnList,
} from "@lockstep/domain/contract/projection";
import type { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { SortedValues } from "./history-store.ts";
import { EVENT_HEADER_BYTES, GatheredEvents } from "./gathered-events.ts";

// Storing events in blocks, with an index by key, would save about an eighth of the history's CPU time, but takes a fifth more
// disk. Appending each event straight to its key's memory, instead of sorting at the commit, costs a sixth more in all,
// because the writes are scattered.

const LAST: EventCursor = { position: Number.MAX_SAFE_INTEGER, step: 0 };
/** Size at which a stretch ends with its position: a reader checks and unpacks a stretch as a whole. */
const STRETCH_BYTES = 131_072;

/**
 * Events of a channel as they were published, in a list for each value of its key. The events between two commits form
 * stretches in the store (its form: gathered-events.ts), so that an event costs a copy of its bytes. Readers get the
 * events that are not committed yet from memory.
 */
export class EventLists implements OwnList {
  /** Events that are not committed yet. */
  private readonly gathered = new GatheredEvents();

  constructor(
    private readonly channel: string,
    private readonly events: SortedValues<Uint8Array>,
  ) {}

  get gatheredBytes(): number {
    return this.gathered.bytes;
  }

  append(key: number, { words, length }: MessageBuffer, at: EventTime): void {
    this.gathered.append(key, words, 0, length, at);
  }

  /** Appends a message from a memory. @param offset in bytes, a multiple of 8 */
  appendFrom(words: Int32Array, offset: number, length: number, key: number, at: EventTime): void {
    this.gathered.append(key, words, offset >> 2, length, at);
  }

  /** Writes the gathered events. Called within a transaction. */
  write(): void {
    this.gathered.drain((key, events) => {
      const view = viewOf(events);
      for (let from = 0, to = 0; from < events.length; from = to) {
        const { position, step } = eventAt(view, from);
        to = endOfStretch(view, from);
        this.events.set([this.channel, key, position, step], events.subarray(from, to));
      }
    });
  }

  /** Finds the stretches whose events are all older, by the key of their list, from `fromKey` on. */
  *keysBefore(timeUs: number, fromKey: number): Iterable<RowKey> {
    const end = [this.channel, Number.MAX_SAFE_INTEGER];
    for (let from = fromKey; ;) {
      let next: number | undefined;
      for (const { key, value } of this.events.range({ from: [this.channel, from], to: end })) {
        const list = key[1] as number;
        const isOld = lastTimeOf(viewOf(value)) < timeUs;
        if (isOld) yield key;
        next = isOld ? undefined : list + 1; // The other stretches of this list are newer.
        if (next !== undefined) break;
      }
      if (next === undefined) return;
      from = next;
    }
  }

  /** Reads the events before a cursor, newest first. */
  *newest(key: number, before: EventCursor = LAST): Iterable<KeptEvent> {
    const { view, cells, at } = this.findGathered(key, (event) => !isAfter(before, event));
    for (let nth = at - 1; nth >= 0; nth--) yield eventAt(view, 8 * cells[nth]);
    const range = { from: [this.channel, key], to: [this.channel, key, before.position, before.step] };
    for (const { value } of this.events.range({ ...range, isReverse: true })) {
      for (const event of backwards(viewOf(value))) if (isAfter(before, event)) yield event;
    }
  }

  taken(key: number): Iterable<KeptEvent> {
    return this.newest(key);
  }

  /** Reads the events after a cursor, oldest first. */
  *oldest(key: number, after: EventCursor = { position: 0, step: 0 }): Iterable<KeptEvent> {
    const { view, cells, at } = this.findGathered(key, (event) => isAfter(event, after));
    if (at === 0) yield* this.oldestStored(key, after);
    for (let nth = at; nth < cells.length; nth++) yield eventAt(view, 8 * cells[nth]);
  }

  private *oldestStored(key: number, after: EventCursor): Iterable<KeptEvent> {
    // The stretch with the cursor began at it or before.
    const [begun] = this.events.range({
      from: [this.channel, key],
      to: [this.channel, key, after.position, after.step + 1],
      isReverse: true,
    });
    const range = {
      from: begun?.key ?? [this.channel, key],
      to: [this.channel, key, Number.MAX_SAFE_INTEGER],
    };
    for (const { value } of this.events.range(range)) {
      const stretch = viewOf(value);
      for (let at = 0; at < stretch.byteLength; at += stretch.getUint32(at, true)) {
        const event = eventAt(stretch, at);
        if (isAfter(event, after)) yield event;
      }
    }
  }

  /** Finds the first gathered event of a key that is late enough. @returns all their cells, and its index among them */
  private findGathered(
    key: number,
    isLate: (event: EventCursor) => boolean,
  ): { view: DataView; cells: readonly number[]; at: number } {
    const view = new DataView(this.gathered.words.buffer);
    const cells = this.gathered.cellsOf(key);
    let [low, high] = [0, cells.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isLate(eventAt(view, 8 * cells[middle]))) high = middle;
      else low = middle + 1;
    }
    return { view, cells, at: low };
  }
}

function endOfStretch(events: DataView, from: number): number {
  if (events.byteLength - from < 2 * STRETCH_BYTES) return events.byteLength;
  let to = from;
  while (to + events.getUint32(to, true) - from < STRETCH_BYTES) to += events.getUint32(to, true);
  const position = readU53(events, to + 8);
  while (to < events.byteLength && readU53(events, to + 8) === position) to += events.getUint32(to, true);
  return to;
}

function* backwards(stretch: DataView): Iterable<KeptEvent> {
  const offsets: number[] = [];
  for (let at = 0; at < stretch.byteLength; at += stretch.getUint32(at, true)) offsets.push(at);
  for (const offset of offsets.reverse()) yield eventAt(stretch, offset);
}

function eventAt(view: DataView, at: number): KeptEvent {
  const offset = at + EVENT_HEADER_BYTES;
  return {
    view,
    offset,
    length: view.getUint32(at, true) - EVENT_HEADER_BYTES,
    templateId: view.getUint16(offset + 2, true),
    position: readU53(view, at + 8),
    step: view.getUint16(at + 4, true),
    timeUs: readU53(view, at + 16),
  };
}

function lastTimeOf(view: DataView): number {
  let at = 0;
  for (let next = 0; next < view.byteLength; next += view.getUint32(next, true)) at = next;
  return readU53(view, at + 16);
}
