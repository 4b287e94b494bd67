import type { ChannelSubscription, exchange, LockstepClient } from "@lockstep/trading/client";
import type { OrderEvent } from "./event-report.ts";

/** States of all open orders: the beginning of a new session, or a replacement for events that the cluster no longer has. */
export interface OrdersImage {
  readonly event: "image";
  readonly orders: exchange.OpenOrderList["orders"];
  readonly place: string;
}

export type Reporter = (next: OrderEvent | OrdersImage) => Promise<void>;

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

  /** @param from place of the last reported event; undefined to begin with an image */
  constructor(
    client: LockstepClient,
    accountId: number,
    from: string | undefined,
    onFailed: (error: Error) => void,
  ) {
    this.#client = client;
    this.#onFailed = onFailed;
    this.begin = new Promise((resolve, reject) => {
      if (from !== undefined) resolve(from);
      this.#subscription = client.subscribe(
        { channel: "exchange.orders", key: accountId, from },
        {
          onImage: ({ orders }, { position }) => {
            const place = `${position}.${STEP_MAX}`;
            this.#add({ event: "image", orders, place });
            resolve(place);
          },
          onEvent: (event) => this.#add(event),
          onError: ({ code, message }) => {
            const error = new Error(`account ${accountId}: ${code}: ${message}`);
            reject(error);
            onFailed(error);
          },
        },
      );
    });
  }

  /** Hands all events to a reporter, from the first one. */
  start(reporter: Reporter): void {
    this.#reporter = reporter;
    this.#wake();
  }

  close(): void {
    this.#reporter = undefined;
    this.#subscription.close();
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

  #add(next: OrderEvent | OrdersImage): void {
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
      await this.#reporter(this.#queue[this.#at++]!);
      if (this.#at * 2 < this.#queue.length) continue;
      this.#queue = this.#queue.slice(this.#at);
      this.#at = 0;
    }
    this.lastEventMs = performance.now();
    this.#isReporting = false;
  }
}
