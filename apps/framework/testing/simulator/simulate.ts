import { HistoryFileError } from "../checkers/history-file.ts";
import { TextFileError } from "@lockstep/host/node/files/text-file";
import { SeedRunner } from "../system/seed-runner.ts";
import { simulateSystem } from "../system/simulate-system.ts";
import { checkHistoryFile, describeReport } from "./check-file.ts";
import { failedSeeds } from "./failed-seeds.ts";
import { minimise } from "./minimise.ts";
import { runMutants } from "./mutants.ts";
import type { SimulateOptions } from "./options.ts";
import { readScript, regressionPaths, ScriptFileError, writeScript } from "./script-file.ts";
import { runSeeds } from "./seed-pool.ts";
import { requestOf, runSeed, scriptOf, type SeedOutcome, type SeedRequest } from "./seed-run.ts";
import { Totals } from "./totals.ts";
import { NOT_DETERMINISTIC, Verdict, verdictOf } from "./verdict.ts";
import { WORKLOADS } from "./workloads/workloads.ts";

export { Verdict };

/** Number of seeds after which one is run twice. */
const REPLAY_EVERY = 20;

/** Carries out the command; seeds run until one fails. @param say receives the report, line by line */
export async function simulate(options: SimulateOptions, say: (line: string) => void): Promise<Verdict> {
  if (options.check !== undefined) return checkFile(options.check, say);
  if (options.regressions && options.script === undefined) return runRegressions(say);
  if (options.system === true || options.scenario !== undefined) return simulateSystem(options, say);
  if (options.mutants) {
    return (await runMutants(options.service ?? "register", say)) === 0 ? Verdict.Clean : Verdict.Correctness;
  }
  if (options.script !== undefined) return runScripts([options.script], say);
  return runAll(options, say);
}

async function runAll(options: SimulateOptions, say: (line: string) => void): Promise<Verdict> {
  const totals = new Totals();
  const { seed, record } = options;
  const count = seed === undefined ? options.seeds : 1;
  let verdict: Verdict = Verdict.Clean;
  let last: SeedOutcome | undefined;
  const onOutcome = (outcome: SeedOutcome): "more" | "enough" => {
    const { request, violation, traceHash, secondTraceHash } = outcome;
    totals.add(outcome);
    if (violation !== undefined) {
      say(describeFailure(outcome, options));
      verdict = verdictOf(violation.invariant);
    } else if (secondTraceHash !== undefined && secondTraceHash !== traceHash) {
      say(
        `seed ${request.seed} is not deterministic: its trace has hash ${hex(traceHash)}, then ${hex(secondTraceHash)}\n` +
          `repeat it: ${commandFor(request, options)} ${NOT_DETERMINISTIC}`,
      );
      verdict = Verdict.NotDeterministic;
    } else if (secondTraceHash !== undefined) {
      say(`${totals.progress(count)}; seed ${request.seed} twice: trace ${hex(traceHash)}`);
    }
    last = outcome;
    return verdict === Verdict.Clean ? "more" : "enough";
  };
  const threads = Math.max(1, Math.min(options.threads, count));
  await runSeeds(requests(options, seed ?? options.from, count), threads, onOutcome);
  if (record !== undefined && last !== undefined) await writeRecord(record, last, say);
  if (verdict === Verdict.Clean) say(totals.table());
  return verdict;
}

function* requests(options: SimulateOptions, first: number, count: number): Generator<SeedRequest> {
  for (let nth = 0; nth < count; nth++) {
    const seed = first + nth;
    yield {
      seed,
      service: serviceOf(seed, options),
      seconds: options.hours * 3_600,
      nodes: options.nodes,
      isTwice: (nth + 1) % REPLAY_EVERY === 0 || (options.seed !== undefined && options.isOnce !== true),
    };
  }
}

async function writeRecord(path: string, outcome: SeedOutcome, say: (line: string) => void): Promise<void> {
  const script = scriptOf(outcome);
  const shorter = outcome.violation === undefined ? undefined : await minimise(script);
  writeScript(path, shorter ?? script);
  const count = (shorter ?? script).actions.length;
  const what = shorter === undefined ? "" : `, which break: ${shorter.found}`;
  say(`${path}: ${count} actions of ${script.actions.length}${what}`);
}

/** Runs every script and every seed that has failed before, until one fails again. */
async function runRegressions(say: (line: string) => void): Promise<Verdict> {
  const ofScripts = await runScripts(regressionPaths(), say);
  if (ofScripts !== Verdict.Clean) return ofScripts;
  const runner = new SeedRunner(); // A warm process runs a seed in half the time.
  return runFailedSeeds(runner, say).finally(() => runner.close());
}

async function runFailedSeeds(runner: SeedRunner, say: (line: string) => void): Promise<Verdict> {
  for (const { line, options } of await failedSeeds()) {
    if (options === undefined) {
      say(`skipped, because no product has it: ${line}`);
      continue;
    }
    const report: string[] = [];
    const verdict = await simulate({ ...options, runner }, (text) => report.push(text));
    say(verdict === Verdict.Clean ? `clean: ${line}` : report.join("\n"));
    if (verdict !== Verdict.Clean) return verdict;
  }
  return Verdict.Clean;
}

async function runScripts(paths: readonly string[], say: (line: string) => void): Promise<Verdict> {
  for (const path of paths) {
    let outcome: SeedOutcome;
    try {
      outcome = await runSeed(requestOf(readScript(path)));
    } catch (error) {
      if (!isOfFile(error)) throw error;
      say((error as Error).message);
      return Verdict.BadFile;
    }
    const { violation, notes } = outcome;
    if (violation !== undefined) {
      say([`${path} fails: ${violation.message}`, ...notes.map((note) => `  ${note}`)].join("\n"));
      return verdictOf(violation.invariant);
    }
    say(`clean: ${path}`);
  }
  return Verdict.Clean;
}

/** Judges a recorded history. */
export function checkFile(path: string, say: (line: string) => void): Verdict {
  try {
    const report = checkHistoryFile(path);
    say(describeReport(report));
    if (report.verdict === "undecided") return Verdict.Undecided;
    return report.verdict === "linearizable" ? Verdict.Clean : Verdict.Correctness;
  } catch (error) {
    if (!isOfFile(error)) throw error;
    say((error as Error).message);
    return Verdict.BadFile;
  }
}

/** True if a file that the user named cannot be read or has the wrong format. */
function isOfFile(error: unknown): boolean {
  const kinds = [ScriptFileError, HistoryFileError, TextFileError];
  return kinds.some((kind) => error instanceof kind) || (error as NodeJS.ErrnoException).code === "ENOENT";
}

function describeFailure(
  { request, faults, snapshots, violation, notes }: SeedOutcome,
  options: SimulateOptions,
): string {
  return [
    `seed ${request.seed} fails: ${violation!.message}`,
    `repeat it: ${commandFor(request, options)}`,
    `drawn: ${JSON.stringify({ ...faults, snapshots })}`,
    "what happened last (seconds):",
    ...notes.map((note) => `  ${note}`),
  ].join("\n");
}

function commandFor({ seed, service }: SeedRequest, options: SimulateOptions): string {
  const nodes = options.nodes === undefined ? "" : ` --nodes ${options.nodes}`;
  const parts = `--seed 0x${seed.toString(16)} --service ${service}${nodes} --hours ${options.hours}`;
  return `npm run simulate -- ${parts}`;
}

function serviceOf(seed: number, { service }: SimulateOptions): string {
  const names = Object.keys(WORKLOADS);
  return service ?? names[seed % names.length]!;
}

function hex(hash: number): string {
  return hash.toString(16).padStart(8, "0");
}
