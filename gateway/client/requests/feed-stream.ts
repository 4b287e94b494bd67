import type { FeedListener } from "../feed-types.ts";
import { eventsMissed, type LockstepError } from "../lockstep-error.ts";

type Members = Readonly<Record<string, unknown>>;

/** Request for streams of the feed. Its other members are the channel's options. */
export interface FeedRequest {
  readonly channel: string;
  readonly symbols?: readonly string[] | undefined;
  readonly from?: string | Readonly<Record<string, string | undefined>> | undefined;
}

/** All listeners of one symbol or account in a channel of the feed, with the last cursor if the channel resumes. */
export class FeedStream {
  /** Names the stream as the node's messages do, once it has confirmed the request. */
  name: string;
  requestId: number | undefined;
  /** Request for this stream alone, without a cursor. */
  readonly address: Members;
  readonly #listeners = new Set<FeedListener>();
  #cursor: string | undefined;
  /** False from a request to its confirmation: messages in between are of an earlier request, and the new one repeats them. */
  #isConfirmed = false;
  #isInterrupted = false;

  private constructor(address: Members, cursor: string | undefined) {
    this.name = streamName(address);
    this.address = address;
    this.#cursor = cursor;
  }

  /** Makes a stream for each symbol, so that one that is refused does not end the others after a reconnect. */
  static allOf({ symbols, from, ...common }: FeedRequest): FeedStream[] {
    // The node explains what is wrong with such a request.
    if (!Array.isArray(symbols) || symbols.length === 0) {
      return [new FeedStream({ ...common, symbols }, from as string | undefined)];
    }
    const unused = Object.keys(typeof from === "object" ? from : {}).find((key) => !symbols.includes(key));
    if (unused !== undefined) {
      throw new RangeError(`from has a cursor for ${unused}, which is not in symbols`);
    }
    return Array.from(
      new Set<string>(symbols),
      (symbol) =>
        new FeedStream({ ...common, symbols: [symbol] }, typeof from === "object" ? from[symbol] : from),
    );
  }

  /** True if this stream can serve the other's listener too. A later listener needs a snapshot, which must skip nothing. */
  canServe(other: FeedStream): boolean {
    const isConflated = !RESUMING.includes(this.address["channel"]);
    const names = Object.keys({ ...this.address, ...other.address });
    return isConflated && names.every((name) => String(this.address[name]) === String(other.address[name]));
  }

  /** Creates the request for the gateway, and ignores messages until it is confirmed. */
  wish(): object {
    this.#isConfirmed = false;
    return { ...this.address, from: this.#cursor };
  }

  add(listener: FeedListener): void {
    this.#listeners.add(listener);
  }

  /** @returns true if it was the last one */
  remove(listener: FeedListener): boolean {
    return this.#listeners.delete(listener) && this.#listeners.size === 0;
  }

  /** @param message one of the stream, or its entry in a heartbeat */
  receive(message: Members): void {
    if (!this.#isConfirmed) return;
    this.#cursor = (message["cursor"] as string | undefined) ?? this.#cursor;
    const { type } = message;
    // A listener that is added meanwhile begins with its own snapshot.
    for (const listener of Array.from(this.#listeners)) {
      if (!this.#listeners.has(listener)) continue;
      if (type === "update") listener.onUpdate?.(message);
      else if (type === "snapshot") listener.onSnapshot?.(message);
      else if (type === "bust") listener.onBust?.(message);
      else if (type === "delisted") listener.onDelisted?.(message);
      else if (type === "gap" && listener.onGap !== undefined) listener.onGap(message);
      else if (type === "gap") listener.onError?.(eventsMissed(String(message["detail"]), message));
    }
  }

  onSubscribed(): void {
    this.#isConfirmed = true;
    if (!this.#isInterrupted) return;
    this.#isInterrupted = false;
    for (const listener of this.#listeners) listener.onResumed?.();
  }

  onInterrupted(): void {
    this.#isInterrupted = true;
    for (const listener of this.#listeners) listener.onInterrupted?.();
  }

  onFailed(error: LockstepError): void {
    for (const listener of this.#listeners) listener.onError?.(error);
  }
}

/** Names the stream of a request, a confirmation or a message. A connection has one stream of each name. */
export function streamName({ channel, key, symbol, symbols, accountId, interval }: Members): string {
  return [channel, key ?? symbol ?? symbols ?? accountId, interval].join(" ").trim();
}

/** Channels in which every message counts. */
const RESUMING: readonly unknown[] = ["trades", "orders"];
