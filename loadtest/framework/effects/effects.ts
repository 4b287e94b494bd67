import { setTimeout as delay } from "node:timers/promises";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { startCluster } from "../../bench/cluster-processes.ts";
import { machineLine } from "../../bench/machine.ts";
import { residentBytesOf } from "../../bench/process-usage.ts";
import { table } from "../../bench/table.ts";
import { CONCURRENCY, post } from "./caller.ts";

const EFFECTS_PER_COMMAND = 1_000;
const LOOK_MS = 50;
const STALL_MS_MAX = 30_000;

export interface EffectsOptions {
  readonly effects: readonly number[];
  readonly nodes: number;
  readonly nodeFlags: readonly string[];
}

interface Seen {
  readonly requests: number;
  /** Different idempotency keys that it has accepted, and further accepted requests with one of them. */
  readonly keys: number;
  readonly repeated: number;
}

interface EffectsRun extends Seen {
  readonly effects: number;
  readonly perSecond: number;
  /** The same requests and retries from a plain loop, without a log and without backoff. */
  readonly baselinePerSecond: number;
  /** Resident memory of the leader before the load, and its peak. */
  readonly idleBytes: number;
  readonly peakBytes: number;
  readonly elections: number;
}

export interface EffectsReport extends Report<EffectsOptions> {
  readonly runs: readonly EffectsRun[];
}

/** Starts all effects at once on a new cluster, against a server that fails a third of its requests. */
export async function measureEffects(
  options: EffectsOptions,
  bench: Bench,
): Promise<FiguresOf<EffectsReport>> {
  const script = "loadtest/dist/framework/effects/flaky-server-process.js";
  const { greeting } = await bench.workplace.start({ script, args: [], ready: /is ready/ });
  const [url] = /http:\S+/.exec(greeting)!;
  const seen = async (): Promise<Seen> => (await (await fetch(url)).json()) as Seen;
  const runs: EffectsRun[] = [];
  for (const effects of options.effects) {
    bench.tell(`${effects} requests from a plain loop`);
    const baselinePerSecond = await plainLoop(url, effects);
    await seen();
    bench.tell(`${effects} effects`);
    runs.push({
      effects,
      baselinePerSecond,
      ...(await onCluster(url, effects, options, bench)),
      ...(await seen()),
    });
  }
  return { runs };
}

export function effectsText({ machine, options, runs }: EffectsReport): string {
  const count = (value: number): string => Math.round(value).toLocaleString("en");
  const rows = runs.map((run) => [
    ...[run.effects, run.perSecond, run.baselinePerSecond].map(count),
    (run.perSecond / run.baselinePerSecond).toFixed(2),
    ...[
      run.requests,
      run.keys,
      run.repeated,
      run.idleBytes / 2 ** 20,
      run.peakBytes / 2 ** 20,
      run.elections,
    ].map(count),
  ]);
  const head = [
    "effects",
    "a second",
    "plain loop",
    "ratio",
    "requests",
    "accepted",
    "twice",
    "idle MiB",
    "peak MiB",
    "elections",
  ];
  const what = `${options.nodes} nodes, ${CONCURRENCY} requests at a time; the server fails every third request`;
  return [machineLine(machine), what, table(head, rows)].join("\n");
}

async function onCluster(
  url: string,
  effects: number,
  { nodes, nodeFlags }: EffectsOptions,
  { workplace }: Bench,
): Promise<Pick<EffectsRun, "perSecond" | "idleBytes" | "peakBytes" | "elections">> {
  const cluster = await startCluster(
    workplace,
    nodes,
    nodeFlags,
    nodeProgram("loadtest/dist/framework/effects/caller-node.js"),
  );
  const leaderId = await cluster.leader();
  const { pid } = cluster.programOf(leaderId);
  const { term } = (await cluster.status(leaderId))!;
  const idleBytes = residentBytesOf(pid);
  const beganMs = performance.now();
  for (let left = effects; left > 0; left -= EFFECTS_PER_COMMAND) {
    const fields = { url, count: Math.min(left, EFFECTS_PER_COMMAND) };
    const { status, body } = await cluster.command(leaderId, "caller/begin", fields);
    if (status !== 200) throw new Error(`no effects were started: ${JSON.stringify(body)}`);
  }
  for (let done = 0, movedMs = performance.now(); done < effects;) {
    await delay(LOOK_MS);
    const { body } = await cluster.query(leaderId, "caller/totals");
    const { succeeded = done, others = 0 } = body as Record<string, string>;
    if (Number(succeeded) > done) [done, movedMs] = [Number(succeeded), performance.now()];
    if (Number(others) > 0 || performance.now() - movedMs > STALL_MS_MAX) {
      throw new Error(`not all effects succeed: ${JSON.stringify(body)}`);
    }
  }
  const perSecond = effects / ((performance.now() - beganMs) / 1_000);
  const figures = {
    perSecond,
    idleBytes,
    peakBytes: residentBytesOf(pid, "VmHWM"),
    elections: (await cluster.status(leaderId))!.term - term,
  };
  await cluster.stop();
  return figures;
}

/** @returns successful requests a second */
async function plainLoop(url: string, count: number): Promise<number> {
  let begun = 0;
  const postUntilAccepted = (key: string, attemptsLeft = 100): Promise<void> =>
    post(url, key).catch((error: unknown) =>
      attemptsLeft > 1 ? postUntilAccepted(key, attemptsLeft - 1) : Promise.reject(error as Error),
    );
  const loop = async (): Promise<void> => {
    while (begun < count) await postUntilAccepted(`${++begun}`);
  };
  const beganMs = performance.now();
  await Promise.all(Array.from({ length: CONCURRENCY }, loop));
  return count / ((performance.now() - beganMs) / 1_000);
}
