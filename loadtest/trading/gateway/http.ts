import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { exchangeNode, startCluster } from "../../bench/cluster-processes.ts";
import { measureDiskSync } from "../../bench/disk-sync.ts";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { setUpVenue } from "../orders/venue-setup.ts";
import type { LatencySummary } from "../../bench/latency.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import {
  BINANCE_ORDER_URL,
  binanceOrderBody,
  type Form,
  PLACE_ORDER_URL,
  placeOrderBody,
} from "../orders/place-order.ts";
import { HAS_BINANCE } from "../requests/request-rows.ts";
import { headers, type HttpMeasurement, posting, Target } from "../../bench/http-target.ts";
import { READY, readyFacts } from "../../bench/server-ready.ts";
import type { NodeProgram } from "@lockstep/test-kit/processes/node-program";

export interface HttpOptions {
  /** Nodes of the cluster; the leader is the one under load. */
  readonly nodes: number;
  /** Gateway processes of a second cluster, which is measured beside one without any; by default there is none. */
  readonly gateways?: number;
  readonly form: Form;
  readonly connections: number;
  /** Duration of each server's load, in all rounds together. */
  readonly seconds: number;
  readonly warmupSeconds: number;
  /** Number of rounds. Each server is measured once in a round, so that all see the same machine. */
  readonly rounds: number;
  readonly nodeFlags: readonly string[];
}

export interface HttpReport extends Report<HttpOptions> {
  /** Time to write and sync a page, measured alone: every answer of the exchange waits for that. */
  readonly diskSyncUs: LatencySummary;
  readonly exchange: HttpMeasurement;
  /** The same orders for a cluster with gateway processes. */
  readonly behindGateways: HttpMeasurement | undefined;
  /** The same orders in the form of Binance's API; undefined in a fork without it. */
  readonly binanceRoute: HttpMeasurement | undefined;
  /** The same route with the gateway's plugins, without contract and cluster. */
  readonly bareRoute: HttpMeasurement;
  /** The same route of Fastify without any plugin. */
  readonly plainRoute: HttpMeasurement;
  /** Requests per second of the exchange, divided by those of the bare route. */
  readonly ratioToBareRoute: number;
  readonly ratioToPlainRoute: number;
  /** Requests per second of Binance's route, divided by those of the exchange's own. */
  readonly binanceRatio: number | undefined;
}

export async function measureHttp(
  options: HttpOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<HttpReport>> {
  const diskSyncUs = measureDiskSync(workplace.directory);
  const start = async (program: NodeProgram): Promise<Leader> => {
    const cluster = await startCluster(workplace, options.nodes, options.nodeFlags, program);
    const bodies = await openVenue(cluster.client(), options.connections, options.form);
    const leaderId = await cluster.leader();
    return { pid: cluster.programOf(leaderId).pid, url: cluster.urlOf(leaderId), bodies };
  };
  const { pid, url, bodies } = await start(nodeWith(0));
  const behind = options.gateways === undefined ? undefined : await start(nodeWith(options.gateways));
  const reply = await placeOne(url, bodies[0]);
  await fundDeveloper(url);
  const bare = await workplace.start({
    script: "loadtest/dist/trading/baselines/bare-route-process.js",
    args: [DEVELOPMENT_KEY, options.form, reply],
    ready: READY,
  });
  const plain = await workplace.start({
    script: "loadtest/dist/trading/baselines/plain-route-process.js",
    args: [options.form, reply],
    ready: READY,
  });
  const binanceBodies = SIDES.map((sides) => sides.map((side) => binanceOrderBody("SHARE0-USD", side)));
  const binance = HAS_BINANCE
    ? new Target("Binance's route", pid, url + BINANCE_ORDER_URL, posting(binanceBodies, binanceHeaders))
    : undefined;
  const gateways =
    behind && new Target("the gateways", behind.pid, behind.url + PLACE_ORDER_URL, posting(behind.bodies));
  const targets = [
    new Target(
      "the plain route",
      plain.pid,
      readyFacts(plain.greeting).url + PLACE_ORDER_URL,
      posting(bodies),
    ),
    new Target("the bare route", bare.pid, readyFacts(bare.greeting).url + PLACE_ORDER_URL, posting(bodies)),
    new Target("the exchange", pid, url + PLACE_ORDER_URL, posting(bodies)),
    ...[binance, gateways].filter((target) => target !== undefined),
  ];
  tell(`warming up for ${options.warmupSeconds} s each`);
  for (const target of targets) await target.run(options.connections, options.warmupSeconds);
  for (const target of targets) target.reset();
  for (let round = 1; round <= options.rounds; round++) {
    for (const target of targets) {
      tell(`round ${round} of ${options.rounds}: ${target.name}`);
      await target.run(options.connections, options.seconds / options.rounds);
    }
  }
  const [plainRoute, bareRoute, exchange] = targets.map((target) => target.measurement(options.connections));
  const binanceRoute = binance?.measurement(options.connections);
  return {
    diskSyncUs,
    exchange,
    behindGateways: gateways?.measurement(options.connections),
    binanceRoute,
    bareRoute,
    plainRoute,
    ratioToBareRoute: exchange.requestsPerSecond / bareRoute.requestsPerSecond,
    ratioToPlainRoute: exchange.requestsPerSecond / plainRoute.requestsPerSecond,
    binanceRatio: binanceRoute && binanceRoute.requestsPerSecond / exchange.requestsPerSecond,
  };
}

/** Makes the program of nodes with so many gateway processes in front of each. */
function nodeWith(gateways: number): NodeProgram {
  return { ...exchangeNode, args: [...exchangeNode.args, "--gateways", `${gateways}`] };
}

/** Node that gets the orders, with the bodies for each connection. */
interface Leader {
  readonly pid: number;
  readonly url: string;
  readonly bodies: readonly (readonly string[])[];
}

/** Sides of the orders that connections send by turns. */
const SIDES = [
  ["sell", "buy"],
  ["buy", "sell"],
] as const;

/** Funds the account that the development key trades with: in Binance's form, all orders belong to it. */
async function fundDeveloper(url: string): Promise<void> {
  const { accounts } = (await (await fetch(`${url}/v1/accounts/my-accounts`, { headers })).json()) as {
    readonly accounts: readonly { readonly accountId: number }[];
  };
  for (const assetId of [1, 2]) {
    const body = JSON.stringify({ accountId: accounts[0].accountId, assetId, amount: 1e12 });
    const response = await fetch(`${url}/v1/accounts/deposit`, { method: "POST", headers, body });
    if (response.status !== 200) throw new Error(`a deposit was answered with ${await response.text()}`);
  }
}

/** Opens one market and an account for each connection. @returns the two bodies of each connection, which alternate */
export async function openVenue(client: ClusterClient, connections: number, form: Form): Promise<string[][]> {
  try {
    const venue = await setUpVenue(client, { markets: 1, accounts: connections });
    const [marketId] = venue.marketIds;
    return venue.accountIds.map((accountId, n) => {
      return SIDES[n % 2].map((side) => placeOrderBody(accountId, marketId, side, form));
    });
  } finally {
    client.stop();
  }
}

/** @returns the answer's text, which the bare route then sends too */
async function placeOne(url: string, [body]: readonly string[]): Promise<string> {
  const response = await fetch(url + PLACE_ORDER_URL, { method: "POST", headers, body });
  const text = await response.text();
  if (response.status !== 200) {
    throw new Error(`the first order was answered with ${response.status}: ${text}`);
  }
  return text;
}

const binanceHeaders = {
  "content-type": "application/x-www-form-urlencoded",
  "x-mbx-apikey": DEVELOPMENT_KEY,
};
