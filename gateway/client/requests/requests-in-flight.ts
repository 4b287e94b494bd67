import type { EncodedCommand } from "../binary/binary-commands.ts";
import { retryDelayMs } from "../client-options.ts";
import { isFinal, isTransient, leavesDoubt, LockstepError, outcomeUnknown } from "../lockstep-error.ts";
import type { Link, PlainCommand, ServerMessage } from "./connection.ts";
import { newIdempotencyKey } from "./credentials.ts";
import { IdWindow } from "./id-window.ts";
import type { CommandListener, CommandOptions } from "./requester.ts";
import { type Watch, Watches } from "./watches.ts";
import { IS_NODE } from "./outgoing.ts";

/** A class, because V8 may decide to allocate the objects of a literal in its old generation, where they keep their promises alive. */
class Request {
  readonly id: number;
  /** Members of the message as JSON, without those that depend on the connection; or a command in the form that its link takes. */
  readonly content: string | EncodedCommand | PlainCommand;
  /** Undefined unless it is a command. */
  identity: CommandOptions | undefined;
  minPosition: number;
  /** Resolves the caller's promise, or is its listener. */
  readonly caller: ((reply: object) => void) | CommandListener;
  readonly deadlineMs: number;
  sends = 0;
  /** Time of the first sending by the wall clock, which goes on while this machine sleeps. */
  firstSentMs = 0;
  /** True while the present connection has it. */
  isSent = false;
  /** True if an earlier sending of a command may have been applied, or may be later. */
  isInDoubt = false;

  constructor(
    id: number,
    content: Request["content"],
    identity: Request["identity"],
    minPosition: number,
    caller: Request["caller"],
    deadlineMs: number,
  ) {
    this.id = id;
    this.content = content;
    this.identity = identity;
    this.minPosition = minPosition;
    this.caller = caller;
    this.deadlineMs = deadlineMs;
  }
}

/** A node takes 4,096 requests of a connection at a time, among them those for the images of subscriptions. */
const WINDOW = 4_000;
/** The cluster remembers a command for ten minutes; a later sending might be applied again. */
const REPEATED_MS_MAX = 540_000;
/** Identity of commands whose id is their number in the client's own session. */
const OWN_SESSION: CommandOptions = {};

const membersOf = (content: object): string => JSON.stringify(content).slice(1, -1);
const isEncoded = (content: Request["content"]): content is EncodedCommand =>
  typeof content !== "string" && "view" in content;

function plainOf({ content }: Request): PlainCommand | undefined {
  if (isEncoded(content)) return undefined;
  return typeof content === "string" ? (JSON.parse(`{${content}}`) as PlainCommand) : content;
}

/**
 * Requests of a client without an answer. They survive a lost connection, and are sent again on the next one. Commands are
 * applied once: by their numbers in the client's session, or by idempotency keys where the cluster has no sessions.
 *
 * Invariants:
 * - Commands leave in the order of their ids. After one has failed, none leaves until all under way are answered, and the
 *   oldest goes first: the gateway takes a number that goes back as the beginning of a new chain.
 * - A command in doubt ends with its answer from the log, or with OUTCOME_UNKNOWN. Every other error means "not applied".
 */
export class RequestsInFlight {
  /** Position at which this client's last command was applied. */
  writtenPosition = 0;
  /** Reason for the missing connection, for requests that were never sent. */
  obstacle = "";
  readonly watches: Watches = new Watches(this);
  readonly #timeoutMs: number;
  readonly #session = newIdempotencyKey();
  /** Requests in the order of their ids, which is that of their deadlines. */
  readonly #requests = new IdWindow<Request>();
  /** Requests that wait for a connection or for room in its window. */
  #unsent = new Set<Request>();
  /** Requests that wait for another try. */
  readonly #failed: Request[] = [];
  #connection: Link | undefined;
  #isForwarded = false;
  /** True if the last numbered command got a reply. Only then are commands binary: those cannot take a key instead. */
  #isNumbered = false;
  /** Reason why no request is sent any more. */
  #end: LockstepError | undefined;
  #sentCount = 0;
  #sentCommands = 0;
  /** True from the failure of a command until it is sent again. */
  #isHeld = false;
  #lastId = 0;
  /** Id up to which no command will be sent again. */
  #acknowledged = 0;
  #deadline: ReturnType<typeof setTimeout> | undefined;
  /** Identifies the log of `writtenPosition`. */
  #logId: unknown;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  nextId(): number {
    return ++this.#lastId;
  }

  /** Adds a request that is no command. @param content of the message, without its id */
  add<Reply extends object>(content: object, minPosition = 0): Promise<Reply> {
    return new Promise<object>((resolve) => {
      this.#begin(this.nextId(), membersOf(content), undefined, minPosition, resolve);
    }) as Promise<Reply>;
  }

  command<Reply extends object>(path: string, fields: object, options?: CommandOptions): Promise<Reply> {
    return new Promise<object>((resolve) => this.dispatch(path, fields, options, resolve)) as Promise<Reply>;
  }

  dispatch(
    path: string,
    fields: object,
    options: CommandOptions | undefined,
    caller: Request["caller"],
  ): void {
    const { idempotencyKey, sequence } = options ?? OWN_SESSION;
    const identity = (idempotencyKey ?? sequence) === undefined ? OWN_SESSION : { idempotencyKey, sequence };
    const id = this.nextId();
    const connection = this.#connection;
    const plain = { command: path, body: fields };
    const encoded =
      identity === OWN_SESSION && this.#isNumbered ? connection?.encode(id, path, fields) : undefined;
    this.#begin(id, encoded ?? (connection?.sendCommand ? plain : membersOf(plain)), identity, 0, caller);
  }

  /** True if a command of this kind has no answer yet. */
  isWaitingFor(path: string): boolean {
    return this.#requests.values().some((request) => plainOf(request)?.command === path);
  }

  /**
   * Sends all requests on a new connection, or keeps them for the next one.
   *
   * @param isForwarded true if the node is to pass commands on to the leader
   */
  use(connection: Link | undefined, isForwarded = false): void {
    const logId = connection?.logId ?? this.#logId;
    if (this.#logId !== undefined && logId !== this.#logId) this.forgetPositions();
    this.#logId = logId;
    this.#connection = connection;
    this.#isForwarded = isForwarded;
    this.#unsent = new Set(this.#requests.values());
    for (const request of this.#unsent) {
      request.isInDoubt ||= request.isSent;
      this.#noteUnsent(request);
    }
    this.#failed.length = 0;
    this.sendWaiting();
  }

  /** Sends the requests for which there is room now. Commands keep their order. */
  sendWaiting(): void {
    let isBlocked = false;
    for (const request of this.#unsent) {
      if (this.#connection === undefined || this.#sentCount >= WINDOW) return;
      if (isBlocked && request.identity !== undefined) continue;
      if (this.#send(request)) this.#unsent.delete(request);
      else isBlocked = true;
    }
  }

  /**
   * Forgets positions, because the cluster was restored from a backup and has a new log. Queries no longer wait for
   * them.
   */
  forgetPositions(): void {
    this.writtenPosition = 0;
    for (const request of this.#requests.values()) {
      if (request.minPosition === 0) continue;
      request.minPosition = 0;
      this.#noteUnsent(request);
      this.#unsent.add(request);
    }
  }

  reply(id: unknown, position: number, reply: object): void {
    const caller = this.#answered(id, position, true)?.caller;
    if (typeof caller === "function") caller(reply);
    else caller?.onApplied();
  }

  answer({ id, type, position, reply, rejection, watch }: ServerMessage): void {
    if (type !== "rejection") {
      const watched = watch === undefined ? undefined : this.#requests.get(id);
      this.reply(id, Number(position), (reply ?? {}) as object);
      if (watched !== undefined) this.watches.note(watch as Watch, plainOf(watched)!, watched.isInDoubt);
      return;
    }
    const error = LockstepError.from(rejection as Record<string, unknown>);
    const request = this.#answered(id, Number(position), false);
    if (request === undefined) return;
    if (error.code === "SESSIONS_FULL" && request.identity === OWN_SESSION) {
      // If an earlier sending still arrives, only the number prevents a second application.
      if (!request.isInDoubt && !isEncoded(request.content)) request.identity = this.#keyOf(request);
      return this.#retry(request);
    }
    if (error.code === "SEQUENCE_FORGOTTEN") {
      this.#reject(request, new LockstepError("OUTCOME_UNKNOWN", error.message));
    } else this.#refuse(request, error);
  }

  /** Repeats the request after a while if that may help, else rejects it. */
  fail(id: unknown, error: LockstepError): void {
    const request = this.#requests.get(id);
    if (request === undefined) return;
    request.isInDoubt ||= leavesDoubt(error.code);
    if (isTransient(error.code)) this.#retry(request);
    else this.#refuse(request, error);
  }

  /** Rejects the open requests, and all later ones. */
  failAll(error: LockstepError): void {
    this.#end = error;
    clearTimeout(this.#deadline);
    for (const request of this.#requests.values()) {
      request.isInDoubt ||= request.isSent;
      this.#refuse(request, error);
    }
  }

  #begin(
    id: number,
    content: Request["content"],
    identity: Request["identity"],
    minPosition: number,
    caller: Request["caller"],
  ): void {
    const deadlineMs = Math.ceil(performance.now() + this.#timeoutMs); // A fraction would be one more object.
    const request = new Request(id, content, identity, minPosition, caller, deadlineMs);
    if (this.#end !== undefined) return this.#reject(request, this.#end);
    this.#requests.add(request);
    this.#deadline ??= setTimeout(() => this.#expire(), this.#timeoutMs);
    const mustWait = identity !== undefined && this.#unsent.size > 0;
    if (mustWait || !this.#send(request)) this.#unsent.add(request);
  }

  #answered(id: unknown, position: number, isReply: boolean): Request | undefined {
    const request = this.#requests.get(id);
    if (request?.identity !== undefined) this.writtenPosition = Math.max(this.writtenPosition, position);
    if (request?.identity === OWN_SESSION) this.#isNumbered = isReply;
    return isReply && request !== undefined ? this.#settle(request) : request;
  }

  /** @returns false if the request has to wait */
  #send(request: Request): boolean {
    const connection = this.#connection;
    if (connection === undefined || this.#sentCount >= WINDOW) return false;
    const { id, content, minPosition, sends } = request;
    if (request.identity === undefined) {
      connection.sendText(
        `{"id":${id},${content as string}${minPosition === 0 ? "" : `,"minPosition":${minPosition}`}}`,
      );
    } else if (sends > 0 && Date.now() - request.firstSentMs > REPEATED_MS_MAX) {
      this.#giveUp(request);
      return true;
    } else if (this.#sendCommand(request, connection)) this.#sentCommands++;
    else return false;
    if (request.sends++ === 0) request.firstSentMs = Date.now();
    request.isSent = true;
    this.#sentCount++;
    return true;
  }

  /** @returns false if it has to wait for earlier ones, or has a number and the node no sessions: with a key it might be applied twice */
  #sendCommand(request: Request, connection: Link): boolean {
    this.#isHeld &&= this.#sentCommands > 0 || this.#failed.length > 0;
    if (this.#isHeld) return false;
    const { id, content } = request;
    const mayTakeKey = request.identity === OWN_SESSION && request.sends === 0 && !isEncoded(content);
    if (mayTakeKey && !connection.hasSessions) request.identity = this.#keyOf(request);
    const { idempotencyKey, sequence } = request.identity!;
    if (idempotencyKey === undefined && !connection.hasSessions) return false;
    if (isEncoded(content)) {
      connection.sendEncoded(content, this.#session, this.#acknowledged, this.#isForwarded);
      return true;
    }
    const numbered = sequence ?? { session: this.#session, number: id, acknowledged: this.#acknowledged };
    // Only a link within a node has it, so the web UI does without this branch.
    if (IS_NODE && typeof content !== "string" && idempotencyKey === undefined && connection.sendCommand) {
      connection.sendCommand(id, content, numbered, typeof request.caller === "function");
      return true;
    }
    const members = typeof content === "string" ? content : membersOf(content);
    const key = idempotencyKey === undefined ? "" : `,"idempotencyKey":${JSON.stringify(idempotencyKey)}`;
    const head = `{"id":${id},${members}${this.#isForwarded ? ',"forward":true' : ""}${key}`;
    if (idempotencyKey !== undefined && !connection.keepsOrder) {
      connection.sendText(`${head}}`);
    } else {
      const { session, number, acknowledged } = numbered;
      connection.sendText(`${head},"sequence":${JSON.stringify(number)}}`, session, acknowledged);
    }
    return true;
  }

  #keyOf({ id }: Request): CommandOptions {
    return { idempotencyKey: `${this.#session}-${id}` };
  }

  /** Sends a request again after a while, together with those that fail meanwhile. */
  #retry(request: Request): void {
    if (!request.isSent) return;
    this.#noteUnsent(request);
    this.#isHeld ||= request.identity !== undefined;
    if (this.#failed.push(request) > 1) return;
    setTimeout(
      () => {
        const failed = this.#failed.splice(0).filter(({ id, isSent }) => this.#requests.get(id) && !isSent);
        this.#unsent = new Set([...failed, ...this.#unsent].sort((one, other) => one.id - other.id));
        this.sendWaiting();
      },
      retryDelayMs(request.sends - 1),
    );
  }

  #expire(): void {
    this.#deadline = undefined;
    for (const request of this.#requests.values()) {
      const restMs = request.deadlineMs - performance.now();
      if (restMs > 0) {
        this.#deadline = setTimeout(() => this.#expire(), restMs);
        break;
      }
      this.#giveUp(request);
    }
    this.sendWaiting();
  }

  #giveUp(request: Request): void {
    const [code, detail] =
      request.sends === 0
        ? ["UNREACHABLE", `Nothing was applied: ${this.obstacle}`]
        : request.identity === undefined
          ? ["TIMED_OUT", "No answer came in time."]
          : [
              "OUTCOME_UNKNOWN",
              "No answer came in time: the command may have been applied, or may be later.",
            ];
    this.#reject(request, new LockstepError(code, detail));
  }

  /** Ends a request with an error, unless that says nothing about an earlier sending. */
  #refuse(request: Request, error: LockstepError): void {
    const isUnknown = request.isInDoubt && request.identity !== undefined && !isFinal(error);
    this.#reject(request, isUnknown ? outcomeUnknown(error) : error);
  }

  /** An error has the stack of the socket. A copy that is made within the chain of the caller's promise has the caller's. */
  #reject(request: Request, error: LockstepError): void {
    const { caller } = this.#settle(request);
    if (typeof caller !== "function") return queueMicrotask(() => caller.onFailed(error));
    const rejected = Promise.resolve()
      .then()
      .then(() => Promise.reject(error.again()));
    caller(rejected);
  }

  #noteUnsent(request: Request): void {
    if (request.isSent) this.#sentCount--;
    if (request.isSent && request.identity !== undefined) this.#sentCommands--;
    request.isSent = false;
  }

  #settle(request: Request): Request {
    if (!request.isSent) this.#unsent.delete(request);
    this.#noteUnsent(request);
    this.#requests.delete(request);
    while (this.#acknowledged < this.#lastId && !this.#requests.get(this.#acknowledged + 1)?.identity) {
      this.#acknowledged++;
    }
    return request;
  }
}
