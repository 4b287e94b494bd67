/*
 * Every outgoing HTTP request and WebSocket begins here; docs/test/outgoing-connections.test.ts checks that.
 *
 * A router that loses its state drops a connection without a reset. Node's `fetch` and `WebSocket` share one HTTP/2 connection
 * for an address, and keep it when a request times out, so every retry went into the dead one, for minutes. Over HTTP/1.1, a
 * connection ends with the request that gave up on it. Browsers manage their connections themselves, and ignore all this.
 */

export interface OutgoingInit extends RequestInit {
  /**
   * True to leave the connection open for the next request, which saves a handshake. Only for a steady flow of requests: each
   * connection that dies while it is idle costs a later request its whole timeout.
   */
  readonly keepsConnection?: boolean;
}

/** The part of undici's `Dispatcher` that Node's `fetch` and `WebSocket` use. */
interface Dispatcher {
  dispatch(options: object, handler: Handler): boolean;
  readonly isMockActive?: unknown;
  readonly webSocketOptions?: unknown;
}

export interface Handler {
  onRequestStart?(controller: Controller): void;
  onResponseStart?(controller: Controller, status: number, headers: Answer["headers"]): void;
  onResponseData?(): void;
  onResponseEnd?(): void;
  onResponseError?(controller: Controller | undefined, error: unknown): void;
  onRequestUpgrade?(controller: unknown, status: number, headers: unknown, socket: Socket): unknown;
}

interface Controller {
  abort(reason: unknown): void;
}

export interface Post extends Pick<OutgoingInit, "keepsConnection"> {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly signal: AbortSignal;
}

export interface Answer {
  readonly status: number;
  /** By names in lower case. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

interface Socket {
  destroy(): void;
}

/**
 * False in browsers, and where a page's `WebSocket` stands in for Node's, as in Electron and jsdom. The web UI's build replaces
 * `globalThis.process`, and so drops the code for Node.
 */
export const IS_NODE: boolean =
  (globalThis as { process?: { versions?: { undici?: string } } }).process?.versions?.undici !== undefined &&
  !("document" in globalThis);
/** Time for the peer to answer a close frame. Node would wait for ever, and the process with it. */
const CLOSE_MS_MAX = 2_000;
/** Time for the end of a body that nobody reads, after which its connection is not worth keeping. */
const BODY_MS_MAX = 50;
const GLOBAL_DISPATCHER = Symbol.for("undici.globalDispatcher.2");

/** The sockets under Node's WebSockets. */
const sockets = new WeakMap<WebSocket, Socket>();
let isGlobalFetchGuarded = false;

/** `fetch` over HTTP/1.1, on a connection that ends with the request. */
export function outgoingFetch(url: string | URL | Request, init?: OutgoingInit): Promise<Response> {
  if (!IS_NODE) {
    return fetch(url, init);
  }
  return fetch(url, { ...init, dispatcher: overHttp1(init?.keepsConnection !== true) } as RequestInit);
}

/**
 * Posts like `outgoingFetch`, with a fraction of its CPU time. It follows no redirect, and discards the answer's body. Only for
 * Node.
 */
export function outgoingPost(url: string, { headers, body, signal, keepsConnection }: Post): Promise<Answer> {
  // Node makes its global dispatcher when it loads this class. The bundler would drop a plain mention of it.
  Reflect.get(globalThis, "Headers");
  const { origin, pathname, search } = new URL(url);
  const { promise, resolve, reject } = Promise.withResolvers<Answer>();
  let [request, answer]: [Controller?, Answer?] = [];
  let isOver = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Ends the request, unless the answer has done so. Before the connection is there, that waits for `onRequestStart`. */
  const finish = (error?: unknown): void => {
    if (isOver) return;
    isOver = true;
    clearTimeout(timer);
    signal.removeEventListener("abort", onAbort);
    if (answer === undefined) reject(error);
    else resolve(answer);
    request?.abort(error);
  };
  const onAbort = (): void => finish(signal.reason);
  if (signal.aborted) return Promise.reject(signal.reason as Error);
  signal.addEventListener("abort", onAbort);
  // Some firewalls refuse requests without the headers that `fetch` adds.
  const all = { accept: "*/*", "user-agent": "node", ...headers };
  overHttp1(keepsConnection !== true).dispatch(
    { origin, path: pathname + search, method: "POST", headers: all, body },
    {
      onRequestStart(controller) {
        if (isOver) controller.abort(signal.reason);
        else request = controller;
      },
      onResponseStart(_controller, status, received) {
        if (status < 200) return;
        answer = { status, headers: received };
        timer = setTimeout(finish, BODY_MS_MAX);
      },
      onResponseData() {},
      onResponseEnd() {
        request = undefined;
        finish();
      },
      onResponseError(_controller, error) {
        request = undefined;
        finish(error);
      },
    },
  );
  return promise;
}

/**
 * Opens a WebSocket on a connection of its own. End it with `closeWebSocket`.
 *
 * @param forwardedFor address for which a gateway connects
 */
export function openWebSocket(url: string, forwardedFor?: string): WebSocket {
  if (!IS_NODE) {
    return new WebSocket(url);
  }
  const dispatcher = overHttp1(false, (socket) => sockets.set(webSocket, socket));
  const headers = forwardedFor === undefined ? {} : { "x-forwarded-for": forwardedFor };
  // Node's WebSocket takes options where the standard has only protocols.
  const webSocket = new WebSocket(url, { dispatcher, headers } as unknown as string[]);
  return webSocket;
}

/** Closes a WebSocket, and frees its connection even if the peer stays silent. */
export function closeWebSocket(webSocket: WebSocket): void {
  webSocket.close();
  if (IS_NODE) {
    const timer: unknown = setTimeout(() => sockets.get(webSocket)?.destroy(), CLOSE_MS_MAX);
    (timer as { unref?(): void }).unref?.();
  }
}

/** Makes this thread's own `fetch` use HTTP/1.1, for an application's effects and routes. A call's own `dispatcher` wins. */
export function guardGlobalFetch(): void {
  if (isGlobalFetchGuarded) {
    return;
  }
  isGlobalFetchGuarded = true;
  const [plainFetch, dispatcher] = [fetch, overHttp1(false)];
  globalThis.fetch = (url, init) => plainFetch(url, { dispatcher, ...init } as RequestInit);
}

/** Passes requests to the program's global dispatcher, so that its proxy and its certificates apply. */
function overHttp1(closesConnection: boolean, onUpgrade?: (socket: Socket) => void): Dispatcher {
  const global = (): Dispatcher => Reflect.get(globalThis, GLOBAL_DISPATCHER) as Dispatcher;
  return {
    dispatch(options, handler) {
      const watching: Handler | undefined = onUpgrade && {
        ...handler,
        onRequestUpgrade(controller, status, headers, socket) {
          onUpgrade(socket);
          return handler.onRequestUpgrade?.call(this, controller, status, headers, socket);
        },
      };
      const terms = { ...options, allowH2: false, ...(closesConnection && { reset: true }) };
      return global().dispatch(terms, watching ?? handler);
    },
    get isMockActive() {
      return global().isMockActive;
    },
    get webSocketOptions() {
      return global().webSocketOptions;
    },
  };
}
