import { block, type ValueOf } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";

/**
 * Durable log of one node: a port. Implementations: LMDB segments, and memory for tests and simulator. One test-suite runs
 * against both.
 *
 * Writes are enqueued synchronously and complete by callback: no promise per batch. Appended batches can be read at
 * once; only `onDurable` means that they survive a crash.
 *
 * A LogWriteError thrown by any call is as final as one reported by `onFatal`.
 *
 * Indexes are contiguous from `firstIndex` to `lastIndex`; the hash of each batch is the `previousHash` of the next.
 */
export interface LogStore {
  /** Index of the first stored batch; lastIndex + 1 when there is none. */
  readonly firstIndex: number;
  /** Index of the last appended batch, durable or not; 0 in a log that never held any. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly lastHash: number;
  /** Index up to which everything survives a crash. */
  readonly durableIndex: number;
  /** Bytes appended and not yet durable: for back-pressure. */
  readonly pendingBytes: number;
  readonly hardState: HardState;
  /** Last saved batch that was durable and acknowledged; lags, never leads. */
  readonly highWater: LogPoint;
  readonly identity: DiskIdentity;
  /** Highest committed index that each member was known to hold, by Raft id; lags, never leads. */
  readonly peersAcknowledged: ReadonlyMap<number, number>;

  /**
   * Enqueues one sealed batch, at lastIndex + 1 and chained to the last. Hot path. The buffer belongs to the log until
   * `onDurable` reports this batch, or one appended later.
   */
  append(bytes: Uint8Array): void;

  /**
   * Replaces a conflicting suffix: drops the batches from the first of `batches` on and appends these, atomically. The
   * caller has trimmed the matching prefix: the batch now stored at that index differs, or this throws an
   * AssertionError. First lowers the high-water mark below it, durably.
   */
  truncateAndAppend(batches: readonly Uint8Array[]): void;

  /**
   * Saves term and vote. Durable when it returns: call it before sending messages that depend on them. Costs two device
   * flushes, with the event loop waiting: for elections, not for the hot path.
   */
  saveHardState(state: HardState): void;

  /** Saves the identity. Durable when it returns: call it before sending messages under another incarnation. */
  saveIdentity(identity: DiskIdentity): void;

  /** Replaces the stored acknowledgements of the other members; durable with a later save of the high-water mark. */
  rememberPeers(acknowledged: ReadonlyMap<number, number>): void;

  /**
   * Notes that batches up to `index` are durable here and acknowledged: the high-water mark may rise to it, some
   * milliseconds later and without waiting. Hot path.
   */
  acknowledge(index: number): void;

  /**
   * Visits batches from `fromIndex` on, at least one if there is one, until their sizes exceed `bytesMax`. The bytes
   * are valid during the call only. Synchronous: for replay, and for followers that lag.
   *
   * @param toIndex last batch to visit; by default the log's last
   * @returns the index after the last one visited
   * @throws LogCorruptError when a stored checksum does not match
   */
  read(fromIndex: number, bytesMax: number, visit: BatchVisitor, toIndex?: number): number;

  /**
   * Returns the term of a batch in firstIndex - 1 to lastIndex (that of the batch before the first is stored); cheap.
   */
  termAt(index: number): number;
  /** Returns the hash of a batch in the same range; recent ones from memory, older ones from the disk. */
  hashAt(index: number): number;

  /**
   * Trims whole segments that lie before `index`; a segment that holds it, or later ones, stays. Called with the index
   * that a verified, durable snapshot covers: the high-water mark rises to it.
   *
   * @returns the new firstIndex
   */
  trimBefore(index: number): number;

  /**
   * Makes the next batch begin a new segment, if the present one holds batches up to `index`: they can then be trimmed
   * before it is full. Absent in a log without segments.
   */
  endSegment?(index: number): void;

  /**
   * Drops every batch: the log continues behind `point`, which is that of a verified, durable snapshot and the new
   * high-water mark. Durable when it returns; a crash before leaves the log as it was. Appended batches that were not
   * yet reported durable never will be.
   *
   * @param point point above the high-water mark
   */
  restartBehind(point: LogPoint): void;

  /**
   * Lets the log make small batches durable in a write-ahead tail, as soon as it has created one. From then until
   * `close`, builds that know no tail refuse the directory. Further calls have no effect.
   *
   * @returns a promise that resolves when the tail is created; errors go to the listener
   */
  useTail?(): Promise<void>;

  /** Waits until all appended batches are durable, saves the high-water mark, and unlocks the directory. */
  close(): Promise<void>;
}

/** Raft's persistent state beside the log. */
export interface HardState {
  term: number;
  /** Raft id voted for in this term; 0 without a vote. */
  vote: number;
}

/** Incarnation of this disk (member-id.ts). */
export interface DiskIdentity {
  /** 0 if the disk is empty, or lost its past. */
  readonly incarnation: number;
  /** Members of the cluster at its bootstrap, if this disk was there; empty when it joined later. */
  readonly founders: readonly number[];
}

/** Identifies a batch by index, term and hash. Index 0 is the point before the first batch. */
export type LogPoint = ValueOf<typeof logPoint>;
export const logPoint = block({
  index: u53("of the batch"),
  term: u53("of the batch"),
  hash: u32("of the batch"),
});

/** Called on the event loop, never from within a call of the log. */
export interface LogListener {
  /**
   * Called when a longer prefix became durable, up to this batch. The term distinguishes a batch from one that has
   * replaced it since.
   */
  onDurable(index: number, term: number): void;

  /**
   * Called when a write or a sync failed: the content of the disk is unknown. The process must log this synchronously
   * and end (exit code not 0), without another acknowledgement; the log accepts nothing more.
   */
  onFatal(error: Error): void;
}

export const NO_IDENTITY: DiskIdentity = Object.freeze({ incarnation: 0, founders: [] });

export const NO_POINT: Readonly<LogPoint> = { index: 0, term: 0, hash: 0 };

export type BatchVisitor = (bytes: Uint8Array, index: number) => void;
