import type { StageFigures } from "@lockstep/domain/contract/cluster-port";

/** Stages of a command's way through the node that leads, in this order. */
export const STAGES = [
  /** Time from the arrival of the batch's first command until the batch is taken. */
  "ingress",
  /** Time to seal the batch, and to pass it to the log and to the others' sockets. */
  "sequence",
  /** Time from then until it is durable here; */
  "append",
  /** until it is durable on as many other members as make a majority with this node; */
  "replicate",
  /** until this node knows that it is committed: the later of the two, with the wait for its turn. */
  "commit",
  /** Time from then until it is applied, behind the batches committed with it. */
  "apply",
  /** Time from then until replies and events were passed to the sockets. */
  "egress",
  /** Time of all stages together. */
  "total",
] as const;

export type Stage = (typeof STAGES)[number];

/** Microseconds that one batch has spent in each stage that it has passed. */
export type BatchStages = { readonly [Name in Stage]?: number };

/** Time that commands spent in a stage, in microseconds, since the node started. */
export interface StageLatency extends StageFigures {
  readonly stage: Stage;
  readonly p50Us: number;
  readonly p90Us: number;
  readonly p99Us: number;
  readonly p999Us: number;
  readonly maxUs: number;
  /** Commands in each bucket, for the difference of two readings: see `latenciesBetween`. */
  readonly buckets: readonly number[];
}

const INGRESS = 0;
const SEQUENCE = 1;
const APPEND = 2;
const REPLICATE = 3;
const COMMIT = 4;
const APPLY = 5;
const EGRESS = 6;
const TOTAL = 7;

/** Most batches under way, more than may be in flight. */
const RING = 256;
const MASK = RING - 1;
/** Number of buckets, eight for each power of two: values are at most an eighth too high. */
const BUCKETS = 240;
const POWERS = 27;

/**
 * Measures the stages of commands on the node that leads: the clock is read once for each stage of a batch, and the
 * time counts for all of its commands. Always on. Hot path, per batch: no allocation.
 */
export class StageLatencies {
  private readonly openedUs = new Float64Array(RING);
  private readonly handedUs = new Float64Array(RING);
  private readonly committedUs = new Float64Array(RING);
  private readonly appliedUs = new Float64Array(RING);
  /** Number of commands in a batch; 0 if this leader did not seal it, so that it is ignored. */
  private readonly counts = new Uint32Array(RING);
  /** Positions of a batch, from the first to behind the last, and its time in each stage; NaN until it has passed that. */
  private readonly firstPositions = new Float64Array(RING);
  private readonly endPositions = new Float64Array(RING);
  private readonly spentUs = STAGES.map(() => new Float64Array(RING));
  private readonly histograms = STAGES.map(() => new Float64Array(BUCKETS));
  private readonly sumsUs = new Float64Array(STAGES.length);
  private readonly maximaUs = new Float64Array(STAGES.length);
  private last = 0;
  private appended = 0;
  private replicated = 0;
  private committed = 0;
  private applied = 0;
  private sent = 0;

  /** True if a batch sealed here is not answered yet. */
  get isWaiting(): boolean {
    return this.sent < this.last;
  }

  /** Begins anew when this node begins to lead, or ends: batches under way are ignored. */
  reset(lastIndex: number): void {
    this.counts.fill(0);
    this.endPositions.fill(0);
    this.last = this.appended = this.replicated = this.committed = this.applied = this.sent = lastIndex;
  }

  /**
   * @param openedUs arrival of the first command
   * @param takenUs time at which the batch was taken
   */
  onHanded(
    index: number,
    firstPosition: number,
    count: number,
    openedUs: number,
    takenUs: number,
    nowUs: number,
  ): void {
    const at = index & MASK;
    this.firstPositions[at] = firstPosition;
    this.endPositions[at] = firstPosition + count;
    for (let stage = APPEND; stage <= TOTAL; stage++) this.spentUs[stage]![at] = Number.NaN;
    this.counts[at] = count;
    this.openedUs[at] = openedUs;
    this.handedUs[at] = nowUs;
    this.last = index;
    this.record(INGRESS, at, takenUs - openedUs, count);
    this.record(SEQUENCE, at, nowUs - takenUs, count);
  }

  /** @param throughIndex last batch that is durable here */
  onAppended(throughIndex: number, nowUs: number): void {
    this.appended = this.pass(APPEND, this.appended, throughIndex, this.handedUs, nowUs);
  }

  /** @param throughIndex last batch that is durable on enough others */
  onReplicated(throughIndex: number, nowUs: number): void {
    this.replicated = this.pass(REPLICATE, this.replicated, throughIndex, this.handedUs, nowUs);
  }

  onCommitted(throughIndex: number, nowUs: number): void {
    for (let index = this.committed + 1; index <= throughIndex && index <= this.last; index++) {
      this.committedUs[index & MASK] = nowUs;
    }
    this.committed = this.pass(COMMIT, this.committed, throughIndex, this.handedUs, nowUs);
  }

  onApplied(throughIndex: number, nowUs: number): void {
    const through = Math.min(throughIndex, this.committed);
    for (let index = this.applied + 1; index <= through; index++) this.appliedUs[index & MASK] = nowUs;
    this.applied = this.pass(APPLY, this.applied, through, this.committedUs, nowUs);
  }

  /** Notes that the answers to all applied batches were passed to sockets. */
  onSent(nowUs: number): void {
    const { applied } = this;
    this.pass(TOTAL, this.sent, applied, this.openedUs, nowUs);
    const before = this.sent;
    this.sent = this.pass(EGRESS, before, applied, this.appliedUs, nowUs);
    for (let index = before + 1; index <= applied; index++) this.counts[index & MASK] = 0;
  }

  /** Summarizes the latencies, for display and tools. Stages without a command are left out. */
  summary(): StageLatency[] {
    return STAGES.flatMap((stage, nth) =>
      latencyOf(stage, [...this.histograms[nth]!], this.sumsUs[nth]!, this.maximaUs[nth]!),
    );
  }

  /** Returns the stages of the batch with this position; none unless it is among the last that this leader has sealed. */
  stagesAt(position: number): BatchStages {
    const at = this.endPositions.findIndex(
      (end, nth) => this.firstPositions[nth]! <= position && position < end,
    );
    if (at < 0) return {};
    const spent = STAGES.map((stage, nth) => [stage, Math.round(this.spentUs[nth]![at]!)] as const);
    return Object.fromEntries(spent.filter(([, us]) => !Number.isNaN(us)));
  }

  /** Counts a stage for the batches behind `from` up to `through`. @returns the last batch counted */
  private pass(stage: number, from: number, through: number, sinceUs: Float64Array, nowUs: number): number {
    const to = through < this.last ? through : this.last;
    for (let index = from + 1; index <= to; index++) {
      const at = index & MASK;
      const count = this.counts[at]!;
      if (count > 0) this.record(stage, at, nowUs - sinceUs[at]!, count);
    }
    return to > from ? to : from;
  }

  private record(stage: number, at: number, us: number, count: number): void {
    this.spentUs[stage]![at] = us;
    this.histograms[stage]![bucketOf(us)]! += count;
    this.sumsUs[stage]! += us * count;
    if (us > this.maximaUs[stage]!) this.maximaUs[stage] = us;
  }
}

/**
 * Returns the latencies between two readings of the node that leads; all of the second one if another node leads by
 * then. The longest times are an eighth too high at most.
 */
export function latenciesBetween(
  before: readonly StageLatency[],
  after: readonly StageLatency[],
): readonly StageLatency[] {
  return after.flatMap((now) => {
    const then = before.find(({ stage }) => stage === now.stage);
    if (then === undefined || then.count > now.count) return now;
    const buckets = now.buckets.map((count, bucket) => count - then.buckets[bucket]!);
    const longest = buckets.findLastIndex((count) => count > 0);
    const sumUs = now.meanUs * now.count - then.meanUs * then.count;
    return latencyOf(now.stage, buckets, sumUs, Math.min(now.maxUs, boundOf(longest)));
  });
}

/** @returns nothing when no command was in the stage */
function latencyOf(
  stage: Stage,
  buckets: readonly number[],
  sumUs: number,
  maxUs: number,
): StageLatency | [] {
  const count = buckets.reduce((sum, one) => sum + one, 0);
  if (count === 0) return [];
  const [p50Us, p90Us, p99Us, p999Us] = [0.5, 0.9, 0.99, 0.999].map((share) =>
    Math.min(maxUs, quantile(buckets, count * share)),
  ) as [number, number, number, number];
  const belowPowersOfTwo = Array.from({ length: POWERS }, (_, power) =>
    countBelow(buckets, 2 ** (power + 1)),
  );
  return {
    stage,
    count,
    meanUs: sumUs / count,
    p50Us,
    p90Us,
    p99Us,
    p999Us,
    maxUs,
    belowPowersOfTwo,
    buckets,
  };
}

function bucketOf(us: number): number {
  const whole = us > 0x7fff_ffff ? 0x7fff_ffff : us | 0;
  if (whole < 8) return whole < 0 ? 0 : whole;
  const exponent = 31 - Math.clz32(whole);
  return ((exponent - 2) << 3) | ((whole >> (exponent - 3)) & 7);
}

/** Returns the lowest value above a bucket. */
function boundOf(bucket: number): number {
  return bucket < 8 ? bucket + 1 : (9 + (bucket & 7)) * 2 ** ((bucket >> 3) - 1);
}

function quantile(histogram: readonly number[], rank: number): number {
  let seen = 0;
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    seen += histogram[bucket]!;
    if (seen >= rank) return boundOf(bucket);
  }
  return boundOf(BUCKETS - 1);
}

function countBelow(histogram: readonly number[], us: number): number {
  let count = 0;
  for (let bucket = 0; bucket < BUCKETS && boundOf(bucket) <= us; bucket++) count += histogram[bucket]!;
  return count;
}
