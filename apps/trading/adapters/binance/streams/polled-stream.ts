import type { Market } from "@lockstep/trading/client";
import type { EventCursor } from "@lockstep/gateway/cluster-port";
import type { Exchange } from "../exchange.ts";

export interface PolledStreamOptions {
  readonly intervalMs: number;
  /** Message to send: at once when it differs from the last one, else once a second; `undefined` for none. */
  readonly read: () => Promise<object | undefined>;
  readonly send: (data: object) => void;
  readonly nowMs: () => number;
}

const REPEAT_MS = 1_000;

/** Reads a value at intervals, and sends it with the time as `E`. */
export class PolledStream implements StreamSource {
  readonly #options: PolledStreamOptions;
  readonly #timer: NodeJS.Timeout;
  #isReading = false;
  #isClosed = false;
  #last = "";
  /** Time since the last message, counted in intervals, because timers are not exact. */
  #quietMs = 0;
  state: object | undefined;

  constructor(options: PolledStreamOptions) {
    this.#options = options;
    this.#timer = setInterval(() => void this.#poll(), options.intervalMs).unref();
    void this.#poll();
  }

  /** Reads now, without waiting for the next interval. */
  wake(): void {
    void this.#poll();
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
  }

  async #poll(): Promise<void> {
    if (this.#isReading) return;
    this.#isReading = true;
    const { read, send, nowMs, intervalMs } = this.#options;
    this.#quietMs += intervalMs;
    try {
      const data = await read();
      const text = JSON.stringify(data);
      if (data === undefined) this.state = undefined; // As after a bust of a market's only trade.
      if (data === undefined || this.#isClosed) return;
      if (text === this.#last && this.#quietMs < REPEAT_MS) return;
      this.#last = text;
      this.#quietMs = 0;
      this.state = "e" in data ? { E: Math.floor(nowMs()), ...data } : data;
      send(this.state);
    } catch {
      // The cluster does not answer at the moment; the next interval tries again.
    } finally {
      this.#isReading = false;
    }
  }
}

/** Makes the messages of one stream, for all of its readers, until it is closed. */
export interface StreamSource {
  /** First message for a reader that joins later; `undefined` for none. */
  readonly state?: object | undefined;
  close(): void;
}

export interface StreamOptions {
  readonly exchange: Exchange;
  readonly symbol: string;
  readonly market: Market;
  /** Cursor of the market's listing, for a stream whose symbol has just passed to it. */
  readonly from?: EventCursor | undefined;
  readonly send: (data: object) => void;
}
