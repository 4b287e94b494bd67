import type { Socket } from "node:net";
import type { WebSocket } from "@fastify/websocket";
import type { DecodedEvent } from "../events/decoded-event.ts";
import type { GatewayLimits } from "../limits.ts";
import { type TextBytes, textFrames } from "./text-frames.ts";

/** Reason why the gateway closes a WebSocket: codes of its own in the range for applications. */
export const CloseCode = {
  /** A write was sent to a node that is not the leader; the redirect message before has the leader's URL. */
  NotLeader: 4001,
  /** No valid login arrived in time. */
  Unauthenticated: 4002,
  /** The client does not read its messages. */
  SlowReader: 4003,
  /** The gateway shuts down; any other node serves as well. */
  GoingAway: 1001,
  /** A message is far above the limit. */
  TooLarge: 1009,
} as const;

/**
 * End of a turn of the event loop: messages are corked until then, and leave in one write per client. Measured six
 * times faster than a write per message.
 */
export class TurnEnd {
  #waiting: AtTurnEnd[] = [];
  #isDue = false;

  /** Adds an object that is called at the end of the turn, once for each `add`. */
  add(one: AtTurnEnd): void {
    this.#waiting.push(one);
    if (this.#isDue) return;
    this.#isDue = true;
    setImmediate(() => {
      this.#isDue = false;
      this.comeNow();
    });
  }

  /** Calls them now, without waiting for the end. */
  comeNow(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const one of waiting) one.endTurn();
  }
}

export interface AtTurnEnd {
  endTurn(): void;
}

/** Sending half of a connection, as a session uses it. */
export interface SessionSocket extends Pick<
  ClientSocket,
  "joinsTexts" | "isSlow" | "isClosed" | "sendText" | "sendBinary" | "checkPace" | "close" | "closed"
> {
  /** Takes the events of a private channel as they are; only a client in this process can. */
  sendEvents?(channel: string, key: string, events: readonly DecodedEvent[]): void;
  /** Stops reading from the network. @returns a function that resumes it */
  holdInput?(): () => void;
}

/** Sending half of one WebSocket, with a bounded queue in the operating system and this process. */
export class ClientSocket implements AtTurnEnd {
  /** True if the client takes several JSON messages as one array. */
  joinsTexts = false;
  readonly #webSocket: WebSocket;
  readonly #socket: Socket;
  readonly #turnEnd: TurnEnd;
  readonly #limits: GatewayLimits;
  /** Texts of this turn that the socket does not have yet, and their length. */
  #texts: string[] = [];
  #textsLength = 0;
  /** Most bytes of one write since the queue was empty. One reply may exceed the queue's limit, so this does not count. */
  #largestBytes = 0;
  /** Time at which large messages took the queue beyond its limit. */
  #overfullSinceMs: number | undefined;
  #isCorked = false;
  #isClosed = false;
  #isPaused = false;
  #holds = 0;
  /** Time at which the oldest ping without an answer was sent. */
  #pingedAtMs: number | undefined;
  #slowSinceMs: number | undefined;
  /** Set when the client was redirected to the leader: no further command is accepted here. */
  #redirected: NodeJS.Timeout | undefined;

  constructor(webSocket: WebSocket, socket: Socket, turnEnd: TurnEnd, limits: GatewayLimits) {
    this.#webSocket = webSocket;
    this.#socket = socket;
    this.#turnEnd = turnEnd;
    this.#limits = limits;
    socket.setNoDelay(true);
    socket.on("drain", () => this.#resume());
    webSocket.on("pong", () => {
      this.#pingedAtMs = undefined;
    });
  }

  /**
   * True if so many bytes wait for the client that events should be conflated instead of sent. Bytes that were only
   * held back until the end of the turn do not count: the operating system gets them first.
   */
  get isSlow(): boolean {
    if (this.#socket.writableLength <= this.#limits.clientHighWaterBytes) return false;
    if (this.#isCorked) {
      this.#socket.uncork();
      this.#socket.cork();
    }
    return this.#socket.writableLength > this.#limits.clientHighWaterBytes;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /**
   * Sends a message at the end of the turn, together with the others.
   *
   * @param message JSON text, or its UTF-8 bytes shared with other clients
   */
  sendText(message: string | TextBytes): void {
    if (this.#isClosed) return;
    if (!this.#isCorked) {
      this.#isCorked = true;
      this.#socket.cork();
      this.#turnEnd.add(this);
    }
    if (typeof message === "string") {
      this.#texts.push(message);
      this.#textsLength += message.length;
      if (this.#textsLength < TEXTS_LENGTH_MAX) return;
    }
    this.#writeTexts();
    if (typeof message !== "string") this.#writeBytes(message);
    this.#checkQueue();
  }

  /**
   * Sends a message at once: the caller has already combined the items of the turn.
   *
   * @param message not changed afterwards
   */
  sendBinary(message: Uint8Array): void {
    if (this.#isClosed) return;
    this.#writeTexts();
    this.#noteWrite(message);
    this.#webSocket.send(message, BINARY);
    this.#checkQueue();
  }

  holdInput(): () => void {
    this.#holds++;
    this.#webSocket.pause();
    return () => {
      if (--this.#holds === 0 && !this.#isPaused) this.#webSocket.resume();
    };
  }

  /** Disconnects the client if it has been slow for too long. Called now and then. */
  checkPace(nowMs: number): void {
    if (!this.isSlow) {
      this.#slowSinceMs = undefined;
      return;
    }
    this.#slowSinceMs ??= nowMs;
    if (nowMs - this.#slowSinceMs > this.#limits.slowReaderMs) {
      this.close(CloseCode.SlowReader, "SLOW_READER");
    }
  }

  /** Pings the client, and disconnects one that is gone without a close. Called now and then. */
  ping(nowMs: number): void {
    if (this.#isClosed || this.#isPaused) return; // A client whose socket is not read cannot answer.
    this.#pingedAtMs ??= nowMs;
    if (nowMs - this.#pingedAtMs < this.#limits.pongTimeoutMs) this.#webSocket.ping();
    else this.#webSocket.terminate();
  }

  /**
   * Closes the socket at once. If another node leads, it first waits for the answers to the client's earlier requests,
   * which come from there.
   */
  close(code: number, reason: string): void {
    if (code !== CloseCode.NotLeader) this.#close(code, reason);
    else this.#redirected ??= setTimeout(() => this.#close(code, reason), ANSWERS_MS).unref();
  }

  #close(code: number, reason: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearTimeout(this.#redirected);
    this.#writeTexts();
    this.#webSocket.close(code, reason);
    this.endTurn();
    // A client that does not read does not see the close either.
    setTimeout(() => this.#webSocket.terminate(), TERMINATE_AFTER_MS).unref();
  }

  /** Notes that the client is gone: nothing can be sent any more. */
  closed(): void {
    this.#isClosed = true;
  }

  endTurn(): void {
    if (!this.#isCorked) return;
    this.#writeTexts();
    this.#isCorked = false;
    this.#socket.uncork();
    if (!this.#isClosed) this.#checkQueue();
  }

  #writeTexts(): void {
    if (this.#texts.length === 0) return;
    // Nothing may follow the answer to a client's close, which `ws` sends by itself.
    if (this.#webSocket.readyState === this.#webSocket.OPEN) {
      const isJoined = this.joinsTexts && this.#texts.length > 1;
      const frames = textFrames(isJoined ? [`[${this.#texts.join(",")}]`] : this.#texts);
      this.#noteWrite(frames);
      this.#socket.write(frames);
    }
    this.#texts = [];
    this.#textsLength = 0;
  }

  #writeBytes(message: TextBytes): void {
    this.#noteWrite(message);
    if (message.frame === undefined) this.#webSocket.send(message, TEXT);
    else if (this.#webSocket.readyState === this.#webSocket.OPEN) this.#socket.write(message.frame);
  }

  #noteWrite({ length }: Uint8Array): void {
    if (length > this.#largestBytes) this.#largestBytes = length;
  }

  #checkQueue(): void {
    if (!this.isSlow) return;
    if (this.#isOverfull()) {
      this.close(CloseCode.SlowReader, "SLOW_READER");
    } else if (!this.#isPaused && this.#socket.writableNeedDrain) {
      // The gateway stops reading from a client that does not read its answers. Only `drain` ends that, and a socket
      // emits none below its own high-water mark, which may be above ours.
      this.#isPaused = true;
      this.#webSocket.pause();
    }
  }

  /** Large replies to requests that were in flight together may come faster than any client reads, so they get a moment. */
  #isOverfull(): boolean {
    const { clientQueueBytesMax, clientHighWaterBytes } = this.#limits;
    if (this.#socket.writableLength - this.#largestBytes <= clientQueueBytesMax) return false;
    if (this.#largestBytes <= clientHighWaterBytes) return true;
    this.#overfullSinceMs ??= performance.now();
    return performance.now() - this.#overfullSinceMs > BURST_MS;
  }

  #resume(): void {
    this.#largestBytes = 0;
    this.#overfullSinceMs = undefined;
    this.#slowSinceMs = undefined; // A client that catches up has a full queue at every look, but it does read.
    if (!this.#isPaused) return;
    this.#isPaused = false;
    if (this.#holds === 0) this.#webSocket.resume();
  }
}

/** Length of texts from which they go to the socket before the end of the turn, and count for its queue. */
const TEXTS_LENGTH_MAX = 16_384;
/** Bounds the memory of all such queues together, by what the gateway can write in this time. */
const BURST_MS = 3_000;
const TERMINATE_AFTER_MS = 2_000;
/**
 * Time for the last answers: a new leader is found within some tens of milliseconds, and answers the requests to the
 * one before.
 */
const ANSWERS_MS = 2_000;
const BINARY = { binary: true };
const TEXT = { binary: false };
