import type { BinaryCommands, EncodedCommand, OnReply } from "../binary/binary-commands.ts";
import type { Layouts } from "../binary/layouts.ts";
import type { CommandSequence } from "./requester.ts";
import type { Signer } from "./credentials.ts";
import { LockstepError } from "../lockstep-error.ts";
import { closeWebSocket, openWebSocket } from "./outgoing.ts";

/** A parsed message of the gateway; `type` names its kind. */
export type ServerMessage = Readonly<Record<string, unknown>> & { readonly type: string };

export interface ConnectionListener {
  onMessage(message: ServerMessage): void;
  /** Called with the reply to a binary command. */
  readonly onReply?: OnReply;
  /** Called after the messages that arrived together. */
  onFrameEnd?(): void;
  /** Called each second while so many messages wait to be read that they are outdated. */
  onBehind(): void;
  /** Called once, also when this side closes the connection. */
  onClose(reason: string): void;
}

/** Authenticated way to one node: a `Connection`, or a link within the node's process. */
export interface Link extends Pick<
  Connection,
  "url" | "logId" | "hasSessions" | "keepsOrder" | "send" | "sendText" | "encode" | "sendEncoded" | "close"
> {
  /** Takes a numbered command as it is, without JSON. @param needsReply false if the reply may be empty */
  sendCommand?(id: number, command: PlainCommand, sequence: CommandSequence, needsReply: boolean): void;
}

export interface PlainCommand {
  readonly command: string;
  readonly body: object;
}

/** Opens a link, as `Connection.open` does. */
export type OpenLink = (...terms: Parameters<typeof Connection.open>) => Promise<Link>;

/** An authenticated WebSocket to one node. It closes itself when the node is silent, also after this machine slept. */
export class Connection {
  readonly url: string;
  /** Identifies the log of the node's positions. */
  readonly logId: unknown;
  /** True if the node takes commands with sequence numbers. */
  hasSessions: boolean;
  /** True if it takes a sequence number beside an idempotency key. */
  keepsOrder: boolean;
  readonly #socket: WebSocket;
  readonly #listener: ConnectionListener;
  readonly #watch: ReturnType<typeof setInterval>;
  #heardAtMs = performance.now();
  #checkedAtMs = performance.now();
  /** Time of the ping that has no answer yet. */
  #pingedAtMs: number | undefined;
  /** Set by messages other than heartbeats and pongs since the last check: only these can pile up. */
  #isBusy = false;
  readonly #takesBatches: boolean;
  /** Messages of this turn, their length, and the session that they have named last. */
  readonly #batch: string[] = [];
  #batchLength = 0;
  #batchSession: string | undefined;
  /** Binary commands of this turn, in place of the messages, and the function that makes their frame. */
  readonly #items: EncodedCommand[] = [];
  #frameOfItems: (() => ArrayBuffer) | undefined;
  #binary: BinaryCommands | undefined;
  /** Numbers of commands so far, by path. */
  readonly #counts = new Map<string, number>();
  #isClosed = false;

  private constructor(url: string, loggedIn: ServerMessage, socket: WebSocket, listener: ConnectionListener) {
    this.url = url;
    this.logId = loggedIn["logId"];
    this.hasSessions = loggedIn["hasSessions"] === true;
    this.keepsOrder = loggedIn["keepsOrder"] === true;
    this.#takesBatches = loggedIn["takesBatches"] === true;
    this.#socket = socket;
    this.#listener = listener;
    socket.binaryType = "arraybuffer";
    socket.onmessage = ({ data }) => this.#receive(data as string | ArrayBuffer);
    socket.onclose = ({ code, reason }) => this.#end(`closed by the node (${code} ${reason})`.trim());
    this.#watch = setInterval(() => this.#check(), CHECK_INTERVAL_MS);
  }

  /**
   * @param url `http://host:port` of the node
   * @param forwardedFor address for which a gateway connects; undefined for none
   * @throws LockstepError UNREACHABLE, or the gateway's error when it refuses the key
   */
  static async open(
    this: void,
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
      return new Connection(url, answer, socket, listener);
    } catch (error) {
      socket.onclose = null;
      closeWebSocket(socket);
      throw error;
    }
  }

  send(message: object): void {
    this.sendText(JSON.stringify(message));
  }

  /**
   * Sends a message together with the others of this turn.
   *
   * @param session name of the session of a command with a sequence number
   */
  sendText(text: string, session?: string, acknowledged?: number): void {
    if (this.#isClosed) return;
    // A large burst leaves in parts, so that the node works on one while the client makes the next.
    const isFull = this.#batch.length >= BATCH_MESSAGES || this.#batchLength + text.length > BATCH_LENGTH;
    if (isFull || this.#items.length > 0) this.#flush();
    if (this.#batch.length === 0) queueMicrotask(() => this.#flush());
    if (session !== undefined && session !== this.#batchSession) {
      this.#batchSession = session;
      this.#batch.push(JSON.stringify({ id: 0, session: { name: session, acknowledged } }));
    }
    this.#batch.push(text);
    this.#batchLength += text.length;
  }

  /**
   * Encodes a command whose id is its sequence number, if the program sends many of its kind.
   *
   * @returns undefined if the command is to be sent as JSON
   */
  encode(id: number, path: string, fields: object): EncodedCommand | undefined {
    if (!this.hasSessions) return undefined;
    const encoded = this.#binary?.encode(id, path, fields);
    if (encoded !== undefined) return encoded;
    const count = (this.#counts.get(path) ?? 0) + 1;
    this.#counts.set(path, count);
    if (count === FREQUENT) void this.#askForLayouts(path);
    return undefined;
  }

  async #askForLayouts(path: string): Promise<void> {
    const { BinaryCommands } = await import("../binary/binary-commands.ts");
    this.#binary ??= BinaryCommands.create();
    if (this.#binary !== undefined) this.send({ id: 0, layouts: path });
  }

  /** Sends a binary command together with the others of this turn. Any node with sessions takes it. */
  sendEncoded(command: EncodedCommand, session: string, acknowledged: number, isForwarded: boolean): void {
    if (this.#isClosed) return;
    if (this.#items.length >= BATCH_MESSAGES || this.#batch.length > 0) this.#flush();
    if (this.#items.push(command) > 1) return;
    this.#frameOfItems = () => command.frameOf(this.#items.splice(0), session, acknowledged, isForwarded);
    queueMicrotask(() => this.#flush());
  }

  close(reason: string): void {
    this.#flush();
    closeWebSocket(this.#socket);
    this.#end(reason);
  }

  #flush(): void {
    const batch = this.#batch.splice(0);
    this.#batchLength = 0;
    this.#batchSession = undefined;
    if (this.#isClosed) return;
    if (this.#items.length > 0) return this.#socket.send(this.#frameOfItems!());
    if (this.#takesBatches && batch.length > 1) return this.#socket.send(`[${batch.join()}]`);
    for (const text of batch) this.#socket.send(text);
  }

  #receive(data: string | ArrayBuffer): void {
    if (this.#isClosed) return;
    this.#heardAtMs = performance.now();
    if (typeof data === "string") this.#receiveText(data);
    else this.#binary!.read(data, this.#listener.onReply!);
    this.#listener.onFrameEnd?.();
  }

  #receiveText(text: string): void {
    const messages = JSON.parse(text) as ServerMessage | ServerMessage[];
    for (const message of Array.isArray(messages) ? messages : [messages]) {
      try {
        if (!this.#isClosed) this.#take(message);
      } catch (error) {
        // A listener of the program has failed. It is reported as an uncaught error, and the other messages still count.
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  #take(message: ServerMessage): void {
    if (message["id"] === PING_ID) {
      this.#pingedAtMs = undefined;
      return;
    }
    if (message.type === "layouts") {
      return this.#binary!.learn(message["path"] as string, message as unknown as Layouts);
    }
    if (message.type === "heartbeat") {
      this.hasSessions = message["hasSessions"] === true;
      this.keepsOrder = message["keepsOrder"] === true;
    } else this.#isBusy = true;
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

async function openSocket(url: string, forwardedFor: string | undefined): Promise<WebSocket> {
  let socket: WebSocket;
  try {
    socket = openWebSocket(url, forwardedFor);
  } catch (error) {
    throw unreachable(url, (error as Error).message); // A page from https must not open a connection to plain http.
  }
  return new Promise((resolve, reject) => {
    const fail = (reason: string): void => {
      clearTimeout(timeout);
      socket.onclose = null;
      socket.onerror = () => undefined; // Closing a socket before it is open causes another error.
      closeWebSocket(socket);
      reject(unreachable(url, reason));
    };
    const timeout = setTimeout(() => fail(`not open after ${OPEN_MAX_MS} ms`), OPEN_MAX_MS);
    socket.onopen = () => {
      clearTimeout(timeout);
      socket.onerror = () => undefined; // From now on, the owner hears of an error by the close that follows it.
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
/** Commands of one kind from which their layout is worth a request. */
const FREQUENT = 32;
const BATCH_MESSAGES = 256;
const BATCH_LENGTH = 65_536;
const OPEN_MAX_MS = 3_000;
const CHECK_INTERVAL_MS = 1_000;
const SILENCE_MAX_MS = 5_000;
const DELAY_MAX_MS = 3_000;
