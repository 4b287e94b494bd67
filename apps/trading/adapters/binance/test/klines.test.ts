import { afterAll, beforeAll, expect, test } from "vitest";
import { BinanceClient, type Json } from "./binance-client.ts";
import { ALICE, BOB, type ExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

const MINUTE_MS = 60_000;
const START_MS = Date.UTC(2026, 0, 1, 12);

let exchange: ExchangeInMemory;
let client: BinanceClient;
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, () => Math.floor(exchange.run.nowUs / 1_000));
  for (const [minute, price, takerSide] of [
    [0, "100", "BUY"],
    [1, "130", "BUY"],
    [4, "90", "BUY"],
    [65, "110", "SELL"],
  ] as const) {
    exchange.run.play({ kind: "time", toUs: (START_MS + minute * MINUTE_MS + 1_000) * 1_000 });
    const terms = { symbol: "BTCUSD", type: "LIMIT", timeInForce: "GTC", quantity: "1", price };
    const makerSide = takerSide === "BUY" ? "SELL" : "BUY";
    await client.signed(BOB, "POST order", { ...terms, side: makerSide });
    const taken = await client.signed(ALICE, "POST order", { ...terms, side: takerSide });
    expect(taken.body.status).toBe("FILLED");
  }
});
afterAll(() => exchange.gateway.close());

/** Reads klines, each as its minute, its prices and its trades. */
async function klines(values: Readonly<Record<string, string | number>>): Promise<(string | number)[][]> {
  const { body } = await client.get("klines", { symbol: "BTCUSD", ...values });
  return body.map(([beginMs, open, high, low, close, , , , count]: Json) => [
    (beginMs - START_MS) / MINUTE_MS,
    ...[open, high, low, close].map(Number),
    count,
  ]);
}

test("a kline tells what takers bought of its volume", async () => {
  const { body } = await client.get("klines", { symbol: "BTCUSD", interval: "1h", limit: 2 });
  expect(body.map((kline: Json) => [kline[5], kline[9], kline[10]])).toEqual([
    ["3.00", "3.00", "320.00"],
    ["1.00", "0.00", "0.00"],
  ]);
});

test("a kline without trades is flat, at the price before it", async () => {
  expect(await klines({ interval: "1m", startTime: START_MS, limit: 6 })).toEqual([
    [0, 100, 100, 100, 100, 1],
    [1, 130, 130, 130, 130, 1],
    [2, 130, 130, 130, 130, 0],
    [3, 130, 130, 130, 130, 0],
    [4, 90, 90, 90, 90, 1],
    [5, 90, 90, 90, 90, 0],
  ]);
});

test("intervals that the history has not are put together", async () => {
  expect(await klines({ interval: "3m", startTime: START_MS, limit: 2 })).toEqual([
    [0, 100, 130, 100, 130, 2],
    [3, 90, 90, 90, 90, 1],
  ]);
  expect(await klines({ interval: "2h", limit: 1 })).toEqual([[0, 100, 130, 90, 110, 4]]);
});

test("they begin with the first trade, however early they are asked for, and end with the present", async () => {
  const [first, ...others] = await klines({ interval: "1h", startTime: 0 });
  expect([first, others]).toEqual([[0, 100, 130, 90, 90, 3], [[60, 110, 110, 110, 110, 1]]]);
  expect(await klines({ interval: "1m", limit: 2 })).toEqual([
    [64, 90, 90, 90, 90, 0],
    [65, 110, 110, 110, 110, 1],
  ]);
  expect(await klines({ interval: "1h", endTime: START_MS - 1 })).toEqual([]);
});

test("a page of seconds is full, also the one with the first trade", async () => {
  const begins = (await klines({ interval: "1s", startTime: 0, limit: 3 })).map(([minute]) => minute);
  expect(begins).toEqual([1, 2, 3].map((second) => second / 60));
});

test("a ticker tells of the last hours, or of the day", async () => {
  const read = async (path: string, values = {}): Promise<Json> =>
    (await client.get(path, { symbol: "BTCUSD", ...values })).body;
  const hour = { openPrice: "110.00", volume: "1.00", count: 1, firstId: 4, lastId: 4 };
  expect(await read("ticker", { windowSize: "1h" })).toMatchObject(hour);
  const two = { openPrice: "100.00", lastPrice: "110.00", priceChange: "10.00", firstId: 1, lastId: 4 };
  expect(await read("ticker", { windowSize: "2h" })).toMatchObject(two);
  const day = { openPrice: "100.00", lowPrice: "90.00", count: 4, openTime: START_MS - 12 * 60 * MINUTE_MS };
  expect(await read("ticker/tradingDay", { type: "MINI" })).toMatchObject(day);
  expect((await read("ticker", { windowSize: "24h" })).code).toBe(-1100);
});

test("days begin by another clock when asked to", async () => {
  const ofDay = async (timeZone: string): Promise<unknown> =>
    (await klines({ interval: "1d", timeZone, limit: 1 }))[0]![0];
  expect(await ofDay("0")).toBe(-12 * 60);
  expect(await ofDay("+02:00")).toBe(-14 * 60);
  expect((await client.get("klines", { symbol: "BTCUSD", interval: "7m" })).body.code).toBe(-1120);
});
