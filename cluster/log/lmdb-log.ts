import { assert } from "../assert.ts";
import { soon } from "../soon.ts";
import { Batch } from "./batches/batch.ts";
import type { SegmentArchive } from "./disk/archive.ts";
import type { DirectoryLock } from "./disk/directory-lock.ts";
import { HighWaterMark } from "./high-water-mark.ts";
import { LogWriteError } from "./log-errors.ts";
import type { LogListener, LogPoint, LogStore } from "./log-store.ts";
import type { Recovery } from "./recovery/recovery.ts";
import type { LiveSegment, SegmentList } from "./segment-list.ts";
import {
  SEGMENT_HEADER_KEY,
  SEGMENT_MAP_BYTES,
  appendAtOnce,
  appendRecord,
  encodeSegmentHeader,
  storedBytes,
} from "./segment.ts";
import type { StateFile } from "./disk/state-file.ts";
import { StoredLog } from "./stored-log.ts";
import { removeTail, WriteAheadTail } from "./tail/write-ahead-tail.ts";
import { TermRuns } from "./batches/term-runs.ts";

export interface SegmentLimits {
  /** Size at which a segment is full: a batch that would exceed it begins a new one. */
  segmentBytesMax: number;
  segmentBatchesMax: number;
}

/** Hashes kept in memory, a power of two: all that followers in step ask for. */
const HASHES = 8_192;

/** Longest time for which a batch is only in the tail, unless the disk is slow. */
const CHECKPOINT_MS = 1_000;

/** Batch that is not in its segment yet. */
interface Pending {
  bytes: Uint8Array;
  readonly index: number;
  readonly live: LiveSegment;
  /** Share of the log's `pendingBytes`: 0 when it is durable, or replaced. */
  pendingBytes: number;
}

/**
 * Log in LMDB segments. One write is in flight at a time for batches that are not durable, and the next one has
 * everything appended meanwhile: a frame of the write-ahead tail if that is little, else a transaction. Batches in the
 * tail reach their segment with the next transaction, or in a checkpoint beside the tail's writes.
 *
 * A segment's first batch always goes through LMDB, after all earlier ones. So the tail only ever continues the newest
 * segment, and segment.ts still explains how a suffix is replaced.
 */
export class LmdbLog extends StoredLog implements LogStore {
  declare protected readonly state: StateFile;
  private readonly listener: LogListener;
  private readonly lock: DirectoryLock;
  private readonly segments: SegmentList;
  private readonly mark: HighWaterMark;

  private readonly last: LogPoint;
  private terms: TermRuns;
  private readonly hashes = new Uint32Array(HASHES);
  /** First index whose hash is in memory. */
  private hashesFrom: number;

  /** Segment that takes no more batches, although it is not full. */
  private endedSegment: LiveSegment | undefined;

  /** Batches appended, and not yet in a transaction. */
  private queue: Pending[] = [];
  private inFlight: Pending[] = [];
  /** First index in flight whose batch was replaced meanwhile. */
  private inFlightVoidFrom = Infinity;
  /** Puts of the transaction in flight that have not completed. */
  private unanswered = 0;
  private flushScheduled = false;
  /** Index up to which the segments have the log; the tail has the rest up to durableIndex. */
  private storedIndex: number;
  /** Batches after storedIndex, in order. */
  private readonly unstored: Pending[] = [];

  private tail: WriteAheadTail | undefined;
  private tailCreated: Promise<void> | undefined;
  /** Last batch of the tail's write in flight that has not been replaced. */
  private tailWriteIndex = 0;
  private checkpointTimer: NodeJS.Timeout | undefined;
  private isCheckpointDue = false;
  private readonly notice: ((message: string) => void) | undefined;

  private reported = false;
  private closed: Promise<void> | undefined;
  private whenIdle: (() => void)[] = [];
  private readonly batch = new Batch();

  durableIndex: number;
  pendingBytes = 0;
  /**
   * Number of batches that other members supplied when the log was opened, because they were invalid or missing here.
   */
  readonly repairedBatches: number;

  constructor(
    parts: {
      recovery: Recovery;
      segments: SegmentList;
      state: StateFile;
      lock: DirectoryLock;
      listener: LogListener;
      notice?: ((message: string) => void) | undefined;
      repairedBatches?: number;
    },
    private readonly limits: SegmentLimits,
  ) {
    const { recovery, state } = parts;
    super(state.state.clusterId, state);
    // Branch pages, copies of them and the last batch need room in the map too.
    assert(limits.segmentBytesMax <= SEGMENT_MAP_BYTES / 2);
    this.listener = parts.listener;
    this.repairedBatches = parts.repairedBatches ?? 0;
    this.notice = parts.notice;
    this.lock = parts.lock;
    this.segments = parts.segments;
    this.last = { ...recovery.last };
    this.terms = new TermRuns(this.base.index, this.base.term, recovery);
    this.hashesFrom = this.last.index + 1;
    this.durableIndex = this.storedIndex = this.last.index;
    this.state.onFatal = this.onFatal;
    this.mark = new HighWaterMark(this.state, (index) => this.pointAt(index), this.segments);
  }

  private get base(): LogPoint {
    return this.state.state.base;
  }
  /** Archive that takes the trimmed segments. */
  get archive(): SegmentArchive {
    return this.segments.archive;
  }
  get firstIndex(): number {
    return this.base.index + 1;
  }
  get lastIndex(): number {
    return this.last.index;
  }
  get lastTerm(): number {
    return this.last.term;
  }
  get lastHash(): number {
    return this.last.hash;
  }
  append(bytes: Uint8Array): void {
    const { batch, last } = this;
    this.assertNext(batch.wrap(bytes));
    const { index, term, hash } = batch;
    assert(!(bytes.buffer instanceof SharedArrayBuffer)); // LMDB would store foreign memory, or crash.
    const live = this.segmentFor(storedBytes(bytes.byteLength));
    this.terms.append(index, term);
    this.hashes[index & (HASHES - 1)] = hash;
    this.hashesFrom = Math.max(this.hashesFrom, index - HASHES + 1);
    last.index = index;
    last.term = term;
    last.hash = hash;
    live.lastIndex = index;
    live.writes++;
    const pending = { bytes, index, live, pendingBytes: bytes.byteLength };
    this.queue.push(pending);
    this.unstored.push(pending);
    this.pendingBytes += bytes.byteLength;
    if (this.flushScheduled) return;
    this.flushScheduled = true;
    soon(this.flush); // Delayed, so that all batches of this turn go into one write.
  }

  truncateAndAppend(batches: readonly Uint8Array[]): void {
    const { index } = this.batch.wrap(batches[0]);
    this.assertReplaces(this.batch);
    const previous = this.pointAt(index - 1);
    // The mark first: a crash after this must not find a log that ends below it.
    this.mark.lowerBelow(index);

    this.dropFrom(index);
    this.terms.truncate(index);
    this.hashesFrom = Math.min(this.hashesFrom, index);
    Object.assign(this.last, previous);
    this.segments.truncate(index);
    this.segments.begin(previous); // The header of the new segment marks from where on older batches are void.
    for (const bytes of batches) this.append(bytes);
  }

  acknowledge(index: number): void {
    assert(!this.stopped);
    assert(index <= this.durableIndex);
    this.mark.raise(index);
  }

  termAt(index: number): number {
    return this.terms.at(index);
  }

  hashAt(index: number): number {
    if (index === this.last.index) return this.last.hash;
    if (index === this.base.index) return this.base.hash;
    assert(index > this.base.index && index < this.last.index);
    if (index >= this.hashesFrom) return this.hashes[index & (HASHES - 1)];
    return new Batch(this.bytesAt(index)).hash;
  }

  trimBefore(index: number): number {
    assert(!this.stopped);
    const trimmed = this.segments.trimBefore(Math.min(index, this.storedIndex + 1));
    if (trimmed.length === 0) return this.firstIndex;
    const base = this.segments.base!;
    this.mark.beginBehind(base, this.segments.firstNumber); // Noted before the files are removed, so that a restart does not miss them.
    this.terms.trim(base.index);
    this.segments.setAside(trimmed);
    return this.firstIndex;
  }

  endSegment(index: number): void {
    const { current } = this.segments;
    if (current !== undefined && current.previous.index < index) this.endedSegment = current;
  }

  restartBehind(point: LogPoint): void {
    this.assertAhead(point);
    this.mark.beginBehind({ ...point }, this.segments.upcomingNumber);
    this.dropFrom(0);
    this.durableIndex = this.storedIndex = point.index;
    this.terms = new TermRuns(point.index, point.term);
    this.hashesFrom = point.index + 1;
    Object.assign(this.last, point);
    this.segments.setAside(this.segments.dropAll());
  }

  useTail(): Promise<void> {
    if (this.stopped || this.closed !== undefined) return Promise.resolve();
    return (this.tailCreated ??= this.createTail().catch(this.onFatal));
  }

  close(): Promise<void> {
    this.closed ??= this.finish();
    return this.closed;
  }

  private async finish(): Promise<void> {
    await this.tailCreated;
    while (this.tail?.isWriting === true || (!this.stopped && !this.isAllStored)) {
      this.checkpoint();
      await new Promise<void>((resolve) => this.whenIdle.push(resolve));
    }
    clearTimeout(this.checkpointTimer);
    const isWhole = !this.stopped;
    this.mark.stop(isWhole);
    this.stopped = true;
    this.tail?.close();
    try {
      if (isWhole) await removeTail(this.segments.directory, this.state);
    } finally {
      await this.state.close();
      await this.segments.close();
      await this.lock.release();
    }
  }

  private get isAllStored(): boolean {
    return this.queue.length === 0 && this.inFlight.length === 0;
  }

  private async createTail(): Promise<void> {
    let tail: WriteAheadTail;
    try {
      tail = await WriteAheadTail.create(this.segments.directory);
    } catch (error) {
      this.notice?.(`commits are slower until the next start, without a write-ahead tail: ${String(error)}`);
      return;
    }
    tail.onWritten = this.onTailWritten;
    this.tail = tail;
    if (!this.stopped) this.state.save({ tailId: tail.id });
  }

  /** Forgets the batches from `index` on, wherever they are on their way. */
  private dropFrom(index: number): void {
    const kept = this.queue.filter((pending) => pending.index < index);
    for (const pending of this.queue.slice(kept.length)) this.release(pending);
    this.queue = kept;
    this.unstored.length = Math.max(0, index - 1 - this.storedIndex);
    this.inFlightVoidFrom = Math.min(this.inFlightVoidFrom, index);
    this.tailWriteIndex = Math.min(this.tailWriteIndex, index - 1);
    this.tail?.freeAll();
    this.durableIndex = Math.min(this.durableIndex, index - 1);
    this.storedIndex = Math.min(this.storedIndex, index - 1);
  }

  /** Reports a write error, once, and accepts nothing any more. */
  fail(error: Error): void {
    this.stopped = true;
    this.mark.stop(false);
    this.wakeClosing();
    if (this.reported) return;
    this.reported = true;
    this.listener.onFatal(error);
  }

  private readonly onFatal = (error: Error): void => this.fail(error);

  private segmentFor(bytes: number): LiveSegment {
    const { limits, segments } = this;
    let live = segments.current;
    if (
      live === undefined ||
      live === this.endedSegment ||
      live.bytes + bytes > limits.segmentBytesMax ||
      live.lastIndex - live.previous.index >= limits.segmentBatchesMax
    ) {
      live = segments.begin({ ...this.last });
      setImmediate(this.prepareNext);
    }
    live.bytes += bytes;
    return live;
  }

  private readonly prepareNext = (): void => {
    if (this.stopped) return;
    try {
      this.segments.prepareNext();
    } catch (error) {
      this.fail(error as Error);
    }
  };

  /** Begins the writes that are due. Hot path. */
  private readonly flush = (): void => {
    this.flushScheduled = false;
    const { queue, tail } = this;
    if (this.stopped || queue.length === 0) return;
    // Negative while a transaction has batches that are not durable.
    const durableCount = this.durableIndex + 1 - queue[0].index;
    if (durableCount >= 0 && durableCount < queue.length && tail?.isWriting !== true) {
      if (!this.writeTail(durableCount)) return this.commit(queue.length);
    }
    if (durableCount <= 0) return;
    if (this.isCheckpointDue || tail?.needsRoom(this.storedIndex) === true) this.commit(durableCount);
    else this.checkpointTimer ??= setTimeout(this.checkpoint, CHECKPOINT_MS).unref();
  };

  private readonly checkpoint = (): void => {
    this.isCheckpointDue = true;
    this.flush();
  };

  /** Begins to write the queue from `from` on to the tail. @returns false if the batches have to go through LMDB */
  private writeTail(from: number): boolean {
    const { queue, tail } = this;
    const { live } = queue[from];
    if (tail === undefined || live !== this.segments.current || !live.headerWritten) return false;
    if (!tail.write(queue, from, live.number, this.storedIndex)) return false;
    this.tailWriteIndex = this.last.index;
    return true;
  }

  private readonly onTailWritten = (error: Error | undefined): void => {
    if (error !== undefined) return this.fail(error);
    if (!this.stopped) this.onWritten(this.tailWriteIndex);
    this.wakeClosing();
  };

  /** Begins a transaction with so many queued batches, or those of the first one's segment, unless one is in flight. */
  private commit(count: number): void {
    if (this.inFlight.length > 0) return;
    const { live } = this.queue[0];
    const end = this.queue.findIndex((pending, at) => at === count || pending.live !== live);
    this.inFlight = this.queue.splice(0, end === -1 ? this.queue.length : end);
    this.inFlightVoidFrom = Infinity;
    clearTimeout(this.checkpointTimer);
    this.checkpointTimer = undefined;
    this.isCheckpointDue = false;
    appendAtOnce(live.segment!, () => this.putInFlight(live)).catch(this.onError);
  }

  private putInFlight(live: LiveSegment): void {
    if (!live.headerWritten) {
      live.headerWritten = true;
      const { clusterId, nodeId } = this.state.state;
      const { number, previous } = live;
      this.put(live, SEGMENT_HEADER_KEY, encodeSegmentHeader({ clusterId, nodeId, number, previous }));
    }
    for (const { index, bytes } of this.inFlight) this.put(live, index - live.previous.index, bytes);
  }

  private put(live: LiveSegment, key: number, bytes: Uint8Array): void {
    this.unanswered++;
    appendRecord(live.segment!, key, bytes).then(this.onPut, this.onError);
  }

  private readonly onPut = (stored: boolean): void => {
    if (this.stopped) return;
    if (!stored) this.onError(new Error("LMDB stored nothing: the key is not above the last one"));
    else if (--this.unanswered === 0) this.onCommitted();
  };

  private readonly onError = (error: Error & { commitError?: Promise<never> }): void => {
    this.stopped = true; // Nothing is acknowledged any more.
    const report = (cause: Error): void =>
      this.fail(new LogWriteError(this.segments.currentPath, cause.message, { cause }));
    // LMDB reports the cause in a second rejection, in the same turn; without a handler that would be an unhandled one.
    error.commitError?.catch(report);
    setImmediate(report, error);
  };

  private onCommitted(): void {
    const committed = this.inFlight;
    const stored = Math.min(committed[committed.length - 1].index, this.inFlightVoidFrom - 1);
    this.inFlight = [];
    for (const pending of committed) this.release(pending);
    if (stored > this.storedIndex) {
      this.unstored.splice(0, stored - this.storedIndex);
      this.storedIndex = stored;
    }
    if (committed[0].live === this.segments.current) this.segments.unlinkVoid().catch(this.onError);
    this.onWritten(stored);
    this.wakeClosing();
  }

  /** Begins the next write, and reports that the log is durable up to `index`, unless that is known. */
  private onWritten(index: number): void {
    const isNews = index > this.durableIndex;
    for (let at = Math.max(0, this.durableIndex - this.storedIndex); at < index - this.storedIndex; at++) {
      this.countAsWritten(this.unstored[at]);
    }
    if (isNews) this.durableIndex = index;
    this.flush();
    if (isNews) this.listener.onDurable(index, this.termAt(index));
  }

  private wakeClosing(): void {
    if (this.whenIdle.length > 0) for (const resolve of this.whenIdle.splice(0)) resolve();
  }

  private release(pending: Pending): void {
    this.countAsWritten(pending);
    pending.live.writes--;
  }

  private countAsWritten(pending: Pending): void {
    this.pendingBytes -= pending.pendingBytes;
    pending.pendingBytes = 0;
  }

  protected bytesAt(index: number): Uint8Array {
    if (index <= this.storedIndex) return this.segments.read(index);
    return this.unstored[index - this.storedIndex - 1].bytes;
  }
}
