import { type ApplicationNode } from "@lockstep/host/application-node";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { inDecimals, LockstepClient, LockstepError, Markets, OrderBook, OwnAccount } from "../index.ts";
import { application } from "@lockstep/exchange/application";

const BTC_USD = 2;
const order = {
  accountId: 1,
  marketId: BTC_USD,
  side: "buy",
  type: "limit",
  timeInForce: "goodTillCancelled",
  selfTradePrevention: "cancelNewest",
  postOnly: false,
  quantityLots: 3,
} as const;

let node: ApplicationNode;
let client: LockstepClient;

beforeAll(async () => {
  node = await startNodeInProcess(application);
  await node.filled;
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
});

afterAll(async () => {
  client.close();
  await node.stop();
});

test("a client asks, and sends commands whose effect its next question sees", async () => {
  const { markets } = await client.query("exchange.markets", {});
  expect(markets.map(({ symbol }) => symbol)).toContain("BTC-USD");

  const { orderId, status } = await client.command("exchange.place-order", { ...order, priceTicks: 60_000 });
  expect(status).toBe("open");
  const state = await client.query("exchange.order", { accountId: 1, orderId }, { consistency: "local" });
  expect(state).toMatchObject({ orderId, remainingLots: 3 });
  await client.command("exchange.cancel-order", { accountId: 1, orderId });
});

test("an account that has caught up has the order that was just placed, and the money that it holds", async () => {
  const account = new OwnAccount(client, { accountId: 1 });
  await account.synced;
  const held = (): number => account.balances.find(({ assetId }) => assetId === 1)!.held;
  const before = held();
  const { orderId } = await client.command("exchange.place-order", { ...order, priceTicks: 60_000 });
  await account.caughtUp();
  expect(account.orders.get(orderId)).toMatchObject({ remainingLots: 3 });
  expect(held()).toBeGreaterThan(before);
  await client.command("exchange.cancel-order", { accountId: 1, orderId });
  await account.caughtUp();
  expect([account.orders.has(orderId), held()]).toEqual([false, before]);
  account.close();
});

test("a rejection is an error with the service's code", async () => {
  const tooMuch = client.command("exchange.place-order", {
    ...order,
    priceTicks: 60_000,
    quantityLots: 1_000_000,
  });
  await expect(tooMuch).rejects.toThrow(LockstepError);
  await expect(tooMuch).rejects.toMatchObject({ code: "INSUFFICIENT_FUNDS", status: 422 });
});

test("a book follows each change of its market", async () => {
  const book = new OrderBook(client, { marketId: BTC_USD });
  await book.synced;
  expect(book.bids[0]!.priceTicks).toBe(64_990);
  expect(book.offers[0]!.priceTicks).toBe(65_010);

  const { orderId } = await client.command("exchange.place-order", { ...order, priceTicks: 64_995 });
  await expect.poll(() => book.bids[0]).toEqual({ priceTicks: 64_995, quantityLots: 3, orderCount: 1 });
  await client.command("exchange.cancel-order", { accountId: 1, orderId });
  await expect.poll(() => book.bids[0]!.priceTicks).toBe(64_990);
  expect(book.state).toBe("inSync");
  book.close();
});

test("open orders and balances of an account are kept in step", async () => {
  const events: (readonly [event: string, remainingLots: number | undefined])[] = [];
  const account = new OwnAccount(client, {
    accountId: 1,
    onOrderEvent: ({ event }, order) => events.push([event, order?.remainingLots]),
  });
  await account.synced;
  const usd = (): { free: number; held: number } => account.balances.find(({ assetId }) => assetId === 1)!;
  const { free } = usd();

  const { orderId } = await client.command("exchange.place-order", { ...order, priceTicks: 60_000 });
  await expect.poll(() => account.orders.get(orderId)?.remainingLots).toBe(3);
  await expect.poll(() => usd().free).toBeLessThan(free);
  await client.command("exchange.amend-order", { accountId: 1, orderId, quantityLots: 2 });
  await expect.poll(() => account.orders.get(orderId)?.remainingLots).toBe(2);
  await client.command("exchange.cancel-order", { accountId: 1, orderId });
  await expect.poll(() => [account.orders.size, usd()]).toEqual([0, { assetId: 1, free, held: 0 }]);
  expect(events).toEqual([
    ["order-accepted", 3],
    ["order-amended", 2],
    ["order-cancelled", 2],
  ]);
  account.close();
});

test("markets and assets are found by the names that people use", async () => {
  const markets = await Markets.load(client);
  for (const name of ["BTC-USD", "btc/usd", BTC_USD]) expect(markets.market(name).marketId).toBe(BTC_USD);
  expect(markets.market("BTC-USD").price(64_500)).toBe("64500.00");
  expect(markets.asset("usd").decimals).toBe(2);
  expect(() => markets.market("DOGE-USD")).toThrow(
    /there is no market "DOGE-USD"; there are: AAPL-USD, BTC-USD/,
  );
});

test("orders are placed and found by symbols and decimals", async () => {
  const people = inDecimals(client);
  const { marketId: _marketId, quantityLots: _quantityLots, ...terms } = order;
  const wish = { ...terms, market: "BTC-USD", price: "60000.00", quantity: "0.25" };
  const { orderId, remaining, remainingLots } = await people.command("exchange.place-order", wish);
  expect([remaining, remainingLots]).toEqual(["0.25", 25]);
  const { orders } = await people.query("exchange.open-orders", { accountId: 1 });
  expect(orders.map(({ market, price, quantity }) => [market, price, quantity])).toEqual([
    ["BTC-USD", "60000.00", "0.25"],
  ]);
  await people.command("exchange.cancel-order", { accountId: 1, orderId });
});

test("history comes in pages: the cursor of each asks for the next, and the last has none", async () => {
  const closed: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await client.query("exchange.closed-orders", { accountId: 1, pageSize: 1, cursor });
    closed.push(...page.orders.map(({ orderId }) => orderId));
    ({ cursor } = page);
  } while (cursor !== undefined);
  const { orders } = await client.query("exchange.closed-orders", { accountId: 1 });
  expect(closed.length).toBeGreaterThan(1);
  expect(closed).toEqual(orders.map(({ orderId }) => orderId));
});

test("an unknown key is refused, and the client reports it", async () => {
  const stranger = new LockstepClient({ urls: node.url, key: "nobody" });
  await expect(stranger.query("exchange.markets", {})).rejects.toMatchObject({ code: "UNKNOWN_KEY" });
  expect(stranger.state).toBe("refused");
  stranger.close();
});

test("an account follows money that is held for a withdrawal and released", async () => {
  const account = new OwnAccount(client, { accountId: 1 });
  await account.synced;
  const held = (): number => account.balances.find(({ assetId }) => assetId === 1)!.held;
  const before = held();
  await client.command("accounts.set-withdrawal-limit", { assetId: 1, amount: 1 });
  const withdrawal = { accountId: 1, assetId: 1, amount: 500, destination: "DE02" };
  const { withdrawalId } = await client.command("accounts.request-withdrawal", withdrawal);
  await expect.poll(held).toBe(before + 500);
  await client.command("accounts.cancel-withdrawal", { accountId: 1, withdrawalId, note: "" });
  await expect.poll(held).toBe(before);
  account.close();
});

test("a node without a history applies a pipeline of binary orders and cancels in the order of the calls", async () => {
  const plain = await startNodeInProcess(application, { history: false });
  onTestFinished(() => plain.stop());
  await plain.filled;
  const own = new LockstepClient({ urls: plain.url, key: DEVELOPMENT_KEY });
  onTestFinished(() => own.close());
  for (let round = 0; round < 3; round++) {
    const ids = Array.from({ length: 300 }, (_, nth) => `${9_000_000 + 300 * round + nth}`);
    const pairs = ids.map((clientOrderId) =>
      Promise.all([
        own.command("exchange.place-order", { ...order, clientOrderId, priceTicks: 60_000 }),
        own.command("exchange.cancel-order", { accountId: 1, clientOrderId }),
      ]),
    );
    for (const [placed, cancelled] of await Promise.all(pairs)) {
      expect(cancelled.orderId).toBe(placed.orderId);
    }
  }
});
