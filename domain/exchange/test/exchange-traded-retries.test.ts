import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";
import { loadState, recordCopy, recordState } from "../../contract/test/state-record.ts";
import { type ExchangeLimits, exchangeLimits } from "../exchange-limits.ts";
import { TimeInForce } from "../exchange-messages.ts";
import { Exchange } from "../exchange-service.ts";
import { REMEMBERED_TRADES, WHOLE_REPLIES } from "../exchange-versions.ts";
import { TradedOrders } from "../orders/traded-orders.ts";
import { alice, bob, carol, ExchangeScenario, SHARES, type Trader } from "./exchange-scenario.ts";

const { rememberedUs } = exchangeLimits;
const FUNDS = 1_000_000;
const limits: ExchangeLimits = {
  ...exchangeLimits,
  closedOrdersMax: 4,
  rememberedOfAccountMax: 4,
  tradedOrdersMax: 48,
};

/** Opens a market in which Bob offers plenty at 100. */
function opened(version: number = REMEMBERED_TRADES): ExchangeScenario {
  const exchange = new ExchangeScenario({}, undefined, limits).withFunds(FUNDS);
  exchange.scenario.activate(version);
  exchange.sell(bob, 1_000, 100);
  return exchange;
}

function take(exchange: ExchangeScenario, trader: Trader, id: number, priceTicks = 100): Outcome {
  const ids = { clientOrderId: id, clientOrderName: `order-${id}` };
  return exchange.buy(trader, 1, priceTicks, { ...ids, timeInForce: TimeInForce.ImmediateOrCancel });
}

test("a retry of an order that has traded gets its first reply, however many orders have followed, and after a restart", () => {
  const exchange = opened();
  const { reply } = take(exchange, alice, 1).replies("OrderPlaced", { executedLots: 1 });
  for (let id = 2; id < 200; id++) take(exchange, alice, id, 99);
  exchange.scenario.at(START_US + rememberedUs - 1);
  expect(take(exchange, alice, 1)).toEqual({ reply, events: [] });
  exchange.restart();
  expect(take(exchange, alice, 1)).toEqual({ reply, events: [] });
  take(exchange, alice, 1, 101).isRejected("ClientOrderIdTaken");
  exchange.scenario.at(START_US + rememberedUs);
  take(exchange, alice, 1).publishes("OrderFilled");
});

// @before exchange 9
test("a log from before version 9 forgets such an order, as it did", () => {
  const exchange = opened(WHOLE_REPLIES);
  for (let id = 1; id <= 5; id++) take(exchange, alice, id);
  take(exchange, alice, 1).publishes("OrderFilled");
});

test("an account that has used up its share can place orders without ids, retry, and wait; other accounts go on", () => {
  const exchange = opened();
  let count = 0;
  while (take(exchange, alice, count + 1).reply?.["executedLots"] === 1) count++;
  take(exchange, alice, count + 1).isRejected("TooManyTradedOrders", START_US + rememberedUs);
  for (let id = 1; id <= count; id++) {
    take(exchange, alice, id).replies("OrderPlaced").publishesNo("OrderFilled");
  }
  expect(exchange.balance(alice, SHARES).free).toBe(FUNDS + count);
  exchange.buy(alice, 1, 100).publishes("OrderFilled");
  take(exchange, carol, 1).publishes("OrderFilled");
  exchange.scenario.at(START_US + rememberedUs);
  take(exchange, alice, count + 1).publishes("OrderFilled");
  expect(exchange.exchange.trading.orders.traded.count).toBe(0);
});

test("a copy for another thread, and a loaded snapshot, have the same traded orders", () => {
  const exchange = opened();
  for (let id = 1; id < 20; id++) take(exchange, alice, id);
  const state = recordState(exchange.exchange);
  const another = (): Exchange => new Exchange(new Ledger(), limits);
  expect(exchange.exchange.trading.orders.traded.count).toBe(15);
  expect(recordCopy(exchange.exchange, another())).toEqual(state);
  expect(recordState(loadState(another(), state))).toEqual(state);
});

test("the queue finds exactly the orders whose time is not over, while it grows over many pages and shrinks", () => {
  const [count, keptUs] = [200_000, 150_000];
  const traded = new TradedOrders(keptUs, count);
  const accountOf = (id: number): number => 1 + (id % 7);
  const add = (id: number, atUs: number): void => {
    traded.forgetOver(atUs);
    traded.add((records, record) => {
      records.place(record, accountOf(id), 1, 0, 1, 1, id, 0);
      records.setClosedAt(record, atUs);
    });
  };
  const foundAt = (nowUs: number): number[] =>
    Array.from({ length: count + 2 }, (_, id) => id).filter(
      (id) => traded.find(accountOf(id), id, nowUs)?.clientOrderId === id,
    );
  const ends = (ids: number[]): unknown[] => [ids[0], ids.at(-1), ids.length];

  for (let id = 1; id <= count; id++) add(id, id);
  expect(ends(foundAt(count))).toEqual([count - keptUs + 1, count, keptUs]);
  expect(traded.find(accountOf(count) + 1, count, count)).toBeUndefined();
  const laterUs = count + keptUs - 10;
  add(count + 1, laterUs);
  expect(ends(foundAt(laterUs))).toEqual([count - 9, count + 1, 11]);
  expect(traded.count).toBe(11);
});
