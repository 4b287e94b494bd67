import { expect, test, vi } from "vitest";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";
import { exchangeLimits } from "../exchange-limits.ts";
import { type Message, Trigger } from "../exchange-messages.ts";
import { PACED_TRIGGERS } from "../exchange-versions.ts";
import { OrderPool } from "../orders/order-pool.ts";
import { ExchangeScenario, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";

const limits = { ...exchangeLimits, triggeredMax: 4, triggeredWorkMax: 20 };
const stopAt = (triggerPriceTicks: number): Partial<Message<"PlaceOrder">> => ({
  trigger: Trigger.Stop,
  triggerPriceTicks,
});
const triggeredIn = (outcome: Outcome): number[] =>
  outcome.all("OrderTriggered").map((event) => (event as unknown as { orderId: number }).orderId);

/** Opens a market that has traded at 5,000, with Alice's stops at these prices. */
function withStops(prices: readonly number[], version: number = PACED_TRIGGERS) {
  const exchange = new ExchangeScenario({ openOrdersMax: 2_000 }, undefined, limits);
  exchange.scenario.activate(version);
  exchange.withFunds(100_000_000);
  exchange.sell(bob, 1, 5_000);
  exchange.buy(carol, 1, 5_000);
  const orderIds = prices.map((price) => orderIdOf(exchange.sellAtMarket(alice, 1, stopAt(price))));
  return { exchange, orderIds };
}

function crash(exchange: ExchangeScenario, lots: number): Outcome {
  exchange.buy(bob, lots + 1, 100);
  return exchange.sell(carol, 1, 100);
}

/** Sends commands that only end with a look at the triggered orders. */
const busyBatch = (exchange: ExchangeScenario): number[] =>
  Array.from({ length: 20 }, () => triggeredIn(exchange.buy(carol, 1, 1))).flat();

test.each([
  ["rising", (nth: number) => 1_000 + nth],
  ["falling", (nth: number) => 4_000 - nth],
  ["equal", () => 1_000],
  ["scattered", (nth: number) => 1_000 + ((nth * 389) % 600)],
])("stops with %s prices enter oldest first, after a few comparisons each", (_name, priceOf) => {
  const { exchange, orderIds } = withStops(Array.from({ length: 600 }, (_, nth) => priceOf(nth)));
  using reads = vi.spyOn(OrderPool.prototype, "sequence");
  const entered = triggeredIn(crash(exchange, 600));
  const cancelled = orderIds.filter((_id, nth) => nth % 7 === 6);
  for (const orderId of cancelled.toReversed().slice(0, 40)) {
    entered.push(...triggeredIn(exchange.by(alice, "CancelOrder", { orderId }).replies("CancelConfirmed")));
  }
  for (let batch = 1; batch <= 150; batch++) {
    entered.push(...triggeredIn(exchange.scenario.at(START_US + batch)));
  }
  expect(entered).toEqual(orderIds.filter((orderId) => !cancelled.slice(-40).includes(orderId)));
  expect(reads.mock.calls.length).toBeLessThan(10 * 600);
});

test("the commands of one batch admit a bounded number of triggered orders, also across a restart", () => {
  const { exchange, orderIds } = withStops(Array.from({ length: 60 }, () => 1_000));
  expect([...triggeredIn(crash(exchange, 60)), ...busyBatch(exchange)]).toEqual(orderIds.slice(0, 10));
  exchange.restart();
  expect(busyBatch(exchange)).toEqual([]);
  const next = [...triggeredIn(exchange.scenario.at(START_US + 1)), ...busyBatch(exchange)];
  expect(next).toEqual(orderIds.slice(10, 20));
});

test("a cascade, in which each stop triggers the next, is bounded too", () => {
  const prices = Array.from({ length: 60 }, (_, nth) => 4_000 - nth);
  const { exchange, orderIds } = withStops(prices);
  for (const price of prices) exchange.buy(bob, 1, price);
  expect([...triggeredIn(exchange.sell(carol, 1, 4_000)), ...busyBatch(exchange)]).toEqual(
    orderIds.slice(0, 10),
  );
});

test("trailing orders, which every trade visits, count as work", () => {
  const { exchange, orderIds } = withStops(Array.from({ length: 60 }, () => 1_000));
  for (let nth = 0; nth < 50; nth++) {
    exchange.buyAtMarket(carol, 1, { trigger: Trigger.Stop, trailingTicks: 500 }).replies("OrderPlaced");
  }
  expect([...triggeredIn(crash(exchange, 60)), ...busyBatch(exchange)]).toEqual(orderIds.slice(0, 5));
});

// @before exchange 9
test("before version 9, every command admits its portion", () => {
  const { exchange, orderIds } = withStops(
    Array.from({ length: 60 }, () => 1_000),
    7,
  );
  expect([...triggeredIn(crash(exchange, 60)), ...busyBatch(exchange)]).toEqual(orderIds);
});
