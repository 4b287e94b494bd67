import { join } from "node:path";
import { Batch } from "@lockstep/cluster/log/batches/batch";
import { NewDataDirectory } from "@lockstep/cluster/maintenance/data-directory";
import type { CarriedData } from "@lockstep/cluster/maintenance/carried-data";
import { incarnationOf, memberOf } from "@lockstep/cluster/members/member-id";
import type { StoredLease } from "@lockstep/cluster/shared-log/shared-log";
import type { JetStreamLog } from "./jetstream-log.ts";
import { type LogAddress } from "./log-address.ts";
import { OtherLogError } from "./node-directory.ts";
import { openLog } from "./node-log.ts";
import type { SnapshotCopies } from "./snapshot-copies.ts";
import { carryKeyrings } from "@lockstep/cluster/personal/stored-keys";

/** Data that a node kept beside the log. */
export interface KeptBesideLog {
  /** The node's data directory. */
  readonly from: string;
  readonly carried: CarriedData;
}

/**
 * Creates a data directory for every member from a log on NATS servers, so that the cluster can continue without them.
 * Its nodes must be stopped.
 *
 * @param into gets `node-1` and so on
 * @param keptOf finds the data to copy into a node's directory
 * @returns the directories
 * @throws OtherLogError when no cluster's log is there, DirectoryTakenError
 */
export async function importLog(
  address: LogAddress,
  into: string,
  keptOf: (nodeId: number) => KeptBesideLog,
): Promise<string[]> {
  const { log, copies } = await openLog(address);
  try {
    const stored = await log.readLease();
    const { lastIndex } = await log.bounds();
    if (stored === undefined || lastIndex === 0) throw new OtherLogError("no cluster has its log there");
    const paths: string[] = [];
    for (const member of stored.lease.members) {
      const path = join(into, `node-${memberOf(member)}`);
      await importInto(path, member, stored, lastIndex, log, copies, keptOf(memberOf(member)));
      paths.push(path);
    }
    return paths;
  } finally {
    await log.close();
  }
}

async function importInto(
  path: string,
  member: number,
  { lease }: StoredLease,
  lastIndex: number,
  log: JetStreamLog,
  copies: SnapshotCopies,
  { from, carried }: KeptBesideLog,
): Promise<void> {
  let position = 0;
  const target = await NewDataDirectory.make(path, {
    clusterId: lease.clusterId,
    nodeId: memberOf(member),
  });
  try {
    if ((await log.bounds()).firstIndex > 1) {
      const snapshot = await copies.loadNewest(target.pathOf("."));
      if (snapshot === undefined) {
        throw new OtherLogError("the beginning of the log was trimmed, and no snapshot replaces it");
      }
      target.beginBehind(snapshot);
      position = snapshot.position;
    }
    if (target.log.lastIndex < lastIndex) {
      await new Promise<void>((resolve, reject) => {
        const stop = log.follow(target.log.lastIndex + 1, async (bytes) => {
          const { index, firstPosition, count } = new Batch(bytes);
          if (index > lastIndex) return;
          position = firstPosition + count - 1;
          try {
            target.log.append(bytes);
            await target.room();
          } catch (error) {
            stop();
            reject(error as Error);
          }
          if (index < lastIndex) return;
          stop();
          resolve();
        });
      });
    }
    const identity = { incarnation: incarnationOf(member), founders: lease.founders };
    await target.finish(lease.term, identity, async () => {
      carryKeyrings([from], target.unfinished);
      await carried.copy(from, target.unfinished);
      await carried.complete(target.unfinished, target.unfinished, position);
    });
  } catch (error) {
    await target.abandon();
    throw error;
  }
}
