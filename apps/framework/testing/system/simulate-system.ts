import { NOT_DETERMINISTIC, Verdict, verdictOf } from "../simulator/verdict.ts";
import { isActor } from "./actor.ts";
import type { SystemMutant } from "./scenario.ts";
import { SeedRunner, type SystemOutcome, type SystemRequest } from "./seed-runner.ts";
import { loadSimulation } from "./simulations.ts";
import { Totals } from "./totals.ts";

/** Number of seeds after which one is run twice. It is odd, so that every scenario of the rotation has its turn. */
const REPLAY_EVERY = 21;
const MUTANT_SEEDS_MAX = 200;
/** Runs of an actor after which it is no longer chance if it has not seen what it must. */
const RUNS_TO_SEE_ALL = 30;

export interface SystemOptions {
  readonly seed?: number | undefined;
  /** Runs `seed` without the second run that checks determinism. */
  readonly isOnce?: boolean | undefined;
  readonly seeds: number;
  readonly from: number;
  /** Runs seeds for this long, instead of a number of them. */
  readonly minutes?: number | undefined;
  /** Undefined for the usual rotation. */
  readonly scenario?: string | undefined;
  readonly threads: number;
  readonly mutants?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  /** Runs the seeds, in place of new processes. */
  readonly runner?: SeedRunner;
  /** Goes on after a seed that fails. */
  readonly keepGoing?: boolean | undefined;
  /** Module of a project's own application. */
  readonly applicationUrl?: string | undefined;
}

type Say = (line: string) => void;

/** Runs seeds of the whole system until one fails, or its mutants. @param say receives the report, line by line */
export async function simulateSystem(options: SystemOptions, say: Say): Promise<Verdict> {
  const { scenarios, rotation, mutants } = await loadSimulation(options.applicationUrl);
  const all = scenarios.map(({ name }) => name);
  const names = all.filter((name) => name === (options.scenario ?? name));
  if (names.length === 0) {
    say(`there is no scenario ${options.scenario}; choose from ${all.join(", ")}`);
    return Verdict.BadFile;
  }
  if (options.mutants !== true) {
    return runSeeds(
      options,
      options.scenario === undefined ? rotation : names,
      new Totals(scenarios.filter(isActor)),
      say,
    );
  }
  const chosen = mutants.filter(({ scenario }) => names.includes(scenario));
  return runMutants(chosen, options.threads, say);
}

async function runSeeds(
  options: SystemOptions,
  names: readonly string[],
  totals: Totals,
  say: Say,
): Promise<Verdict> {
  const { seed: only, minutes, applicationUrl } = options;
  const count = only !== undefined ? 1 : minutes === undefined ? options.seeds : Infinity;
  const endMs = performance.now() + (minutes ?? Infinity) * 60_000;
  let verdict: Verdict = Verdict.Clean;
  let begun = 0;
  const goesOn = (): boolean =>
    begun < count && performance.now() < endMs && (verdict === Verdict.Clean || options.keepGoing === true);
  await inParallel(Math.min(options.threads, count), async () => {
    const runner = options.runner ?? new SeedRunner({ edits: [], applicationUrl });
    while (goesOn()) {
      const seed = (only ?? options.from) + begun++;
      const isLast = only !== undefined || (begun === count && applicationUrl === undefined);
      const isTwice = begun % REPLAY_EVERY === 0 || (isLast && options.isOnce !== true);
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
            ...(outcome.features.length === 0 ? [] : [`together: ${outcome.features.join(", ")}`]),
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
    if (runner !== options.runner) runner.close();
  });
  if (verdict === Verdict.Clean || options.keepGoing === true) say(totals.table());
  const unseen = totals.unseen(RUNS_TO_SEE_ALL);
  if (unseen.length === 0 || verdict !== Verdict.Clean) return verdict;
  say(`NOT FOUND in any seed: ${unseen.join(", ")}`);
  return Verdict.Liveness;
}

/** Each mutant needs a seed that breaks its invariant, and that is clean without the mutant. */
async function runMutants(mutants: readonly SystemMutant[], threads: number, say: Say): Promise<Verdict> {
  let verdict: Verdict = Verdict.Clean;
  // Many mutants share their seed, and a warm process runs one in a fraction of a new one's time.
  const unbrokenRuns = new Map<string, Promise<SystemOutcome>>();
  const waiting = mutants.entries();
  await inParallel(threads, async () => {
    const right = new SeedRunner();
    const switched = new SeedRunner({ edits: [], switched: mutants.map(({ edits }) => edits) });
    try {
      for (const [at, mutant] of waiting) {
        const { name, scenario, invariant, foundBy = 1 } = mutant;
        const first = await switched.run({ seed: foundBy, scenario, mutant: at });
        const seed = first.violation?.invariant === invariant ? foundBy : await seedThatFinds(mutant);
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
      for (const runner of [right, switched]) runner.close();
    }
  });
  return verdict;
}

/** Searches in a process of its own, where every edit has its effect. */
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
