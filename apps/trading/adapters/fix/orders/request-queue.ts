import type { FixMessage } from "../codec/message.ts";
import type { Handler } from "../session/answers.ts";

/** Keeps the order of requests behind one that sends several commands, each after the reply to the one before. */
export class RequestQueue {
  /** Requests that wait for such a one; undefined while none is under way. */
  #waiting: (() => void)[] | undefined;

  /**
   * Returns a handler that waits for its turn.
   *
   * @param isBlocking true for a request for which later ones wait. If it fails, the session ends, and the client sends them again
   */
  ordered(handler: Handler, isBlocking: (message: FixMessage) => boolean): Handler {
    const inTurn: Handler = (request, markets) => {
      const waiting = this.#waiting;
      if (waiting !== undefined) {
        return new Promise((resolve) => waiting.push(() => resolve(inTurn(request, markets))));
      }
      const handling = handler(request, markets);
      if (handling === undefined || !isBlocking(request.message)) return handling;
      this.#waiting = [];
      return handling.then(() => this.#release());
    };
    return inTurn;
  }

  /** Calls a function when all requests so far have been handed to their handlers. */
  afterWaiting(run: () => void): void {
    if (this.#waiting === undefined) run();
    else this.#waiting.push(() => this.afterWaiting(run));
  }

  #release(): void {
    const waiting = this.#waiting!;
    this.#waiting = undefined;
    for (const handle of waiting) handle();
  }
}
