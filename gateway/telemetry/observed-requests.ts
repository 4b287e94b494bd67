import type { IncomingMessage } from "node:http";
import type { FastifyPluginAsync, FastifyReply, FastifyRequest } from "fastify";
import type { ClusterPort } from "../cluster-port.ts";
import { RequestCounts } from "../metrics/request-counts.ts";
import { sharedPlugin } from "../shared-plugin.ts";
import { REQUEST_ID_HEADER, requestIdOf } from "./request-id.ts";
import type { RequestSpans } from "./request-spans.ts";

declare module "fastify" {
  interface FastifyInstance {
    observer: RequestObserver;
  }
  interface FastifyRequest {
    /** `undefined` unless the request has an id or is traced. */
    observation: Observation | undefined;
  }
}

/** What became of a request, for its span and its line in the log. It has no text of a caller but the id. */
export interface Observation {
  readonly requestId: string | undefined;
  /** Position of its command, or of the state that it has read. */
  position?: number;
  /** True if `position` is that of a command. */
  isCommand?: boolean;
  /** Code of its error or rejection. */
  code?: string;
}

/** Echoes and logs `X-Request-Id`, and traces requests if an OpenTelemetry SDK is loaded. Comes before all other hooks. */
export const observedRequests: FastifyPluginAsync<{
  readonly port: ClusterPort;
  readonly monotonicNow: () => number;
}> = sharedPlugin(async (app, { port, monotonicNow }) => {
  const spans = hasTracerProvider() ? new (await import("./request-spans.ts")).RequestSpans(port) : undefined;
  const observer = new RequestObserver(spans, monotonicNow);
  app.decorate("observer", observer);
  app.decorateRequest("observation", undefined);
  app.addHook("onRequest", (request, reply, done) => observer.observe(request, reply, done));
  app.addHook("onClose", async () => {
    await spans
      ?.flush()
      .catch((error: unknown) => app.log.warn({ err: error }, "the last spans were not sent"));
  });
});

/** Lines a second at level `info`, for failed requests and for the others each. Some proxies give every request an id. */
export const LINES_PER_SECOND_MAX = 100;

export class RequestObserver {
  readonly #spans: RequestSpans | undefined;
  readonly #monotonicNow: () => number;
  readonly #lines = new RequestCounts(2);
  /** Functions that end the observation of requests for a WebSocket, whose answer Fastify does not send. */
  readonly #upgrades = new WeakMap<IncomingMessage, (status: number) => void>();

  constructor(spans: RequestSpans | undefined, monotonicNow: () => number) {
    this.#spans = spans;
    this.#monotonicNow = monotonicNow;
  }

  /** Observation of the traced request on whose behalf the caller runs. */
  get active(): Observation | undefined {
    return this.#spans?.active;
  }

  /** Observes a request until its answer has left or its client has gone. @param handle goes on with it, in its span */
  observe(request: FastifyRequest, reply: FastifyReply, handle: () => void): void {
    const requestId = requestIdOf(request);
    if (requestId === undefined && this.#spans === undefined) return handle();
    if (requestId !== undefined) reply.header(REQUEST_ID_HEADER, requestId);
    const observation = (request.observation = { requestId });
    const span = this.#spans?.start(request, observation);
    const beganMs = this.#monotonicNow();
    const end = (status: number | undefined): void => {
      reply.raw.off("close", onClose);
      span?.end(status);
      if (requestId !== undefined) this.#log(request, status, beganMs, span?.traceId);
    };
    const onClose = (): void => end(reply.raw.headersSent ? reply.statusCode : undefined);
    reply.raw.on("close", onClose);
    if (request.headers.upgrade !== undefined) this.#upgrades.set(request.raw, end);
    if (span === undefined) handle();
    else span.run(handle);
  }

  /** Listener for the `headers` event of a WebSocket server, which accepts an upgrade with them. */
  readonly onUpgradeHeaders = (headers: string[], message: IncomingMessage): void => {
    const requestId = requestIdOf(message);
    if (requestId !== undefined) headers.push(`${REQUEST_ID_HEADER}: ${requestId}`);
    this.#upgrades.get(message)?.(101);
    this.#upgrades.delete(message);
  };

  /** @param status `undefined` if the client has not waited for the answer */
  #log(request: FastifyRequest, status: number | undefined, beganMs: number, traceId?: string): void {
    const nowMs = this.#monotonicNow();
    const count = this.#lines.add(status === undefined || status >= 400 ? "failed" : "answered", nowMs);
    if (count === LINES_PER_SECOND_MAX + 1) {
      request.server.log.info(
        "too many requests have an id: the rest of this second is logged at level debug",
      );
    }
    const { method, routeOptions, principal, observation } = request;
    const { code, position } = observation!;
    const facts = { method, route: routeOptions.url, status, code, position, traceId };
    // The request's own logger adds the id.
    request.log[count > LINES_PER_SECOND_MAX ? "debug" : "info"](
      { ...facts, principalId: principal?.principalId, durationMs: Math.round(nowMs - beganMs) },
      status === undefined ? "a client left before its answer" : "answered a request",
    );
  }
}

/**
 * True if an SDK has registered itself. All copies of the API's major version meet under this symbol, whether they are
 * bundled or not. Asking the API instead would load it at every start.
 */
function hasTracerProvider(): boolean {
  const registered: unknown = Reflect.get(globalThis, Symbol.for("opentelemetry.js.api.1"));
  return (registered as { readonly trace?: unknown } | undefined)?.trace !== undefined;
}
