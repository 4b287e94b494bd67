import { checkClusterId } from "@lockstep/cluster/backup/backup-claim";
import { type BackupOwner, OWNER, readRecord } from "@lockstep/cluster/backup/backup-records";
import { backupSourceOf } from "@lockstep/cluster/backup/backup-source";
import { DAY_MS } from "@lockstep/cluster/backup/bases";
import { ContinuousBackup } from "@lockstep/cluster/backup/continuous-backup";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import { openSecretBox } from "../../node/files/key-file.ts";
import type { NodeHooks, NodeSetup } from "../../feature.ts";
import { readSharedFiles } from "../../node/files/shared-files.ts";
import { readBackupKey } from "./open-store.ts";
import { ThreadedStore } from "./threaded-store.ts";

const DEFAULT_DAYS = 30;
/** Longest time by which a store that does not answer delays a start. */
const CHECK_MS_MAX = 5_000;
/** Multiple of the disk reserve below which unsent log is dropped: after the archive has gone, and before commands are rejected. */
const RESERVE_MARGIN = 1.25;
/** Less than the node waits for its features. */
const STOP_MS_MAX = 1_800;
const DISK_CHECK_MS = 1_000;

/** Backs the node up under `--backup`. @throws CodedError BACKUP_KEY or BACKUP_TAKEN */
export async function backupHooks(
  { application, options, directory, logger }: NodeSetup,
  url: string,
): Promise<NodeHooks> {
  const store = new ThreadedStore({ url, key: readBackupKey(options.backupKeyFile, "write") });
  await refuseForeignBackup(store, options.cluster).catch((error: unknown) => {
    store.close();
    throw error;
  });
  let backup: ContinuousBackup;
  let diskWatch: NodeJS.Timeout | undefined;
  return {
    onStarted(running, _port, history) {
      openSecretBox(options.data); // A new node would create this secret only with its gateway.
      const commit = running.status().build?.commit ?? "unknown";
      backup = new ContinuousBackup({
        store,
        source: backupSourceOf(running.node, history),
        directory,
        // Read now, when the start has just checked them.
        setup: { application: application.name, commit, files: readSharedFiles(options.data) },
        retentionMs: (options.backupDays ?? DEFAULT_DAYS) * DAY_MS,
        logger,
      });
      running.node.report.backup = () => backup.figures;
      running.node.report.tasks.watch("backup", () => backup.figures.problem);
      diskWatch = keepUnsentLog(running, backup);
      backup.start();
    },
    async stop() {
      clearInterval(diskWatch);
      await within(STOP_MS_MAX, backup.stop());
      store.close(); // Before the node closes its log.
    },
  };
}

/** Stops a start whose options can never work. A store that is down must not keep a node from serving. */
async function refuseForeignBackup(store: ThreadedStore, clusterId: number): Promise<void> {
  // The limit is on the store's answer alone: on a busy machine, loading its client may take as long.
  const owner = store.open().then(() => within(CHECK_MS_MAX, readRecord<BackupOwner>(store, OWNER)));
  const [outcome] = await Promise.allSettled([owner]);
  if (outcome.status === "fulfilled" && outcome.value !== undefined) checkClusterId(outcome.value, clusterId);
  // The first round meets any other error again, and reports it.
  if (outcome.status === "rejected" && (outcome.reason as NodeJS.ErrnoException).code === "BACKUP_KEY") {
    throw outcome.reason;
  }
}

function keepUnsentLog({ node, disk }: RunningNode, backup: ContinuousBackup): NodeJS.Timeout {
  const isDiskLow = (): boolean => disk.freeBytes < RESERVE_MARGIN * disk.reserveBytes;
  node.snapshots?.keepForReplay(() => (isDiskLow() ? Infinity : backup.sentPosition));
  // Otherwise only a snapshot trims the log, and a node that rejects commands takes none.
  return setInterval(() => {
    if (isDiskLow() && node.nodeState.quarantine === undefined) node.snapshotTransfer?.trimLog();
  }, DISK_CHECK_MS).unref();
}

/** @returns undefined if the work takes longer */
function within<Result>(limitMs: number, work: Promise<Result>): Promise<Result | undefined> {
  let timer: NodeJS.Timeout;
  const late = new Promise<undefined>((resolve) => (timer = setTimeout(() => resolve(undefined), limitMs)));
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}
