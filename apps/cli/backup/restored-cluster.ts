import { randomInt } from "node:crypto";
import { dirname, join, resolve } from "node:path";
import { differenceReason } from "@lockstep/cluster/consistency/replay-comparison";
import type { BackupReport } from "@lockstep/cluster/maintenance/backup";
import { hasRetiredVersions } from "@lockstep/cluster/state-machine/retired-past";
import { serviceVersionsOf } from "@lockstep/host/node/versions/service-versions";
import type { ForcedRecovery, ForcedRecoveryPlan } from "@lockstep/cluster/maintenance/forced-recovery";
import { pointText } from "@lockstep/cluster/maintenance/restore-point";
import type { Application } from "@lockstep/host/application";
import { CarriedRows } from "@lockstep/host/history/rows/carried-rows";
import { shellWord, startCommandOf, toolCommandOf } from "@lockstep/host/node/options/command-lines";
import { checkCopyTarget, copySharedFiles, machinesOf } from "../node-data/application-machine.ts";
import { pausedText } from "../output/effects-text.ts";
import { printError } from "../output/terminal.ts";

/** The result of `restore` or `recover`. */
export interface RestoredCluster {
  readonly application: Application;
  readonly clusterId: number;
  /** Its data directory, and that of its only node. */
  readonly into: string;
  readonly directory: string;
  readonly plan: ForcedRecoveryPlan;
  readonly rows: CarriedRows;
  /** Position from which the commands are compared already, although the new log has no note of them. */
  readonly comparedFrom: number | undefined;
}

export const notice = (message: string): void => printError(message);

/** @param source the node's directory that the recovery has opened */
export async function makeCluster(
  application: Application,
  recovery: ForcedRecovery,
  source: string,
  into: string,
): Promise<RestoredCluster> {
  const { plan } = recovery;
  const rows = new CarriedRows(application, notice);
  const directory = join(into, `node-${plan.nodeId}`);
  checkCopyTarget(dirname(resolve(source)), into);
  const comparedFrom = recovery.compareCutBatch(machinesOf(application, source));
  const clusterId = await recovery.run(
    directory,
    (bound) => randomInt(bound),
    machinesOf(application, source),
    rows,
    hasRetiredVersions(serviceVersionsOf(application)),
  );
  copySharedFiles(dirname(resolve(source)), into);
  return { application, clusterId, into, directory, plan, rows, comparedFrom };
}

/** Says where a restore with archives or a target has stopped, and what it has left out. */
export function reachLines(plan: ForcedRecoveryPlan, hasArchives: boolean): string[] {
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

export function startText({ application, clusterId, into, directory, plan }: RestoredCluster): string {
  const { nodeId, lastPosition } = plan;
  return (
    `${directory} holds cluster ${clusterId}, a copy of node ${nodeId} alone, up to position ${lastPosition}. Start it\n` +
    "with the options that the cluster had, such as --production and its ports, but without --init and the old --members and --backup. Add these:\n" +
    `  ${startCommandOf(application, `--node ${nodeId} --cluster ${clusterId} --data ${shellWord(into)}`)}\n` +
    `For more nodes, start it with --members ${nodeId}=HOST as well; lockstep members add prints the command that starts each one`
  );
}

export function nextSteps({ application, into }: RestoredCluster): string[] {
  const site =
    "The venue's folder is not part of a backup: put your own copy in place, and name it with --site";
  return [
    "At its first start, ids and numbers jump beyond those that the old cluster may have given out since (docs/operating/restore.md)",
    pausedText(application, ` --data ${shellWord(into)}`),
    `Once it runs, ${toolCommandOf(application)} effects --data ${shellWord(into)} lists what is waiting. Before you resume, see docs/operating/restore.md#reconcile-after-a-restore`,
    ...(application.site === undefined ? [] : [site]),
  ];
}

/** Says what the history lacks. */
export function historyLines(
  { application, directory, plan, rows }: RestoredCluster,
  source: string,
): string[] {
  const missing = rows.reach?.completeSince ?? plan.beginsBehind?.position ?? 0;
  if (application.projections === undefined || missing === 0) return [];
  const lines = [
    `${rows.isRewound ? directory : source} has no history up to position ${missing}, and no log to rebuild it from. State, balances and orders are complete, but queries for`,
    "the past (such as statements) list only later events",
  ];
  if (!rows.isRewound) return lines;
  return [
    ...lines,
    `The source's history reached position ${rows.rewoundFrom} and cannot be rolled back, so the copy has dropped its rows. To keep them, restore`,
    `to position ${rows.rewoundFrom} or later, or use an older backup, from before position ${plan.lastPosition + 1}, with --archive`,
  ];
}

/** Describes the state that was built from a backup. A build that differs has built another one, which is not shown. */
export function stateLines(report: BackupReport, rows: CarriedRows["reach"]): string[] {
  const since = rows === undefined || rows.completeSince === 0 ? "" : `, after ${rows.completeSince}`;
  return [
    `position       ${report.position}`,
    `cluster time   ${new Date(report.clusterTimeUs / 1_000).toISOString()}`,
    ...hashLines(report),
    `history        ${rows === undefined ? "none" : `up to position ${rows.position}${since}`}`,
  ];
}

export function hashLines({ stateHash, outputDigest, difference }: BackupReport): string[] {
  return difference === undefined
    ? [`state hash     ${stateHash}`, `output digest  ${outputDigest}`]
    : [`DIFFERS        ${differenceReason(difference)}: start the nodes with the build that ran it`];
}
