import { isWithinShare } from "@lockstep/domain/contract/values/shares";
import { type AnswerListener, Outcome } from "../cluster-port.ts";

/** Waits for one answer of the cluster. Called exactly once. */
export interface AnswerHandler {
  /** @param bytes valid during the call */
  onAnswer(outcome: Outcome, bytes: Uint8Array, position: number): void;
}

/**
 * Matches the cluster's answers with the requests that wait for them, through one listener and a slot per request,
 * without a promise or a closure per request. Bounded: `open` returns `undefined` when the principal's share is used up.
 *
 * A port promises to answer each request once. If it does not, the sweep ends the request with an unknown outcome, and
 * a late answer finds another generation in its slot.
 */
export class PendingAnswers implements AnswerListener {
  /** Called when a request opens while no other is in flight. */
  onBusy: (() => void) | undefined;
  readonly #handlers: (AnswerHandler | undefined)[];
  readonly #deadlinesMs: Float64Array;
  readonly #generations: Uint32Array;
  readonly #freeSlots: Uint32Array;
  /** Counter of each slot's principal, and the requests in flight by counter. Principals rarely have one in common. */
  readonly #counters: Uint16Array;
  readonly #held = new Uint32Array(COUNTERS);
  /** Number of requests for which each slot stands. */
  readonly #counts: Uint32Array;
  #freeCount: number;
  #inFlight = 0;

  /** @param capacity most requests in flight, at most 65,536 */
  constructor(capacity: number) {
    if (capacity < 1 || capacity > SLOTS_MAX) {
      throw new RangeError(`capacity is ${capacity}; it takes 1 to ${SLOTS_MAX}`);
    }
    this.#handlers = Array.from<AnswerHandler | undefined>({ length: capacity });
    this.#deadlinesMs = new Float64Array(capacity).fill(Number.POSITIVE_INFINITY);
    this.#generations = new Uint32Array(capacity);
    this.#freeSlots = Uint32Array.from({ length: capacity }, (_, slot) => capacity - 1 - slot);
    this.#counters = new Uint16Array(capacity);
    this.#counts = new Uint32Array(capacity);
    this.#freeCount = capacity;
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  /**
   * @param deadlineMs deadline on the clock given to `sweep`
   * @param count number of requests for which the handler waits; they are in flight until the slot is free
   * @returns the tag for the port; `undefined` when too many requests are in flight
   */
  open(handler: AnswerHandler, deadlineMs: number, principalId = 0, count = 1): number | undefined {
    const counter = principalId % COUNTERS;
    const others = count - 1; // The last request must fit behind them.
    const capacity = this.#handlers.length;
    if (!isWithinShare(this.#held[counter] + others, this.#inFlight + others, capacity)) return undefined;
    if (this.#inFlight === 0) this.onBusy?.();
    const slot = this.#freeSlots[--this.#freeCount];
    this.#counters[slot] = counter;
    this.#counts[slot] = count;
    this.#held[counter] += count;
    this.#inFlight += count;
    this.#handlers[slot] = handler;
    this.#deadlinesMs[slot] = deadlineMs;
    return this.#generations[slot] * SLOTS_MAX + slot;
  }

  onAnswer(tag: number, outcome: Outcome, bytes: Uint8Array, position: number): void {
    this.release(tag)?.onAnswer(outcome, bytes, position);
  }

  /** Frees a slot without an answer. @returns its handler; `undefined` if the sweep has ended the request already */
  release(tag: number): AnswerHandler | undefined {
    const slot = tag % SLOTS_MAX;
    return this.#generations[slot] === Math.floor(tag / SLOTS_MAX) ? this.#free(slot) : undefined;
  }

  /** Ends the requests whose deadline has passed. */
  sweep(nowMs: number): void {
    if (this.inFlight === 0) return;
    for (let slot = 0; slot < this.#handlers.length; slot++) {
      if (this.#deadlinesMs[slot] <= nowMs) this.#free(slot)?.onAnswer(Outcome.Unknown, NOTHING, 0);
    }
  }

  #free(slot: number): AnswerHandler | undefined {
    const handler = this.#handlers[slot];
    if (handler === undefined) return undefined;
    this.#handlers[slot] = undefined;
    this.#deadlinesMs[slot] = Number.POSITIVE_INFINITY;
    this.#held[this.#counters[slot]] -= this.#counts[slot];
    this.#inFlight -= this.#counts[slot];
    this.#generations[slot]++; // Wraps at 2^32, as the array does.
    this.#freeSlots[this.#freeCount++] = slot;
    return handler;
  }
}

const SLOTS_MAX = 65_536;
/** A prime, so that ids in steps of 1,000 or 4,096 do not meet. */
const COUNTERS = 4_093;
const NOTHING = new Uint8Array(0);
