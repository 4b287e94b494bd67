import { join } from "node:path";
import type { NodeStatus, StateDigest } from "@lockstep/cluster/client/admin-messages";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { exchangeNode, startCluster } from "../../bench/cluster-processes.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import { LatencyRecorder, type LatencySummary } from "../../bench/latency.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { drawLap } from "../orders/market-orders.ts";
import { NodeWatch } from "../../bench/watches/node-watch.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import { RunGenerator } from "../orders/run-generator.ts";

export interface SoakOptions {
  readonly minutes: number;
  readonly nodes: number;
  /** Commands offered a second, open loop; 0 for a closed loop with a full window. */
  readonly rate: number;
  /** Number of commands after which every node takes a snapshot. */
  readonly snapshotCommands: number;
  readonly segmentMib: number;
  readonly nodeFlags: readonly string[];
}

/** Quantity that grows and shrinks again, in three parts of the run. */
export interface Level {
  readonly maxOfThirds: readonly [number, number, number];
  /** True if the largest value of the last third is at most a tenth above the second's. */
  readonly isLevel: boolean;
}

export interface SoakNode {
  readonly nodeId: number;
  readonly disk: Level;
  readonly memory: Level;
  readonly historyBytes: number;
  readonly snapshots: number;
  readonly pauseMsMax: number;
  readonly snapshotSecondsMax: number;
  readonly stallMsMax: number;
}

export interface SoakReport extends Report<SoakOptions> {
  readonly committed: number;
  readonly committedPerSecond: number;
  readonly refused: Readonly<Record<string, number>>;
  readonly nodes: readonly SoakNode[];
  /** Latency in seconds in which no node was busy with a snapshot, and in those in which one was. */
  readonly quietLatencyUs: LatencySummary;
  readonly busyLatencyUs: LatencySummary;
  readonly p99Ratio: number;
  /** Number of changes of term during the run. */
  readonly elections: number;
  readonly digests: readonly StateDigest[];
  readonly commandsBehindLastSnapshot: number;
}

const LOOK_SECONDS = 5;
const TICK_SECONDS = 1;
const VENUE = { markets: 100, accounts: 1_000 };
const LIVE_ORDERS = 100;
const LAP_COMMANDS_PER_ORDER = 20;
const WINDOW = 32_768;
const LEVEL_TOLERANCE = 1.1;
/** Commands behind the last snapshot after which the digests are compared. */
const COMMANDS_BEHIND = 10_000;

/**
 * Runs a cluster under a steady load for minutes, with snapshots and trimming, and watches for quantities that keep
 * growing.
 */
export async function measureSoak(
  options: SoakOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<SoakReport>> {
  const { nodes, nodeFlags, snapshotCommands, segmentMib } = options;
  const given = `--snapshot-commands ${snapshotCommands} --segment-mib ${segmentMib} --archive none`;
  const program = { ...exchangeNode, args: [...exchangeNode.args, ...given.split(" ")] };
  const cluster = await startCluster(workplace, nodes, nodeFlags, program);
  const client = cluster.client();
  const venue = await setUpVenue(client, VENUE);
  const lap = drawLap(LIVE_ORDERS, LIVE_ORDERS * LAP_COMMANDS_PER_ORDER);
  const flow = new OrderFlow(lap, venue);
  const rate = options.rate === 0 ? undefined : options.rate;
  const generator = new RunGenerator({ client, flow, runCommands: 512, window: WINDOW, rate });
  await generator.open();
  const watches = new Map(
    cluster.nodeIds.map((nodeId) => [
      nodeId,
      new NodeWatch(join(cluster.data, `node-${nodeId}`), cluster.programOf(nodeId).pid),
    ]),
  );
  generator.start();
  await pause(LOOK_SECONDS);
  const slices = await watch(cluster, generator, watches, options, tell);
  const { seconds, answered } = slices;
  await generator.stop();

  // The load continues a little behind the last snapshot, so that the compared state is newer than it.
  const all = [...watches.values()];
  let digests = await cluster.equalDigests();
  const lastSnapshot = Math.max(
    0,
    ...all.flatMap(({ snapshots }) => snapshots.map(({ position }) => position)),
  );
  while (digests[0]!.position < lastSnapshot + COMMANDS_BEHIND) {
    generator.start();
    await pause(TICK_SECONDS);
    await generator.stop();
    digests = await cluster.equalDigests();
  }

  const isBusy = ({ fromMs, toMs }: Slice): boolean =>
    all.some(({ snapshots }) => snapshots.some((span) => span.fromMs < toMs && span.toMs > fromMs));
  const quiet = summaryOf(slices.latencies.filter((slice) => !isBusy(slice)));
  const busy = summaryOf(slices.latencies.filter(isBusy));
  return {
    committed: answered,
    committedPerSecond: answered / seconds,
    refused: Object.fromEntries(generator.refused),
    nodes: [...watches].map(([nodeId, one]) => nodeOf(nodeId, one)),
    quietLatencyUs: quiet,
    busyLatencyUs: busy,
    p99Ratio: busy.p99 / quiet.p99,
    elections: new Set(all.flatMap(({ terms }) => [...terms])).size - 1,
    digests,
    commandsBehindLastSnapshot: digests[0]!.position - lastSnapshot,
  };
}

/** Latencies of the answers in one second. */
interface Slice {
  readonly fromMs: number;
  readonly toMs: number;
  readonly latency: LatencyRecorder;
}

async function watch(
  cluster: ClusterProcesses,
  generator: RunGenerator,
  watches: ReadonlyMap<number, NodeWatch>,
  { minutes }: SoakOptions,
  tell: (what: string) => void,
): Promise<{ latencies: Slice[]; seconds: number; answered: number }> {
  const latencies: Slice[] = [];
  for (const [nodeId, one] of watches) await one.begin(gatewayOf((await cluster.status(nodeId))!));
  const beginMs = performance.now();
  const answeredBefore = generator.answered;
  const endMs = beginMs + minutes * 60_000;
  generator.latency.reset();
  let lookedMs = beginMs;
  let fromMs = beginMs;
  while (performance.now() < endMs) {
    await pause(TICK_SECONDS);
    const toMs = performance.now();
    latencies.push({ fromMs, toMs, latency: generator.latency.taken() });
    fromMs = toMs;
    for (const nodeId of watches.keys()) cluster.programOf(nodeId).checkRunning();
    const statuses = await Promise.all([...watches.keys()].map((nodeId) => cluster.status(nodeId)));
    const isLookDue = toMs - lookedMs >= LOOK_SECONDS * 1_000;
    if (isLookDue) lookedMs = toMs;
    await Promise.all(
      [...watches.values()].map(async (one, at) => {
        const status = statuses[at];
        if (status === undefined) return;
        one.noteStatus(status);
        if (isLookDue) await one.look(gatewayOf(status));
      }),
    );
    if (latencies.length % 60 === 0) tell(progressOf(toMs - beginMs, generator, watches));
  }
  const seconds = (performance.now() - beginMs) / 1_000;
  return { latencies, seconds, answered: generator.answered - answeredBefore };
}

function gatewayOf({ members, nodeId }: NodeStatus): string {
  return members.find((member) => member.nodeId === nodeId)!.gatewayUrl!;
}

function progressOf(
  elapsedMs: number,
  generator: RunGenerator,
  watches: ReadonlyMap<number, NodeWatch>,
): string {
  const taken = [...watches.values()].map(({ snapshots }) => snapshots.length).join(", ");
  const disks = [...watches.values()]
    .map(({ samples }) => mebibytes(samples.at(-1)?.diskBytes ?? 0))
    .join(", ");
  const minutes = (elapsedMs / 60_000).toFixed(0);
  return `${minutes} min: ${generator.answered} answered; snapshots ${taken}; disks ${disks} MiB`;
}

function nodeOf(nodeId: number, { samples, snapshots }: NodeWatch): SoakNode {
  return {
    nodeId,
    disk: levelOf(samples.map(({ diskBytes }) => diskBytes)),
    memory: levelOf(samples.map(({ residentBytes }) => residentBytes)),
    historyBytes: samples.at(-1)?.historyBytes ?? 0,
    snapshots: snapshots.length,
    pauseMsMax: Math.max(0, ...snapshots.map(({ pauseMs }) => pauseMs)),
    snapshotSecondsMax: Math.max(0, ...snapshots.map(({ fromMs, toMs }) => (toMs - fromMs) / 1_000)),
    stallMsMax: Math.max(0, ...samples.map(({ stallMs }) => stallMs)),
  };
}

export function levelOf(values: readonly number[]): Level {
  const third = Math.ceil(values.length / 3);
  const maxOf = (part: number): number => Math.max(0, ...values.slice(part * third, (part + 1) * third));
  const maxOfThirds = [maxOf(0), maxOf(1), maxOf(2)] as const;
  return { maxOfThirds, isLevel: maxOfThirds[2] <= maxOfThirds[1] * LEVEL_TOLERANCE };
}

function summaryOf(slices: readonly Slice[]): LatencySummary {
  const all = new LatencyRecorder();
  for (const { latency } of slices) all.add(latency);
  return all.summary();
}

export const mebibytes = (bytes: number): string => (bytes / 2 ** 20).toFixed(0);
