import { Holdings, isWithinShare } from "@lockstep/domain/contract/values/shares";
import type { WebSocket } from "@fastify/websocket";
import type { FastifyRequest } from "fastify";
import { connectionOf } from "../http/connection-of.ts";
import type { GatewayLimits } from "../limits.ts";
import { ClientSocket, CloseCode, TurnEnd } from "./client-socket.ts";

/** WebSockets of one API, each with its client: bounded in number, pinged, and closed together. Each principal has a share of them; before a login, each address has. */
export class ClientSockets<Client extends { readonly socket: ClientSocket }> {
  readonly turnEnd: TurnEnd = new TurnEnd();
  isClosing = false;
  readonly #limits: GatewayLimits;
  readonly #clients = new Map<Client, Holder>();
  readonly #held = new Holdings<Holder>();
  readonly #ping: NodeJS.Timeout;

  constructor(limits: GatewayLimits) {
    this.#limits = limits;
    this.#ping = setInterval(() => {
      for (const { socket } of this) socket.ping(performance.now());
    }, limits.pingIntervalMs).unref();
  }

  get count(): number {
    return this.#clients.size;
  }

  hasRoomFor(request: FastifyRequest): boolean {
    return !this.isClosing && this.#isWithinShare(holderOf(request), this.count);
  }

  /** @param open makes the client; it is removed when its socket closes */
  add(webSocket: WebSocket, request: FastifyRequest, open: (socket: ClientSocket) => Client): Client {
    const client = open(new ClientSocket(webSocket, request.raw.socket, this.turnEnd, this.#limits));
    this.#hold(client, holderOf(request));
    webSocket.on("close", () => this.#release(client));
    return client;
  }

  /** Counts a client for the principal that has logged in. @returns false if its share is used up */
  assign(client: Client, principalId: number): boolean {
    const holder = this.#clients.get(client);
    if (holder === undefined || holder === principalId) return true;
    if (!this.#isWithinShare(principalId, this.count - 1)) return false;
    this.#held.add(holder, -1);
    this.#hold(client, principalId);
    return true;
  }

  [Symbol.iterator](): Iterator<Client> {
    return this.#clients.keys();
  }

  /** Takes no new client; present ones stay until `close`. */
  beginClosing(): void {
    this.isClosing = true;
    clearInterval(this.#ping);
  }

  close(): void {
    this.beginClosing();
    for (const { socket } of this) socket.close(CloseCode.GoingAway, "SHUTTING_DOWN");
  }

  #isWithinShare(holder: Holder, count: number): boolean {
    return isWithinShare(this.#held.of(holder), count, this.#limits.clientsMax);
  }

  #hold(client: Client, holder: Holder): void {
    this.#clients.set(client, holder);
    this.#held.add(holder, 1);
  }

  #release(client: Client): void {
    this.#held.add(this.#clients.get(client)!, -1);
    this.#clients.delete(client);
  }
}

/** A principal, or an address. */
type Holder = number | string;

function holderOf(request: FastifyRequest): Holder {
  return request.principal?.principalId ?? connectionOf(request);
}
