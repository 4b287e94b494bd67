import { crc32 } from "node:zlib";
import { Signer } from "@lockstep/gateway/client/requests/credentials";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { Key } from "@lockstep/test-kit/system/system-cluster";
import { WebSocket } from "ws";

// oxlint-disable-next-line typescript/no-explicit-any -- checks look into JSON of any form
export type FeedMessage = Readonly<Record<string, any>>;

export interface FeedReaderOptions {
  readonly urls: readonly string[];
  readonly random: Random;
  readonly key: Key;
  readonly subscriptions: readonly FeedMessage[];
  /** Gets each message of a channel. */
  readonly onMessage: (message: FeedMessage) => void;
  /** Gets every message, also answers and heartbeats. */
  readonly onAnyMessage?: ((message: FeedMessage) => void) | undefined;
}

const RECONNECT_MS = 300;
/** Three heartbeats. */
const SILENCE_MS_MAX = 3_000;

/** Reads the feed as the manual says: on any node, and from the last cursors after a lost connection. */
export class FeedReader {
  resumeCount = 0;
  readonly #options: FeedReaderOptions;
  /** Last cursor of each channel. */
  readonly #cursors = new Map<string, string>();
  #socket!: WebSocket;
  #isClosed = false;

  constructor(options: FeedReaderOptions) {
    this.#options = options;
    this.#connect();
  }

  /** Stops reading for a while, as a bot does that computes. */
  async stall(durationMs: number): Promise<void> {
    const socket = this.#socket;
    if (socket.readyState === socket.OPEN) socket.pause();
    await sleep(durationMs);
    if (socket.isPaused) socket.resume();
  }

  /**
   * Stops reading, and asks for so many pongs that its socket is full while `act` runs.
   *
   * @returns false if the connection was lost meanwhile
   */
  async withFullSocket(act: () => Promise<void>): Promise<boolean> {
    const socket = this.#socket;
    if (socket.readyState !== socket.OPEN) return false;
    socket.pause();
    const pings = JSON.stringify(Array.from({ length: 1_000 }, () => ({ id: "x".repeat(64), ping: true })));
    for (let nth = 0; nth < 7; nth++) {
      socket.send(pings);
      await sleep(100);
    }
    await act();
    await sleep(500);
    socket.resume();
    await sleep(1_000);
    return this.#socket === socket && socket.readyState === socket.OPEN;
  }

  /** Drops the connection, with whatever is on its way, and stays away for a while. */
  async disconnect(durationMs: number): Promise<void> {
    this.close();
    await sleep(durationMs);
    this.#isClosed = false;
    this.#connect();
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.terminate();
  }

  #connect(): void {
    const { urls, random, key, subscriptions, onMessage } = this.#options;
    const socket = (this.#socket = new WebSocket(`${random.pick(urls).replace("http", "ws")}/v1/ws`));
    const isCurrent = (): boolean => !this.#isClosed && this.#socket === socket;
    const silence = setTimeout(
      () => (socket.isPaused ? silence.refresh() : socket.terminate()),
      SILENCE_MS_MAX,
    ).unref();
    const logIn = async (): Promise<void> => {
      const login = { key: key.key, ...(await new Signer(key).sign({ method: "GET", path: "/v1/ws" })) };
      socket.send(JSON.stringify({ id: "login", login }));
    };
    const hear = (message: FeedMessage): void => {
      this.#options.onAnyMessage?.(message);
      const { type, streams = [], leaderId, channel } = message;
      for (const each of [message, ...streams]) {
        if (each.cursor !== undefined) this.#cursors.set(each.channel, each.cursor);
      }
      if (type === "loggedIn") {
        if (this.#cursors.size > 0) this.resumeCount++;
        for (const [id, subscribe] of subscriptions.entries()) {
          socket.send(
            JSON.stringify({
              id,
              subscribe: { ...subscribe, from: this.#cursors.get(subscribe["channel"]) ?? subscribe["from"] },
            }),
          );
        }
      } else if (type === "error" || leaderId === 0) socket.terminate();
      else if (channel !== undefined) onMessage(message);
    };
    socket.on("open", () => void logIn());
    socket.on("error", () => socket.terminate()); // `close` follows, and reconnects.
    socket.on("close", () => {
      clearTimeout(silence);
      setTimeout(() => isCurrent() && this.#connect(), RECONNECT_MS).unref();
    });
    socket.on("message", (data: Buffer) => {
      if (!isCurrent()) return;
      silence.refresh();
      // A client that has sent a batch gets batches.
      for (const message of [JSON.parse(data.toString()) as FeedMessage | FeedMessage[]].flat()) {
        hear(message);
      }
    });
  }
}

const sleep = (durationMs: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, durationMs));

/** Returns what a snapshot would have of an order that was merged from events. */
export function termsOf({ keptPriority: _kept, reason: _reason, ...order }: FeedMessage): FeedMessage {
  return Object.fromEntries(
    Object.entries(order).filter(([, value]) => value !== null && value !== undefined),
  );
}

type Level = readonly [price: string, quantity: string];

/** A client's copy of a book. */
export class BookCopy {
  sequence = 0;
  readonly #sides = { bids: new Map<string, string>(), asks: new Map<string, string>() };

  get bids(): Level[] {
    return [...this.#sides.bids].toSorted(([one], [other]) => Number(other) - Number(one));
  }

  get asks(): Level[] {
    return [...this.#sides.asks].toSorted(([one], [other]) => Number(one) - Number(other));
  }

  /** Applies a snapshot or an update. @returns false if its sequence or checksum shows a fault */
  apply(message: FeedMessage): boolean {
    const isSnapshot = message["type"] === "snapshot";
    const follows = isSnapshot || message["previousSequence"] === this.sequence;
    this.sequence = message["sequence"];
    for (const [name, levels] of Object.entries(this.#sides)) {
      if (isSnapshot) levels.clear();
      for (const [price, quantity] of message[name] as Level[]) {
        if (quantity === "0") levels.delete(price);
        else levels.set(price, quantity);
      }
    }
    const best = [...this.bids.slice(0, 10), ...this.asks.slice(0, 10)];
    return follows && crc32(best.map((level) => level.join(":")).join(",")) === message["checksum"];
  }
}
