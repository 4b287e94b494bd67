// A node loads this with `--import`. It notes each long turn of the event loop in the file that the module's URL names.
import { appendFileSync, existsSync, openSync, readSync } from "node:fs";
import { PerformanceObserver } from "node:perf_hooks";
import { isMainThread } from "node:worker_threads";

/** One line of the file. Times are in milliseconds since 1970. */
export interface NotedSpan {
  readonly kind: "turn" | "collection";
  readonly fromMs: number;
  readonly toMs: number;
  /** CPU time of the main thread. For a garbage collection, and without /proc, wall time. */
  readonly costMs: number;
}

const NOTED_MS_MIN = 10;
const SCHEDSTAT = "/proc/thread-self/schedstat";

const path = new URL(import.meta.url).searchParams.get("file");
if (isMainThread && path !== null) probe((span) => appendFileSync(path, `${JSON.stringify(span)}\n`));

/** Every pass of the event loop runs the due timers, so the CPU time between two runs is that of about one turn. */
function probe(note: (span: NotedSpan) => void): void {
  const cpuMs = threadClock();
  let [fromMs, fromCpuMs] = [Date.now(), cpuMs()];
  setInterval(() => {
    const [toMs, toCpuMs] = [Date.now(), cpuMs()];
    if (toCpuMs - fromCpuMs >= NOTED_MS_MIN) {
      note({ kind: "turn", fromMs, toMs, costMs: toCpuMs - fromCpuMs });
    }
    [fromMs, fromCpuMs] = [toMs, toCpuMs];
  }, 1).unref();
  new PerformanceObserver((entries) => {
    for (const { startTime, duration } of entries.getEntries()) {
      const beganMs = performance.timeOrigin + startTime;
      if (duration < NOTED_MS_MIN) continue;
      note({ kind: "collection", fromMs: beganMs, toMs: beganMs + duration, costMs: duration });
    }
  }).observe({ entryTypes: ["gc"] });
}

function threadClock(): () => number {
  if (!existsSync(SCHEDSTAT)) return () => performance.now();
  const file = openSync(SCHEDSTAT, "r");
  const bytes = Buffer.alloc(64);
  return () =>
    Number.parseInt(bytes.toString("latin1", 0, readSync(file, bytes, 0, bytes.length, 0)), 10) / 1e6;
}
