import { join } from "node:path";
import type { BinaryReport } from "../binary/binary.ts";
import { describeMachine, type Machine, machineLine } from "../bench/machine.ts";
import type { MatchingReport } from "../matching/matching.ts";
import { median } from "../bench/median.ts";
import { thousands } from "../bench/report.ts";
import { table } from "../bench/table.ts";
import { PROJECT } from "../workplace.ts";
import { buildOf, LAST_RELEASE, run } from "./released-build.ts";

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
}

/** A load of both builds, with the processor time that it shows for a command. */
interface Load {
  readonly name: string;
  readonly args: (options: AgainstOptions, isThisBuild: boolean) => readonly string[];
  readonly costNs: (report: never) => number;
}

const LOADS: readonly Load[] = [
  {
    name: "matching",
    args: () => ["--live-orders", "10000", "--commands", "300000", "--rounds", "3", "--no-engines"],
    costNs: ({ measurements }: MatchingReport) => measurements[0]!.serviceWithClientOrderIdsNs,
  },
  {
    name: "binary",
    args: ({ seconds, markets, accounts }, isThisBuild) => [
      ...(isThisBuild ? ["--no-catch-up"] : []), // Released builds lack the option.
      "--no-echo",
      "--no-log-off",
      `--seconds=${seconds}`,
      `--markets=${markets}`,
      `--accounts=${accounts}`,
    ],
    costNs: ({ exchange: { nodeUsages, committed, committedPerSecond } }: BinaryReport) => {
      const cpuSeconds = nodeUsages[0]?.cpuSeconds;
      return 1e9 * (cpuSeconds === undefined ? 1 / committedPerSecond : cpuSeconds / committed);
    },
  },
];

/** Costs of a command in one round. */
export interface Round {
  readonly thisNs: number;
  readonly releasedNs: number;
}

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
  const released = await buildOf(commit, onProgress);
  const machine = describeMachine(PROJECT);
  const comparisons: Comparison[] = [];
  for (const load of LOADS) {
    const rounds: Round[] = [];
    for (let round = 0; round < options.rounds; round++) {
      onProgress(`${load.name}, round ${round + 1} of ${options.rounds}`);
      const costs = new Map<string, number>();
      // The build that runs second finds another machine, so each is the second by turns.
      const turns = round % 2 === 0 ? [released, PROJECT] : [PROJECT, released];
      for (const directory of turns) {
        costs.set(directory, await costOf(load, directory, options, onProgress));
      }
      rounds.push({ thisNs: costs.get(PROJECT)!, releasedNs: costs.get(released)! });
    }
    comparisons.push(compared(load.name, rounds));
  }
  const isSlower = comparisons.some(({ ratio }) => ratio > RATIO_MAX);
  return { load: "against", machine, options, commit, comparisons, isSlower };
}

async function costOf(
  { name, args, costNs }: Load,
  directory: string,
  options: AgainstOptions,
  onProgress: (what: string) => void,
): Promise<number> {
  const program = join(directory, "loadtest/dist/main.js");
  for (let runs = 1; ; runs++) {
    try {
      const output = await run(directory, process.execPath, [
        program,
        name,
        "--json",
        ...args(options, directory === PROJECT),
      ]);
      return costNs(JSON.parse(output) as never);
    } catch (error) {
      if (runs === RUNS_MAX) throw error;
      onProgress(`${name} failed in ${directory}, and runs again`);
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
    `method     this build and that of ${commit} by turns, ${options.rounds} rounds; processor time of a command: the engine's`,
    "           alone, and that of a node with all its threads. A ratio compares both builds of a round.",
    "",
    table(
      ["", `${commit} ns`, "this build ns", "ratio", "lowest", "highest"],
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
