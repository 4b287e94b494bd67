import { pointText } from "@lockstep/cluster/maintenance/restore-point";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { shellWord, defaultStartCommandWith } from "@lockstep/host/node/options/command-lines";
import { pausedText } from "../output/effects-text.ts";
import { print } from "../output/terminal.ts";
import { historyLines, nextSteps, reachLines, startText } from "./restored-cluster.ts";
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
      ...restores.flatMap(({ uncompared }) => uncompared),
      ...warnings,
    ].join("\n"),
  );
}

function partitionLines(restores: readonly StoreRestore[], into: string): string[] {
  const options = `--partitions ${partitionCountOf(restores)} --data ${shellWord(into)}`;
  return [
    ...restores.map(
      ({ into: data, clusterId, report }) => `${data} holds cluster ${clusterId}, up to ${pointText(report)}`,
    ),
    transfersInDoubtText(restores.map(({ books }) => books!)),
    "Start them with the options that they had, such as --production, and these:",
    `  ${defaultStartCommandWith(options)}`,
    ...restores.map(({ application, into: data }) => pausedText(application, ` --data ${shellWord(data)}`)),
  ];
}

export function faultsOf(restores: readonly StoreRestore[]): string[] {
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
