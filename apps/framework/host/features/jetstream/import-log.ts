import { setTimeout as delay } from "node:timers/promises";
import { NewDataDirectory } from "@lockstep/cluster/maintenance/data-directory";
import { memberOf } from "@lockstep/cluster/members/member-id";
import { awaitedBy } from "@lockstep/cluster/shared-log/log-move";
import type { SharedLog, StoredLease } from "@lockstep/cluster/shared-log/shared-log";
import { checkNotClosed } from "./log-closing.ts";
import { appendThrough } from "./log-download.ts";
import { OtherLogError } from "./log-mark.ts";
import type { SnapshotCopies } from "./snapshot-copies.ts";

/** Longer than a running cluster leaves its lease alone, even while another node takes over. */
const QUIET_MS = 2_000;

/** The end of a log on NATS servers, and its lease. */
export interface LogToImport extends StoredLease {
  readonly lastIndex: number;
}

/** @throws OtherLogError unless a cluster has its log there */
export async function inspectForImport(log: SharedLog): Promise<LogToImport> {
  await checkNotClosed(log);
  const stored = await log.readLease();
  const { lastIndex } = await log.bounds();
  if (stored === undefined || lastIndex === 0) {
    throw new OtherLogError(
      "no cluster has its log there. If the servers have lost it, run lockstep log export first",
    );
  }
  const awaited = awaitedBy(stored.lease.move).map(memberOf);
  if (awaited.length > 0) {
    throw new OtherLogError(
      `the log there may be incomplete, because node ${awaited.join(" and node ")} never started with it: start them with --log first`,
    );
  }
  return { ...stored, lastIndex };
}

/** Waits long enough for a writer on another machine to renew its lease. @throws OtherLogError if one does */
export async function checkNoWriter(log: SharedLog, { revision }: StoredLease): Promise<void> {
  await delay(QUIET_MS);
  const now = await log.readLease();
  if (now?.revision === revision) return;
  throw new OtherLogError(
    `node ${memberOf(now?.lease.holder ?? 0)} is still writing that log: stop all nodes, and import again`,
  );
}

/**
 * Copies the stream into a directory like a node's, from which a recovery can read it.
 *
 * @throws OtherLogError
 */
export async function downloadLog(
  { log, copies }: { readonly log: SharedLog; readonly copies: SnapshotCopies },
  { lease, lastIndex }: LogToImport,
  into: string,
): Promise<void> {
  const target = await NewDataDirectory.make(into, { clusterId: lease.clusterId, nodeId: 1 });
  try {
    const { firstIndex } = await log.bounds();
    if (firstIndex > 1) {
      const snapshot = await copies.loadNewest(target.unfinished);
      if (snapshot === undefined || snapshot.index + 1 < firstIndex) {
        throw new OtherLogError("the beginning of the log was trimmed, and no snapshot replaces it");
      }
      target.beginBehind(snapshot);
    }
    if (target.log.lastIndex < lastIndex) await appendThrough(lastIndex, log, target);
    await copies.notes.load(target.unfinished);
    await target.finish(lease.term, { incarnation: 0, founders: lease.founders });
  } catch (error) {
    await target.abandon();
    throw error;
  }
}
