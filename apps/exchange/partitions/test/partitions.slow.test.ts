import { once } from "node:events";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import {
  command,
  DEVELOPMENT_KEY,
  type NodeAnswer,
  query,
  rawCommand,
  rawQuery,
} from "@lockstep/test-kit/processes/node-request";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { Random } from "@lockstep/test-kit/drawing/random";
import { until } from "@lockstep/test-kit/until";
import { startApplication } from "@lockstep/test-kit/processes/node-start";
import { afterEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { type Message, TestClient } from "../../../../gateway/test/websocket-client.ts";

afterEach(stopProcesses);

const USD = 1;
const TRANSFERS = 200;
const KILLS = 4;
/** Two orders hold money; the rest is where it was, in one partition or the other. */
const AFTER_ALL = [{ assetId: USD, free: 1_000_000 - 20, held: 20 }];

test("two partitions behind one address: orders in each, one list, and money that is moved once while leaders are killed", async () => {
  expect(await tradeAndTransfer()).toEqual(AFTER_ALL);
});

test.skipIf(natsMissing !== undefined)("the same with a log for each partition on NATS servers", async () => {
  const servers = await NatsServers.start(1);
  expect(await tradeAndTransfer(`--log=${servers.address}/floor`)).toEqual(AFTER_ALL);
  const connection = await connect({ servers: new URL(servers.address).host });
  const names = await (await jetstreamManager(connection)).streams.names().next();
  await connection.close();
  expect(names.filter((name) => name.endsWith("-log")).toSorted()).toEqual(["floor-1-log", "floor-2-log"]);
});

/** @returns the account's balances at the end */
async function tradeAndTransfer(...options: readonly string[]): Promise<unknown> {
  const data = makeDirectory();
  const [gateway, client, peer] = await firstOfFreePorts(3, 30);
  const ports = [`--port=${gateway}`, `--client-port=${client}`, `--peer-port=${peer}`];
  await startApplication("apps/exchange/dist/main.js", ["--partitions=2", "--nodes=3", `--data=${data}`, "--no-demo", "--no-history", ...ports, ...options]); // prettier-ignore
  const url = `http://127.0.0.1:${gateway}`;
  const done = async (path: string, body: object): Promise<object> => (await command(url, path, body)).body;
  const accountId = 1;
  for (const code of ["USD", "BTC"]) await done("accounts/create-asset", { code, decimals: 2 });
  await done("accounts/open-account", { ownerPrincipalId: 1 });
  await done("accounts/deposit", { accountId, assetId: USD, amount: 1_000_000 });
  const rules = { baseAssetId: 2, quoteAssetId: USD, feeAccountId: accountId, lotSize: 1, tickSize: 1, minimumQuantityLots: 1, maximumQuantityLots: 100, maximumNotional: 100_000, referencePriceTicks: 0, priceBandPpm: 0, minimumNotional: 0, openOrdersMax: 10, makerFeePpm: 0, takerFeePpm: 0 }; // prettier-ignore
  expect(await done("exchange/create-market", { ...rules, symbol: "ONE-USD" })).toEqual({ marketId: 1 });
  expect(await done("exchange/create-market", { ...rules, symbol: "TWO-USD" })).toEqual({ marketId: 101 });

  const move = { accountId, assetId: USD, amount: 500_000, fromPartition: 1, toPartition: 2 };
  await done("partitions/send-money", move);
  const isMoved = async (): Promise<boolean> => {
    const { body } = await query(url, `partitions/transfers?accountId=${accountId}`);
    return (body["transfers"] as { status: string }[]).every(({ status }) => status === "arrived");
  };
  await until(isMoved, "the money is in the other partition");
  const orders = { channel: "orders", accountId };
  const [{ cursor }] = await readFeed(url, orders, 1);
  for (const market of ["ONE-USD", "TWO-USD"]) {
    await done("exchange/place-order", { accountId, market, side: "buy", priceTicks: 10, quantityLots: 1 });
  }
  const { body: open } = await query(url, `exchange/open-orders?accountId=${accountId}`);
  expect((open["orders"] as { marketId: number }[]).map(({ marketId }) => marketId)).toEqual([1, 101]);
  const missed = await readFeed(url, { ...orders, from: cursor }, 2);
  expect(missed.map(({ order }) => order.symbol as string).toSorted()).toEqual(["ONE-USD", "TWO-USD"]);
  expect(await readFeed(url, { channel: "book", symbols: ["TWO-USD"] }, 1)).toMatchObject([
    { marketId: 101, bids: [[expect.any(String), "0.01"]] },
  ]);
  expect(await readFeed(url, { channel: "balances", accountId }, 1)).toMatchObject([
    { balances: [{ held: "0.20" }] },
  ]);

  const chance = new Random(1);
  const sent: Promise<NodeAnswer>[] = [];
  let kills = 0;
  for (let transfer = 0; transfer < TRANSFERS; transfer++) {
    const fromPartition = 1 + chance.below(2);
    const places = { fromPartition, toPartition: 3 - fromPartition };
    const body = { accountId, assetId: USD, amount: 1 + chance.below(100), ...places };
    sent.push(command(url, "partitions/send-money", body));
    if (transfer % (TRANSFERS / KILLS) === 10) {
      await killLeader(gateway! + 10 * (1 + (kills++ % 2)));
    }
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  const answers = await Promise.all(sent);
  expect(new Set(answers.map(({ body }) => body["transferId"])).size).toBe(TRANSFERS);
  await until(isMoved, "all money has arrived");
  expect(kills).toBe(KILLS);
  const { body: balances } = await query(url, `accounts/balances?accountId=${accountId}`);
  return balances["balances"];
}

/** Returns the first messages of a subscription to the feed. */
async function readFeed(url: string, subscribe: object, count: number): Promise<Message[]> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const client = new TestClient(new WebSocket(`${url.replace("http", "ws")}/v1/ws`, { headers }));
  await once(client.webSocket, "open");
  expect(await client.ask({ id: 1, subscribe })).toMatchObject({ type: "subscribed" });
  const messages = [];
  while (messages.length < count) messages.push(await client.next());
  client.webSocket.terminate();
  return messages;
}

/** Kills the leader with kill -9, as the page of its cluster does, and restarts it. @param port of node 1's gateway */
async function killLeader(port: number): Promise<void> {
  const urls = [port, port + 1, port + 2].map((each) => `http://127.0.0.1:${each}`);
  const roleAt = async (url: string): Promise<unknown> => {
    const answer = await rawQuery(url, "cluster").catch(() => undefined);
    return answer?.body["role"];
  };
  let leader = -1;
  await until(async () => {
    const roles = await Promise.all(urls.map(roleAt));
    leader = roles.indexOf("leader");
    return leader >= 0 && !roles.includes(undefined);
  }, "all nodes are up, and one leads");
  const tell = (action: string): Promise<NodeAnswer> =>
    rawCommand(urls[(leader + 1) % 3]!, `cluster/nodes/${leader + 1}/${action}`, {});
  expect(await tell("kill")).toMatchObject({ status: 202 });
  await until(async () => (await roleAt(urls[leader]!)) === undefined, "it is gone");
  const isUp = async (): Promise<boolean> => {
    await tell("start"); // The command does nothing until the node's end is noticed, or if it already runs.
    await new Promise((resolve) => setTimeout(resolve, 200));
    return (await roleAt(urls[leader]!)) !== undefined;
  };
  await until(isUp, "it is back");
}
