import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BackupVerification, encodeRecord, VERIFIED } from "@lockstep/cluster/backup/backup-records";
import { pointText } from "@lockstep/cluster/maintenance/restore-point";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { shellWord, usualStartCommandWith } from "@lockstep/host/node/options/command-lines";
import { pausedText } from "../output/effects-text.ts";
import { print } from "../output/terminal.ts";
import { historyLines, nextSteps, notice, reachLines, startText, stateLines } from "./restored-cluster.ts";
import { restoreFromStores, type StoreRestore, type StoreRestoreOptions } from "./store-restore.ts";
import type { StoredBackup } from "./stored-backup.ts";
import { transfersInDoubtText } from "./transfers-in-doubt.ts";

const NEW_PREFIX =
  "Give --backup a new prefix or directory: this one stays the old cluster's, and no later erasure reaches it";

/** Restores a continuous backup, and says what to do next. */
export async function restoreBackups(
  backups: readonly StoredBackup[],
  into: string,
  options: StoreRestoreOptions,
): Promise<void> {
  const { target, archives = [] } = options;
  if (backups.length > 1 && (archives.length > 0 || (target !== undefined && "position" in target))) {
    throw new CodedError(
      "RESTORE_TARGET",
      "--to and --archive are for one log: use --to-time, or name one partition by adding /partition-1 to the prefix",
    );
  }
  const restores = await restoreFromStores(backups, into, options);
  const [first] = restores;
  const lines =
    first.books === undefined
      ? [
          ...(archives.length > 0
            ? reachLines(first.plan, true)
            : [`stopped after  ${pointText(first.report)}`]),
          startText(first),
          ...nextSteps(first),
        ]
      : partitionLines(restores, into);
  const warnings = faultsOf(restores).map((fault) => `WARNING: ${fault}`);
  print(
    [
      ...lines,
      NEW_PREFIX,
      ...restores.flatMap((each) => historyLines(each, each.directory)),
      ...warnings,
    ].join("\n"),
  );
}

/** Restores a continuous backup into a temporary directory, and notes the success in the store, where the nodes read it. */
export async function verifyBackups(backups: readonly StoredBackup[]): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), "lockstep-verify-"));
  const restores = await restoreFromStores(backups, scratch).finally(() =>
    rmSync(scratch, { recursive: true }),
  );
  const faults = faultsOf(restores);
  if (faults.length > 0) throw new CodedError("BACKUP_DAMAGED", faults.join("\n"));
  const verification: BackupVerification = { verifiedAt: new Date().toISOString() };
  for (const { backup, report, rows, plan } of restores) {
    const { store, partition, clusterId, application } = backup;
    // A node rebuilds its history from a complete log.
    const isRebuilt = plan.beginsBehind === undefined && application.projections !== undefined;
    print(`backup         of ${partition === undefined ? `cluster ${clusterId}` : `partition ${partition}`}`);
    print(
      stateLines(report, isRebuilt ? { position: report.position, completeSince: 0 } : rows.reach).join("\n"),
    );
    if (report.personalKeys !== undefined) {
      print(`keyring        ${report.personalKeys} ${report.personalKeys === 1 ? "key" : "keys"}`);
    }
    print(`verified: the backup was restored, with ${report.batches} batches of log`);
    await store
      .put(VERIFIED, encodeRecord(verification))
      .catch(({ message }: Error) =>
        notice(`the nodes' metrics will not show this verification: ${message}`),
      );
  }
}

function partitionLines(restores: readonly StoreRestore[], into: string): string[] {
  const options = `--partitions ${partitionCountOf(restores)} --data ${shellWord(into)}`;
  return [
    ...restores.map(
      ({ into: data, clusterId, report }) => `${data} holds cluster ${clusterId}, up to ${pointText(report)}`,
    ),
    transfersInDoubtText(restores.map(({ books }) => books!)),
    "Start them with the options that they had, such as --production, and these:",
    `  ${usualStartCommandWith(options)}`,
    ...restores.map(({ application, into: data }) => pausedText(application, ` --data ${shellWord(data)}`)),
  ];
}

function faultsOf(restores: readonly StoreRestore[]): string[] {
  const expected = Array.from({ length: partitionCountOf(restores) }, (_, at) => at + 1);
  const missing = expected.filter(
    (partition) => !restores.some(({ backup }) => backup.partition === partition),
  );
  return [
    ...restores.flatMap(({ faults }) => faults),
    ...missing.map((partition) => `the backup lacks partition ${partition}`),
  ];
}

function partitionCountOf(restores: readonly StoreRestore[]): number {
  return Math.max(
    ...restores.map(({ books }) => Math.max(books?.partitionCount ?? 0, books?.partition ?? 0)),
  );
}
