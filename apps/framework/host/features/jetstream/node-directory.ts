import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { openLmdbLog } from "@lockstep/cluster/log/recovery/lmdb-log-opening";
import { LogCompletions } from "@lockstep/cluster/log/log-writer";
import { type StoredNodeState, StateFile } from "@lockstep/cluster/log/disk/state-file";
import { renewNode } from "@lockstep/cluster/maintenance/node-renewal";
import { incarnationOf, memberOf } from "@lockstep/cluster/members/member-id";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { LogBounds } from "@lockstep/cluster/shared-log/shared-log";
import type { JetStreamLog } from "./jetstream-log.ts";
import type { SnapshotCopies } from "./snapshot-copies.ts";

/** File in a node's directory with the address of its log, if the log is not on the nodes' own disks. */
const MARK = "log-address";
const SHORT_TRIES_MAX = 20;
const TRY_AGAIN_MS = 250;

interface NodeDirectoryOptions {
  readonly directory: string;
  readonly clusterId: number;
  readonly nodeId: number;
  readonly log: JetStreamLog;
  readonly copies: SnapshotCopies;
  readonly logger: Logger;
}

/**
 * Prepares a directory so that the node can follow the log. With an empty disk, a node becomes the same member again
 * and starts from the newest snapshot: its votes and its log were never on that disk alone.
 *
 * @throws OtherLogError
 */
export async function prepareDirectory(options: NodeDirectoryOptions): Promise<void> {
  const { directory, clusterId, nodeId, log, logger } = options;
  const stored = await log.readLease();
  const state = stateOf(directory);
  const heldIndex = state?.highWater.index ?? 0;
  const { firstIndex, lastIndex } = await boundsAtLeast(log, heldIndex);
  if (stored !== undefined && stored.lease.clusterId !== clusterId) {
    throw new OtherLogError(`the log there is of cluster ${stored.lease.clusterId}, not of ${clusterId}`);
  }
  if (heldIndex > lastIndex) {
    throw new OtherLogError(
      `the log there ends at index ${lastIndex}, and ${directory} holds committed batches up to ${heldIndex}: ` +
        "copy them there with lockstep log export, or name another directory with --data",
    );
  }
  if (stored === undefined) return; // The cluster does not exist yet.
  const isEmpty = state === undefined || (state.incarnation === 0 && heldIndex === 0);
  if (!isEmpty && heldIndex + 1 >= firstIndex) {
    // Earlier builds could take a founder for a new member; such a node knows no members and would answer no reads.
    if (state.founders.length === 0) await saveFounders(directory, stored.lease.founders);
    return;
  }
  if (!isEmpty) {
    const aside = await renewNode(directory);
    logger.warn({ aside }, "the log was trimmed while this node was offline: it starts from a snapshot");
  }
  const own = stored.lease.members.find((id) => memberOf(id) === nodeId);
  if (own === undefined && firstIndex === 1) return; // The node joins as a new member.
  const completions = new LogCompletions();
  const disk = await openLmdbLog({ directory, clusterId, nodeId, listener: completions });
  try {
    if (disk.lastIndex === 0) await startLogAfterSnapshot(disk, options);
    if (own !== undefined) {
      disk.saveIdentity({ incarnation: incarnationOf(own), founders: stored.lease.founders });
    }
  } finally {
    await disk.close();
  }
  logger.info({ index: disk.lastIndex }, "this node's disk was empty: the node resumes after this index");
}

/**
 * Reads the log's bounds again until they reach an index: servers that have just started may not know the end of the
 * log yet.
 */
async function boundsAtLeast(log: JetStreamLog, index: number): Promise<LogBounds> {
  for (let tries = 1; ; tries++) {
    const bounds = await log.bounds();
    if (bounds.lastIndex >= index || tries === SHORT_TRIES_MAX) return bounds;
    await delay(TRY_AGAIN_MS);
  }
}

async function startLogAfterSnapshot(
  disk: Awaited<ReturnType<typeof openLmdbLog>>,
  { copies, directory }: NodeDirectoryOptions,
): Promise<void> {
  const snapshot = await copies.loadNewest(directory);
  if (snapshot === undefined) return;
  const { index, term, hash } = snapshot;
  disk.saveHardState({ term, vote: 0 });
  disk.restartBehind({ index, term, hash });
}

/** Records the address of the node's log. */
export function markDirectory(directory: string, address: string): void {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, MARK), `${address}\n`);
}

/** Refuses to start nodes on their own disks if their log is on NATS servers. @throws OtherLogError */
export function checkNoOtherLog(directory: string): void {
  const path = join(directory, MARK);
  if (!existsSync(path)) return;
  const address = readFileSync(path, "utf8").trim();
  throw new OtherLogError(
    `${directory} belongs to a cluster whose log is at ${address}: start it with --log ${address}, or take the log back ` +
      "into a new directory with lockstep log import",
  );
}

async function saveFounders(directory: string, founders: readonly number[]): Promise<void> {
  const file = StateFile.open(statePathOf(directory));
  file.saveIdentity({ ...file.identity, founders });
  await file.close();
}

function stateOf(directory: string): StoredNodeState | undefined {
  const path = statePathOf(directory);
  return StateFile.exists(path) ? StateFile.read(path) : undefined;
}

function statePathOf(directory: string): string {
  return join(directory, "state");
}

/** The directory and the log do not belong together. */
export class OtherLogError extends Error {
  override readonly name = "OtherLogError";
  readonly code = "OTHER_LOG";
}
