import type { Watch } from "../client/requests/watches.ts";
import { toProblem } from "../requests/to-problem.ts";
import { BinaryReplies } from "./binary-replies.ts";
import type { SessionSocket, TurnEnd } from "./client-socket.ts";
import type { RequestId } from "./json-message.ts";
import type { WebSocketServices } from "./websocket-session.ts";

/**
 * Writes the answers of a JSON connection to its socket.
 *
 * Invariant: they leave in the order of the calls. Binary replies wait for the end of the turn, so each text sends them first.
 */
export class JsonOutput {
  readonly #services: Pick<WebSocketServices, "catalog" | "logger">;
  readonly #socket: SessionSocket;
  readonly #turnEnd: TurnEnd;
  /** Made when the client asks for layouts. */
  #binaryReplies: BinaryReplies | undefined;

  constructor(
    services: Pick<WebSocketServices, "catalog" | "logger">,
    socket: SessionSocket,
    turnEnd: TurnEnd,
  ) {
    this.#services = services;
    this.#socket = socket;
    this.#turnEnd = turnEnd;
  }

  send(message: object): void {
    this.#binaryReplies?.endTurn();
    this.#socket.sendText(JSON.stringify(message));
  }

  /** @param id null if the request's id is unknown */
  sendProblem(id: RequestId | null, error: unknown): void {
    this.send({ type: "error", id, error: toProblem(error, this.#services.logger) });
  }

  sendReply(id: RequestId, position: number, name: string, body: string, watch?: Watch): void {
    // Most messages are replies, and their bodies are text already.
    const head = `{"type":"reply","id":${typeof id === "number" ? id : JSON.stringify(id)},"position":${position}`;
    this.#binaryReplies?.endTurn();
    const tail = watch === undefined ? "" : `,"watch":${JSON.stringify(watch)}`;
    this.#socket.sendText(`${head},"name":"${name}","reply":${body}${tail}}`);
  }

  /** Sends a command's layouts, after which its replies may be binary. @throws Problem for an unknown command */
  sendLayouts(id: RequestId, path: unknown): void {
    this.#binaryReplies ??= new BinaryReplies(this.#socket, this.#turnEnd);
    const layouts = this.#binaryReplies.describe(this.#services.catalog, path);
    this.send({ type: "layouts", id, path, ...layouts });
  }

  /** Hot path. @returns false, and sends nothing, if the client needs the reply as JSON */
  sendBinaryReply(id: number, position: number, view: DataView, offset: number, length: number): boolean {
    return this.#binaryReplies?.add(id, position, view, offset, length) === true;
  }
}
