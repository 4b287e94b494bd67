import { Connection, type OpenLink } from "@lockstep/gateway/client/requests/connection";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { DEVELOPMENT_KEY } from "../../../../gateway/test/test-gateway.ts";
import { FeedBook, LockstepClient, OrderBook, OwnAccount } from "../../client/index.ts";
import { type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";

const symbols = ["BTC-USD"];
const [ALICE, BOB] = [2, 3];
const LINKS = ["a local link", "a WebSocket"] as const;

let exchange: ExchangeInMemory;

beforeEach(async () => void (exchange = await startExchangeInMemory(7)));
afterEach(() => exchange.gateway.close());

const send = (path: string, fields: object): Promise<unknown> =>
  exchange.gateway.app.cluster.send(OPERATOR, path, fields);

const place = (accountId: number, side: string, priceTicks: number, quantityLots = 1): Promise<unknown> =>
  send("exchange.place-order", { accountId, marketId: 1, side, priceTicks, quantityLots });

async function trade(priceTicks: number): Promise<void> {
  await place(BOB, "sell", priceTicks);
  await place(ALICE, "buy", priceTicks);
}

interface Reader {
  readonly client: LockstepClient;
  /** Ends the connection, and lets the next one open after the action. */
  readonly away: (action: () => Promise<unknown>) => Promise<void>;
}

/** @param rewrite changes the client's requests */
async function connect(way: string = LINKS[0], rewrite = (text: string) => text): Promise<Reader> {
  const { gateway } = exchange;
  const isLocal = way === LINKS[0];
  const urls = isLocal ? "http://local" : await gateway.listen({ host: "127.0.0.1", port: 0 });
  let link: Awaited<ReturnType<OpenLink>>;
  let absence: Promise<unknown> | undefined;
  const openLink: OpenLink = async (...terms) => {
    await absence;
    link = await (isLocal ? gateway.app.openLocalLink : Connection.open)(...terms);
    const sendText = link.sendText.bind(link);
    link.sendText = (text, ...rest) => sendText(rewrite(text), ...rest);
    return link;
  };
  const client = new LockstepClient({ urls, key: DEVELOPMENT_KEY, openLink });
  onTestFinished(() => client.close());
  await client.ping();
  return {
    client,
    async away(action) {
      absence = Promise.resolve().then(action);
      link.close("the test drops it");
      await absence;
    },
  };
}

test.each(LINKS)("over %s, trades and order events arrive once across a reconnect", async (way) => {
  const { client, away } = await connect(way);
  const [trades, orders]: string[][] = [[], []];
  client.feed(
    { channel: "trades", symbols: ["btc/usd"] },
    { onSnapshot: ({ symbol }) => trades.push(symbol), onUpdate: ({ price }) => trades.push(price) },
  );
  client.feed(
    { channel: "orders", accountId: ALICE },
    { onSnapshot: () => orders.push("snapshot"), onUpdate: ({ order }) => orders.push(order.status!) },
  );
  await expect.poll(() => [trades, orders]).toEqual([["BTC-USD"], ["snapshot"]]);
  await trade(60_000);
  await expect.poll(() => trades).toHaveLength(2);
  await away(() => trade(60_001));
  await trade(60_002);
  await expect.poll(() => trades).toEqual(["BTC-USD", "60000.00", "60001.00", "60002.00"]);
  await expect.poll(() => orders.join()).toBe("snapshot,open,filled,open,filled,open,filled");
});

test("a book is shared by equal requests, gets a snapshot after a reconnect, and reports its delisting", async () => {
  const { client, away } = await connect();
  const [first, second]: unknown[][] = [[], []];
  const request = { channel: "book", symbols, depth: 5 } as const;
  const closed = client.feed(request, { onSnapshot: ({ bids }) => first.push(bids) });
  await expect.poll(() => first).toEqual([[]]);
  client.feed(request, {
    onSnapshot: ({ bids }) => second.push(bids),
    onDelisted: ({ symbol }) => second.push(symbol),
  });
  closed.close();
  await expect.poll(() => second).toEqual([[]]);
  await away(() => place(ALICE, "buy", 60_000));
  await expect.poll(() => second).toEqual([[], [["60000.00", "0.01"]]]);
  await send("exchange.halt-market", { marketId: 1 });
  await send("exchange.cancel-market-orders", { marketId: 1 });
  await send("exchange.delist-market", { marketId: 1 });
  await expect.poll(() => second.at(-1)).toBe("BTC-USD");
  expect(first).toHaveLength(1);
});

test("an unknown symbol and a second reader of trades are refused, and the first reader loses nothing", async () => {
  const { client } = await connect();
  const heard: string[] = [];
  const onError = ({ code }: { code: string }): number => heard.push(code);
  client.feed(
    { channel: "trades", symbols: ["NONE", "BTC-USD"] },
    { onSnapshot: () => heard.push("snapshot"), onUpdate: ({ tradeId }) => heard.push(tradeId), onError },
  );
  await expect.poll(() => heard).toEqual(["UNKNOWN_MARKET", "snapshot"]);
  for (const symbol of ["BTC-USD", "btc/usd"]) {
    client.feed({ channel: "trades", symbols: [symbol] }, { onError });
  }
  await trade(60_000);
  await expect.poll(() => heard.slice(2).sort()).toEqual(["1", "ALREADY_SUBSCRIBED", "ALREADY_SUBSCRIBED"]);
  expect(() => client.feed({ channel: "trades", symbols, from: { BTCUSD: "" } }, {})).toThrow("BTCUSD");
});

test("a cursor of another log is reported as a gap, or else as an error, and a snapshot follows", async () => {
  exchange.cluster.statusChanges = { ...exchange.cluster.statusChanges, clusterId: 5 };
  const { client } = await connect();
  const heard: unknown[] = [];
  const onSnapshot = (): number => heard.push("snapshot");
  client.feed(
    { channel: "trades", symbols, from: { "BTC-USD": "1:9.1.0" } },
    { onGap: ({ isOtherLog }) => heard.push(isOtherLog), onSnapshot },
  );
  await expect.poll(() => heard).toEqual([true, "snapshot"]);
  client.feed(
    { channel: "orders", accountId: ALICE, from: "9.1.0" },
    { onError: ({ code }) => heard.push(code), onSnapshot },
  );
  await expect.poll(() => heard.slice(2)).toEqual(["EVENTS_MISSED", "snapshot"]);
});

test("an order book never shows a state within a command", async () => {
  const { client } = await connect(LINKS[1]);
  for (const priceTicks of [60_001, 60_002, 60_003]) await place(BOB, "sell", priceTicks);
  const shown: number[][] = [];
  const book = new OrderBook(client, {
    marketId: 1,
    onChange: ({ bids, offers }) => shown.push([bids.length, offers.length]),
  });
  await book.synced;
  await place(ALICE, "buy", 60_003, 4);
  await expect.poll(() => shown).toEqual([[0, 3], [1, 0]]); // prettier-ignore
});

const queried = async (client: LockstepClient, accountId: number): Promise<unknown> =>
  (await client.query("accounts.balances", { accountId })).balances;

test("an account's balances equal the query's, also for fees, which have no event, and for an emptied one", async () => {
  const { client } = await connect();
  const [fees, bob] = [1, BOB].map((accountId) => new OwnAccount(client, { accountId }));
  await Promise.all([fees.synced, bob.synced]);
  await trade(60_000);
  await send("accounts.withdraw", { accountId: BOB, assetId: 2, amount: 9_99_000_000 });
  await expect.poll(() => [fees.balances.length, bob.balances.length]).toEqual([1, 1]);
  await expect.poll(() => bob.balances).toEqual(await queried(client, BOB));
  expect(fees.balances).toEqual(await queried(client, 1));
});

test.each([
  ["onResync", expect.stringContaining("another log")],
  ["onError", expect.objectContaining({ code: "EVENTS_MISSED" })],
])("an account that misses order events calls %s", async (callback, told) => {
  const { client, away } = await connect(LINKS[0], (text) => text.replace('"from":', '"logId":"9","from":'));
  const listener = vi.fn<() => void>();
  const account = new OwnAccount(client, { accountId: ALICE, [callback]: listener });
  await account.synced;
  await away(() => place(ALICE, "buy", 60_000));
  await expect.poll(() => account.orders.size).toBe(1);
  expect(listener.mock.calls).toEqual([[told]]);
});

test("an account knows every term of its orders from their events, and asks for none", async () => {
  await exchange.gateway.close();
  exchange = await startExchangeInMemory(9);
  const requests: string[] = [];
  const { client } = await connect(LINKS[0], (text) => (requests.push(text), text));
  const account = new OwnAccount(client, { accountId: BOB });
  await account.synced;
  const requestCount = requests.length;
  await trade(60_000);
  const own = { accountId: BOB, marketId: 1, side: "sell", quantityLots: 4 };
  const dated = { timeInForce: "goodTillDate", expiresAtUs: exchange.run.nowUs + 9e6 };
  await send("exchange.place-order", { ...own, priceTicks: 70_000, visibleLots: 1 });
  await send("exchange.place-order", { ...own, priceTicks: 50_000, trigger: "stop", trailingTicks: 100 });
  await send("exchange.place-order", { ...own, priceTicks: 71_000, clientOrderId: 5, ...dated });
  const later = { expiresAtUs: dated.expiresAtUs + 1 };
  await send("exchange.amend-order", { accountId: BOB, clientOrderId: 5, quantityLots: 3, ...later });
  await trade(60_500);
  await exchange.pass(250_000);
  await expect
    .poll(() => [...account.orders.values()])
    .toMatchObject([{ visibleLots: 1 }, { triggerPriceTicks: 60_400 }, { quantityLots: 3, ...later }]);
  expect(requests).toHaveLength(requestCount);
});

test("an account that does not exist fails once", async () => {
  const { client } = await connect();
  const onError = vi.fn<() => void>();
  await expect(new OwnAccount(client, { accountId: 99, onError }).synced).rejects.toThrow("Account 99");
  await client.query("accounts.assets", {});
  expect(onError).toHaveBeenCalledOnce();
});

test("a FeedBook keeps its depth in the order of prices, through a lost connection and a relisting", async () => {
  const { client, away } = await connect();
  const states = new Set<string>();
  const book = new FeedBook(client, {
    symbol: "btc/usd",
    depth: 5,
    onChange: ({ state }) => states.add(state),
  });
  await book.synced;
  const prices = (): number[][] => [book.bids, book.asks].map((side) => side.map(([price]) => Number(price)));
  for (const ticks of [99, 1_000, 98, 100, 999, 101]) await place(ALICE, "buy", ticks, 100);
  for (const ticks of [10_000, 9_999, 10_001]) await place(BOB, "sell", ticks, 100);
  await expect.poll(prices).toEqual([
    [1_000, 999, 101, 100, 99],
    [9_999, 10_000, 10_001],
  ]);
  await away(() => place(BOB, "sell", 999, 150));
  await expect
    .poll(() => [book.bids[0], book.bids[4]])
    .toEqual([
      ["999.00", "0.50"],
      ["98.00", "1.00"],
    ]);
  expect([book.state, book.phase, states.has("stale")]).toEqual(["inSync", "open", true]);

  const [{ marketId, ...terms }] = (await client.query("exchange.markets", {})).markets;
  await send("exchange.delist-market", { marketId });
  await expect.poll(() => [book.market, prices()]).toEqual([undefined, [[], []]]);
  await send("exchange.create-market", { ...terms, tickSize: 5 });
  await send("exchange.place-order", {
    accountId: ALICE,
    marketId: 2,
    side: "buy",
    priceTicks: 30,
    quantityLots: 100,
  });
  await expect.poll(() => [book.market?.priceStep, prices()]).toEqual(["5.00", [[150], []]]);
});
