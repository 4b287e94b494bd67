import { statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Application } from "@lockstep/host/application";
import { backtest } from "@lockstep/host/tools/backtest/backtest";
import { backtestLines } from "@lockstep/host/tools/backtest/report-text";
import { guardedApplication } from "@lockstep/host/node/guarded-application";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { NotedAnswersComparison } from "../../node-data/noted-answers.ts";
import { type OpenedPast, withPast } from "../../node-data/open-past.ts";
import { OutputComparison } from "../../node-data/replay-comparison.ts";
import { machineToBeginWith, type ReplayRange } from "../../node-data/replay-start.ts";
import { progressBar } from "../../output/progress.ts";
import { shownText } from "../../output/terminal-text.ts";
import { print, printError, setExitCode } from "../../output/terminal.ts";

interface BacktestOptions extends ReplayRange {
  readonly json?: true;
}

/** Adds `lockstep backtest`, which tries an extension on a node's log. It changes nothing, and the node may be running. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("backtest")
    .description("replay the log with an extension, and report what it would have changed")
    .argument("<extension>", "name of an extension that the application lists")
    .argument("[capture]", "file that `lockstep capture` wrote; default: the log in --data")
    .option(
      "--from <snapshot>",
      "start from this snapshot file, or from the nearest snapshot before this position",
    )
    .option("--to <position>", "stop after this position", positiveInteger)
    .option("--json", "print JSON")
    .action((name: string, capture: string | undefined, options: BacktestOptions) => {
      checkCompiled(cluster.application, name);
      // A hook that reads the clock would halt the cluster: here it fails, and is reported.
      const application = guardedApplication(cluster.application);
      return withPast(cluster, (opened) => run(application, name, opened, options), capture);
    });
}

function run(
  application: Application,
  name: string,
  { past, capture }: OpenedPast,
  options: BacktestOptions,
): void {
  const machine = machineToBeginWith(past, replayableOf(application, past), options, printError);
  const comparison =
    capture === undefined
      ? new NotedAnswersComparison(past, application)
      : new OutputComparison(past, application, capture.outputs);
  const bar = progressBar("backtest", past.log.lastIndex);
  const report = backtest(name, {
    log: past.log,
    machine,
    ...(options.to === undefined ? {} : { toPosition: options.to }),
    onOutputs(outputs, batch) {
      comparison.onBatch(machine, outputs, batch);
      bar.update(batch.index);
    },
  });
  bar.stop();
  print(options.json ? JSON.stringify(report, null, 2) : backtestLines(report).map(shownText).join("\n"));
  if (comparison.isSame) return;
  printError(
    "The figures are unreliable, because this build does not replay the past as it was. Put the change under a new version.",
  );
  for (const line of comparison.lines) printError(line);
  setExitCode(1);
}

/** Warns if the extension's source is newer than the code that is tried. */
function checkCompiled({ features = [] }: Application, name: string): void {
  const { extends: added, numbers } = features.find((feature) => feature.name === name) ?? {};
  if (added === undefined || numbers === undefined) return;
  const compiled = fileURLToPath(added.module);
  const source = join(dirname(numbers.path), basename(compiled).replace(/\.js$/, ".ts"));
  const changedMs = statSync(source, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (changedMs <= statSync(compiled).mtimeMs) return;
  printError(`${source} is newer than its compiled code, which the backtest runs: run npm run build first`);
}
