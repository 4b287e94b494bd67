import type { Socket } from "node:net";
import { ConnectionTable } from "@lockstep/domain/contract/values/connection-table";
import { Holdings, isWithinShare } from "@lockstep/domain/contract/values/shares";
import type { FastifyBaseLogger, FastifyPluginAsync } from "fastify";
import type { GatewayLimits } from "../limits.ts";
import { sharedPlugin } from "../shared-plugin.ts";
import { connectionOf } from "./connection-of.ts";

declare module "fastify" {
  interface FastifyInstance {
    connections: Connections;
  }
}

const WARNING_INTERVAL_MS = 60_000;

/** Bounds the connections of the port: silent ones, those with requests, and WebSockets. */
export const connectionAdmission: FastifyPluginAsync<{
  readonly limits: GatewayLimits;
  readonly trustProxy: readonly string[];
}> = sharedPlugin(async (app, { limits, trustProxy }) => {
  const connections = new Connections(limits.connectionsMax, app.log);
  app.decorate("connections", connections);
  app.server.on("connection", (socket: Socket) => connections.add(socket));
  app.addHook("onRequest", (request, _reply, done) => {
    const { socket, headers } = request.raw;
    const isProxied = trustProxy.length > 0 && headers["x-forwarded-for"] !== undefined;
    // A proxy's connection carries the requests of many clients, so it belongs to the client of the latest one.
    if (isProxied || !connections.isIdentified(socket)) connections.noteRequest(socket, request.ip);
    done();
  });
});

/** Connections of a gateway. Each principal has a share of them; beyond that, its connections count as anonymous. */
export class Connections {
  /** Called when the client of a WebSocket has proven its key. */
  onLogin: (socket: Socket, principalId: number) => void = () => {};
  readonly #max: number;
  readonly #table: ConnectionTable<Socket>;
  readonly #principals = new Map<Socket, number>();
  readonly #held = new Holdings();
  readonly #logger: Pick<FastifyBaseLogger, "warn">;
  #warnedAtMs = -Infinity;

  constructor(max: number, logger: Pick<FastifyBaseLogger, "warn">) {
    this.#max = max;
    this.#logger = logger;
    this.#table = new ConnectionTable(max, (socket, address) => this.evict(socket, address));
  }

  /** Closes an anonymous connection to make room, and tells the operator now and then. */
  evict(socket: Socket, address: string): void {
    socket.destroy();
    const nowMs = performance.now();
    if (nowMs - this.#warnedAtMs < WARNING_INTERVAL_MS) return;
    this.#warnedAtMs = nowMs;
    this.#logger.warn(
      { address },
      "the connection limit is reached: closing connections without a key to make room",
    );
  }

  add(socket: Socket): void {
    if (!this.#table.add(socket, connectionOf({ ip: socket.remoteAddress ?? "" }))) return;
    socket.once("close", () => {
      this.#table.delete(socket);
      this.#forgetPrincipal(socket);
    });
  }

  isIdentified(socket: Socket): boolean {
    return this.#principals.has(socket);
  }

  /** Counts a connection for the client at this address, as anonymous until `identify`. */
  noteRequest(socket: Socket, ip: string | undefined = ""): void {
    this.#forgetPrincipal(socket);
    this.#table.touch(socket, connectionOf({ ip }));
  }

  /** Protects a connection from eviction, because its client has proven a key. */
  identify(socket: Socket, principalId: number): void {
    if (this.#principals.has(socket) || !this.#table.has(socket)) return;
    if (!isWithinShare(this.#held.of(principalId), this.#principals.size, this.#max)) return;
    this.#table.authenticate(socket);
    this.#principals.set(socket, principalId);
    this.#held.add(principalId, 1);
  }

  #forgetPrincipal(socket: Socket): void {
    const principalId = this.#principals.get(socket);
    if (principalId === undefined) return;
    this.#principals.delete(socket);
    this.#held.add(principalId, -1);
  }
}
