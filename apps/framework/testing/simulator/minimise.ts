import type { TimedAction, TroubleScript } from "./faults/trouble-action.ts";
import { requestOf, runSeed, type SeedOutcome } from "./seed-run.ts";

/** Greatest number of runs; each takes about a second. */
const RUNS_MAX = 80;

/**
 * Removes actions from a failing script that the failure does not need: first halves, then smaller parts.
 *
 * Drawn faults wait until the cluster can survive them, and a script does not. So the shorter script may fail for a
 * combination that no cluster survives: run it again after the fix, and keep the whole script if it still fails.
 *
 * @returns a shorter script that breaks the same invariant; undefined if the script breaks none
 */
export async function minimise(script: TroubleScript): Promise<TroubleScript | undefined> {
  let last = await runSeed(requestOf(script));
  if (last.violation === undefined) return undefined;
  const { invariant } = last.violation;
  let runs = 0;
  const fails = async (
    actions: readonly TimedAction[],
    seconds: number,
  ): Promise<SeedOutcome | undefined> => {
    runs++;
    const outcome = await runSeed(requestOf({ ...script, actions, seconds }));
    return outcome.violation?.invariant === invariant ? outcome : undefined;
  };
  let { actions, seconds } = script;
  const endUs = last.simulatedUs;
  const before = actions.filter(([us]) => us <= endUs);
  if ((await fails(before, seconds)) !== undefined) actions = before;
  for (let size = Math.ceil(actions.length / 2); size >= 1 && runs < RUNS_MAX; size = Math.floor(size / 2)) {
    for (let from = 0; from < actions.length && runs < RUNS_MAX;) {
      const rest = [...actions.slice(0, from), ...actions.slice(from + size)];
      const outcome = await fails(rest, seconds);
      if (outcome === undefined) {
        from += size;
      } else {
        actions = rest;
        last = outcome;
      }
    }
  }
  const shorter = Math.ceil(last.simulatedUs / 1_000_000);
  if (shorter < seconds && (await fails(actions, shorter)) !== undefined) seconds = shorter;
  return { ...script, actions, seconds, found: last.violation!.message.split("\n", 1)[0]! };
}
