import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type Download, download, type DownloadOptions } from "@lockstep/cluster/backup/backup-download";
import type { BackupDamagedError } from "@lockstep/cluster/backup/backup-records";
import { fetchKeyrings } from "@lockstep/cluster/backup/keyring-copy";
import { DifferenceError } from "@lockstep/cluster/consistency/replay-comparison";
import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import { keepFilesPrivate } from "@lockstep/cluster/log/disk/private-files";
import { type BackupReport, readBack } from "@lockstep/cluster/maintenance/backup";
import { noteBuild } from "@lockstep/cluster/maintenance/build-notes";
import { ForcedRecovery, type RecoveryReach } from "@lockstep/cluster/maintenance/forced-recovery";
import { keyringFault } from "@lockstep/cluster/personal/stored-keys";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { verifyHistory } from "@lockstep/host/history/rows/verify-history";
import { buildOf } from "@lockstep/host/node/build";
import { checkNoOtherSecrets, writeSharedFiles } from "@lockstep/host/node/files/shared-files";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import { codeFingerprintOf } from "@lockstep/host/node/versions/code-fingerprint";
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
  /** Lines that say which results could not be compared with the cluster's. */
  readonly uncompared: readonly string[];
  readonly books: PartitionBooks | undefined;
}

export interface StoreRestoreOptions extends RecoveryReach {
  /** Default "keep". */
  readonly past?: DownloadOptions["past"];
  /** Called with each damaged object that the restore gets around. */
  readonly onDamage?: (error: BackupDamagedError) => void;
}

/** What a node leaves on an empty disk when it refuses to start beside its backup, and advises a restore. */
const LEFT_BY_REFUSAL = new Set(["backup-volume", "node.log"]);

/** Makes a cluster of each backup, and builds its state as a test. If one fails, no node's directory is left. */
export async function restoreFromStores(
  backups: readonly StoredBackup[],
  into: string,
  options: StoreRestoreOptions = {},
): Promise<StoreRestore[]> {
  const places = backups.map(({ partition }) =>
    partition === undefined ? into : join(into, `partition-${partition}`),
  );
  const present = places.flatMap((place) => nodeDirectoriesIn(place));
  const taken = present.find((directory) =>
    readdirSync(directory).some((name) => !LEFT_BY_REFUSAL.has(name)),
  );
  if (taken !== undefined) {
    throw new CodedError(
      "DIRECTORY_TAKEN",
      `${taken} already exists: choose another directory, or move it away`,
    );
  }
  for (const [at, { setup }] of backups.entries()) checkNoOtherSecrets(places[at], setup.files);
  present.forEach(remove);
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
  { archives = [], target, acceptAnswers, past = "keep", onDamage }: StoreRestoreOptions,
): Promise<StoreRestore> {
  const { store, clusterId, application, setup, partition } = backup;
  const show = progressLines(partition === undefined ? "" : `partition ${partition}: `);
  const faults: string[] = [];
  const source = join(scratch, "node-1");
  writeSharedFiles(scratch, setup.files);
  const noteDamage = (error: BackupDamagedError, consequence: string): void => {
    faults.push(`${error.message}, so ${consequence}`);
    onDamage?.(error);
  };
  const { end, digested, hasHistory, basePosition } = await download({
    store,
    clusterId,
    into: source,
    target,
    past,
    acceptAnswers,
    historyFault,
    onProgress: (what, share) => show(`downloading the ${what}`, share),
    onDamage: noteDamage,
  });
  if (setup.hasHistory === true && !hasHistory) {
    faults.push(
      "the backup lacks the history, which has the statements and receipts: lockstep status says why",
    );
  }
  // The newest keyring, and after the log, so that it has every erasure of that.
  const keyrings = await fetchKeyrings(store, source, (error) => noteDamage(error, "keys may be lost"));
  for (const each of keyrings) each.save();

  show("writing the log and the history");
  // An idle cluster writes nothing, so a time after its last command is no mistake.
  const isAfterEnd =
    archives.length === 0 && target !== undefined && "timeUs" in target && target.timeUs > end.clusterTimeUs;
  const recovery = await ForcedRecovery.open(source, {
    archives,
    target: isAfterEnd ? undefined : target,
    acceptAnswers,
  });
  let cluster: RestoredCluster;
  try {
    cluster = await makeCluster(application, recovery, source, into);
  } finally {
    await recovery.close();
  }

  const { directory, plan } = cluster;
  let state!: StateMachine;
  const report = await readBack(
    directory,
    machinesOf(application, source),
    notice,
    (machine) => (state = machine),
    (machine) => {
      show(
        "replaying the log",
        (machine.appliedPosition - basePosition) / Math.max(1, plan.lastPosition - basePosition),
      );
    },
    digested,
  );
  if (report.difference !== undefined) {
    throw new DifferenceError(
      report.difference,
      `use the code that the cluster ran (commit ${setup.commit}, with any uncommitted changes), or restore different results with --accept-answers`,
    );
  }
  // This build's answers are checked or accepted, so its first start does not count as that of another build.
  const build = { ...buildOf(application), code: codeFingerprintOf(application) };
  noteBuild(directory, {
    ...build,
    isAccepted: acceptAnswers === true,
    afterIndex: plan.lastIndex,
    startedAt: new Date().toISOString(),
  });
  const keyring = keyringFault(directory, state.keys);
  if (keyring !== undefined) faults.push(`${keyring.message} (docs/building/personal-data.md)`);
  const books = partition === undefined ? undefined : await readBooks(partition, state, directory);
  const uncompared = acceptAnswers === true ? [] : uncomparedLines(report, cluster, digested);
  return { ...cluster, backup, report, faults, uncompared, books };
}

function uncomparedLines(
  { unnoted }: BackupReport,
  { comparedFrom = Infinity }: RestoredCluster,
  digested: Download["digested"],
): string[] {
  if (unnoted === undefined || unnoted.first >= comparedFrom) return [];
  const last = Math.min(unnoted.last, comparedFrom - 1);
  const exception =
    digested === undefined || digested.position < unnoted.first
      ? ""
      : `, except for the replies and events up to position ${digested.position}`;
  return [
    `not compared   positions ${unnoted.first} to ${last}${exception}.`,
    "               The backup lacks their digests, so only the cluster's own build is sure to restore what it had stored",
  ];
}

async function historyFault(nodeDirectory: string): Promise<string | undefined> {
  try {
    await verifyHistory(join(nodeDirectory, "history"));
    return undefined;
  } catch (error) {
    if (!(error instanceof HistoryDamagedError)) throw error;
    return error.message;
  }
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });
