import { availableParallelism } from "node:os";
import { Command, InvalidArgumentError, Option } from "commander";
import type { SystemOptions } from "../system/simulate-system.ts";
import { WORKLOADS } from "./workloads/workloads.ts";

export interface SimulateOptions extends SystemOptions {
  /** Simulates the whole system, in place of the engine. */
  readonly system?: boolean;
  /** Runs only this seed. */
  readonly seed?: number;
  /** Number of seeds, starting with `from`. */
  readonly seeds: number;
  readonly from: number;
  readonly nodes?: number;
  /** Undefined to use all services in turn. */
  readonly service?: string;
  /** Duration of the trouble in each seed. */
  readonly hours: number;
  readonly threads: number;
  readonly mutants: boolean;
  /** File for the trouble of the given seed, reduced to the actions that the failure needs. */
  readonly record?: string;
  /** File with recorded trouble to run in place of seeds. */
  readonly script?: string;
  /** Runs all scripts and seeds that have failed before. */
  readonly regressions: boolean;
  /** File with a recorded history to judge, in place of a simulation. */
  readonly check?: string;
}

/** Half a minute and a little: long enough for every kind of trouble, short enough for many seeds. */
const DEFAULT_HOURS = 0.01;

/** @throws the errors of commander, which also prints the usage */
export function parseOptions(argv: readonly string[]): SimulateOptions {
  return new Command("simulate")
    .description("Run real nodes, services and clients with faults, on simulated clocks, disks and networks.")
    .option("--seed <seed>", "run only this seed, decimal or 0x…", whole)
    .option("--seeds <count>", "number of seeds to run", whole, 100)
    .option("--from <seed>", "first seed", whole, 1)
    .addOption(
      new Option("--nodes <count>", "members of the cluster; drawn from the seed by default").argParser(
        (text) => {
          if (text === "1" || text === "3" || text === "5") return Number(text);
          throw new InvalidArgumentError("1, 3 or 5.");
        },
      ),
    )
    .addOption(
      new Option("--service <name>", "service to run; default: all in turn").choices(Object.keys(WORKLOADS)),
    )
    .option("--hours <hours>", "simulated hours of faults in each seed", positive, DEFAULT_HOURS)
    .option("--threads <count>", "number of seeds that run in parallel", whole, availableParallelism())
    .option(
      "--record <file>",
      "with --seed: write the faults to a file, reduced to those that the failure needs",
    )
    .option("--script <file>", "run the faults of such a file")
    .option("--regressions", "run every script and seed that has failed before", false)
    .option("--mutants", "run all deliberate bugs; the simulation must find each of them", false)
    .option("--system", "simulate the whole system: clients, gateways, effects and providers")
    .option(
      "--scenario <name>",
      "scenario of the whole system, or one actor alone; default: the swarm, and the others in turn",
    )
    .option("--minutes <minutes>", "with --system: run seeds for this long", positive)
    .option("--keep-going", "with --system: go on after a seed that fails")
    .option("--verbose", "with --system: print every event")
    .option("--check <file>", "judge a recorded history, and simulate nothing (docs/internals/testing.md)")
    .parse(argv, { from: "user" })
    .opts<SimulateOptions>();
}

function whole(text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number >= 0) return number;
  throw new InvalidArgumentError("A whole number from 0 to 2^53 - 1.");
}

function positive(text: string): number {
  const number = Number(text);
  if (number > 0 && number <= 1_000) return number;
  throw new InvalidArgumentError("A number above 0, at most 1,000.");
}
