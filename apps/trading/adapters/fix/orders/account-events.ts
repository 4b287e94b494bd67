import type { ChannelSubscription, exchange, LockstepClient } from "@lockstep/trading/client";
import type { OrderEvent } from "./event-report.ts";

/** States of all open orders: the beginning of a new session, or a replacement for events that the cluster no longer has. */
export interface OrdersImage {
  readonly event: "image";
  readonly orders: exchange.OpenOrderList["orders"];
  readonly place: string;
}

/** @returns a promise if the report has to wait; the next one follows when it resolves */
export type Reporter = (next: OrderEvent | OrdersImage) => Promise<void> | void;

/** Last step of a position. */
const STEP_MAX = 65_535;

/** Events of an account's orders, which wait here until a reporter takes them, one at a time. */
export class AccountEvents {
  /** Resolves with the place behind which the events begin; rejects if the key may not read the account. */
  readonly begin: Promise<string>;
  /** Time at which the last event was reported; Infinity while events wait. */
  lastEventMs: number = Infinity;
  readonly #client: LockstepClient;
  readonly #onFailed: (error: Error) => void;
  #subscription!: ChannelSubscription;
  #queue: (OrderEvent | OrdersImage)[] = [];
  /** Index of the next event in the queue. */
  #at = 0;
  #reporter: Reporter | undefined;
  #isReporting = false;
  #isClosed = false;
  readonly #accountId: number;
  /** Place of the last event in the queue, or before it. */
  #place: string | undefined;
  /** True while the subscription delivers events a second time. */
  #isRewound = false;
  #past:
    | { readonly events: Map<string, OrderEvent>; readonly last: string; readonly onEnd: () => void }
    | undefined;
  #onBegun!: (place: string) => void;
  #onRefused!: (error: Error) => void;
  readonly #onCaughtUp: (() => void)[] = [];

  /** @param from place of the last reported event; undefined to begin with an image */
  constructor(
    client: LockstepClient,
    accountId: number,
    from: string | undefined,
    onFailed: (error: Error) => void,
  ) {
    this.#client = client;
    this.#onFailed = onFailed;
    this.#accountId = accountId;
    this.#place = from;
    this.begin = new Promise((resolve, reject) => {
      [this.#onBegun, this.#onRefused] = [resolve, reject];
      if (from !== undefined) resolve(from);
    });
    this.#subscribe(from);
  }

  /** Hands all events to a reporter, from the first one. */
  start(reporter: Reporter): void {
    this.#reporter = reporter;
    this.#wake();
  }

  close(): void {
    this.#reporter = undefined;
    this.#isClosed = true;
    this.#subscription.close();
    this.#endPast();
  }

  /**
   * Reads reported events again, by place. A connection has one subscription to an account, so that goes back in time.
   *
   * @returns none if the cluster no longer has them
   */
  async past(first: string, last: string): Promise<ReadonlyMap<string, OrderEvent>> {
    const events = new Map<string, OrderEvent>();
    this.#subscription.close();
    await this.#client.ping(); // Events that were under way have arrived.
    if (this.#isClosed) return events;
    this.#isRewound = true;
    await new Promise<void>((onEnd) => {
      this.#past = { events, last, onEnd };
      this.#subscribe(`${Number.parseInt(first) - 1}.${STEP_MAX}`);
    });
    if (this.#isRewound || events.size > 0) return events;
    // Those events are gone, but the ones that need a report may still be there.
    await this.#client.ping();
    if (!this.#isClosed) this.#subscribe(this.#place);
    return events;
  }

  /** Resolves when the events that the node has by now are reported. */
  async caughtUp(): Promise<void> {
    await this.#client.ping();
    if (this.hasNext || this.#isReporting) {
      await new Promise<void>((resolve) => this.#onCaughtUp.push(resolve));
    }
  }

  /** True if the next event has arrived. */
  get hasNext(): boolean {
    return this.#at < this.#queue.length;
  }

  /** Resolves when the other events of the last one's command have arrived: a node sends them before its next answer. */
  async restOfCommand(): Promise<void> {
    await this.#client.ping();
  }

  /** Takes the next event if it has the conditions for which an order waits. */
  takeConditions(orderId: string): (OrderEvent & { readonly event: "order-waits" }) | undefined {
    const next = this.#queue[this.#at];
    if (next?.event !== "order-waits" || next.body.orderId !== orderId) return undefined;
    this.#at++;
    return next;
  }

  #subscribe(from: string | undefined): void {
    let logId: string | undefined;
    this.#subscription = this.#client.subscribe(
      { channel: "exchange.orders", key: this.#accountId, from },
      {
        onImage: ({ orders }, { position }) => {
          const place = `${position}.${STEP_MAX}`;
          if (this.#past?.events.size === 0) return this.#giveUpPast();
          this.#endPast();
          this.#add({ event: "image", orders, place });
          this.#onBegun(place);
        },
        onEvent: (event) => (this.#isRewound ? this.#takeAgain(event) : this.#add(event)),
        onInterrupted: () => (logId = this.#subscription.logId),
        onResumed: () => {
          // The session remembers orders and sequence numbers that a restored log may lack.
          if (logId !== undefined && (this.#subscription.logId ?? logId) !== logId) {
            this.#onFailed(
              new Error("the cluster was restored: log on with ResetSeqNumFlag, and request a mass status"),
            );
          }
        },
        onError: ({ code, message }) => {
          const error = new Error(`account ${this.#accountId}: ${code}: ${message}`);
          this.#endPast();
          this.#onRefused(error);
          this.#onFailed(error);
        },
      },
    );
  }

  #takeAgain(event: OrderEvent): void {
    this.#past?.events.set(event.place, event);
    if (this.#past !== undefined && !isBefore(event.place, this.#past.last)) this.#endPast();
    if (this.#place === undefined || isBefore(this.#place, event.place)) this.#add(event);
  }

  #giveUpPast(): void {
    this.#subscription.close();
    this.#isRewound = false;
    this.#endPast();
  }

  #endPast(): void {
    this.#past?.onEnd();
    this.#past = undefined;
  }

  #add(next: OrderEvent | OrdersImage): void {
    this.#isRewound = false;
    this.#place = next.place;
    this.#queue.push(next);
    this.#wake();
  }

  #wake(): void {
    if (this.#isReporting || this.#reporter === undefined) return;
    this.#isReporting = true;
    this.lastEventMs = Infinity;
    this.#reportAll().catch(this.#onFailed); // After a failure no further event is reported: its place would skip one.
  }

  async #reportAll(): Promise<void> {
    await Promise.resolve(); // Further events that were read from the socket with this one.
    while (this.hasNext && this.#reporter !== undefined) {
      const reporting = this.#reporter(this.#queue[this.#at++]!);
      if (reporting !== undefined) await reporting;
      if (this.#at * 2 < this.#queue.length) continue;
      this.#queue = this.#queue.slice(this.#at);
      this.#at = 0;
    }
    this.lastEventMs = performance.now();
    this.#isReporting = false;
    for (const resolve of this.#onCaughtUp.splice(0)) resolve();
  }
}

function isBefore(place: string, other: string): boolean {
  const [one, two] = [place, other].map((each) => each.split(".").map(Number)) as [number[], number[]];
  return (one[0]! - two[0]! || one[1]! - two[1]!) < 0;
}
