import type { AnswerHandler } from "../requests/pending-answers.ts";
import type { Principal } from "../access/authenticator.ts";
import type { RequestEntry } from "../catalog.ts";
import { Outcome } from "../cluster-port.ts";
import { readJson } from "../http/json-body.ts";
import { Problem } from "../problem.ts";
import type { CommandIdentity } from "../requests/idempotency.ts";
import { LINEARIZABLE } from "../requests/request-options.ts";
import { outcomeProblem } from "../requests/requests.ts";
import { toProblem } from "../requests/to-problem.ts";
import { AnswerFrame, AnswerKind, FLAG_SEQUENCE, RequestItem, RequestKind } from "./binary-frame.ts";
import { type ClientSocket, CloseCode, type TurnEnd } from "./client-socket.ts";
import { checkSession } from "./command-sequences.ts";
import {
  ClientSession,
  type WebSocketPrincipal,
  type WebSocketServices,
  type WebSocketSession,
  webSocketUrl,
} from "./websocket-session.ts";

/**
 * WebSocket with the protocol `lockstep.sbe.v1`: many commands in one frame, validated as a whole and passed on
 * unchanged. A frame with any fault is refused whole.
 */
export class BinarySession extends ClientSession implements WebSocketSession {
  readonly #turnEnd: TurnEnd;
  readonly #item = new RequestItem();
  readonly #answers = new AnswerFrame();

  constructor(
    services: WebSocketServices,
    socket: ClientSocket,
    principal: WebSocketPrincipal,
    turnEnd: TurnEnd,
  ) {
    super(services, socket, principal);
    this.#turnEnd = turnEnd;
  }

  onMessage(data: Buffer, isBinary: boolean): void {
    if (this.socket.isClosed) return; // A client that can get no answer is not served.
    const item = this.#item;
    let id = 0;
    try {
      if (!isBinary) {
        throw new Problem("UNKNOWN_TYPE", "A text frame arrived on a connection that uses lockstep.sbe.v1.");
      }
      this.checkSize(data);
      if (data.byteLength === 0) {
        throw new Problem("MALFORMED_FRAME", "The frame is empty; it takes at least one item.");
      }
      const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
      let count = 0;
      let firstCommandId: number | undefined;
      let lastNumber: number | undefined;
      for (let offset = 0; offset < view.byteLength; offset = item.nextOffset) {
        id = 0;
        item.wrap(view, offset);
        id = item.id;
        this.#check(item);
        if (item.kind === RequestKind.Command && !item.isForwarded) firstCommandId ??= id;
        if ((item.flags & FLAG_SEQUENCE) !== 0) lastNumber = id;
        count++;
      }
      id = 0;
      if (lastNumber !== undefined && !this.inFlightCount.hasRoomFor(count)) this.sequences.hold(lastNumber);
      this.#admitFrame(count);
      if (firstCommandId !== undefined && this.#redirect(firstCommandId)) {
        if (lastNumber !== undefined) this.sequences.hold(lastNumber);
        return;
      }
      for (let offset = 0; offset < view.byteLength; offset = item.nextOffset) {
        this.#take(item.wrap(view, offset));
      }
    } catch (error) {
      this.sequences.leave(); // The frame may have named another session.
      this.#addProblem(id, error);
    }
  }

  heartbeat(position: number, timeUs: number): void {
    if (this.socket.isSlow) return;
    const payload = new Uint8Array(8);
    new DataView(payload.buffer).setBigUint64(0, BigInt(timeUs), true);
    this.#add(AnswerKind.Heartbeat, 0, position, payload);
  }

  flush(nowMs: number): void {
    this.socket.checkPace(nowMs);
  }

  shutDown(): void {
    this.#add(AnswerKind.ServerShutdown, 0, 0, NOTHING);
    this.endTurn(); // The close follows.
  }

  /** Sends all answers of a turn as one message. */
  endTurn(): void {
    if (!this.#answers.isEmpty) this.socket.sendBinary(this.#answers.take());
  }

  /** Checks an item in full, before any item of its frame is carried out. */
  #check(item: RequestItem): void {
    if (item.kind === RequestKind.Ping) return;
    if (item.kind === RequestKind.Login) {
      readJson(item.payload, "login");
      return;
    }
    if (item.kind === RequestKind.Session) {
      void this.login.principal;
      const { name, acknowledged } = item.session;
      checkSession(name, acknowledged);
      return;
    }
    if (item.kind !== RequestKind.Command && item.kind !== RequestKind.Query) {
      throw new Problem(
        "UNKNOWN_TYPE",
        `An item's kind is ${item.kind}; it takes 1 command, 2 query, 3 login, 4 ping or 5 session. Nothing of the frame was applied.`,
      );
    }
    void this.login.principal;
    const kind = item.kind === RequestKind.Command ? "command" : "query";
    this.services.catalog.check(kind, item.view, item.payloadOffset, item.payloadLength);
  }

  #admitFrame(count: number): void {
    const { frameItemsMax } = this.services.limits;
    if (count > frameItemsMax) {
      throw new Problem(
        "MALFORMED_FRAME",
        `The frame has ${count} items; it takes at most ${frameItemsMax}. Nothing was applied.`,
      );
    }
    if (!this.inFlightCount.hasRoomFor(count)) throw this.inFlightCount.tooMany();
  }

  #take(item: RequestItem): void {
    const { requests } = this.services;
    const { id, kind } = item;
    switch (kind) {
      case RequestKind.Command:
        this.#submit(item);
        return;
      case RequestKind.Query:
        this.inFlightCount.add(1);
        requests.query(this.login.principal, item.payload, LINEARIZABLE, this.#handler(id, "query", false));
        return;
      case RequestKind.Session:
        this.#enterSession(item);
        return;
      case RequestKind.Login:
        this.#logIn(id, item.payload);
        return;
      default:
        this.#add(AnswerKind.Pong, id, 0, NOTHING);
    }
  }

  #submit(item: RequestItem): void {
    const { id } = item;
    let identity: CommandIdentity | undefined;
    try {
      identity = this.sequences.identityOf(item);
    } catch (error) {
      return this.#addProblem(id, error);
    }
    this.inFlightCount.add(1);
    const { principal } = this.login;
    const entry = this.services.catalog.watchedCommandAt(item.view, item.payloadOffset);
    const handler = this.#handler(id, "command", identity !== undefined);
    const watched = entry === undefined ? handler : this.#watch(entry, principal, handler);
    this.services.requests.submit(principal, item.payload, identity, watched);
  }

  #enterSession({ id, session }: RequestItem): void {
    try {
      this.sequences.enter(session.name, session.acknowledged);
      this.#add(AnswerKind.Session, id, 0, NOTHING);
    } catch (error) {
      this.#addProblem(id, error);
    }
  }

  #handler(id: number, kind: "command" | "query", hasIdempotencyKey: boolean): AnswerHandler {
    return {
      onAnswer: (outcome, bytes, position) => {
        this.inFlightCount.add(-1);
        if (outcome === Outcome.Replied) this.#add(AnswerKind.Reply, id, position, bytes);
        else this.#addProblem(id, outcomeProblem(outcome, bytes, kind, hasIdempotencyKey));
      },
    };
  }

  /** Notes a command that another one must follow when the connection is gone. */
  #watch(entry: RequestEntry, principal: Principal, handler: AnswerHandler): AnswerHandler {
    return {
      onAnswer: (outcome, bytes, position) => {
        if (outcome === Outcome.Replied) {
          this.lastCommands.note(entry, principal, this.services.catalog.answer(bytes));
          if (this.socket.isClosed) this.lastCommands.send();
        }
        handler.onAnswer(outcome, bytes, position);
      },
    };
  }

  #logIn(id: number, payload: Uint8Array): void {
    this.login.logIn(readJson(payload, "login")).then(
      () => this.#add(AnswerKind.LoggedIn, id, 0, NOTHING),
      (error: unknown) => this.#addProblem(id, error),
    );
  }

  /** Redirects the client if another node leads: the whole frame is for that node, and so are later ones. */
  #redirect(id: number): boolean {
    const url = this.services.requests.redirectUrl(false);
    if (url === undefined) return false;
    this.#add(AnswerKind.Redirect, id, 0, Buffer.from(webSocketUrl(url)));
    this.endTurn();
    this.socket.close(CloseCode.NotLeader, "NOT_LEADER");
    return true;
  }

  #addProblem(id: number, error: unknown): void {
    const body = toProblem(error, this.services.logger);
    this.#add(AnswerKind.Error, id, 0, Buffer.from(JSON.stringify(body)));
  }

  #add(kind: AnswerKind, id: number, position: number, payload: Uint8Array): void {
    if (this.#answers.isEmpty) this.#turnEnd.add(this);
    this.#answers.add(kind, id, position, payload);
  }
}

const NOTHING = new Uint8Array(0);
