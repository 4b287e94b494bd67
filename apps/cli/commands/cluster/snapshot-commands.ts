import { basename } from "node:path";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { NodeAddress } from "@lockstep/cluster/client/admin-messages";
import { differences } from "@lockstep/cluster/time-travel/entity-differences";
import { SnapshotCorruptError } from "@lockstep/cluster/snapshots/snapshot-errors";
import type { SnapshotFacts } from "@lockstep/cluster/snapshots/snapshot-tasks";
import { StateFormatError } from "@lockstep/cluster/state-machine/state-bytes";
import type { Application } from "@lockstep/host/application";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { askLeader, connectNatively } from "../../connection/native-client.ts";
import { replyWith } from "../../output/refusal.ts";
import { entitiesIn, headOf, snapshotsOf, verifySnapshot } from "../../node-data/snapshot-files.ts";
import { textTable } from "../../output/text-table.ts";
import { print, setExitCode } from "../../output/terminal.ts";
import { printDifferences } from "../log/state-commands.ts";
import { positiveInteger } from "../../input/positive-integer.ts";

/** Time for a state of millions of entities, which takes some seconds to write and verify. */
const SNAPSHOT_MS_MAX = 600_000;
/** A node's reasons for leaving a snapshot out because of another. */
const LEFT_OUT = /another snapshot was in progress|there is no snapshot at position/;
const ATTEMPTS_MAX = 10;
const NO_SNAPSHOT = "there is no snapshot";

/** Adds the commands that take, list, verify and compare snapshots; the node may be running or stopped. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const { application } = cluster;
  const snapshot = program
    .command("snapshot")
    .description("take a snapshot on all nodes now, or list, verify and compare existing ones")
    .action(async () => {
      const reports = await takeWhenFree(cluster);
      print(takenText(reports));
      const hashes = new Set(reports.flatMap(({ facts }) => facts?.stateHash ?? []));
      if (hashes.size > 1) print("THE NODES DIFFER: they have different states at this position");
      if (hashes.size !== 1 || reports.some(({ facts }) => facts === undefined)) setExitCode(1);
    });

  snapshot
    .command("list")
    .description("list a node's snapshots, newest first")
    .action(async () => {
      print(listText(snapshotsOf(await cluster.nodeDirectory())));
    });

  snapshot
    .command("verify")
    .description("rebuild the state from each snapshot and compare its hash; exits with 1 if one is bad")
    .action(async () => {
      const paths = snapshotsOf(await cluster.nodeDirectory());
      if (paths.length === 0) print(NO_SNAPSHOT);
      for (const path of paths) {
        const { text, isGood } = verdictOn(application, path);
        print(text);
        if (!isGood) setExitCode(1);
      }
    });

  snapshot
    .command("diff")
    .description("print the entities that differ between two snapshots; exits with 1 if any do")
    .argument("<before>", "a snapshot's file")
    .argument("<after>", "a later snapshot, or one from another node")
    .option("--limit <n>", "number of entities to print", positiveInteger, 100)
    .action((before: string, after: string, { limit }: { limit: number }) => {
      const found = differences(entitiesIn(before), entitiesIn(after));
      printDifferences(application, found, limit);
      if (found.length > 0) setExitCode(1);
    });
}

interface Report {
  readonly nodeId: number;
  readonly facts: SnapshotFacts | undefined;
  readonly reason: string;
}

/** A node that is busy with another snapshot refuses when that has ended, so the next attempt needs no pause. */
async function takeWhenFree(cluster: NamedCluster): Promise<Report[]> {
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
async function takeSnapshots(cluster: NamedCluster): Promise<Report[]> {
  const { members, position } = await cluster.connected(async ({ client, status }) => {
    const reply = await askLeader(client, { ask: "snapshot" }, SNAPSHOT_MS_MAX);
    return { members: status.members, position: replyWith("snapshot", reply).snapshot.position };
  });
  return Promise.all(members.map((member) => askMember(member, position, cluster)));
}

async function askMember(
  { nodeId, clientAddress }: NodeAddress,
  position: number,
  cluster: NamedCluster,
): Promise<Report> {
  let client: ClusterClient | undefined;
  try {
    ({ client } = await connectNatively([clientAddress], cluster.secret()));
    const reply = await client.ask({ ask: "snapshot", position }, "near", SNAPSHOT_MS_MAX);
    return { nodeId, facts: replyWith("snapshot", reply).snapshot, reason: "" };
  } catch (error) {
    return { nodeId, facts: undefined, reason: (error as Error).message };
  } finally {
    client?.stop();
  }
}

function takenText(reports: readonly Report[]): string {
  const rows = reports.map(({ nodeId, facts, reason }) => {
    if (facts === undefined) return [nodeId, reason, "", "", "", "", ""];
    const { file, position, stateHash, bytes, pauseUs, seconds } = facts;
    return [
      nodeId,
      file,
      position,
      stateHash,
      bytes.toLocaleString("en"),
      `${(pauseUs / 1_000).toFixed(1)} ms`,
      `${seconds.toFixed(1)} s`,
    ];
  });
  return textTable(["node", "file", "position", "state hash", "bytes", "pause", "until verified"], rows);
}

function listText(paths: readonly string[]): string {
  const rows = paths.map((path) => {
    try {
      const { index, position, clusterTimeUs, bytes, stateHash, outputDigest } = headOf(path);
      const time = new Date(clusterTimeUs / 1_000).toISOString();
      return [basename(path), index, position, time, bytes.toLocaleString("en"), stateHash, outputDigest];
    } catch (error) {
      return [basename(path), "BAD", reasonOf(error), "", "", "", ""];
    }
  });
  const head = ["file", "index", "position", "cluster time", "bytes", "state hash", "output digest"];
  return rows.length === 0 ? NO_SNAPSHOT : textTable(head, rows);
}

function verdictOn(application: Application, path: string): { text: string; isGood: boolean } {
  try {
    const { position, stateHash } = verifySnapshot(application, path);
    return { text: `${basename(path)}  good: position ${position}, state hash ${stateHash}`, isGood: true };
  } catch (error) {
    return { text: `${basename(path)}  BAD: ${reasonOf(error)}`, isGood: false };
  }
}

/** Message of an error that the file causes; rethrows all others. */
function reasonOf(error: unknown): string {
  if (error instanceof SnapshotCorruptError || error instanceof StateFormatError) return error.message;
  throw error;
}
