import { Command, InvalidArgumentError } from "commander";

export interface Options {
  /** Approximate duration of all scenarios together. */
  readonly minutes: number;
  /** Names of the scenarios to run; empty for all. */
  readonly scenarios: readonly string[];
  readonly list: boolean;
  readonly allowMissing: boolean;
  readonly loopback: boolean;
  readonly keep: boolean;
  readonly report: string | undefined;
  readonly seed: number;
}

const MINUTES_MAX = 24 * 60;

/** @param names of the existing scenarios @throws the errors of commander, which also prints the usage */
export function parseOptions(argv: readonly string[], names: readonly string[]): Options {
  const program = new Command("torture")
    .description(
      "Kill, pause, isolate and starve real nodes under load, each in its own process, and check that they keep every promise.",
    )
    .option("--minutes <minutes>", "approximate duration of all scenarios together", minutes, 20)
    .option(
      "--scenario <name>",
      "run only this scenario; may be repeated",
      (name: string, before: readonly string[]) => [...before, known(name, names)],
      [] as readonly string[],
    )
    .option("--list", "list the scenarios with their promises, and run none", false)
    .option("--allow-missing", "do not fail if this machine lacks the tools for a scenario", false)
    .option(
      "--loopback",
      "use no network namespaces: all nodes on the loopback address, behind proxies",
      false,
    )
    .option("--keep", "keep the files of all scenarios, not only of those that failed", false)
    .option("--report <file>", "write the report to this file, too, in Markdown")
    .option("--seed <number>", "seed of the random choices", seed, Math.floor(Math.random() * 1_000_000))
    .allowExcessArguments(false)
    .showHelpAfterError()
    .parse(argv);
  const raw = program.opts<Omit<Options, "scenarios" | "report"> & { scenario: string[]; report?: string }>();
  return { ...raw, scenarios: raw.scenario, report: raw.report };
}

function known(name: string, names: readonly string[]): string {
  if (!names.includes(name)) {
    throw new InvalidArgumentError(`there is no scenario of this name; there are: ${names.join(", ")}`);
  }
  return name;
}

function minutes(text: string): number {
  const value = Number(text);
  if (!(value > 0 && value <= MINUTES_MAX)) {
    throw new InvalidArgumentError(`it takes a number of minutes, more than 0 and at most ${MINUTES_MAX}`);
  }
  return value;
}

function seed(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0 || text.trim() === "") {
    throw new InvalidArgumentError("it takes a whole number from 0");
  }
  return value;
}
