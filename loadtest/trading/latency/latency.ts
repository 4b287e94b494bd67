import { once } from "node:events";
import { createConnection } from "node:net";
import type { RunListener } from "@lockstep/cluster/client/outbound-run";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { exchangeNode, historyOffNode, startCluster } from "../../bench/cluster-processes.ts";
import { refusalOf, RunGenerator, RunOutput } from "../orders/run-generator.ts";
import { READY, readyFacts } from "../../bench/server-ready.ts";
import { measureHistoryLag } from "../binary/history-lag.ts";
import { drawLap } from "../orders/market-orders.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import type { Server, Workplace } from "../../workplace.ts";
import {
  measureSteadyLoad,
  type SteadyMeasurement,
  type SteadyOptions,
  type SteadyTarget,
} from "./steady-load.ts";

export interface LatencyOptions extends SteadyOptions {
  readonly markets: number;
  readonly accounts: number;
  /** False runs the nodes without their history. */
  readonly history: boolean;
  readonly nodeFlags: readonly string[];
}

export interface LatencyReport extends Report<LatencyOptions> {
  readonly exchange: SteadyMeasurement;
  readonly baseline: SteadyMeasurement;
  /** Rejections and failures by name. */
  readonly refused: Readonly<Record<string, number>>;
  /** The exchange's figures divided by the baseline's; `undefined` where the system does not report them. */
  readonly ratios: Readonly<Record<Figure, number | undefined>>;
}

export type Figure = "p50" | "p99" | "cpuUs" | "deviceBytes" | "deviceWrites";

const NODES = 3;
const LIVE_ORDERS = 100;
const LAP_COMMANDS = 2_000;
const MIX = { adds: 60, cancels: 30, takers: 10 };
/** Size of a request to the baseline: about that of an order. */
const REQUEST_BYTES = 64;

/** Measures three nodes at a low rate, after three plain processes that only append, sync and acknowledge. */
export async function measureLatency(
  options: LatencyOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<LatencyReport>> {
  tell(`the baseline at ${options.rate} a second`);
  const baseline = await measureBaseline(workplace, options);
  const refused: Record<string, number> = {};
  const exchange = await measureExchange(options, { workplace, tell }, refused);
  const ratio = (figure: Figure): number | undefined => {
    const [ours, least] = [figureOf(exchange, figure), figureOf(baseline, figure)];
    return ours === undefined || least === undefined ? undefined : ours / least;
  };
  const ratios = {
    p50: ratio("p50"),
    p99: ratio("p99"),
    cpuUs: ratio("cpuUs"),
    deviceBytes: ratio("deviceBytes"),
    deviceWrites: ratio("deviceWrites"),
  };
  return { exchange, baseline, refused, ratios };
}

export function figureOf(measured: SteadyMeasurement, figure: Figure): number | undefined {
  return figure === "p50" || figure === "p99" ? measured.latencyUs[figure] : measured[figure];
}

async function measureBaseline(workplace: Workplace, options: SteadyOptions): Promise<SteadyMeasurement> {
  const portOf = ({ greeting }: Server): string => readyFacts(greeting)["port"];
  const start = (args: readonly string[]): Promise<Server> =>
    workplace.start({
      script: "loadtest/dist/trading/baselines/synced-append-process.js",
      args,
      ready: READY,
    });
  const followers = await Promise.all(Array.from({ length: NODES - 1 }, () => start([])));
  const servers = [await start(followers.map(portOf)), ...followers];
  const socket = createConnection({ host: "127.0.0.1", port: Number(portOf(servers[0])), noDelay: true });
  await once(socket, "connect");
  const request = Buffer.alloc(REQUEST_BYTES, 1);
  const target: SteadyTarget = {
    pids: servers.map(({ pid }) => pid),
    directory: workplace.directory,
    send: () => {
      socket.write(request);
      return true;
    },
    onAnswer: () => {},
  };
  let answered = 0;
  socket.on("data", () => {
    for (; (answered + 1) * REQUEST_BYTES <= socket.bytesRead; answered++) target.onAnswer();
  });
  try {
    return await measureSteadyLoad(target, options);
  } finally {
    socket.destroy();
    await Promise.all(servers.map((server) => server.stop()));
  }
}

async function measureExchange(
  options: LatencyOptions,
  { workplace, tell }: Bench,
  refused: Record<string, number>,
): Promise<SteadyMeasurement> {
  const program = options.history ? exchangeNode : historyOffNode;
  const cluster = await startCluster(workplace, NODES, options.nodeFlags, program);
  const client = cluster.client();
  tell(`opening ${options.markets} markets and funding ${options.accounts} accounts`);
  const flow = new OrderFlow(drawLap(LIVE_ORDERS, LAP_COMMANDS, MIX), await setUpVenue(client, options));
  await new RunGenerator({ client, flow, runCommands: 512, window: 0, rate: undefined }).open();
  await measureHistoryLag(cluster); // The load begins when the histories have caught up.

  const listener: RunListener = {
    onRunAnswer: (_tag, outcome, view, offset) => {
      const refusal = refusalOf(outcome, view, offset);
      if (refusal !== undefined) refused[refusal] = (refused[refusal] ?? 0) + 1;
      target.onAnswer();
    },
  };
  const output = new RunOutput(listener, flow);
  const target: SteadyTarget = {
    pids: (await cluster.leaderAndFollowers()).map((nodeId) => cluster.programOf(nodeId).pid),
    directory: workplace.directory,
    send: () => {
      const run = client.openRun();
      if (run === undefined) return false;
      flow.next();
      output.add(run, 0);
      client.sendRun(run);
      return true;
    },
    onAnswer: () => {},
  };
  tell(`the nodes at ${options.rate} a second`);
  return measureSteadyLoad(target, options);
}
