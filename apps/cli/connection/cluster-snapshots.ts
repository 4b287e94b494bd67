import type { NodeAddress } from "@lockstep/cluster/client/admin-messages";
import type { SnapshotFacts } from "@lockstep/cluster/snapshots/snapshot-tasks";
import { replyWith } from "../output/refusal.ts";
import type { NamedCluster } from "./named-cluster.ts";
import { askLeader, askMember } from "./native-client.ts";

/** Time for a state of millions of entities, which takes some seconds to write and verify. */
const SNAPSHOT_MS_MAX = 600_000;
/** A node's reasons for leaving a snapshot out because of another. */
const LEFT_OUT = /another snapshot was in progress|there is no snapshot at position/;
const ATTEMPTS_MAX = 10;

/** A member's snapshot, or why it has none. */
export interface SnapshotReport {
  readonly nodeId: number;
  readonly facts: SnapshotFacts | undefined;
  readonly reason: string;
}

/** A node that is busy with another snapshot refuses when that has ended, so the next attempt needs no pause. */
export async function takeWhenFree(cluster: NamedCluster): Promise<SnapshotReport[]> {
  for (let attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
    try {
      const reports = await takeSnapshots(cluster);
      if (!reports.some(({ reason }) => LEFT_OUT.test(reason))) return reports;
    } catch (error) {
      if (!LEFT_OUT.test((error as Error).message)) throw error;
    }
  }
  return takeSnapshots(cluster);
}

/** Takes a snapshot on all members. The leader chooses the position; then each member reports its own snapshot. */
async function takeSnapshots(cluster: NamedCluster): Promise<SnapshotReport[]> {
  const { members, position } = await cluster.connected(async ({ client, status }) => {
    const reply = await askLeader(client, { ask: "snapshot" }, SNAPSHOT_MS_MAX);
    return { members: status.members, position: replyWith("snapshot", reply).snapshot.position };
  });
  return Promise.all(members.map((member) => reportOf(member, position, cluster)));
}

async function reportOf(
  member: NodeAddress,
  position: number,
  cluster: NamedCluster,
): Promise<SnapshotReport> {
  const { nodeId } = member;
  try {
    const reply = await askMember(member, cluster.secret(), { ask: "snapshot", position }, SNAPSHOT_MS_MAX);
    return { nodeId, facts: replyWith("snapshot", reply).snapshot, reason: "" };
  } catch (error) {
    return { nodeId, facts: undefined, reason: (error as Error).message };
  }
}
