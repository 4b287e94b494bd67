import { join } from "node:path";
import {
  BackupDamagedError,
  type BackupSetup,
  decodeRecord,
  getRequired,
  OWNER,
  readOwner,
  SETUP,
} from "@lockstep/cluster/backup/backup-records";
import { batchesOf, readChunk, readLogEnd } from "@lockstep/cluster/backup/log-chunks";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { PARTITIONS_MAX } from "@lockstep/domain/partitions/partition-numbers";
import type { Application } from "@lockstep/host/application";
import { isUrl, partitionBackup } from "@lockstep/host/features/backup/backup-address";
import { openStore, readBackupKey } from "@lockstep/host/features/backup/open-store";
import { loadApplication } from "@lockstep/host/node/application-folder";
import { isPresent } from "@lockstep/cluster/optional-file";
import { notice } from "./restored-cluster.ts";

const PARTITIONS = Array.from({ length: PARTITIONS_MAX }, (_, at) => at + 1);

/** A store with the continuous backup of one cluster. */
export interface StorePlace {
  readonly store: ObjectStore;
  /** Set if it is one of the partitions at the given URL. */
  readonly partition: number | undefined;
}

export interface StoredBackup extends StorePlace {
  readonly clusterId: number;
  readonly setup: BackupSetup;
  readonly application: Application;
}

/** False for a copy that `backup --into` has made. */
export function isContinuousBackup(url: string): boolean {
  const places = [url, ...PARTITIONS.map((partition) => partitionBackup(url, partition))];
  return isUrl(url) || places.some((place) => [OWNER, SETUP].some((name) => isPresent(join(place, name))));
}

/** Finds the backup at a URL, or those of all partitions there. @throws CodedError NO_BACKUP, BACKUP_KEY or BACKUP_STORE */
export async function findBackups(url: string, keyFile: string | undefined): Promise<StorePlace[]> {
  const key = readBackupKey(keyFile, "read");
  const open = async (partition?: number): Promise<StorePlace[]> => {
    const access = { url: partition === undefined ? url : partitionBackup(url, partition), key };
    const store = await openStore(access, (reason) => notice(`waiting for the store: ${reason}`));
    return (await readOwner(store)) !== undefined || (await store.has(SETUP)) ? [{ store, partition }] : [];
  };
  const whole = await open();
  const found = whole.length > 0 ? whole : (await Promise.all(PARTITIONS.map(open))).flat();
  if (found.length > 0) return found;
  throw new CodedError(
    "NO_BACKUP",
    `there is no continuous backup at ${url}: use the value of the nodes' --backup`,
  );
}

/** @throws BackupDamagedError */
export async function readBackup(place: StorePlace): Promise<StoredBackup> {
  const setup = decodeRecord(await getRequired(place.store, SETUP)) as BackupSetup;
  const clusterId = await clusterIdIn(place.store);
  return { ...place, clusterId, setup, application: await loadApplication(setup.application) };
}

/** Every batch has the id too, so the loss of one small record does not cost the backup. */
async function clusterIdIn(store: ObjectStore): Promise<number> {
  const owner = await readOwner(store);
  if (owner !== undefined) return owner.clusterId;
  const end = await readLogEnd(store);
  if (end === undefined) throw new BackupDamagedError(OWNER, "is missing or damaged");
  const [batch] = batchesOf(await readChunk(store, end.name));
  return batch.clusterId;
}
