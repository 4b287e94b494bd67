import { until } from "@lockstep/test-kit/until";
import { context, propagation, SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import {
  InMemorySpanExporter,
  type ReadableSpan,
  SimpleSpanProcessor,
  TracerProvider,
} from "@opentelemetry/sdk-trace";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { Outcome } from "../cluster-port.ts";
import { DEVELOPMENT_KEY, startTestGateway, STOCK, type TestGateway } from "./test-gateway.ts";

const exporter = new InMemorySpanExporter();
const tracer = (): ReturnType<typeof trace.getTracer> => trace.getTracer("test");
let started: TestGateway;
let url: string;
let stagesAt: (position: number) => Promise<Record<string, number>>;

beforeAll(async () => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  trace.setGlobalTracerProvider(
    new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }),
  );
  started = await startTestGateway({
    plugins: [
      async (app) => {
        app.post("/gifts/:token", { config: { access: "caller" } }, async ({ principal, body }) => {
          tracer().startSpan("wrap").end();
          return (await app.cluster.send(principal, "kiosk.stock", body!)).body;
        });
      },
    ],
  });
  Object.assign(started.cluster, { stagesAt: (position: number) => stagesAt(position) });
  url = await started.gateway.listen({ host: "127.0.0.1", port: 0 });
});
afterAll(async () => {
  await started.gateway.close();
  for (const api of [trace, propagation, context]) api.disable();
});
beforeEach(() => {
  exporter.reset();
  stagesAt = async (position) => ({ commit: 1_000 + position });
});

async function post(path: string, body: object, more: object = {}): Promise<number> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json", ...more };
  const response = await fetch(url + path, { method: "POST", headers, body: JSON.stringify(body) });
  await response.arrayBuffer();
  return Number(response.headers.get("x-log-position"));
}

async function spans(count: number): Promise<ReadableSpan[]> {
  await until(() => exporter.getFinishedSpans().length >= count);
  return exporter.getFinishedSpans();
}

test("a command's span continues the client's trace, with its position and stages and nothing else of the request", async () => {
  const client = tracer().startSpan("client", { kind: SpanKind.CLIENT });
  const headers = { "x-request-id": "r-1", cookie: "name=Ada" };
  propagation.inject(trace.setSpan(context.active(), client), headers);
  const position = await post("/v1/kiosk/stock?forward=true", { ...STOCK, note: "for Ada" }, headers);
  const [span] = await spans(1);
  expect(span).toMatchObject({ name: "POST /v1/kiosk/stock", kind: SpanKind.SERVER, events: [] });
  const { traceId, spanId } = client.spanContext();
  expect(span.parentSpanContext).toMatchObject({ traceId, spanId });
  expect(span.attributes).toEqual({
    "http.request.method": "POST",
    "http.route": "/v1/kiosk/stock",
    "url.path": "/v1/kiosk/stock",
    "url.scheme": "http",
    "network.protocol.version": "1.1",
    "http.request.header.x-request-id": ["r-1"],
    "http.response.status_code": 200,
    "lockstep.position": position,
    "lockstep.stage.commit_us": 1_000 + position,
  });
});

test("a plugin's route has its command's position and code, its spans as children, and no parameter of its path", async () => {
  const position = await post("/gifts/s3cret", { ...STOCK, shelfId: 99 });
  const [child, span] = await spans(2);
  expect(child.parentSpanContext!.spanId).toBe(span.spanContext().spanId);
  expect(span).toMatchObject({ name: "POST /gifts/:token", status: { code: SpanStatusCode.UNSET } });
  expect(span.attributes).toMatchObject({
    "url.path": "/gifts/REDACTED",
    "lockstep.position": position,
    "lockstep.code": "SHELF_TAKEN",
    "lockstep.stage.commit_us": 1_000 + position,
  });
});

test("concurrent requests each get their own position", async () => {
  const ids = ["a", "b", "c", "d"];
  const positions = await Promise.all(
    ids.map((id) => post("/v1/kiosk/stock", STOCK, { "x-request-id": id })),
  );
  const found = (await spans(4)).map(({ attributes }) => [
    String(attributes["http.request.header.x-request-id"]),
    attributes["lockstep.position"],
  ]);
  expect(Object.fromEntries(found)).toEqual(Object.fromEntries(ids.map((id, at) => [id, positions[at]])));
});

test.each(["/s3cret?key=s3cret", "/%zz/s3cret"])(
  "the span of %s, which is no route, has none of it",
  async (path) => {
    await post(path, {}, { traceparent: "s3cret" });
    const [{ name, attributes, parentSpanContext }] = await spans(1);
    expect([name, parentSpanContext]).toEqual(["POST", undefined]);
    expect(JSON.stringify(attributes)).not.toContain("s3cret");
  },
);

test("a failure of the cluster is an error, without a position", async () => {
  started.cluster.nextOutcomes = [{ outcome: Outcome.Overloaded }];
  await post("/v1/kiosk/stock", STOCK);
  const [{ status, attributes }] = await spans(1);
  expect(status.code).toBe(SpanStatusCode.ERROR);
  expect(attributes).toMatchObject({ "error.type": "503", "lockstep.code": "OVERLOADED" });
  expect(attributes).not.toHaveProperty(["lockstep.position"]);
});

test("a span ends although the leader does not tell the stages, and an unsampled request does not ask", async () => {
  const asked: number[] = [];
  stagesAt = (position) => Promise.reject(new Error(`no answer ${asked.push(position)}`));
  await post("/v1/kiosk/stock", STOCK, { traceparent: `00-${"1".repeat(32)}-${"2".repeat(16)}-00` });
  const position = await post("/v1/kiosk/stock", STOCK);
  expect(await spans(1)).toMatchObject([{ attributes: { "lockstep.position": position } }]);
  expect(asked).toEqual([position]);
});

test("within the span of an HTTP instrumentation, there is no second server span", async () => {
  const outer = tracer().startSpan("GET", { kind: SpanKind.SERVER });
  await context.with(trace.setSpan(context.active(), outer), async () =>
    started.gateway.app.inject("/livez"),
  );
  const [{ kind, parentSpanContext }] = await spans(1);
  expect([kind, parentSpanContext!.spanId]).toEqual([SpanKind.INTERNAL, outer.spanContext().spanId]);
});

test("a gateway that closes makes the SDK send the spans that it still has", async () => {
  using flush = vi.spyOn(TracerProvider.prototype, "forceFlush");
  await (await startTestGateway()).gateway.close();
  expect(flush).toHaveBeenCalledOnce();
});
