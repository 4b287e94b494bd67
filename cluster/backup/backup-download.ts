import { appendFileSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { NO_IDENTITY } from "../log/log-store.ts";
import { NewDataDirectory } from "../maintenance/data-directory.ts";
import type { RestoreTarget } from "../maintenance/restore-point.ts";
import { basesFor, compare, readLog, readParts } from "./backup-reader.ts";
import { BackupDamagedError } from "./backup-records.ts";
import { type Base, type BaseManifest, readManifest } from "./bases.ts";
import { fetchKeyrings } from "./keyring-copy.ts";
import type { ChunkEnd } from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

export interface DownloadOptions {
  readonly store: ObjectStore;
  readonly clusterId: number;
  /** Directory to create. */
  readonly into: string;
  readonly target: RestoreTarget | undefined;
  /** @param share from 0 to 1 */
  readonly onProgress: (what: "snapshot" | "log", share: number) => void;
  /** Called if a base is damaged, before an older one is tried. */
  readonly onDamagedBase: (error: Error) => void;
}

export interface Download {
  /** The last batch. It may be a little after the target. */
  readonly end: BaseManifest["point"];
  /** The last batch up to the target whose output digest is known. */
  readonly digested: ChunkEnd | undefined;
}

/**
 * Makes the directory that `backUp` would have made of node 1, from which `ForcedRecovery` makes a cluster. The keyring is
 * always the newest. Nothing is written to the store.
 *
 * @throws BackupDamagedError, CodedError RESTORE_SOURCE or RESTORE_TARGET, and the errors of the store and the disk
 */
export async function download(options: DownloadOptions): Promise<Download> {
  const { store, target, onProgress } = options;
  const { directory, point } = await beginWithAny(options, await basesFor(store, target));
  try {
    let end = point;
    let digested: ChunkEnd | undefined;
    for await (const chunk of readLog(store, point, target)) {
      for (const { bytes } of chunk.batches) directory.log.append(bytes);
      ({ end } = chunk);
      if (chunk.end.outputDigest !== undefined && compare(end, target) <= 0) digested = chunk.end;
      onProgress("log", chunk.share);
      await directory.room();
    }
    onProgress("log", 1);
    // After the log, so that it has every erasure of that.
    for (const keyring of await fetchKeyrings(store, directory.unfinished)) keyring.save();
    await directory.finish(end.term, NO_IDENTITY);
    return { end, digested };
  } catch (error) {
    await directory.abandon();
    throw error;
  }
}

async function beginWithAny(
  options: DownloadOptions,
  [base, ...older]: readonly Base[],
): Promise<{ directory: NewDataDirectory; point: BaseManifest["point"] }> {
  const { store, clusterId, into, onProgress } = options;
  const directory = await NewDataDirectory.make(into, { clusterId, nodeId: 1 });
  try {
    const manifest = await readManifest(store, base);
    const totalBytes = manifest.files.reduce((sum, { bytes }) => sum + bytes, 0);
    let doneBytes = 0;
    for await (const { path, bytes } of readParts(store, base, manifest)) {
      mkdirSync(dirname(directory.pathOf(path)), { recursive: true });
      appendFileSync(directory.pathOf(path), bytes);
      onProgress("snapshot", (doneBytes += bytes.length) / totalBytes);
    }
    const { index, term, hash } = manifest.point;
    if (index > 0) directory.beginBehind({ index, term, hash });
    return { directory, point: manifest.point };
  } catch (error) {
    await directory.abandon();
    if (!(error instanceof BackupDamagedError) || older.length === 0) throw error;
    options.onDamagedBase(error);
    return beginWithAny(options, older);
  }
}
