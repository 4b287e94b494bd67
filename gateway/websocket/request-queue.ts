import type { RequestEntry } from "../catalog.ts";
import type { Awaitable } from "../requests/awaitable.ts";

/** Result of looking up the names in a request. */
export interface LookedUp {
  /** True if a command of this kind could change the result. */
  dependsOn?(command: RequestEntry): boolean;
}

/** Exactly one of `send` and `refuse` ends it. Neither throws. */
export interface QueuedRequest<Found extends LookedUp = LookedUp> {
  /** Undefined if the request has no names. It may be called again. */
  readonly lookUp: (() => Awaitable<Found>) | undefined;
  send(found: Found | undefined): void;
  /** Called with the error of the look-up. */
  refuse(error: unknown): void;
}

interface Waiting {
  readonly request: QueuedRequest;
  state: "new" | "lookingUp" | "found" | "failed";
  found: LookedUp | undefined;
  error: unknown;
  /** Number of commands that were answered when the look-up began. */
  seenAnswers: number;
  after?: () => void;
}

/** The commands of one kind that a connection has sent. */
interface Sent {
  readonly entry: RequestEntry;
  unanswered: number;
  /** Number of the last answer, among all of the connection. */
  lastAnswer: number;
}

/** Most requests that look up ahead of their turn: a node limits the waiting queries of a principal. */
const LOOK_AHEAD_MAX = 256;

/**
 * Sends a connection's requests in the order of their arrival, though some must look up a symbol or an order first.
 *
 * Invariant: a name means what it would if each request had waited for the answers to all commands before it. Look-ups
 * run side by side, so one may miss an earlier command, such as the order that it amends. It is then repeated after that
 * command's answer.
 */
export class RequestQueue {
  readonly #waiting: Waiting[] = [];
  readonly #sent: Sent[] = [];
  /** Number of waiting requests, from the first one, whose look-up has begun. */
  #begun = 0;
  #answers = 0;
  #isAdvancing = false;

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Sends the request at once if nothing is before it, and its names are at hand. */
  add<Found extends LookedUp>(request: QueuedRequest<Found>): void {
    this.#waiting.push({ request, state: "new", found: undefined, error: undefined, seenAnswers: 0 });
    this.#advance();
  }

  /** Runs a function when all present requests have left. It replaces an earlier one at that place, so it needs no room. */
  afterLast(run: () => void): void {
    if (this.isEmpty) run();
    else this.#waiting.at(-1)!.after = run;
  }

  /** Call it for every command of the connection, also one that has bypassed the empty queue. */
  noteSent(command: RequestEntry): void {
    this.#sentOf(command).unanswered++;
  }

  noteAnswered(command: RequestEntry): void {
    const sent = this.#sentOf(command);
    sent.unanswered--;
    sent.lastAnswer = ++this.#answers;
    // Not within this call: the port is still handing out the answer's bytes.
    if (sent.unanswered === 0 && !this.isEmpty) queueMicrotask(() => this.#advance());
  }

  #sentOf(entry: RequestEntry): Sent {
    for (const sent of this.#sent) if (sent.entry === entry) return sent;
    return this.#sent[this.#sent.push({ entry, unanswered: 0, lastAnswer: 0 }) - 1];
  }

  #advance(): void {
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    const waiting = this.#waiting;
    while (waiting.length > 0) {
      while (this.#begun < Math.min(waiting.length, LOOK_AHEAD_MAX)) this.#lookUp(waiting[this.#begun++]);
      if (!this.#settle(waiting[0])) break;
      this.#begun--;
      const { request, state, found, error, after } = waiting.shift()!;
      if (state === "failed") request.refuse(error);
      else request.send(found);
      after?.();
    }
    this.#isAdvancing = false;
  }

  /** Repeats the first request's look-up if it may have missed a command. @returns true if its result is final */
  #settle(first: Waiting): boolean {
    if (first.state === "lookingUp") return false;
    let isStale = false;
    for (const { entry, unanswered, lastAnswer } of this.#sent) {
      if (unanswered === 0 && lastAnswer <= first.seenAnswers) continue;
      // Any command may create what was not found: an extension can list a market.
      if (first.state !== "failed" && first.found?.dependsOn?.(entry) !== true) continue;
      if (unanswered > 0) return false;
      isStale = true;
    }
    if (isStale) this.#lookUp(first);
    return !isStale || this.#settle(first);
  }

  #lookUp(waiting: Waiting): void {
    waiting.seenAnswers = this.#answers;
    try {
      const found = waiting.request.lookUp?.();
      if (!(found instanceof Promise)) return succeed(waiting, found);
      waiting.state = "lookingUp";
      void found
        .then(
          (later) => succeed(waiting, later),
          (error: unknown) => fail(waiting, error),
        )
        .then(() => this.#advance());
    } catch (error) {
      fail(waiting, error);
    }
  }
}

function succeed(waiting: Waiting, found: LookedUp | undefined): void {
  waiting.state = "found";
  waiting.found = found;
}

function fail(waiting: Waiting, error: unknown): void {
  waiting.state = "failed";
  waiting.error = error;
}
