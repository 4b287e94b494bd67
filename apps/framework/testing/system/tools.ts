import { Writable } from "node:stream";
import { runCli } from "@lockstep/cli/run-cli";
import { TOOLS_HOST } from "./runtime/network.ts";
import type { SystemCluster } from "./system-cluster.ts";
import type { World } from "./world.ts";

const TOOL_TIMEOUT_MS = 120_000;

export interface ToolResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a function in a process of its own, on the operator's machine. */
export function runTool<Result>(world: World, run: () => Promise<Result>): Promise<Result> {
  const process = world.newProcess("the CLI", TOOLS_HOST);
  return world.runIn(process, run).finally(() => process.kill());
}

/** Runs the CLI on a cluster. @param words such as `members add 4=HOST` @param paths further arguments, which may have spaces */
export async function lockstep(
  cluster: SystemCluster,
  words: string,
  ...paths: string[]
): Promise<ToolResult> {
  const { world, nodes, secrets, deployment } = cluster;
  const names = [
    "--app",
    deployment.application.name,
    "--data",
    secrets,
    "--client",
    nodes.map(({ host }) => `${host}:9001`).join(),
  ];
  const printed = { stdout: "", stderr: "" };
  const streamOf = (name: keyof typeof printed): Writable =>
    new Writable({
      write(bytes, _encoding, done) {
        printed[name] += bytes;
        done();
      },
    });
  const args = [...names, ...words.split(" "), ...paths];
  const exitCode = await runTool(world, () =>
    runCli(args, { stdout: streamOf("stdout"), stderr: streamOf("stderr") }),
  );
  world.note(
    `lockstep ${words}${exitCode === 0 ? "" : ` fails: ${printed.stderr.trim().split("\n").at(-1)}`}`,
  );
  return { exitCode, ...printed };
}

/** Repeats a command of the CLI until it succeeds. @param done the error that says that an earlier attempt has */
export async function insist(cluster: SystemCluster, line: string, done?: RegExp): Promise<void> {
  const { world } = cluster;
  let last: ToolResult;
  const hasSucceeded = await world.within(TOOL_TIMEOUT_MS, async () => {
    last = await lockstep(cluster, line);
    return last.exitCode === 0 || done?.test(last.stderr) === true;
  });
  world.check("a healed group makes progress", hasSucceeded, () => `lockstep ${line}: ${last.stderr}`);
}
