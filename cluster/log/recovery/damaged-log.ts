import { Batch, verifyBatch } from "../batches/batch.ts";
import type { Hole } from "./damage.ts";
import type { DiskIdentity, LogPoint } from "../log-store.ts";

/**
 * Log in which acknowledged batches are missing or invalid: a port. Nothing is appended to it; it is rebuilt, batch by
 * batch and in order, from its own valid batches and those that other members supply, and then opened anew.
 * log-repair.ts asks the others; cluster/README.md explains why this node neither votes nor acknowledges meanwhile.
 */
export interface DamagedLog {
  readonly clusterId: number;
  readonly nodeId: number;
  readonly identity: DiskIdentity;
  /** Batches that it needs next from others; `undefined` while it is busy, and when it is whole. */
  readonly wanted: Wanted | undefined;
  readonly progress: RepairProgress;
  /** Resolves when the log is whole; rejects when the rebuild failed. */
  readonly whole: Promise<void>;
  /** Called when `wanted` has changed, not from within a call. */
  onWanted: () => void;

  /**
   * Takes batches from `wanted.from` on; the bytes belong to the log from here on.
   *
   * @returns false when they are not the wanted ones, or do not follow the present ones: then none is used
   */
  supply(batches: readonly Uint8Array[]): boolean;

  /**
   * Handles the case that no member has the wanted batches: the record that names them may be of another history than
   * the acknowledged one.
   *
   * @returns true if other batches are wanted now; false if no member can repair this log
   */
  disclaim(): boolean;

  /**
   * Visits the valid batches from `from` on, without a gap, until their sizes exceed `bytesMax`. Other members are
   * repaired from them.
   */
  read(from: number, bytesMax: number, visit: (bytes: Uint8Array, index: number) => void): void;
  /** Returns the hash of a valid batch here, or as the batch behind it names it; `undefined` when neither is there. */
  hashAt(index: number): number | undefined;
}

/** Reads the valid batches of a damaged log, wherever they are. */
export abstract class ValidBatches {
  protected abstract readonly acknowledged: Pick<LogPoint, "index" | "hash">;
  /** @returns `undefined` when there is no valid batch at the index */
  protected abstract bytesAt(index: number): Uint8Array | undefined;

  read(from: number, bytesMax: number, visit: (bytes: Uint8Array, index: number) => void): void {
    for (let index = from, size = 0; size < bytesMax; index++) {
      const bytes = this.bytesAt(index);
      if (bytes === undefined) return;
      size += bytes.byteLength;
      visit(bytes, index);
    }
  }

  hashAt(index: number): number | undefined {
    const { acknowledged } = this;
    if (index === acknowledged.index) return acknowledged.hash;
    const bytes = this.bytesAt(index);
    if (bytes !== undefined) return new Batch(bytes).hash;
    const next = this.bytesAt(index + 1);
    return next === undefined ? undefined : new Batch(next).previousHash;
  }
}

/** Missing batches: those from `from` on that lead to the batch at `to` with this hash. */
export interface Wanted {
  readonly from: number;
  readonly to: number;
  readonly hash: number;
  /** File in which they are missing. */
  readonly file: string;
  readonly key: number | undefined;
  /** Position of the first missing command; `undefined` when unknown. */
  readonly position: number | undefined;
  readonly reason: string;
}

export interface RepairProgress {
  /** Number of batches that other members have supplied so far. */
  readonly repairedBatches: number;
  readonly missingBatches: number;
}

/** Checks that batches follow one another, and lead to the hash at the end of the hole. */
export class ChainCheck {
  readonly last: LogPoint;
  private readonly clusterId: number;
  private readonly batch = new Batch();

  constructor(clusterId: number, start: LogPoint) {
    this.clusterId = clusterId;
    this.last = { ...start };
  }

  /** @returns true if it is the next batch; then `last` is its point */
  take(bytes: Uint8Array): boolean {
    const { batch, last } = this;
    if (verifyBatch(bytes) !== "valid") return false;
    batch.wrap(bytes);
    const { index, term, hash } = batch;
    if (batch.clusterId !== this.clusterId || index !== last.index + 1 || term < last.term) return false;
    if (batch.previousHash !== last.hash) return false;
    Object.assign(last, { index, term, hash });
    return true;
  }

  /** @returns the batches that fill the hole further; `undefined` when none do */
  fit(batches: readonly Uint8Array[], hole: Hole): readonly Uint8Array[] | undefined {
    const before = { ...this.last };
    const fitting: Uint8Array[] = [];
    for (const bytes of batches) {
      if (this.last.index === hole.to) break;
      const isNext = this.take(bytes);
      if (!isNext || (this.last.index === hole.to && this.last.hash !== hole.hash)) {
        Object.assign(this.last, before);
        return undefined;
      }
      fitting.push(bytes);
    }
    return fitting;
  }
}
