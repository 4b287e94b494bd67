import { expect, test } from "vitest";
import { Trigger } from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";
import type { Outcome } from "../../contract/test/scenario.ts";

/** A market that has traded at 100, as trade 1. */
class Bustable extends ExchangeScenario {
  constructor(market: object = {}) {
    super(market);
    this.scenario.activate(3);
    this.withFunds(100_000);
    this.trade(100);
  }

  trade(priceTicks: number): Outcome {
    this.sell(bob, 1, priceTicks);
    return this.buy(carol, 1, priceTicks).publishes("TradeExecuted", { priceTicks });
  }

  bust(tradeId: number): Outcome {
    return this.byOperator("BustTrade", { marketId: MARKET, tradeId }).replies("TradeBustConfirmed");
  }

  get lastPrice(): unknown {
    return this.ask(alice, "Market", { marketId: MARKET }).reply!["lastPriceTicks"];
  }
}

test.each([
  ["the last one first", [3, 2]],
  ["the first one first", [2, 3]],
])(
  "when wrong trades are taken back, %s, the last price is that of the trade before them",
  (_name, busts) => {
    const exchange = new Bustable();
    exchange.trade(1_000);
    exchange.trade(1_200);
    for (const tradeId of busts) exchange.bust(tradeId);
    expect(exchange.lastPrice).toBe(100);
    const stop = { trigger: Trigger.Stop, triggerPriceTicks: 150 };
    exchange.buy(alice, 1, 160, stop).replies("OrderPlaced");
    exchange.sell(alice, 1, 140, stop).isRejected("BadTrigger", 100);
  },
);

test("a busted trade that is not the last one leaves the last price unchanged", () => {
  const exchange = new Bustable();
  exchange.trade(101);
  exchange.bust(1);
  expect(exchange.lastPrice).toBe(101);
  exchange.bust(2);
  expect(exchange.lastPrice ?? 0).toBe(0);
});

test("a trailing stop returns to its price without the busted trade, and follows the next trades", () => {
  const exchange = new Bustable();
  const stopId = orderIdOf(exchange.sellAtMarket(alice, 5, { trigger: Trigger.Stop, trailingTicks: 10 }));
  exchange.trade(105);
  exchange.trade(1_000);
  exchange.bust(3);
  exchange.trade(96).publishesNo("OrderTriggered");
  exchange.trade(95).publishes("OrderTriggered", { orderId: stopId });
});

test("a trailing stop that a busted trade has woken sleeps again", () => {
  const exchange = new Bustable();
  const trailing = { trigger: Trigger.Stop, trailingTicks: 10, trailsFromPriceTicks: 120 };
  const stopId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
  exchange.trade(125);
  exchange.bust(2);
  exchange.trade(100).publishesNo("OrderTriggered");
  exchange.trade(120);
  exchange.trade(110).publishes("OrderTriggered", { orderId: stopId });
});

test("the price band returns with the last price", () => {
  const exchange = new Bustable({ priceBandPpm: 500_000 });
  exchange.trade(140);
  exchange.scenario.at(exchange.scenario.now + 61_000_000);
  exchange.buy(alice, 1, 200).replies("OrderPlaced"); // The band has followed, and is now from 70 to 210.
  exchange.bust(2);
  exchange.buy(alice, 1, 151).isRejected("OutsidePriceBand", 150);
});

// @before exchange 9
test("an exchange that goes from version 1 to 3 at once publishes its markets, and knows their last prices", () => {
  const exchange = new ExchangeScenario().withFunds(100_000);
  exchange.sell(bob, 1, 100);
  exchange.buy(carol, 1, 100);
  exchange.scenario
    .activate(3)
    .publishes("MarketAdded", { marketId: MARKET, symbol: "SHARE-MONEY", lotSize: 1 });
  exchange.sell(bob, 1, 1_000);
  exchange.buy(carol, 1, 1_000).publishes("TradeExecuted", { tradeId: 2 });
  exchange.byOperator("BustTrade", { marketId: MARKET, tradeId: 2 }).replies("TradeBustConfirmed");
  expect(exchange.ask(alice, "Market", { marketId: MARKET }).reply).toMatchObject({ lastPriceTicks: 100 });
});
