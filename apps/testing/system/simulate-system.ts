import { NOT_DETERMINISTIC, Verdict, verdictOf } from "../simulator/verdict.ts";
import type { SystemMutant } from "./scenario.ts";
import { SeedRunner, type SystemOutcome, type SystemRequest } from "./seed-runner.ts";
import { loadSimulation } from "./simulations.ts";

/** Number of seeds after which one is run twice. */
const REPLAY_EVERY = 20;
const MUTANT_SEEDS_MAX = 200;

export interface SystemOptions {
  readonly seed?: number | undefined;
  /** Runs `seed` without the second run that checks determinism. */
  readonly isOnce?: boolean | undefined;
  readonly seeds: number;
  readonly from: number;
  /** Runs seeds for this long, instead of a number of them. */
  readonly minutes?: number | undefined;
  /** Undefined for all scenarios in turn. */
  readonly scenario?: string | undefined;
  readonly threads: number;
  readonly mutants?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  /** Goes on after a seed that fails. */
  readonly keepGoing?: boolean | undefined;
  /** Module of a project's own application. */
  readonly applicationUrl?: string | undefined;
}

type Say = (line: string) => void;

/** Runs seeds of the whole system until one fails, or its mutants. @param say receives the report, line by line */
export async function simulateSystem(options: SystemOptions, say: Say): Promise<Verdict> {
  const { scenarios, mutants } = await loadSimulation(options.applicationUrl);
  const all = scenarios.map(({ name }) => name);
  const names = all.filter((name) => name === (options.scenario ?? name));
  if (names.length === 0) {
    say(`there is no scenario ${options.scenario}; choose from ${all.join(", ")}`);
    return Verdict.BadFile;
  }
  if (options.mutants !== true) return runSeeds(options, names, say);
  const chosen = mutants.filter(({ scenario }) => names.includes(scenario));
  return runMutants(chosen, options.threads, say);
}

async function runSeeds(options: SystemOptions, names: readonly string[], say: Say): Promise<Verdict> {
  const { seed: only, minutes, applicationUrl } = options;
  const count = only !== undefined ? 1 : minutes === undefined ? options.seeds : Infinity;
  const endMs = performance.now() + (minutes ?? Infinity) * 60_000;
  const totals = new Totals();
  let verdict: Verdict = Verdict.Clean;
  let begun = 0;
  const goesOn = (): boolean =>
    begun < count && performance.now() < endMs && (verdict === Verdict.Clean || options.keepGoing === true);
  await inParallel(Math.min(options.threads, count), async () => {
    const runner = new SeedRunner({ edits: [], applicationUrl });
    while (goesOn()) {
      const seed = (only ?? options.from) + begun++;
      const isTwice = begun % REPLAY_EVERY === 0 || (only !== undefined && options.isOnce !== true);
      const request = { seed, scenario: names[seed % names.length]! };
      const outcome = await runner.run({ ...request, isVerbose: options.verbose });
      const repeat = `repeat it: ${commandFor(request)}`;
      totals.add(outcome);
      if (outcome.violation !== undefined) {
        const notes = outcome.notes.map((note) => `  ${note}`);
        const details = options.keepGoing === true ? [] : ["what happened last (seconds):", ...notes];
        say(
          [
            `seed ${seed} of ${request.scenario} breaks an invariant, ${outcome.violation.message}`,
            repeat,
            ...details,
          ].join("\n"),
        );
        verdict = verdictOf(outcome.violation.invariant);
      } else if (isTwice && (await runner.run(request)).traceHash !== outcome.traceHash) {
        say(`seed ${seed} is not deterministic: a second run differs\n${repeat} ${NOT_DETERMINISTIC}`);
        verdict = Verdict.NotDeterministic;
      } else if (isTwice) {
        say(`${totals.seeds} seeds; seed ${seed} twice: trace ${outcome.traceHash.toString(16)}`);
      } else if (applicationUrl !== undefined) {
        // A project runs few seeds, and would otherwise print nothing until the last.
        say(`seed ${seed} of ${request.scenario} passes`);
      }
    }
    runner.close();
  });
  if (verdict === Verdict.Clean || options.keepGoing === true) say(totals.table());
  return verdict;
}

/** Each mutant needs a seed that breaks its invariant, and that is clean without the mutant. */
async function runMutants(waiting: SystemMutant[], threads: number, say: Say): Promise<Verdict> {
  let verdict: Verdict = Verdict.Clean;
  // Many mutants share their seed, and a warm process runs one in a fraction of a new one's time.
  const unbrokenRuns = new Map<string, Promise<SystemOutcome>>();
  await inParallel(threads, async () => {
    const right = new SeedRunner();
    try {
      for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
        const { name, scenario, invariant } = mutant;
        const seed = await seedThatFinds(mutant);
        if (seed === undefined) {
          say(`NOT FOUND in ${MUTANT_SEEDS_MAX} seeds: ${name}`);
          verdict = Verdict.Correctness;
          continue;
        }
        const run = `seed ${seed} of ${scenario}`;
        if (!unbrokenRuns.has(run)) unbrokenRuns.set(run, right.run({ seed, scenario }));
        const { violation } = await unbrokenRuns.get(run)!;
        if (violation === undefined) say(`found by ${run}, ${invariant}: ${name}`);
        else {
          say(`not told from what is right, which breaks ${violation.invariant} in seed ${seed}: ${name}`);
          verdict = Verdict.Correctness;
        }
      }
    } finally {
      right.close();
    }
  });
  return verdict;
}

async function seedThatFinds(mutant: SystemMutant): Promise<number | undefined> {
  const { scenario, invariant, edits, foundBy = 1 } = mutant;
  const broken = new SeedRunner({ edits });
  try {
    for (const seed of new Set([foundBy, ...Array.from({ length: MUTANT_SEEDS_MAX }, (_, at) => at + 1)])) {
      const { violation } = await broken.run({ seed, scenario });
      if (violation?.message.includes("a mutant is out of date") === true) throw new Error(violation.message);
      if (violation?.invariant === invariant) return seed;
    }
    return undefined;
  } finally {
    broken.close();
  }
}

async function inParallel(count: number, work: () => Promise<void>): Promise<void> {
  await Promise.all(Array.from({ length: Math.max(1, count) }, work));
}

function commandFor({ seed, scenario }: SystemRequest): string {
  return `npm run simulate -- --scenario ${scenario} --seed ${seed} --verbose`;
}

/** Sums over the runs, by scenario. */
class Totals {
  seeds = 0;
  readonly #rows = new Map<string, { seeds: number; cpuMs: number; counts: Record<string, number> }>();

  add({ request: { scenario }, cpuMs, simulatedMs, counts }: SystemOutcome): void {
    const row = this.#rows.get(scenario) ?? { seeds: 0, cpuMs: 0, counts: {} };
    this.#rows.set(scenario, row);
    this.seeds++;
    row.seeds++;
    row.cpuMs += cpuMs;
    for (const [what, count] of Object.entries({ "simulated seconds": simulatedMs / 1_000, ...counts })) {
      row.counts[what] = (row.counts[what] ?? 0) + count;
    }
  }

  table(): string {
    return [...this.#rows]
      .map(([scenario, { seeds, cpuMs, counts }]) => {
        const sums = Object.entries(counts).map(([what, count]) => `${Math.round(count)} ${what}`);
        return `${scenario}: ${seeds} seeds, ${(cpuMs / seeds / 1_000).toFixed(1)} s of CPU time each; ${sums.join(", ")}`;
      })
      .join("\n");
  }
}
