import type { Market } from "@lockstep/trading/client";
import type { Exchange } from "../exchange.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** A limit as `exchangeInfo` reports it; other answers add the used part. */
export interface RateLimit {
  readonly rateLimitType: "REQUEST_WEIGHT" | "RAW_REQUESTS" | "ORDERS";
  readonly interval: "SECOND" | "MINUTE" | "DAY";
  readonly intervalNum: number;
  readonly limit: number;
  readonly count?: number;
}

/** Counts this node's answers, so that clients can pace themselves. Every request has the weight 1. */
export class Usage {
  readonly #requests = new CallerCounts(MINUTE_MS);
  readonly #ordersIn10s = new CallerCounts(10_000);
  readonly #ordersInDay = new CallerCounts(DAY_MS);

  /** Counts a request. @returns the caller's requests in this minute */
  addRequest(caller: string): number {
    return this.#requests.add(caller, Date.now());
  }

  addOrder(caller: string): { readonly in10s: number; readonly inDay: number } {
    const nowMs = Date.now();
    return { in10s: this.#ordersIn10s.add(caller, nowMs), inDay: this.#ordersInDay.add(caller, nowMs) };
  }

  ordersIn10s(caller: string): number {
    return this.#ordersIn10s.of(caller, Date.now());
  }
}

/** Number of requests that a node answers for one key; it refuses further ones with -1003. */
export function weightLimitOf({ cluster }: Exchange): RateLimit {
  const limit = 60 * cluster.limits.requestsPerSecondMax;
  return { rateLimitType: "REQUEST_WEIGHT", interval: "MINUTE", intervalNum: 1, limit };
}

/**
 * Number of unfilled orders that an account may place, in the strictest of some markets; others are refused with -1015.
 */
export function orderLimitsOf(markets: readonly Market[]): readonly RateLimit[] {
  const bounds = markets.flatMap(({ terms }) => terms.unfilledOrdersMax || []);
  if (bounds.length === 0) return [];
  return [{ rateLimitType: "ORDERS", interval: "SECOND", intervalNum: 10, limit: Math.min(...bounds) }];
}

const CALLERS_MAX = 100_000;

/** Counts actions of each caller in fixed time windows, which begin for all callers at once. */
class CallerCounts {
  readonly #lengthMs: number;
  readonly #counts = new Map<string, number>();
  #stretch = 0;

  constructor(lengthMs: number) {
    this.#lengthMs = lengthMs;
  }

  /** Counts one action. @returns the caller's count in the window, including this one */
  add(caller: string, nowMs: number): number {
    const count = this.of(caller, nowMs) + 1;
    if (this.#counts.size >= CALLERS_MAX) this.#counts.clear();
    this.#counts.set(caller, count);
    return count;
  }

  /** Returns the caller's count in the window of that time. */
  of(caller: string, nowMs: number): number {
    const stretch = Math.floor(nowMs / this.#lengthMs);
    if (stretch !== this.#stretch) this.#counts.clear();
    this.#stretch = stretch;
    return this.#counts.get(caller) ?? 0;
  }
}
