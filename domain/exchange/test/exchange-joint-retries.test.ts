import { expect, test } from "vitest";
import { type Outcome, START_US } from "../../contract/test/scenario.ts";
import { exchangeLimits } from "../exchange-limits.ts";
import {
  IfCancelFails,
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "../exchange-messages.ts";
import { WHOLE_REPLIES } from "../exchange-versions.ts";
import { FAILED_REPLACEMENTS_MAX, FailedReplacements } from "../orders/failed-replacements.ts";
import { alice, bob, ExchangeScenario, MARKET, orderIdOf } from "./exchange-scenario.ts";

const bid = {
  marketId: MARKET,
  side: Side.Buy,
  type: OrderType.Limit,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.None,
  postOnly: true,
  priceTicks: 98,
  quantityLots: 2,
  clientOrderId: 7,
};

/** Opens a market with an offer at 101, and Alice's bid of 5 lots, which `replace` replaces. */
function opened(): { exchange: ExchangeScenario; replace: (fields?: object) => Outcome } {
  const exchange = new ExchangeScenario().withFunds(10_000);
  exchange.scenario.activate(WHOLE_REPLIES);
  exchange.sell(bob, 1, 101, { clientOrderId: 1 });
  const cancelOrderId = orderIdOf(exchange.buy(alice, 5, 99));
  const command = { ...bid, cancelOrderId, ifCancelFails: IfCancelFails.Stop };
  return { exchange, replace: (fields) => exchange.by(alice, "ReplaceOrder", { ...command, ...fields }) };
}

test("a retry of a replacement gets the first reply, also after a restart and the end of the new order", () => {
  const { exchange, replace } = opened();
  const { reply } = replace().replies("OrderReplaced", { cancelledLots: 5 });
  expect(replace()).toEqual({ reply, events: [] });
  exchange.by(alice, "CancelOrder", { clientOrderId: 7 });
  exchange.restart();
  expect(replace()).toEqual({ reply, events: [] });
});

test("a replacement that repeats the new order but names another old one cancels nothing, and says so", () => {
  const { exchange, replace } = opened();
  replace();
  const cancelOrderId = orderIdOf(exchange.buy(alice, 3, 90));
  replace({ cancelOrderId }).replies("OrderReplaced", { cancelledLots: 0 }).publishesNo("OrderCancelled");
});

test("a retry of a replacement whose new order was rejected gets the first reply, although the order would pass now", () => {
  const { exchange, replace } = opened();
  const crossing = { priceTicks: 101, ifCancelFails: IfCancelFails.GoOn };
  const rejected = { placedRejection: RejectionCode.PostOnlyWouldTrade, placedRejectionValue: 101 };
  const { reply } = replace(crossing).replies("OrderReplaced", { cancelledLots: 5, ...rejected });
  exchange.by(bob, "CancelOrder", { clientOrderId: 1 });
  exchange.restart();
  expect(replace(crossing)).toEqual({ reply, events: [] });
});

test("a failed replacement does not take its client order id, and is forgotten like a closed order", () => {
  const { exchange, replace } = opened();
  replace({ priceTicks: 101 });
  replace({ priceTicks: 101, clientOrderName: "other" }).isRejected("OrderClosed");
  exchange.scenario.at(START_US + exchangeLimits.rememberedUs);
  replace({ priceTicks: 101 }).isRejected("OrderClosed");
  exchange.by(alice, "PlaceOrder", bid).publishes("OrderAccepted");
});

test("the oldest failed replacement makes room for a new one", () => {
  const failed = new FailedReplacements(1_000);
  for (let nth = 0; nth <= FAILED_REPLACEMENTS_MAX; nth++) {
    failed.add({ request: `${nth}`, atUs: 0, cancelledLots: 1, rejection: 1, hasValue: false, value: 0 });
  }
  expect([failed.find("0", 0), failed.find("1", 0)?.request]).toEqual([undefined, "1"]);
});

test("a retry of a bracket gets the ids of the legs again", () => {
  const { exchange } = opened();
  const bracket = { ...bid, takeProfitPriceTicks: 110, stopPriceTicks: 90 };
  const { reply } = exchange.by(alice, "PlaceBracket", bracket);
  expect(reply).toHaveProperty("stopOrderId");
  exchange.restart();
  expect(exchange.by(alice, "PlaceBracket", bracket)).toEqual({ reply, events: [] });
});

test("a rejected side of a quote has the value of its rejection", () => {
  const { exchange } = opened();
  const quote = { bidPriceTicks: 101, bidQuantityLots: 1, offerPriceTicks: 120, offerQuantityLots: 20_000 };
  exchange.by(alice, "PlaceQuote", { marketId: MARKET, ...quote }).replies("QuotePlaced", {
    bidRejection: RejectionCode.PostOnlyWouldTrade,
    bidRejectionValue: 101,
    offerRejection: RejectionCode.InsufficientFunds,
    offerRejectionValue: 10_000,
  });
});
