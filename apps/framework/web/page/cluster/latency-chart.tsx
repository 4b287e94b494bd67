import type { JSX } from "preact";
import { bucketBoundUs, latencyBuckets, latencyUsAt } from "./activity.ts";
import { PanelHead } from "../controls/panel-head.tsx";

/** Number of a node's buckets in one bar: two bars for each doubling. */
const JOINED = 4;
const [WIDTH, HEIGHT] = [1_000, 300];

/** Latency of commands in the last two minutes at the leader, from arrival to answer. */
export function LatencyChart(): JSX.Element {
  const buckets = latencyBuckets.value;
  const bars = Array.from({ length: Math.ceil(buckets.length / JOINED) }, (_, at) => ({
    toUs: bucketBoundUs((at + 1) * JOINED - 1),
    count: buckets.slice(at * JOINED, (at + 1) * JOINED).reduce((sum, count) => sum + count, 0),
  }));
  const first = Math.max(0, bars.findIndex(({ count }) => count > 0) - 1);
  const shown = bars.slice(first, bars.findLastIndex(({ count }) => count > 0) + 2);
  const most = Math.max(1, ...shown.map(({ count }) => count));
  const width = WIDTH / Math.max(1, shown.length);
  const [median, slow] = [latencyUsAt(buckets, 0.5), latencyUsAt(buckets, 0.99)];
  return (
    <section class="panel latency" aria-label="Latency">
      <PanelHead
        title="Latency"
        note={median === 0 ? "no commands yet" : `p50 ${msText(median)} · p99 ${msText(slow)}`}
      />
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        {shown.map(({ toUs, count }, at) => {
          const height = (count / most) * HEIGHT * 0.96;
          return (
            <rect
              key={toUs}
              x={at * width + 2}
              width={width - 4}
              y={HEIGHT - height}
              height={height}
              fill="var(--accent)"
            />
          );
        })}
      </svg>
      <div class="latency-scale dim" aria-hidden="true">
        {shown.length > 0 && <span>{msText(shown[0]!.toUs)}</span>}
        {shown.length > 4 && <span>{msText(shown[shown.length >> 1]!.toUs)}</span>}
        {shown.length > 1 && <span>{msText(shown.at(-1)!.toUs)}</span>}
      </div>
    </section>
  );
}

function msText(us: number): string {
  const ms = us / 1_000;
  return `${ms >= 100 ? Math.round(ms) : ms.toFixed(ms >= 10 ? 1 : 2)} ms`;
}
