import type { Socket } from "node:net";
import { ConnectionTable } from "@lockstep/domain/contract/values/connection-table";
import { Holdings, isWithinShare } from "@lockstep/domain/contract/values/shares";
import type { WebSocket } from "@fastify/websocket";
import type { FastifyRequest } from "fastify";
import { connectionOf } from "../http/connection-of.ts";
import type { Connections } from "../http/connections.ts";
import type { GatewayLimits } from "../limits.ts";
import { ClientSocket, CloseCode, TurnEnd } from "./client-socket.ts";

/**
 * WebSockets of one API, each with its client: bounded in number, pinged, and closed together. Each principal has a share of
 * them. Those without a login make room for newcomers.
 */
export class ClientSockets<Client extends { readonly socket: ClientSocket }> {
  readonly turnEnd: TurnEnd = new TurnEnd();
  isClosing = false;
  readonly #limits: GatewayLimits;
  readonly #max: number;
  readonly #clients = new Map<Client, Entry>();
  readonly #table: ConnectionTable<Entry>;
  readonly #held = new Holdings();
  readonly #ping: NodeJS.Timeout;

  constructor(limits: GatewayLimits) {
    const { clientsMax, connectionsMax } = limits;
    this.#limits = limits;
    this.#max = Math.min(clientsMax, connectionsMax - Math.floor(connectionsMax / 16));
    this.#table = new ConnectionTable(this.#max, ({ connections, socket }, address) =>
      connections.evict(socket, address),
    );
    this.#ping = setInterval(() => {
      for (const { socket } of this) socket.ping(performance.now());
    }, limits.pingIntervalMs).unref();
  }

  get count(): number {
    return this.#clients.size;
  }

  hasRoomFor({ principal }: FastifyRequest): boolean {
    if (this.isClosing) return false;
    if (principal === undefined) return this.#table.authenticatedCount < this.#max;
    return this.#isWithinShare(principal.principalId);
  }

  /** @param open makes the client; it is removed when its socket closes */
  add(webSocket: WebSocket, request: FastifyRequest, open: (socket: ClientSocket) => Client): Client {
    const { principal, server, raw } = request;
    const client = open(new ClientSocket(webSocket, raw.socket, this.turnEnd, this.#limits));
    const entry = { socket: raw.socket, connections: server.connections, principalId: undefined };
    this.#clients.set(client, entry);
    this.#table.add(entry, connectionOf(request));
    if (principal !== undefined) this.assign(client, principal.principalId);
    webSocket.on("close", () => this.#release(client));
    return client;
  }

  /** Counts a client for the first principal that it logs in as. @returns false if that one's share is used up */
  assign(client: Client, principalId: number): boolean {
    const entry = this.#clients.get(client);
    if (entry === undefined || entry.principalId !== undefined) return true;
    if (!this.#isWithinShare(principalId)) return false;
    entry.principalId = principalId;
    this.#held.add(principalId, 1);
    this.#table.authenticate(entry);
    entry.connections.identify(entry.socket, principalId);
    entry.connections.onLogin(entry.socket, principalId);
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

  #isWithinShare(principalId: number): boolean {
    return isWithinShare(this.#held.of(principalId), this.#table.authenticatedCount, this.#max);
  }

  #release(client: Client): void {
    const entry = this.#clients.get(client)!;
    if (entry.principalId !== undefined) this.#held.add(entry.principalId, -1);
    this.#table.delete(entry);
    this.#clients.delete(client);
  }
}

interface Entry {
  readonly socket: Socket;
  /** All connections of the port, of which this is one. */
  readonly connections: Connections;
  principalId: number | undefined;
}
