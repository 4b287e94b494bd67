import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import { residentBytesOf } from "../process-usage.ts";

/** Measurements of a node at one moment. */
export interface NodeSample {
  readonly atMs: number;
  /** Size of the node's files without the history. */
  readonly diskBytes: number;
  /** Size of the history, which keeps every event until `--history-size` is reached. */
  readonly historyBytes: number;
  /** Memory without the pages of mapped files. */
  readonly residentBytes: number;
  /** Longest stall of the event loop since the last sample. */
  readonly stallMs: number;
}

/** Period in which a snapshot was copied, written and verified; by `performance.now()`. */
export interface SnapshotSpan {
  readonly fromMs: number;
  readonly toMs: number;
  readonly position: number;
  readonly pauseMs: number;
}

/** Watches a running node from outside: its disk, its memory, its stalls, its snapshots. */
export class NodeWatch {
  readonly samples: NodeSample[] = [];
  readonly snapshots: SnapshotSpan[] = [];
  /** Terms that it has seen: more than one is an election. */
  readonly terms: Set<number> = new Set();

  constructor(
    private readonly directory: string,
    private readonly pid: number,
  ) {}

  /** @param status latest status of the node */
  noteStatus({ term, snapshot }: NodeStatus): void {
    this.terms.add(term);
    if (snapshot === undefined || snapshot.seconds === 0) return;
    if (this.snapshots.at(-1)?.position === snapshot.position) return;
    const toMs = performance.now();
    const fromMs = toMs - snapshot.seconds * 1_000;
    this.snapshots.push({ fromMs, toMs, position: snapshot.position, pauseMs: snapshot.pauseUs / 1_000 });
  }

  /**
   * Begins the measurement: the metrics have the longest stall since the last reading, so this one clears that of the
   * start.
   */
  async begin(gatewayUrl: string): Promise<void> {
    await metricsOf(gatewayUrl);
  }

  async look(gatewayUrl: string): Promise<void> {
    const metrics = await metricsOf(gatewayUrl);
    const historyBytes = await sizeOf(join(this.directory, "history"));
    this.samples.push({
      atMs: performance.now(),
      diskBytes: (await sizeOf(this.directory)) - historyBytes,
      historyBytes,
      residentBytes: residentBytesOf(this.pid, "RssAnon"),
      stallMs: metricOf(metrics, "nodejs_eventloop_lag_max_seconds") * 1_000,
    });
  }
}

async function metricsOf(gatewayUrl: string): Promise<string> {
  const response = await fetch(`${gatewayUrl}/metrics`);
  const text = await response.text();
  if (!response.ok) throw new Error(`${response.url} answered with ${response.status}: ${text}`);
  return text;
}

/** @throws RangeError when there is no metric of that name */
export function metricOf(text: string, name: string): number {
  const found = new RegExp(`^\\w*${name}(?:\\{[^}]*\\})? (\\S+)$`, "m").exec(text);
  if (found === null) throw new RangeError(`the node has no metric ${name}`);
  return Number(found[1]);
}

/** Measures the size of a directory's files; files that disappear meanwhile do not count. */
export async function sizeOf(directory: string): Promise<number> {
  let bytes = 0;
  // A node makes some directories only when it needs them.
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true }).catch(() => [])) {
    if (!entry.isFile()) continue;
    // The node may have deleted it since.
    const found = await stat(join(entry.parentPath, entry.name)).catch(() => undefined);
    bytes += (found?.blocks ?? 0) * 512;
  }
  return bytes;
}
