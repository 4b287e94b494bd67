import type { Signer } from "./credentials.ts";
import { LockstepError } from "../lockstep-error.ts";

/** A parsed message of the gateway; `type` names its kind. */
export type ServerMessage = Readonly<Record<string, unknown>> & { readonly type: string };

export interface ConnectionListener {
  onMessage(message: ServerMessage): void;
  /** Called each second while so many messages wait to be read that they are outdated. */
  onBehind(): void;
  /** Called once, also when this side closes the connection. */
  onClose(reason: string): void;
}

/** An authenticated WebSocket to one node. It closes itself when the node is silent, also after this machine slept. */
export class Connection {
  readonly url: string;
  /** Identifies the log of the node's positions; undefined for a node of an earlier build. */
  readonly logId: unknown;
  readonly #socket: WebSocket;
  readonly #listener: ConnectionListener;
  readonly #watch: ReturnType<typeof setInterval>;
  #heardAtMs = performance.now();
  #checkedAtMs = performance.now();
  /** Time of the ping that has no answer yet. */
  #pingedAtMs: number | undefined;
  /** Set by messages other than heartbeats and pongs since the last check: only these can pile up. */
  #isBusy = false;
  #isHolding = false;
  #isClosed = false;

  private constructor(url: string, logId: unknown, socket: WebSocket, listener: ConnectionListener) {
    this.url = url;
    this.logId = logId;
    this.#socket = socket;
    this.#listener = listener;
    socket.onmessage = ({ data }) => this.#receive(String(data));
    socket.onclose = ({ code, reason }) => this.#end(`closed by the node (${code} ${reason})`.trim());
    this.#watch = setInterval(() => this.#check(), CHECK_INTERVAL_MS);
  }

  /**
   * @param url `http://host:port` of the node
   * @param forwardedFor address for which a gateway connects; undefined for none
   * @throws LockstepError UNREACHABLE, or the gateway's error when it refuses the key
   */
  static async open(
    url: string,
    signer: Signer,
    listener: ConnectionListener,
    forwardedFor?: string,
  ): Promise<Connection> {
    const socket = await openSocket(new URL("/v1/ws", url.replace(/^http/, "ws")).href, forwardedFor);
    try {
      const login = { key: signer.key, ...(await signer.sign({ method: "GET", path: "/v1/ws" })) };
      socket.send(JSON.stringify({ id: LOGIN_ID, login }));
      const answer = await firstMessage(socket);
      if (answer.type === "error") throw LockstepError.from(answer["error"] as Record<string, unknown>);
      return new Connection(url, answer["logId"], socket, listener);
    } catch (error) {
      socket.onclose = null;
      socket.close();
      throw error;
    }
  }

  send(message: object): void {
    if (this.#isClosed) return;
    this.#holdBack();
    this.#socket.send(JSON.stringify(message));
  }

  close(reason: string): void {
    this.#socket.close();
    this.#end(reason);
  }

  /** Lets the messages of one turn leave in one write, where the WebSocket shows its stream. */
  #holdBack(): void {
    const stream = streams.get(this.#socket);
    if (stream === undefined || this.#isHolding) return;
    this.#isHolding = true;
    stream.cork();
    queueMicrotask(() => {
      this.#isHolding = false;
      stream.uncork();
    });
  }

  #receive(text: string): void {
    if (this.#isClosed) return;
    this.#heardAtMs = performance.now();
    const message = JSON.parse(text) as ServerMessage;
    if (message["id"] === PING_ID) {
      this.#pingedAtMs = undefined;
      return;
    }
    this.#isBusy ||= message.type !== "heartbeat";
    this.#listener.onMessage(message);
  }

  #check(): void {
    const nowMs = performance.now();
    const wasAsleep = nowMs - this.#checkedAtMs > 2 * CHECK_INTERVAL_MS;
    this.#checkedAtMs = nowMs;
    if (wasAsleep) {
      // After this machine slept or the tab was throttled, pending messages are delivered only after this timer.
      this.#heardAtMs = Math.max(this.#heardAtMs, nowMs - SILENCE_MAX_MS + CHECK_INTERVAL_MS);
      this.#pingedAtMs = undefined;
    }
    // A node sends a heartbeat every second.
    if (nowMs - this.#heardAtMs >= SILENCE_MAX_MS) this.close(`no heartbeat for ${SILENCE_MAX_MS} ms`);
    else this.#checkDelay(nowMs);
  }

  /** Measures the backlog by a ping, whose answer comes after all waiting messages. */
  #checkDelay(nowMs: number): void {
    if (this.#pingedAtMs !== undefined) {
      if (nowMs - this.#pingedAtMs >= DELAY_MAX_MS) this.#listener.onBehind();
    } else if (this.#isBusy) {
      this.#isBusy = false;
      this.#pingedAtMs = nowMs;
      this.send({ id: PING_ID, ping: true });
    }
  }

  #end(reason: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearInterval(this.#watch);
    this.#listener.onClose(reason);
  }
}

interface Stream {
  cork(): void;
  uncork(): void;
}

/** TCP streams below the WebSockets of the package `ws`. */
const streams = new WeakMap<WebSocket, Stream>();

async function openSocket(url: string, forwardedFor: string | undefined): Promise<WebSocket> {
  // Node.js has its own WebSocket from version 22 on.
  const WebSocketClass =
    globalThis.WebSocket ?? ((await import("ws")).WebSocket as unknown as typeof WebSocket);
  let socket: WebSocket;
  try {
    // Node's WebSocket and that of `ws` take headers where the standard has only protocols.
    const options = { headers: { "x-forwarded-for": forwardedFor } } as unknown as string[];
    socket = forwardedFor === undefined ? new WebSocketClass(url) : new WebSocketClass(url, options);
  } catch (error) {
    throw unreachable(url, (error as Error).message); // A page from https must not open a connection to plain http.
  }
  const emitter = socket as {
    once?: (name: string, listener: (response: { socket: Stream }) => void) => void;
  };
  emitter.once?.("upgrade", (response) => streams.set(socket, response.socket));
  return new Promise((resolve, reject) => {
    const fail = (reason: string): void => {
      clearTimeout(timeout);
      socket.onclose = null;
      socket.onerror = () => undefined; // Closing a socket before it is open causes another error.
      socket.close();
      reject(unreachable(url, reason));
    };
    const timeout = setTimeout(() => fail(`not open after ${OPEN_MAX_MS} ms`), OPEN_MAX_MS);
    socket.onopen = () => {
      clearTimeout(timeout);
      resolve(socket);
    };
    socket.onerror = (event) => fail((event as { message?: string }).message ?? "refused");
    socket.onclose = () => fail("closed");
  });
}

const unreachable = (url: string, reason: string): LockstepError =>
  new LockstepError("UNREACHABLE", `no node answers at ${url} (${reason})`);

function firstMessage(socket: WebSocket): Promise<ServerMessage> {
  return new Promise((resolve, reject) => {
    const fail = (): void => {
      clearTimeout(timeout);
      reject(new LockstepError("UNREACHABLE", `${socket.url} did not answer the login`));
    };
    const timeout = setTimeout(fail, OPEN_MAX_MS);
    socket.onclose = fail;
    socket.onmessage = ({ data }) => {
      const message = JSON.parse(String(data)) as ServerMessage;
      if (message["id"] !== LOGIN_ID) return; // A heartbeat.
      clearTimeout(timeout);
      resolve(message);
    };
  });
}

const LOGIN_ID = "login";
const PING_ID = "ping";
const OPEN_MAX_MS = 3_000;
const CHECK_INTERVAL_MS = 1_000;
const SILENCE_MAX_MS = 5_000;
const DELAY_MAX_MS = 3_000;
