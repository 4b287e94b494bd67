import { createGateway } from "@lockstep/gateway/gateway";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { TestClient } from "../../../../../gateway/test/websocket-client.ts";
import { type ApiKey, BinanceClient, formOf, type Json, sign } from "./binance-client.ts";
import { ALICE, BOB, type ExchangeInMemory, OPERATOR } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

let exchange: ExchangeInMemory;
let client: BinanceClient;
let url: string;
const open: TestClient[] = [];
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, nowMs);
  url = (await exchange.gateway.listen({ host: "127.0.0.1", port: 0 })).replace("http", "ws");
});
afterEach(() => {
  for (const { webSocket } of open.splice(0)) webSocket.terminate();
});
afterAll(() => exchange.gateway.close());

const nowMs = (): number => Math.floor(exchange.run.nowUs / 1_000);
const wait = (ms = 1_000): unknown =>
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + ms * 1_000 });

async function connect(path: string, address = url): Promise<TestClient> {
  const webSocket = new WebSocket(address + path);
  const connected = new TestClient(webSocket);
  open.push(connected);
  await new Promise<void>((resolve, reject) => {
    webSocket.once("open", () => resolve());
    webSocket.once("error", reject);
  });
  return connected;
}

async function order(key: ApiKey, side: string, quantity: string, price: string): Promise<Json> {
  wait();
  const terms = { symbol: "BTCUSD", type: "LIMIT", timeInForce: "GTC", side, quantity, price };
  return (await client.signed(key, "POST order", terms)).body;
}

test("changes of the book follow an image of it without a gap", async () => {
  const reader = await connect("/stream/ws/0");
  const params = ["btcusd@depth@100ms"];
  expect(await reader.ask({ method: "SUBSCRIBE", params, id: 1 })).toEqual({ result: null, id: 1 });
  const { lastUpdateId } = (await client.get("depth", { symbol: "BTCUSD" })).body;
  await order(ALICE, "BUY", "0.10", "60000");
  await order(ALICE, "BUY", "0.20", "60000");
  const book = new Map<string, string>();
  for (let last = lastUpdateId; book.get("60000.00") !== "0.30";) {
    const { e, s, U, u, b } = await reader.next();
    expect([e, s, U]).toEqual(["depthUpdate", "BTCUSD", last + 1]);
    for (const [price, quantity] of b) book.set(price, quantity);
    last = u;
  }
  await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
  expect(await reader.next()).toMatchObject({ b: [["60000.00", "0.00"]], a: [] });
  reader.send({ method: "UNSUBSCRIBE", params, id: 2 });
  expect(await reader.next()).toEqual({ result: null, id: 2 });
  expect(await reader.ask({ method: "LIST_SUBSCRIPTIONS", id: 3 })).toEqual({ result: [], id: 3 });
});

test("trades, tickers and klines come by the names in the address", async () => {
  const [trades, all] = await Promise.all([
    connect("/ws/btcusd@trade"),
    connect("/stream?streams=btcusd@weather/btcusd@kline_1m/btcusd@miniTicker/btcusd@bookTicker"),
  ]);
  expect(await all.next()).toMatchObject({ error: { msg: expect.stringContaining("btcusd@weather") } });
  // Requests wait until the address's streams are open.
  all.send({ method: "GET_PROPERTY", id: 1 });
  while ((await all.next()).id !== 1);
  await order(BOB, "SELL", "0.10", "65000");
  await order(ALICE, "BUY", "0.10", "65000");
  expect(await trades.next()).toMatchObject({
    e: "trade",
    s: "BTCUSD",
    t: 1,
    p: "65000.00",
    q: "0.10",
    m: false,
  });
  const told = new Map<string, Json>();
  const isWhole = (): boolean =>
    told.get("btcusd@kline_1m")?.k.n === 1 && told.get("btcusd@miniTicker")?.v === "0.10" && told.size === 3;
  while (!isWhole()) {
    const { stream, data } = await all.next();
    told.set(stream, data);
  }
  const { k } = told.get("btcusd@kline_1m");
  expect(k).toMatchObject({ i: "1m", o: "65000.00", c: "65000.00", v: "0.10", f: 1, L: 1, x: false });
  expect(told.get("btcusd@bookTicker")).toMatchObject({ s: "BTCUSD", B: "0.00" });
});

test.each([
  ["btcusd@depth5@100ms", { bids: expect.any(Array) }],
  ["btcusd@ticker", { e: "24hrTicker", O: expect.any(Number), C: expect.any(Number) }],
  ["btcusd@miniTicker", { e: "24hrMiniTicker" }],
  ["btcusd@ticker_1h", { e: "1hTicker" }],
  ["btcusd@kline_1m", { e: "kline" }],
  ["btcusd@avgPrice", { e: "avgPrice" }],
  ["btcusd@bookTicker", { s: "BTCUSD", u: expect.any(Number) }],
  ["!ticker@arr", [{ s: "BTCUSD", e: "24hrTicker" }]],
  ["!miniTicker@arr", [{ s: "BTCUSD" }]],
  ["!ticker_4h@arr", [{ e: "4hTicker" }]],
])("each reader of %s gets the state, though nothing changes", async (name, state) => {
  for (let reader = 0; reader < 2; reader++) {
    expect(await (await connect(`/ws/${name}`)).next()).toMatchObject(state);
  }
});

test("the state of a market comes once a second, though nothing changes", async () => {
  const reader = await connect("/ws/btcusd@depth5@100ms");
  const first = await reader.next();
  expect(await reader.next()).toEqual(first);
});

test("times in another unit are refused before they can be misread", async () => {
  await expect(connect("/ws/btcusd@trade?timeUnit=MICROSECOND")).rejects.toThrow("400");
});

test("what an order takes at one price comes as one aggregate", async () => {
  const aggregates = await connect("/ws/btcusd@aggTrade");
  await aggregates.ask({ method: "GET_PROPERTY", id: 1 });
  for (const price of ["65000", "65000", "65010"]) await order(BOB, "SELL", "0.10", price);
  await order(ALICE, "BUY", "0.30", "65010");
  const first = await aggregates.next();
  expect(first).toMatchObject({ e: "aggTrade", p: "65000.00", q: "0.20", m: false });
  expect(first.l).toBe(first.f + 1);
  expect(await aggregates.next()).toMatchObject({ p: "65010.00", q: "0.10", f: first.l + 1 });
});

test("a node that goes down says so before, and one that has too many requests when to come again", async () => {
  const other = await createGateway({ ...exchange.options, limits: { requestsPerSecondMax: 1 } });
  const address = await other.listen({ host: "127.0.0.1", port: 0 });
  const [raw, combined, api] = await Promise.all(
    ["/ws/btcusd@trade", "/stream?streams=btcusd@trade", "/ws-api/v3"].map((path) =>
      connect(path, address.replace("http", "ws")),
    ),
  );
  const answers = await Promise.all(Array.from({ length: 20 }, () => other.app.inject("/api/v3/ping")));
  const refused = answers.find(({ statusCode }) => statusCode === 429)!; // A second may end in between.
  expect(refused.json()).toMatchObject({ code: -1003 });
  expect(refused.headers["retry-after"]).toBe("1");
  const closed = other.close();
  expect(await raw!.next()).toMatchObject({ e: "serverShutdown" });
  expect(await combined!.next()).toMatchObject({ stream: "!serverShutdown", data: { e: "serverShutdown" } });
  expect(await api!.next()).toMatchObject({ event: { e: "serverShutdown" } });
  await closed;
});

test("what is no stream is refused by its name", async () => {
  const reader = await connect("/ws");
  const wrong = await reader.ask({ method: "SUBSCRIBE", params: ["btcusd@weather"], id: 4 });
  expect(wrong).toEqual({ id: 4, error: { code: 2, msg: expect.stringContaining("btcusd@weather") } });
  reader.send("{");
  expect(await reader.next()).toMatchObject({ error: { code: 3 } });
});

/** Signs the parameters in the order of their names. */
function signedParams(key: ApiKey, values: Readonly<Record<string, string | number>> = {}): object {
  const all = Object.entries({ ...values, apiKey: key.keyId, timestamp: nowMs() }).sort(([a], [b]) =>
    a < b ? -1 : 1,
  );
  const params = Object.fromEntries(all);
  return { ...params, signature: sign(key, formOf(params)) };
}

test("an account's owner is told what becomes of its orders and its money", async () => {
  const owner = await connect("/ws-api/v3");
  wait();
  const subscribe = { id: "a", method: "userDataStream.subscribe.signature", params: signedParams(ALICE) };
  expect(await owner.ask(subscribe)).toMatchObject({ id: "a", status: 200, result: { subscriptionId: 0 } });

  await order(BOB, "SELL", "0.10", "65000");
  const { orderId } = await order(ALICE, "BUY", "0.20", "65000");
  const events: Json[] = [];
  const hasMoney = ({ e }: Json): boolean => e === "outboundAccountPosition";
  while (events.filter(({ e }) => e === "executionReport").length < 2 || !events.some(hasMoney)) {
    const { subscriptionId, event } = await owner.next();
    expect(subscriptionId).toBe(0);
    events.push(event);
  }
  const reports = events.filter(({ e }) => e === "executionReport");
  const common = { s: "BTCUSD", i: orderId, S: "BUY", o: "LIMIT", q: "0.20", p: "65000.00" };
  expect(reports).toMatchObject([
    { ...common, x: "NEW", X: "NEW", z: "0.00" },
    {
      ...common,
      x: "TRADE",
      X: "PARTIALLY_FILLED",
      l: "0.10",
      L: "65000.00",
      z: "0.10",
      Z: "6500.00",
      n: "3.25",
      m: false,
    },
  ]);
  expect(events.find(hasMoney).B.map(({ a }: Json) => a)).toEqual(["USD", "BTC"]);

  wait();
  const params = signedParams(ALICE, { symbol: "BTCUSD", orderId });
  owner.send({ id: 2, method: "order.cancel", params });
  const answers = [await owner.next(), await owner.next()];
  expect(answers.find(({ id }) => id === 2)).toMatchObject({ status: 200, result: { status: "CANCELED" } });
  expect(answers.find(({ event }) => event !== undefined).event).toMatchObject({ ...common, x: "CANCELED" });

  wait();
  const ended = { id: 3, method: "userDataStream.unsubscribe", params: { subscriptionId: 0 } };
  const isEnd = ({ event }: Json): boolean => event?.e === "eventStreamTerminated";
  owner.send(ended);
  while (!isEnd(await owner.next()));
  expect(await owner.next()).toMatchObject({ id: 3, status: 200 });
});

test("requests by WebSocket are answered as by HTTP, with or without a session", async () => {
  const trader = await connect("/ws-api/v3");
  expect(await trader.ask({ id: 1, method: "v3/ping" })).toEqual({
    id: 1,
    status: 200,
    result: {},
    rateLimits: [expect.objectContaining({ rateLimitType: "REQUEST_WEIGHT", count: expect.any(Number) })],
  });
  const bare = await trader.ask({ id: 1, method: "ping", params: { returnRateLimits: false } });
  expect(bare).toEqual({ id: 1, status: 200, result: {} });
  const quiet = await connect("/ws-api/v3?returnRateLimits=false");
  expect(await quiet.ask({ id: 1, method: "ping" })).toEqual({ id: 1, status: 200, result: {} });
  const unsigned = await trader.ask({ id: 2, method: "account.status" });
  expect(unsigned).toMatchObject({ id: 2, status: 401, error: { code: -2014 } });
  wait();
  const logon = { id: 3, method: "session.logon", params: signedParams(ALICE) };
  expect(await trader.ask(logon)).toMatchObject({ status: 200, result: { apiKey: "alice" } });
  expect(await trader.ask({ id: 4, method: "account.status" })).toMatchObject({ result: { uid: 2 } });
  const terms = {
    symbol: "BTCUSD",
    side: "BUY",
    type: "LIMIT",
    timeInForce: "GTC",
    quantity: "0.1",
    price: "7",
  };
  const refused = await trader.ask({ id: 5, method: "order.place", params: terms });
  expect(refused).toMatchObject({
    id: 5,
    status: 400,
    error: { code: -1013, msg: "Filter failure: NOTIONAL" },
  });
  await trader.ask({ id: 6, method: "userDataStream.subscribe" });
  trader.send({ id: 7, method: "session.logout" });
  expect(await trader.next()).toMatchObject({ event: { e: "eventStreamTerminated" } });
  expect(await trader.next()).toMatchObject({ id: 7, result: { apiKey: null, userDataStream: false } });
});

test("after a logon, an order is still rejected when it is late or has an unsupported parameter", async () => {
  const trader = await connect("/ws-api/v3");
  wait();
  await trader.ask({ id: 1, method: "session.logon", params: signedParams(ALICE) });
  const terms = { symbol: "BTCUSD", side: "BUY", type: "MARKET", quantity: "0.1" };
  const codeFor = async (more: object): Promise<number | undefined> =>
    (await trader.ask({ id: 2, method: "order.test", params: { ...terms, ...more } })).error?.code;
  expect(await codeFor({ timestamp: nowMs() - 200 })).toBe(undefined);
  expect(await codeFor({ timestamp: nowMs() - 200, recvWindow: 100 })).toBe(-1021);
  expect(await codeFor({ recvWindow: 100 })).toBe(-1102);
  expect(await codeFor({ pegPriceType: "PRIMARY_PEG" })).toBe(-1104);
});

test("a stream follows its symbol to the market that is listed next, in that market's units", async () => {
  const { cluster } = exchange.gateway.app;
  const reader = await connect("/ws");
  await reader.ask({ method: "SUBSCRIBE", params: ["btcusd@trade"], id: 1 });
  await cluster.send(OPERATOR, "exchange.delist-market", { marketId: 1 });
  await cluster.send(OPERATOR, "exchange.create-market", {
    symbol: "BTC-USD",
    baseAssetId: 2,
    quoteAssetId: 1,
    feeAccountId: 1,
    lotSize: 1_000_000,
    tickSize: 5,
    minimumQuantityLots: 1,
    maximumQuantityLots: 100,
    minimumNotional: 0,
    maximumNotional: 1e10,
    openOrdersMax: 100,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    makerFeePpm: 0,
    takerFeePpm: 0,
  });
  await expect.poll(async () => (await order(BOB, "SELL", "0.10", "505")).status).toBe("NEW");
  await order(ALICE, "BUY", "0.10", "505");
  expect(await reader.next()).toMatchObject({ e: "trade", s: "BTCUSD", t: 1, p: "505.00" });
});
