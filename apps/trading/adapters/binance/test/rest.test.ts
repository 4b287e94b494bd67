import { ReferenceData } from "@lockstep/trading/markets/reference-data";
import { createGateway } from "@lockstep/gateway/gateway";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { DEVELOPMENT_KEY } from "../../../../../gateway/test/test-gateway.ts";
import { binancePlugin } from "../binance-plugin.ts";
import { type Answer, BinanceClient, formOf, type Json, sign } from "./binance-client.ts";
import { ALICE, BOB, type ExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

let exchange: ExchangeInMemory;
let client: BinanceClient;
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, () => Math.floor(exchange.run.nowUs / 1_000));
});
afterAll(() => exchange.gateway.close());

/** Advances the time, because a signature is accepted once. */
function wait(seconds = 1): void {
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + seconds * 1_000_000 });
}

async function order(
  key: typeof ALICE,
  side: string,
  quantity: string,
  price?: string,
  more = {},
): Promise<Answer> {
  wait();
  const limit = price === undefined ? { type: "MARKET" } : { type: "LIMIT", timeInForce: "GTC", price };
  return client.signed(key, "POST order", { symbol: "BTCUSD", side, quantity, ...limit, ...more });
}

test("a market is described with its rules, in the names of filters", async () => {
  const { body } = await client.get("exchangeInfo");
  expect(body.symbols).toMatchObject([
    {
      symbol: "BTCUSD",
      status: "TRADING",
      baseAsset: "BTC",
      quoteAsset: "USD",
      orderTypes: expect.arrayContaining(["LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS_LIMIT"]),
      filters: [
        { filterType: "PRICE_FILTER", tickSize: "1.00" },
        { filterType: "LOT_SIZE", minQty: "0.01", maxQty: "1000.00", stepSize: "0.01" },
        { filterType: "MARKET_LOT_SIZE" },
        { filterType: "NOTIONAL", minNotional: "10.00", applyMinToMarket: true },
        { filterType: "TRAILING_DELTA", minTrailingAboveDelta: 10 },
        { filterType: "MAX_NUM_ORDERS", maxNumOrders: 100 },
      ],
    },
  ]);
  const countOf = async (values: Json): Promise<number> =>
    (await client.get("exchangeInfo", values)).body.symbols.length;
  expect(await countOf({ symbols: '["BTCUSD"]' })).toBe(1);
  expect(await countOf({ symbolStatus: "TRADING", permissions: "SPOT" })).toBe(1);
  expect(await countOf({ symbolStatus: "HALT" })).toBe(0);
  expect(await countOf({ permissions: '["MARGIN"]' })).toBe(0);
});

test("an account has a bound of open orders in a market", async () => {
  const { body } = await client.signed(ALICE, "GET myFilters", { symbol: "BTCUSD" });
  expect(body.symbolFilters).toEqual([{ filterType: "MAX_NUM_ORDERS", maxNumOrders: 100 }]);
});

// @before exchange 9
test("in a log of the first version there are no order lists, and market orders of any size", async () => {
  const { gateway, run } = await startBinanceInMemory(1);
  const old = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const [symbol] = (await old.get("exchangeInfo")).body.symbols;
  expect(symbol).toMatchObject({ ocoAllowed: false, otoAllowed: false, allowTrailingStop: false });
  expect(symbol.filters).toContainEqual(
    expect.objectContaining({ filterType: "NOTIONAL", applyMinToMarket: false }),
  );
  const terms = { symbol: "BTCUSD", side: "BUY", type: "LIMIT", timeInForce: "GTC", quantity: 1, price: 100 };
  const placed = await old.signed(ALICE, "POST order", { ...terms, newClientOrderId: "42" });
  expect(placed.body).toMatchObject({ status: "NEW", clientOrderId: "42" });
  await gateway.close();
});

test("an order rests, is found, shrinks in its place, and is cancelled", async () => {
  const id = "x-TKT5PX2F:a/b_1.2";
  const placed = await order(ALICE, "BUY", "0.50", "64000", { newClientOrderId: id });
  expect(placed.status).toBe(200);
  const terms = { symbol: "BTCUSD", clientOrderId: id, price: "64000.00", side: "BUY", type: "LIMIT" };
  expect(placed.body).toMatchObject({ ...terms, origQty: "0.50", status: "NEW", fills: [] });
  expect(placed.headers["x-mbx-order-count-10s"]).toBeDefined();
  const all = (await client.signed(ALICE, "GET allOrders", { symbol: "BTCUSD" })).body;
  expect(all.find(({ orderId }: Json) => orderId === placed.body.orderId)).toMatchObject(terms);

  const { orderId } = placed.body;
  const read = { symbol: "BTCUSD", origClientOrderId: id };
  const both = { symbol: "BTCUSD", orderId, origClientOrderId: "another" };
  expect((await client.signed(ALICE, "DELETE order", both)).body.code).toBe(-2039);
  const found = (await client.signed(ALICE, "GET order", read)).body;
  expect(found).toMatchObject({ ...terms, orderId, isWorking: true, time: exchange.run.nowUs / 1_000 });
  expect((await client.signed(ALICE, "GET openOrders")).body).toEqual([found]);

  const amend = { symbol: "BTCUSD", orderId, newQty: "0.2" };
  const { amendedOrder } = (await client.signed(ALICE, "PUT order/amend/keepPriority", amend)).body;
  expect(amendedOrder).toMatchObject({ orderId, qty: "0.20", executedQty: "0.00", status: "NEW" });
  const again = await client.signed(ALICE, "PUT order/amend/keepPriority", { ...amend, newQty: "0.20" });
  expect(again.body).toMatchObject({ code: -2038, msg: expect.stringContaining("would change no state") });
  const changes = (await client.signed(ALICE, "GET order/amendments", { symbol: "BTCUSD", orderId })).body;
  expect(changes).toMatchObject([{ orderId, origQty: "0.50", newQty: "0.20", newClientOrderId: id }]);

  const cancelled = await client.signed(ALICE, "DELETE order", { symbol: "BTCUSD", orderId });
  expect(cancelled.body).toMatchObject({ ...terms, origClientOrderId: id, status: "CANCELED" });
  wait();
  const late = await client.signed(ALICE, "DELETE order", { symbol: "BTCUSD", orderId });
  expect(late.body).toEqual({ code: -2011, msg: "Unknown order sent." });
});

test("an order's own id comes back as it was sent, also from a node that did not take the order", async () => {
  const ids = ["x-TKT5PX2F0b1c4b6f8a2d4c6e8f0a1b", "42", "é"];
  for (const id of ids.slice(0, 2)) await order(ALICE, "BUY", "0.01", "60000", { newClientOrderId: id });
  expect((await order(ALICE, "BUY", "0.01", "60000", { newClientOrderId: ids[2] })).body.code).toBe(-1100);
  const other = await createGateway({
    ...exchange.options,
    plugins: [binancePlugin((behind) => new ReferenceData(behind))],
  });
  const elsewhere = new BinanceClient(other, () => Math.floor(exchange.run.nowUs / 1_000));
  const open = (await elsewhere.signed(ALICE, "GET openOrders")).body;
  expect(open.map(({ clientOrderId }: Json) => clientOrderId)).toEqual(ids.slice(0, 2));
  const found = await elsewhere.signed(ALICE, "GET order", { symbol: "BTCUSD", origClientOrderId: ids[0]! });
  expect(found.body.clientOrderId).toBe(ids[0]);
  await other.close();
  wait();
  await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
});

test("an order that trades at once is answered with each of its fills", async () => {
  await order(BOB, "SELL", "0.10", "65000");
  await order(BOB, "SELL", "0.20", "65010");
  const { body } = await order(ALICE, "BUY", "0.25");
  expect(body).toMatchObject({
    type: "MARKET",
    status: "FILLED",
    executedQty: "0.25",
    cummulativeQuoteQty: "16251.50",
    fills: [
      { price: "65000.00", qty: "0.10", commission: "3.25", commissionAsset: "USD", tradeId: 1 },
      { price: "65010.00", qty: "0.15", commission: "4.88", commissionAsset: "USD", tradeId: 2 },
    ],
  });
  const trades = (await client.signed(ALICE, "GET myTrades", { symbol: "BTCUSD" })).body;
  expect(trades.map(({ id, quoteQty, isBuyer, isMaker }: Json) => [id, quoteQty, isBuyer, isMaker])).toEqual([
    [1, "6500.00", true, false],
    [2, "9751.50", true, false],
  ]);
  const market = (await client.get("trades", { symbol: "BTCUSD" })).body;
  expect(market).toMatchObject([
    { id: 1, price: "65000.00", qty: "0.10", quoteQty: "6500.00", isBuyerMaker: false },
    { id: 2, price: "65010.00", qty: "0.15", quoteQty: "9751.50" },
  ]);
  expect((await client.get("aggTrades", { symbol: "BTCUSD", fromId: 2 })).body).toMatchObject([
    { a: 2, f: 2 },
  ]);
  const depth = (await client.get("depth", { symbol: "BTCUSD", limit: 5 })).body;
  expect(depth).toMatchObject({ bids: [], asks: [["65010.00", "0.05"]] });
  const ticker = (await client.get("ticker/24hr", { symbol: "BTCUSD" })).body;
  const day = { lastPrice: "65010.00", volume: "0.25", count: 2, firstId: 1, lastId: 2, askQty: "0.05" };
  expect(ticker).toMatchObject({ ...day, priceChange: "10.00" });
  expect((await client.signed(BOB, "DELETE openOrders", { symbol: "BTCUSD" })).body).toMatchObject([
    { status: "CANCELED", origQty: "0.20", executedQty: "0.15", price: "65010.00" },
  ]);
  const all = (await client.signed(BOB, "GET allOrders", { symbol: "BTCUSD" })).body;
  expect(all.map(({ status }: Json) => status)).toEqual(["FILLED", "CANCELED"]);
});

test("what an order takes at one price is one aggregate, whose id leads to the next one", async () => {
  const aggregates = async (values: Json): Promise<Json[]> =>
    (await client.get("aggTrades", { symbol: "BTCUSD", ...values })).body;
  const [before] = await aggregates({ limit: 1 });
  for (const price of ["65000", "65000", "65010"]) await order(BOB, "SELL", "0.10", price);
  await order(ALICE, "BUY", "0.25");
  await order(ALICE, "BUY", "0.05", "65010");
  const expected = [
    { f: before.l + 1, l: before.l + 2, a: before.l + 2, p: "65000.00", q: "0.20", m: false },
    { f: before.l + 3, l: before.l + 3, p: "65010.00", q: "0.05" },
    { f: before.l + 4, l: before.l + 4, p: "65010.00", q: "0.05" },
  ];
  expect(await aggregates({ limit: 3 })).toMatchObject(expected);
  expect(await aggregates({ fromId: before.a + 1, limit: 2 })).toMatchObject(expected.slice(0, 2));
  expect(await aggregates({ fromId: before.a + 2, limit: 1 })).toMatchObject(expected.slice(0, 1));
  expect(await aggregates({ fromId: before.a + 3 })).toMatchObject(expected.slice(1));
});

test("trades are read on from an id or a time, the oldest first", async () => {
  const ids = async (path: string, values: Json): Promise<number[]> => {
    const { body } = await client.signed(ALICE, `GET ${path}`, { symbol: "BTCUSD", ...values });
    return body.map(({ id }: Json) => id);
  };
  expect(await ids("trades", { fromId: 0, limit: 2 })).toEqual([1, 2]);
  expect(await ids("historicalTrades", { fromId: 2, limit: 2 })).toEqual([2, 3]);
  expect(await ids("trades", { startTime: 0, limit: 1 })).toEqual([1]);
  expect(await ids("trades", { startTime: exchange.run.nowUs / 1_000 + 1 })).toEqual([]);
  const [last, ...own] = [...(await ids("myTrades", {}))].reverse();
  expect(await ids("myTrades", { fromId: 0 })).toEqual([...own.toReversed(), last]);
  expect(await ids("myTrades", { fromId: last! + 1 })).toEqual([]);
});

test("an order tells when it traded last, and one that is closed what it was", async () => {
  const read = async (orderId: number): Promise<Json> =>
    (await client.signed(ALICE, "GET order", { symbol: "BTCUSD", orderId })).body;
  const { orderId } = (await order(ALICE, "BUY", "0.20", "64000", { newClientOrderId: "patient" })).body;
  const time = exchange.run.nowUs / 1_000;
  await order(BOB, "SELL", "0.10", "64000");
  const updateTime = exchange.run.nowUs / 1_000;
  expect(await read(orderId)).toMatchObject({ status: "PARTIALLY_FILLED", time, updateTime });
  expect((await client.signed(ALICE, "GET openOrders")).body).toMatchObject([{ orderId, updateTime }]);

  const stop = { type: "STOP_LOSS_LIMIT", stopPrice: "61000", newClientOrderId: "stop" };
  const maker = { type: "LIMIT_MAKER", timeInForce: undefined, newClientOrderId: "maker" };
  const stopId = (await order(ALICE, "SELL", "0.10", "60000", stop)).body.orderId;
  const makerId = (await order(ALICE, "SELL", "0.10", "70000", maker)).body.orderId;
  wait(5);
  await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
  const closed = { status: "CANCELED", updateTime: exchange.run.nowUs / 1_000 };
  const expected = [
    { orderId, ...closed, type: "LIMIT", executedQty: "0.10" },
    { orderId: stopId, ...closed, type: "STOP_LOSS_LIMIT", stopPrice: "61000.00", clientOrderId: "stop" },
    { orderId: makerId, ...closed, type: "LIMIT_MAKER" },
  ];
  expect(await Promise.all([orderId, stopId, makerId].map(read))).toMatchObject(expected);
  const all = (await client.signed(ALICE, "GET allOrders", { symbol: "BTCUSD", limit: 3 })).body;
  expect(all).toMatchObject(expected);
});

test("all orders are read page by page, by time or from an order on", async () => {
  const page = async (values: Json): Promise<Json[]> =>
    (await client.signed(ALICE, "GET allOrders", { symbol: "BTCUSD", limit: 2, ...values })).body;
  const all = (await page({ limit: 1_000 })).map(({ orderId }) => orderId);
  expect(all.length).toBeGreaterThan(6);
  const read = async (first: Json, next: (last: Json) => Json): Promise<number[]> => {
    const ids: number[] = [];
    const isGoingOn = (rows: Json[]): boolean => rows.length > 0 && ids.length < 2 * all.length;
    for (let rows = await page(first); isGoingOn(rows); rows = await page(next(rows.at(-1)))) {
      ids.push(...rows.map(({ orderId }) => orderId));
    }
    return ids;
  };
  expect(await read({ startTime: 0 }, ({ time }) => ({ startTime: time + 1 }))).toEqual(all);
  expect(await read({ orderId: 0 }, ({ orderId }) => ({ orderId: orderId + 1 }))).toEqual(all);
  expect(await read({ startTime: 0 }, ({ time }) => ({ startTime: (time + 1) * 1_000 }))).toEqual(all);
  expect((await page({ orderId: 1 })).map(({ orderId }) => orderId)).toEqual(all.slice(0, 2));
  expect((await page({ orderId: all.at(-3) })).map(({ orderId }) => orderId)).toEqual(all.slice(-3, -1));
});

test("an id names one open order, and is free again when that is closed", async () => {
  const grid = { symbol: "BTCUSD", origClientOrderId: "grid-1" };
  const place = async (price = "60000"): Promise<Json> =>
    (await order(ALICE, "BUY", "0.01", price, { newClientOrderId: "grid-1" })).body;
  const first = await place();
  for (const price of ["60000", "60001"]) {
    expect(await place(price)).toEqual({ code: -2010, msg: "Duplicate order sent." });
  }
  for (const price of ["60000", "60001"]) {
    await client.signed(ALICE, "DELETE order", grid);
    const { orderId, status } = await place(price);
    expect([orderId === first.orderId, status]).toEqual([false, "NEW"]);
    expect((await client.signed(ALICE, "GET order", grid)).body).toMatchObject({ orderId, status });
  }
  await client.signed(ALICE, "DELETE order", grid);
  expect((await client.signed(ALICE, "GET order", grid)).body).toMatchObject({
    price: "60001.00",
    status: "CANCELED",
  });
});

test("an order is replaced by another one", async () => {
  const { orderId } = (await order(ALICE, "BUY", "0.10", "60000")).body;
  wait();
  const next = { symbol: "BTCUSD", side: "BUY", type: "LIMIT", timeInForce: "GTC", quantity: "0.10" };
  const replace = { ...next, price: "60001", cancelReplaceMode: "STOP_ON_FAILURE", cancelOrderId: orderId };
  const { body } = await client.signed(ALICE, "POST order/cancelReplace", replace);
  expect(body).toMatchObject({
    cancelResult: "SUCCESS",
    newOrderResult: "SUCCESS",
    cancelResponse: { orderId, status: "CANCELED" },
    newOrderResponse: { price: "60001.00", status: "NEW" },
  });
  wait();
  const failed = await client.signed(ALICE, "POST order/cancelReplace", replace);
  expect(failed.body).toMatchObject({
    code: -2022,
    data: { cancelResult: "FAILURE", newOrderResult: "NOT_ATTEMPTED", cancelResponse: { code: -2011 } },
  });
  await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
});

test("a stop waits for its price, an iceberg shows a part, and money can be spent instead of a quantity", async () => {
  await order(BOB, "SELL", "0.50", "65000", { icebergQty: "0.10" });
  expect((await client.get("depth", { symbol: "BTCUSD" })).body.asks).toEqual([["65000.00", "0.10"]]);
  const spent = { symbol: "BTCUSD", side: "BUY", type: "MARKET", quoteOrderQty: "1500" };
  const bought = (await client.signed(ALICE, "POST order", spent)).body;
  expect(bought).toMatchObject({ status: "FILLED", origQty: "0.02", origQuoteOrderQty: "1500.00" });

  wait();
  const terms = { symbol: "BTCUSD", side: "SELL", type: "STOP_LOSS_LIMIT", timeInForce: "GTC" };
  const stop = { ...terms, quantity: "0.10", price: "63000", stopPrice: "64000", newOrderRespType: "RESULT" };
  const placed = (await client.signed(ALICE, "POST order", stop)).body;
  expect(placed).toMatchObject({ stopPrice: "64000.00", workingTime: -1 });
  const { orderId } = placed;
  const [waiting] = (await client.signed(ALICE, "GET openOrders")).body;
  const expected = {
    orderId,
    type: "STOP_LOSS_LIMIT",
    status: "NEW",
    stopPrice: "64000.00",
    isWorking: false,
  };
  expect(waiting).toMatchObject(expected);
  wait();
  const late = await client.signed(ALICE, "POST order", { ...stop, stopPrice: "66000" });
  expect(late.body).toEqual({ code: -2010, msg: "Stop price would trigger immediately." });
  for (const key of [ALICE, BOB]) await client.signed(key, "DELETE openOrders", { symbol: "BTCUSD" });
});

test("what could not be filled at once has expired, and the answer says why", async () => {
  for (const [timeInForce, expiryReason] of [
    ["IOC", "UNFILLED_IOC_QUANTITY_EXPIRED"],
    ["FOK", "UNFILLED_FOK_ORDER_EXPIRED"],
  ] as const) {
    const { body } = await order(ALICE, "BUY", "0.10", "60000", { timeInForce });
    expect(body).toMatchObject({ status: "EXPIRED", expiryReason, executedQty: "0.00", fills: [] });
  }
});

test("an account has all assets, free and locked", async () => {
  await order(ALICE, "SELL", "1.00", "99000");
  const { body } = await client.signed(ALICE, "GET account");
  expect(body).toMatchObject({ canTrade: true, accountType: "SPOT", uid: 2, makerCommission: 2 });
  expect(body.balances).toMatchObject([
    { asset: "USD" },
    { asset: "BTC", free: "9.67000000", locked: "1.00000000" },
  ]);
  await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
});

describe("what is refused has the code and the message that clients know:", () => {
  test.each([
    [{ price: "65000.5" }, -1013, /^Filter failure: PRICE_FILTER: .*65000.00 or 65001.00/],
    [{ quantity: "0.001" }, -1013, /^Filter failure: LOT_SIZE/],
    [{ quantity: "0.01", price: "1" }, -1013, /^Filter failure: NOTIONAL$/],
    [{ price: "65,000" }, -1100, /^Illegal characters found in parameter 'price'/],
    [{ quantity: "900" }, -2010, /^Account has insufficient balance for requested action\.$/],
    [{ symbol: "DOGEUSD" }, -1121, /^Invalid symbol\.$/],
    [{ side: "HOLD" }, -1117, /^Invalid side\.$/],
    [{ type: "PEGGED" }, -1116, /^Invalid orderType\.$/],
    [{ timeInForce: "DAY" }, -1115, /^Invalid timeInForce\.$/],
    [{ stopPrice: "1" }, -1106, /^Parameter 'stopPrice' sent when not required\.$/],
    [{ strategyId: "1" }, -1104, /Not read: strategyId\.$/],
    [{ price: "65000.0010" }, -1111, /^Parameter 'price' has too much precision\.$/],
    [{ quantity: "0.010000001" }, -1111, /^Parameter 'quantity' has too much precision\.$/],
    [{ selfTradePreventionMode: "TRANSFER" }, -1013, /does not allow the specified self-trade prevention/],
    [{ type: "MARKET", price: undefined }, -1106, /^Parameter 'timeInForce' sent when not required\.$/],
    [{ type: "STOP_LOSS" }, -1102, /^Param 'stopPrice' or 'trailingDelta' must be sent/],
    [{ newClientOrderId: "no space" }, -1100, /^Illegal characters found in parameter 'newClientOrderId'/],
  ])("%j", async (change, code, message) => {
    const { status, body } = await order(ALICE, "BUY", "0.10", "65000", change);
    expect([status, body.code]).toEqual([400, code]);
    expect(body.msg).toMatch(message);
  });

  test("a market order without a quantity", async () => {
    wait();
    const terms = { symbol: "BTCUSD", side: "BUY", type: "MARKET" };
    const { body } = await client.signed(ALICE, "POST order", terms);
    const msg = "Param 'quantity' or 'quoteOrderQty' must be sent, but both were empty/null!";
    expect(body).toEqual({ code: -1102, msg });
  });

  test.each([
    ["ticker/price", { symbols: '["BTCUSD","btcusd"]' }, -1151],
    ["ticker/price", { symbol: "BTCUSD", symbols: '["BTCUSD"]' }, -1128],
    ["ticker/price", { symbolStatus: "OPEN" }, -1122],
    ["depth", { symbol: "BTCUSD", symbolStatus: "HALT" }, -1220],
    ["ticker/24hr", { type: "HUGE" }, -1139],
    ["referencePrice", { symbol: "BTCUSD" }, -2043],
  ])("%s %j", async (path, values, code) => {
    expect((await client.get(path, values)).body.code).toBe(code);
  });

  test("an order that would take, and may only make", async () => {
    await order(BOB, "SELL", "0.10", "65000");
    const maker = { symbol: "BTCUSD", side: "BUY", type: "LIMIT_MAKER", quantity: "0.1", price: "65000" };
    const { body } = await client.signed(ALICE, "POST order", maker);
    expect(body).toEqual({ code: -2010, msg: "Order would immediately match and take." });
    await client.signed(BOB, "DELETE openOrders", { symbol: "BTCUSD" });
  });

  test("an unknown address", async () => {
    expect(await client.get("margin")).toMatchObject({ status: 404, body: { code: -1020 } });
  });
});

describe("signatures", () => {
  const ask = (text: string, signature: string, keyId = ALICE.keyId): Promise<Answer> =>
    client.send("GET", `account?${text}&signature=${signature}`, keyId);

  test("cover the query string and the body as they were sent, one behind the other", async () => {
    wait();
    const query = "symbol=BTCUSD&side=BUY";
    const body = `type=MARKET&quantity=0.01&timestamp=${exchange.run.nowUs / 1_000}`;
    const signature = sign(ALICE, query + body);
    const url = `order/test?${query}`;
    expect(await client.send("POST", url, ALICE.keyId, `${body}&signature=${signature}`)).toMatchObject({
      status: 200,
      body: {},
    });
  });

  test("of another secret, from another time, or of an unknown key are refused", async () => {
    const text = formOf({ timestamp: exchange.run.nowUs / 1_000 });
    expect((await ask(text, sign(BOB, text))).body.code).toBe(-1022);
    const old = formOf({ timestamp: exchange.run.nowUs / 1_000 - 6_000 });
    expect((await ask(old, sign(ALICE, old))).body.code).toBe(-1021);
    const early = formOf({ timestamp: exchange.run.nowUs / 1_000 + 6_000 });
    expect((await ask(early, sign(ALICE, early))).body.msg).toContain("ahead of the server's time");
    const fine = formOf({ timestamp: exchange.run.nowUs });
    expect((await ask(fine, sign(ALICE, fine))).status).toBe(200);
    const patient = `${old}&recvWindow=10000`;
    expect((await ask(patient, sign(ALICE, patient))).status).toBe(200);
    expect(await ask(text, sign(ALICE, text), "mallory")).toMatchObject({
      status: 401,
      body: { code: -2015 },
    });
    expect((await client.get("account")).body.code).toBe(-2014);
  });

  test("of an order are accepted once", async () => {
    wait();
    const values = {
      symbol: "BTCUSD",
      side: "BUY",
      type: "LIMIT",
      timeInForce: "GTC",
      quantity: 1,
      price: 9,
    };
    const send = (): Promise<Answer> => client.signed(ALICE, "POST order", { ...values, price: 60_000 });
    expect((await send()).status).toBe(200);
    expect((await send()).body).toMatchObject({
      code: -1022,
      msg: expect.stringContaining("already received"),
    });
    await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
  });

  test("are not needed with a development key", async () => {
    expect((await client.send("GET", "account", DEVELOPMENT_KEY)).body).toMatchObject({ uid: 1 });
  });
});

describe("orders that are bound to each other", () => {
  const openIds = async (key: typeof ALICE): Promise<number[]> =>
    (await client.signed(key, "GET openOrders")).body.map(({ orderId }: Json) => orderId);
  const list = async (path: string, terms: Json): Promise<Answer> => {
    wait();
    return client.signed(ALICE, path, { symbol: "BTCUSD", ...terms });
  };
  const alternatives = {
    aboveType: "LIMIT_MAKER",
    abovePrice: "68000",
    belowType: "STOP_LOSS",
    belowStopPrice: "61000",
  };

  test("one cancels the other when it trades, and both go when the list is cancelled", async () => {
    const terms = { side: "SELL", quantity: "0.10", ...alternatives };
    const { body } = await list("POST orderList/oco", { ...terms, belowClientOrderId: "stop-1" });
    expect(body).toMatchObject({
      contingencyType: "OCO",
      listOrderStatus: "EXECUTING",
      orderReports: [
        { type: "LIMIT_MAKER", price: "68000.00", origQty: "0.10", status: "NEW" },
        { type: "STOP_LOSS", clientOrderId: "stop-1", status: "NEW" },
      ],
    });
    const ids = body.orders.map(({ orderId }: Json) => orderId);
    expect(new Set(await openIds(ALICE))).toEqual(new Set(ids));
    await order(BOB, "BUY", "0.10", "68000");
    expect(await openIds(ALICE)).toEqual([]);

    const second = (await list("POST orderList/oco", terms)).body;
    const cancelled = await list("DELETE orderList", { orderListId: second.orderListId });
    expect(cancelled.body.orderReports).toMatchObject([{ status: "CANCELED" }, { status: "CANCELED" }]);
    expect(await openIds(ALICE)).toEqual([]);
  });

  test("they are listed, and name their list, also on a node that did not take them", async () => {
    const other = await createGateway({
      ...exchange.options,
      plugins: [binancePlugin((behind) => new ReferenceData(behind))],
    });
    const elsewhere = new BinanceClient(other, () => Math.floor(exchange.run.nowUs / 1_000));
    const read = async (request: string, values: Json = {}): Promise<Json> =>
      (await elsewhere.signed(ALICE, request, values)).body;
    const terms = { side: "SELL", quantity: "0.10", ...alternatives };
    const placed = (await list("POST orderList/oco", { ...terms, listClientOrderId: "my-list" })).body;
    const { orderListId, orders } = placed;
    const refused = await list("POST orderList/oco", { ...terms, belowStopPrice: "99000" });
    expect(refused.body.code).toBe(-2010);

    const expected = { orderListId, orders, symbol: "BTCUSD", listClientOrderId: "my-list" };
    const open = { ...expected, contingencyType: "OCO", listOrderStatus: "EXECUTING" };
    expect(placed).toMatchObject({ ...open, transactionTime: exchange.run.nowUs / 1_000 - 1_000 });
    expect(await read("GET openOrderList")).toEqual([expect.objectContaining(open)]);
    expect(await read("GET orderList", { origClientOrderId: "my-list" })).toMatchObject(open);
    expect(await read("GET openOrders")).toMatchObject([{ orderListId }, { orderListId }]);

    await order(BOB, "BUY", "0.10", "68000");
    expect(await read("GET openOrderList")).toEqual([]);
    const done = { ...expected, listOrderStatus: "ALL_DONE" };
    expect(await read("GET orderList", { orderListId })).toMatchObject(done);
    expect((await read("GET allOrderList", { fromId: orderListId })).at(0)).toMatchObject(done);
    expect(await read("GET orderList", { orderListId: 1 })).toMatchObject({ code: -2013 });
    await other.close();
  });

  test.each([
    [{ side: "BUY" }, -1165],
    [{ aboveType: "STOP_LOSS", aboveStopPrice: "68000", abovePrice: undefined }, -1197],
    [{ belowType: "LIMIT_MAKER", belowPrice: "61000", belowStopPrice: undefined }, -1168],
    [{ aboveType: "LIMIT", aboveTimeInForce: "GTC" }, -1158],
  ])("two that cannot be alternatives are refused: %j", async (change, code) => {
    const terms = { side: "SELL", quantity: "0.10", ...alternatives, ...change };
    expect((await list("POST orderList/oco", terms)).body.code).toBe(code);
  });

  test("the older form of the two", async () => {
    const terms = { side: "SELL", quantity: "0.10", price: "69000", stopPrice: "61000" };
    const { body } = await list("POST order/oco", {
      ...terms,
      stopLimitPrice: "60000",
      stopLimitTimeInForce: "GTC",
    });
    expect(body.orderReports).toMatchObject([
      { type: "LIMIT_MAKER", price: "69000.00" },
      { type: "STOP_LOSS_LIMIT", price: "60000.00" },
    ]);
    await list("DELETE orderList", { orderListId: body.orderListId });
  });

  test("none is left when the other one is refused", async () => {
    const terms = { side: "SELL", quantity: "0.10", ...alternatives, belowStopPrice: "99000" };
    const { body } = await list("POST orderList/oco", terms);
    expect(body).toEqual({ code: -2010, msg: "Stop price would trigger immediately." });
    expect(await openIds(ALICE)).toEqual([]);
  });

  test("two alternatives wait until an order is filled", async () => {
    const working = {
      workingType: "LIMIT",
      workingTimeInForce: "GTC",
      workingSide: "BUY",
      workingPrice: "64000",
      workingQuantity: "0.10",
    };
    const pending = Object.entries(alternatives).map(([name, value]) => [
      `pending${name.charAt(0).toUpperCase()}${name.slice(1)}`,
      value,
    ]);
    const { body } = await list("POST orderList/otoco", {
      ...working,
      pendingSide: "SELL",
      pendingQuantity: "0.10",
      ...Object.fromEntries(pending),
    });
    expect(body.orderReports).toMatchObject([{ side: "BUY" }, { side: "SELL" }, { side: "SELL" }]);
    expect((await client.get("depth", { symbol: "BTCUSD" })).body.asks).toEqual([]);
    await order(BOB, "SELL", "0.10", "64000");
    expect((await client.get("depth", { symbol: "BTCUSD" })).body.asks).toEqual([["68000.00", "0.10"]]);
    await client.signed(ALICE, "DELETE openOrders", { symbol: "BTCUSD" });
  });

  test("a stop follows the last price at a distance in hundredths of a percent", async () => {
    const terms = { side: "SELL", type: "STOP_LOSS", quantity: "0.10" };
    const { body } = await list("POST order", { ...terms, trailingDelta: "100" });
    expect(body).toMatchObject({ orderId: expect.any(Number) });
    await order(BOB, "BUY", "0.01", "63300");
    await order(ALICE, "SELL", "0.01", "63300"); // 1.1 percent below the last price, 64,000.
    expect(await openIds(ALICE)).toEqual([]);
    expect((await list("POST order", { ...terms, trailingDelta: "5" })).body.msg).toContain("TRAILING_DELTA");
  });
});
