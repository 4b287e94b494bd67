import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { latenciesBetween, type StageLatency } from "@lockstep/cluster/node/watches/stage-latencies";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import type { NodeProgram } from "@lockstep/test-kit/processes/node-program";
import { pause } from "@lockstep/test-kit/until";
import {
  extendedNode,
  keepExtension,
  echoNode,
  exchangeNode,
  sharedLogNode,
  startCluster,
} from "../../bench/cluster-processes.ts";
import type { LatencySummary } from "../../bench/latency.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import { type HistoryLag, measureHistoryLag } from "./history-lag.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { measureService } from "../matching/matching.ts";
import type { MarketOrders } from "../orders/market-orders.ts";
import { drawLapOf, type Mix, sharesText } from "../orders/order-mix.ts";
import { OrderFlow, type TradingVenue } from "../orders/order-flow.ts";
import { measureDiskSync } from "../../bench/disk-sync.ts";
import { DiskWatch } from "../../bench/watches/disk-watch.ts";
import type { Pauses } from "../../bench/watches/pauses.ts";
import { type ProcessUsage, usageDuring } from "../../bench/process-usage.ts";
import { measuredPeriod } from "../../bench/measured-period.ts";
import { RunGenerator } from "../orders/run-generator.ts";
import { countedBetween, readTcpCounters } from "../../bench/watches/tcp-counters.ts";
import { PAUSE_WATCH, readPauses } from "../../bench/watches/watched-pauses.ts";
import type { Workplace } from "../../workplace.ts";

export interface BinaryOptions {
  readonly nodes: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
  /** Commands a second, open loop; undefined for a closed loop with a full window. */
  readonly rate: number | undefined;
  readonly markets: number;
  readonly accounts: number;
  readonly mix: Mix;
  /** Resting orders in each market. */
  readonly liveOrders: number;
  readonly window: number;
  readonly runCommands: number;
  /** Flags for the node's runtime, such as --cpu-prof. */
  readonly nodeFlags: readonly string[];
  /** True to measure the echo service too; */
  readonly echo: boolean;
  /** the exchange with an extension; */
  readonly dailyLimit?: boolean;
  /** and the exchange with its log on these NATS servers. */
  readonly log?: string;
  /** False to end without waiting for the nodes' histories to catch up. */
  readonly catchUp?: boolean;
}

/** Measurement of one service under the same load. */
export interface BinaryMeasurement {
  readonly committed: number;
  readonly wallSeconds: number;
  readonly committedPerSecond: number;
  readonly latencyUs: LatencySummary;
  readonly refused: Readonly<Record<string, number>>;
  /** Usage of the nodes, in the order of their ids. */
  readonly nodeUsages: readonly (ProcessUsage | undefined)[];
  readonly generatorUsage: ProcessUsage | undefined;
  /** Beginning of the measurement: milliseconds since 1970, like the times of the pauses. */
  readonly fromMs: number;
  readonly pauses: Pauses;
  /** Latencies of the leader since it began to lead: they include the commands that filled the books and warmed up. */
  readonly stages: readonly StageLatency[];
  /** `undefined` when the nodes keep no history. */
  readonly historyLag: HistoryLag | undefined;
}

export interface BinaryReport extends Report<BinaryOptions> {
  /** Shares of the commands in a lap, with filling and emptying the books. */
  readonly shares: string;
  readonly committedPerSecond: number;
  /** Time to write and sync a page, measured alone. */
  readonly diskSyncUs: LatencySummary;
  readonly exchange: BinaryMeasurement;
  /** The same commands sent to a service that does nothing. */
  readonly echo: BinaryMeasurement | undefined;
  readonly ratioToEcho: number | undefined;
  /** The same exchange with the daily limit, and its rate divided by that without it. */
  readonly dailyLimit: BinaryMeasurement | undefined;
  readonly ratioOfDailyLimit: number | undefined;
  /** The same exchange with its log on NATS servers. */
  readonly sharedLog: BinaryMeasurement | undefined;
  /** Processor time that the engine alone takes for a command, on one thread. */
  readonly engineNs: number;
  /** Median latency of the exchange, divided by that of the disk. */
  readonly p50ToDiskSync: number;
}

/** Commands with the mix in a lap, per resting order: filling and emptying the book takes a twentieth. */
const LAP_COMMANDS_PER_ORDER = 20;
const ENGINE_LIVE_ORDERS_MAX = 100_000;
const ENGINE_COMMANDS = 200_000;

export async function measureBinary(
  options: BinaryOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<BinaryReport>> {
  const diskSyncUs = measureDiskSync(workplace.directory);
  tell("the engine alone");
  const liveOrders = Math.min(ENGINE_LIVE_ORDERS_MAX, options.liveOrders * options.markets);
  const engineNs = await measureService(liveOrders, {
    mix: options.mix,
    commands: ENGINE_COMMANDS,
    rounds: 3,
  });
  const lap = drawLapOf(options.mix, options.liveOrders, options.liveOrders * LAP_COMMANDS_PER_ORDER);
  const exchange = await measureExchange(workplace, exchangeNode, lap, options, tell);
  if (options.dailyLimit) tell("the same with the daily limit");
  const dailyLimit = options.dailyLimit
    ? await measureExchange(workplace, extendedNode, lap, options, tell)
    : undefined;
  if (options.log !== undefined) tell(`the same with the log at ${options.log}`);
  const sharedLog =
    options.log === undefined
      ? undefined
      : await measureExchange(workplace, sharedLogNode(options.log), lap, options, tell);
  const echo = options.echo ? await measureEcho(workplace, lap, options, tell) : undefined;
  return {
    shares: sharesText(lap),
    committedPerSecond: exchange.committedPerSecond,
    diskSyncUs,
    exchange,
    echo,
    ratioToEcho: echo === undefined ? undefined : exchange.committedPerSecond / echo.committedPerSecond,
    dailyLimit,
    ratioOfDailyLimit: dailyLimit && dailyLimit.committedPerSecond / exchange.committedPerSecond,
    sharedLog,
    p50ToDiskSync: exchange.latencyUs.p50 / diskSyncUs.p50,
    engineNs,
  };
}

async function measureExchange(
  workplace: Workplace,
  program: NodeProgram,
  lap: MarketOrders,
  options: BinaryOptions,
  tell: (what: string) => void,
): Promise<BinaryMeasurement> {
  const flags = [...options.nodeFlags, PAUSE_WATCH];
  const cluster = await startCluster(workplace, options.nodes, flags, program);
  const client = cluster.client();
  try {
    tell(`opening ${options.markets} markets and funding ${options.accounts} accounts`);
    if (program === extendedNode) await keepDailyLimit(cluster);
    const venue = await setUpVenue(client, options);
    return await measure({ client, cluster, workplace }, venue, lap, options, tell);
  } finally {
    client.stop();
    await cluster.stop();
  }
}

async function measureEcho(
  workplace: Workplace,
  lap: MarketOrders,
  options: BinaryOptions,
  tell: (what: string) => void,
): Promise<BinaryMeasurement> {
  const cluster = await startCluster(workplace, options.nodes, [PAUSE_WATCH], echoNode);
  const client = cluster.client();
  try {
    tell("the same commands to a service that only echoes");
    const venue = {
      marketIds: Array.from({ length: options.markets }, (_, n) => n + 1),
      accountIds: Array.from({ length: options.accounts }, (_, n) => n + 1),
    };
    return await measure({ client, cluster, workplace }, venue, lap, options, tell);
  } finally {
    client.stop();
    await cluster.stop();
  }
}

/** Nodes with their clients. */
interface Stage {
  readonly client: ClusterClient;
  readonly cluster: ClusterProcesses;
  readonly workplace: Workplace;
}

async function measure(
  stage: Stage,
  venue: TradingVenue,
  lap: MarketOrders,
  options: BinaryOptions,
  tell: (what: string) => void,
): Promise<BinaryMeasurement> {
  const { runCommands, window } = options;
  const { client } = stage;
  const flow = new OrderFlow(lap, venue);
  const generatorAt = (rate: number | undefined): RunGenerator =>
    new RunGenerator({ client, flow, runCommands, window, rate });
  tell(`filling the books: ${flow.openingCount} commands`);
  await generatorAt(undefined).open();
  await measureHistoryLag(stage.cluster); // The load begins when the histories have caught up.
  return measureLoad(stage, generatorAt(options.rate), options, tell);
}

async function measureLoad(
  { client, cluster, workplace: { directory } }: Stage,
  generator: RunGenerator,
  { seconds, warmupSeconds, catchUp }: BinaryOptions,
  tell: (what: string) => void,
): Promise<BinaryMeasurement> {
  tell(`warming up for ${warmupSeconds} s, measuring for ${seconds} s`);
  generator.start();
  await pause(warmupSeconds);

  const diskWatch = new DiskWatch(directory);
  generator.reset();
  const fromMs = performance.timeOrigin + performance.now();
  const nodePids = cluster.nodeIds.map((nodeId) => cluster.programOf(nodeId).pid);
  const pids = [...nodePids, process.pid];
  const tcpBefore = readTcpCounters();
  const stagesBefore = await readStages(client);
  const before = await readPosition(client);
  const { usages } = await usageDuring(pids, () => measuredPeriod(seconds, () => generator.answered));
  const after = await readPosition(client);
  const tcp = countedBetween(tcpBefore, readTcpCounters());
  const toMs = performance.timeOrigin + performance.now();
  const silence = generator.silence.take();
  const diskSync = diskWatch.take();
  const latencyUs = generator.latency.summary();
  const refused = Object.fromEntries(generator.refused);
  const stages = latenciesBetween(stagesBefore, await readStages(client));
  await generator.stop();
  const historyLag = catchUp === false ? undefined : await measureHistoryLag(cluster);
  await diskWatch.stop();

  const committed = after.position - before.position;
  const wallSeconds = (after.atMs - before.atMs) / 1_000;
  return {
    committed,
    wallSeconds,
    committedPerSecond: committed / wallSeconds,
    latencyUs,
    refused,
    nodeUsages: usages.slice(0, -1),
    generatorUsage: usages.at(-1),
    fromMs,
    pauses: {
      answers: silence,
      diskSync,
      tcp,
      nodes: nodePids.map((pid) => readPauses(directory, pid, fromMs, toMs)),
    },
    stages,
    historyLag,
  };
}

/** Reads the latencies of the leader since it began to lead. */
async function readStages(client: ClusterClient): Promise<readonly StageLatency[]> {
  const answer = await client.ask({ ask: "stages" }, "leader");
  if (!("stages" in answer)) throw new Error(`the node did not report its stages: ${JSON.stringify(answer)}`);
  return answer.stages;
}

/** Most attempts: with more nodes than processors, a node may have to wait for one. */
const ATTEMPTS_MAX = 12;

/**
 * Reads a node's position, again if the connection is lost meanwhile: clients leave a node that has no processor for a
 * while.
 */
export async function readPosition(client: ClusterClient): Promise<{ position: number; atMs: number }> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    // The last failure ends in the error below.
    const answer = await client.ask({ ask: "status" }, "leader").catch(() => undefined);
    if (answer === undefined || !("status" in answer)) continue;
    return { position: answer.status.commitPosition, atMs: performance.now() };
  }
  throw new Error("a node does not report its status: this machine is too busy");
}

/** Removes the other examples, and raises the daily limit, so that its hooks do all their work and reject nothing. */
async function keepDailyLimit(cluster: ClusterProcesses): Promise<void> {
  const leaderId = await cluster.leader();
  const limit = { limit: Number.MAX_SAFE_INTEGER };
  await cluster.command(leaderId, "daily-limit/set-daily-limit", limit);
  await keepExtension(cluster, "daily-limit");
}
