import { feedOf } from "@lockstep/host/application";
import { afterEach, beforeEach, expect, test } from "vitest";
import { application } from "../../application.ts";
import { BookCopy } from "../../testing/feed-reader.ts";
import { ALICE, OPERATOR } from "../exchange-in-memory.ts";
import { FeedInMemory, MARKET_DATA, nextOf } from "./feed-in-memory.ts";

let feed: FeedInMemory;
beforeEach(async () => void (feed = await FeedInMemory.start()));
afterEach(() => feed.stop());

const symbols = ["BTC-USD"];

async function restart(...options: Parameters<typeof FeedInMemory.start>): Promise<void> {
  await feed.stop();
  feed = await FeedInMemory.start(...options);
}

test("a book begins with a snapshot in decimals, which names the market's steps", async () => {
  await feed.order(2, "buy", "99", "1.5");
  await feed.order(2, "sell", "101", "2");
  expect(await (await feed.subscribe({ channel: "book", symbols })).next()).toEqual({
    type: "snapshot",
    channel: "book",
    symbol: "BTC-USD",
    marketId: 1,
    priceStep: "1.00",
    quantityStep: "0.01",
    timeUs: expect.any(Number),
    phase: "open",
    sequence: 2,
    checksum: expect.any(Number),
    bids: [["99.00", "1.50"]],
    asks: [["101.00", "2.00"]],
  });
});

test("a quote that moves is one update, so the book is never empty", async () => {
  const quote = (bidPrice: string, offerPrice: string): Promise<unknown> =>
    feed.send("exchange/place-quote", {
      accountId: 2,
      market: "BTC-USD",
      bidPrice,
      offerPrice,
      bidQuantity: "1",
      offerQuantity: "1",
    });
  await quote("99", "101");
  const reader = await feed.subscribe({ channel: "book", symbols });
  await reader.next();
  await quote("99", "101"); // It changes nothing in the end.
  await quote("100", "102");
  expect(await reader.next()).toMatchObject({
    type: "update",
    previousSequence: 2,
    sequence: 10,
    bids: [
      ["100.00", "1.00"],
      ["99.00", "0"],
    ],
    asks: [
      ["101.00", "0"],
      ["102.00", "1.00"],
    ],
  });
});

test("levels enter and leave the chosen depth, and changes beyond it send nothing", async () => {
  const reader = await feed.subscribe({ channel: "book", symbols, depth: 1 });
  const copy = new BookCopy();
  const bidsAfterNext = async (): Promise<unknown> => copy.apply(await reader.next()) && copy.bids;
  expect(await bidsAfterNext()).toEqual([]);
  await feed.order(2, "buy", "99", "1");
  expect(await bidsAfterNext()).toEqual([["99.00", "1.00"]]);
  await feed.order(2, "buy", "98", "1");
  const { orderId } = await feed.order(2, "buy", "100", "2");
  expect(await bidsAfterNext()).toEqual([["100.00", "2.00"]]);
  await feed.send("exchange/cancel-order", { accountId: 2, orderId });
  expect(await bidsAfterNext()).toEqual([["99.00", "1.00"]]);
});

test("one request subscribes to several symbols in any spelling, or to none if one is unknown", async () => {
  await feed.list({ symbol: "XBT-USD" });
  const client = await feed.connect();
  const refused = await client.ask({ id: 1, subscribe: { channel: "book", symbols: ["BTC-USD", "NONE"] } });
  expect(refused).toMatchObject({ type: "error", id: 1, error: { code: "UNKNOWN_MARKET" } });
  const answer = await client.ask({ id: 2, subscribe: { channel: "book", symbols: ["btc/usd", "XBT-USD"] } });
  expect(answer).toEqual({ type: "subscribed", id: 2, channel: "book", symbols: ["BTC-USD", "XBT-USD"] });
  expect(await nextOf(client, 2)).toMatchObject([{ symbol: "BTC-USD" }, { symbol: "XBT-USD" }]);
  const ended = await client.ask({ id: 3, unsubscribe: { channel: "book", symbols: ["btc/usd"] } });
  expect(ended).toMatchObject({ type: "unsubscribed", symbols });
  await feed.order(2, "buy", "99", "1");
  expect(await client.ask({ id: 4, ping: true })).toMatchObject({ type: "pong" });
});

test.for([
  [{ channel: "book", symbols, depth: 7 }, "one of 1, 5, 10"],
  [{ channel: "book", symbols: "BTC-USD" }, "takes a list"],
  [{ channel: "book", key: "BTC-USD" }, "the members are channel, symbols, depth, intervalMs"],
  [{ channel: "trades", symbols, from: "17.0" }, "a cursor from an earlier message"],
  [{ channel: "trades", symbols, from: { "BTC/USD": "1:0.1.0" } }, "the members are BTC-USD"],
  [{ channel: "orders" }, "the id of an account"],
  [{ channel: "level2", symbols }, "there are: balances, book, trades"],
] as const)("the request %j is refused with its cause", async ([subscribe, cause]) => {
  const { error } = await (await feed.connect(ALICE)).ask({ id: 1, subscribe });
  expect(error.detail).toContain(cause);
});

test("a reader of market data needs no key, and is not closed for lack of one", async () => {
  await restart({ limits: { loginTimeoutMs: 1_000 } });
  const reader = await feed.subscribe({ channel: "trades", symbols });
  const idle = await feed.connect();
  expect(await idle.whenClosed()).toMatchObject({ code: 4002 });
  await reader.next();
  for (const message of [
    { subscribe: { channel: "orders", accountId: 2 } },
    { subscribe: { channel: "exchange.book", key: 1 } },
    { query: "exchange.markets" },
  ]) {
    expect(await reader.ask({ id: 2, ...message })).toMatchObject({ error: { code: "UNAUTHENTICATED" } });
  }
});

test("market data needs a key unless a feature opens it", async () => {
  const { loaders } = feedOf(application);
  await restart({ feed: { loaders, publicChannels: [] } });
  const stranger = await feed.connect();
  for (const channel of MARKET_DATA) {
    expect(await stranger.ask({ id: 1, subscribe: { channel, symbols } })).toMatchObject({
      error: { code: "UNAUTHENTICATED" },
    });
    expect(await (await feed.subscribe({ channel, symbols }, ALICE)).next()).toMatchObject({
      type: "snapshot",
    });
  }
});

test("a connection has a limited number of streams", async () => {
  await restart({ limits: { clientStreamsMax: 1 } });
  const reader = await feed.subscribe({ channel: "book", symbols });
  await reader.next();
  const answer = await reader.ask({ id: 2, subscribe: { channel: "trades", symbols } });
  expect(answer).toMatchObject({ error: { code: "TOO_MANY_SUBSCRIPTIONS" } });
  expect(await reader.ask({ id: 3, subscribe: { channel: "book", symbols, depth: 5 } })).toMatchObject({
    type: "subscribed",
  });
});

// @before exchange 9
test("while markets can still change their units, a reader of orders is told to activate a later version", async () => {
  await restart({}, 3);
  const subscribe = { channel: "orders", accountId: 2 };
  const { error } = await (await feed.connect(ALICE)).ask({ id: 1, subscribe });
  expect(error.detail).toContain("needs version 4");
});

test.for([1, 2, 3])("version %i has market data, and trades resume in it", async (version) => {
  await restart({}, version);
  for (const channel of MARKET_DATA) {
    expect(await (await feed.subscribe({ channel, symbols })).next()).toMatchObject({ type: "snapshot" });
  }
  const { cursor } = await (await feed.subscribe({ channel: "trades", symbols })).next();
  await feed.trade("100");
  const resumed = await feed.subscribe({ channel: "trades", symbols, from: cursor });
  expect(await resumed.next()).toMatchObject({ type: "update", price: "100.00" });
});

// @before exchange 9
test("a change of units, which version 3 allows, brings snapshots and never a price in the wrong ones", async () => {
  await restart({}, 3);
  const [book, trades] = await Promise.all(
    ["book", "trades"].map((channel) => feed.subscribe({ channel, symbols })),
  );
  const { cursor } = await trades.next();
  await feed.trade("100");
  const order = { marketId: 1, priceTicks: 21, quantityLots: 100 };
  await Promise.all([
    feed.gateway.app.cluster.send(OPERATOR, "exchange.change-market", { marketId: 1, tickSize: 5 }),
    feed.gateway.app.cluster.send(OPERATOR, "exchange.place-order", {
      ...order,
      accountId: 2,
      side: "sell",
      quantityLots: 200,
    }),
    feed.gateway.app.cluster.send(OPERATOR, "exchange.place-order", { ...order, accountId: 3, side: "buy" }),
  ]);
  const resumed = await feed.subscribe({ channel: "trades", symbols, from: cursor });
  const typesOf = ({ received }: typeof book): string[] => received.map(({ type, price }) => price ?? type);
  await expect
    .poll(() => book.received.at(-1))
    .toMatchObject({ type: "snapshot", priceStep: "5.00", asks: [["105.00", "1.00"]] });
  await expect.poll(() => typesOf(trades).slice(-3)).toEqual(["100.00", "gap", "snapshot"]);
  await expect.poll(() => typesOf(resumed).slice(-2)).toEqual(["gap", "snapshot"]);
  expect(JSON.stringify([book, trades, resumed].map(({ received }) => received))).not.toMatch(
    /"(21|500)\.00"/,
  );
});

test("trades resume by symbol after a cursor, without a snapshot", async () => {
  const reader = await feed.subscribe({ channel: "trades", symbols });
  await feed.trade("100", "0.5");
  const [snapshot, first] = await nextOf(reader, 2);
  expect(snapshot).toMatchObject({ type: "snapshot", lastTradeId: "0" });
  expect(first).toMatchObject({
    type: "update",
    tradeId: "1",
    price: "100.00",
    quantity: "0.50",
    takerSide: "buy",
  });
  await feed.trade("101");
  const resumed = await feed.subscribe({ channel: "trades", symbols, from: { "BTC-USD": first.cursor } });
  expect(await resumed.next()).toEqual(await reader.next());
});

test("a stream follows its symbol to the next market, and so does a client that resumes from any of its cursors", async () => {
  const reader = await feed.subscribe({ channel: "trades", symbols });
  for (const tickSize of [10, 100]) {
    await feed.trade("100");
    await feed.send("exchange/delist-market", { market: "BTC-USD" });
    await feed.list({ tickSize });
  }
  await feed.trade("200");
  const all = await nextOf(reader, 8);
  expect(all.map(({ type, priceStep, price }) => priceStep ?? price ?? type)).toEqual([
    "1.00",
    "100.00",
    "delisted",
    "10.00",
    "100.00",
    "delisted",
    "100.00",
    "200.00",
  ]);
  for (const [at, { cursor }] of all.entries()) {
    const resumed = await feed.subscribe({ channel: "trades", symbols, from: cursor });
    expect(await nextOf(resumed, all.length - at - 1)).toEqual(all.slice(at + 1));
  }
});

test.for(["book", "ticker", "candles", "markets"])(
  "%s says what to do about a delisting, and begins anew with the next market",
  async (channel) => {
    const reader = await feed.subscribe({ channel, symbols });
    await reader.next();
    await feed.send("exchange/delist-market", { market: "BTC-USD" });
    let message = await reader.next();
    if (message.phase === "halted") message = await reader.next();
    expect(message).toMatchObject({
      type: "delisted",
      marketId: 1,
      detail: expect.stringContaining("Drop its data"),
    });
    expect(await (await feed.subscribe({ channel, symbols })).next()).toMatchObject({ type: "delisted" });
    await feed.list({ tickSize: 10 });
    expect(await reader.next()).toMatchObject({ type: "snapshot", marketId: 2, priceStep: "10.00" });
  },
);

test("a bust is withdrawn in its place among the trades, also for a client that resumes", async () => {
  const reader = await feed.subscribe({ channel: "trades", symbols });
  const bust = (tradeId: string): Promise<unknown> =>
    feed.send("exchange/bust-trade", { market: "BTC-USD", tradeId });
  await feed.trade("100");
  await feed.trade("101");
  await bust("1");
  await feed.trade("102");
  await bust("3");
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  const all = await nextOf(reader, 7);
  expect(all.map(({ type, tradeId = "" }) => type + tradeId).join(" ")).toBe(
    "snapshot update1 update2 bust1 update3 bust3 delisted",
  );
  expect(all[3]).toMatchObject({ price: "100.00", quantity: "1.00" });
  for (const [at, { cursor }] of all.entries()) {
    const resumed = await feed.subscribe({ channel: "trades", symbols, from: cursor });
    expect(await nextOf(resumed, all.length - at - 1)).toEqual(all.slice(at + 1));
  }
});

const enter = (phase: string): Promise<unknown> =>
  feed.send("exchange/set-market-phase", { market: "BTC-USD", phase });
const resume = (): Promise<unknown> => feed.send("exchange/resume-market", { market: "BTC-USD" });

test("markets has the steps, limits and phase, each change of them, and an auction's indicative price", async () => {
  const reader = await feed.subscribe({ channel: "markets", symbols });
  expect(await reader.next()).toMatchObject({
    type: "snapshot",
    base: "BTC",
    quote: "USD",
    priceStep: "1.00",
    minimumQuantity: "0.01",
    phase: "open",
    auction: null,
  });
  await feed.send("exchange/change-market", { market: "BTC-USD", minimumQuantity: "0.5" });
  await feed.send("exchange/halt-market", { market: "BTC-USD" });
  await enter("preOpen");
  await feed.order(2, "buy", "100", "1");
  await feed.order(3, "sell", "100", "3");
  await enter("auction");
  expect(await nextOf(reader, 3)).toMatchObject([
    { type: "update", minimumQuantity: "0.50", phase: "open" },
    { phase: "halted" },
    { phase: "preOpen", auction: null },
  ]);
  let market = await reader.next();
  if (market.auction === null) market = await reader.next();
  expect(market).toMatchObject({
    phase: "auction",
    auction: { price: "100.00", quantity: "1.00", imbalance: "-2.00" },
  });
  await resume();
  expect(await reader.next()).toMatchObject({ phase: "open", auction: null });
});

test("a book says its phase, and is never crossed in a phase that trades", async () => {
  const reader = await feed.subscribe({ channel: "book", symbols });
  await reader.next();
  await enter("auction");
  await feed.order(2, "buy", "101", "1");
  await feed.order(3, "sell", "100", "1");
  await resume();
  expect(await nextOf(reader, 4)).toMatchObject([
    { phase: "auction", bids: [], asks: [] },
    { phase: "auction", bids: [["101.00", "1.00"]] },
    { phase: "auction", asks: [["100.00", "1.00"]] },
    { phase: "open", bids: [["101.00", "0"]], asks: [["100.00", "0"]] },
  ]);
});

test("a ticker says its phase", async () => {
  const reader = await feed.subscribe({ channel: "ticker", symbols });
  expect(await reader.next()).toMatchObject({ phase: "open" });
  await feed.send("exchange/halt-market", { market: "BTC-USD" });
  expect(await reader.next()).toMatchObject({ type: "update", phase: "halted" });
});

test("a book's update is never dated before its snapshot", async () => {
  const clusterTimeUs = 2 * feed.exchange.run.nowUs;
  feed.exchange.cluster.statusChanges = { clusterTimeUs };
  const reader = await feed.subscribe({ channel: "book", symbols });
  await reader.next();
  feed.exchange.cluster.statusChanges = {};
  await feed.order(2, "buy", "99", "1");
  expect(await reader.next()).toMatchObject({ type: "update", timeUs: clusterTimeUs });
});

test("a candle is sent once more when it closes, without a further trade", async () => {
  const { cluster, run } = feed.exchange;
  await feed.trade("100");
  cluster.statusChanges = { clusterTimeUs: run.nowUs };
  const reader = await feed.subscribe({ channel: "candles", symbols, interval: "1s" });
  expect((await reader.next()).candles).toMatchObject([{ isClosed: false }]);
  cluster.statusChanges = { clusterTimeUs: run.nowUs + 2_000_000 };
  expect(await reader.next()).toMatchObject({
    type: "update",
    candles: [{ close: "100.00", isClosed: true }],
  });
});

test("trades that neither memory nor a history has are named as a gap, and a snapshot follows", async () => {
  const first = await feed.subscribe({ channel: "trades", symbols });
  const { cursor } = await first.next();
  await first.ask({ id: 2, unsubscribe: { channel: "trades", symbols } });
  await feed.trade("100");
  feed.exchange.cluster.loseEvents();
  const [gap, snapshot] = await nextOf(await feed.subscribe({ channel: "trades", symbols, from: cursor }), 2);
  expect(gap).toMatchObject({ type: "gap", after: cursor, upTo: snapshot.cursor, isOtherLog: false });
  expect(snapshot).toMatchObject({ type: "snapshot", lastTradeId: "1" });
});

test("a ticker has the last price and the best bid and ask, with null for none", async () => {
  const reader = await feed.subscribe({ channel: "ticker", symbols });
  expect(await reader.next()).toMatchObject({ type: "snapshot", last: null, bidPrice: null, volume: "0.00" });
  await feed.trade("100", "0.5");
  await feed.order(2, "buy", "99", "1");
  let ticker = await reader.next();
  while (ticker.bidPrice === null) ticker = await reader.next();
  expect(ticker).toMatchObject({
    last: "100.00",
    bidPrice: "99.00",
    askPrice: null,
    volume: "0.50",
    quoteAmount: "50.00",
  });
});

test("a candle is updated by trades, and a bust that empties it brings a snapshot", async () => {
  await feed.trade("100");
  const reader = await feed.subscribe({ channel: "candles", symbols, interval: "1d" });
  expect(await reader.next()).toMatchObject({
    interval: "1d",
    candles: [{ open: "100.00", close: "100.00" }],
  });
  await feed.trade("105");
  expect(await reader.next()).toMatchObject({
    type: "update",
    candles: [{ open: "100.00", high: "105.00", volume: "2.00" }],
  });
  for (const tradeId of ["1", "2"]) await feed.send("exchange/bust-trade", { market: "BTC-USD", tradeId });
  let message = await reader.next();
  while (message.type === "update") message = await reader.next();
  expect(message).toMatchObject({ type: "snapshot", candles: [] });
});

test("the contract's own channels show the best prices only between commands, and mark the end of a command's changes", async () => {
  const quote = (bidPrice: string): Promise<unknown> =>
    feed.send("exchange/place-quote", {
      accountId: 2,
      market: "BTC-USD",
      bidPrice,
      offerPrice: "110",
      bidQuantity: "1",
      offerQuantity: "1",
    });
  await quote("99");
  const top = await feed.subscribe({ channel: "exchange.top-of-book", key: "BTC-USD" }, ALICE);
  const book = await feed.subscribe({ channel: "exchange.book", key: "BTC-USD" }, ALICE);
  await Promise.all([top.next(), book.next()]);
  await quote("100");
  expect(await top.next()).toMatchObject({
    timeUs: expect.any(Number),
    body: { bidPriceTicks: 100, offerPriceTicks: 110 },
  });
  const changes = await nextOf(book, 4);
  expect(changes.map(({ type, sequence, more }) => [type, sequence, more])).toEqual([
    ["event", 3, true],
    ["event", 4, true],
    ["event", 5, true],
    ["event", 6, undefined],
  ]);
});

test("the contract's trades resume by symbol unless the symbol has passed to another market since", async () => {
  const subscribe = { channel: "exchange.trades", key: "BTC-USD" };
  const { place } = await (await feed.connect(ALICE)).ask({ id: 1, subscribe });
  await feed.trade("100");
  expect(await (await feed.subscribe({ ...subscribe, from: place }, ALICE)).next()).toMatchObject({
    type: "event",
    sequence: 1,
  });
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  await feed.list({});
  const relisted = await feed.subscribe({ ...subscribe, from: place }, ALICE);
  expect(await relisted.next()).toMatchObject({ type: "resync", missed: { after: place } });
});
