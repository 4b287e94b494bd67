import type { IncomingMessage } from "node:http";

/** Headers that proxies and tunnels add. A client that sends one itself only loses rights by it. */
const PROXY_HEADERS = [
  "x-forwarded-for",
  "x-forwarded-host",
  "x-forwarded-proto",
  "forwarded",
  "via",
  "x-real-ip",
  "cf-connecting-ip",
];

/** Requests that a gateway process has passed on, with the port at which their client reached it. */
const directRequests = new WeakMap<object, number>();

/**
 * Returns true if a request shows that it came through a proxy, trusted or not. The peer's address cannot tell: a proxy
 * on the node's machine has the same one as a scraper there.
 */
export function isProxied(message: Pick<IncomingMessage, "headers" | "httpVersion">): boolean {
  const { headers } = message;
  // Without any settings nginx adds no header, but it speaks in this way, which browsers and libraries do not.
  const isPlainNginx = message.httpVersion === "1.0" && headers.connection === "close";
  const hasMarks = isPlainNginx || PROXY_HEADERS.some((name) => headers[name] !== undefined);
  return hasMarks && !directRequests.has(message);
}

/** Notes that the proxy headers of a request are only those of the node's own gateway process, at this port. */
export function markDirect(message: IncomingMessage, port: number): void {
  directRequests.set(message, port);
}

/**
 * Returns true if the `Host` header names another machine and another port than the node's. That is the only trace of a
 * proxy that adds no header, but a mapped port of a container leaves it too.
 */
export function namesOtherServer(message: IncomingMessage): boolean {
  const { host = "localhost" } = message.headers;
  if (host.startsWith("127.0.0.1:")) return false; // The usual case, also of load tests.
  const url = `http://${host}`;
  if (!URL.canParse(url)) return true;
  const { hostname, port } = new URL(url);
  const isLocal = /^(127\.[\d.]+|0\.0\.0\.0|\[::1\]|[\w-]+|[\w-]+\.localhost)$/.test(hostname);
  return !isLocal && Number(port || 80) !== (directRequests.get(message) ?? message.socket.localPort);
}
