import { describe, expect, test } from "vitest";
import { CancelReason, IfCancelFails, OrderStatus, RejectionCode, Side } from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, orderIdOf, plainMarket } from "./exchange-scenario.ts";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";

const SECOND = 1_000_000;

function funded(): ExchangeScenario {
  const exchange = new ExchangeScenario();
  exchange.scenario.activate(2);
  return exchange.withFunds(10_000);
}

describe("replacing an order", () => {
  const replace = (exchange: ExchangeScenario, cancelOrderId: number, more: object = {}): Outcome =>
    exchange.by(alice, "ReplaceOrder", {
      marketId: MARKET,
      side: Side.Buy,
      type: 0,
      timeInForce: 0,
      selfTradePrevention: 0,
      postOnly: false,
      priceTicks: 101,
      quantityLots: 3,
      cancelOrderId,
      ifCancelFails: IfCancelFails.Stop,
      ...more,
    });

  test("cancels one and places another, with no other command in between", () => {
    const exchange = funded();
    const first = orderIdOf(exchange.buy(alice, 100, 100)); // The order holds all of the money, which the second one needs.
    replace(exchange, first)
      .replies("OrderReplaced", { cancelledLots: 100, placedRejection: 0, status: OrderStatus.Open })
      .publishes("OrderCancelled", { orderId: first });
    expect(exchange.bids).toEqual(["3@101 (1)"]);
  });

  test("places nothing if the first was already filled, unless the client has asked for it", () => {
    const exchange = funded();
    const first = orderIdOf(exchange.buy(alice, 5, 100));
    exchange.sell(bob, 5, 100);
    replace(exchange, first).isRejected("OrderClosed", first);
    replace(exchange, first, { ifCancelFails: IfCancelFails.GoOn }).replies("OrderReplaced", {
      cancelledLots: 0,
      status: OrderStatus.Open,
    });
  });

  test("reports that the first was cancelled and the other one rejected", () => {
    const exchange = funded();
    const first = orderIdOf(exchange.buy(alice, 5, 100));
    replace(exchange, first, { quantityLots: 1_000 }).replies("OrderReplaced", {
      cancelledLots: 5,
      placedRejection: RejectionCode.InsufficientFunds,
    });
    expect(exchange.bids).toEqual([]);
  });
});

test("a replacement or a bracket that is repeated is not executed twice", () => {
  const exchange = funded();
  const cancelOrderId = orderIdOf(exchange.buy(alice, 5, 90));
  const order = {
    marketId: MARKET,
    side: 0,
    type: 0,
    timeInForce: 0,
    selfTradePrevention: 0,
    postOnly: false,
  };
  const bid = { ...order, priceTicks: 95, quantityLots: 5 };
  const replacement = { ...bid, cancelOrderId, ifCancelFails: IfCancelFails.Stop, clientOrderId: 7 };
  const bracket = { ...bid, takeProfitPriceTicks: 99, stopPriceTicks: 90, clientOrderId: 8 };
  for (const [name, fields] of [
    ["ReplaceOrder", replacement],
    ["PlaceBracket", bracket],
  ] as const) {
    const orderId = orderIdOf(exchange.by(alice, name, fields));
    const before = exchange.ask(alice, "OpenOrders").reply;
    expect(orderIdOf(exchange.by(alice, name, fields))).toBe(orderId);
    expect(exchange.ask(alice, "OpenOrders").reply).toEqual(before);
  }
});

test("a quote places a bid and an offer in one command, in place of the last quote", () => {
  const exchange = funded();
  const quote = (bidPriceTicks: number, offerPriceTicks: number, offerQuantityLots = 5): Outcome =>
    exchange.by(alice, "PlaceQuote", {
      marketId: MARKET,
      bidPriceTicks,
      bidQuantityLots: 5,
      offerPriceTicks,
      offerQuantityLots,
    });
  const other = orderIdOf(exchange.buy(alice, 1, 90));
  quote(99, 101).replies("QuotePlaced", { bidRejection: 0, offerRejection: 0 });
  quote(100, 102).publishes("OrderCancelled", { reason: CancelReason.Replaced });
  expect([exchange.bids, exchange.offers]).toEqual([["5@100 (1)", "1@90 (1)"], ["5@102 (1)"]]);
  exchange.sell(bob, 1, 103);
  quote(103, 104).replies("QuotePlaced", { bidRejection: RejectionCode.PostOnlyWouldTrade });
  quote(100, 0, 0).replies("QuotePlaced", { offerRejection: 0 });
  expect([exchange.bids, exchange.offers]).toEqual([["5@100 (1)", "1@90 (1)"], ["1@103 (1)"]]);
  exchange.by(alice, "CancelOrder", { orderId: other }).replies("CancelConfirmed");
});

describe("cancelling all after a time", () => {
  const after = (exchange: ExchangeScenario, timeoutUs: number): Outcome =>
    exchange.by(alice, "CancelAllAfter", { timeoutUs });

  test("cancels an account's orders in all markets when it does not renew its request", () => {
    const exchange = funded();
    exchange.byOperator("CreateMarket", { ...plainMarket, symbol: "OTHER" });
    exchange.buy(alice, 1, 100);
    exchange.buy(alice, 1, 100, { marketId: 2 });
    exchange.buy(bob, 1, 99);
    after(exchange, 5 * SECOND).replies("CancelAllAfterSet", { cancelsAtUs: START_US + 5 * SECOND });
    exchange.scenario.at(START_US + 4 * SECOND);
    after(exchange, 5 * SECOND);
    exchange.scenario.at(START_US + 8 * SECOND).publishesNo("OrderCancelled");
    const { events } = exchange.scenario.at(START_US + 9 * SECOND);
    const reasons = events
      .filter(({ template }) => template === "OrderCancelled")
      .map(({ reason }) => reason);
    expect(reasons).toEqual([CancelReason.NotRenewed, CancelReason.NotRenewed]);
    expect(exchange.bids).toEqual(["1@99 (1)"]);
  });

  test("restarts the time if it ended while the cluster had no leader", () => {
    const exchange = funded();
    exchange.buy(alice, 1, 100);
    after(exchange, 5 * SECOND);
    exchange.scenario.at(START_US + 20 * SECOND).publishesNo("OrderCancelled");
    exchange.scenario.at(START_US + 25 * SECOND).publishes("OrderCancelled");
  });

  test("is disabled by a time of 0, and has bounds", () => {
    const exchange = funded();
    exchange.buy(alice, 1, 100);
    after(exchange, 5 * SECOND);
    after(exchange, 0).replies("CancelAllAfterSet");
    after(exchange, 999_999).isRejected("BadTimeout", SECOND);
    after(exchange, 86_400 * SECOND + 1).isRejected("BadTimeout", 86_400 * SECOND);
    exchange.scenario.at(START_US + 5 * SECOND).publishesNo("OrderCancelled");
  });
});

test("a quote that crosses itself is rejected as a whole, and the last quote stays", () => {
  const exchange = new ExchangeScenario().withFunds(10_000);
  exchange.scenario.activate(3);
  const quote = (bid: number, offer: number, bidLots = 5, offerLots = 5): Outcome =>
    exchange.by(alice, "PlaceQuote", {
      marketId: MARKET,
      bidPriceTicks: bid,
      bidQuantityLots: bidLots,
      offerPriceTicks: offer,
      offerQuantityLots: offerLots,
    });
  quote(99, 101).replies("QuotePlaced", { bidRejection: 0, offerRejection: 0 });
  quote(201, 103).isRejected("BadPrice", 201);
  quote(103, 103).isRejected("BadPrice", 103);
  expect([exchange.bids, exchange.offers]).toEqual([["5@99 (1)"], ["5@101 (1)"]]);
  quote(103, 0, 5, 0).replies("QuotePlaced", { bidRejection: 0 }); // One side alone has nothing to cross.
  expect([exchange.bids, exchange.offers]).toEqual([["5@103 (1)"], []]);
});
