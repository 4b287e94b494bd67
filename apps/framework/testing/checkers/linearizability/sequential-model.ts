/**
 * A service with a single client. States are values: `step` returns new ones and changes none.
 */
export interface SequentialModel<State, Input, Output> extends InputTraits<Input> {
  readonly initial: State;
  /**
   * Returns the possible next states; none if the operation cannot have this output. For an undefined, unknown output,
   * it returns the next states of all outputs.
   */
  step(state: State, input: Input, output: Output | undefined): readonly State[];
  /** Returns a text that is equal only for equal states. */
  identify(state: State): string;
  /** Expected answer, for explanations; only for models with one output for each input. */
  outputOf?(state: State, input: Input): Output;
}

/** A service with one output for each input, the usual case. A log of inputs can be replayed with it. */
export interface DeterministicModel<State, Input, Output> extends InputTraits<Input> {
  readonly initial: State;
  apply(state: State, input: Input): Applied<State, Output>;
  /** True if `actual` is a correct answer. */
  isSame(expected: Output, actual: Output): boolean;
  identify(state: State): string;
}

/** Optional properties that shorten a search. */
interface InputTraits<Input> {
  /**
   * Key of the part of the state that the operation uses. Parts must be independent, because each key is checked alone.
   * (Herlihy and Wing: a history is linearizable if it is so for every object.)
   */
  partitionOf?(input: Input): string;
  /**
   * Returns a text that is equal only for inputs with the same effect in every state; operations of unknown outcome are
   * then interchangeable.
   */
  identifyInput?(input: Input): string;
}

export interface Applied<State, Output> {
  readonly state: State;
  readonly output: Output;
}

/** @param model with one output for each input */
export function toSequential<State, Input, Output>(
  model: DeterministicModel<State, Input, Output>,
): SequentialModel<State, Input, Output> {
  return {
    ...model,
    step(state, input, output) {
      const applied = model.apply(state, input);
      return output === undefined || model.isSame(applied.output, output) ? [applied.state] : [];
    },
    outputOf: (state, input) => model.apply(state, input).output,
  };
}
