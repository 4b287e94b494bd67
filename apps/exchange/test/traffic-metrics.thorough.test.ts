import { readFileSync } from "node:fs";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { Tag } from "@lockstep/fix/dictionary/fields";
import type {} from "@lockstep/fix/fix-options"; // fixPort
import { Catalog } from "@lockstep/gateway/catalog";
import { RequestKind, SUBPROTOCOL } from "@lockstep/gateway/websocket/binary-frame";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { command, query, rawCommand, request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  DEVELOPMENT_KEY,
  openWebSocket,
  startNodeInProcess,
} from "../../framework/host/test/node-in-process.ts";
import { FixClient } from "../../trading/adapters/fix/test/fix-client.ts";
import { order as fixOrder } from "../../trading/adapters/fix/test/fix-exchange.ts";
import { order } from "../../trading/test/demo-order.ts";
import { application } from "../application.ts";

const PLACED = 'lockstep_commands_total{command="exchange.place-order"}';
const REJECTED = 'lockstep_rejections_total{command="exchange.place-order",code="POST_ONLY_WOULD_TRADE"}';
const ORDERS = "lockstep_exchange_orders_total";
const TRADES = "lockstep_exchange_trades_total";

const data = makeDirectory();
let node: ApplicationNode;
let fixPort: number;

beforeAll(async () => {
  [fixPort] = await freePorts(1);
  node = await startNodeInProcess(application, { data, fixPort });
});
afterAll(() => node.stop());

async function counts(): Promise<Map<string, number>> {
  const text = await (await fetch(`${node.url}/metrics`)).text();
  const samples = text.matchAll(
    /^(lockstep_(?:commands|rejections|exchange|ticketing)\w*_total\S*) (\d+)$/gm,
  );
  return new Map(samples.map(([, series, count]) => [series, Number(count)]));
}

/** Returns the growth of these series. */
async function growth(series: readonly string[], act: () => Promise<unknown>): Promise<number[]> {
  const before = await counts();
  await act();
  const after = await counts();
  return series.map((each) => (after.get(each) ?? 0) - (before.get(each) ?? 0));
}

/** Each sends a post-only order to buy 0.01 BTC at a price in dollars, and waits for the answer. */
const interfaces: Record<string, (price: number) => Promise<unknown>> = {
  HTTP: (price) => rawCommand(node.url, "exchange/place-order", postOnly(price)),
  async "a JSON WebSocket"(price) {
    const client = await openWebSocket(node);
    await client.ask({ id: 1, command: "exchange.place-order", body: postOnly(price) });
    client.webSocket.terminate();
  },
  async "a binary WebSocket"(price) {
    const client = await openWebSocket(node, [SUBPROTOCOL]);
    const entry = new Catalog(application.protocols).request("command", "exchange.place-order");
    const message = entry.encode(postOnly(price));
    const item = Buffer.alloc(16 + Math.ceil(message.length / 8) * 8);
    item.writeUInt32LE(16 + message.length, 0);
    item.writeUInt8(RequestKind.Command, 4);
    item.set(message, 16);
    client.webSocket.send(item);
    await client.next();
    client.webSocket.terminate();
  },
  async FIX(price) {
    const client = new FixClient(fixPort, `AT${price}`);
    client.logOn([[Tag.Username, DEVELOPMENT_KEY]]);
    await client.expect("A");
    const terms = {
      [Tag.Account]: "1",
      [Tag.OrderQty]: "0.01",
      [Tag.Price]: `${price}`,
      [Tag.ExecInst]: "6",
    };
    client.send("D", fixOrder(`fix-${price}`, terms));
    let report = await client.expect("8");
    while (report.get(Tag.ClOrdID) !== `fix-${price}`) report = await client.expect("8");
    client.cut();
  },
  "the Binance API"(price) {
    const terms = `symbol=BTCUSD&side=BUY&type=LIMIT_MAKER&quantity=0.01&price=${price}`;
    const url = `${node.url}/api/v3/order?${terms}&timestamp=${Date.now()}&signature=any`;
    return request(url, { method: "POST", headers: { "x-mbx-apikey": DEVELOPMENT_KEY } });
  },
};

const postOnly = (priceTicks: number): object => order({ postOnly: true, priceTicks, quantityLots: 100 });

test.each(Object.entries(interfaces))("orders and rejections through %s are counted", async (_, place) => {
  const series = [PLACED, REJECTED, ORDERS, TRADES];
  expect(await growth(series, () => place(64_000))).toEqual([1, 0, 1, 0]);
  expect(await growth(series, () => place(66_000))).toEqual([1, 1, 0, 0]);
});

test("a trade is counted once, although it has two sides", async () => {
  const buy = (): Promise<unknown> => command(node.url, "exchange/place-order", order({}));
  expect(await growth([ORDERS, TRADES], buy)).toEqual([1, 1]);
});

test("tickets are counted one by one", async () => {
  const series = ["issued", "refunded"].map((kind) => `lockstep_ticketing_${kind}_tickets_total`);
  const send = async (name: string, body: object) =>
    (await command(node.url, `ticketing/${name}`, body)).body;
  const { holdId } = await send("hold-best-available", { showId: 1, accountId: 1, seatCount: 3 });
  expect(await growth(series, () => send("buy-hold", { holdId }))).toEqual([3, 0]);
  const { body } = await query(node.url, "ticketing/tickets?accountId=1");
  const ticketId = Math.min(...(body["tickets"] as { ticketId: number }[]).map((each) => each.ticketId));
  expect(await growth(series, () => send("refund-tickets", { ticketId, ticketCount: 2 }))).toEqual([0, 2]);
});

test("the dashboard shows each of these metrics", async () => {
  const names = new Set((await counts()).keys().map((series) => series.split("{")[0]));
  expect(names.size).toBe(6);
  const dashboard = readFileSync("docs/deploy/dashboard.json", "utf8");
  expect([...names].filter((name) => !dashboard.includes(`rate(${name}{`))).toEqual([]);
});

test("after a restart, the replayed log is no traffic", async () => {
  await node.stop();
  node = await startNodeInProcess(application, { data, fixPort });
  await query(node.url, "exchange/markets");
  const after = await counts();
  expect([PLACED, ORDERS, TRADES].map((series) => after.get(series))).toEqual([0, 0, 0]);
  expect(after.has(REJECTED)).toBe(false);
});
