import { describe, expect, test } from "vitest";
import { MarketPhase, OrderStatus, Side, TimeInForce, Trigger, Validity } from "../exchange-messages.ts";
import {
  ExchangeScenario,
  MARKET,
  MONEY,
  SHARES,
  alice,
  bob,
  carol,
  orderIdOf,
} from "./exchange-scenario.ts";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";

const MINUTE = 60_000_000;
/**
 * Parts of the trading hours: orders gather for 10 minutes, an opening auction lasts 5, and a closing auction
 * the last 5.
 */
const day = { preOpenUs: 10 * MINUTE, openingAuctionUs: 5 * MINUTE, closingAuctionUs: 5 * MINUTE };

function funded(market: object = {}): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(2);
  return exchange.withFunds(100_000);
}

/** Opens a market whose trading hours, of one hour, begin now. */
function atPreOpen(market: object = {}): ExchangeScenario {
  const exchange = funded(market);
  const hours = { opensAtUs: START_US, closesAtUs: START_US + 60 * MINUTE, ...day };
  exchange
    .byOperator("ScheduleTradingHours", { marketId: MARKET, ...hours })
    .replies("TradingHoursScheduled");
  return exchange;
}

function at(exchange: ExchangeScenario, minute: number): Outcome {
  return exchange.scenario.at(START_US + minute * MINUTE);
}

function phasesOf({ events }: Outcome): unknown[] {
  return events.filter(({ template }) => template === "MarketPhaseChanged").map(({ phase }) => phase);
}

describe("a market with auctions", () => {
  test("goes through the phases of its day, and publishes the time of the next one", () => {
    const exchange = atPreOpen();
    const phases = [10, 15, 55, 60].map((minute) => phasesOf(at(exchange, minute)));
    const { Closed, ClosingAuction, Open, OpeningAuction } = MarketPhase;
    expect(phases).toEqual([[OpeningAuction], [Open], [ClosingAuction], [Closed]]);
  });

  test("accepts crossing orders before it opens, and trades them together at one price", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 10, 102).replies("OrderPlaced", { status: OrderStatus.Open, executedLots: 0 });
    exchange.sell(bob, 4, 98).publishesNo("TradeExecuted");
    exchange.sell(carol, 3, 101);
    expect([exchange.bids, exchange.offers]).toEqual([["10@102 (1)"], ["4@98 (1)", "3@101 (1)"]]);
    at(exchange, 10);
    const opened = at(exchange, 15);
    opened.publishes("AuctionTraded", { priceTicks: 101, quantityLots: 7 });
    const trades = opened
      .all("TradeExecuted")
      .map(({ priceTicks, quantityLots }) => [priceTicks, quantityLots]);
    expect(trades).toEqual([
      [101, 4],
      [101, 3],
    ]);
    expect([exchange.bids, exchange.offers]).toEqual([["3@102 (1)"], []]);
    // The difference between the limit and the better price is free again.
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 100_000 - 707 - 306, held: 306 });
    expect(exchange.balance(bob, SHARES)).toEqual({ free: 99_996, held: 0 });
  });

  test("publishes the indicative price and quantity of an auction several times a second", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 10, 102);
    at(exchange, 10);
    exchange.sell(bob, 4, 100);
    const shown = exchange.scenario.at(START_US + 10 * MINUTE + 100_000);
    expect(shown.events).toEqual([
      {
        template: "IndicativePriceChanged",
        marketId: MARKET,
        priceTicks: 101,
        quantityLots: 4,
        surplusLots: 6,
      },
    ]);
    exchange.ask(alice, "Auction", { marketId: MARKET }).replies("AuctionState", {
      phase: MarketPhase.OpeningAuction,
      priceTicks: 101,
      quantityLots: 4,
    });
  });

  test("accepts only orders that may wait until it trades", () => {
    const exchange = atPreOpen();
    const { PreOpen } = MarketPhase;
    exchange.buyAtMarket(alice, 1).isRejected("NotInThisPhase", PreOpen);
    const immediate = { timeInForce: TimeInForce.ImmediateOrCancel };
    exchange.buy(alice, 1, 100, immediate).isRejected("NotInThisPhase", PreOpen);
    exchange.buyAtMarket(alice, 1, { trigger: Trigger.Stop, triggerPriceTicks: 90 }).replies("OrderPlaced");
    const orderId = orderIdOf(exchange.buy(alice, 1, 100));
    exchange.by(alice, "AmendOrder", { orderId, priceTicks: 105, quantityLots: 2 }).replies("AmendConfirmed");
    exchange.by(alice, "CancelOrder", { orderId }).replies("CancelConfirmed");
  });
});

describe("the price of an auction", () => {
  const priceOf = (exchange: ExchangeScenario): unknown[] => {
    const { reply } = exchange.ask(alice, "Auction", { marketId: MARKET });
    return [reply!["priceTicks"], reply!["quantityLots"], reply!["surplusLots"]];
  };

  test("is the one at which the most lots trade", () => {
    const exchange = atPreOpen();
    for (const [lots, price] of [
      [5, 105],
      [5, 103],
      [5, 101],
    ] as const) {
      exchange.buy(alice, lots, price);
    }
    for (const [lots, price] of [
      [4, 100],
      [4, 102],
      [9, 104],
    ] as const) {
      exchange.sell(bob, lots, price);
    }
    expect(priceOf(exchange)).toEqual([102, 8, 2]); // At 101: 4 lots; at 104: 5.
  });

  test("is the one of several such prices that leaves the fewest lots", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 10, 101);
    exchange.buy(alice, 10, 100);
    exchange.sell(bob, 10, 99);
    expect(priceOf(exchange)).toEqual([101, 10, 0]);
  });

  test("is the one nearest to the last price if several remain", () => {
    const exchange = funded();
    exchange.sell(bob, 1, 97);
    exchange.buy(carol, 1, 97);
    exchange.byOperator("SetMarketPhase", { marketId: MARKET, phase: MarketPhase.Auction });
    exchange.buy(alice, 10, 110);
    exchange.sell(bob, 10, 90);
    expect(priceOf(exchange)).toEqual([97, 10, 0]);
    exchange.byOperator("ResumeMarket", { marketId: MARKET }).publishes("TradeExecuted", { priceTicks: 97 });
  });

  test("counts the hidden lots of an iceberg", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 10, 100, { visibleLots: 2 });
    exchange.sell(bob, 9, 100);
    expect(priceOf(exchange)).toEqual([100, 9, 1]);
    at(exchange, 15);
    expect(exchange.bids).toEqual(["1@100 (1)"]);
  });
});

describe("orders of one account that meet in an auction", () => {
  test("follow the self-trade prevention of the younger one", () => {
    for (const [selfTradePrevention, bids, offers] of [
      [0, ["1@100 (1)"], []],
      [1, ["5@100 (1)"], []],
      [2, [], ["4@100 (1)"]],
      [3, [], []],
      [4, ["1@100 (1)"], []],
    ] as const) {
      const exchange = atPreOpen();
      exchange.buy(alice, 5, 100);
      exchange.sell(alice, 4, 100, { selfTradePrevention });
      at(exchange, 15);
      expect([selfTradePrevention, exchange.bids, exchange.offers]).toEqual([
        selfTradePrevention,
        bids,
        offers,
      ]);
      expect(exchange.ledger.violations()).toEqual([]);
    }
  });
});

describe("an order for a part of the day", () => {
  test("ends with the trading hours, after the closing auction", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 5, 100, { validFor: Validity.Day });
    exchange.buy(carol, 5, 99);
    at(exchange, 55);
    exchange.sell(bob, 2, 100);
    const closed = at(exchange, 60);
    closed.publishes("TradeExecuted", { quantityLots: 2 }).publishesNo("OrderExpired");
    const expired = exchange.scenario.at(START_US + 60 * MINUTE + 1);
    expired.publishes("OrderExpired", { accountId: alice.accountId, cancelledLots: 3 });
    expect(exchange.bids).toEqual(["5@99 (1)"]);
  });

  test("is for the opening auction only, at a limit or at any price", () => {
    const exchange = atPreOpen({ referencePriceTicks: 100, priceBandPpm: 100_000 });
    const atOpen = { validFor: Validity.Opening };
    exchange.buyAtMarket(alice, 6, atOpen).replies("OrderPlaced", { status: OrderStatus.Open });
    expect(exchange.balance(alice, MONEY).held).toBe(660); // The hold is for the end of the band.
    exchange.sell(bob, 4, 100, atOpen);
    at(exchange, 15).publishes("TradeExecuted", { quantityLots: 4, priceTicks: 100 });
    exchange.scenario.at(START_US + 15 * MINUTE + 1).publishes("OrderExpired", { cancelledLots: 2 });
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 99_600, held: 0 });
    exchange.sell(bob, 4, 100, atOpen).isRejected("NoSuchPart");
  });

  test("waits for the closing auction, with its lots set aside", () => {
    const exchange = atPreOpen();
    at(exchange, 20);
    const atClose = { validFor: Validity.Closing };
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 3, atClose).replies("OrderPlaced", { status: 5 }));
    expect([exchange.offers, exchange.balance(alice, SHARES).held]).toEqual([[], 3]);
    exchange.buy(bob, 3, 100).publishesNo("TradeExecuted");
    at(exchange, 55).publishes("OrderTriggered", { orderId });
    at(exchange, 60).publishes("OrderFilled", { orderId, priceTicks: 100, quantityLots: 3 });
  });

  test("is rejected if there is no such part, or with terms that do not fit", () => {
    const exchange = funded();
    // @before exchange 4
    exchange.buy(alice, 1, 100, { validFor: Validity.Day }).isRejected("NoSuchPart");
    for (const validFor of [Validity.Opening, Validity.Closing]) {
      exchange.buy(alice, 1, 100, { validFor }).isRejected("NoSuchPart");
    }
    exchange.buy(alice, 5, 100, { validFor: Validity.Closing, visibleLots: 1 }).isRejected("BadTerms");
  });
});

describe("a trade that would leave the price band", () => {
  const guarded = { referencePriceTicks: 100, priceBandPpm: 50_000, interruptionUs: 2 * MINUTE };

  test("is replaced by an auction, whose price becomes the middle of the band", () => {
    const exchange = funded(guarded);
    exchange.sell(bob, 5, 104);
    exchange.sell(bob, 5, 120);
    const order = exchange.buy(alice, 8, 120);
    order
      .replies("OrderPlaced", { executedLots: 5, remainingLots: 3 })
      .publishes("MarketPhaseChanged", { phase: MarketPhase.Auction, untilUs: START_US + 2 * MINUTE });
    exchange.sell(carol, 3, 110);
    exchange.scenario
      .at(START_US + 2 * MINUTE)
      .publishes("TradeExecuted", { priceTicks: 110, quantityLots: 3 });
    exchange.sell(carol, 1, 114);
    exchange.buy(alice, 1, 114).publishes("TradeExecuted").publishesNo("MarketPhaseChanged");
  });

  test("ends a market order, which does not wait for the auction", () => {
    const exchange = funded(guarded);
    exchange.sell(bob, 5, 104);
    exchange.sell(bob, 5, 120);
    exchange
      .buyAtMarket(alice, 8)
      .replies("OrderPlaced", { status: OrderStatus.Cancelled, executedLots: 5 })
      .publishes("MarketPhaseChanged", { phase: MarketPhase.Auction });
    expect(exchange.offers).toEqual(["5@120 (1)"]);
  });
});

test("a few small trades do not carry the price band away from the best bid and offer", () => {
  const exchange = funded({ referencePriceTicks: 100, priceBandPpm: 100_000 });
  exchange.sell(alice, 1, 110);
  exchange.buy(bob, 1, 110);
  exchange.buy(carol, 50, 99);
  exchange.sell(carol, 50, 101);
  exchange.scenario.at(START_US + MINUTE);
  exchange.buy(alice, 1, 112).isRejected("OutsidePriceBand", 111);
});

describe("an operator", () => {
  const setPhase = (exchange: ExchangeScenario, phase: MarketPhase, more: object = {}): Outcome =>
    exchange.byOperator("SetMarketPhase", { marketId: MARKET, phase, ...more });

  test("holds an auction for the requested time", () => {
    const exchange = funded();
    setPhase(exchange, MarketPhase.Auction, { durationUs: MINUTE }).replies("MarketPhaseSet", {
      phase: MarketPhase.Auction,
    });
    exchange.buy(alice, 5, 100);
    exchange.sell(bob, 5, 100);
    exchange.scenario
      .at(START_US + MINUTE)
      .publishes("TradeExecuted")
      .publishes("MarketPhaseChanged", {
        phase: MarketPhase.Open,
      });
  });

  test("restricts a market to resting orders, or excludes market orders", () => {
    const exchange = funded();
    exchange.sell(bob, 5, 100);
    setPhase(exchange, MarketPhase.PostOnly);
    exchange.buy(alice, 1, 100).isRejected("PostOnlyWouldTrade", 100);
    exchange.buy(alice, 1, 99).replies("OrderPlaced");
    setPhase(exchange, MarketPhase.LimitOnly);
    exchange.buyAtMarket(alice, 1).isRejected("NotInThisPhase", MarketPhase.LimitOnly);
    exchange.buy(alice, 1, 100).publishes("TradeExecuted");
    setPhase(exchange, MarketPhase.Closed).isRejected("BadPhase", MarketPhase.Closed);
  });

  test("halts a market in an auction, whose orders trade after it resumes", () => {
    const exchange = atPreOpen();
    exchange.buy(alice, 5, 100);
    exchange.sell(bob, 5, 100);
    exchange.byOperator("HaltMarket", { marketId: MARKET });
    at(exchange, 20).publishesNo("TradeExecuted");
    exchange.byOperator("ResumeMarket", { marketId: MARKET }).publishes("TradeExecuted", { quantityLots: 5 });
  });
});

test("the taker of a trade in an auction is the younger order", () => {
  const exchange = atPreOpen({ makerFeePpm: 10_000, takerFeePpm: 20_000 });
  exchange.sell(bob, 5, 100);
  exchange.buy(alice, 5, 100);
  const opened = at(exchange, 15).publishes("TradeExecuted", { takerSide: Side.Buy });
  const fees = opened.all("OrderFilled").map(({ accountId, feeAmount }) => [accountId, feeAmount]);
  expect(fees).toEqual([
    [bob.accountId, 5],
    [alice.accountId, 10],
  ]);
});
