import type { NoteSource } from "../consistency/answer-notes.ts";
import { hasArchive } from "../log/disk/archive.ts";
import { LogReader } from "../log/log-reader.ts";
import type { LogStore } from "../log/log-store.ts";
import type { RequiredBatch } from "../node/node-state.ts";
import type { RunningNode } from "../node/start-node.ts";
import type { Keyring } from "../personal/keyring.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import type { ReadableLog } from "./log-chunks.ts";

/** What a continuous backup reads of a running node, between its turns. */
export interface BackupSource {
  readonly clusterId: number;
  readonly log: Pick<LogStore, "firstIndex" | "lastIndex" | "read" | "hashAt" | "termAt">;
  readonly notes: NoteSource;
  readonly snapshots: {
    list(): readonly SnapshotInfo[];
    /** @throws if the snapshot is damaged or gone */
    read(snapshot: SnapshotInfo): Iterable<Uint8Array>;
    /** Begins a snapshot, if the node can. */
    take(): void;
  };
  readonly history: HistorySource | undefined;
  /** Opens the log together with its archive, which is slow; undefined without an archive. */
  openArchive(): Promise<(ReadableLog & { close(): Promise<void> }) | undefined>;
  /** Halts the node while it leads without this batch. */
  require(batch: RequiredBatch | undefined): void;
  /** "unfit" if its state or its secrets may be wrong. */
  role(): "leader" | "follower" | "unfit";
  /** Everything that this node has acknowledged is applied, and everything applied is committed. */
  applied(): { readonly index: number; readonly position: number };
  clusterTimeMs(): number;
  /** Undefined before the first personal data. The stamp changes with each erasure; a damaged keyring is undefined. */
  keys(): { readonly stamp: string; readonly keyring: Keyring | undefined } | undefined;
}

export interface HistorySource {
  /** Returns the position that a copy would reach at least. */
  position(): number;
  /** @throws an error that says why there is no copy now */
  copy(): Promise<{ readonly files: readonly SourceFile[]; close(): void }>;
}

export interface SourceFile {
  /** Path in a node's directory. */
  readonly path: string;
  readonly content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

export function backupSourceOf(
  { node, notes }: Pick<RunningNode, "node" | "notes">,
  directory: string,
  history: HistorySource | undefined,
): BackupSource {
  const { clusterId, log, nodeState, applier, personal } = node;
  return {
    clusterId,
    log,
    notes,
    snapshots: {
      list: () => node.snapshots?.store.list ?? [],
      read: (snapshot) => node.snapshots!.readChecked(snapshot),
      take: () => node.snapshots?.takeNow(),
    },
    openArchive: async () => (hasArchive(directory) ? LogReader.open(directory) : undefined),
    require: (batch) => void (nodeState.required = batch),
    history,
    role: () => (nodeState.isUnfitToLead ? "unfit" : nodeState.isLeader ? "leader" : "follower"),
    applied: () => ({ index: applier.machine.appliedIndex, position: applier.machine.appliedPosition }),
    clusterTimeMs: () => Math.ceil(Math.max(nodeState.clusterTimeUs, applier.machine.clusterTimeUs) / 1_000),
    keys() {
      const { keyringId, count, owners } = applier.machine.keys;
      if (keyringId === 0 || personal === undefined) return undefined;
      const keyring = personal.keeper.keys?.keyring;
      // A halted node destroys keys only when it runs again.
      const stamp = `${keyringId} ${count - owners.size} ${applier.machine.halt === undefined}`;
      return { stamp, keyring: keyring?.damagedPages.size === 0 ? keyring : undefined };
    },
  };
}
