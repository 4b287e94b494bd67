import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { rawQuery } from "@lockstep/test-kit/processes/node-request";
import { pause } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { exchangeNodeOf, startCluster } from "../../bench/cluster-processes.ts";
import { machineLine } from "../../bench/machine.ts";
import { milliseconds, thousands } from "../../bench/report.ts";
import { RunGenerator } from "../orders/run-generator.ts";
import { table } from "../../bench/table.ts";
import type { OrderFlow } from "../orders/order-flow.ts";
import { mixName } from "../orders/order-mix.ts";
import { type FlowLoad, openStandardFlow, STANDARD_LOOP } from "../orders/standard-flow.ts";
import { flowProjections } from "../rows/rows.ts";
import { PROJECT } from "../../workplace.ts";
import { historyLagOf, measureHistoryLag } from "./history-lag.ts";

export interface SustainedOptions extends FlowLoad {
  readonly nodes: number;
  /** Time for which the rate that was found must hold. */
  readonly seconds: number;
  /** First rate of the search, in commands a second. */
  readonly from: number;
  readonly nodeFlags: readonly string[];
}

/** Steady load, and what became of it. */
export interface SustainedStep {
  /** Offered commands a second. */
  readonly rate: number;
  readonly seconds: number;
  readonly answeredPerSecond: number;
  readonly p50Us: number;
  /** Fewest commands that the slowest history lacked in the last quarter. */
  readonly lag: number;
  readonly hasKeptUp: boolean;
}

export interface SustainedReport extends Report<SustainedOptions> {
  readonly steps: readonly SustainedStep[];
  /** Highest rate at which nodes and histories have kept up for the whole time; 0 if there is none. */
  readonly sustainedPerSecond: number;
  /** Longest time that a query of a history took right after that load, and its path. */
  readonly slowestQuery: { readonly path: string; readonly us: number };
  /** Rate of the same cluster under full load, which leaves the histories behind. */
  readonly peakPerSecond: number;
  readonly ratioToPeak: number;
}

const WARMUP_SECONDS = 15;
const SEARCH_SECONDS = 4;
const UP = 1.2;
const DOWN = 0.92;
const PEAK_SECONDS = 5;
const LOOK_SECONDS = 0.5;
/** The load shares the processors with the nodes, and must not spin. */
const NAP_MS = 2;
/** A history keeps up if it lacks the commands of this time at most. */
const LAG_SECONDS_MAX = 1;
const ANSWERED_SHARE_MIN = 0.98;

export async function measureSustained(
  options: SustainedOptions,
  bench: Bench,
): Promise<FiguresOf<SustainedReport>> {
  const stage = await openStage(options, bench);
  const { steps, sustainedPerSecond } = await searchOn(stage, options, bench);
  const slowestQuery = await askHistories(stage);
  bench.tell("full load");
  const peakPerSecond = await measurePeak(stage);
  const ratioToPeak = sustainedPerSecond / peakPerSecond;
  return { steps, sustainedPerSecond, slowestQuery, peakPerSecond, ratioToPeak };
}

/** Finds the sustained rate of any build's nodes. @param build path of its compiled checkout */
export async function sustainedRateOf(
  build: string,
  options: SustainedOptions,
  bench: Bench,
): Promise<number> {
  const stage = await openStage(options, bench, build);
  const { sustainedPerSecond } = await searchOn(stage, options, bench);
  if (build === PROJECT) await askHistories(stage); // Another build may lack some of the queries.
  return sustainedPerSecond;
}

/**
 * Finds the highest steady rate that holds: it rises in short steps, and falls in long ones. A short step gets a second
 * try, because one stall, or code that V8 has yet to compile, would otherwise end the rise far below the limit.
 *
 * @returns 0 if not even half of the first rate holds
 */
export async function searchRate(
  { from, seconds }: Pick<SustainedOptions, "from" | "seconds">,
  holds: (rate: number, seconds: number) => Promise<boolean>,
): Promise<number> {
  const briefly = Math.min(SEARCH_SECONDS, seconds);
  let rate = from;
  while ((await holds(rate, briefly)) || (await holds(rate, briefly))) rate = Math.round(rate * UP);
  for (rate = Math.round(rate * DOWN); rate >= from / 2; rate = Math.round(rate * DOWN)) {
    if (await holds(rate, seconds)) return rate;
  }
  return 0;
}

interface Stage {
  readonly cluster: ClusterProcesses;
  readonly client: ClusterClient;
  readonly flow: OrderFlow;
}

async function openStage(
  options: SustainedOptions,
  { workplace, tell }: Bench,
  build: string = PROJECT,
): Promise<Stage> {
  const cluster = await startCluster(workplace, options.nodes, options.nodeFlags, exchangeNodeOf(build));
  const client = cluster.client();
  tell(`opening ${options.markets} markets and funding ${options.accounts} accounts`);
  return { cluster, client, flow: await openStandardFlow(client, options) };
}

async function searchOn(
  stage: Stage,
  options: SustainedOptions,
  { tell }: Bench,
): Promise<Pick<SustainedReport, "steps" | "sustainedPerSecond">> {
  await measureStep(stage, options.from / 2, Math.min(WARMUP_SECONDS, options.seconds)); // V8 compiles.
  const steps: SustainedStep[] = [];
  const sustainedPerSecond = await searchRate(options, async (rate, seconds) => {
    tell(`${thousands(rate)} commands a second for ${seconds} s`);
    steps.push(await measureStep(stage, rate, seconds));
    return steps.at(-1)!.hasKeptUp;
  });
  return { steps, sustainedPerSecond };
}

async function measureStep(
  { cluster, client, flow }: Stage,
  rate: number,
  seconds: number,
): Promise<SustainedStep> {
  await measureHistoryLag(cluster);
  const generator = new RunGenerator({ client, flow, ...STANDARD_LOOP, rate, napMs: NAP_MS });
  generator.start();
  const [answeredPerSecond, lag] = await Promise.all([
    rateOf(generator, seconds),
    finalLag(cluster, seconds),
  ]);
  await generator.stop();
  const hasKeptUp = answeredPerSecond >= ANSWERED_SHARE_MIN * rate && lag <= LAG_SECONDS_MAX * rate;
  return { rate, seconds, answeredPerSecond, p50Us: generator.latency.summary().p50, lag, hasKeptUp };
}

/** Returns the lowest lag in the last quarter of a step. A single look would depend on whether a history is committing. */
async function finalLag(cluster: ClusterProcesses, seconds: number): Promise<number> {
  const endMs = performance.now() + 1_000 * seconds;
  await pause(0.75 * seconds);
  let lowest = Infinity;
  do {
    await pause(LOOK_SECONDS);
    lowest = Math.min(lowest, (await historyLagOf(cluster)) ?? 0);
  } while (performance.now() < endMs);
  return lowest;
}

/** Sends every query of the flow's projections to every node. @throws Error unless all are answered */
async function askHistories({ cluster, flow }: Stage): Promise<SustainedReport["slowestQuery"]> {
  const [[accountId], [marketId]] = [flow.venue.accountIds, flow.venue.marketIds];
  const values: Record<string, unknown> = { accountId, marketId, assetId: 1, orderId: 1, interval: "hour" };
  const paths = flowProjections.flatMap(({ protocol: { contract } }) =>
    Object.entries(contract.queries).map(([name, { fields }]) => {
      const required = Object.keys(fields).filter((field) => fields[field].optional !== true);
      const search = required.map((field) => `${field}=${String(values[field])}`).join("&");
      return `${contract.partOf}/${kebab(name)}?${search}`;
    }),
  );
  let slowest = { path: "", us: 0 };
  for (const path of paths) {
    for (const nodeId of cluster.nodeIds) {
      const beganMs = performance.now();
      const { status, body } = await rawQuery(cluster.urlOf(nodeId), path);
      const us = 1_000 * (performance.now() - beganMs);
      if (status !== 200) throw new Error(`node ${nodeId} answers ${path} with ${JSON.stringify(body)}`);
      if (us > slowest.us) slowest = { path, us };
    }
  }
  return slowest;
}

async function measurePeak({ client, flow }: Stage): Promise<number> {
  const generator = new RunGenerator({ client, flow, ...STANDARD_LOOP });
  generator.start();
  await pause(SEARCH_SECONDS); // The histories give up.
  const peak = await rateOf(generator, PEAK_SECONDS);
  await generator.stop();
  return peak;
}

async function rateOf(generator: RunGenerator, seconds: number): Promise<number> {
  const [beganMs, before] = [performance.now(), generator.answered];
  await pause(seconds);
  if (generator.refused.size > 0) {
    throw new Error(`commands were refused: ${JSON.stringify([...generator.refused])}`);
  }
  return (1_000 * (generator.answered - before)) / (performance.now() - beganMs);
}

/** Formats the report for display. */
export function sustainedText(report: SustainedReport): string {
  const { machine, options, steps, sustainedPerSecond, slowestQuery, peakPerSecond, ratioToPeak } = report;
  return [
    `machine    ${machineLine(machine)}`,
    `method     ${options.nodes} nodes under steady loads of ${mixName(options.mix)}, open loop. A rate holds if it is answered, and no history lacks more than`,
    `           ${LAG_SECONDS_MAX} s of it at some moment of the last quarter.`,
    "",
    table(
      ["offered", "seconds", "answered", "p50", "history behind", "holds"],
      steps.map((step) => [
        thousands(step.rate),
        `${step.seconds}`,
        thousands(step.answeredPerSecond),
        milliseconds(step.p50Us),
        thousands(step.lag),
        step.hasKeptUp ? "yes" : "no",
      ]),
    ),
    "",
    `sustained  ${thousands(sustainedPerSecond)} commands a second`,
    `queries    all answered; the slowest in ${milliseconds(slowestQuery.us)}: ${slowestQuery.path}`,
    `peak       ${thousands(peakPerSecond)}`,
    `ratio      ${ratioToPeak.toFixed(2)}`,
  ].join("\n");
}
