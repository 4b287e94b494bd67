import { describe, expect, test } from "vitest";
import {
  CancelReason,
  IfCancelFails,
  MarketPhase,
  RejectionCode,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";
import type { Outcome } from "../../contract/test/scenario.ts";

/** Price and quantity of a buy. */
interface Wish {
  readonly priceTicks: number;
  readonly quantityLots: number;
}

const rules = {
  referencePriceTicks: 100,
  priceBandPpm: 200_000,
  minimumQuantityLots: 2,
  maximumQuantityLots: 60,
  minimumNotional: 500,
  maximumNotional: 5_000,
  maximumPositionLots: 4_040,
};

/** Orders that break one rule each. */
const wrong: [rejection: keyof typeof RejectionCode, wish: Wish][] = [
  ["BadQuantity", { priceTicks: 100, quantityLots: 1 }],
  ["BadQuantity", { priceTicks: 100, quantityLots: 61 }],
  ["BadNotional", { priceTicks: 99, quantityLots: 5 }],
  ["BadNotional", { priceTicks: 101, quantityLots: 50 }],
  ["OutsidePriceBand", { priceTicks: 79, quantityLots: 10 }],
  ["OutsidePriceBand", { priceTicks: 121, quantityLots: 10 }],
  ["PositionTooLarge", { priceTicks: 90, quantityLots: 41 }],
  ["InsufficientFunds", { priceTicks: 101, quantityLots: 40 }],
];

const right: Wish = { priceTicks: 100, quantityLots: 10 };

/** Kinds of orders, with functions that return the reason for a rejection, or that there was none. */
const ways: Record<string, (exchange: ExchangeScenario, wish: Wish) => string> = {
  "a new order": (exchange, wish) => why(exchange.buy(alice, wish.quantityLots, wish.priceTicks)),
  "one that trades at once or not at all": (exchange, wish) =>
    why(
      exchange.buy(alice, wish.quantityLots, wish.priceTicks, { timeInForce: TimeInForce.ImmediateOrCancel }),
    ),
  "one that is amended": (exchange, wish) => {
    const orderId = orderIdOf(exchange.buy(alice, right.quantityLots, right.priceTicks));
    return why(exchange.by(alice, "AmendOrder", { orderId, ...wish }));
  },
  "one that replaces another": (exchange, { priceTicks, quantityLots }) => {
    const cancelOrderId = orderIdOf(exchange.buy(alice, right.quantityLots, right.priceTicks));
    const more = { cancelOrderId, ifCancelFails: IfCancelFails.Stop };
    return why(exchange.by(alice, "ReplaceOrder", { ...order, priceTicks, quantityLots, ...more }));
  },
  "one with others behind it": (exchange, wish) => {
    const behind = {
      takeProfitPriceTicks: Math.max(115, wish.priceTicks + 1),
      stopPriceTicks: Math.min(85, wish.priceTicks - 1),
    };
    return why(exchange.by(alice, "PlaceBracket", { ...order, ...wish, ...behind }));
  },
  "one that waits for its trigger, whose price is held against the band of then": (exchange, wish) => {
    const stop = { trigger: Trigger.Stop, triggerPriceTicks: 110 };
    const refusal = why(exchange.buy(alice, wish.quantityLots, wish.priceTicks, stop));
    if (refusal !== "allowed") return refusal;
    exchange.sell(bob, 5, 110);
    const refused = exchange.buy(carol, 5, 110).all("OrderCancelled");
    return refused[0]?.["reason"] === CancelReason.Refused ? "OutsidePriceBand" : refusal;
  },
  "an iceberg": (exchange, wish) =>
    why(exchange.buy(alice, wish.quantityLots, wish.priceTicks, { visibleLots: 1 })),
  "a side of a quote": (exchange, wish) =>
    why(
      exchange.by(alice, "PlaceQuote", {
        marketId: MARKET,
        bidPriceTicks: wish.priceTicks,
        bidQuantityLots: wish.quantityLots,
        offerPriceTicks: 0,
        offerQuantityLots: 0,
      }),
    ),
  "one for an auction": (exchange, wish) => {
    exchange.byOperator("SetMarketPhase", { marketId: MARKET, phase: MarketPhase.Auction });
    return why(exchange.buy(alice, wish.quantityLots, wish.priceTicks));
  },
};

const order = {
  marketId: MARKET,
  side: Side.Buy,
  type: 0,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.None,
  postOnly: false,
};

function why({ reply }: Outcome): string {
  const { bidRejection, placedRejection, rejection } = reply!;
  const code = Number(bidRejection ?? placedRejection ?? 0);
  if (code === 0) return (rejection as string | undefined) ?? "allowed";
  return Object.entries(RejectionCode).find(([, value]) => value === code)![0];
}

describe("the rules of a market apply to every kind of order", () => {
  test.each(Object.keys(ways))("for %s", (way) => {
    const refusals = wrong.map(([, wish]) => [ways[way]!(marketWithRules(), wish), wish]);
    expect(refusals).toEqual(wrong);
    expect(ways[way]!(marketWithRules(), right)).toBe("allowed");
  });
});

function marketWithRules(): ExchangeScenario {
  const exchange = new ExchangeScenario(rules);
  exchange.scenario.activate(2);
  return exchange.withFunds(4_000);
}
