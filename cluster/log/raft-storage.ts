import { assert } from "../assert.ts";
import { Batch } from "./batches/batch.ts";
import type { BatchBuffer } from "./batches/batch-builder.ts";
import type { BatchVisitor, LogStore } from "./log-store.ts";
import type { Configuration } from "../raft/configuration.ts";
import { limitSize, NO_TERM } from "../raft/storage.ts";
import type { Entry, HardState, Snapshot, Storage } from "../raft/storage.ts";
import { describeSnapshot } from "../snapshots/transfer/snapshot-offer.ts";
import type { SnapshotStore } from "../snapshots/snapshot-store.ts";

/**
 * Log as the Raft core reads it, with the newest entries in memory: entries on their way to the disk, the peers or the
 * apply are never read back.
 */
export class RaftStorage implements Storage {
  private readonly log: LogStore;
  private readonly configuration: Configuration;
  private snapshots: SnapshotStore | undefined;
  private readonly batch = new Batch();
  /** Index of entriesKept[0] and buffersKept[0]. */
  private recentFrom: number;
  private readonly entriesKept: Entry[] = [];
  private readonly buffersKept: (BatchBuffer | undefined)[] = [];
  /** Index up to which the log is durable and the core knows it. */
  private stableIndex: number;

  /** @param configuration configuration in force at the index that the core begins with */
  constructor(log: LogStore, configuration: Configuration, snapshots?: SnapshotStore) {
    this.log = log;
    this.snapshots = snapshots;
    this.configuration = configuration;
    this.stableIndex = log.lastIndex;
    this.recentFrom = log.lastIndex + 1;
  }

  initialState(): { readonly hardState: HardState; readonly configuration: Configuration } {
    const { log } = this;
    const { term, vote } = log.hardState;
    // The mark beside the log lags; the last batch has the commit index that its maker knew.
    let commitIndex = log.highWater.index;
    if (log.lastIndex >= log.firstIndex) {
      log.read(log.lastIndex, 1, (bytes) => {
        commitIndex = Math.max(commitIndex, this.batch.wrap(bytes).highWaterIndex);
      });
    }
    return {
      hardState: { term, vote, commitIndex },
      configuration: this.configuration,
    };
  }

  firstIndex(): number {
    return this.log.firstIndex;
  }

  lastIndex(): number {
    return this.stableIndex;
  }

  term(index: number): number {
    if (index < this.log.firstIndex - 1 || index > this.stableIndex) return NO_TERM;
    return this.log.termAt(index);
  }

  entries(from: number, to: number, sizeBytesMax: number): readonly Entry[] | null {
    if (from < this.log.firstIndex) return null;
    assert(to <= this.stableIndex + 1);
    if (from >= this.recentFrom) {
      const first = from - this.recentFrom;
      return limitSize(this.entriesKept.slice(first, to - this.recentFrom), sizeBytesMax);
    }
    const entries: Entry[] = [];
    const add: BatchVisitor = (bytes, index) => {
      const batch = this.batch.wrap(bytes);
      entries.push({ index, term: batch.term, kind: batch.kind, data: new Uint8Array(bytes) });
    };
    this.log.read(from, sizeBytesMax, add, to - 1);
    return limitSize(entries, sizeBytesMax);
  }

  snapshot(): Snapshot | null {
    const { log, snapshots } = this;
    const newest = snapshots?.list.find(
      ({ index }) => index >= log.firstIndex - 1 && index <= this.stableIndex,
    );
    return newest === undefined ? null : describeSnapshot(newest, log.firstIndex);
  }

  /** Offers no snapshot of this node from here on, because they may be wrong. */
  withholdSnapshots(): void {
    this.snapshots = undefined;
  }

  /** Restarts after a snapshot. The buffers in memory are not used again: they may be on their way to the disk. */
  beginAnew(): void {
    this.entriesKept.length = 0;
    this.buffersKept.length = 0;
    this.stableIndex = this.log.lastIndex;
    this.recentFrom = this.log.lastIndex + 1;
  }

  /**
   * Keeps an entry that was appended to the log, at the end or in place of others.
   *
   * @param buffer buffer in which this node made it
   */
  keep(entry: Entry, buffer: BatchBuffer | undefined): void {
    if (entry.index <= this.stableIndex) this.stableIndex = entry.index - 1;
    if (entry.index < this.recentFrom) {
      this.recentFrom = entry.index;
      this.entriesKept.length = 0;
      this.buffersKept.length = 0;
    }
    const at = entry.index - this.recentFrom;
    assert(at <= this.entriesKept.length);
    this.entriesKept.length = at;
    this.buffersKept.length = at;
    this.entriesKept.push(entry);
    this.buffersKept.push(buffer);
  }

  /** Notes that the log is durable up to here, just before the core learns it. */
  stable(index: number): void {
    if (index > this.stableIndex) this.stableIndex = index;
  }

  /**
   * Returns the buffer in which this node made the batch; `undefined` when another node did, or the buffer was
   * released.
   */
  bufferOf(index: number): BatchBuffer | undefined {
    return this.buffersKept[index - this.recentFrom];
  }

  /** Returns an entry from memory; `undefined` unless it is recent. */
  recent(index: number): Entry | undefined {
    return this.entriesKept[index - this.recentFrom];
  }

  /**
   * Releases entries up to here from memory.
   *
   * @param recycle called with the buffers that this node filled
   * @param recycleForeign called with the bytes that other nodes made
   */
  letGo(
    throughIndex: number,
    recycle: (buffer: BatchBuffer) => void,
    recycleForeign: (data: Uint8Array) => void,
  ): void {
    const count = Math.min(throughIndex, this.stableIndex) - this.recentFrom + 1;
    if (count <= 0) return;
    for (let at = 0; at < count && at < this.buffersKept.length; at++) {
      const buffer = this.buffersKept[at];
      if (buffer !== undefined) recycle(buffer);
      else recycleForeign(this.entriesKept[at].data);
    }
    this.entriesKept.splice(0, count);
    this.buffersKept.splice(0, count);
    this.recentFrom += count;
  }
}
