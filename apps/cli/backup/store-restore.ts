import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { download } from "@lockstep/cluster/backup/backup-download";
import { keepFilesPrivate } from "@lockstep/cluster/log/disk/private-files";
import { type BackupReport, readBack } from "@lockstep/cluster/maintenance/backup";
import { ForcedRecovery, type RecoveryReach } from "@lockstep/cluster/maintenance/forced-recovery";
import { keyringFault } from "@lockstep/cluster/personal/stored-keys";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { checkNoOtherSecrets, writeSharedFiles } from "@lockstep/host/node/files/shared-files";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import { machinesOf } from "../node-data/application-machine.ts";
import { progressLines } from "../output/progress.ts";
import { makeCluster, notice, type RestoredCluster } from "./restored-cluster.ts";
import type { StoredBackup } from "./stored-backup.ts";
import { type PartitionBooks, readBooks } from "./partition-books.ts";

export interface StoreRestore extends RestoredCluster {
  readonly backup: StoredBackup;
  readonly report: BackupReport;
  /** What is wrong although the cluster could be made. */
  readonly faults: readonly string[];
  readonly books: PartitionBooks | undefined;
}

export interface StoreRestoreOptions extends RecoveryReach {
  /** True to go on although this build answers the log differently. */
  readonly acceptAnswers?: boolean | undefined;
}

/** Makes a cluster of each backup, and builds its state as a test. If one fails, no node's directory is left. */
export async function restoreFromStores(
  backups: readonly StoredBackup[],
  into: string,
  options: StoreRestoreOptions = {},
): Promise<StoreRestore[]> {
  const places = backups.map(({ partition }) =>
    partition === undefined ? into : join(into, `partition-${partition}`),
  );
  const [taken] = places.filter((place) => existsSync(place)).flatMap((place) => nodeDirectoriesIn(place));
  if (taken !== undefined) {
    throw new CodedError(
      "DIRECTORY_TAKEN",
      `${taken} already exists: choose another directory, or move it away`,
    );
  }
  for (const [at, { setup }] of backups.entries()) checkNoOtherSecrets(places[at], setup.files);
  keepFilesPrivate();
  const made: string[] = [];
  const restores: StoreRestore[] = [];
  try {
    for (const [at, backup] of backups.entries()) {
      made.push(mkdirSync(places[at], { recursive: true }) ?? join(places[at], "node-1"));
      const scratch = mkdtempSync(join(places[at], "download-"));
      restores.push(await restoreOne(backup, scratch, places[at], options).finally(() => remove(scratch)));
    }
  } catch (error) {
    made.forEach(remove);
    throw error;
  }
  return restores;
}

async function restoreOne(
  backup: StoredBackup,
  scratch: string,
  into: string,
  { archives = [], target, acceptAnswers }: StoreRestoreOptions,
): Promise<StoreRestore> {
  const { store, clusterId, application, setup, partition } = backup;
  const show = progressLines(partition === undefined ? "" : `partition ${partition}: `);
  const faults: string[] = [];
  const source = join(scratch, "node-1");
  writeSharedFiles(scratch, setup.files);
  const { end, digested } = await download({
    store,
    clusterId,
    into: source,
    target,
    onProgress: (what, share) => show(`downloading the ${what}`, share),
    onDamagedBase: ({ message }) => faults.push(`${message}, so the restore began at an older snapshot`),
  });

  show("writing the log and the history");
  // An idle cluster writes nothing, so a time after its last command is no mistake.
  const isAfterEnd =
    archives.length === 0 && target !== undefined && "timeUs" in target && target.timeUs > end.clusterTimeUs;
  const recovery = await ForcedRecovery.open(source, { archives, target: isAfterEnd ? undefined : target });
  let cluster: RestoredCluster;
  try {
    cluster = await makeCluster(application, recovery, source, into);
  } finally {
    await recovery.close();
  }

  const { directory, plan } = cluster;
  const firstPosition = plan.beginsBehind?.position ?? 0;
  let state!: StateMachine;
  let differs = false;
  const report = await readBack(
    directory,
    machinesOf(application, source),
    notice,
    (machine) => (state = machine),
    (machine) => {
      show(
        "replaying the log",
        (machine.appliedPosition - firstPosition) / Math.max(1, plan.lastPosition - firstPosition),
      );
      if (machine.appliedIndex === digested?.index) {
        differs = machine.outputs.digest !== digested.outputDigest;
      }
    },
  );
  if (state.halt !== undefined) faults.push(`the restored node will halt: ${state.halt.text}`);
  if (differs && acceptAnswers !== true) {
    throw new CodedError(
      "ANSWERS_DIFFER",
      `this build answers the log up to position ${digested!.position} differently than the cluster did: use its build, ${setup.commit}, or restore with --accept-answers`,
    );
  }
  const keyring = keyringFault(directory, state.keys);
  if (keyring !== undefined) faults.push(`${keyring.message} (docs/building/personal-data.md)`);
  const books = partition === undefined ? undefined : await readBooks(partition, state, directory);
  return { ...cluster, backup, report, faults, books };
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });
