import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  BackupDamagedError,
  type BackupVerification,
  encodeRecord,
  VERIFIED,
} from "@lockstep/cluster/backup/backup-records";
import { listBases } from "@lockstep/cluster/backup/bases";
import { DifferenceError } from "@lockstep/cluster/consistency/replay-comparison";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { print } from "../output/terminal.ts";
import { notice, stateLines } from "./restored-cluster.ts";
import { faultsOf } from "./store-commands.ts";
import { restoreFromStores, type StoreRestore } from "./store-restore.ts";
import { readBackup, type StorePlace } from "./stored-backup.ts";

/** Bounds the record that every node reads every ten seconds. */
const OBJECTS_MAX = 1_000;

/**
 * Restores each backup into a temporary directory, and notes the outcome in its store. The nodes read it there, and
 * repair what it names.
 *
 * @param readsPast false to read only what the latest state needs
 */
export async function verifyBackups(places: readonly StorePlace[], readsPast: boolean): Promise<void> {
  const results: Result[] = [];
  for (const place of places) results.push(await tryRestore(place, readsPast));
  const restores = results.flatMap(({ restore }) => restore ?? []);
  const faults = faultsOf(restores);
  const error =
    results.find((each) => each.error !== undefined)?.error ??
    (faults.length > 0 ? new CodedError("BACKUP_DAMAGED", faults.join("\n")) : undefined);
  const now = new Date().toISOString();
  for (const { place, restore, error: own, baseId, objects } of results) {
    const problem = own?.message ?? restore!.faults.at(0);
    if (problem !== undefined) await note(place, { failure: { failedAt: now, problem, baseId, objects } });
    if (error !== undefined) continue;
    print(verifiedText(restore!));
    await note(place, { verifiedAt: now });
  }
  if (error === undefined) return;
  if (!(error instanceof DifferenceError)) {
    print("A running cluster now sends again what is missing or damaged: verify again in a minute.");
  }
  throw error;
}

interface Result {
  readonly place: StorePlace;
  readonly baseId: string | undefined;
  readonly objects: readonly string[];
  readonly restore?: StoreRestore;
  readonly error?: Error;
}

async function tryRestore(place: StorePlace, readsPast: boolean): Promise<Result> {
  const baseId = (await listBases(place.store)).at(0)?.id;
  const objects: string[] = [];
  const onDamage = (error: unknown): void => {
    if (error instanceof BackupDamagedError && objects.length < OBJECTS_MAX) objects.push(error.object);
  };
  const scratch = mkdtempSync(join(tmpdir(), "lockstep-verify-"));
  try {
    const options = { past: readsPast ? "check" : "skip", onDamage } as const;
    const [restore] = await restoreFromStores([await readBackup(place)], scratch, options);
    return { place, baseId, objects, restore };
  } catch (error) {
    [error, (error as Error).cause].forEach(onDamage);
    return { place, baseId, objects, error: error as Error };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function note({ store }: StorePlace, verification: BackupVerification): Promise<void> {
  return store
    .put(VERIFIED, encodeRecord(verification))
    .catch(({ message }: Error) => notice(`the nodes will not learn of this verification: ${message}`));
}

function verifiedText({ backup, report, rows, plan, uncompared }: StoreRestore): string {
  const { partition, clusterId, application } = backup;
  const { personalKeys: keys, position, batches } = report;
  // A node rebuilds its history from a complete log.
  const isRebuilt = plan.beginsBehind === undefined && application.projections !== undefined;
  return [
    `backup         of ${partition === undefined ? `cluster ${clusterId}` : `partition ${partition}`}`,
    ...stateLines(report, isRebuilt ? { position, completeSince: 0 } : rows.reach),
    ...(keys === undefined ? [] : [`keyring        ${keys} ${keys === 1 ? "key" : "keys"}`]),
    ...uncompared,
    `verified: the backup was restored, with ${batches} batches of log`,
  ].join("\n");
}
