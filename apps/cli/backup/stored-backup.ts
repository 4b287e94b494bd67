import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  type BackupOwner,
  type BackupSetup,
  decodeRecord,
  getRequired,
  OWNER,
  readRecord,
  SETUP,
} from "@lockstep/cluster/backup/backup-records";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { PARTITIONS_MAX } from "@lockstep/domain/partitions/partition-numbers";
import type { Application } from "@lockstep/host/application";
import { isUrl, partitionBackup } from "@lockstep/host/features/backup/backup-address";
import { openStore, readBackupKey } from "@lockstep/host/features/backup/open-store";
import { loadApplication } from "@lockstep/host/node/application-folder";

const PARTITIONS = Array.from({ length: PARTITIONS_MAX }, (_, at) => at + 1);

/** The continuous backup of one cluster. */
export interface StoredBackup {
  readonly store: ObjectStore;
  readonly clusterId: number;
  readonly setup: BackupSetup;
  readonly application: Application;
  /** Set if it is one of the partitions at the given URL. */
  readonly partition: number | undefined;
}

/** False for a copy that `backup --into` has made. */
export function isContinuousBackup(url: string): boolean {
  const places = [url, ...PARTITIONS.map((partition) => partitionBackup(url, partition))];
  return isUrl(url) || places.some((place) => existsSync(join(place, OWNER)));
}

/** Opens the backup at a URL, or those of all partitions there. @throws CodedError NO_BACKUP, BACKUP_KEY or BACKUP_STORE */
export async function openBackups(url: string, keyFile: string | undefined): Promise<StoredBackup[]> {
  const key = readBackupKey(keyFile, "read");
  const open = async (partition?: number): Promise<StoredBackup[]> => {
    const store = await openStore({
      url: partition === undefined ? url : partitionBackup(url, partition),
      key,
    });
    const owner = await readRecord<BackupOwner>(store, OWNER);
    if (owner === undefined) return [];
    const setup = decodeRecord(await getRequired(store, SETUP)) as BackupSetup;
    return [
      {
        store,
        clusterId: owner.clusterId,
        setup,
        application: await loadApplication(setup.application),
        partition,
      },
    ];
  };
  const whole = await open();
  const found = whole.length > 0 ? whole : (await Promise.all(PARTITIONS.map(open))).flat();
  if (found.length > 0) return found;
  throw new CodedError(
    "NO_BACKUP",
    `there is no continuous backup at ${url}: use the value of the nodes' --backup`,
  );
}
