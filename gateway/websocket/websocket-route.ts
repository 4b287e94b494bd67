import type { Socket } from "node:net";
import websocket, { type WebSocket } from "@fastify/websocket";
import type { FastifyPluginAsync, FastifyRequest } from "fastify";
import type { ClusterPort } from "../cluster-port.ts";
import type { FieldForms } from "../http/field-forms.ts";
import type { GatewayLimits } from "../limits.ts";
import { UNLIMITED } from "../http/load-limits.ts";
import type { GatewayMetrics } from "../metrics/metrics.ts";
import { Problem } from "../problem.ts";
import { hasKeyHeader } from "../access/request-signature.ts";
import { boundUnfinishedMessage } from "./anonymous-input.ts";
import { BinarySession } from "./binary-session.ts";
import { SUBPROTOCOL } from "./binary-frame.ts";
import { ClientRounds } from "./client-rounds.ts";
import type { ClientSocket } from "./client-socket.ts";
import { ClientSockets } from "./client-sockets.ts";
import { JsonSession } from "./json-session.ts";
import { WebSocketPrincipal, type WebSocketServices, type WebSocketSession } from "./websocket-session.ts";

/** Adds `/ws`. */
export const webSocketRoute: FastifyPluginAsync<WebSocketOptions> = async (
  app,
  { limits, monotonicNow, forms },
) => {
  const { authenticator, metrics, log: logger } = app;
  const { cluster, feed } = app;
  const { port, catalog, requests } = cluster;
  const services = { forms, feed, authenticator, catalog, cluster, limits, requests, monotonicNow, logger };
  const clients = new WebSocketClients(services, port, metrics);
  metrics.countClientsWith(() => clients.count);
  await app.register(websocket, {
    options: {
      // Twice the limit is still received, so that the refusal can have a name; longer frames end the connection.
      maxPayload: 2 * limits.frameBytesMax,
      perMessageDeflate: false,
      handleProtocols: (protocols: Set<string>) => (protocols.has(SUBPROTOCOL) ? SUBPROTOCOL : false),
    },
    // For malformed frames: `ws` has already sent the close frame that names the fault.
    errorHandler: () => undefined,
    preClose: (done) => void clients.shutDown().then(() => done(), done),
  });
  app.websocketServer.on("headers", app.observer.onUpgradeHeaders);
  // Fastify refuses upgrades while it closes and leaves their sockets open, for which the server would wait for ever.
  app.server.on("upgrade", (_request, socket: Socket) => {
    if (clients.isClosing) socket.destroySoon();
  });
  app.route({
    method: "GET",
    url: "/ws",
    websocket: true,
    config: {
      ...UNLIMITED,
      // Browsers cannot set headers here.
      access: { verifiedBy: "a key in the upgrade's headers or in a login message" },
      isWrite: true, // A copy of a signed upgrade would open a session that lasts.
    },
    preValidation: [
      (request, reply, done) =>
        hasKeyHeader(request.headers) ? app.authenticate(request, reply, done) : done(),
      (request, _reply, done) => done(clients.hasRoomFor(request) ? undefined : tooManyWebSockets()),
    ],
    handler: (socket, request) => clients.add(socket, request),
  });
};

export interface WebSocketOptions {
  readonly forms?: FieldForms | undefined;
  readonly limits: GatewayLimits;
  /** Returns milliseconds that never go back. */
  readonly monotonicNow: () => number;
}

interface Client {
  readonly session: WebSocketSession;
  readonly socket: ClientSocket;
  heartbeatDueMs: number;
}

/** WebSockets of a gateway. */
class WebSocketClients {
  readonly services: WebSocketServices;
  readonly #port: ClusterPort;
  readonly #metrics: GatewayMetrics;
  readonly #clients: ClientSockets<Client>;
  readonly #rounds: ClientRounds<Client>;

  constructor(services: WebSocketServices, port: ClusterPort, metrics: GatewayMetrics) {
    this.services = services;
    this.#port = port;
    this.#metrics = metrics;
    this.#clients = new ClientSockets(services.limits);
    this.#rounds = new ClientRounds({
      clients: this.#clients,
      visit: (client, nowMs) => this.#visit(client, nowMs),
      write: () => this.#clients.turnEnd.comeNow(),
      isIdle: () => this.count === 0,
      monotonicNow: services.monotonicNow,
    });
  }

  get count(): number {
    return this.#clients.count;
  }

  get isClosing(): boolean {
    return this.#clients.isClosing;
  }

  hasRoomFor(request: FastifyRequest): boolean {
    return this.#clients.hasRoomFor(request);
  }

  add(webSocket: WebSocket, request: FastifyRequest): void {
    const { limits, monotonicNow } = this.services;
    const admit = (principalId: number): void => {
      if (!this.#clients.assign(client, principalId)) throw tooManyWebSockets();
      liftBound?.();
    };
    const client: Client = this.#clients.add(webSocket, request, (socket) => {
      const principal = new WebSocketPrincipal(this.services, socket, request, admit);
      const isBinary = webSocket.protocol === SUBPROTOCOL;
      return {
        session: isBinary
          ? new BinarySession(this.services, socket, principal, this.#clients.turnEnd)
          : new JsonSession(this.services, socket, principal, this.#clients.turnEnd),
        socket,
        heartbeatDueMs: monotonicNow() + limits.heartbeatIntervalMs,
      };
    });
    const liftBound =
      request.principal === undefined
        ? boundUnfinishedMessage(webSocket, request.raw.socket, client.socket, limits.anonymousFrameBytesMax)
        : undefined;
    this.#rounds.resume();
    const { session } = client;
    request.raw.socket.on("drain", () => session.flush(monotonicNow()));
    webSocket.on("message", (data, isBinary) => session.onMessage(data as Buffer, isBinary));
    webSocket.on("close", (code) => {
      this.#metrics.webSocketCloses.inc({ code: String(code) });
      session.onClose();
    });
  }

  /** Notifies all clients, waits for the answers under way, and closes. */
  async shutDown(): Promise<void> {
    this.#clients.beginClosing();
    this.#rounds.stop();
    for (const { session } of this.#clients) session.shutDown();
    const deadlineMs = this.services.monotonicNow() + this.services.limits.drainTimeoutMs;
    while (this.#inFlight > 0 && this.services.monotonicNow() < deadlineMs) {
      await sleep(DRAIN_CHECK_INTERVAL_MS);
    }
    await sleep(0); // The last answers leave with the turn.
    this.#clients.close();
  }

  #visit(client: Client, nowMs: number): void {
    client.session.flush(nowMs);
    if (nowMs < client.heartbeatDueMs) return;
    client.heartbeatDueMs = nowMs + this.services.limits.heartbeatIntervalMs;
    const { appliedPosition, clusterTimeUs, leaderId } = this.#port.status();
    client.session.heartbeat(appliedPosition, clusterTimeUs, leaderId);
  }

  get #inFlight(): number {
    let sum = 0;
    for (const { session } of this.#clients) sum += session.inFlight;
    return sum;
  }
}

function tooManyWebSockets(): Problem {
  return new Problem(
    "OVERLOADED",
    "This gateway has reached its WebSocket limit, in total or for this client.",
  );
}

function sleep(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

const DRAIN_CHECK_INTERVAL_MS = 10;
