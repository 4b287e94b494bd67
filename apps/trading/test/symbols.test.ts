import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { TestGateway } from "../../../gateway/test/test-gateway.ts";
import { connect, type Message, type TestClient } from "../../../gateway/test/websocket-client.ts";
import { Outcome } from "@lockstep/gateway/cluster-port";
import type {} from "@lockstep/gateway/metrics/metrics"; // app.metrics
import { Problem } from "@lockstep/gateway/problem";
import { MARKET_RULES } from "../testing/busy-market.ts";
import { type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "./exchange-in-memory.ts";
import { ReferenceData } from "../markets/reference-data.ts";

let exchange: ExchangeInMemory;
let client: TestClient;
const open = (): Promise<TestClient> => connect(exchange as unknown as TestGateway);

beforeEach(async () => {
  exchange = await startExchangeInMemory(5);
  await exchange.gateway.listen({ host: "127.0.0.1", port: 0 });
  client = await open();
});
afterEach(() => exchange.gateway.close());

const ORDER = { accountId: 2, market: "BTC-USD", side: "buy", price: "60000", quantity: "0.01" };
const place = (id: number): object => ({ id, command: "exchange.place-order", body: ORDER, forward: true });
const book = (key: string, more: object = {}): object => ({ channel: "exchange.book", key, ...more });
const operate = async (name: string, body: object): Promise<Message> =>
  (await exchange.gateway.app.cluster.send(OPERATOR, name, body)).body;

test.each([0, 10])(
  "subscribers by symbol and by id each see their own key, at an interval of %i ms",
  async (intervalMs) => {
    const readers = new Map([
      ["BTC-USD", await open()],
      ["btc/usd", await open()],
      ["1", await open()],
    ]);
    for (const [key, reader] of readers) {
      expect(await reader.ask({ id: 1, subscribe: book(key, { intervalMs }) })).toMatchObject({
        type: "subscribed",
        key,
      });
      expect(await reader.next()).toMatchObject({ type: "image", key, image: { marketId: 1 } });
    }
    await client.ask(place(1));
    const type = intervalMs === 0 ? "event" : "events";
    for (const [key, reader] of readers) expect(await reader.next()).toMatchObject({ type, key });
  },
);

test("an unsubscribe does not overtake its subscription by symbol", async () => {
  client.send([
    { id: 1, subscribe: book("BTC-USD") },
    { id: 2, unsubscribe: book("BTC-USD") },
  ]);
  const answers = (): unknown[] => client.received.flat().flatMap(({ id, type }) => (id ? [type] : []));
  await expect.poll(answers).toEqual(["subscribed", "unsubscribed"]);
});

test("a subscription to an unknown symbol is told the known ones", async () => {
  const { error } = await client.ask({ id: 1, subscribe: book("DOGE-USD") });
  expect(error).toMatchObject({ code: "UNKNOWN_MARKET", detail: expect.stringContaining("BTC-USD") });
});

test("a symbol is not called unknown while the history, which may know it, does not answer", async () => {
  const { cluster } = exchange.gateway.app;
  const query = cluster.query.bind(cluster);
  vi.spyOn(cluster, "query").mockImplementation((caller, name, ...rest) =>
    name === "exchange.former-markets"
      ? Promise.reject(new Problem("TIMED_OUT", "No answer."))
      : query(caller, name, ...rest),
  );
  const markets = new ReferenceData(cluster);
  await expect(markets.market("DOGE-USD")).rejects.toMatchObject({ code: "TIMED_OUT" });
  expect(await markets.market("BTC-USD")).toMatchObject({ marketId: 1 });
});

test("a book that resumes by symbol begins anew, because the symbol may have passed to another market", async () => {
  const { position } = await client.ask(place(1));
  await operate("exchange.delist-market", { marketId: 1 });
  await operate("exchange.create-market", {
    ...MARKET_RULES,
    symbol: "BTC-USD",
    baseAssetId: 2,
    quoteAssetId: 1,
    feeAccountId: 1,
  });
  await client.ask({ id: 2, subscribe: book("BTC-USD", { from: String(position) }) });
  expect([await client.next(), await client.next()]).toMatchObject([
    { type: "resync" },
    { type: "image", image: { marketId: 2, bids: [] } },
  ]);
});

test("trades that resume by symbol report the gap, though they have no snapshot", async () => {
  await client.ask({ id: 1, subscribe: { channel: "exchange.trades", key: "BTC-USD", from: "1" } });
  expect(await client.next()).toMatchObject({ type: "resync", key: "BTC-USD", place: expect.any(String) });
});

test("a new market takes the code of an asset that was just created, or retired and created again", async () => {
  const { assetId: retiredId } = await operate("accounts.create-asset", { code: "OIL", decimals: 0 });
  await client.ask(place(1)); // The gateway now has its lists.
  await operate("accounts.retire-asset", { assetId: retiredId });
  for (const code of ["OIL", "GAS"]) {
    const { assetId } = await operate("accounts.create-asset", { code, decimals: 0 });
    const body = { ...MARKET_RULES, symbol: code, baseAsset: code, quoteAsset: "USD", feeAccountId: 1 };
    await client.ask({ id: 2, command: "exchange.create-market", body });
    const { reply } = await client.ask({ id: 3, query: "exchange.market", body: { market: code } });
    expect(reply.baseAssetId).toBe(assetId);
  }
});

test("a cancel by a client id that has just passed to another order gets no decimals of the earlier one", async () => {
  const named = { accountId: 2, clientOrderId: "7" };
  const body = { ...ORDER, ...named, reusesClientOrderId: true };
  const cancel = { id: 3, command: "exchange.cancel-order", body: { ...named, decimals: true } };
  await client.ask({ ...place(1), body });
  expect((await client.ask(cancel)).reply).toMatchObject({ cancelled: "0.01" });
  client.send([{ ...place(2), body }, cancel]);
  await expect
    .poll(() => client.received.flat().find(({ id }) => id === 3)?.reply)
    .toEqual({ orderId: expect.any(String), cancelledLots: 1, executedLots: 0 });
});

test.each([
  ['"price":"60000","price":"6"', "MALFORMED_JSON"],
  ['"price":60000.5', "OUT_OF_RANGE"],
  ['"price":"60000","postOnly":"true"', "WRONG_TYPE"],
  ['"price":"60000","__proto__":1', "UNKNOWN_FIELD"],
])("an order by symbol with %s is refused as %s", async (members, code) => {
  const body = `{"accountId":2,"market":"BTC-USD","side":"buy","quantity":"0.01",${members}}`;
  client.send(`{"id":1,"command":"exchange.place-order","body":${body}}`);
  expect(await client.next()).toMatchObject({ error: { code } });
});

test("a follower confirms a symbol with the leader, once for all orders of a turn", async () => {
  const { cluster } = exchange;
  cluster.statusChanges = { role: "follower", leaderId: 2 };
  cluster.queries.length = 0;
  client.send([1, 2, 3, 4, 5].map(place));
  await expect.poll(() => client.received.flat().filter(({ type }) => type === "reply")).toHaveLength(5);
  expect(cluster.queries.filter(({ options }) => options.consistency === "linearizable")).toHaveLength(1);
});

test("an order whose symbol cannot be confirmed is told that nothing was applied", async () => {
  exchange.cluster.nextOutcomes = Array.from({ length: 9 }, () => ({ outcome: Outcome.NoLeader }));
  const { error } = await client.ask(place(1));
  expect(error).toMatchObject({ code: "NO_LEADER", detail: "Nothing was applied. Retry after a moment." });
});

test("cancel on disconnect also cancels an order that was still waiting for its symbol", async () => {
  const { cluster, gateway } = exchange;
  const watched = await client.ask({
    id: 1,
    command: "exchange.cancel-on-disconnect",
    body: { accountId: 2, isWanted: true },
  });
  expect(watched).toMatchObject({ type: "reply" });
  [cluster.isHeld, cluster.submits.length] = [true, 0];
  client.send(place(2));
  client.webSocket.close();
  await expect.poll(() => gateway.app.metrics.text()).toContain("lockstep_gateway_websocket_clients 0");
  cluster.release();
  const nameOf = ({ message }: { message: Uint8Array }): unknown =>
    gateway.app.cluster.catalog.commandAt(new DataView(message.buffer), 0)?.name;
  await expect.poll(() => cluster.submits.map(nameOf)).toEqual(["place-order", "connection-lost"]);
});
