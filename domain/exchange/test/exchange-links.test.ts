import { describe, expect, test } from "vitest";
import { CancelReason, OrderStatus, Side, Trigger } from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, SHARES, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";

/** Opens an exchange whose last trade was at 100, with bids below and offers above. */
function tradingAt100(): ExchangeScenario {
  const exchange = new ExchangeScenario();
  exchange.scenario.activate(2);
  exchange.withFunds(10_000);
  exchange.sell(bob, 1, 100);
  exchange.buy(bob, 1, 100);
  for (const distance of [2, 4, 6]) {
    exchange.buy(bob, 10, 100 - distance);
    exchange.sell(bob, 10, 100 + distance);
  }
  return exchange;
}

describe("two orders of which one cancels the other", () => {
  /** Places an order that sells at 105, and one that sells at market when the price falls to 95. */
  function alternatives(): [exchange: ExchangeScenario, limitId: number, stopId: number] {
    const exchange = tradingAt100();
    const limitId = orderIdOf(exchange.sell(alice, 10_000, 105));
    const stop = { trigger: Trigger.Stop, triggerPriceTicks: 95, insteadOfOrderId: limitId };
    return [exchange, limitId, orderIdOf(exchange.sellAtMarket(alice, 10_000, stop))];
  }

  test("hold the lots once", () => {
    const [exchange] = alternatives();
    expect(exchange.balance(alice, SHARES)).toEqual({ free: 0, held: 10_000 });
  });

  test("cancel each other when one of them trades, even in part", () => {
    const [exchange, limitId, stopId] = alternatives();
    exchange
      .buy(carol, 21, 105)
      .publishes("OrderFilled", { orderId: limitId, quantityLots: 1 })
      .publishes("OrderCancelled", { orderId: stopId, reason: CancelReason.Linked });
    exchange.ask(alice, "Order", { orderId: limitId }).replies("OrderState", { remainingLots: 9_999 });
  });

  test("cancel each other when one of them is triggered, which then holds the lots", () => {
    const [exchange, limitId, stopId] = alternatives();
    const { events } = exchange.sell(carol, 21, 94);
    const ofStop = events.filter(({ orderId }) => orderId === stopId).map(({ template }) => template);
    expect(ofStop.slice(0, 2)).toEqual(["OrderTriggered", "OrderFilled"]);
    expect(events).toContainEqual(
      expect.objectContaining({ template: "OrderCancelled", orderId: limitId, reason: CancelReason.Linked }),
    );
    expect(exchange.balance(alice, SHARES).held).toBe(0);
  });

  test("end together when one of them is cancelled", () => {
    const [exchange, limitId, stopId] = alternatives();
    exchange.by(alice, "CancelOrder", { orderId: stopId }).publishes("OrderCancelled", { orderId: limitId });
  });

  test("are never both in the book, and of one account", () => {
    const [exchange, limitId] = alternatives();
    exchange.sell(alice, 1, 106, { insteadOfOrderId: limitId }).isRejected("BadLink", limitId);
    exchange.sell(bob, 1, 106, { insteadOfOrderId: limitId }).isRejected("BadLink", limitId);
  });
});

describe("an order behind another one", () => {
  test("enters the market when that one is filled, and holds its money from then on", () => {
    const exchange = tradingAt100();
    const afterOrderId = orderIdOf(exchange.buy(alice, 10, 99));
    const held = exchange.balance(alice, SHARES).held;
    const orderId = orderIdOf(exchange.sell(alice, 10, 103, { afterOrderId }));
    expect(exchange.balance(alice, SHARES).held).toBe(held);
    exchange.sell(carol, 9, 99).publishesNo("OrderTriggered");
    exchange.sell(carol, 1, 99).publishes("OrderTriggered", { orderId });
    expect(exchange.offers[1]).toBe("10@103 (1)");
  });

  test("is cancelled with it", () => {
    const exchange = tradingAt100();
    const afterOrderId = orderIdOf(exchange.buy(alice, 10, 99));
    const orderId = orderIdOf(exchange.sell(alice, 10, 103, { afterOrderId }));
    exchange
      .by(alice, "CancelOrder", { orderId: afterOrderId })
      .publishes("OrderCancelled", { orderId, reason: CancelReason.Linked });
  });
});

describe("a bracket", () => {
  const bracket = {
    marketId: MARKET,
    side: Side.Buy,
    type: 0,
    timeInForce: 0,
    selfTradePrevention: 0,
    postOnly: false,
    quantityLots: 10,
    takeProfitPriceTicks: 103,
    stopPriceTicks: 97,
  };

  test("takes the profit or stops the loss once its entry is filled", () => {
    const exchange = tradingAt100();
    const placed = exchange.by(alice, "PlaceBracket", { ...bracket, priceTicks: 99 });
    placed.replies("BracketPlaced", { status: OrderStatus.Open, takeProfitRejection: 0, stopRejection: 0 });
    const { takeProfitOrderId, stopOrderId } = placed.reply!;
    exchange.sell(carol, 10, 99).publishes("OrderTriggered", { orderId: takeProfitOrderId });
    exchange
      .sell(carol, 11, 96)
      .publishes("OrderTriggered", { orderId: stopOrderId })
      .publishes("OrderCancelled", { orderId: takeProfitOrderId, reason: CancelReason.Linked })
      .publishes("OrderFilled", { orderId: stopOrderId });
    expect(exchange.ask(alice, "OpenOrders").reply).toMatchObject({ orders: [] });
  });

  test("has both orders at once if its entry is filled at once", () => {
    const exchange = tradingAt100();
    exchange
      .by(alice, "PlaceBracket", { ...bracket, priceTicks: 102 })
      .replies("BracketPlaced", { status: OrderStatus.Filled, executedLots: 10 });
    const { orders } = exchange.ask(alice, "OpenOrders").reply as unknown as { orders: { status: number }[] };
    expect(orders.toSorted((one, other) => one.status - other.status)).toMatchObject([
      { priceTicks: 103, status: OrderStatus.Open, remainingLots: 10 },
      { triggerPriceTicks: 97, status: OrderStatus.Waiting, remainingLots: 10 },
    ]);
  });
});
