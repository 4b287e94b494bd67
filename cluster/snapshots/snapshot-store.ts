import type { ValueOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { snapshotHead } from "./snapshot-format.ts";
import type { KnownConfiguration } from "../members/membership.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";

/**
 * The snapshots of one node: a port. Implementations: files (what ships), memory (tests, simulator). One
 * test-suite runs against both.
 *
 * A snapshot is verified, and listed, when it is durable and another thread has loaded it into new services
 * with the recorded state hash. The last two are kept.
 *
 * At most one is in progress, taken or received. It ends with one call of the listener.
 */
export interface SnapshotStore {
  /** Verified snapshots, newest first. */
  readonly list: readonly SnapshotInfo[];
  /** True while a snapshot is being written, received or verified: `take` and `receive` have to wait. */
  readonly isBusy: boolean;
  /**
   * Index of the oldest snapshot that other members are receiving: it and newer ones are kept, even if there are more
   * than two.
   */
  heldFrom: number;
  /**
   * Returns the position after which a reader of this node, such as its history, would replay the log after a crash. The
   * snapshot from which that replay begins is kept too.
   */
  replayAfter?: () => number;

  /** Returns the path, or another name, of a snapshot for messages. */
  nameOf(snapshot: SnapshotInfo): string;

  /**
   * Reserves memory for a copy of the state in the background, because the state may have grown. Cheap when there is
   * enough.
   */
  prepare(machine: StateMachine): void;

  /**
   * Takes a snapshot of the state at the end of a batch. When it returns, the state may change; the rest
   * happens in the background.
   *
   * @param turn number of members that write theirs first: the rest waits for as long as they need, if they are like
   * this one; default 0
   */
  take(machine: StateMachine, place: SnapshotPlace, turn?: number): void;

  /**
   * Fills a new machine. Synchronous, and slow for a large state: for a start or a rebuild.
   *
   * @throws SnapshotCorruptError when the bytes are damaged: discard that machine, `reject` the snapshot, and
   *   load the older one
   * @throws StateFormatError when it is whole, but belongs to another cluster, or to other services than this node runs
   */
  load(snapshot: SnapshotInfo, machine: StateMachine): void;

  /**
   * Removes a snapshot from the list, because it does not load or is useless. Its file stays for a while, for an
   * examination.
   */
  reject(snapshot: SnapshotInfo): void;

  /**
   * Reads a piece of a snapshot for another node.
   *
   * @returns at most `bytesMax`; `undefined` when the snapshot no longer exists: offer a newer one
   */
  read(snapshot: SnapshotInfo, offset: number, bytesMax: number): Uint8Array | undefined;

  /**
   * Begins to receive a snapshot that another node offers, or continues a transfer of the same one (by
   * index and checksum, from any member: its bytes are the same on all nodes).
   *
   * @returns the offset of the next piece
   */
  receive(offered: OfferedSnapshot): number;

  /** Takes the next piece. After the last one the snapshot is verified, and the listener gets the outcome. */
  receivePiece(offset: number, bytes: Uint8Array): void;

  /** Cancels the transfer in progress, if there is one, so that another snapshot can be taken or received. */
  stopReceiving(): void;

  /** Closes the store without waiting: a snapshot in progress is dropped. */
  close(): Promise<void>;
}

/** Functions that a start, or a tool, needs. */
export type LoadableSnapshots = Pick<SnapshotStore, "list" | "nameOf" | "load" | "reject">;

/** Place of a snapshot in the log, as far as the machine does not know it. */
export interface SnapshotPlace {
  /** Term of the last applied batch, and its hash below. */
  readonly term: number;
  readonly hash: number;
  /** Members at that batch. */
  readonly membership: KnownConfiguration;
}

/** Description of a snapshot, available without loading it. Equal on all nodes, except for `createdMs`. */
export interface SnapshotInfo
  extends SnapshotPlace, Readonly<Omit<ValueOf<typeof snapshotHead>, "sections">> {
  /** Checksum of its head, which has the checksums of all sections; it identifies the content. */
  readonly checksum: number;
  /** Wall clock of the node at the snapshot's creation, for display. */
  readonly createdMs: number;
}

/** Description of a snapshot on another node. */
export type OfferedSnapshot = Pick<
  SnapshotInfo,
  "index" | "term" | "hash" | "position" | "bytes" | "checksum"
>;

/** Costs of a snapshot for this node. */
export interface SnapshotCost {
  /** Longest time for which the apply thread paused for the copy; 0 for a received snapshot. */
  readonly pauseUs: number;
  /** Part of `pauseUs` for services without arrays to copy, by name: only those that took a while. */
  readonly writtenUs: Readonly<Record<string, number>>;
  /** Time from the copy until the verification. */
  readonly seconds: number;
}

/** Called on the event loop, never from within a call of the store. */
export interface SnapshotListener {
  /** Called when a snapshot was verified; it is the first of the list, unless it is older than another one. */
  onSnapshot(snapshot: SnapshotInfo, cost: SnapshotCost): void;
  /**
   * Called when the snapshot failed and was removed. The node continues with its other snapshots: no member relied on
   * the new one.
   */
  onSnapshotFailed(error: Error): void;
}

/** Number of snapshots to keep. */
const KEPT = 2;

/** True if both have the same bytes, on any node. */
export function isSameSnapshot(one: OfferedSnapshot, other: OfferedSnapshot): boolean {
  return one.index === other.index && one.checksum === other.checksum && one.bytes === other.bytes;
}

/**
 * Returns the newest snapshot of each index, newest first, up to the number to keep, those that other members are
 * receiving, and the one for a replay: the oldest, if none is old enough.
 */
export function keptOf(
  snapshots: readonly SnapshotInfo[],
  heldFrom: number,
  replayAfter: number = Infinity,
): readonly SnapshotInfo[] {
  const byIndex = new Map(snapshots.toReversed().map((one) => [one.index, one]));
  const sorted = [...byIndex.values()].sort((a, b) => b.index - a.index);
  const forReplay = sorted.find(({ position }) => position <= replayAfter) ?? sorted.at(-1);
  return sorted.filter((one, at) => at < KEPT || one.index >= heldFrom || one === forReplay);
}

/** Returns the last index of the log that no kept snapshot needs; 0 if all of it is needed. */
export function lastUnneededIndex(store: Pick<SnapshotStore, "list" | "heldFrom" | "replayAfter">): number {
  const replayAfter = store.replayAfter?.() ?? Infinity;
  const forReplay = store.list.find(({ position }) => position <= replayAfter);
  return Math.min(store.list[KEPT - 1]?.index ?? 0, store.heldFrom, forReplay?.index ?? 0);
}
