import { Command, InvalidArgumentError, Option } from "commander";
import { TARGETS } from "./targets.ts";

export interface FuzzCommandOptions {
  readonly seed: number;
  /** Undefined for all targets. */
  readonly target?: string;
  readonly inputs?: number;
  readonly minutes?: number;
  /** Runs only the input with this number. */
  readonly input?: number;
  /** Measures commands instead. */
  readonly costs?: true;
}

/** @throws the errors of commander, which also prints the usage */
export function parseOptions(argv: readonly string[]): FuzzCommandOptions {
  return new Command("fuzz")
    .description("Feed every decoder that faces bytes from outside with mutated and random input.")
    .option("--seed <seed>", "seed of the inputs; the same seed makes the same inputs", whole, 1)
    .addOption(new Option("--target <name>", "test only this decoder").choices(Object.keys(TARGETS)))
    .option(
      "--inputs <count>",
      "number of inputs for each target; default 20,000, or as many as half a minute allows",
      whole,
    )
    .option("--minutes <minutes>", "time for each target, in place of a count", positive)
    .option(
      "--input <number>",
      "run only the input with this number, to repeat a finding of one target",
      whole,
    )
    .option(
      "--costs",
      "measure the highest time and memory of commands, queries and timers by service, and test no decoder",
    )
    .parse(argv, { from: "user" })
    .opts<FuzzCommandOptions>();
}

function whole(text: string): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(number)) return number;
  throw new InvalidArgumentError("A whole number from 0 to 2^53 - 1.");
}

function positive(text: string): number {
  const number = Number(text);
  if (number > 0 && number <= 10_000) return number;
  throw new InvalidArgumentError("A number above 0, at most 10,000.");
}
