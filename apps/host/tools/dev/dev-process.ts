import { join } from "node:path";
import { Capture } from "@lockstep/cluster/time-travel/capture-file";
import { HaltedError, machineBefore, type Past, positionsOf } from "@lockstep/cluster/time-travel/past";
import type { Application } from "../../application.ts";
import { runApplication } from "../../run-application.ts";
import { FILLED_FILE, lostDataLines, readFilled } from "../../node/versions/lost-data.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { backtest } from "../backtest/backtest.ts";
import { backtestLines } from "../backtest/report-text.ts";
import { type ChangedAnswers, changedAnswers } from "./changed-answers.ts";
import { guardedApplication } from "../../node/guarded-application.ts";
import { recordPast } from "./record-past.ts";

/** Request of `lockstep dev` to this process; it has one of the optional members. */
export interface DevRequest {
  /** URL of the compiled module with the application. The first request loads it. */
  readonly module: string;
  /** Compares the answers in this capture with those of this build. */
  readonly compare?: string;
  /** Runs a node with these options. The node reports `ready` or `failed`. */
  readonly run?: readonly string[];
  /** Writes the node's past into this capture, with the answers of this build. */
  readonly record?: string;
}

export type DevReport =
  | { readonly recorded: true }
  | {
      readonly answers: ChangedAnswers;
      readonly backtests: readonly string[];
      readonly lost: readonly string[];
    }
  | { readonly failed: string };

/**
 * Program that `lockstep dev` starts for each build of the developer's code, because a process loads a module only once. It loads all
 * other code at once and waits for a request, so that a saved change does not wait for that.
 *
 *     dev-process.js DATA
 */
const data = process.argv[2]!;
void Promise.all([import("../../application-node.ts"), import("@lockstep/gateway/gateway")]);

let loading: Promise<Application> | undefined;

async function answer({ module, compare, record, run }: DevRequest): Promise<void> {
  if (compare === undefined && record === undefined && run === undefined) return; // The node has other messages.
  loading ??= import(module).then((loaded: { readonly application: Application }) =>
    guardedApplication(loaded.application),
  );
  const application = await loading;
  if (compare !== undefined) {
    const past = Capture.open(compare);
    const lost = lostDataLines(application, readFilled(join(data, FILLED_FILE)), data);
    const answers = changedAnswers(application, past);
    // A backtest compares with a replay, which is then no longer the past: the changed answers tell more.
    report({ answers, backtests: answers.count === 0 ? backtestsOf(application, past) : [], lost });
  }
  if (record !== undefined) {
    await recordPast(application, join(data, "node-1"), record);
    report({ recorded: true });
  }
  if (run !== undefined) {
    process.argv.splice(2, Number.POSITIVE_INFINITY, "--nodes", "1", "--data", data, ...run);
    await runApplication(application);
  }
}

function report(message: DevReport): void {
  process.send!(message);
}

process.on("message", (request: DevRequest) => {
  answer(request).catch((error: Error) => report({ failed: error.message }));
});

/** Describes what each extension of an application would have changed in a recorded log. */
function backtestsOf(application: Application, past: Past): string[] {
  const extensions = (application.features ?? []).filter((feature) => feature.extends !== undefined);
  return extensions.flatMap(({ name }) => {
    const machine = machineBefore(past, replayableOf(application, past), positionsOf(past.log).first - 1);
    try {
      return backtestLines(backtest(name, { log: past.log, machine }));
    } catch (error) {
      if (error instanceof HaltedError) return []; // The comparison of the answers reports it.
      throw error;
    }
  });
}
