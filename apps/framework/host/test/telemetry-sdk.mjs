// An operator's `--import` file: a real OpenTelemetry SDK, which appends each span to the file that SPANS_FILE names.
import { appendFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";

if (isMainThread) {
  const { context, propagation, trace } = await import("@opentelemetry/api");
  const { AsyncLocalStorageContextManager } = await import("@opentelemetry/context-async-hooks");
  const { W3CTraceContextPropagator } = await import("@opentelemetry/core");
  const { SimpleSpanProcessor, TracerProvider } = await import("@opentelemetry/sdk-trace");
  /** @type {import("@opentelemetry/sdk-trace").SpanExporter} */
  const exporter = {
    export(spans, done) {
      for (const { name, attributes, duration, parentSpanContext: parent } of spans) {
        const line = JSON.stringify({ name, attributes, duration, parent, program: process.argv[1] });
        appendFileSync(String(process.env["SPANS_FILE"]), `${line}\n`);
      }
      done({ code: 0 });
    },
    shutdown: async () => {},
  };
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  trace.setGlobalTracerProvider(
    new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }),
  );
}
