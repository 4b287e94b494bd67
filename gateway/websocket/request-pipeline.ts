import type { RequestEntry } from "../catalog.ts";
import { type CommandIdentity, holdPlace } from "../requests/idempotency.ts";
import { toProblem } from "../requests/to-problem.ts";
import { CloseCode, type SessionSocket } from "./client-socket.ts";
import type { InFlightCount } from "./in-flight-count.ts";
import type { RequestId } from "./json-message.ts";
import type { JsonOutput } from "./json-output.ts";
import { type LookedUp, type QueuedRequest, RequestQueue } from "./request-queue.ts";
import { type WebSocketServices, webSocketUrl } from "./websocket-session.ts";

export interface RequestPipelineOptions {
  readonly services: Pick<WebSocketServices, "logger" | "requests">;
  readonly socket: Pick<SessionSocket, "close">;
  readonly output: Pick<JsonOutput, "send" | "sendProblem">;
  readonly inFlight: InFlightCount;
}

/**
 * Decides whether and when a request of a JSON connection goes to the cluster. Hot path.
 *
 * Invariant: a numbered command that is turned away for now holds its place in the client session, so that later ones wait
 * for its retry.
 */
export class RequestPipeline {
  readonly #services: RequestPipelineOptions["services"];
  readonly #socket: RequestPipelineOptions["socket"];
  readonly #output: RequestPipelineOptions["output"];
  readonly #inFlight: InFlightCount;
  readonly #queue = new RequestQueue();

  constructor({ services, socket, output, inFlight }: RequestPipelineOptions) {
    this.#services = services;
    this.#socket = socket;
    this.#output = output;
    this.#inFlight = inFlight;
  }

  /** True while a request waits for its turn. Otherwise the next one may be sent without `inTurn`. */
  get hasWaiting(): boolean {
    return !this.#queue.isEmpty;
  }

  /** True if that many requests would be admitted, and need not wait. */
  isFreeFor(count: number): boolean {
    return this.#queue.isEmpty && this.#inFlight.hasRoomFor(count);
  }

  /** @param identity of a single command @throws Problem when too many requests would have no answer */
  admit(count = 1, identity?: CommandIdentity): void {
    if (this.#inFlight.hasRoomFor(count)) return;
    this.#holdPlaceInTurn(identity);
    throw this.#inFlight.tooMany();
  }

  /**
   * Redirects the client to the leader, with the last message of this connection.
   *
   * @returns false if this gateway takes the command
   */
  redirects(id: RequestId, forward: boolean, identity: CommandIdentity | undefined): boolean {
    const url = this.#services.requests.redirectUrl(forward);
    if (url === undefined) return false;
    holdPlace(identity);
    this.#output.send({ type: "redirect", id, url: webSocketUrl(url) });
    this.#socket.close(CloseCode.NotLeader, "NOT_LEADER");
    return true;
  }

  /**
   * Sends a request after those before it: a cancel must not overtake its order. It is in flight while it waits. An error of
   * `lookUp` or `send` goes to the client.
   */
  inTurn<Found extends LookedUp>(
    id: RequestId | null,
    identity: CommandIdentity | undefined,
    lookUp: QueuedRequest<Found>["lookUp"],
    send: QueuedRequest<Found>["send"],
  ): void {
    this.#inFlight.add(1);
    this.#queue.add<Found>({
      lookUp,
      send: (found) => {
        this.#inFlight.add(-1);
        try {
          send(found);
        } catch (error) {
          this.#output.sendProblem(id, error);
        }
      },
      refuse: (error) => {
        this.#inFlight.add(-1);
        const problem = toProblem(error, this.#services.logger);
        if (problem.status >= 500) holdPlace(identity); // The names could not be looked up.
        this.#output.send({ type: "error", id, error: problem });
      },
    });
  }

  /** Call it for every command and query that goes to the cluster, and `noteAnswered` once for each. */
  noteSent(entry: RequestEntry): void {
    this.#inFlight.add(1);
    if (entry.kind === "command") this.#queue.noteSent(entry);
  }

  noteAnswered(entry: RequestEntry): void {
    this.#inFlight.add(-1);
    if (entry.kind === "command") this.#queue.noteAnswered(entry);
  }

  /** A command that is turned away keeps its place behind those that wait. Of several in a row, the last one is enough. */
  #holdPlaceInTurn(identity: CommandIdentity | undefined): void {
    if (typeof identity === "object") this.#queue.afterLast(() => holdPlace(identity));
  }
}
