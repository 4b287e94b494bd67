import { afterEach, beforeEach, expect, test } from "vitest";
import type { Message } from "../../../../gateway/test/websocket-client.ts";
import { termsOf } from "../../testing/feed-reader.ts";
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

/** Merges what a reader has received, as the manual says. */
function mergedBy(received: readonly Message[], orders: readonly Message[] = []): Message[] {
  const copies = new Map<string, Message>(orders.map((order) => [order.orderId, order]));
  for (const { order } of received.filter(({ type }) => type === "update")) {
    copies.set(order.orderId, { ...copies.get(order.orderId), ...order });
  }
  // The cluster in memory has one time for all events.
  const open = [...copies.values()].filter(({ remainingQuantity }) => Number(remainingQuantity) > 0);
  return open.map((order) => termsOf({ ...order, placedAtUs: order.placedAtUs && 1 }));
}

const snapshotNow = async (): Promise<Message> => (await feed.subscribe(orders, ALICE)).next();
const amend = ({ orderId }: Message, changes: object): Promise<unknown> =>
  feed.send("exchange/amend-order", { accountId: 2, orderId, quantity: "2", ...changes });
const inMinutes = (count: number): number => feed.exchange.run.nowUs + count * 60_000_000;
/** Bob trades with himself. */
async function print(price: string): Promise<void> {
  for (const side of ["sell", "buy"]) await feed.order(3, side, price, "1", { selfTradePrevention: "none" });
}
const TRAILING = { trigger: "stop", trailing: "5" };

/** Each has a step before the client may lose its connection, and one after. */
const LIVES: Readonly<
  Record<string, readonly [() => Promise<Message>, (order: Message) => Promise<unknown>]>
> = {
  "an amended expiry": [
    () => feed.order(2, "buy", "90", "2", { timeInForce: "goodTillDate", expiresAtUs: inMinutes(10) }),
    (order) => amend(order, { expiresAtUs: inMinutes(600) }),
  ],
  "an iceberg": [
    () => feed.order(2, "sell", "110", "5", { visible: "1" }),
    () => feed.order(3, "buy", "110", "1.5"),
  ],
  "a trailing stop": [() => feed.order(2, "sell", "90", "2", TRAILING), () => print("108")],
  "a trailing stop that becomes active": [
    () => feed.order(2, "sell", "90", "2", { ...TRAILING, trailsFromPrice: "105" }),
    () => print("108"),
  ],
  "an amended trailing distance": [
    () => feed.order(2, "sell", "90", "2", TRAILING),
    (order) => amend(order, { trailing: "3" }),
  ],
  "a triggered stop": [
    () => feed.order(2, "buy", "90", "2", { trigger: "stop", triggerPrice: "101" }),
    () => print("101"),
  ],
  "fills at several prices": [
    () => feed.order(3, "sell", "101", "1").then(() => feed.order(2, "buy", "102", "4")),
    () => feed.order(3, "sell", "102", "1").then(() => feed.order(3, "sell", "102", "1")),
  ],
};

test.for(Object.keys(LIVES))(
  "merging the events of %s gives a snapshot's order, also across a resume",
  async (name) => {
    const [begin, goOn] = LIVES[name];
    await print("100");
    const reader = await feed.subscribe(orders, ALICE);
    await reader.next();
    const order = await begin();
    const between = await snapshotNow();
    await goOn(order);
    await feed.exchange.pass(250_000);
    const resumed = await feed.subscribe({ ...orders, from: between.cursor }, ALICE);
    const expected = mergedBy([], (await snapshotNow()).orders);
    expect(expected).toHaveLength(1);
    await expect
      .poll(() => [mergedBy(reader.received), mergedBy(resumed.received, between.orders)])
      .toEqual([expected, expected]);
  },
);

test("each fill has its order's average price so far, also for a client that resumes between two", async () => {
  const reader = await feed.subscribe(orders, ALICE);
  await reader.next();
  for (const price of ["100", "101", "101"]) await feed.order(3, "sell", price, "1");
  await feed.order(2, "buy", "101", "3", { clientOrderId: 1 });
  const [, first, ...later] = await nextOf(reader, 4);
  expect([first, ...later].map(({ order }) => order.averagePrice)).toEqual([
    "100.00",
    "100.50",
    "100.6666666666",
  ]);
  expect(await nextOf(await feed.subscribe({ ...orders, from: first.cursor }, ALICE), 2)).toEqual(later);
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
