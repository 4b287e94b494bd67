import { afterEach, beforeEach, expect, test } from "vitest";
import { ALICE, BOB } from "../exchange-in-memory.ts";
import { FeedInMemory, nextOf } from "./feed-in-memory.ts";

let feed: FeedInMemory;
beforeEach(async () => void (feed = await FeedInMemory.start()));
afterEach(() => feed.stop());

const orders = { channel: "orders", accountId: 2 };
const balances = { channel: "balances", accountId: 2 };
const UUID = "3f2b8c1e-7a54-4d09-9c36-5e1f0a7b2d48";

test("each order event has the symbol, the client's id, the status, and the executed and remaining quantity", async () => {
  const reader = await feed.subscribe(orders, ALICE);
  expect(await reader.next()).toMatchObject({ type: "snapshot", accountId: 2, orders: [] });
  const { orderId } = await feed.order(2, "sell", "100", "2", { clientOrderId: UUID });
  await feed.order(3, "buy", "100", "0.5");
  await feed.send("exchange/amend-order", { accountId: 2, orderId, quantity: "1.5" });
  await feed.send("exchange/bust-trade", { market: "BTC-USD", tradeId: "1" });
  await feed.send("exchange/cancel-order", { accountId: 2, orderId });
  const updates = await nextOf(reader, 5);
  for (const update of updates) {
    expect(update).toMatchObject({
      timeUs: expect.any(Number),
      order: { orderId, clientOrderId: UUID, symbol: "BTC-USD" },
    });
  }
  expect(
    updates.map(({ event, order }) =>
      [event, order.status, order.executedQuantity, order.remainingQuantity].join(" "),
    ),
  ).toEqual([
    "order-accepted open 0.00 2.00",
    "order-filled partlyFilled 0.50 1.50",
    "order-amended partlyFilled 0.50 1.00",
    "fill-busted partlyFilled 0.50 1.00",
    "order-cancelled cancelled 0.50 0.00",
  ]);
  const fill = { tradeId: "1", price: "100.00", quantity: "0.50", quoteAmount: "50.00", fee: "0.01" };
  expect([updates[1].fill, updates[3].fill]).toEqual([{ ...fill, liquidity: "maker" }, fill]);
});

test("a stop waits, and is reported when it triggers", async () => {
  const reader = await feed.subscribe(orders, ALICE);
  await reader.next();
  await feed.order(2, "buy", "90", "1", { trigger: "stop", triggerPrice: "101" });
  await feed.order(3, "sell", "101", "1", { selfTradePrevention: "none" });
  await feed.order(3, "buy", "101", "1", { selfTradePrevention: "none" });
  expect(await nextOf(reader, 3)).toMatchObject([
    { event: "order-accepted", order: { status: "waiting", price: "90.00" } },
    { event: "order-waits", order: { status: "waiting", triggerPrice: "101.00" } },
    { event: "order-triggered", order: { status: "open", remainingQuantity: "1.00" } },
  ]);
});

test("a client that resumes gets the same messages, also of a market that is gone", async () => {
  const reader = await feed.subscribe(orders, ALICE);
  const { cursor } = await reader.next();
  await feed.order(2, "sell", "100", "2");
  await feed.order(3, "buy", "100", "1");
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  const updates = await nextOf(reader, 3);
  expect(await nextOf(await feed.subscribe({ ...orders, from: cursor }, ALICE), 3)).toEqual(updates);
});

test("an order that is sent right behind the subscription has its events", async () => {
  const client = await feed.connect(ALICE);
  client.send({ id: 1, subscribe: orders });
  client.send({
    id: 2,
    command: "exchange.place-order",
    body: { accountId: 2, market: "BTC-USD", side: "buy", price: "99", quantity: "1" },
  });
  const messages = (await nextOf(client, 4)).filter(({ type }) => type !== "reply");
  expect(messages).toMatchObject([{ type: "subscribed" }, { orders: [] }, { event: "order-accepted" }]);
});

test("a cursor of another log is a gap that says so", async () => {
  feed.exchange.cluster.statusChanges = { clusterId: 7 };
  const { cursor } = await (await feed.subscribe(orders, ALICE)).next();
  feed.exchange.cluster.statusChanges = { clusterId: 8 };
  const resumed = await feed.subscribe({ ...orders, from: cursor }, ALICE);
  expect(await nextOf(resumed, 2)).toMatchObject([
    { type: "gap", after: cursor, isOtherLog: true },
    { type: "snapshot" },
  ]);
});

test("heartbeats move the cursor of a quiet account on", async () => {
  await feed.stop();
  feed = await FeedInMemory.start({ limits: { heartbeatIntervalMs: 20 } });
  const reader = await feed.subscribe(orders, ALICE);
  const { cursor } = await reader.next();
  await feed.order(3, "buy", "99", "1");
  await expect
    .poll(() => reader.received.at(-1)?.streams)
    .toEqual([{ ...orders, cursor: expect.not.stringContaining(cursor) }]);
});

test.for([orders, balances, { ...orders, from: "0.1.0" }])(
  "%j is refused to another trader",
  async (subscribe) => {
    const answer = await (await feed.connect(BOB)).ask({ id: 1, subscribe });
    expect(answer).toMatchObject({ type: "error", error: { status: 403 } });
  },
);

test("balances follow holds and trades without an operator's switch", async () => {
  const reader = await feed.subscribe(balances, ALICE);
  expect((await reader.next()).balances).toEqual([
    { asset: "USD", assetId: 1, free: "1000000.00", held: "0.00" },
    { asset: "BTC", assetId: 2, free: "10.00000000", held: "0.00000000" },
  ]);
  await feed.order(2, "sell", "100", "1");
  expect(await reader.next()).toMatchObject({
    type: "update",
    balances: [{ free: "9.00000000", held: "1.00000000" }],
  });
  await feed.order(3, "buy", "100", "1");
  expect((await reader.next()).balances).toMatchObject([{ free: "1000099.98" }, { held: "0.00000000" }]);
});

test("a fee shows in the balances of its account, which has no event for it", async () => {
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  const { accountId } = await feed.send("accounts/open-account", { ownerPrincipalId: ALICE.principalId });
  await feed.list({ feeAccountId: accountId, takerFeePpm: 10_000 });
  const reader = await feed.subscribe({ channel: "balances", accountId }, ALICE);
  await reader.next();
  await feed.trade("100");
  expect((await reader.next()).balances).toMatchObject([{ asset: "USD", free: "1.00" }]);
});
