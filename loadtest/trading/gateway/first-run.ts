import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePortsInRow } from "@lockstep/cluster/transport/free-ports";
import { pause } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { APPLICATION } from "../../bench/cluster-processes.ts";
import { machineLine } from "../../bench/machine.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { PROJECT } from "../../workplace.ts";

export interface FirstRunOptions {
  readonly nodes: number;
  /** Time between the ready message and the first run. */
  readonly waitSeconds: number;
  /** Duration of each run. */
  readonly seconds: number;
  readonly nodeFlags: readonly string[];
}

/** One run, as autocannon reports it. */
interface Run {
  readonly slowestSecond: number;
  readonly requestsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly failed: number;
}

export interface FirstRunReport extends Report<FirstRunOptions> {
  readonly readySeconds: number;
  readonly first: Run;
  readonly second: Run;
}

/** Starts a new cluster with its demo, as `npm start` does, and twice runs the autocannon command that it prints. */
export async function measureFirstRun(
  { nodes, waitSeconds, seconds, nodeFlags }: FirstRunOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<FirstRunReport>> {
  const port = await freePortsInRow(3 * nodes);
  const ports = [`--port=${port}`, `--client-port=${port + nodes}`, `--peer-port=${port + 2 * nodes}`];
  const beganMs = performance.now();
  const { greeting } = await workplace.start({
    script: `${APPLICATION}/dist/main.js`,
    args: [`--nodes=${nodes}`, `--data=${join(workplace.directory, "data")}`, ...ports],
    nodeFlags,
    ready: /Ctrl-C/,
  });
  const readySeconds = (performance.now() - beganMs) / 1_000;
  const line = /npx autocannon .*/.exec(greeting)?.[0];
  if (line === undefined) throw new RangeError(`${APPLICATION} prints no autocannon command`);
  const command = `${line} --json --duration ${seconds}`;
  await pause(waitSeconds);
  tell("the first run");
  const first = await run(command);
  tell("the second run");
  return { readySeconds, first, second: await run(command) };
}

async function run(command: string): Promise<Run> {
  const { stdout } = await promisify(execFile)("sh", ["-c", command], { cwd: PROJECT });
  const { requests, latency, non2xx, errors } = JSON.parse(stdout) as {
    readonly requests: { readonly min: number; readonly average: number };
    readonly latency: { readonly p50: number; readonly p99: number };
    readonly non2xx: number;
    readonly errors: number;
  };
  return {
    slowestSecond: requests.min,
    requestsPerSecond: requests.average,
    p50Ms: latency.p50,
    p99Ms: latency.p99,
    failed: non2xx + errors,
  };
}

export function firstRunText({ machine, options, readySeconds, first, second }: FirstRunReport): string {
  const row = (name: string, { slowestSecond, requestsPerSecond, p50Ms, p99Ms, failed }: Run): string[] => [
    name,
    ...[requestsPerSecond, slowestSecond, failed].map(thousands),
    `${p50Ms} ms`,
    `${p99Ms} ms`,
  ];
  return [
    `machine    ${machineLine(machine)}`,
    `method     ${options.nodes} new nodes with the demo, ready in ${readySeconds.toFixed(1)} s. After ${options.waitSeconds} s, the autocannon command that they`,
    `           print runs twice, for ${options.seconds} s each. The figures are autocannon's own.`,
    "",
    table(
      ["", "requests/s", "slowest second", "failed", "p50", "p99"],
      [row("first run", first), row("second run", second)],
    ),
  ].join("\n");
}
