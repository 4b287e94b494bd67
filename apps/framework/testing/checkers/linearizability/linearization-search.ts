import { BitSet } from "./bit-set.ts";
import type { HistoryEvent } from "../history-events.ts";
import { OpenOperations } from "./open-operations.ts";
import type { Operation } from "../operation.ts";
import { SeenConfigurations } from "./seen-configurations.ts";
import type { SequentialModel } from "./sequential-model.ts";

export type Verdict = "linearizable" | "not linearizable" | "undecided";

/** Limits of a search. A search that reaches one is undecided, which is not a pass. */
export interface SearchBounds {
  /** Calls of the model's step; each may cost as much memory as a state and a few words. */
  readonly stepsMax: number;
  /** Called now and then, for callers with a clock. */
  readonly isOver?: () => boolean;
}

export interface SearchResult<State> {
  readonly verdict: Verdict;
  readonly steps: number;
  /**
   * Indices of operations in an order that explains the replies: all of them if linearizable, otherwise those up
   * to `blockedAt`, which no order passed.
   */
  readonly order: readonly number[];
  /** State at the end of the order. */
  readonly state: State;
  /** The return that no order passed; undefined if linearizable, or if the search stopped earlier. */
  readonly blockedAt: number | undefined;
}

interface Choice<State> {
  readonly operation: number;
  readonly before: State;
  /** Selects one of several possible next states. */
  readonly branch: number;
}

const STEPS_BETWEEN_LOOKS = 256;

/**
 * Searches for an order of the operations that explains every reply and agrees with real time (Wing and Gong: any
 * operation may come next that was called before the first remaining return; Lowe: no configuration is visited twice).
 *
 * @param events of these operations, from `eventsOf`
 */
export class LinearizationSearch<State, Input, Output> {
  private readonly open: OpenOperations;
  private readonly seen = new SeenConfigurations();
  private readonly choices: Choice<State>[] = [];
  /**
   * Number of each operation in its bit set: completed and unknown ones are numbered separately, in the order of calls.
   */
  private readonly bit: Int32Array;
  /** Equivalent operation that may come first, for operations that have one. */
  private readonly twin: ReadonlyMap<number, number>;
  private readonly completed: BitSet;
  private readonly unknown: BitSet;
  private state: State;
  private steps = 0;
  private blockedAt: number | undefined;
  private readonly longest: number[] = [];
  /**
   * Length of the common beginning of the longest order and the present choices, so that saving the longest order
   * copies only the rest.
   */
  private longestShared = 0;
  private longestState: State;

  constructor(
    private readonly model: SequentialModel<State, Input, Output>,
    private readonly operations: readonly Operation<Input, Output>[],
    events: readonly HistoryEvent[],
    private readonly bounds: SearchBounds,
  ) {
    this.open = new OpenOperations(events, operations.length);
    this.bit = new Int32Array(operations.length);
    let completedCount = 0;
    let unknownCount = 0;
    for (const { operation, isReturn } of events) {
      if (isReturn) continue;
      this.bit[operation] = this.open.isUnknown(operation) ? unknownCount++ : completedCount++;
    }
    this.twin = twinsOf(model, operations, events);
    this.completed = BitSet.ofSize(completedCount);
    this.unknown = BitSet.ofSize(unknownCount);
    this.state = model.initial;
    this.longestState = model.initial;
    this.seen.add(this.completed, this.unknown, model.identify(model.initial));
  }

  run(): SearchResult<State> {
    if (this.open.completedCount === 0) return this.result("linearizable");
    let candidate = this.open.firstCandidate();
    while (!this.isStopped()) {
      let branch = 0;
      if (candidate === undefined) {
        this.noteBlocked();
        const choice = this.choices.pop();
        if (choice === undefined) return this.result("not linearizable");
        this.takeBack(choice);
        candidate = choice.operation;
        branch = choice.branch + 1;
      }
      if (!this.choose(candidate, branch)) {
        candidate = this.open.candidateAfter(candidate);
      } else if (this.open.completedCount === 0) {
        return this.result("linearizable");
      } else {
        candidate = this.open.firstCandidate();
      }
    }
    return this.result("undecided");
  }

  /** Linearizes an operation next, if that is possible and leads to a new configuration. */
  private choose(operation: number, firstBranch: number): boolean {
    const { input, reply } = this.operations[operation]!;
    const twin = this.twin.get(operation);
    if (twin !== undefined && !this.unknown.has(this.bit[twin])) return false;
    const before = this.state;
    const states = this.model.step(before, input, reply?.output);
    this.steps++;
    const bits = this.bitsOf(operation);
    bits.add(this.bit[operation]);
    for (let branch = firstBranch; branch < states.length; branch++) {
      const state = states[branch]!;
      if (!this.seen.add(this.completed, this.unknown, this.model.identify(state))) continue;
      this.choices.push({ operation, before, branch });
      this.state = state;
      this.open.take(operation);
      return true;
    }
    bits.delete(this.bit[operation]);
    return false;
  }

  private takeBack({ operation, before }: Choice<State>): void {
    this.state = before;
    this.longestShared = Math.min(this.longestShared, this.choices.length);
    this.open.putBack(operation);
    this.bitsOf(operation).delete(this.bit[operation]);
  }

  private bitsOf(operation: number): BitSet {
    return this.open.isUnknown(operation) ? this.unknown : this.completed;
  }

  private noteBlocked(): void {
    const event = this.open.firstReturn();
    if (this.blockedAt !== undefined && event <= this.blockedAt) return;
    this.blockedAt = event;
    this.longest.length = this.longestShared;
    while (this.longest.length < this.choices.length) {
      this.longest.push(this.choices[this.longest.length]!.operation);
    }
    this.longestShared = this.longest.length;
    this.longestState = this.state;
  }

  private isStopped(): boolean {
    if (this.steps >= this.bounds.stepsMax) return true;
    return this.steps % STEPS_BETWEEN_LOOKS === 0 && this.bounds.isOver?.() === true;
  }

  private result(verdict: Verdict): SearchResult<State> {
    const isDone = verdict === "linearizable";
    return {
      verdict,
      steps: this.steps,
      order: isDone ? this.choices.map(({ operation }) => operation) : this.longest,
      state: isDone ? this.state : this.longestState,
      blockedAt: isDone ? undefined : this.blockedAt,
    };
  }
}

/** Finds for operations of unknown outcome the last earlier one with the same input. */
function twinsOf<Input>(
  model: Pick<SequentialModel<unknown, Input, unknown>, "identifyInput">,
  operations: readonly Operation<Input, unknown>[],
  events: readonly HistoryEvent[],
): Map<number, number> {
  const twins = new Map<number, number>();
  const latest = new Map<string, number>();
  for (const { operation, isReturn } of events) {
    const { input, reply } = operations[operation]!;
    if (isReturn || reply !== undefined) continue;
    const key = model.identifyInput?.(input);
    if (key === undefined) continue;
    const before = latest.get(key);
    if (before !== undefined) twins.set(operation, before);
    latest.set(key, operation);
  }
  return twins;
}
