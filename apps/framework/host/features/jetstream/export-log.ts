import { randomUUID } from "node:crypto";
import { notesOfNodes } from "@lockstep/cluster/consistency/answer-files";
import { latestOf, type StoppedLog, withStoppedLogs } from "@lockstep/cluster/maintenance/compared-logs";
import { memberOf } from "@lockstep/cluster/members/member-id";
import { awaitedBy, type LogMove } from "@lockstep/cluster/shared-log/log-move";
import type { WriterLease } from "@lockstep/cluster/shared-log/shared-log";
import { checkNotImported } from "./imported-check.ts";
import type { LogAddress } from "./log-address.ts";
import { checkNotClosed } from "./log-closing.ts";
import {
  continues,
  copyBatches,
  copySnapshot,
  countsFor,
  joinMove,
  leaseOf,
  type MoveTarget,
  raftIdIn,
} from "./log-joining.ts";
import { addressText, FIRST_LOG, joinedMoveOf, OtherLogError } from "./log-mark.ts";
import { openLog } from "./node-log.ts";

/** Result of an export. */
export interface ExportReport {
  readonly copied: number;
  readonly lastIndex: number;
  /** Directory whose log was copied. */
  readonly source: string;
  /** Numbers of the voters that the cluster may wait for before it takes commands. */
  readonly awaited: readonly number[];
  /** True for a cluster of one node, which cannot run on NATS servers. It has not joined the move, so it still starts as before. */
  readonly isAlone: boolean;
  /** Address of the nodes' present log, if its servers could not say whether it was imported. */
  readonly unasked: string | undefined;
}

/**
 * Copies the most up-to-date log of some stopped nodes to NATS servers, so that their cluster can continue there. If they are
 * enough to complete the move (log-move.ts), they join it at once. Otherwise they stay as they are, and members join when they
 * start with `--log`. Batches that the servers already have are skipped, so an interrupted export can be repeated.
 *
 * @param directories of one node, or of several
 * @param defaultName of the nodes' present log, if their stored address has none
 * @throws OtherLogError when another log is there or the present one was imported, and the errors of `withStoppedLogs` and `latestOf`
 */
export function exportLog(
  directories: string | readonly string[],
  address: LogAddress,
  defaultName: string = address.name,
): Promise<ExportReport> {
  return withStoppedLogs([directories].flat(), async (sources) => {
    const latest = latestOf(sources);
    const checks = sources.map((source) => checkNotImported(source, address, defaultName));
    await Promise.allSettled(checks); // They read the sources, which a refusal closes.
    const unasked = (await Promise.all(checks)).find(Boolean);
    const { log, copies } = await openLog(address);
    const target = { log, copies, address: addressText(address) };
    try {
      const move = await propose(sources, latest, target);
      await copySnapshot(latest, copies);
      const copied = await copyBatches(latest, target);
      const notes = notesOfNodes([latest, ...sources].map(({ directory }) => directory));
      await copies.notes.send(
        { log: latest.reader, notes },
        await copies.notes.lastIndex(),
        latest.last.index,
      );
      const isAlone = (await log.readLease())?.lease.members.length === 1;
      if (move !== undefined && !isAlone && complete(sources, move)) {
        // The latest first: it knows the voters best.
        for (const source of new Set([latest, ...sources])) await joinMove(source, target, move);
      }
      const awaited = awaitedBy((await log.readLease())?.lease.move).map(memberOf);
      return { copied, lastIndex: latest.last.index, source: latest.directory, awaited, isAlone, unasked };
    } finally {
      await log.close();
    }
  });
}

/**
 * Writes the lease before the first batch, so that no node takes a part of the copy for the whole log.
 *
 * @returns the incomplete move; undefined if the cluster is on this log already, which has only lost its end
 */
async function propose(
  sources: readonly StoppedLog[],
  latest: StoppedLog,
  { log }: MoveTarget,
): Promise<LogMove | undefined> {
  const { clusterId } = latest.reader.state;
  await checkNotClosed(log, clusterId);
  const stored = await log.readLease();
  if (stored !== undefined && stored.lease.clusterId !== clusterId) {
    throw new OtherLogError(
      `the log there is of cluster ${stored.lease.clusterId}, not of ${clusterId}: choose another name, nats://host:4222/name`,
    );
  }
  if (!(await continues(latest, log))) {
    throw new OtherLogError(
      `the log there goes further than that in ${latest.directory}: start the node with --log instead`,
    );
  }
  const move = moveFor(sources, stored?.lease);
  if (move === undefined) return undefined;
  const lease = leaseOf(latest, move, stored?.lease);
  if (lease.move!.voters.length === 0) {
    throw new OtherLogError(`${latest.directory} has not joined a cluster yet: export from another node`);
  }
  if ((await log.replaceLease(lease, stored?.revision ?? 0)) === undefined) {
    throw new OtherLogError("a node or another export is using that log: stop it, and export again");
  }
  return lease.move;
}

/** Goes on with the log's incomplete move if these nodes can join it, and begins a new one if they come from elsewhere. */
function moveFor(
  sources: readonly StoppedLog[],
  lease: WriterLease | undefined,
): Omit<LogMove, "voters"> | undefined {
  const generation = Math.max(...sources.map(({ directory }) => joinedMoveOf(directory).generation));
  const next = { id: randomUUID(), generation: generation + 1, joined: [] };
  if (lease === undefined) return next;
  const { move } = lease;
  if (move === undefined) return generation === FIRST_LOG.generation ? undefined : next;
  if (awaitedBy(move).length === 0) return generation > move.generation ? next : undefined;
  return sources.every((source) => countsFor(source, move)) ? move : next;
}

/** True if these nodes are enough to complete the move. */
function complete(sources: readonly StoppedLog[], move: LogMove): boolean {
  const joined = [...move.joined, ...sources.map(raftIdIn)];
  return awaitedBy({ ...move, joined }).length === 0;
}
