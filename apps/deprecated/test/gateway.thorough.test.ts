import { Exchange } from "@lockstep/binance/exchange";
import { tickerStream } from "@lockstep/binance/streams/ticker-streams";
import { Tag } from "@lockstep/fix/dictionary/fields";
import { reportedOrder } from "@lockstep/fix/orders/reported-order";
import type { GatewayCluster, GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import { application } from "@lockstep/trading/application";
import { ReferenceData } from "@lockstep/trading/markets/reference-data";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { ALICE, startExchangeInMemory } from "../../trading/test/exchange-in-memory.ts";
import { readEvent } from "../binance/account-events.ts";
import { DepthStream } from "../binance/depth-stream.ts";
import {
  allTickersStream,
  miniTickerBody,
  tickerBody,
  windowTickerStream,
} from "../binance/ticker-streams.ts";
import { UsageHeaders } from "../binance/usage-headers.ts";
import { GatewayClient, GatewayError } from "../cli/gateway-client.ts";
import { loadMarkets, marketNamed } from "../cli/markets.ts";
import { checked, isAlive } from "../cli/requests.ts";
import { DecimalForms } from "../exchange/decimal-forms.ts";
import { known } from "../exchange/reference-data.ts";
import { orderFields } from "../fix/orders.ts";

let cluster!: GatewayCluster;
const plugin: GatewayPlugin = async (app) => {
  const usage = new UsageHeaders();
  cluster = app.cluster;
  app.get("/usage", { config: { access: "public" } }, (_, reply) => {
    usage.addRequest("alice", reply);
    usage.addOrder("alice", reply);
    return {};
  });
};
const { gateway } = await startExchangeInMemory(2, [plugin]);
vi.setSystemTime(gateway.app.authenticator.nowMs); // The client signs with the time.
afterAll(() => {
  vi.useRealTimers();
  return gateway.close();
});
const origin = await gateway.listen({ host: "127.0.0.1", port: 0 });
const credentials = { key: ALICE.keyId, secret: ALICE.secret };
const client = new GatewayClient(() => Promise.resolve({ origins: [origin], credentials }));
const markets = await loadMarkets(client);
const market = marketNamed(markets, "btc/usd");
const order = { accountId: 2, marketId: 1, side: "buy", priceTicks: 60000, quantityLots: 2 } as const;
const placeOrder = cluster.catalog.requests.find(({ name }) => name === "place-order")!;

test("GatewayClient signs commands, and throws a rejection as a GatewayError", async () => {
  expect(await isAlive(origin)).toBe(true);
  expect((await client.command("exchange/place-order", order)).body).toMatchObject({ status: "open" });
  const rejected = client.command("exchange/place-order", { ...order, marketId: 9 });
  await expect(rejected).rejects.toThrow(GatewayError);
  await expect(rejected).rejects.toMatchObject({ code: "UNKNOWN_MARKET" });
});

test("the streams send depth and tickers", async () => {
  const exchange = new Exchange(cluster, new ReferenceData(cluster), Date.now);
  const kinds = new Set<string>();
  const send = (data: object): void => void kinds.add(([data].flat()[0] as { e: string }).e);
  const options = { exchange, symbol: "BTCUSD", market, send };
  const streams = [
    new DepthStream(options, 10),
    tickerStream(options, tickerBody),
    allTickersStream(exchange, send, miniTickerBody),
    windowTickerStream("1h")!(options),
  ];
  onTestFinished(() => [...streams, exchange.accountEvents].forEach((each) => each.close()));
  await client.command("exchange/place-order", order);
  await expect
    .poll(() => kinds)
    .toEqual(new Set(["depthUpdate", "24hrTicker", "24hrMiniTicker", "1hTicker"]));
});

test("readEvent parses an event", () => {
  expect(readEvent({ content: '"event":"a","body":{}' } as DecodedEvent)).toEqual({ event: "a", body: {} });
});

test("UsageHeaders counts requests and orders", async () => {
  expect((await gateway.app.inject("/usage")).headers).toMatchObject({
    "x-mbx-used-weight-1m": "1",
    "x-mbx-order-count-1d": "1",
  });
});

test("DecimalForms and known read symbols and decimals", async () => {
  const forms = new DecimalForms(cluster);
  const written = { accountId: 2, market: "BTC-USD", side: "buy", price: "60000", quantity: "0.02" };
  expect([forms.areIn(placeOrder, written), forms.areIn(placeOrder, order)]).toEqual([true, false]);
  expect((await forms.translate(placeOrder, written, ANONYMOUS)).fields).toMatchObject(order);
  expect(known("market", "BTC-USD", markets)).toBe(market);
  expect(() => known("asset", "XYZ", markets)).toThrow("XYZ");
});

test("checked refuses a wrong field for an application without other forms", () => {
  const { units: _, ...plain } = application;
  expect(() => checked(plain, placeOrder, { ...order, side: "up" })).toThrow("side");
  expect(() => checked(application, placeOrder, { market: "BTC-USD" })).not.toThrow();
});

test("orderFields describes an order in FIX", () => {
  const fields = new Map(orderFields(reportedOrder({ ...order, orderId: "7" }, market, "mine")));
  expect([Tag.OrderID, Tag.ClOrdID, Tag.LeavesQty, Tag.Price].map((tag) => fields.get(tag))).toEqual([
    "7",
    "mine",
    "0.02",
    market.price(60000),
  ]);
});
