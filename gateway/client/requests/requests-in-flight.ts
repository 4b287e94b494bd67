import type { ServerMessage } from "./connection.ts";
import { retryDelayMs } from "../client-options.ts";
import { isTransient, LockstepError } from "../lockstep-error.ts";

interface Request {
  message: Readonly<Record<string, unknown>> & { readonly id: number };
  readonly resolve: (reply: object) => void;
  readonly reject: (error: Error) => void;
  readonly timeout: ReturnType<typeof setTimeout>;
  wasSent: boolean;
  tries: number;
}

/** Requests of a client without an answer. They survive a lost connection, and are sent again on the next one. */
export class RequestsInFlight {
  /** Position at which this client's last command was applied. */
  writtenPosition = 0;
  /** Reason for the missing connection, for requests that were never sent. */
  obstacle = "";
  readonly #timeoutMs: number;
  /** @returns false without a connection */
  readonly #send: (message: object) => boolean;
  readonly #requests = new Map<unknown, Request>();
  #lastId = 0;
  /** Identifies the log of `writtenPosition`. */
  #logId: unknown;

  constructor(timeoutMs: number, send: (message: object) => boolean) {
    this.#timeoutMs = timeoutMs;
    this.#send = send;
  }

  nextId(): number {
    return ++this.#lastId;
  }

  /** @param content of the message, without its id */
  add<Reply extends object>(content: object): Promise<Reply> {
    return new Promise<object>((resolve, reject) => {
      const id = this.nextId();
      const timeout = setTimeout(() => this.#giveUp(id), this.#timeoutMs);
      const request = { message: { ...content, id }, resolve, reject, timeout, wasSent: false, tries: 0 };
      this.#requests.set(id, request);
      this.#sendOne(request);
    }) as Promise<Reply>;
  }

  sendAll(): void {
    for (const request of this.#requests.values()) this.#sendOne(request);
  }

  /** @param logId identifies the log of the node that gets the next requests */
  enterLog(logId: unknown): void {
    if (logId === undefined) return;
    if (this.#logId !== undefined && logId !== this.#logId) this.forgetPositions();
    this.#logId = logId;
  }

  /**
   * Forgets positions, because the cluster was restored from a backup and has a new log. Queries no longer wait for
   * them.
   */
  forgetPositions(): void {
    this.writtenPosition = 0;
    for (const request of this.#requests.values()) {
      if (!request.message["minPosition"]) continue;
      request.message = { ...request.message, minPosition: 0 };
      this.#sendOne(request);
    }
  }

  answer({ id, type, position, reply, rejection }: ServerMessage): void {
    const request = this.#settle(id);
    if (request === undefined) return;
    if ("command" in request.message) {
      this.writtenPosition = Math.max(this.writtenPosition, Number(position));
    }
    if (type === "rejection") request.reject(LockstepError.from(rejection as Record<string, unknown>));
    else request.resolve((reply ?? {}) as object);
  }

  /** Repeats the request after a while if that may help, else rejects it. */
  fail(id: unknown, error: LockstepError): void {
    if (!isTransient(error.code)) {
      this.#settle(id)?.reject(error);
      return;
    }
    const request = this.#requests.get(id);
    if (request === undefined) return;
    setTimeout(
      () => {
        if (this.#requests.has(id)) this.#sendOne(request);
      },
      retryDelayMs(request.tries++),
    );
  }

  failAll(error: LockstepError): void {
    for (const id of this.#requests.keys()) this.#settle(id)?.reject(error);
  }

  #sendOne(request: Request): void {
    try {
      if (this.#send(request.message)) request.wasSent = true;
    } catch (error) {
      // Its fields are not JSON, such as a list that contains itself.
      this.#settle(request.message.id)?.reject(error as Error);
    }
  }

  #giveUp(id: number): void {
    const request = this.#settle(id);
    if (request === undefined) return;
    const { wasSent, message } = request;
    const isCommand = "command" in message;
    const code = !wasSent ? "UNREACHABLE" : isCommand ? "OUTCOME_UNKNOWN" : "TIMED_OUT";
    const detail = !wasSent
      ? `Nothing was applied: ${this.obstacle}`
      : isCommand
        ? "No answer came in time: the command may have been applied, or may be later."
        : "No answer came in time.";
    request.reject(new LockstepError(code, detail));
  }

  #settle(id: unknown): Request | undefined {
    const request = this.#requests.get(id);
    if (request === undefined) return undefined;
    clearTimeout(request.timeout);
    this.#requests.delete(id);
    return request;
  }
}
