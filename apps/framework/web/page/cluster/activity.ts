import { type Signal, signal } from "@preact/signals";
import { clusterNowUs } from "../session/cluster-clock.ts";
import { clusterPosition, leaderId, nodes } from "../session/nodes.ts";

/** Activity of the cluster in one second. */
export interface Moment {
  /** Seconds since 1970. */
  readonly time: number;
  readonly commandsPerSecond: number;
}

export interface Election {
  readonly time: number;
  readonly nodeId: number;
  readonly term: number;
}

const MOMENTS_KEPT = 120;
const ELECTIONS_KEPT = 20;

export const moments: Signal<readonly Moment[]> = signal([]);
/** Elections, newest first. */
export const elections: Signal<readonly Election[]> = signal([]);
/** Numbers of commands by latency, for the same time as `moments`. */
export const latencyBuckets: Signal<readonly number[]> = signal([]);

let before = { position: 0, timeMs: 0 };
const bucketsBefore = new Map<number, readonly number[]>();
/** Numbers of commands by latency, for each moment. */
let latencies: readonly (readonly number[])[] = [];

/** Follows the nodes from the first screen on, so that the charts are complete when they are opened. */
export function followActivity(): void {
  nodes.subscribe((views) => {
    if (views.length === 0) return;
    const [position, timeMs] = [clusterPosition.peek(), performance.now()];
    if (before.position > 0 && position >= before.position) {
      const commandsPerSecond = ((position - before.position) / (timeMs - before.timeMs)) * 1_000;
      const moment = { time: clusterNowUs() / 1_000_000, commandsPerSecond };
      moments.value = [...moments.peek().slice(1 - MOMENTS_KEPT), moment];
    }
    before = { position, timeMs };
    const newest = views.map(({ nodeId, report }) => latenciesSince(nodeId, report?.latency?.buckets ?? []));
    latencies = [...latencies.slice(1 - MOMENTS_KEPT), sumOf(newest)];
    latencyBuckets.value = sumOf(latencies);
    noteElection();
  });
}

/** Returns the increase of a node's counts since the previous call. */
function latenciesSince(nodeId: number, buckets: readonly number[]): readonly number[] {
  if (buckets.length === 0) return []; // The node is down, or has never led.
  const earlier = bucketsBefore.get(nodeId);
  bucketsBefore.set(nodeId, buckets);
  if (earlier === undefined) return [];
  // A restarted node counts from zero.
  const isSame = buckets.every((count, at) => count >= earlier[at]!);
  return isSame ? buckets.map((count, at) => count - earlier[at]!) : buckets;
}

function sumOf(all: readonly (readonly number[])[]): number[] {
  const sums: number[] = [];
  for (const counts of all) {
    for (const [bucket, count] of counts.entries()) sums[bucket] = (sums[bucket] ?? 0) + count;
  }
  return sums;
}

function noteElection(): void {
  const nodeId = leaderId.peek();
  const term = nodes.peek().find((node) => node.nodeId === nodeId)?.report?.term;
  if (term === undefined || term === elections.peek()[0]?.term) return;
  elections.value = [{ time: clusterNowUs() / 1_000_000, nodeId, term }, ...elections.peek()].slice(
    0,
    ELECTIONS_KEPT,
  );
}

/** Upper bound of a bucket in microseconds; the node has eight buckets for each power of two. */
export function bucketBoundUs(bucket: number): number {
  return bucket < 8 ? bucket + 1 : (9 + (bucket & 7)) * 2 ** ((bucket >> 3) - 1);
}

/** @param share 0.5 for the median. @returns microseconds; 0 before the first command */
export function latencyUsAt(buckets: readonly number[], share: number): number {
  const rank = buckets.reduce((sum, count) => sum + count, 0) * share;
  let seen = 0;
  const bucket = buckets.findIndex((count) => (seen += count) >= rank && seen > 0);
  return bucket < 0 ? 0 : bucketBoundUs(bucket);
}
