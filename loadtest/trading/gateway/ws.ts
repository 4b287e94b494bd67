import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { startCluster } from "../../bench/cluster-processes.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import { type LoopsMeasurement, measureLoops, noAnswers } from "../../bench/closed-loops.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import type { MarketOrders } from "../orders/market-orders.ts";
import { OrderFlow, type TradingVenue } from "../orders/order-flow.ts";
import type { Form } from "../orders/place-order.ts";
import { type FlowLoad, standardLap } from "../orders/standard-flow.ts";
import { READY, readyFacts } from "../../bench/server-ready.ts";
import { BinaryFormat, JsonFormat, type SocketFormat } from "./socket-frames.ts";
import { SocketGenerator, type SocketLoad } from "./socket-generator.ts";

export interface WsOptions extends FlowLoad {
  /** Form of the JSON orders. */
  readonly form: Form;
  readonly connections: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
  /** Commands in a message of the binary subprotocol; a JSON message holds one. */
  readonly commandsPerFrame: number;
  /** Commands sent and not answered, of one connection. */
  readonly window: number;
  readonly nodeFlags: readonly string[];
}

/** Comparison of one format with the exchange and with a server that sends every message back. */
export interface WsComparison {
  readonly format: "binary" | "json";
  readonly exchange: LoopsMeasurement;
  readonly echo: LoopsMeasurement;
  readonly ratioToEcho: number;
}

export interface WsReport extends Report<WsOptions> {
  readonly formats: readonly WsComparison[];
}

export async function measureWs(
  options: WsOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<WsReport>> {
  if (options.markets < options.connections) {
    const { markets, connections } = options;
    throw new RangeError(
      `${markets} markets are too few for ${connections} connections: give each one at least`,
    );
  }
  const lap = standardLap(options.mix);
  const echo = await workplace.start({
    script: "loadtest/dist/trading/baselines/echo-socket-process.js",
    args: [],
    ready: READY,
  });
  const formats: WsComparison[] = [];
  for (const name of ["binary", "json"] as const) {
    tell(`${name}: a new node, ${options.markets} markets, ${options.accounts} accounts`);
    const cluster = await startCluster(workplace, 1, options.nodeFlags);
    const venue = await setUpVenue(cluster.client(), options);
    const format =
      name === "binary" ? new BinaryFormat(options.commandsPerFrame) : new JsonFormat(venue, options.form);
    const url = `${cluster.urlOf(1).replace("http", "ws")}/v1/ws`;
    const server = cluster.programOf(1);
    const exchange = await measure({ url, server, format, isEcho: false, lap, venue }, options);
    await cluster.stop();
    tell(`${name}: a server that only echoes`);
    const echoUrl = readyFacts(echo.greeting).url;
    const echoed = await measure({ url: echoUrl, server: echo, format, isEcho: true, lap, venue }, options);
    const ratioToEcho = exchange.commandsPerSecond / echoed.commandsPerSecond;
    formats.push({ format: name, exchange, echo: echoed, ratioToEcho });
  }
  return { formats };
}

interface Subject {
  readonly url: string;
  readonly server: { readonly pid: number };
  readonly format: SocketFormat;
  readonly isEcho: boolean;
  readonly lap: MarketOrders;
  readonly venue: TradingVenue;
}

async function measure(subject: Subject, options: WsOptions): Promise<LoopsMeasurement> {
  const { url, server, format, isEcho, lap, venue } = subject;
  const { connections, window } = options;
  const answers = noAnswers();
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const load: SocketLoad = { url, headers, format, isEcho, window, ...answers };
  const generators = await Promise.all(
    Array.from({ length: connections }, (_, index) =>
      // Each connection has markets of its own, because commands of different connections arrive in any order.
      SocketGenerator.open(load, new OrderFlow(lap, venue, { index, of: connections })),
    ),
  );
  return measureLoops(generators, answers, server, options);
}
