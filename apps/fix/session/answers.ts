import type { Markets } from "@lockstep/trading/client";
import type { FixMessage } from "../codec/message.ts";

/** Carries out a request of a client. It sends the request's command before it awaits anything, to keep their order. */
export type Handler = (request: Request, markets: Markets) => Promise<void>;

/** Request of a client, until the client need not send it again. */
export interface Request {
  readonly message: FixMessage;
  /**
   * Ends the request when all earlier ones have ended. Further calls have no effect.
   *
   * @param send sends the answer at that moment; undefined if the report of an event was the answer
   */
  answer(send?: () => void): void;
  /** Resolves when all earlier requests have ended. */
  turn(): Promise<void>;
}

class Unanswered implements Request {
  readonly message: FixMessage;
  next: Unanswered | undefined = undefined;
  /** Set when the request has its answer. */
  send: (() => void) | undefined = undefined;
  onTurn: (() => void) | undefined = undefined;
  readonly #onChange: (request: Unanswered) => void;

  constructor(message: FixMessage, onChange: (request: Unanswered) => void) {
    this.message = message;
    this.#onChange = onChange;
  }

  answer(send: () => void = nothing): void {
    this.send ??= send;
    this.#onChange(this);
  }

  turn(): Promise<void> {
    return new Promise((resolve) => {
      this.onTurn = resolve;
      this.#onChange(this);
    });
  }
}

/**
 * Sends answers in the order of their requests. One number then tells the next gateway which requests the client must
 * send again, and none of them has an answer in the log.
 */
export class Answers {
  /** Number of requests that have not ended. */
  count = 0;
  readonly #onEnd: (send: () => void) => void;
  #first: Unanswered | undefined;
  #last: Unanswered | undefined;
  readonly #onChange = (request: Unanswered): void => {
    if (request === this.#first) this.#sendDue();
  };

  /** @param onEnd called when a request has ended, with the function that sends its answer */
  constructor(onEnd: (send: () => void) => void) {
    this.#onEnd = onEnd;
  }

  /** Number of the first request that has not ended; undefined if all have. */
  get firstSequence(): number | undefined {
    return this.#first?.message.sequence;
  }

  add(message: FixMessage): Request {
    const own = new Unanswered(message, this.#onChange);
    if (this.#first === undefined) this.#first = own;
    else this.#last!.next = own;
    this.#last = own;
    this.count++;
    return own;
  }

  #sendDue(): void {
    while (this.#first?.send !== undefined) {
      const { next, send } = this.#first;
      this.#first.next = undefined; // An ended request in the old generation would keep all later ones alive.
      this.#first = next;
      this.count--;
      this.#onEnd(send);
    }
    this.#first?.onTurn?.();
  }
}

const nothing = (): void => undefined;
