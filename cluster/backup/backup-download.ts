import { appendFileSync, mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import type { OutputsDigest } from "../consistency/replay-comparison.ts";
import { NO_IDENTITY } from "../log/log-store.ts";
import { CarriedAnswers } from "../maintenance/carried-answers.ts";
import { NewDataDirectory } from "../maintenance/data-directory.ts";
import type { RestoreTarget } from "../maintenance/restore-point.ts";
import { SnapshotCorruptError } from "../snapshots/snapshot-errors.ts";
import { withSnapshotFile } from "../snapshots/snapshot-file.ts";
import { checkedSlices } from "../snapshots/snapshot-slices.ts";
import { basesFor, compare, readBatches, readLog, readParts } from "./backup-reader.ts";
import { BackupDamagedError } from "./backup-records.ts";
import {
  type Base,
  type BaseManifest,
  type KnownBase,
  listBases,
  manifestName,
  readManifest,
} from "./bases.ts";
import type { ObjectStore } from "./object-store.ts";

export interface DownloadOptions {
  readonly store: ObjectStore;
  readonly clusterId: number;
  /** Directory to create. */
  readonly into: string;
  readonly target: RestoreTarget | undefined;
  /**
   * What to do with the log and the snapshots before the newest base, which the audit trail and the time machine read.
   * "check" reads all of them, and keeps none.
   */
  readonly past: "keep" | "check" | "skip";
  /** True to leave out what was recorded of the results, so that the next build may answer the log anew. */
  readonly acceptAnswers?: boolean | undefined;
  /** Checks the history in a node's directory. @returns its fault */
  readonly historyFault?: (directory: string) => Promise<string | undefined>;
  /** @param share from 0 to 1 */
  readonly onProgress: (what: "snapshot" | "earlier log" | "log", share: number) => void;
  /** Called with damage that the download gets around. */
  readonly onDamage: (error: BackupDamagedError, consequence: string) => void;
}

export interface Download {
  /** True if the directory has a history, or the backup has all log from which to build one. */
  readonly hasHistory: boolean;
  /** Position of the newest snapshot. */
  readonly basePosition: number;
  /** The last batch. It may be a little after the target. */
  readonly end: BaseManifest["point"];
  /** The last digest up to the target that an earlier release has sent in place of notes. */
  readonly digested: (OutputsDigest & { readonly position: number }) | undefined;
}

/**
 * Makes a directory of node 1 without a keyring, from which `ForcedRecovery` makes a cluster. Nothing is written to the store.
 *
 * @throws BackupDamagedError, CodedError RESTORE_SOURCE or RESTORE_TARGET, and the errors of the store and the disk
 */
export async function download(options: DownloadOptions): Promise<Download> {
  const { store, clusterId, into, target, past, onProgress } = options;
  const bases = await basesFor(store, target);
  const directory = await NewDataDirectory.make(into, { clusterId, nodeId: 1 });
  try {
    const base = await fetchAny(options, directory, bases);
    const { point } = base.manifest;
    const answers = options.acceptAnswers === true ? undefined : new CarriedAnswers([], directory.unfinished);
    if (past !== "skip") {
      await fetchEarlierLog(options, directory, answers, bases[0].chainStart, base.index);
      await fetchEarlierBases(options, directory, base);
    }
    const { index, term, hash } = point;
    if (directory.log.lastIndex < index) directory.beginBehind({ index, term, hash });
    let end = point;
    let digested: Download["digested"];
    for await (const chunk of readLog(store, point, target)) {
      for (const { bytes } of chunk.batches) directory.log.append(bytes);
      ({ end } = chunk);
      answers?.addAll(chunk.notes);
      const { outputDigest } = chunk.end;
      if (answers !== undefined && outputDigest !== undefined && compare(end, target) <= 0) {
        digested = { index: end.index, position: end.position, outputDigest };
      }
      onProgress("log", chunk.share);
      await directory.room();
    }
    onProgress("log", 1);
    answers?.finish();
    await directory.finish(end.term, NO_IDENTITY);
    return {
      end,
      digested,
      basePosition: point.position,
      hasHistory: base.hasHistory || bases.some((each) => each.index === 0),
    };
  } catch (error) {
    await directory.abandon();
    throw error;
  }
}

/** Fetches the first base that is intact. If only histories are damaged, the state alone is better than nothing. */
async function fetchAny(
  options: DownloadOptions,
  directory: NewDataDirectory,
  bases: readonly Base[],
): Promise<KnownBase> {
  const states = bases.filter(({ hasHistory }) => hasHistory).map((base) => ({ ...base, hasHistory: false }));
  let damage: unknown;
  for (const base of [...bases, ...states]) {
    try {
      return await fetchBase(options, directory, base);
    } catch (error) {
      if (!(error instanceof BackupDamagedError)) throw error;
      const isLast = base === bases.at(-1);
      if (bases.includes(base)) {
        options.onDamage(
          error,
          isLast ? "no snapshot is complete" : "the restore began at an older snapshot",
        );
      }
      damage ??= error;
    }
  }
  throw damage;
}

/** Writes the snapshot, and with `hasHistory` the other files. @throws BackupDamagedError, and then leaves none */
async function fetchBase(
  { store, historyFault, onProgress }: DownloadOptions,
  directory: NewDataDirectory,
  base: Base,
): Promise<KnownBase> {
  const manifest = await readManifest(store, base);
  const files = manifest.files.slice(0, base.hasHistory ? undefined : 1);
  const totalBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
  let doneBytes = 0;
  try {
    for await (const { path, bytes } of readParts(store, base, { ...manifest, files })) {
      mkdirSync(dirname(directory.pathOf(path)), { recursive: true });
      appendFileSync(directory.pathOf(path), bytes);
      onProgress("snapshot", (doneBytes += bytes.length) / totalBytes);
    }
    // The encryption proves only that these are the bytes that a node has sent.
    const fault =
      (files.length === 0 ? undefined : snapshotFault(directory.pathOf(files[0].path))) ??
      (base.hasHistory ? await historyFault?.(directory.unfinished) : undefined);
    if (fault !== undefined) {
      throw new BackupDamagedError(manifestName(base.id), `has a damaged file (${fault})`);
    }
    return { ...base, manifest };
  } catch (error) {
    for (const { path } of files) rmSync(directory.pathOf(path), { force: true });
    throw error;
  }
}

function snapshotFault(path: string): string | undefined {
  try {
    withSnapshotFile(path, (source) => {
      for (const _ of checkedSlices(source));
    });
    return undefined;
  } catch (error) {
    if (!(error instanceof SnapshotCorruptError)) throw error;
    return error.message;
  }
}

/** A node's log has no gaps, so it begins after the last one. */
async function fetchEarlierLog(
  { store, past, onProgress, onDamage }: DownloadOptions,
  directory: NewDataDirectory,
  answers: CarriedAnswers | undefined,
  afterIndex: number,
  lastIndex: number,
): Promise<void> {
  const gaps: [BackupDamagedError, number][] = [];
  for await (const { batches, notes, share } of readBatches(store, afterIndex, lastIndex, (...gap) =>
    gaps.push(gap),
  )) {
    onProgress("earlier log", share);
    if (past !== "keep") continue;
    const [{ index, term, previousHash }] = batches;
    if (directory.log.lastIndex < index - 1) {
      directory.beginBehind({ index: index - 1, term, hash: previousHash });
    }
    for (const { bytes } of batches) directory.log.append(bytes);
    answers?.addAll(notes);
    await directory.room();
  }
  // Listed only now, because log may have expired meanwhile.
  const oldestIndex = (await listBases(store)).at(-1)?.index ?? 0;
  for (const [error, index] of gaps) {
    if (index > oldestIndex) onDamage(error, "the audit trail and the time machine begin after it");
  }
}

/** Keeps the previous snapshot, as every node does, and the oldest, at which the time machine begins. */
async function fetchEarlierBases(
  options: DownloadOptions,
  directory: NewDataDirectory,
  used: Base,
): Promise<void> {
  const { store, past, onDamage } = options;
  const all = await listBases(store);
  const inLog = all.filter(({ index }) => index < used.index && index >= directory.log.firstIndex - 1);
  const kept = inLog.filter(
    ({ index }, at) => at === 0 || (at === inLog.length - 1 && index < inLog[0].index),
  );
  for (const base of past === "keep" ? kept : all.filter(({ id }) => id !== used.id)) {
    try {
      if (past === "keep") await fetchBase(options, directory, { ...base, hasHistory: false });
      else for await (const _ of readParts(store, base, await readManifest(store, base)));
    } catch (error) {
      if (!(error instanceof BackupDamagedError)) throw error;
      const isExpired = !(await store.has(manifestName(base.id)));
      if (!isExpired) onDamage(error, `the snapshot at position ${base.position} is lost`);
    }
  }
}
