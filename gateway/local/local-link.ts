import type { IncomingMessage } from "node:http";
import { API_PREFIX, type RequestEntry } from "../catalog.ts";
import type { EncodedCommand } from "../client/binary/binary-commands.ts";
import { LockstepError } from "../client/lockstep-error.ts";
import type { ConnectionListener, Link, PlainCommand } from "../client/requests/connection.ts";
import type { Signer } from "../client/requests/credentials.ts";
import type { CommandSequence } from "../client/requests/requester.ts";
import { Outcome, type Sequence } from "../cluster-port.ts";
import { logIdOf } from "../requests/log-id.ts";
import type { RequestSource } from "../requests/rejection-texts.ts";
import { outcomeProblem } from "../requests/requests.ts";
import { toProblem } from "../requests/to-problem.ts";
import type { TurnEnd } from "../websocket/client-socket.ts";
import { JsonSession } from "../websocket/json-session.ts";
import { WebSocketPrincipal, type WebSocketServices } from "../websocket/websocket-session.ts";
import { LocalSocket } from "./local-socket.ts";

export interface LocalLinkOptions {
  readonly services: WebSocketServices;
  readonly turnEnd: TurnEnd;
  readonly url: string;
  readonly listener: ConnectionListener;
  /** Address of the client for which the link is opened; undefined for this machine. */
  readonly forwardedFor: string | undefined;
  readonly onClose: () => void;
}

const PATH = `${API_PREFIX}/ws`;

/**
 * Stands in for the WebSocket of a `LockstepClient` in the gateway's own process, with the same login and rights. Numbered
 * commands, their replies and private events pass as objects; all else is a message of the JSON protocol. So the commands of all links
 * share the batches of the gateway's one binary connection to the cluster.
 */
export class LocalLink implements Link {
  readonly url: string;
  logId: unknown;
  hasSessions = false;
  keepsOrder = false;
  readonly #options: LocalLinkOptions;
  readonly #socket: LocalSocket;
  readonly #login: WebSocketPrincipal;
  readonly #session: JsonSession;
  /** Requests that wait for the end of the turn, so that the answer to a ping follows all that is under way. */
  readonly #waiting: (() => void)[] = [];
  #isLoggedIn = false;

  constructor(options: LocalLinkOptions) {
    const { services, turnEnd, url, listener, forwardedFor } = options;
    this.url = url;
    this.#options = options;
    this.#socket = new LocalSocket(listener, (reason) => this.close(reason));
    // The header keeps development keys out, as it does behind any proxy.
    const headers = forwardedFor === undefined ? {} : { "x-forwarded-for": forwardedFor };
    const request = { url: PATH, ip: forwardedFor ?? "127.0.0.1", raw: { headers } as IncomingMessage };
    this.#login = new WebSocketPrincipal(services, this.#socket, { ...request, principal: undefined });
    this.#session = new JsonSession(services, this.#socket, this.#login, turnEnd);
  }

  /** @throws LockstepError with the gateway's code when it refuses the key */
  async logIn(signer: Signer): Promise<void> {
    const { cluster, logger } = this.#options.services;
    try {
      await this.#login.logIn({ key: signer.key, ...(await signer.sign({ method: "GET", path: PATH })) });
    } catch (error) {
      this.close("the login has failed");
      throw LockstepError.from({ ...toProblem(error, logger) });
    }
    if (this.#socket.isClosed) throw new LockstepError("UNREACHABLE", `${this.url} did not answer the login`);
    const status = cluster.port.status();
    this.logId = logIdOf(status);
    this.hasSessions = status.hasClientSessions === true;
    this.keepsOrder = status.keepsOrder === true;
    this.#isLoggedIn = true;
  }

  send(message: object): void {
    this.sendText(JSON.stringify(message));
  }

  sendText(text: string, name?: string, acknowledged?: number): void {
    if (name !== undefined) this.send({ id: 0, session: { name, acknowledged } });
    this.#later(() => this.#session.onMessage(Buffer.from(text), false));
  }

  encode(): undefined {
    return undefined;
  }

  /** Sends a command again that was encoded for a WebSocket. */
  sendEncoded(command: EncodedCommand, session: string, acknowledged: number, isForwarded: boolean): void {
    const frame = Buffer.from(command.frameOf([command], session, acknowledged, isForwarded));
    this.#later(() => this.#session.onMessage(frame, true));
  }

  sendCommand(id: number, command: PlainCommand, sequence: CommandSequence, needsReply: boolean): void {
    if (this.#waiting.length === 0) this.#submit(id, command, sequence, needsReply);
    else this.#later(() => this.#submit(id, command, sequence, needsReply));
  }

  close(reason: string): void {
    if (this.#socket.isClosed) return;
    this.#takeWaiting();
    this.#session.onClose();
    this.#options.onClose();
    if (this.#isLoggedIn) this.#options.listener.onClose(reason);
  }

  /** Sends the events of subscriptions that have an interval. */
  flush(nowMs: number): void {
    this.#session.flush(nowMs);
  }

  heartbeat(): void {
    if (!this.#isLoggedIn) return;
    const { appliedPosition, clusterTimeUs, leaderId, hasClientSessions, keepsOrder } =
      this.#options.services.cluster.port.status();
    this.hasSessions = hasClientSessions === true;
    if (keepsOrder === true && !this.keepsOrder) this.#session.sequences.leave(); // The next command begins a chain.
    this.keepsOrder = keepsOrder === true;
    this.#session.heartbeat(appliedPosition, clusterTimeUs, leaderId);
  }

  #later(send: () => void): void {
    if (this.#waiting.push(send) === 1) setImmediate(() => this.#takeWaiting());
  }

  #takeWaiting(): void {
    for (const send of this.#waiting.splice(0)) send();
  }

  /** Hot path. */
  #submit(id: number, { command, body }: PlainCommand, sequence: CommandSequence, needsReply: boolean): void {
    if (this.#socket.isClosed) return;
    const { catalog, requests } = this.#options.services;
    try {
      const entry = catalog.request("command", command);
      if (entry.whenGone() !== undefined) return this.#submitWatched(id, { command, body }, sequence);
      requests.submit(this.#login.principal, entry.encode(body), this.#placeOf(sequence), {
        onAnswer: (outcome, bytes, position) =>
          this.#answer(id, entry, body as RequestSource, outcome, bytes, position, needsReply),
      });
    } catch (error) {
      this.#refuse(id, error);
    }
  }

  /** Leaves a command to the session, which sends its counterpart when the link closes. */
  #submitWatched(
    id: number,
    command: PlainCommand,
    { session, number, acknowledged }: CommandSequence,
  ): void {
    const messages = [
      { id: 0, session: { name: session, acknowledged } },
      { id, ...command, forward: true, sequence: number },
    ];
    this.#session.onMessage(Buffer.from(JSON.stringify(messages)), false);
  }

  #placeOf({ session: name, number, acknowledged }: CommandSequence): Sequence {
    const { sequences } = this.#session; // One chain for the commands that pass as objects and as JSON.
    sequences.continue(name, acknowledged);
    return sequences.of(number);
  }

  #answer(
    id: number,
    entry: RequestEntry,
    request: RequestSource,
    outcome: Outcome,
    bytes: Uint8Array,
    position: number,
    needsReply: boolean,
  ): void {
    try {
      if (outcome !== Outcome.Replied) throw outcomeProblem(outcome, bytes, "command", true);
      const { catalog, cluster } = this.#options.services;
      if (!needsReply && catalog.isReply(bytes)) {
        return this.#socket.send({ type: "reply", id, position, reply: undefined });
      }
      const answer = catalog.answer(bytes);
      if (answer.kind === "reply") {
        return this.#socket.send({ type: "reply", id, position, reply: answer.body });
      }
      cluster.rejectionTexts.explain(answer.problem, entry, request, this.#login.principal, (rejection) =>
        this.#socket.send({ type: "rejection", id, position, rejection }),
      );
    } catch (error) {
      this.#refuse(id, error);
    }
  }

  #refuse(id: number, error: unknown): void {
    this.#socket.send({ type: "error", id, error: toProblem(error, this.#options.services.logger) });
  }
}
