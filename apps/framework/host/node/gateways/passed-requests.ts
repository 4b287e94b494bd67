import type { Agent, IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from "node:http";
import { connect, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { openFilesMax } from "@lockstep/cluster/transport/tcp";
import type { Connections } from "@lockstep/gateway/http/connections";
import { defaultLimits } from "@lockstep/gateway/limits";
import { http } from "@lockstep/gateway/http/node-http";
import proxyAddr from "@fastify/proxy-addr";
import { isProxied, markDirect } from "@lockstep/gateway/http/proxied-request";
import { Problem, PROBLEM_MEDIA_TYPE } from "@lockstep/gateway/problem";
import { REQUEST_ID_HEADER, requestIdOf } from "@lockstep/gateway/telemetry/request-id";
import type { GatewaySettings } from "./messages.ts";

/** Connections of a gateway process. One that is passed on takes two files, so they get two fifths of the file limit. */
export const PROCESS_CONNECTIONS_MAX: number = Math.min(
  defaultLimits.connectionsMax,
  Math.floor(openFilesMax() * 0.4),
);

/** Header by which a node knows requests that its gateway processes pass on. */
const PASS_HEADER = "x-lockstep-passed";
/** Header with the port at which a client reached the gateway process; empty if it came through a proxy. */
const DIRECT_HEADER = "x-lockstep-direct";
/** Headers in which proxies name the client and the address that it called. */
const FORWARDED = ["x-forwarded-for", "x-forwarded-host", "x-forwarded-proto"];
/** Headers that concern one connection only. */
const OF_CONNECTION = ["connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade"];
const HOST = "127.0.0.1";

type Settings = Pick<GatewaySettings, "nodePort" | "passKey" | "trustProxy">;

interface Place extends Settings {
  readonly isTrusted: (address: string, hop: number) => boolean;
}

/**
 * Lets the node's own gateway answer all requests for other paths than these.
 *
 * @returns a function for the node's news that the client of a passed WebSocket has proven its key
 */
export function passToNode(
  server: Server,
  ownPaths: ReadonlySet<string>,
  settings: Settings,
  connections?: Connections,
): (port: number, principalId: number) => void {
  const place = { ...settings, isTrusted: proxyAddr.compile([...(settings.trustProxy ?? [])]) };
  const agent = new http.Agent({
    keepAlive: true,
    maxFreeSockets: Math.min(256, PROCESS_CONNECTIONS_MAX >> 3),
  });
  /** Clients of passed WebSockets, by the port from which this process has connected to the node for them. */
  const upgraded = new Map<number, Socket>();
  const isOwn = ({ url = "" }: IncomingMessage): boolean => ownPaths.has(url.split("?", 1)[0]!);
  const note = (message: IncomingMessage): void =>
    connections?.noteRequest(message.socket, proxyAddr(message, place.isTrusted));
  const requests = taken(server, "request");
  server.on("request", (message, response) => {
    if (isOwn(message)) return requests(message, response);
    note(message);
    passRequest(message, response, place, agent);
  });
  const upgrades = taken(server, "upgrade");
  server.on("upgrade", (message: IncomingMessage, socket: Socket, head: Buffer) => {
    if (isOwn(message)) return upgrades(message, socket, head);
    note(message);
    const node = passUpgrade(message, socket, head, place);
    node.once("connect", () => {
      const port = node.localPort!;
      upgraded.set(port, socket);
      node.once("close", () => upgraded.get(port) === socket && upgraded.delete(port));
    });
  });
  return (port, principalId) => {
    const socket = upgraded.get(port);
    if (socket !== undefined) connections?.identify(socket, principalId);
  };
}

/** Takes the server's listeners away. @returns a function that calls them */
function taken(server: Server, event: string): (...values: unknown[]) => void {
  const listeners = server.listeners(event);
  server.removeAllListeners(event);
  return (...values) => {
    for (const listener of listeners) Reflect.apply(listener, server, values);
  };
}

/** Removes the client's address from requests that no gateway process passed on: a client could name another one. */
export function trustPassedOnly(server: Server, passKey: string): void {
  const check = (message: IncomingMessage): void => {
    const { headers } = message;
    if (headers[PASS_HEADER] !== passKey) for (const name of FORWARDED) delete headers[name];
    else if (headers[DIRECT_HEADER]) markDirect(message);
    delete headers[PASS_HEADER];
  };
  server.prependListener("request", check);
  server.prependListener("upgrade", check);
}

function passRequest(message: IncomingMessage, response: ServerResponse, place: Place, agent: Agent): void {
  const { method, url } = message;
  const headers = passedHeaders(message, place);
  for (const name of OF_CONNECTION) delete headers[name];
  headers.host ??= "localhost"; // HTTP/1.0, in which health checks come, needs no Host. HTTP/1.1 does (RFC 9112, section 3.2).
  const passed = http.request({
    host: HOST,
    port: place.nodePort,
    method,
    path: url,
    headers,
    agent,
    setHost: false,
  });
  passed.on("response", (answer) => {
    response.writeHead(answer.statusCode!, answer.statusMessage, withoutConnection(answer.rawHeaders));
    pipeline(answer, response, () => {}); // A failure closes the client's connection.
  });
  passed.on("error", (error: NodeJS.ErrnoException) => {
    if (response.headersSent || error.code !== "ECONNREFUSED") return void response.destroy();
    const requestId = requestIdOf(message);
    if (requestId !== undefined) response.setHeader(REQUEST_ID_HEADER, requestId);
    response.writeHead(CLOSED.statusCode, { "content-type": PROBLEM_MEDIA_TYPE, "retry-after": "1" });
    response.end(JSON.stringify(CLOSED.body()));
  });
  response.once("close", () => passed.destroy());
  pipeline(message, passed, () => {}); // The listener above answers a failure.
}

/** Joins the client's socket with one to the node, which answers the upgrade. @returns the latter */
function passUpgrade(message: IncomingMessage, socket: Socket, head: Buffer, place: Place): Socket {
  const node = connect(place.nodePort, HOST);
  const lines = Object.entries(passedHeaders(message, place)).flatMap(([name, value]) =>
    [value ?? []].flat().map((each) => `${name}: ${each}`),
  );
  node.write([`${message.method} ${message.url} HTTP/1.1`, ...lines, "", ""].join("\r\n"), "latin1");
  node.write(head);
  pipeline(socket, node, socket, () => {}); // A failure closes both sockets, which is all that either side can be told.
  return node;
}

function passedHeaders(message: IncomingMessage, { isTrusted, passKey }: Place): IncomingHttpHeaders {
  const { headers, socket } = message;
  const passed: IncomingHttpHeaders = {
    ...headers,
    [PASS_HEADER]: passKey,
    [DIRECT_HEADER]: isProxied(message) ? "" : "1",
  };
  // The node believes whatever this process passes on.
  if (!isTrusted(socket.remoteAddress ?? "", 0)) for (const name of FORWARDED) delete passed[name];
  const chain = [passed["x-forwarded-for"] ?? [], socket.remoteAddress ?? ""].flat();
  return { ...passed, "x-forwarded-for": chain.join(", ") };
}

function withoutConnection(rawHeaders: readonly string[]): string[] {
  return rawHeaders.filter((_, at) => !OF_CONNECTION.includes(rawHeaders[at - (at % 2)]!.toLowerCase()));
}

const CLOSED = new Problem(
  "SHUTTING_DOWN",
  "The node behind this gateway is shutting down. Nothing was applied; retry on another node.",
);
