import { once } from "node:events";
import { Catalog, type RequestEntry } from "@lockstep/gateway/catalog";
import { allProtocolsOf } from "@lockstep/host/application";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { application } from "../application.ts";

let cluster: ClusterProcesses;
beforeAll(async () => {
  // Node 1 has no gateway process, and node 2 has one.
  const argsOf = (nodeId: number): string[] => ["--gateways", nodeId === 2 ? "1" : "0"];
  cluster = await ClusterProcesses.start(3, {
    application,
    demo: true,
    args: ["--rate-limit", "10000"],
    argsOf,
  });
});
afterEach(() => cluster.nodeIds.forEach((nodeId) => cluster.signal(nodeId, "SIGCONT")));
afterAll(stopProcesses);

const queries = new Catalog(allProtocolsOf(application)).requests.filter(({ kind }) => kind === "query");
const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
const BINANCE_PATHS = [
  "depth",
  "trades",
  "historicalTrades",
  "aggTrades",
  "avgPrice",
  "ticker",
  "ticker/24hr",
  "ticker/tradingDay",
  "ticker/price",
  "ticker/bookTicker",
  "exchangeInfo",
].map((name) => `/api/v3/${name}?symbol=BTCUSD`);
/** Readers that are not derived from a contract, and other forms of an answer. */
const OTHER_PATHS = [
  ...BINANCE_PATHS,
  "/api/v3/klines?symbol=BTCUSD&interval=1m",
  "/api/v3/uiKlines?symbol=BTCUSD&interval=1m",
  "/v1/exchange/trades?marketId=2&format=csv",
  "/v1/exchange/trades?market=BTC-USD&decimals=true",
  "/v1/exchange/trades?marketId=2&minPosition=1",
];

function pathOf({ url, example }: RequestEntry): string {
  const parameters = Object.entries(example).map(([name, value]): [string, string] => [name, String(value)]);
  return `${url}?${new URLSearchParams(parameters).toString()}`;
}

async function statusesOf(url: string, paths: readonly string[]): Promise<Record<string, number>> {
  const ask = async (path: string): Promise<[string, number]> => {
    const response = await fetch(url + path, { headers });
    await response.arrayBuffer();
    return [path, response.status];
  };
  return Object.fromEntries(await Promise.all(paths.map(ask)));
}

/** Sends every query over a WebSocket. @returns the code of each answer, `reply` for a reply */
async function codesOf(socket: WebSocket): Promise<Record<string, string>> {
  const names = queries.map(({ service, name }) => `${service}.${name}`);
  const codes: Record<string, string> = {};
  await new Promise<void>((resolve) => {
    socket.on("message", (text: Buffer) => {
      for (const { id, error } of [JSON.parse(text.toString())].flat() as {
        id?: number;
        error?: { code: string };
      }[]) {
        if (id !== undefined) codes[names[id]!] = error?.code ?? "reply";
      }
      if (Object.keys(codes).length === names.length) resolve();
    });
    for (const [id, { example }] of queries.entries()) {
      socket.send(JSON.stringify({ id, query: names[id], body: example }));
    }
  });
  return codes;
}

test.each([0, 1])(
  "a node that cannot reach a majority answers no linearizable query, with %i gateway processes",
  async (gateways) => {
    const leader = await cluster.makeLeader(1 + gateways);
    const followers = cluster.nodeIds.filter((nodeId) => nodeId !== leader);
    const url = cluster.urlOf(leader);
    const paths = [...queries.map(pathOf), ...OTHER_PATHS];
    const refused = async (): Promise<unknown[]> =>
      Object.entries(await statusesOf(url, OTHER_PATHS)).filter(([, status]) => status !== 200);
    await expect.poll(refused, { interval: 500 }).toEqual([]);
    const socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, { headers });
    await once(socket, "open");

    for (const nodeId of followers) cluster.signal(nodeId, "SIGSTOP");
    const [statuses, codes] = await Promise.all([statusesOf(url, paths), codesOf(socket)]);
    socket.close();
    expect(Object.entries(statuses).filter(([, status]) => status < 500)).toEqual([]);
    // If the node's refusal comes late, the gateway has given up on it as overloaded.
    expect(Object.entries(codes).filter(([, code]) => !/^(NO_LEADER|OVERLOADED)$/.test(code))).toEqual([]);
    expect(queries.filter(({ isOfHistory }) => isOfHistory).length).toBeGreaterThan(15);
    expect((await cluster.rawQuery(leader, "exchange/trades?marketId=2&consistency=local")).status).toBe(200);
    console.log(
      `${queries.length} queries over HTTP and WebSocket, and ${OTHER_PATHS.length} other reads: all refused`,
    );
  },
);
