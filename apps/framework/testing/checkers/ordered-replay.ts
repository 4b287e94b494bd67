import type { SequentialModel } from "./linearizability/sequential-model.ts";

/** An input that took effect, and its answer; undefined if unknown. */
export interface Step<Input, Output> {
  readonly input: Input;
  readonly output: Output | undefined;
}

/** Greatest number of parallel states; above it, the replay gives up. */
const STATES_MAX = 256;

export type ReplayEnd<State> =
  | { readonly verdict: "explained" }
  /** The step at `at` is possible in none of these states, to which all earlier steps led. */
  | { readonly verdict: "impossible"; readonly at: number; readonly states: readonly State[] }
  | { readonly verdict: "undecided" };

/**
 * Replays steps in a known order, in one pass. A model with hidden choices, such as a hold that may have timed
 * out, is in several states at once.
 */
export function replayInOrder<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  steps: readonly Step<Input, Output>[],
): ReplayEnd<State> {
  let states: readonly State[] = [model.initial];
  for (const [at, { input, output }] of steps.entries()) {
    const after = states.flatMap((state) => model.step(state, input, output));
    if (after.length === 0) return { verdict: "impossible", at, states };
    states = after.length === 1 ? after : withoutTwins(model, after);
    if (states.length > STATES_MAX) return { verdict: "undecided" };
  }
  return { verdict: "explained" };
}

function withoutTwins<State>(
  model: Pick<SequentialModel<State, unknown, unknown>, "identify">,
  states: readonly State[],
): State[] {
  return [...new Map(states.map((state) => [model.identify(state), state])).values()];
}
