import { describeMachine, type Machine, machineLine } from "../../bench/machine.ts";
import { median } from "../../bench/median.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { fixRound } from "../fix/fix-sessions.ts";
import { webSockets } from "../gateway/sessions.ts";
import { PLAIN_SHARES } from "../orders/market-orders.ts";
import { type Mix, mixName } from "../orders/order-mix.ts";
import { type Form, FORM_TEXTS } from "../orders/place-order.ts";
import { PROJECT } from "../../workplace.ts";
import { clientRound } from "./client-turns.ts";
import { engineRound } from "./engine-turns.ts";
import { httpRound } from "./http-turns.ts";
import { type IdleRound, idleRound } from "./idle-nodes.ts";
import { nodeRound } from "./node-turns.ts";
import { buildOf, LAST_RELEASE } from "./released-build.ts";
import { socketRound } from "./socket-turns.ts";
import { helpRound, startRound } from "./start-turns.ts";
import { type Builds, inBothOrders, type Round } from "./turns.ts";
import { walletRound } from "./wallet-turns.ts";
import { type Costs, wholeRuns } from "./whole-runs.ts";

/** Cost above which this build counts as slower: 5 % more. */
const RATIO_MAX = 1.05;
/** Runs of a load before its failure is that of the comparison: a busy machine may keep a node from answering in time. */
const RUNS_MAX = 3;

export interface AgainstOptions {
  readonly rounds: number;
  /** Time for which each round of `binary` is measured. */
  readonly seconds: number;
  /** Markets and accounts of `binary`. */
  readonly markets: number;
  readonly accounts: number;
  readonly mix: Mix;
  /** Form of the orders of `http` and `ws`. */
  readonly form: Form;
  /** Open orders of `large-book`. */
  readonly liveOrders?: number;
  /** Names of the loads; by default `DEFAULT_LOADS`. */
  readonly loads?: readonly string[];
}

/** Loads by name. Each measures one round of both builds. */
const loads: Readonly<Record<string, (builds: Builds, options: AgainstOptions) => Promise<Round>>> = {
  matching: engineRound,
  binary: (builds, options) => nodeRound(builds, { ...options, nodes: 1, cost: "processor" }),
  peak: (builds, options) => nodeRound(builds, { ...options, nodes: 3, cost: "clock" }),
  latency: (builds, options) => nodeRound(builds, { ...options, nodes: 3, rate: 1_000, cost: "latency" }),
  steady: (builds, options) => nodeRound(builds, { ...options, nodes: 3, rate: 1_000, cost: "processor" }),
  client: clientRound,
  http: httpRound,
  ws: (builds, options) => socketRound(builds, { ...options, protocol: webSockets }),
  start: startRound,
  help: helpRound,
  fix: fixRound,
  partitions: (builds, options) =>
    nodeRound(builds, { ...options, nodes: 1, cost: "clock", variant: "partition" }),
  "custom-field": (builds, options) =>
    nodeRound(builds, { ...options, mix: PLAIN_SHARES, nodes: 1, cost: "clock", variant: "custom-field" }),
  wallet: walletRound,
};
export const againstLoads: readonly string[] = [...Object.keys(loads), "idle", ...Object.keys(wholeRuns)];
const DEFAULT_LOADS = ["matching", "binary"];

export interface Comparison {
  readonly load: string;
  readonly rounds: readonly Round[];
  /** Cost of this build divided by that of the other: the median of the rounds, and its spread. */
  readonly ratio: number;
  readonly lowestRatio: number;
  readonly highestRatio: number;
}

export interface AgainstReport {
  readonly load: "against";
  readonly machine: Machine;
  readonly options: AgainstOptions;
  readonly commit: string;
  readonly comparisons: readonly Comparison[];
  readonly isSlower: boolean;
}

/** Measures this build and that of another commit by turns. */
export async function measureAgainst(
  commit: string = LAST_RELEASE,
  options: AgainstOptions,
  onProgress: (what: string) => void,
): Promise<AgainstReport> {
  const builds = { own: PROJECT, released: await buildOf(commit, onProgress) };
  const machine = describeMachine(PROJECT);
  const comparisons: Comparison[] = [];
  for (const name of options.loads ?? DEFAULT_LOADS) {
    if (name === "idle") {
      comparisons.push(...(await compareIdle(builds, options.rounds, onProgress)));
      continue;
    }
    if (name in wholeRuns) {
      const measure = (build: string): Promise<Costs> =>
        patiently(() => wholeRuns[name](build, { ...options, tell: onProgress }), onProgress);
      comparisons.push(...(await compareInSequence(name, builds, options.rounds, measure, onProgress)));
      continue;
    }
    const rounds: Round[] = [];
    for (let round = 0; round < options.rounds; round++) {
      onProgress(`${name}, round ${round + 1} of ${options.rounds}`);
      rounds.push(
        await inBothOrders(builds, (each) => patiently(() => loads[name](each, options), onProgress)),
      );
    }
    comparisons.push(compared(name, rounds));
  }
  const isSlower = comparisons.some(({ ratio }) => ratio > RATIO_MAX);
  return { load: "against", machine, options, commit, comparisons, isSlower };
}

/** Runs one build after the other, each first in every other round. @returns a comparison for each cost */
export async function compareInSequence(
  load: string,
  { own, released }: Builds,
  count: number,
  measure: (build: string) => Promise<Costs>,
  onProgress: (what: string) => void,
): Promise<Comparison[]> {
  const rounds: Record<string, Costs>[] = [];
  for (let round = 0; round < count; round++) {
    onProgress(`${load}, round ${round + 1} of ${count}`);
    const costs: Record<string, Costs> = {};
    const order = round % 2 === 0 ? [released, own] : [own, released];
    for (const build of order) costs[build] = await measure(build);
    rounds.push(costs);
  }
  const roundsOf = (cost: string): Round[] =>
    rounds.map((costs) => ({ thisNs: costs[own][cost], releasedNs: costs[released][cost] }));
  return Object.keys(rounds[0][own]).map((cost) => compared(`${load}: ${cost}`, roundsOf(cost)));
}

async function compareIdle(
  builds: Builds,
  count: number,
  onProgress: (what: string) => void,
): Promise<Comparison[]> {
  const rounds: IdleRound[] = [];
  for (let round = 0; round < count; round++) {
    onProgress(`idle, round ${round + 1} of ${count}`);
    rounds.push(await patiently(() => idleRound(builds), onProgress));
  }
  const roundsOf = (cost: keyof IdleRound): Round[] => rounds.map((round) => round[cost]);
  return [compared("idle: CPU", roundsOf("cpu")), compared("idle: memory", roundsOf("memory"))];
}

async function patiently<Result>(
  measure: () => Promise<Result>,
  onProgress: (what: string) => void,
): Promise<Result> {
  for (let runs = 1; ; runs++) {
    try {
      return await measure();
    } catch (error) {
      if (runs === RUNS_MAX) throw error;
      onProgress(`the round has failed, and runs again: ${(error as Error).message}`);
    }
  }
}

/** Compares the builds round by round: both of a round ran on the same machine, busy or not. */
export function compared(load: string, rounds: readonly Round[]): Comparison {
  const ratios = rounds
    .map(({ thisNs, releasedNs }) => thisNs / releasedNs)
    .toSorted((one, other) => one - other);
  const middle = ratios.length >> 1;
  const ratio = ratios.length % 2 === 1 ? ratios[middle]! : (ratios[middle - 1]! + ratios[middle]!) / 2;
  return { load, rounds, ratio, lowestRatio: ratios[0]!, highestRatio: ratios.at(-1)! };
}

/** Formats the report for display. */
export function againstText({ machine, options, commit, comparisons, isSlower }: AgainstReport): string {
  return [
    `machine    ${machineLine(machine)}`,
    `method     this build and that of ${commit} alternate in short runs, ${options.rounds} rounds. A ratio compares both builds of a round.`,
    "           matching: CPU time of the engine alone for a command. binary: that of a node with all its threads.",
    "           peak: wall time for a command, on three nodes. client: CPU time of a node and its build's library.",
    "           latency, steady: median latency and CPU time of a node, at 1,000 commands a second on three nodes.",
    "           start, help: time until a node is ready, and until the CLI ends. fix: CPU time of a node.",
    `           http, ws: CPU time of a node, for orders with ${FORM_TEXTS[options.form]}.`,
    "           idle: CPU time in each second, and resident memory, of a node from half a minute after its start.",
    "           partitions, custom-field, wallet: wall time for a command, on one node.",
    "           large-book, disk, sustained, rows, failover: whole benchmarks, one build after the other.",
    `           http, fix, custom-field, large-book and rows always send plain orders. The others send ${mixName(options.mix)}.`,
    "           Times are in nanoseconds, memory and disk in bytes.",
    "",
    table(
      ["", commit, "this build", "ratio", "lowest", "highest"],
      comparisons.map(({ load, rounds, ratio, lowestRatio, highestRatio }) => [
        load,
        thousands(median(rounds.map(({ releasedNs }) => releasedNs))),
        thousands(median(rounds.map(({ thisNs }) => thisNs))),
        ...[ratio, lowestRatio, highestRatio].map((each) => each.toFixed(2)),
      ]),
    ),
    "",
    isSlower ? "This build costs more than 5 % more." : "This build costs at most 5 % more.",
  ].join("\n");
}
