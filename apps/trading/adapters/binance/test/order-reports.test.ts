import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { TestClient } from "../../../../../gateway/test/websocket-client.ts";
import { BinanceClient, formOf, type Json, sign } from "./binance-client.ts";
import { ALICE, BOB, type ExchangeInMemory, OPERATOR } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

let exchange: ExchangeInMemory;
let client: BinanceClient;
let owner: TestClient;
/** Messages of Alice's stream since the last test. */
let events: Json[] = [];
const nowMs = (): number => Math.floor(exchange.run.nowUs / 1_000);

beforeAll(async () => {
  exchange = await startBinanceInMemory(7);
  client = new BinanceClient(exchange.gateway, nowMs);
  const url = (await exchange.gateway.listen({ host: "127.0.0.1", port: 0 })).replace("http", "ws");
  const webSocket = new WebSocket(`${url}/ws-api/v3`);
  owner = new TestClient(webSocket);
  await new Promise((resolve) => webSocket.once("open", resolve));
  const values = { apiKey: ALICE.keyId, timestamp: nowMs() };
  const params = { ...values, signature: sign(ALICE, formOf(values)) };
  await owner.ask({ id: 1, method: "userDataStream.subscribe.signature", params });
  await send(BOB, "POST order", { ...limit("SELL", "65000"), quantity: "1" });
  await send(BOB, "POST order", { ...limit("BUY", "60000"), quantity: "1" });
  await send(BOB, "POST order", { side: "SELL", type: "MARKET", quantity: "0.01" });
});
afterEach(async () => {
  await send(ALICE, "DELETE openOrders");
  events = [];
});
afterAll(async () => {
  owner.webSocket.terminate();
  await exchange.gateway.close();
});

const limit = (side: string, price: string): Record<string, string> => ({
  type: "LIMIT",
  timeInForce: "GTC",
  side,
  price,
  quantity: "0.10",
});

async function send(key: typeof ALICE, request: string, terms: Record<string, string> = {}): Promise<Json> {
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 1_000_000 });
  return (await client.signed(key, request, { symbol: "BTCUSD", ...terms })).body;
}

async function until(isLast: (event: Json) => boolean): Promise<void> {
  while (!events.some(isLast)) events.push((await owner.next()).event);
}
const reportsOf = (orderId: number): Json[] => events.filter(({ i }) => i === orderId);

const OTO = {
  workingType: "LIMIT",
  workingSide: "BUY",
  workingPrice: "61000",
  workingQuantity: "0.10",
  workingTimeInForce: "GTC",
  pendingSide: "SELL",
  pendingQuantity: "0.10",
};

test("an order that waits for its price is reported once, with its type", async () => {
  const { orderId } = await send(ALICE, "POST order", {
    side: "BUY",
    type: "STOP_LOSS",
    quantity: "0.10",
    stopPrice: "66000",
  });
  await send(ALICE, "DELETE order", { orderId: String(orderId), newClientOrderId: "my-cancel" });
  await until(({ x }) => x === "CANCELED");
  const [placed, cancelled, ...others] = reportsOf(orderId);
  expect(others).toEqual([]);
  expect(placed).toMatchObject({ x: "NEW", X: "NEW", o: "STOP_LOSS", P: "66000.00", w: false });
  expect(placed).not.toHaveProperty("W");
  expect(cancelled).toMatchObject({ X: "CANCELED", c: "my-cancel", C: placed.c });
  expect(cancelled.I).toBeGreaterThan(placed.I);
});

test("an order by amount says what was to be spent, in its reports and later", async () => {
  const terms = { side: "BUY", type: "MARKET", quoteOrderQty: "7000" };
  const { orderId } = await send(ALICE, "POST order", terms);
  await until(({ x }) => x === "TRADE");
  for (const report of reportsOf(orderId)) expect(report.Q).toBe("7000.00");
  const found = (await send(ALICE, "GET allOrders")).find((order: Json) => order.orderId === orderId);
  expect(found).toMatchObject({ status: "FILLED", origQuoteOrderQty: "7000.00" });
});

test("an order behind another one is pending until that is filled, and its list is reported from first to last", async () => {
  const stop = { pendingType: "STOP_LOSS", pendingStopPrice: "59000" };
  const placed = await send(ALICE, "POST orderList/oto", { ...OTO, ...stop });
  const [working, pending] = placed.orderReports;
  expect([working.status, pending.status, pending.workingTime]).toEqual(["NEW", "PENDING_NEW", -1]);
  const ask = { orderId: String(pending.orderId) };
  expect((await send(ALICE, "GET order", ask)).status).toBe("PENDING_NEW");
  const open = await send(ALICE, "GET openOrders");
  expect(open.map(({ status }: Json) => status)).toEqual(["NEW", "PENDING_NEW"]);

  await send(BOB, "POST order", limit("SELL", "61000"));
  expect((await send(ALICE, "GET order", ask)).status).toBe("NEW");
  await send(ALICE, "DELETE order", ask);
  await until(({ e, L }) => e === "listStatus" && L === "ALL_DONE");
  expect(reportsOf(pending.orderId).map(({ X }) => X)).toEqual(["PENDING_NEW", "NEW", "CANCELED"]);
  const lists = events.filter(({ e }) => e === "listStatus");
  const list = { s: "BTCUSD", g: placed.orderListId, c: "OTO", C: placed.listClientOrderId, r: "NONE" };
  expect(lists).toMatchObject([
    { ...list, l: "EXEC_STARTED", L: "EXECUTING", O: [{ i: working.orderId }, { i: pending.orderId }] },
    { ...list, l: "ALL_DONE", L: "ALL_DONE" },
  ]);
});

test("of all orders that are cancelled, those of a list are one row", async () => {
  const single = await send(ALICE, "POST order", limit("BUY", "62000"));
  const pending = { pendingType: "LIMIT", pendingPrice: "70000", pendingTimeInForce: "GTC" };
  const { orderListId } = await send(ALICE, "POST orderList/oto", { ...OTO, ...pending });
  const [one, list, ...others] = await send(ALICE, "DELETE openOrders");
  expect(others).toEqual([]);
  expect(one).toMatchObject({ orderId: single.orderId, status: "CANCELED", orderListId: -1 });
  const report = { orderListId, status: "CANCELED" };
  expect(list).toMatchObject({ orderListId, contingencyType: "OTO", listOrderStatus: "ALL_DONE" });
  expect(list.orderReports).toMatchObject([report, report]);
});

test.each([
  ["EXPIRE_MAKER", "61000", { maker: ["EXPIRED_IN_MATCH", "0.10"], makerPreventedQuantity: "0.10" }],
  ["EXPIRE_TAKER", "61000", { taker: ["EXPIRED_IN_MATCH", "0.04"], takerPreventedQuantity: "0.04" }],
  [
    "DECREMENT",
    "61000",
    {
      maker: ["NEW", "0.04"],
      taker: ["EXPIRED_IN_MATCH", "0.04"],
      makerPreventedQuantity: "0.04",
      takerPreventedQuantity: "0.04",
    },
  ],
])(
  "a trade with oneself that %s prevents is reported, and found by its id",
  async (mode, price, expected) => {
    const { maker, taker, ...quantities } = expected as Json;
    const { orderId: makerOrderId } = await send(ALICE, "POST order", limit("BUY", price));
    const { orderId: takerOrderId } = await send(ALICE, "POST order", {
      ...limit("SELL", price),
      quantity: "0.04",
      selfTradePreventionMode: mode,
    });
    const wanted = [
      maker && [makerOrderId, takerOrderId, maker],
      taker && [takerOrderId, makerOrderId, taker],
    ];
    const ends = wanted.filter((each) => each !== undefined);
    await until(() => events.filter(({ x }) => x === "TRADE_PREVENTION").length === ends.length);
    const matches = (await send(ALICE, "GET myPreventedMatches", { orderId: makerOrderId })) as Json[];
    const common = { takerOrderId, makerOrderId, selfTradePreventionMode: mode, price: `${price}.00` };
    expect(matches).toEqual([
      {
        symbol: "BTCUSD",
        makerSymbol: "BTCUSD",
        preventedMatchId: expect.any(Number),
        tradeGroupId: -1,
        transactTime: expect.any(Number),
        ...common,
        ...quantities,
      },
    ]);
    const [{ preventedMatchId }] = matches as [Json];
    expect(await send(ALICE, "GET myPreventedMatches", { preventedMatchId })).toEqual(matches);
    for (const [orderId, otherId, [X, B]] of ends) {
      const report = reportsOf(orderId).find(({ x }) => x === "TRADE_PREVENTION");
      expect(report).toMatchObject({
        X,
        A: B,
        B,
        v: expect.any(Number),
        U: otherId,
        pl: "0.04",
        pL: `${price}.00`,
      });
      expect(reportsOf(orderId).map(({ x }) => x)).toEqual(["NEW", "TRADE_PREVENTION"]);
    }
  },
);

test("a busted trade leaves an open order's executed quantity, as in the answer to a query", async () => {
  const { orderId } = await send(ALICE, "POST order", limit("BUY", "64000"));
  await send(BOB, "POST order", { ...limit("SELL", "64000"), quantity: "0.04" });
  await until(({ i, x }) => i === orderId && x === "TRADE");
  const tradeId = String(reportsOf(orderId).at(-1).t);
  await exchange.gateway.app.cluster.send(OPERATOR, "exchange.bust-trade", { marketId: 1, tradeId });
  await until(({ i, x }) => i === orderId && x === "REPLACED");
  const { executedQty, cummulativeQuoteQty } = await send(ALICE, "GET order", { orderId });
  expect(reportsOf(orderId).at(-1)).toMatchObject({ z: executedQty, Z: cummulativeQuoteQty });
  expect(executedQty).toBe("0.00");
});
