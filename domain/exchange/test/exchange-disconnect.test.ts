import { expect, test } from "vitest";
import {
  CancelReason,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, orderIdOf } from "./exchange-scenario.ts";
import { START_US } from "../../contract/test/scenario.ts";

const SECOND = 1_000_000;
const bracket = {
  marketId: MARKET,
  side: Side.Buy,
  type: OrderType.Limit,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.CancelNewest,
  postOnly: false,
  priceTicks: 99,
  quantityLots: 5,
  takeProfitPriceTicks: 130,
  stopPriceTicks: 70,
};

/** Builds an exchange in which Alice and Bob have an order each. */
function quoting(): ExchangeScenario {
  const exchange = new ExchangeScenario();
  exchange.scenario.activate(2);
  exchange.withFunds(10_000);
  exchange.buy(alice, 5, 100);
  exchange.buy(bob, 5, 99);
  return exchange;
}

/** @returns id of the connection */
function watch(exchange: ExchangeScenario, more: object = {}): number {
  const { reply } = exchange.by(alice, "CancelOnDisconnect", { isWanted: true, ...more });
  return reply!["connectionId"] as number;
}

test("orders stay when a session ends, unless their account has asked for their cancellation", () => {
  const exchange = quoting();
  exchange.scenario.closeSession();
  exchange.scenario.at(START_US + SECOND).publishesNo("OrderCancelled");
  watch(exchange);
  exchange.scenario.closeSession();
  exchange.scenario
    .at(START_US + 2 * SECOND)
    .publishes("OrderCancelled", { accountId: alice.accountId, reason: CancelReason.Disconnected });
  expect(exchange.bids).toEqual(["5@99 (1)"]);
});

test("orders are cancelled with the last connection that asked for it, and not with an older one", () => {
  const exchange = quoting();
  const [older, last] = [watch(exchange), watch(exchange)];
  const lost = (connectionId: number): object =>
    exchange.by(alice, "ConnectionLost", { connectionId }).reply!;
  expect(lost(older)).toMatchObject({ orderCount: 0 });
  expect(lost(last)).toMatchObject({ orderCount: 1 });
  expect(lost(last)).toMatchObject({ orderCount: 0 });
});

test("a client that reconnects in time keeps its orders, even if there was no leader in between", () => {
  const exchange = quoting();
  const graceUs = 5 * SECOND;
  exchange.by(alice, "ConnectionLost", { connectionId: watch(exchange, { graceUs }) });
  exchange.scenario.at(START_US + 4 * SECOND);
  const back = watch(exchange, { graceUs });
  exchange.scenario.at(START_US + 20 * SECOND).publishesNo("OrderCancelled");
  exchange.by(alice, "ConnectionLost", { connectionId: back });
  exchange.scenario.at(START_US + 40 * SECOND).publishesNo("OrderCancelled"); // There was no leader until now.
  exchange.scenario.at(START_US + 45 * SECOND).publishes("OrderCancelled");
});

test("an account's owner can ask for it, and withdraw the request", () => {
  const exchange = quoting();
  watch(exchange);
  exchange.by(alice, "CancelOnDisconnect", { isWanted: false }).replies("DisconnectWatched");
  exchange.scenario.closeSession();
  exchange.scenario.at(START_US + SECOND).publishesNo("OrderCancelled");
  const { accountId } = bob;
  exchange.by(alice, "CancelOnDisconnect", { accountId, isWanted: true }).isRejected("NotOwner");
  exchange
    .by(alice, "CancelOnDisconnect", { isWanted: true, graceUs: 601 * SECOND })
    .isRejected("BadTimeout");
});

/** Ways in which the exchange loses a client of Alice, with the option to keep orders that protect a position. */
const losses: readonly [string, (exchange: ExchangeScenario, keepsProtection: boolean) => void][] = [
  [
    "a lost connection",
    (exchange, keepsProtection) => {
      watch(exchange, { keepsProtection });
      exchange.scenario.closeSession();
      exchange.scenario.at(START_US + SECOND);
    },
  ],
  [
    "a missed renewal",
    (exchange, keepsProtection) => {
      exchange.by(alice, "CancelAllAfter", { timeoutUs: SECOND, keepsProtection });
      exchange.scenario.at(START_US + SECOND);
    },
  ],
];

test.each(losses)("%s may leave the orders that protect a position", (_, lose) => {
  const stop = { trigger: Trigger.Stop, triggerPriceTicks: 80 };
  const place = (): ExchangeScenario => {
    const exchange = new ExchangeScenario();
    exchange.scenario.activate(3);
    exchange.withFunds(10_000);
    exchange.sell(bob, 1, 100);
    exchange.buy(bob, 1, 100);
    exchange.sell(alice, 1, 110); // Cancelled
    exchange.sellAtMarket(alice, 2, stop);
    const insteadOfOrderId = orderIdOf(exchange.sell(alice, 3, 120));
    exchange.sellAtMarket(alice, 3, { ...stop, insteadOfOrderId });
    exchange.by(alice, "PlaceBracket", bracket);
    exchange.sell(bob, 4, 99); // Fills four of five lots of the entry.
    return exchange;
  };
  const openLots = (exchange: ExchangeScenario): unknown[] => {
    const { orders } = exchange.ask(alice, "OpenOrders").reply as unknown as {
      orders: { remainingLots: number }[];
    };
    return orders.map(({ remainingLots }) => remainingLots).toSorted((a, b) => a - b);
  };
  const [kept, all] = [place(), place()];
  expect(openLots(kept)).toEqual([1, 1, 2, 3, 3, 4, 4]);
  lose(kept, true);
  expect(openLots(kept)).toEqual([2, 3, 3, 4, 4]);
  lose(all, false);
  expect(openLots(all)).toEqual([]);
});
