import { rmSync } from "node:fs";
import { join } from "node:path";
import { History, LAST_STEP } from "@lockstep/cluster/history/history";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { keptEvents } from "@lockstep/domain/contract/projection";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import { encoders, Liquidity, Side } from "@lockstep/domain/exchange/exchange-messages";
import { startCluster } from "../bench/cluster-processes.ts";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { setUpVenue } from "./orders/venue-setup.ts";
import { LatencyRecorder, type LatencySummary } from "../bench/latency.ts";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { machineLine } from "../bench/machine.ts";
import { REFERENCE_PRICE_TICKS } from "./orders/market-orders.ts";
import type { TradingVenue } from "./orders/order-flow.ts";
import { latencyCells, latencyHeads, thousands } from "../bench/report.ts";
import { table } from "../bench/table.ts";

export interface HistoryOptions {
  /** Fills of all accounts together. */
  readonly fills: number;
  readonly accounts: number;
  /** Requests of each query. */
  readonly requests: number;
  readonly nodeFlags: readonly string[];
}

interface QueryMeasurement {
  readonly name: string;
  readonly latencyUs: LatencySummary;
}

export interface HistoryReport extends Report<HistoryOptions> {
  readonly queries: readonly QueryMeasurement[];
}

const MARKETS = 10;
const PAGE_SIZE = 100;
const WARMUP_REQUESTS = 200;
const FILLS_PER_COMMIT = 200_000;
const FIRST_TIME_US = 1_700_000_000_000_000;
const SECOND_US = 1_000_000;

/** Measures queries for an account's last fills among millions, beside a query of the exchange itself. */
export async function measureHistory(
  options: HistoryOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<HistoryReport>> {
  const cluster = await startCluster(workplace, 1, options.nodeFlags);
  const client = cluster.client();
  const venue = await setUpVenue(client, { markets: MARKETS, accounts: options.accounts });
  const position = (await cluster.status(1))!.appliedPosition;
  client.stop();
  await cluster.terminate(1);
  tell(`${thousands(options.fills)} fills of ${options.accounts} accounts`);
  await writeFills(join(cluster.directoryOf(1), "history"), venue, options.fills, position);
  await cluster.startNodes(1);
  await cluster.leader();
  tell(`${options.requests} requests of each query, interleaved`);
  const queries = await ask(cluster.urlOf(1), venue, options.requests);
  return { queries };
}

/** Replaces a stopped node's history, as if so many fills had happened up to a position of its log. */
async function writeFills(
  directory: string,
  { accountIds, marketIds }: TradingVenue,
  fills: number,
  positions: number,
): Promise<void> {
  rmSync(join(directory, "data.mdb"));
  const definition = {
    projections: [exchangeHistory],
    kept: keptEvents([exchangeContract]),
    clockOf: () => undefined,
  };
  const history = new History(new LmdbHistoryStore(directory), definition, () => {});
  const stamp = new RecordStamp();
  const events = new OutputBuffer(stamp);
  const fill = new encoders.OrderFilled();
  let written = 0;
  let committed = 0;
  for (let position = 1; position <= positions; position++) {
    events.clear();
    stamp.at(position);
    const timeUs = FIRST_TIME_US + position * SECOND_US;
    for (; written < (fills * position) / positions; written++) {
      const priceTicks = REFERENCE_PRICE_TICKS + (written % 100);
      const quantityLots = 1 + (written % 10);
      fill.claim(events).set({
        accountId: accountIds[(written * 7_919) % accountIds.length],
        marketId: marketIds[written % marketIds.length],
        orderId: written + 1,
        clientOrderId: written + 1,
        tradeId: (written >> 1) + 1,
        quoteAmount: priceTicks * quantityLots,
        feeAmount: quantityLots,
        priceTicks,
        quantityLots,
        remainingLots: 0,
        side: written % 2 === 0 ? Side.Buy : Side.Sell,
        liquidity: written % 2 === 0 ? Liquidity.Maker : Liquidity.Taker,
        timeUs,
      });
    }
    const through = { position, step: LAST_STEP };
    history.take({
      after: history.cursor,
      records: events.bytes.subarray(0, events.end),
      times: [position, timeUs],
      through,
    });
    if (written - committed < FILLS_PER_COMMIT) continue;
    history.commit();
    committed = written;
  }
  history.commit();
  await history.close();
}

/** Sends one request after the other, each query in turn. */
async function ask(
  url: string,
  { accountIds }: TradingVenue,
  requests: number,
): Promise<readonly QueryMeasurement[]> {
  const fillsOf = (turn: number): string =>
    `exchange/fills?accountId=${accountIds[(turn * 31) % accountIds.length]}&pageSize=${PAGE_SIZE}`;
  const queries = [
    { name: `last ${PAGE_SIZE} fills`, pathOf: fillsOf, latency: new LatencyRecorder() },
    { name: `${MARKETS} markets`, pathOf: () => "exchange/markets", latency: new LatencyRecorder() },
  ];
  for (let turn = -WARMUP_REQUESTS; turn < requests; turn++) {
    for (const { pathOf, latency } of queries) {
      const path = pathOf(turn + WARMUP_REQUESTS);
      const beganMs = performance.now();
      const response = await fetch(`${url}/v1/${path}`, { headers: { "x-lockstep-key": DEVELOPMENT_KEY } });
      const text = await response.text();
      if (turn >= 0) latency.record((performance.now() - beganMs) * 1_000, 1);
      if (response.status !== 200) throw new Error(`${path} is answered ${response.status}: ${text}`);
    }
  }
  return queries.map(({ name, latency }) => ({ name, latencyUs: latency.summary() }));
}

/** Formats the report for display. */
export function historyText({ machine, options, queries }: HistoryReport): string {
  return [
    `machine    ${machineLine(machine)}`,
    `method     one node with its gateway in a process, with rows of ${thousands(options.fills)} fills of ${thousands(options.accounts)} accounts;`,
    `           ${thousands(options.requests)} requests of each query over one HTTP connection, interleaved, each for a different account`,
    "",
    table(
      ["", ...latencyHeads],
      queries.map(({ name, latencyUs }) => [name, ...latencyCells(latencyUs)]),
    ),
  ].join("\n");
}
