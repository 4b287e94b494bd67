import { setTimeout } from "node:timers/promises";
import {
  type Attributes,
  context,
  createContextKey,
  propagation,
  type ProxyTracerProvider,
  type Span,
  SpanKind,
  SpanStatusCode,
  trace,
} from "@opentelemetry/api";
import type { FastifyRequest } from "fastify";
import type { ClusterPort } from "../cluster-port.ts";
import type { Observation } from "./observed-requests.ts";

export interface RequestSpan {
  readonly traceId: string;
  /** Runs code with this span as the active one, so that the spans of plugins and libraries become its children. */
  run(handle: () => void): void;
  /** @param status `undefined` if the client has not waited for the answer */
  end(status: number | undefined): void;
}

/**
 * Makes a span for each HTTP request, by OpenTelemetry's semantic conventions for HTTP servers. Traces leave the venue, so
 * a span has no query, body, address or user agent, and no parameter of the path, which may be a ticket's secret.
 */
export class RequestSpans {
  readonly #tracer = trace.getTracer("lockstep");
  readonly #port: ClusterPort;

  constructor(port: ClusterPort) {
    this.#port = port;
  }

  get active(): Observation | undefined {
    return context.active().getValue(OBSERVATION) as Observation | undefined;
  }

  /** Sends the spans that an SDK still has in its batch. A node ends its process itself, so the SDK gets no other chance. */
  async flush(): Promise<void> {
    const provider: { getTracer: unknown; forceFlush?(): Promise<void> } = (
      trace.getTracerProvider() as ProxyTracerProvider
    ).getDelegate();
    await Promise.race([provider.forceFlush?.(), setTimeout(FLUSH_MS_MAX, undefined, { ref: false })]);
  }

  start(request: FastifyRequest, observation: Observation): RequestSpan {
    // An instrumentation of `node:http` has already continued the caller's trace, with the server's span.
    const isInner = trace.getActiveSpan()?.isRecording() === true;
    const parent = isInner ? context.active() : propagation.extract(context.active(), request.headers);
    const method = KNOWN_METHODS.has(request.method) ? request.method : undefined;
    const route = request.routeOptions.url;
    const attributes = {
      "http.request.method": method ?? "_OTHER",
      "http.route": route,
      "url.path": route?.replaceAll(/:[^/]+|\*/g, "REDACTED") ?? "/REDACTED",
      "url.scheme": request.protocol === "https" ? "https" : "http",
      "network.protocol.version": request.raw.httpVersion,
      "http.request.header.x-request-id": observation.requestId && [observation.requestId],
    };
    const name = route === undefined ? (method ?? "HTTP") : `${method ?? "HTTP"} ${route}`;
    const kind = isInner ? SpanKind.INTERNAL : SpanKind.SERVER;
    const span = this.#tracer.startSpan(name, { kind, attributes }, parent);
    return {
      traceId: span.spanContext().traceId,
      run: (handle) => context.with(trace.setSpan(parent, span).setValue(OBSERVATION, observation), handle),
      end: (status) => void this.#end(span, status, observation),
    };
  }

  async #end(span: Span, status: number | undefined, observation: Observation): Promise<void> {
    if (!span.isRecording()) return span.end();
    const endedMs = performance.now();
    const { position, isCommand, code } = observation;
    span.setAttributes({
      "http.response.status_code": status,
      "lockstep.position": position,
      "lockstep.code": code,
    });
    // For a server, a status of 4xx is no error.
    if (status === undefined || status >= 500) {
      span.setAttribute("error.type", status === undefined ? "aborted" : String(status));
      span.setStatus({ code: SpanStatusCode.ERROR });
    }
    if (isCommand === true && position !== undefined) span.setAttributes(await this.#stagesAt(position));
    span.end(endedMs);
  }

  /** Asks the leader after the answer has left, so that no client waits for it. */
  async #stagesAt(position: number): Promise<Attributes> {
    try {
      const stages = Object.entries((await this.#port.stagesAt?.(position)) ?? {});
      return Object.fromEntries(stages.map(([stage, us]) => [`lockstep.stage.${stage}_us`, us]));
    } catch {
      return {}; // The leader has just gone, which the node logs. The span is of use without its stages.
    }
  }
}

/** A collector that is down must not hold up a shutdown. */
const FLUSH_MS_MAX = 2_000;
const OBSERVATION = createContextKey("lockstep observation");
/** Methods that the conventions know. Others are a caller's text. */
const KNOWN_METHODS = new Set("CONNECT DELETE GET HEAD OPTIONS PATCH POST PUT QUERY TRACE".split(" "));
