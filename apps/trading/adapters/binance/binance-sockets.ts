import { http } from "@lockstep/gateway/http/node-http";
import type {} from "@lockstep/gateway/telemetry/observed-requests"; // app.observer
import websocket from "@fastify/websocket";
import type { FastifyPluginAsync, FastifyRequest } from "fastify";
import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import { UNLIMITED } from "@lockstep/gateway/http/load-limits";
import type { ClientSocket } from "@lockstep/gateway/websocket/client-socket";
import { ClientSockets } from "@lockstep/gateway/websocket/client-sockets";
import { BinanceError, wrongTimeUnit } from "./requests/binance-error.ts";
import type { Exchange } from "./exchange.ts";
import { MarketStreams } from "./streams/market-streams.ts";
import { StreamSession } from "./streams/stream-session.ts";
import { toBinanceError } from "./requests/to-binance-error.ts";
import { ApiSession } from "./websocket-api/api-session.ts";

const PACE_INTERVAL_MS = 1_000;
/** Close code of a WebSocket. */
const SERVICE_RESTART = 1_012;

/**
 * Serves market data at `/ws/…` and `/stream?streams=…`, and the WebSocket API at `/ws-api/v3`. Other paths that
 * clients build are accepted, too: ccxt numbers its connections, as in `/stream/ws/0`.
 */
export const binanceSockets: FastifyPluginAsync<{ readonly exchange: Exchange }> = async (
  app,
  { exchange },
) => {
  const { authenticator, log: logger } = app;
  const { limits } = exchange.cluster;
  const clients = new ClientSockets<Client>(limits);
  const pace = setInterval(() => {
    for (const { socket } of clients) socket.checkPace(performance.now());
  }, PACE_INTERVAL_MS).unref();
  await app.register(websocket, {
    options: {
      // The gateway's own WebSockets listen to the server and pass every upgrade to the router.
      server: new http.Server(),
      // Streams have no login, and a request of the WebSocket API carries its own signature.
      maxPayload: Math.min(limits.frameBytesMax, limits.anonymousFrameBytesMax),
      perMessageDeflate: false,
    },
    errorHandler: () => undefined, // `ws` has already sent a close frame with the reason.
    preClose: (done) => {
      clearInterval(pace);
      for (const { session } of clients) session.onShutdown();
      clients.close();
      done();
    },
  });
  app.websocketServer.on("headers", app.observer.onUpgradeHeaders);

  app.setErrorHandler((error, request, reply) => {
    const answer = toBinanceError(error, request.log);
    reply.code(answer.status).send(answer.body());
  });
  const addRoute = (url: string, open: OpenSession): void => {
    app.route({
      method: "GET",
      url,
      websocket: true,
      config: { ...UNLIMITED, access: { verifiedBy: "Binance's signature, in each private request" } },
      preValidation: (request, _reply, done) =>
        done(clients.hasRoomFor(request) ? timeUnitRefusal(request) : FULL),
      handler: (webSocket, request) => {
        const client: Client = clients.add(webSocket, request, (socket) => ({
          socket,
          // Beyond its principal's share, the connection stays anonymous.
          session: open(socket, request, (principalId) => void clients.assign(client, principalId)),
        }));
        const { session } = client;
        webSocket.on("message", (data) => session.onMessage((data as Buffer).toString()));
        webSocket.on("close", () => session.onClose());
      },
    });
  };

  const streams = new MarketStreams(exchange, logger);
  const addStreamRoute = (
    url: string,
    namesOf: (request: FastifyRequest) => string,
    isCombined = false,
  ): void => {
    addRoute(url, (socket, request) => {
      const send = (text: string): void => socket.sendText(text);
      const session = new StreamSession({
        streams,
        send,
        restart: (reason) => socket.close(SERVICE_RESTART, reason),
        logger,
        isCombined,
        streamsMax: limits.clientStreamsMax,
      });
      const names = namesOf(request).split("/");
      session.open(names.filter((name) => !/^\d*$/.test(name))); // A number alone is not a stream.
      return session;
    });
  };
  addStreamRoute("/ws", inPath);
  addStreamRoute("/ws/*", inPath);
  addStreamRoute("/stream", inQuery, true);
  addStreamRoute("/stream/ws/*", inPath);

  addRoute("/ws-api/v3", (socket, { ip, raw, query }, onAuthenticated) => {
    const send = (message: object): void => socket.sendText(JSON.stringify(message));
    const returnRateLimits = !/^false$/i.test(
      String((query as { returnRateLimits?: unknown }).returnRateLimits),
    );
    return new ApiSession({
      exchange,
      authenticator,
      send,
      logger,
      client: { ip, raw },
      returnRateLimits,
      onAuthenticated,
    });
  });
};

interface Client {
  readonly socket: ClientSocket;
  readonly session: Session;
}

type OpenSession = (
  socket: ClientSocket,
  request: FastifyRequest,
  onAuthenticated: (principalId: number) => void,
) => Session;

/** A connection for market data or requests. */
interface Session {
  onMessage(text: string): void;
  /** The node is shutting down; the client should connect to another one. */
  onShutdown(): void;
  onClose(): void;
}

const FULL = new BinanceError(-1008, "This node has reached its WebSocket connection limit.", 503);

/** Refuses a time unit of microseconds: clients would read the times as a thousandth of their value. */
function timeUnitRefusal({ query }: FastifyRequest): BinanceError | undefined {
  const isOther = /^micro/i.test(String((query as { timeUnit?: unknown }).timeUnit));
  return isOther ? wrongTimeUnit() : undefined;
}

const inPath = ({ params }: FastifyRequest): string => (params as { "*"?: string })["*"] ?? "";

function inQuery({ query }: FastifyRequest): string {
  const { streams } = query as { streams?: unknown }; // An array if the parameter occurs twice.
  return typeof streams === "string" ? streams : "";
}
