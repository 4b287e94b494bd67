import { HaltedError, machineBefore, type Past, positionsOf } from "@lockstep/cluster/time-travel/past";
import type { Application } from "../../application.ts";
import { backtest } from "../backtest/backtest.ts";
import { backtestLines } from "../backtest/report-text.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";

/** Describes what each extension of an application would have changed in a recorded log. */
export function backtestsOf(application: Application, past: Past): string[] {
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
