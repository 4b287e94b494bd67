import { describe, expect, test } from "vitest";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";
import {
  CancelReason,
  OrderStatus,
  SelfTradePrevention,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import { STATED_ORDERS, WHOLE_TERMS } from "../exchange-versions.ts";
import {
  alice,
  bob,
  carol,
  ExchangeScenario,
  MARKET,
  MONEY,
  orderIdOf,
  plainMarket,
} from "./exchange-scenario.ts";

function opened(version: number = STATED_ORDERS): ExchangeScenario {
  const exchange = new ExchangeScenario().withFunds(100_000, alice, bob);
  exchange.scenario.activate(version);
  exchange.scenario.at(START_US + 1);
  return exchange;
}

const decrement = { selfTradePrevention: SelfTradePrevention.Decrement };
const stopAt = (triggerPriceTicks: number) => ({ trigger: Trigger.Stop, triggerPriceTicks });

describe("a rule that lowers an order's quantity publishes an amendment:", () => {
  test("self-trade prevention, for the resting order and for the incoming one", () => {
    const exchange = opened();
    const orderId = orderIdOf(exchange.sell(alice, 10, 100));
    const reason = CancelReason.SelfTrade;
    exchange
      .buy(alice, 4, 100, decrement)
      .publishes("SelfTradePrevented", { executedLots: 0, openLots: 4, remainingLots: 0 })
      .publishes("OrderAmended", { orderId, quantityLots: 6, remainingLots: 6, reason });
    const larger = exchange.buy(alice, 9, 100, decrement);
    larger.publishes("OrderAmended", { orderId: orderIdOf(larger), quantityLots: 3, reason });
  });

  test("of an iceberg, with its hidden lots", () => {
    const exchange = opened();
    exchange.sell(alice, 10, 100, { visibleLots: 2 });
    exchange
      .buy(alice, 2, 100, decrement)
      .publishes("OrderAmended", { quantityLots: 8, remainingLots: 8, keptPriority: false });
  });

  test("an amendment below the executed part, before the cancellation", () => {
    const exchange = opened();
    const orderId = orderIdOf(exchange.buy(alice, 10, 100));
    exchange.sell(bob, 4, 100);
    const { events } = exchange.by(alice, "AmendOrder", { orderId, quantityLots: 2 });
    expect(events.slice(0, 2)).toMatchObject([
      { template: "OrderAmended", quantityLots: 4, remainingLots: 0, reason: CancelReason.Amended },
      { template: "OrderCancelled", cancelledLots: 6, executedLots: 4 },
    ]);
  });

  test("a triggered stop whose account cannot pay for all of it", () => {
    const exchange = opened();
    exchange.byOperator("Deposit", { accountId: carol.accountId, assetId: MONEY, amount: 1_010 });
    const orderId = orderIdOf(exchange.buyAtMarket(carol, 10, stopAt(101)));
    exchange.sell(alice, 1, 101);
    exchange.sell(alice, 20, 120);
    exchange
      .buy(bob, 1, 101)
      .publishes("OrderAmended", { orderId, quantityLots: 8, reason: CancelReason.Refused })
      .publishes("OrderFilled", { orderId, executedLots: 8, remainingLots: 0 });
  });

  test("an order that waits for another one, which ends partly filled", () => {
    const exchange = opened();
    const afterOrderId = orderIdOf(exchange.buy(alice, 10, 100));
    const orderId = orderIdOf(exchange.sell(alice, 10, 110, { afterOrderId }));
    exchange.sell(bob, 4, 100);
    exchange.by(alice, "CancelOrder", { orderId: afterOrderId }).publishes("OrderAmended", {
      orderId,
      quantityLots: 4,
      status: OrderStatus.Waiting,
      reason: CancelReason.Linked,
    });
  });

  // @before exchange 9
  test("but not before the version is active", () => {
    const exchange = opened(STATED_ORDERS - 1);
    exchange.sell(alice, 10, 100);
    exchange.buy(alice, 4, 100, decrement).publishesNo("OrderAmended");
  });
});

test("the acceptance of an order tells if it will wait", () => {
  const exchange = opened();
  exchange.buy(alice, 1, 100, stopAt(100)).publishes("OrderAccepted", { status: OrderStatus.Waiting });
  expect(exchange.buy(alice, 1, 100).all("OrderAccepted")[0]).not.toHaveProperty("status");
});

test("a bust tells the state of an order that is open or remembered, and none of a forgotten one", () => {
  const exchange = opened();
  exchange.sell(alice, 10, 100, { clientOrderId: 5, clientOrderName: "offer" });
  exchange.buy(bob, 4, 100);
  const [maker, taker] = exchange.byOperator("BustTrade", { marketId: MARKET, tradeId: 1 }).all("FillBusted");
  const state = { status: OrderStatus.PartlyFilled, executedLots: 4, remainingLots: 6 };
  expect(maker).toMatchObject({ clientOrderId: 5, clientOrderName: "offer", ...state });
  expect(taker).not.toHaveProperty("status");
});

describe("with a client's name,", () => {
  const clientOrderName = "0b9e6c1e-7c55-4f0a-9d53-2f6f3a1c8e47";
  const ids = { clientOrderId: 5, clientOrderName };

  test("an order has its name in replies and events, and once it is closed, also after a restart", () => {
    const exchange = opened();
    exchange.buy(alice, 1, 90);
    const place = (): Outcome => exchange.sell(alice, 10, 100, ids).replies("OrderPlaced", ids);
    const orderId = orderIdOf(place().publishes("OrderAccepted", ids));
    exchange.buy(bob, 4, 100).publishes("OrderFilled", { ...ids, executedLots: 4 });
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 9 }).publishes("OrderAmended", ids);
    expect(exchange.ask(alice, "OpenOrders").reply!["orders"]).toMatchObject([{ clientOrderName: "" }, ids]);
    exchange.by(alice, "CancelOrder", { orderId }).publishes("OrderCancelled", { ...ids, executedLots: 4 });
    exchange.restart();
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", ids);
    place().publishesNo("OrderAccepted");
  });

  test("the next order in the same memory does not inherit a name", () => {
    const exchange = opened();
    exchange.sell(alice, 1, 100, { ...ids, timeInForce: TimeInForce.ImmediateOrCancel });
    exchange
      .sell(alice, 1, 100, { clientOrderId: 6, clientOrderNote: "note" })
      .replies("OrderPlaced", { clientOrderName: "" });
  });

  test("an order with the same number and another name, or none, is no retry", () => {
    const exchange = opened();
    exchange.sell(alice, 1, 100, ids);
    exchange.restart();
    exchange.sell(alice, 1, 100, { ...ids, clientOrderName: "other" }).isRejected("ClientOrderIdTaken");
    exchange.sell(alice, 1, 100, { clientOrderId: 5 }).isRejected("ClientOrderIdTaken");
    exchange.sell(alice, 1, 100, { clientOrderId: 6, clientOrderNote: "note" });
    exchange.sell(alice, 1, 100, { ...ids, clientOrderId: 6 }).isRejected("ClientOrderIdTaken");
  });

  // @before exchange 9
  test("a retry across the activation is recognised, although the order has not kept its name", () => {
    const exchange = opened(STATED_ORDERS - 1);
    const orderId = orderIdOf(exchange.sell(alice, 1, 100, ids));
    exchange.scenario.activate(STATED_ORDERS);
    exchange.restart();
    exchange.sell(alice, 1, 100, ids).replies("OrderPlaced", { orderId, clientOrderName: "" });
  });

  test.each([
    ["CancelOrder", {}, "CancelConfirmed"],
    ["AmendOrder", { quantityLots: 2 }, "AmendConfirmed"],
  ])("%s is rejected if it names another market than the order's", (name, fields, reply) => {
    const exchange = opened();
    exchange.byOperator("CreateMarket", { ...plainMarket, symbol: "OTHER" });
    const command = { orderId: orderIdOf(exchange.sell(alice, 5, 100)), ...fields };
    exchange.by(alice, name, { ...command, marketId: 2 }).isRejected("OrderInOtherMarket", MARKET);
    exchange.by(alice, name, { ...command, marketId: MARKET }).replies(reply);
  });
});

describe("events have every term:", () => {
  test("an acceptance those that a snapshot has, and an amendment those that can change", () => {
    const exchange = opened(WHOLE_TERMS);
    exchange.sell(alice, 10, 110, { visibleLots: 2 }).publishes("OrderAccepted", { visibleLots: 2 });
    const dated = { timeInForce: TimeInForce.GoodTillDate, expiresAtUs: START_US + 9_000_000 };
    const stop = exchange
      .sell(alice, 5, 90, { ...stopAt(95), ...dated })
      .publishes("OrderAccepted", stopAt(95));
    const changes = { quantityLots: 4, triggerPriceTicks: 94, expiresAtUs: START_US + 8_000_000 };
    exchange
      .by(alice, "AmendOrder", { orderId: orderIdOf(stop), ...changes })
      .publishes("OrderAmended", changes)
      .publishes("OrderWaits", { ...changes, priceTicks: 90 });
  });

  test("a trigger that trails has one event for all its moves in a quarter of a second", () => {
    const exchange = opened(WHOLE_TERMS);
    const trailed = (timeUs: number): unknown[] =>
      exchange.scenario
        .at(timeUs)
        .all("OrderTrailed")
        .map((event) => event["triggerPriceTicks"]);
    const trade = (priceTicks: number): void => {
      exchange.sell(bob, 1, priceTicks);
      exchange.buy(alice, 1, priceTicks);
    };
    trade(100);
    exchange.sell(alice, 1, 90, { trigger: Trigger.Stop, trailingTicks: 5 });
    expect(trailed(START_US + 250_000)).toEqual([]);
    for (const priceTicks of [101, 103, 102]) trade(priceTicks);
    expect(trailed(START_US + 500_000)).toEqual([98]);
    trade(102);
    expect(trailed(START_US + 750_000)).toEqual([]);
  });

  test("also for a trigger that has trailed before the upgrade", () => {
    const exchange = opened(WHOLE_TERMS - 1);
    exchange.sell(bob, 1, 100);
    exchange.buy(alice, 1, 100);
    exchange.sell(alice, 1, 90, { trigger: Trigger.Stop, trailingTicks: 5 });
    exchange.sell(bob, 1, 103);
    exchange.buy(alice, 1, 103);
    exchange.scenario.activate(WHOLE_TERMS);
    exchange.scenario.at(START_US + 250_000).publishes("OrderTrailed", { triggerPriceTicks: 98 });
  });
});
