import { basename } from "node:path";
import { differences } from "@lockstep/cluster/time-travel/entity-differences";
import { SnapshotCorruptError } from "@lockstep/cluster/snapshots/snapshot-errors";
import { StateFormatError } from "@lockstep/cluster/state-machine/state-bytes";
import type { Application } from "@lockstep/host/application";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { type SnapshotReport, takeWhenFree } from "../../connection/cluster-snapshots.ts";
import { entitiesIn, headOf, snapshotsOf, verifySnapshot } from "../../node-data/snapshot-files.ts";
import { textTable } from "../../output/text-table.ts";
import { print, setExitCode } from "../../output/terminal.ts";
import { printDifferences } from "../log/state-commands.ts";
import { positiveInteger } from "../../input/positive-integer.ts";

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

function takenText(reports: readonly SnapshotReport[]): string {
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
