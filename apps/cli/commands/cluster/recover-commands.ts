import { randomInt } from "node:crypto";
import { basename, dirname, join, resolve } from "node:path";
import { backUp, type BackupReport, readBack } from "@lockstep/cluster/maintenance/backup";
import { ForcedRecovery, type ForcedRecoveryPlan } from "@lockstep/cluster/maintenance/forced-recovery";
import { pointText } from "@lockstep/cluster/maintenance/restore-point";
import { keyringFault } from "@lockstep/cluster/personal/stored-keys";
import { hasPersonalFields } from "@lockstep/domain/contract/wire/schema/personal-rules";
import type { Application } from "@lockstep/host/application";
import { noteBackup } from "@lockstep/host/node/files/backup-note";
import { CarriedRows } from "@lockstep/host/history/rows/carried-rows";
import { shellWord, startCommandOf, toolCommandOf } from "@lockstep/host/node/options/command-lines";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import { type Command, Option } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { exactTimeOf } from "../../input/exact-time-option.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { copySharedFiles, machinesOf } from "../../node-data/application-machine.ts";
import { checkDirectory, nodeDirectoryIn } from "../../node-data/node-directory.ts";
import { isNodeRunning } from "../../connection/running-node.ts";
import { pausedText } from "../../output/effects-text.ts";

interface RestoreOptions {
  readonly into: string;
  readonly archive?: readonly string[];
  readonly to?: number;
  /** Microseconds since 1970. */
  readonly toTime?: number;
}

interface RecoverOptions {
  readonly forceSingle?: true;
  readonly into: string;
  readonly acceptLoss?: true;
}

/** Adds the commands for disasters: backups, and clusters made from one node's data. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const { application } = cluster;
  program
    .command("backup")
    .description(
      "copy a node's state and log into a directory and verify the copy; the node may be running or stopped",
    )
    .requiredOption(
      "--into <directory>",
      "directory for the copy; it contains secrets, so protect it like the node itself",
    )
    .option("--no-history", "omit the history, which serves queries about the past, such as statements")
    .action(async ({ into, history }: { into: string; history: boolean }) => {
      const data = await cluster.nodeDirectory();
      checkDirectory(data);
      const directory = join(into, basename(resolve(data)));
      const rows = history ? new CarriedRows(application, notice) : undefined;
      const report = await backUp({
        from: data,
        into: directory,
        makeMachine: machinesOf(application, data),
        notice,
        carried: rows,
      });
      copySharedFiles(dirname(resolve(data)), into);
      console.log(backupText(directory, report, rows?.reach, application));
      const { position, logPosition = 0 } = report;
      if (logPosition > position && !isNodeRunning(data)) {
        console.log(
          `unconfirmed    positions ${position + 1} to ${logPosition} are left out: the node stopped before it recorded them as committed.\n` +
            `               Clients may have received replies to them. To keep them, restore with --archive ${shellWord(data)}`,
        );
      }
      if (!noteBackup(data)) {
        notice(`cannot write to ${data}: the node's metrics will not show this backup`);
      }
    });

  program
    .command("restore")
    .description(
      "create a single-node cluster with a new cluster id from a backup; the backup is not modified",
    )
    .argument("<backup>", "directory that backup --into wrote, or a node's directory in it: backup/node-1")
    .option("--into <directory>", "data directory of the new cluster", "restored")
    .option(
      "--archive <directory>",
      "continue the backup with the log segments in this folder, or in this data directory; may be repeated",
      (directory: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), directory],
    )
    .option("--to <position>", "stop after this position; default: the end of the log", positiveInteger)
    .addOption(
      new Option(
        "--to-time <time>",
        "stop after the last command up to this time, such as 2026-01-31T09:30:00Z",
      )
        .argParser(exactTimeOf)
        .conflicts("to"),
    )
    .action(async (backup: string, { into, archive = [], to, toTime }: RestoreOptions) => {
      const directory = await nodeDirectoryIn(backup);
      checkDirectory(directory);
      const archives = archive.flatMap(segmentSourcesIn);
      const byTime = toTime === undefined ? undefined : { timeUs: toTime };
      const target = to === undefined ? byTime : { position: to };
      const recovery = await ForcedRecovery.open(directory, { archives, target });
      try {
        const isPlain = archives.length === 0 && target === undefined;
        const reach = isPlain ? [] : reachLines(recovery.plan, archives.length > 0);
        await recoverInto(application, into, recovery, directory, reach);
      } finally {
        await recovery.close();
      }
    });

  program
    .command("recover")
    .description(
      "create a single-node cluster from a stopped node's directory, after the permanent loss of a majority",
    )
    .requiredOption("--force-single", "confirm that you want a single-node cluster")
    .option("--into <directory>", "data directory of the new cluster", "recovered")
    .option(
      "--accept-loss",
      "proceed; without this option, the command only prints what it would do and what would be lost",
    )
    .action(async ({ into, acceptLoss }: RecoverOptions) => {
      const data = await cluster.nodeDirectory();
      checkDirectory(data);
      const recovery = await ForcedRecovery.open(data);
      try {
        const { plan } = recovery;
        console.error(warning(plan, data));
        if (acceptLoss !== true) {
          console.error("Nothing was done. To continue, repeat the command with --accept-loss.");
          process.exitCode = 2;
          return;
        }
        await recoverInto(application, into, recovery, data);
      } finally {
        await recovery.close();
      }
    });
}

/** Expands a cluster's data directory to those of its nodes. */
function segmentSourcesIn(path: string): string[] {
  const nodes = nodeDirectoriesIn(path);
  return nodes.length > 0 ? nodes : [path];
}

/** Says where a restore with archives or a target has stopped, and what it has left out. */
function reachLines(plan: ForcedRecoveryPlan, hasArchives: boolean): string[] {
  const { ownEnd, logEnd, lastPosition, clusterTimeUs, committedPosition, obstacle } = plan;
  const lines = [`backup ends    ${pointText(ownEnd)}`];
  if (hasArchives) {
    const isLonger = logEnd.index > ownEnd.index;
    lines.push(`archive ends   ${isLonger ? pointText(logEnd) : "it adds nothing to the backup"}`);
  }
  if (obstacle !== undefined) lines.push(`beyond that    ${obstacle}`);
  lines.push(`stopped after  ${pointText({ position: lastPosition, clusterTimeUs })}`);
  if (lastPosition < logEnd.position) {
    lines.push(`left out       positions ${lastPosition + 1} to ${logEnd.position}`);
  }
  if (committedPosition < lastPosition) {
    lines.push(
      `unconfirmed    positions ${committedPosition + 1} to ${lastPosition} are restored, but the old cluster may not have committed them`,
    );
  }
  return lines;
}

/** @param heading lines to print first, if the cluster was made */
async function recoverInto(
  application: Application,
  into: string,
  recovery: ForcedRecovery,
  data: string,
  heading: readonly string[] = [],
): Promise<void> {
  const { nodeId, lastPosition, beginsBehind } = recovery.plan;
  const rows = new CarriedRows(application, notice);
  const directory = join(into, `node-${nodeId}`);
  const clusterId = await recovery.run(
    directory,
    (bound) => randomInt(bound),
    machinesOf(application, data),
    rows,
  );
  copySharedFiles(dirname(resolve(data)), into);
  for (const line of heading) console.log(line);
  console.log(
    `${directory} holds cluster ${clusterId}, a copy of node ${nodeId} alone, up to position ${lastPosition}. Start it\n` +
      "with the options that the cluster had, such as --production, and these:\n" +
      `  ${startCommandOf(application, `--node ${nodeId} --cluster ${clusterId} --data ${shellWord(into)}`)}\n` +
      `For more nodes, start it with --members ${nodeId}=HOST as well; lockstep members add prints the command that starts each one`,
  );
  if (hasPersonalData(application)) await checkKeyring(application, directory, data);
  console.log(AFTER_A_RESTORE);
  console.log(pausedText(application, ` --data ${shellWord(into)}`));
  console.log(
    `Once it runs, ${toolCommandOf(application)} effects --data ${shellWord(into)} lists what is waiting. Before you resume, see docs/operating/reconcile.md`,
  );
  if (application.site !== undefined) {
    console.log(
      "The venue's folder is not part of a backup: put your own copy in place, and name it with --site",
    );
  }
  const missing = rows.reach?.completeSince ?? beginsBehind?.position ?? 0;
  if (application.projections === undefined || missing === 0) return;
  console.log(missingRows(rows.isRewound ? directory : data, missing));
  if (rows.isRewound) {
    console.log(
      `The source's history reached position ${rows.rewoundFrom} and cannot be rolled back, so the copy has dropped its rows. To keep them, restore\n` +
        `to position ${rows.rewoundFrom} or later, or use an older backup, from before position ${lastPosition + 1}, with --archive`,
    );
  }
}

function hasPersonalData({ protocols }: Application): boolean {
  return protocols.some(({ contract }) =>
    Object.values(contract.commands).some(({ fields }) => hasPersonalFields(fields)),
  );
}

/** Only the state tells which keys are alive. A log that this build cannot apply is restored all the same. */
async function checkKeyring(application: Application, directory: string, source: string): Promise<void> {
  const advice =
    "The node serves no personal data until you copy the file from any node or backup that has it, or run lockstep keyring give-up";
  await readBack(directory, machinesOf(application, source), notice, ({ keys }) => {
    const fault = keyringFault(directory, keys);
    if (fault !== undefined) console.log(`WARNING: ${fault.message}.\n${advice}`);
  }).catch((error: Error) =>
    notice(`the restored state could not be built to check the keyring: ${error.message}`),
  );
}

const AFTER_A_RESTORE =
  "At its first start, ids and numbers jump beyond those that the old cluster may have given out since (docs/operating/backup.md)";

const notice = (message: string): void => console.error(message);

function missingRows(data: string, position: number): string {
  return (
    `${data} has no history up to position ${position}, and no log to rebuild it from. State, balances and orders are complete, but queries for\n` +
    "the past (such as statements) list only later events"
  );
}

function backupText(
  directory: string,
  report: BackupReport,
  rows: CarriedRows["reach"],
  application: Application,
): string {
  const { site } = application;
  const keys =
    report.personalKeys === undefined
      ? "none yet: back up again after the first personal data"
      : `${report.personalKeys} ${report.personalKeys === 1 ? "key" : "keys"}`;
  const since = rows === undefined || rows.completeSince === 0 ? "" : `, after ${rows.completeSince}`;
  return [
    `backup         ${directory}, of node ${report.nodeId} of cluster ${report.clusterId}`,
    `position       ${report.position}`,
    `cluster time   ${new Date(report.clusterTimeUs / 1_000).toISOString()}`,
    `state hash     ${report.stateHash}`,
    `output digest  ${report.outputDigest}`,
    `history        ${rows === undefined ? "none" : `up to position ${rows.position}${since}`}`,
    ...(hasPersonalData(application) ? [`keyring        ${keys}`] : []),
    `not included   ${site === undefined ? "" : "the venue's folder (--site), "}start options, certificates and password files: back them up yourself`,
    `verified: the state was built from the copy, with ${report.batches} batches of log`,
  ].join("\n");
}

function warning(plan: ForcedRecoveryPlan, data: string): string {
  const { nodeId, clusterId, lastIndex, lastPosition, clusterTimeUs, acknowledgedIndex, tornTail } = plan;
  const lines = [
    "FORCED RECOVERY TO A CLUSTER OF ONE. Use it only if a majority of the disks is permanently lost. If those nodes can start, start them instead.",
    `${basename(resolve(data))} is node ${nodeId} of cluster ${clusterId}. Its log ends at index ${lastIndex}, position ${lastPosition}, ` +
      `cluster time ${new Date(clusterTimeUs / 1_000).toISOString()}.`,
    "Commands that only the other nodes had are lost: if this node was lagging, everything acknowledged after that position.",
    `Batches after index ${acknowledgedIndex} that may be unanswered: ${lastIndex - acknowledgedIndex}. The new cluster keeps them.`,
  ];
  if (tornTail !== undefined) lines.push(`The end of the log is damaged and was skipped: ${tornTail}.`);
  lines.push(
    "Use the disk with the longest log. The new cluster has another id, so it refuses other disks of the old one.",
  );
  return lines.join("\n");
}
