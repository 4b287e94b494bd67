import { describe, expect, test } from "vitest";
import { START_US } from "../../contract/test/scenario.ts";
import { CancelReason, SelfTradePrevention, Side, Trigger } from "../exchange-messages.ts";
import {
  ExchangeScenario,
  MARKET,
  MONEY,
  SHARES,
  alice,
  bob,
  carol,
  orderIdOf,
  plainMarket,
} from "./exchange-scenario.ts";

function funded(market: object = {}): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(2);
  return exchange.withFunds(10_000);
}

describe("a busted trade", () => {
  const fees = { makerFeePpm: 10_000, takerFeePpm: 20_000 };

  test("returns lots, money and fees, and is published to both sides and on the tape", () => {
    const exchange = funded(fees);
    const sold = orderIdOf(exchange.sell(bob, 5, 100));
    exchange.buy(alice, 5, 100);
    exchange
      .byOperator("BustTrade", { marketId: MARKET, tradeId: 1 })
      .replies("TradeBustConfirmed", { priceTicks: 100, quantityLots: 5, quoteAmount: 500 })
      .publishes("TradeBusted", { tradeId: 1 })
      .publishes("FillBusted", { accountId: alice.accountId, side: Side.Buy, feeAmount: 10 })
      .publishes("FillBusted", { accountId: bob.accountId, orderId: sold, feeAmount: 5 });
    for (const trader of [alice, bob]) {
      expect(exchange.balance(trader, MONEY)).toEqual({ free: 10_000, held: 0 });
      expect(exchange.balance(trader, SHARES)).toEqual({ free: 10_000, held: 0 });
    }
    expect(exchange.ledger.violations()).toEqual([]);
    exchange.byOperator("BustTrade", { marketId: MARKET, tradeId: 1 }).isRejected("UnknownTrade", 1);
    exchange.by(alice, "BustTrade", { marketId: MARKET, tradeId: 1 }).isRejected("Forbidden");
  });

  test("changes nothing if an account no longer has what it received", () => {
    const exchange = funded(fees);
    exchange.sell(bob, 5, 100);
    exchange.buy(alice, 5, 100);
    const { accountId } = bob;
    exchange.byOperator("Withdraw", { accountId, assetId: MONEY, amount: 10_400 });
    exchange.byOperator("BustTrade", { marketId: MARKET, tradeId: 1 }).isRejected("CannotBust", accountId);
    expect(exchange.balance(alice, SHARES).free).toBe(10_005);
  });
});

describe("terms of an account", () => {
  const agree = (exchange: ExchangeScenario, accountId: number, terms: object) =>
    exchange.byOperator("SetAccountTerms", { accountId, ...terms });

  test("can be its own fees, in place of the market's", () => {
    const exchange = funded({ makerFeePpm: 10_000, takerFeePpm: 20_000 });
    const terms = { makerFeePpm: 0, takerFeePpm: 5_000 };
    agree(exchange, alice.accountId, terms).replies("AccountTermsState", terms);
    exchange.sell(bob, 10, 100);
    exchange.buy(alice, 10, 100).replies("OrderPlaced", { feeAmount: 5 });
    exchange.buy(alice, 10, 90);
    expect(exchange.balance(alice, MONEY).held).toBe(905);
    exchange.ask(alice, "AccountTerms").replies("AccountTermsState", terms);
    exchange.ask(bob, "AccountTerms", { accountId: alice.accountId }).isRejected("NotOwner");
  });

  test("cannot raise the fee of an open order, whose hold would be too small", () => {
    const exchange = funded({ makerFeePpm: 1_000, takerFeePpm: 1_000 });
    const orderId = orderIdOf(exchange.buy(alice, 10, 90));
    agree(exchange, alice.accountId, { takerFeePpm: 2_000 }).isRejected("FeesWouldRise", orderId);
    agree(exchange, alice.accountId, { takerFeePpm: 500 }).replies("AccountTermsState");
    agree(exchange, alice.accountId, { takerFeePpm: 100_001 }).isRejected("BadFee", 100_000);
  });

  test("can be a group, whose orders do not trade with each other", () => {
    const exchange = funded();
    for (const { accountId } of [alice, bob]) agree(exchange, accountId, { groupId: 7 });
    exchange.sell(bob, 5, 100);
    exchange.sell(carol, 5, 100);
    const selfTradePrevention = SelfTradePrevention.CancelOldest;
    exchange
      .buy(alice, 5, 100, { selfTradePrevention })
      .publishes("SelfTradePrevented")
      .publishes("OrderFilled", { accountId: carol.accountId, quantityLots: 5 });
  });
});

test("the balances of an account are published after its trades, if its terms ask for it", () => {
  const exchange = funded({ takerFeePpm: 10_000 });
  exchange.sell(bob, 5, 100);
  exchange.buy(alice, 2, 100);
  exchange.byOperator("SetAccountTerms", { accountId: alice.accountId, tellsBalances: true });
  const { events } = exchange.buy(alice, 3, 100);
  const told = events.filter(({ template }) => template === "BalanceTraded");
  expect(told.map(({ accountId, assetId, free, held }) => [accountId, assetId, free, held])).toEqual([
    [alice.accountId, SHARES, 10_005, 0],
    [alice.accountId, MONEY, 9_495, 0],
  ]);
  exchange.buy(alice, 3, 100).publishesNo("BalanceTraded");
  exchange
    .byOperator("BustTrade", { marketId: MARKET, tradeId: 2 })
    .publishes("BalanceTraded", { accountId: alice.accountId, assetId: SHARES, free: 10_002 });
});

test("an account owns and bids for no more than its market allows, by any kind of order", () => {
  const exchange = funded({ maximumPositionLots: 10_010 });
  const orderId = orderIdOf(exchange.buy(alice, 6, 10));
  exchange.buy(alice, 5, 10).isRejected("PositionTooLarge", 10_010);
  exchange.buyAtMarket(alice, 5).isRejected("PositionTooLarge");
  const more = { orderId, priceTicks: 10 };
  exchange.by(alice, "AmendOrder", { ...more, quantityLots: 11 }).isRejected("PositionTooLarge");
  exchange.by(alice, "AmendOrder", { ...more, quantityLots: 10 }).replies("AmendConfirmed");
  exchange.sell(alice, 10_000, 20).replies("OrderPlaced");
});

test("a halted account places no new orders, and all its orders are cancelled, including waiting ones", () => {
  const exchange = funded();
  const { accountId } = alice;
  exchange.buy(alice, 5, 100);
  exchange.buy(alice, 5, 120, { trigger: Trigger.Stop, triggerPriceTicks: 110 });
  exchange.buy(bob, 5, 90);
  exchange.by(alice, "HaltAccount", {}).isRejected("Forbidden");
  exchange
    .byOperator("HaltAccount", { accountId })
    .replies("CancelAllConfirmed", { orderCount: 2 })
    .publishes("OrderCancelled", { accountId, reason: CancelReason.Operator });
  expect(exchange.bids).toEqual(["5@90 (1)"]);
  expect(exchange.balance(alice, MONEY)).toEqual({ free: 10_000, held: 0 });
  exchange.buy(alice, 5, 100).isRejected("AccountSuspended", accountId);
  exchange.byOperator("HaltAccount", { accountId: 99 }).isRejected("UnknownAccount", 99);
  exchange.byOperator("SuspendAccount", { accountId, suspended: false });
  exchange.buy(alice, 5, 100).replies("OrderPlaced");
});

test("an account that only places orders to cancel them has to wait, and an account that trades does not", () => {
  const exchange = funded({ unfilledOrdersMax: 3 });
  for (const price of [10, 11]) {
    const orderId = orderIdOf(exchange.buy(alice, 5, price));
    exchange.by(alice, "CancelOrder", { orderId }).replies("CancelConfirmed");
  }
  exchange.buy(alice, 5, 12).replies("OrderPlaced");
  exchange.buy(alice, 5, 12).isRejected("TooManyUnfilledOrders", START_US + 10_000_000);
  exchange.buy(alice, 5, 12, { visibleLots: 1 }).isRejected("TooManyUnfilledOrders");
  exchange.sell(bob, 5, 12).replies("OrderPlaced", { executedLots: 5 }); // Both have traded.
  exchange.buy(alice, 5, 10).replies("OrderPlaced");
  exchange.buy(alice, 5, 10).isRejected("TooManyUnfilledOrders");
  for (let n = 0; n < 3; n++) exchange.sell(bob, 5, 20).replies("OrderPlaced");
  exchange.sell(bob, 5, 20).isRejected("TooManyUnfilledOrders");
  exchange.scenario.at(START_US + 10_000_000);
  exchange.buy(alice, 5, 10).replies("OrderPlaced");
});

test("a delisted market cancels its orders and disappears, and its symbol is free", () => {
  const exchange = funded();
  exchange.buy(alice, 5, 100);
  exchange.sell(bob, 5, 101);
  exchange
    .byOperator("DelistMarket", { marketId: MARKET })
    .replies("MarketOrdersCancelled", { orderCount: 2, openOrderCount: 0 })
    .publishes("MarketDelisted", { marketId: MARKET });
  exchange.buy(alice, 5, 100).isRejected("UnknownMarket", MARKET);
  expect(exchange.ask(alice, "Markets").reply).toMatchObject({ markets: [] });
  expect(exchange.balance(alice, MONEY)).toEqual({ free: 10_000, held: 0 });
  exchange.byOperator("CreateMarket", plainMarket).replies("MarketCreated", { marketId: 2 });
});
