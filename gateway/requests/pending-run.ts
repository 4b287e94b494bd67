import type { Outcome, RunListener } from "../cluster-port.ts";
import type { AnswerHandler } from "./pending-answers.ts";

/** Waits for the answers to a run in one slot of `PendingAnswers`, and passes each on exactly once. Hot path. */
export class PendingRun implements RunListener, AnswerHandler {
  readonly #listener: RunListener;
  readonly #onComplete: () => void;
  readonly #isAnswered: Uint8Array;
  #unansweredCount: number;

  /** @param onComplete frees the slot */
  constructor(count: number, listener: RunListener, onComplete: () => void) {
    this.#listener = listener;
    this.#onComplete = onComplete;
    this.#isAnswered = new Uint8Array(count);
    this.#unansweredCount = count;
  }

  onRunAnswer(
    index: number,
    outcome: Outcome,
    view: DataView,
    offset: number,
    length: number,
    position: number,
  ): void {
    if (this.#isAnswered[index] === 1) return;
    this.#isAnswered[index] = 1;
    if (--this.#unansweredCount === 0) this.#onComplete();
    this.#listener.onRunAnswer(index, outcome, view, offset, length, position);
  }

  /** Ends the commands that the port has not answered by the slot's deadline. */
  onAnswer(outcome: Outcome): void {
    for (let index = 0; index < this.#isAnswered.length; index++) {
      this.onRunAnswer(index, outcome, NOTHING, 0, 0, 0);
    }
  }
}

const NOTHING = new DataView(new ArrayBuffer(0));
