import type { ServerMessage } from "./connection.ts";
import { isTransient, type LockstepError } from "../lockstep-error.ts";
import {
  type ChannelListener,
  type ChannelSubscription,
  Subscription,
  type SubscriptionOptions,
} from "./subscription.ts";

/** All subscriptions of a client. They survive a lost connection, and are requested again on the next one. */
export class Subscriptions {
  /** @returns the id of the message; undefined without a connection */
  readonly #send: (content: object) => number | undefined;
  readonly #all = new Map<string, Subscription>();
  /** Subscriptions that this connection has not confirmed, by the id of their request. */
  readonly #asked = new Map<unknown, Subscription>();

  constructor(send: (content: object) => number | undefined) {
    this.#send = send;
  }

  /** Adds a listener; an existing stream is shared. */
  add(
    options: SubscriptionOptions<string, string | number | undefined>,
    listener: ChannelListener,
  ): ChannelSubscription {
    const { channel, key = "", imageOnReconnect = false } = options;
    const name = nameOf({ channel, key });
    const subscription = this.#all.get(name) ?? new Subscription(channel, String(key), options);
    this.#all.set(name, subscription);
    subscription.imageOnReconnect ||= imageOnReconnect;
    if (subscription.add(listener)) this.#ask(subscription);
    return {
      get logId() {
        return subscription.logId;
      },
      refresh: () => {
        subscription.forget();
        this.#ask(subscription);
      },
      close: () => {
        if (!subscription.remove(listener) || this.#all.get(name) !== subscription) return;
        this.#all.delete(name);
        this.#send({ unsubscribe: subscription.address });
      },
    };
  }

  /** True if a subscription is for drawing: a new image is then better than all missed events. */
  get areDrawn(): boolean {
    return [...this.#all.values()].some(({ imageOnReconnect }) => imageOnReconnect);
  }

  /** Requests all subscriptions on a new connection. */
  askForAll(): void {
    for (const subscription of this.#all.values()) this.#ask(subscription);
  }

  /** Informs the listeners that the connection is lost. */
  interrupt(): void {
    this.#asked.clear();
    for (const subscription of this.#all.values()) subscription.onInterrupted();
  }

  confirm(message: ServerMessage): void {
    const { id } = message;
    const subscription = this.#asked.get(id);
    this.#asked.delete(id);
    subscription?.onSubscribed(message);
    if (subscription?.defersImage === true) this.#ask(subscription);
  }

  receive(message: ServerMessage): void {
    this.#all.get(nameOf(message))?.receive(message);
  }

  /** @returns false if the message does not concern a subscription */
  fail(message: ServerMessage, error: LockstepError): boolean {
    const { id } = message;
    const subscription = this.#asked.get(id) ?? this.#all.get(nameOf(message));
    if (subscription === undefined) return false;
    this.#asked.delete(id);
    if (error.code === "UNKNOWN_FIELD" && subscription.forgetLog()) {
      this.#ask(subscription);
    } else if (isTransient(error.code)) {
      setTimeout(() => this.#ask(subscription), RETRY_MS);
    } else {
      this.#all.delete(nameOf(subscription.address));
      subscription.onFailed(error);
    }
    return true;
  }

  failAll(error: LockstepError): void {
    for (const subscription of this.#all.values()) subscription.onFailed(error);
    this.clear();
  }

  clear(): void {
    this.#all.clear();
  }

  #ask(subscription: Subscription): void {
    if (this.#all.get(nameOf(subscription.address)) !== subscription) return; // The subscription was closed meanwhile.
    const id = this.#send({ subscribe: subscription.wish() });
    if (id !== undefined) this.#asked.set(id, subscription);
  }
}

function nameOf({ channel, key }: { readonly [member: string]: unknown }): string {
  return `${String(channel)} ${String(key)}`;
}

const RETRY_MS = 500;
