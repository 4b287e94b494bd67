import { afterAll, beforeAll, expect, test } from "vitest";
import { BinanceClient, type Json } from "./binance-client.ts";
import { ALICE, BOB, type ExchangeInMemory, OPERATOR } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

let exchange: ExchangeInMemory;
let client: BinanceClient;
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, () => Math.floor(exchange.run.nowUs / 1_000));
});
afterAll(() => exchange.gateway.close());

const wait = (seconds = 1): unknown =>
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + seconds * 1_000_000 });
const operate = (name: string, body: object): Promise<unknown> =>
  exchange.gateway.app.cluster.send(OPERATOR, name, body);
const read = async (path: string, more = {}): Promise<Json> =>
  (await client.get(path, { symbol: "BTCUSD", ...more })).body;

async function order(key: typeof ALICE, side: string, price: string, request = "POST order", more = {}) {
  wait();
  const terms = { symbol: "BTCUSD", type: "LIMIT", timeInForce: "GTC", quantity: "0.10", side, price };
  return client.signed(key, request, { ...terms, ...more });
}

test("a trade that was taken back is in no answer", async () => {
  await order(BOB, "SELL", "65000");
  const bought = (await order(ALICE, "BUY", "65000")).body;
  await order(BOB, "SELL", "70000");
  const named = { newClientOrderId: "busted" };
  const busted = (await order(ALICE, "BUY", "70000", "POST order", named)).body;
  await operate("exchange.bust-trade", { marketId: 1, tradeId: busted.fills[0].tradeId });
  wait();
  const mine = (await client.signed(ALICE, "GET myTrades", { symbol: "BTCUSD" })).body;
  expect(mine.map(({ orderId }: Json) => orderId)).toEqual([bought.orderId]);
  expect((await read("trades")).map(({ price }: Json) => price)).toEqual(["65000.00"]);
  expect(await read("aggTrades")).toMatchObject([{ p: "65000.00", f: 1, l: 1 }]);
  expect((await read("klines", { interval: "1d" })).at(-1)).toMatchObject({ 2: "65000.00", 5: "0.10" });
  const day = { lastPrice: "65000.00", highPrice: "65000.00", count: 1, firstId: 1, lastId: 1 };
  expect(await read("ticker/24hr")).toMatchObject(day);
  expect(await read("ticker/price")).toMatchObject({ price: "65000.00" });
  const known = { symbol: "BTCUSD", orderId: busted.orderId };
  const taken = { executedQty: "0.00", cummulativeQuoteQty: "0.00" };
  expect((await client.signed(ALICE, "GET order", known)).body).toMatchObject(taken);
  const all = (await client.signed(ALICE, "GET allOrders", { symbol: "BTCUSD" })).body;
  expect(all).toMatchObject([{ executedQty: "0.10" }, taken]);
});

test("an order that comes too soon says when the next one may come, and the one to be replaced stays", async () => {
  expect((await read("exchangeInfo")).rateLimits).not.toContainEqual(
    expect.objectContaining({ rateLimitType: "ORDERS" }),
  );
  await operate("exchange.change-market", { marketId: 1, unfilledOrdersMax: 2 });
  const limits = { rateLimitType: "ORDERS", interval: "SECOND", intervalNum: 10, limit: 2 };
  await expect.poll(async () => (await read("exchangeInfo")).rateLimits).toContainEqual(limits);
  wait(10 - ((exchange.run.nowUs / 1_000_000) % 10)); // A new counting window begins.
  const [first] = [await order(ALICE, "BUY", "100"), await order(ALICE, "BUY", "101")];
  const third = await order(ALICE, "BUY", "102");
  expect([third.status, third.body.code]).toEqual([429, -1015]);
  const seconds = Number(third.headers["retry-after"]);
  expect(seconds).toBeGreaterThan(1);
  expect(seconds).toBeLessThanOrEqual(10);

  const replace = { cancelReplaceMode: "STOP_ON_FAILURE", cancelOrderId: first!.body.orderId };
  const kept = await order(ALICE, "BUY", "103", "POST order/cancelReplace", replace);
  expect([kept.status, kept.body.code]).toEqual([429, -1015]);
  const only = { ...replace, orderRateLimitExceededMode: "CANCEL_ONLY" };
  const cancelled = await order(ALICE, "BUY", "103", "POST order/cancelReplace", only);
  expect(cancelled.body).toMatchObject({
    code: -2021,
    data: { cancelResult: "SUCCESS", newOrderResponse: { code: -1015 } },
  });
  wait(seconds);
  expect((await order(ALICE, "BUY", "102")).status).toBe(200);
});

test("the past of a market that is gone can be asked for", async () => {
  const signed = async (path: string): Promise<Json> => {
    wait();
    return (await client.signed(ALICE, `GET ${path}`, { symbol: "BTCUSD" })).body;
  };
  const before = [await signed("myTrades"), await read("trades"), await read("klines", { interval: "1d" })];
  await operate("exchange.delist-market", { marketId: 1 });
  await expect.poll(async () => (await read("depth")).code).toBe(-1121);
  const after = [await signed("myTrades"), await read("trades"), await read("klines", { interval: "1d" })];
  expect(after).toEqual(before);
  expect((await signed("allOrders"))[0]).toMatchObject({ price: "65000.00", executedQty: "0.10" });
  expect((await client.get("trades", { symbol: "NEVER" })).body.code).toBe(-1121);
});

test("a symbol that is listed again with other ticks names the new market at once, with its position limit", async () => {
  expect((await client.get("exchangeInfo", {})).status).toBe(200);
  await expect.poll(async () => (await client.get("exchangeInfo", {})).body.symbols).toEqual([]);
  expect((await order(ALICE, "BUY", "100")).body.code).toBe(-1121);
  const units = { baseAssetId: 2, quoteAssetId: 1, lotSize: 1_000_000, tickSize: 5 };
  const bounds = {
    minimumQuantityLots: 1,
    maximumQuantityLots: 1_000,
    minimumNotional: 0,
    maximumNotional: 1e9,
  };
  const others = {
    referencePriceTicks: 0,
    priceBandPpm: 0,
    openOrdersMax: 9,
    makerFeePpm: 0,
    takerFeePpm: 0,
  };
  const market = {
    symbol: "BTC-USD",
    feeAccountId: 1,
    maximumPositionLots: 1e9,
    ...units,
    ...bounds,
    ...others,
  };
  await operate("exchange.create-market", market);
  const { orderId } = (await order(ALICE, "BUY", "100")).body;
  const placed = await client.signed(ALICE, "GET order", { symbol: "BTCUSD", orderId });
  expect(placed.body).toMatchObject({ symbol: "BTCUSD", price: "100.00", origQty: "0.10" });
  const [{ filters }] = (await read("exchangeInfo")).symbols;
  expect(filters).toContainEqual(expect.objectContaining({ filterType: "PRICE_FILTER", tickSize: "5.00" }));
  expect(filters).toContainEqual({ filterType: "MAX_POSITION", maxPosition: "10000000.00" });
});
