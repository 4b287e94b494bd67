import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { afterEach, expect, test } from "vitest";
import { naiveTrades } from "./cli/order-flow.ts";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { application } from "../application.ts";

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

const hour = externalData("data/aapl-2012-06-21-first-hour-messages.csv.gz");
const MINUTE_US = 60_000_000;

interface Trade {
  readonly timeUs: number;
  readonly priceTicks: number;
  readonly quantityLots: number;
}

test("an hour of AAPL: rows are the naive book's, and the same on nodes that were killed", async ({
  skip,
}) => {
  skip(!existsSync(hour), missingData(hour));
  cluster = await ClusterProcesses.start(3, { application, demo: true });
  const addresses = cluster.nodeIds.map((nodeId) => cluster!.addressOf(nodeId)).join(",");
  const native = ["--client", addresses, "--data", cluster.data];
  const rate = ["--rate", "2000"]; // The import lasts until all nodes were killed, unless the machine is very busy.
  let isOver = false;
  const importing = lockstep("import", "lobster", hour, "--market", "AAPL-USD", ...rate, ...native).finally(
    () => (isOver = true),
  );
  for (const nodeId of cluster.nodeIds) {
    const enough = (await cluster.commitPosition()) + 2_000;
    const isFurther = async (): Promise<boolean> => isOver || (await cluster!.commitPosition()) > enough;
    await until(isFurther, "the import goes on");
    await cluster.kill(nodeId);
    await cluster.startInProcess(nodeId);
  }
  const { code, stderr } = await importing;
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });

  const trades: Trade[] = [];
  const ask = (query: string) => cluster!.query(1, `exchange/${query}&marketId=1&pageSize=1000`);
  for (let cursor: string | undefined = ""; cursor !== undefined;) {
    const { body } = await ask(`trades?${cursor === "" ? "" : `cursor=${cursor}`}`);
    trades.push(...(body["trades"] as Trade[]));
    cursor = body["cursor"] as string | undefined;
  }
  trades.reverse();
  const lines = gunzipSync(readFileSync(hour)).toString("latin1").trim().split("\n");
  expect(trades.map(({ priceTicks, quantityLots }) => [priceTicks, quantityLots])).toEqual(
    naiveTrades(lines).map(({ price, quantity }) => [price, quantity]),
  );
  const minutes = new Map<number, Trade[]>();
  for (const trade of trades) {
    const beginsUs = trade.timeUs - (trade.timeUs % MINUTE_US);
    minutes.set(beginsUs, [...(minutes.get(beginsUs) ?? []), trade]);
  }
  const { body } = await ask("candles?interval=minute");
  const candles = body["candles"] as Record<string, number>[];
  expect(candles.toReversed()).toMatchObject(
    [...minutes].map(([beginsUs, those]) => ({
      beginsUs,
      openTicks: those[0]!.priceTicks,
      highTicks: Math.max(...those.map(({ priceTicks }) => priceTicks)),
      lowTicks: Math.min(...those.map(({ priceTicks }) => priceTicks)),
      closeTicks: those.at(-1)!.priceTicks,
      volumeLots: those.reduce((sum, { quantityLots }) => sum + quantityLots, 0),
      tradeCount: those.length,
    })),
  );

  await cluster.digests();
  const lags = async (): Promise<unknown[]> =>
    Promise.all(cluster!.nodeIds.map(async (nodeId) => (await cluster!.status(nodeId))?.history?.lag));
  await until(async () => (await lags()).every((lag) => lag === 0), "all rows are there");
  await Promise.all(cluster.nodeIds.map((nodeId) => cluster!.terminate(nodeId)));
  const found: string[] = [];
  for (const nodeId of cluster.nodeIds) {
    const { stdout } = await lockstep("history", "verify", "--data", cluster.directoryOf(nodeId));
    found.push(stdout.replace(/^position \d+ +/, ""));
  }
  console.log(`${trades.length} trades, ${candles.length} candles; ${found.join("")}`);
  expect(new Set(found).size).toBe(1);
});
