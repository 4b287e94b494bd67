import { closeSync, existsSync, openSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { spawn } from "node:child_process";
import { TAIL_NAME } from "@lockstep/cluster/log/tail/tail-format";
import { until } from "../../until.ts";
import type { Step } from "../scenario.ts";
import { run } from "../shell.ts";
import type { Cluster } from "../cluster.ts";
import { leader, type NodeChoice } from "../stage.ts";
import { isServed } from "./processes.ts";

const BALLAST = "ballast";
const CHUNK_BYTES = [1_048_576, 4_096];
const END_SECONDS_MAX = 30;
const STALL_SECONDS = 15;

/** Fills a node's own small disk to the last block. */
export function fillDisk(who: NodeChoice): Step {
  return {
    text: `fill the disk of ${who.text}`,
    run: async (stage) => {
      for (const nodeId of await stage.choose(who)) {
        const ballast = openSync(join(stage.cluster.directoryOf(nodeId), BALLAST), "w");
        for (const bytes of CHUNK_BYTES) writeUntilFull(ballast, bytes);
        closeSync(ballast);
      }
    },
  };
}

/** Fills a disk until the free space is below the reserve, but not zero. */
export function crowdDisk(who: NodeChoice, freeMebibytes: number): Step {
  return {
    text: `leave ${freeMebibytes} MiB on the disk of ${who.text}`,
    run: async (stage) => {
      for (const nodeId of await stage.choose(who)) {
        const directory = stage.cluster.directoryOf(nodeId);
        const free = await run("df", ["--block-size=1M", "--output=avail", directory]);
        const mebibytes = Number(free.trim().split("\n").at(-1)) - freeMebibytes;
        await run("fallocate", ["--length", `${mebibytes}MiB`, join(directory, BALLAST)]);
      }
    },
  };
}

export const makeRoom: Step = {
  text: "make room on the disk",
  run: ({ cluster, victims }) => {
    for (const nodeId of victims) rmSync(join(cluster.directoryOf(nodeId), BALLAST));
    return Promise.resolve();
  },
};

/** @param words that its log must contain */
export function endsItself(words: RegExp): Step {
  return {
    text: `it ends itself and says ${words.source}`,
    run: ({ cluster, victims }) => hasEnded(cluster, victims, words),
  };
}

/** Lets the next sync of the log fail once; the kernel then treats the lost pages as written. */
export function failSync(who: NodeChoice): Step {
  return {
    text: `let one fdatasync of ${who.text} fail with EIO`,
    run: async (stage) => {
      const [nodeId] = await stage.choose(who);
      const { pid } = stage.cluster.programOf(nodeId!);
      const inject = "inject=fdatasync,fsync,msync:error=EIO:when=1";
      const path = join(stage.cluster.data, "strace.log");
      const tracer = spawn("strace", [
        "-f",
        "-p",
        `${pid}`,
        "-o",
        path,
        "-e",
        "trace=fdatasync,fsync,msync",
        "-e",
        inject,
      ]);
      stage.undo.add("strace", () => {
        tracer.kill();
      });
      await until(() => tracer.exitCode !== null, "the traced node has ended", END_SECONDS_MAX);
    },
  };
}

/** Lets every write to the tail of the leader's log hang, until another node leads and a command is done. */
export const stallLeadersDisk: Step = {
  text: "let the writes of the leader hang, until it has handed over",
  run: async (stage) => {
    const { cluster } = stage;
    const [nodeId] = await stage.choose(leader);
    const tail = join(cluster.directoryOf(nodeId!), "log", TAIL_NAME);
    await until(() => existsSync(tail), "the leader's write-ahead tail");
    const inject = ["-P", tail, "-e", `inject=pwrite64:delay_enter=${STALL_SECONDS}s`];
    const tracer = spawn("strace", [
      "-f",
      "-p",
      `${cluster.programOf(nodeId!).pid}`,
      "-o",
      "/dev/null",
      ...inject,
    ]);
    stage.undo.add("strace", () => {
      tracer.kill();
    });
    // Only a node whose thread still runs can name its successor.
    const hasHandedOver = async (): Promise<boolean> =>
      ![undefined, 0, nodeId].includes((await cluster.status(nodeId!))?.leaderId);
    await until(hasHandedOver, `node ${nodeId} follows another leader`, STALL_SECONDS - 1);
    await isServed.run(stage);
    tracer.kill();
  },
};

async function hasEnded(cluster: Cluster, nodeIds: readonly number[], words: RegExp): Promise<void> {
  for (const nodeId of nodeIds) {
    const node = cluster.programOf(nodeId);
    await until(() => node.ending !== undefined, `node ${nodeId} ends itself`, END_SECONDS_MAX);
    node.isToEnd = true;
    if (!words.test(node.output)) {
      throw new Error(
        `node ${nodeId} ended with ${node.ending} and did not print ${words}: ${node.lastWords}`,
      );
    }
  }
}

function writeUntilFull(file: number, chunkBytes: number): void {
  const chunk = new Uint8Array(chunkBytes);
  try {
    for (;;) writeSync(file, chunk);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
  }
}
