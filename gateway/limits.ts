import { readFileSync } from "node:fs";

/** Bounds of the gateway, with their units last. All can be set in `GatewayOptions.limits`. */
export interface GatewayLimits {
  /** A JSON body. A command is at most 64 KiB encoded; its JSON form is longer. */
  readonly bodyBytesMax: number;
  /**
   * A body on a public route that sets no `bodyLimit`. On other routes, a longer one is read only if the headers name a valid
   * key or session.
   */
  readonly anonymousBodyBytesMax: number;
  /** Requests under way whose body may exceed `bodyBytesMax`, such as bank statements. Each is held in memory whole. */
  readonly uploadsMax: number;
  /** Longest time for a request to arrive, and longest silence of a new connection. */
  readonly requestArrivalMs: number;
  /** Requests to the cluster without an answer, of all users together; at most 65,536. */
  readonly requestsInFlightMax: number;
  /** Time after which a request is dropped if it is not sequenced yet; a sequenced one may be answered later. */
  readonly requestTimeoutMs: number;
  /** Added to a request's time-out, so that the port can report its end before the gateway does. */
  readonly answerGraceMs: number;
  /** Requests of one key, or of one address while its requests fail to authenticate. */
  readonly requestsPerSecondMax: number;
  /** Largest difference between a signed request's timestamp and this node's clock. */
  readonly signatureWindowMs: number;
  /** Signatures of two windows either way: enough for 80,000 signed writes a second of one principal. */
  readonly signaturesRememberedMax: number;
  readonly keysCachedMax: number;
  readonly keyMaxAgeMs: number;
  /** Ingress load of the cluster, 0 to 1, from which requests are refused. */
  readonly ingressLoadMax: number;

  /**
   * Connections of all clients, silent ones too. The bound leaves files for the node's log: a node that can open none
   * ends. At the bound, a new connection replaces an anonymous one.
   */
  readonly connectionsMax: number;
  /** WebSockets of one API. They never take the last sixteenth of `connectionsMax`. */
  readonly clientsMax: number;
  /** A WebSocket message. */
  readonly frameBytesMax: number;
  /** A WebSocket message before the login. It holds a subscription to `clientStreamsMax` symbols with their cursors. */
  readonly anonymousFrameBytesMax: number;
  /** Commands and queries in one binary message. */
  readonly frameItemsMax: number;
  /** Requests of one WebSocket without an answer. */
  readonly clientRequestsInFlightMax: number;
  /** Subscriptions of one WebSocket to the contracts' channels. */
  readonly clientSubscriptionsMax: number;
  /** Streams of one WebSocket in the feed, or in another API for market data. */
  readonly clientStreamsMax: number;
  /**
   * Bytes not taken by a client's socket: above the bound, events wait, and only the last of those that replace each
   * other is sent.
   */
  readonly clientHighWaterBytes: number;
  /** Bytes waiting for a client, besides its largest message, above which it is disconnected. */
  readonly clientQueueBytesMax: number;
  /** Events kept of a key for readers that are behind. One that needs older ones catches up, or resyncs if its channel is conflated. */
  readonly recentEventsMax: number;
  /** Longest time for which a client may stay above its high water without emptying its queue. */
  readonly slowReaderMs: number;
  /** Longest time for which a WebSocket may stay without a key, unless it reads a public channel. */
  readonly loginTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly pingIntervalMs: number;
  /** Longest time for a WebSocket's client to answer a ping. */
  readonly pongTimeoutMs: number;
  /** Longest time for which a close waits for answers under way. */
  readonly drainTimeoutMs: number;
}

export const defaultLimits: GatewayLimits = {
  bodyBytesMax: 256 * 1024,
  anonymousBodyBytesMax: 64 * 1024,
  uploadsMax: 8,
  requestArrivalMs: 30_000,
  requestsInFlightMax: 20_000,
  requestTimeoutMs: 5_000,
  answerGraceMs: 10_000,
  requestsPerSecondMax: 5_000,
  signatureWindowMs: 5_000,
  signaturesRememberedMax: 2_000_000,
  keysCachedMax: 10_000,
  keyMaxAgeMs: 60_000,
  ingressLoadMax: 0.9,

  connectionsMax: Math.min(16_384, Math.floor(openFilesMax() / 2)),
  clientsMax: 12_000,
  frameBytesMax: 1024 * 1024,
  anonymousFrameBytesMax: 128 * 1024,
  frameItemsMax: 1_024,
  clientRequestsInFlightMax: 4_096,
  clientSubscriptionsMax: 96,
  clientStreamsMax: 1_024,
  clientHighWaterBytes: 256 * 1024,
  clientQueueBytesMax: 8 * 1024 * 1024,
  recentEventsMax: 4_096,
  slowReaderMs: 10_000,
  loginTimeoutMs: 5_000,
  heartbeatIntervalMs: 1_000,
  pingIntervalMs: 20_000,
  pongTimeoutMs: 60_000,
  drainTimeoutMs: 5_000,
};

/** Reads how many files and connections this process may have open; Infinity where the system does not report it. */
function openFilesMax(): number {
  try {
    const [, count] = /^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8")) ?? [];
    return Number(count ?? Infinity);
  } catch {
    return Infinity; // Only Linux has the file.
  }
}
