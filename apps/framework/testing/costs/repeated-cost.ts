import { MachineRun } from "../machine/machine-run.ts";
import type { Step } from "../step.ts";
import type { Tested } from "../machine/tested.ts";
import type { Vocabulary } from "../drawing/vocabulary.ts";
import { beginMeasuring, COST_MAX, type Taken } from "./cost-meter.ts";

/** Tolerance for a busy machine, which may take three times as long as a quiet one even at its best. */
const SLACK = 3;
const REPEATS_MAX = 4;

export function isFarAbove({ milliseconds, mebibytes }: Taken): boolean {
  return milliseconds > SLACK * COST_MAX.milliseconds || mebibytes > COST_MAX.mebibytes;
}

/**
 * Repeats steps on new machines until the last one is within the limits, so that other programs on the computer cannot
 * make a step look too expensive.
 *
 * @returns the lowest cost of the last step; `undefined` if it was within the limits once
 */
export function costEachTime(
  tested: Tested,
  vocabulary: Vocabulary,
  steps: readonly Step[],
): Taken | undefined {
  const least: Taken = { milliseconds: Infinity, mebibytes: Infinity };
  for (let repeat = 0; repeat < REPEATS_MAX; repeat++) {
    const run = new MachineRun(tested, vocabulary);
    for (const step of steps.slice(0, -1)) run.play(step);
    const taken = beginMeasuring();
    run.play(steps.at(-1)!);
    const { milliseconds, mebibytes } = taken();
    least.milliseconds = Math.min(least.milliseconds, milliseconds);
    least.mebibytes = Math.min(least.mebibytes, mebibytes);
    if (!isFarAbove(least)) return undefined;
  }
  return least;
}
