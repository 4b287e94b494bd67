import type { Markets } from "@lockstep/trading/client";
import type { FixMessage } from "../codec/message.ts";

/**
 * Carries out a request of a client. It sends the request's command before it awaits anything, to keep their order.
 *
 * @returns a promise that resolves when the cluster has replied; without one, the handler calls `noteReplied` or `answer`
 */
export type Handler = (request: Request, markets: Markets) => Promise<void> | void;

/** Request of a client, until the client need not send it again. */
export interface Request {
  readonly message: FixMessage;
  /**
   * Ends the request when all earlier ones have ended. Further calls have no effect.
   *
   * @param send sends the answer at that moment; undefined if the report of an event was the answer
   */
  answer(send?: () => void): void;
  /** Notes that the request no longer takes room in the cluster, although it may wait for its report. */
  noteReplied(): void;
  /** Resolves when all earlier requests have ended. */
  turn(): Promise<void>;
}

class Unanswered implements Request {
  readonly message: FixMessage;
  next: Unanswered | undefined = undefined;
  /** Set when the request has its answer. */
  send: (() => void) | undefined = undefined;
  onTurn: (() => void) | undefined = undefined;
  #isReplied = false;
  readonly #listener: Listener;

  constructor(message: FixMessage, listener: Listener) {
    this.message = message;
    this.#listener = listener;
  }

  answer(send: () => void = nothing): void {
    this.send ??= send;
    this.noteReplied();
    this.#listener.onChange(this);
  }

  noteReplied(): void {
    if (this.#isReplied) return;
    this.#isReplied = true;
    this.#listener.onReplied();
  }

  turn(): Promise<void> {
    return new Promise((resolve) => {
      this.onTurn = resolve;
      this.#listener.onChange(this);
    });
  }
}

interface Listener {
  onChange(request: Unanswered): void;
  onReplied(): void;
}

/**
 * Sends answers in the order of their requests. One number then tells the next gateway which requests the client must
 * send again, and none of them has an answer in the log.
 */
export class Answers {
  /** Number of requests that have not ended. */
  count = 0;
  /** Number of those that wait for the cluster. */
  runningCount = 0;
  readonly #onEnd: (send: () => void) => void;
  readonly #onFewer: () => void;
  #first: Unanswered | undefined;
  #last: Unanswered | undefined;
  readonly #listener: Listener = {
    onChange: (request) => {
      if (request === this.#first) this.#sendDue();
    },
    onReplied: () => {
      this.runningCount--;
      this.#onFewer();
    },
  };

  /**
   * @param onEnd called when a request has ended, with the function that sends its answer, if it has one
   * @param onFewer called when one of the counts has fallen
   */
  constructor(onEnd: (send: () => void) => void, onFewer: () => void = nothing) {
    this.#onEnd = onEnd;
    this.#onFewer = onFewer;
  }

  /** Number of the first request that has not ended; undefined if all have. */
  get firstSequence(): number | undefined {
    return this.#first?.message.sequence;
  }

  add(message: FixMessage): Request {
    const own = new Unanswered(message, this.#listener);
    if (this.#first === undefined) this.#first = own;
    else this.#last!.next = own;
    this.#last = own;
    this.count++;
    this.runningCount++;
    return own;
  }

  #sendDue(): void {
    while (this.#first?.send !== undefined) {
      const { next, send } = this.#first;
      this.#first.next = undefined; // An ended request in the old generation would keep all later ones alive.
      this.#first = next;
      this.count--;
      if (send !== nothing) this.#onEnd(send);
      this.#onFewer();
    }
    this.#first?.onTurn?.();
  }
}

const nothing = (): void => undefined;
