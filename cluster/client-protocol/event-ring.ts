import { compareCursorParts } from "@lockstep/domain/contract/history/cursor-order";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import { assert } from "../assert.ts";
import {
  type Outputs,
  recordLength,
  recordPosition,
  recordSchemaId,
  recordStep,
} from "../state-machine/tables/outputs.ts";

const CHUNK_BYTES = 1024 * 1024;

interface Chunk {
  bytes: Uint8Array;
  view: DataView;
  used: number;
  /** Cursor at or behind its last event, and before the first of the next chunk. */
  lastPosition: number;
  lastStep: number;
  /** Contracts that may have events in it, as in EventRecords. */
  schemas: number;
  /** Pairs of the last position of a batch and the batch's cluster time. */
  times: number[];
}

/** Events of a batch, as an OutputBuffer has them. */
export interface EventRecords {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** End of the records, which begin at 0. */
  readonly end: number;
  /** Bits at schema id modulo 32. */
  readonly schemas: number;
}

/** Location of a reader in the ring; `cursorAfter` makes it, `read` moves it. */
export interface RingCursor {
  /** Number of the chunk since the ring began. */
  chunk: number;
  offset: number;
}

/** Highest step: no event of the position follows it. `append` without events leaves such a cursor. */
const STEP_MAX = 65_535;

/**
 * Recent events in memory, in chunks of 1 MiB: the oldest chunk goes when the bound is reached. Events are appended as
 * records (outputs.ts), a whole batch's at once, and read the same way, so that a subscriber costs a copy of bytes and
 * no work per event. Readers keep a cursor and nothing is queued for them: a slow one falls out of the ring and gets a
 * resync.
 */
export class EventRing {
  /** True while readers must wait: the newest events may not be those of the other members. */
  isWithheld = false;
  private readonly chunksMax: number;
  private readonly chunks: Chunk[] = [];
  /** Number of chunks[0]. */
  private firstChunk = 0;
  /** Cursor up to which all events are gone, or never were here. */
  private gonePosition = 0;
  private goneStep = STEP_MAX;
  private lastPosition = 0;
  private lastStep = STEP_MAX;
  private readonly waiting = new Set<() => void>();

  /**
   * @param rejected ring of the rejected commands of the same positions, for the history. It has its own memory, so that a flood
   *   of them pushes no event out
   */
  constructor(
    bytesMax: number,
    readonly rejected: EventRing | null = new EventRing(bytesMax / 4, null),
  ) {
    this.chunksMax = Math.max(2, Math.floor(bytesMax / CHUNK_BYTES));
  }

  /** End of the stream: all events up to here are in the ring, or were. */
  get end(): EventCursor {
    return { position: this.lastPosition, step: this.lastStep };
  }

  /** Begins the ring after this position: a snapshot stands for all before. */
  startAfter(position: number): void {
    this.rejected?.startAfter(position);
    this.firstChunk += this.chunks.length + 1; // This makes earlier cursors void.
    this.chunks.length = 0;
    this.gonePosition = this.lastPosition = position;
    this.goneStep = this.lastStep = STEP_MAX;
    this.notify();
  }

  withhold(): void {
    this.isWithheld = true;
  }

  release(): void {
    this.isWithheld = false;
    this.notify();
  }

  /** Calls back once, within the next `append`, `startAfter` or `release`. @returns a function that cancels the call */
  onceChanged(listener: () => void): () => void {
    this.waiting.add(listener);
    return () => void this.waiting.delete(listener);
  }

  private notify(): void {
    if (this.waiting.size === 0) return;
    const listeners = [...this.waiting];
    this.waiting.clear();
    for (const listener of listeners) listener();
  }

  /** Appends the events and the rejected commands of a batch. */
  appendBatch({ events, rejected, position, clusterTimeUs }: Outputs): void {
    this.rejected?.append(rejected, position, clusterTimeUs);
    this.append(events, position, clusterTimeUs);
  }

  /**
   * Appends a batch's event records. Hot path: one copy per batch.
   *
   * @param records records of positions after the last `throughPosition`
   * @param throughPosition last position of the batch: the stream has no event up to it that is not here
   * @param timeUs cluster time of the batch
   */
  append(records: EventRecords, throughPosition: number, timeUs: number = 0): void {
    assert(throughPosition >= this.lastPosition);
    const { bytes, view, end: length, schemas } = records;
    let from = 0;
    while (from < length) {
      const chunk = this.chunkWithRoom(recordLength(view, from));
      const room = chunk.bytes.byteLength - chunk.used;
      let to = length;
      let last = from;
      if (length - from > room) {
        to = from;
        for (let next = to; next - from <= room; next += recordLength(view, next)) {
          last = to;
          to = next;
        }
      }
      chunk.bytes.set(bytes.subarray(from, to), chunk.used);
      chunk.used += to - from;
      chunk.schemas |= schemas;
      chunk.times.push(throughPosition, timeUs);
      chunk.lastPosition = to === length ? throughPosition : recordPosition(view, last);
      chunk.lastStep = to === length ? STEP_MAX : recordStep(view, last);
      from = to;
    }
    this.lastPosition = throughPosition;
    this.lastStep = STEP_MAX;
    this.notify();
  }

  /** @returns a cursor to the first event after `eventCursor`; `undefined` when events between are gone */
  cursorAfter(eventCursor: EventCursor): RingCursor | undefined {
    if (compareCursorParts(eventCursor.position, eventCursor.step, this.gonePosition, this.goneStep) < 0) {
      return undefined;
    }
    for (let at = 0; at < this.chunks.length; at++) {
      const chunk = this.chunks[at];
      if (
        compareCursorParts(chunk.lastPosition, chunk.lastStep, eventCursor.position, eventCursor.step) <= 0
      ) {
        continue;
      }
      let offset = 0;
      while (
        offset < chunk.used && // The chunk's last cursor may be behind its last event.
        compareCursorParts(
          recordPosition(chunk.view, offset),
          recordStep(chunk.view, offset),
          eventCursor.position,
          eventCursor.step,
        ) <= 0
      ) {
        offset += recordLength(chunk.view, offset);
      }
      return { chunk: this.firstChunk + at, offset };
    }
    return this.endCursor();
  }

  endCursor(): RingCursor {
    const last = this.chunks.at(-1);
    if (last === undefined) return { chunk: this.firstChunk, offset: 0 };
    return { chunk: this.firstChunk + this.chunks.length - 1, offset: last.used };
  }

  /** True if the event at the cursor is gone. */
  isGone(cursor: RingCursor): boolean {
    return cursor.chunk < this.firstChunk;
  }

  hasMore(cursor: RingCursor): boolean {
    const last = this.firstChunk + this.chunks.length - 1;
    if (cursor.chunk < last) return true;
    return this.chunks.length > 0 && cursor.offset < this.chunks[this.chunks.length - 1].used;
  }

  /**
   * Moves the cursor past stretches that have no event of a contract, without a look at their records.
   *
   * @returns the number of bytes passed
   */
  pass(cursor: RingCursor, schemaId: number): number {
    assert(!this.isGone(cursor));
    let passed = 0;
    for (;;) {
      const chunk = this.chunks[cursor.chunk - this.firstChunk];
      if (chunk === undefined || (chunk.schemas & (1 << schemaId)) !== 0) return passed;
      passed += chunk.used - cursor.offset;
      cursor.offset = chunk.used;
      if (cursor.chunk + 1 === this.firstChunk + this.chunks.length) return passed;
      cursor.chunk++;
      cursor.offset = 0;
    }
  }

  /**
   * Returns the next whole records and moves the cursor behind them.
   *
   * @param bytesMax most bytes; at least one record is read, however long
   * @returns `undefined` when there are none; valid until the next append
   */
  read(cursor: RingCursor, bytesMax: number): Uint8Array | undefined {
    assert(!this.isGone(cursor));
    let chunk = this.chunks[cursor.chunk - this.firstChunk];
    if (chunk === undefined) return undefined;
    if (cursor.offset === chunk.used) {
      const next = this.chunks[cursor.chunk + 1 - this.firstChunk];
      if (next === undefined) return undefined;
      cursor.chunk++;
      cursor.offset = 0;
      chunk = next;
    }
    const from = cursor.offset;
    let to = chunk.used;
    if (to - from > bytesMax) {
      to = from + recordLength(chunk.view, from);
      for (let next = to; next - from <= bytesMax; next += recordLength(chunk.view, next)) to = next;
    }
    cursor.offset = to;
    return chunk.bytes.subarray(from, to);
  }

  /** Returns the times of the events that `read` returned last: those of their chunk. */
  timesOf(cursor: RingCursor): readonly number[] {
    return this.chunks[cursor.chunk - this.firstChunk]?.times ?? [];
  }

  /** Finds the batch of an event that `read` returned last. */
  batchOf(cursor: RingCursor, position: number): { readonly lastPosition: number; readonly timeUs: number } {
    const times = this.timesOf(cursor);
    let [from, to] = [0, times.length / 2 - 1];
    while (from < to) {
      const middle = (from + to) >> 1;
      if (times[2 * middle] < position) from = middle + 1;
      else to = middle;
    }
    assert(times[2 * from] >= position);
    return { lastPosition: times[2 * from], timeUs: times[2 * from + 1] };
  }

  /** True if the command at this position has an event of the contract after the cursor. @param schemaId 0 for any */
  continues(cursor: RingCursor, position: number, schemaId: number): boolean {
    let { offset } = cursor;
    for (let at = cursor.chunk - this.firstChunk; at < this.chunks.length; at++, offset = 0) {
      const { view, used } = this.chunks[at];
      for (; offset < used; offset += recordLength(view, offset)) {
        if (recordPosition(view, offset) !== position) return false;
        if (schemaId === 0 || recordSchemaId(view, offset) === schemaId) return true;
      }
    }
    return false;
  }

  private chunkWithRoom(bytes: number): Chunk {
    const last = this.chunks.at(-1);
    if (last !== undefined && last.used + bytes <= last.bytes.byteLength) return last;
    let memory: Uint8Array | undefined;
    while (this.chunks.length >= this.chunksMax) {
      const oldest = this.chunks.shift()!;
      this.firstChunk++;
      this.gonePosition = oldest.lastPosition;
      this.goneStep = oldest.lastStep;
      if (oldest.bytes.byteLength === CHUNK_BYTES) memory = oldest.bytes;
    }
    const chunkBytes = bytes > CHUNK_BYTES ? new Uint8Array(bytes) : (memory ?? new Uint8Array(CHUNK_BYTES));
    const chunk: Chunk = {
      bytes: chunkBytes,
      view: new DataView(chunkBytes.buffer),
      used: 0,
      lastPosition: 0,
      lastStep: 0,
      schemas: 0,
      times: [],
    };
    this.chunks.push(chunk);
    return chunk;
  }
}
