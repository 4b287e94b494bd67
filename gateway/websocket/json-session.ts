import { Problem } from "../problem.ts";
import { logIdOf } from "../requests/log-id.ts";
import { BinaryCommands } from "./binary-commands.ts";
import { RequestKind } from "./binary-frame.ts";
import type { SessionSocket, TurnEnd } from "./client-socket.ts";
import { readFastCommand } from "./fast-command.ts";
import { JsonAnswers } from "./json-answers.ts";
import { isBatch, messagesIn } from "./json-batch.ts";
import { type ClientMessage, parseMessage, parseSession, type RequestId, verbOf } from "./json-message.ts";
import { JsonOutput } from "./json-output.ts";
import { JsonRequests } from "./json-requests.ts";
import { JsonSubscriptions } from "./json-subscriptions.ts";
import { RequestPipeline } from "./request-pipeline.ts";
import {
  ClientSession,
  type WebSocketPrincipal,
  type WebSocketServices,
  type WebSocketSession,
} from "./websocket-session.ts";

/** WebSocket with JSON messages, which gateway/README.md lists. It passes each message to the part that handles its kind. */
export class JsonSession extends ClientSession implements WebSocketSession {
  readonly #output: JsonOutput;
  readonly #pipeline: RequestPipeline;
  readonly #requests: JsonRequests;
  readonly #binaryCommands: BinaryCommands;
  readonly #subscriptions: JsonSubscriptions;

  constructor(
    services: WebSocketServices,
    socket: SessionSocket,
    login: WebSocketPrincipal,
    turnEnd: TurnEnd,
  ) {
    super(services, socket, login);
    const { sequences, lastCommands, inFlightCount: inFlight } = this;
    const output = new JsonOutput(services, socket, turnEnd);
    const pipeline = new RequestPipeline({ services, socket, output, inFlight });
    const answers = new JsonAnswers({ services, socket, output, pipeline, lastCommands });
    this.#output = output;
    this.#pipeline = pipeline;
    this.#requests = new JsonRequests({ services, login, sequences, pipeline, answers });
    this.#binaryCommands = new BinaryCommands({
      services,
      socket,
      login,
      sequences,
      output,
      pipeline,
      answers,
    });
    this.#subscriptions = new JsonSubscriptions({ services, socket, login, output, pipeline, inFlight });
  }

  onMessage(data: Buffer, isBinary: boolean): void {
    if (this.socket.isClosed) return; // A client that can get no answer is not served.
    const { frameItemsMax } = this.services.limits;
    try {
      if (isBinary && data[4] !== RequestKind.Session) {
        throw new Problem(
          "UNKNOWN_TYPE",
          "A binary frame arrived on a connection that uses JSON; begin it with a session item, or connect with the subprotocol lockstep.sbe.v1.",
        );
      }
      this.checkSize(data);
      if (isBinary) {
        return this.#binaryCommands.take(new DataView(data.buffer, data.byteOffset, data.byteLength));
      }
      if (!isBatch(data)) return this.#take(data);
      const messages = messagesIn(data, frameItemsMax);
      this.socket.joinsTexts = true;
      for (const message of messages) if (!this.socket.isClosed) this.#take(message);
    } catch (error) {
      this.#refuseUnread(error);
    }
  }

  heartbeat(position: number, timeUs: number, leaderId: number): void {
    if (this.socket.isSlow) return; // The waiting messages have newer facts.
    const { channels, streams } = this.#subscriptions.list();
    this.#output.send({
      type: "heartbeat",
      position,
      timeUs,
      leaderId,
      channels,
      streams,
      ...this.#abilities,
    });
  }

  flush(nowMs: number): void {
    this.#subscriptions.flush(nowMs);
    this.socket.checkPace(nowMs);
  }

  shutDown(): void {
    this.#output.send({ type: "serverShutdown", detail: "This gateway is shutting down; use another node." });
  }

  override onClose(): void {
    this.#subscriptions.close();
    this.socket.closed();
    // In turn: a cancel on disconnect must not overtake the orders that are still waiting.
    this.#pipeline.inTurn(null, undefined, undefined, () => super.onClose());
  }

  /** Says what the log has activated; messages leave out what it has not. */
  get #abilities(): { hasSessions: true | undefined; keepsOrder: true | undefined } {
    const { hasClientSessions, keepsOrder } = this.services.cluster.port.status();
    return { hasSessions: hasClientSessions || undefined, keepsOrder: keepsOrder || undefined };
  }

  #take(data: Buffer): void {
    let id: RequestId | undefined;
    try {
      const fast = readFastCommand(data, this.services.catalog, this.services.forms);
      if (fast !== undefined && this.#requests.canTakeFast(fast)) {
        id = fast.id;
        return this.#requests.takeFast(fast, data);
      }
      const message = parseMessage(data);
      id = message.id;
      this.#dispatch(message);
    } catch (error) {
      if (id === undefined) this.#refuseUnread(error);
      else this.#output.sendProblem(id, error);
    }
  }

  /** Refuses bytes that are no message. They may have been meant to name another session. */
  #refuseUnread(error: unknown): void {
    this.sequences.leave();
    this.#output.sendProblem(null, error);
  }

  #dispatch(message: ClientMessage): void {
    const { id } = message;
    if (message.session !== undefined) this.sequences.leave();
    switch (verbOf(message)) {
      case "command":
        return this.#requests.takeCommand(message);
      case "query":
        return this.#requests.takeQuery(message);
      case "subscribe":
        return this.#subscriptions.subscribe(id, message.subscribe);
      case "unsubscribe":
        return this.#subscriptions.unsubscribe(id, message.unsubscribe);
      case "login":
        return this.#logIn(id, message.login);
      case "session":
        return this.#enterSession(id, message.session);
      case "layouts":
        void this.login.principal;
        return this.#output.sendLayouts(id, message.layouts);
      default:
        this.#output.send({ type: "pong", id });
    }
  }

  #logIn(id: RequestId, login: unknown): void {
    this.login.logIn(login).then(
      ({ principalId }) => {
        const logId = logIdOf(this.services.cluster.port.status());
        this.#output.send({
          type: "loggedIn",
          id,
          principalId: String(principalId),
          logId,
          takesBatches: true,
          ...this.#abilities,
        });
      },
      (error: unknown) => this.#output.sendProblem(id, error),
    );
  }

  #enterSession(id: RequestId, session: unknown): void {
    void this.login.principal;
    const { name, acknowledged = 0 } = parseSession(session);
    this.sequences.enter(name, acknowledged);
    this.#output.send({ type: "session", id });
  }
}
