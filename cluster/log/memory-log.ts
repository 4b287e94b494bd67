import { assert } from "../assert.ts";
import { Batch } from "./batches/batch.ts";
import {
  type DiskIdentity,
  type HardState,
  type LogListener,
  type LogPoint,
  type LogStore,
  NO_IDENTITY,
  NO_POINT,
} from "./log-store.ts";
import { type LogState, StoredLog } from "./stored-log.ts";
import { TermRuns } from "./batches/term-runs.ts";

/**
 * Disk that outlives a MemoryLog: open another one on it after `crash()` or `close()`, as a process starts again on its
 * directory.
 */
export class MemoryLogDisk implements LogState {
  /** Point before the first batch. */
  base: LogPoint = { ...NO_POINT };
  /** Durable batches from base.index + 1 on. */
  batches: Uint8Array[] = [];
  hardState: HardState = { term: 0, vote: 0 };
  highWater: LogPoint = { ...NO_POINT };
  identity: DiskIdentity = NO_IDENTITY;
  peersAcknowledged: ReadonlyMap<number, number> = new Map();

  saveHardState(state: HardState): void {
    assert(state.term >= this.hardState.term);
    this.hardState = { ...state };
  }

  saveIdentity(identity: DiskIdentity): void {
    this.identity = { ...identity };
  }
}

interface MemoryLogOptions {
  disk: MemoryLogDisk;
  clusterId: number;
  listener: LogListener;
  /** "manual": a test calls `complete()`. "automatic": completes in a microtask after the append. */
  completion: "manual" | "automatic";
}

interface Write {
  /** Index of the first batch that it replaces: the last + 1 for an append. */
  index: number;
  /** Batches as appended, and copies of them: the caller must not change them before completion. */
  given: readonly Uint8Array[];
  copies: readonly Uint8Array[];
}

/** Log in memory that becomes durable on request, and loses the rest in a crash. */
export class MemoryLog extends StoredLog implements LogStore {
  private readonly disk: MemoryLogDisk;
  private readonly listener: LogListener;
  private readonly automatic: boolean;
  private readonly batch = new Batch();
  private terms: TermRuns;
  /** All appended batches, durable or not, from disk.base.index + 1 on. */
  private readonly batches: Uint8Array[];
  private writes: Write[] = [];
  private scheduled = false;
  pendingBytes = 0;
  private durable: number;

  constructor(options: MemoryLogOptions) {
    super(options.clusterId, options.disk);
    this.disk = options.disk;
    this.listener = options.listener;
    this.automatic = options.completion === "automatic";
    this.terms = new TermRuns(this.disk.base.index, this.disk.base.term);
    this.batches = [...this.disk.batches];
    this.batches.forEach((bytes, at) => this.terms.append(this.firstIndex + at, this.batch.wrap(bytes).term));
    this.durable = this.lastIndex;
  }

  get firstIndex(): number {
    return this.disk.base.index + 1;
  }
  get lastIndex(): number {
    return this.disk.base.index + this.batches.length;
  }
  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }
  get lastHash(): number {
    return this.hashAt(this.lastIndex);
  }
  get durableIndex(): number {
    return this.durable;
  }

  append(bytes: Uint8Array): void {
    this.enqueue(this.lastIndex + 1, [bytes]);
  }

  truncateAndAppend(batches: readonly Uint8Array[]): void {
    const first = this.batch.wrap(batches[0]);
    this.assertReplaces(first);
    const index = first.index;
    if (this.disk.highWater.index >= index) this.disk.highWater = this.pointAt(index - 1);
    this.batches.length = index - this.firstIndex;
    this.terms.truncate(index);
    this.durable = Math.min(this.durable, index - 1);
    this.enqueue(index, batches);
  }

  acknowledge(index: number): void {
    assert(!this.stopped);
    assert(index <= this.durable);
    if (index > this.disk.highWater.index) this.disk.highWater = this.pointAt(index);
  }

  termAt(index: number): number {
    return this.terms.at(index);
  }

  hashAt(index: number): number {
    if (index === this.disk.base.index) return this.disk.base.hash;
    assert(index >= this.firstIndex && index <= this.lastIndex);
    return new Batch(this.batches[index - this.firstIndex]).hash;
  }

  trimBefore(index: number): number {
    const base = Math.min(index - 1, this.durable);
    if (base <= this.disk.base.index) return this.firstIndex;
    const point = this.pointAt(base);
    const count = base - this.disk.base.index;
    this.disk.batches.splice(0, count);
    this.batches.splice(0, count);
    this.terms.trim(base);
    this.disk.base = point;
    if (this.disk.highWater.index < base) this.disk.highWater = { ...point };
    return this.firstIndex;
  }

  restartBehind(point: LogPoint): void {
    this.assertAhead(point);
    this.writes = [];
    this.pendingBytes = 0;
    this.batches.length = 0;
    this.terms = new TermRuns(point.index, point.term);
    this.durable = point.index;
    this.disk.batches.length = 0;
    this.disk.base = { ...point };
    this.disk.highWater = { ...point };
  }

  close(): Promise<void> {
    if (!this.stopped) this.complete();
    this.stopped = true;
    return Promise.resolve();
  }

  /** Number of writes that wait for completion: one per call of append or truncateAndAppend. */
  get pendingWrites(): number {
    return this.writes.length;
  }

  /** Makes the oldest `count` writes durable, as one group commit, and reports it. */
  complete(count: number = this.writes.length): void {
    if (this.stopped || count === 0) return;
    for (const write of this.writes.splice(0, count)) {
      write.copies.forEach((copy, at) => {
        assert(Buffer.compare(copy, write.given[at]) === 0); // If they differ, the owner of the buffer recycled it too early.
        this.pendingBytes -= copy.byteLength;
      });
      this.disk.batches.length = write.index - this.firstIndex;
      this.disk.batches.push(...write.copies);
    }
    // Batches that were replaced since are durable too, but no longer a part of the log.
    const replaced = this.writes.reduce((least, write) => Math.min(least, write.index), Infinity);
    const durable = Math.min(this.disk.base.index + this.disk.batches.length, replaced - 1);
    if (durable <= this.durable) return;
    this.durable = durable;
    this.listener.onDurable(durable, this.termAt(durable));
  }

  /**
   * Leaves only the first `count` batches of the oldest write on the disk, and nothing after them, for a crash that
   * follows.
   */
  tear(count: number): void {
    const write = this.writes.shift();
    if (write === undefined || count === 0) return;
    this.disk.batches.length = write.index - this.firstIndex;
    this.disk.batches.push(...write.copies.slice(0, count));
  }

  /** Number of batches in the oldest write. */
  get pendingBatches(): number {
    return this.writes[0]?.copies.length ?? 0;
  }

  /** Ends the process: incomplete writes are gone, and no callback comes any more. */
  crash(): void {
    this.stopped = true;
    this.writes = [];
  }

  /** Fails the disk, as an EIO would: the pending writes are lost. */
  fail(error: Error): void {
    this.crash();
    this.listener.onFatal(error);
  }

  private enqueue(index: number, batches: readonly Uint8Array[]): void {
    assert(!this.stopped);
    const copies = batches.map((bytes) => new Uint8Array(bytes));
    for (const copy of copies) {
      const batch = this.batch.wrap(copy);
      this.assertNext(batch);
      this.terms.append(batch.index, batch.term);
      this.batches.push(copy);
      this.pendingBytes += copy.byteLength;
    }
    this.writes.push({ index, given: batches, copies });
    if (!this.automatic || this.scheduled) return;
    this.scheduled = true;
    queueMicrotask(() => {
      this.scheduled = false;
      this.complete();
    });
  }

  protected bytesAt(index: number): Uint8Array {
    return this.batches[index - this.firstIndex];
  }
}
