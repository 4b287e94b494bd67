import { describe, expect, test } from "vitest";
import {
  CancelCondition,
  CancelReason,
  MarketPhase,
  SelfTradePrevention,
  TimeInForce,
} from "../exchange-messages.ts";
import { exchangeLimits } from "../exchange-limits.ts";
import { ExchangeScenario, MARKET, MONEY, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";
import { START_US } from "../../contract/test/scenario.ts";

const MINUTE = 60_000_000;

/** Opens an exchange of version 2, in which each trader has this amount of both assets. */
function exchangeWith(market: object = {}, amount = 100_000): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(2);
  return exchange.withFunds(amount);
}

describe("the smallest notional", () => {
  test("applies to limit orders, market orders and amendments", () => {
    const exchange = exchangeWith({ minimumNotional: 500 });
    exchange.sell(bob, 10, 100);
    exchange.buy(alice, 4, 100).isRejected("BadNotional", 500);
    exchange.buyAtMarket(alice, 4).isRejected("BadNotional", 500);
    exchange.buyAtMarket(alice, 5).replies("OrderPlaced", { executedLots: 5 });
    const orderId = orderIdOf(exchange.buy(alice, 9, 90));
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 5 }).isRejected("BadNotional", 500);
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 6 }).replies("AmendConfirmed");
  });

  test("applies to all lots of a market order, including those that the book does not have", () => {
    const exchange = exchangeWith({ minimumNotional: 500 });
    exchange.sell(bob, 5, 100);
    exchange.buyAtMarket(alice, 1).isRejected("BadNotional", 500);
    exchange
      .buyAtMarket(alice, 7)
      .replies("OrderPlaced", { executedLots: 5, reason: CancelReason.NoLiquidity });
    exchange
      .buyAtMarket(alice, 1)
      .replies("OrderPlaced", { executedLots: 0, reason: CancelReason.NoLiquidity });
  });
});

describe("a market order to buy", () => {
  test("holds the cost of its lots, and not the worst price for all of them", () => {
    const exchange = exchangeWith({}, 1_100);
    exchange.sell(bob, 9, 100);
    exchange.sell(bob, 1, 200);
    exchange.buyAtMarket(alice, 10).replies("OrderPlaced", { executedLots: 10, quoteAmount: 1_100 });
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 0, held: 0 });
  });

  test("continues with the next lots after its account's own ones are cancelled", () => {
    const exchange = exchangeWith();
    exchange.sell(alice, 5, 100);
    exchange.sell(bob, 5, 110);
    exchange
      .buyAtMarket(alice, 5, { selfTradePrevention: SelfTradePrevention.CancelOldest })
      .replies("OrderPlaced", { executedLots: 5, quoteAmount: 550 });
  });
});

test("an order cut into pieces pays no less in fees", () => {
  const exchange = exchangeWith({ takerFeePpm: 2_500, makerFeePpm: 0 });
  exchange.sell(bob, 100, 10);
  exchange.buy(alice, 50, 10).replies("OrderPlaced", { feeAmount: 2 }); // 1.25, rounded up.
  let fees = 0;
  for (let n = 0; n < 50; n++) fees += exchange.buy(carol, 1, 10).reply!["feeAmount"] as number;
  expect(fees).toBe(50); // Each fee is rounded up by itself.
});

test("orders at far prices use their account's share of memory, and not that of others", () => {
  const { pagesOfAccountMax } = exchangeLimits;
  const exchange = exchangeWith({ openOrdersMax: 10_000 }, 10_000);
  const far = (n: number): number => 1_024 * (n + 1);
  for (let n = 0; n < pagesOfAccountMax; n++) exchange.sell(alice, 1, far(n)).replies("OrderPlaced");
  exchange.sell(alice, 1, far(pagesOfAccountMax)).isRejected("BookFull", pagesOfAccountMax);
  exchange.sell(alice, 1, far(0) + 1).replies("OrderPlaced"); // The price is near another order's.
  exchange.sell(bob, 1, far(pagesOfAccountMax)).replies("OrderPlaced");
  exchange.sell(alice, 1, far(pagesOfAccountMax)).replies("OrderPlaced"); // The price is near an order of another account.
});

describe("the price band", () => {
  const banded = { referencePriceTicks: 1_000, priceBandPpm: 100_000 };

  test("ignores short moves of the price, and follows the trades after a minute", () => {
    const exchange = exchangeWith(banded);
    exchange.sell(alice, 1, 1_100);
    exchange.buy(bob, 1, 1_100).publishes("TradeExecuted");
    exchange.sell(alice, 1, 1_101).isRejected("OutsidePriceBand", 1_100);
    exchange.buy(bob, 1, 900).replies("OrderPlaced");
    exchange.scenario.at(START_US + MINUTE);
    exchange.sell(alice, 1, 1_210).replies("OrderPlaced");
    exchange.buy(bob, 1, 900).isRejected("OutsidePriceBand", 990);
  });

  test("moves to the middle that an operator sets", () => {
    const exchange = exchangeWith(banded);
    exchange.buy(bob, 1, 2_000).isRejected("OutsidePriceBand", 1_100);
    exchange
      .byOperator("ChangeMarket", { marketId: MARKET, referencePriceTicks: 2_000 })
      .replies("MarketChanged", { referencePriceTicks: 2_000, priceBandPpm: 100_000 })
      .publishes("MarketRulesChanged", { marketId: MARKET, referencePriceTicks: 2_000 });
    exchange.buy(bob, 1, 2_000).replies("OrderPlaced");
  });
});

describe("an operator", () => {
  test("halts a market, in which orders may then only be cancelled, and resumes it", () => {
    const exchange = exchangeWith();
    const orderId = orderIdOf(exchange.buy(alice, 5, 100));
    exchange
      .byOperator("HaltMarket", { marketId: MARKET })
      .replies("MarketHalted")
      .publishes("MarketPhaseChanged", { phase: MarketPhase.Halted });
    exchange.buy(bob, 1, 100).isRejected("MarketHalted");
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 1 }).isRejected("MarketHalted");
    exchange.by(alice, "CancelOrder", { orderId }).replies("CancelConfirmed");
    exchange.byOperator("HaltMarket", { marketId: MARKET }).publishesNo("MarketPhaseChanged");
    exchange
      .byOperator("ResumeMarket", { marketId: MARKET })
      .replies("MarketResumed", { phase: MarketPhase.Open });
    exchange.buy(bob, 1, 100).replies("OrderPlaced");
  });

  test("cannot resume a market into its closed hours, but can cancel the trading hours", () => {
    const exchange = exchangeWith();
    const hours = { opensAtUs: START_US + MINUTE, closesAtUs: START_US + 2 * MINUTE };
    exchange.byOperator("HaltMarket", { marketId: MARKET });
    exchange.byOperator("ScheduleTradingHours", { marketId: MARKET, ...hours });
    exchange
      .byOperator("ResumeMarket", { marketId: MARKET })
      .replies("MarketResumed", { phase: MarketPhase.Closed });
    exchange
      .byOperator("ClearTradingHours", { marketId: MARKET })
      .replies("TradingHoursCleared", { phase: MarketPhase.Open });
    exchange.buy(bob, 1, 100).replies("OrderPlaced");
  });

  test("raises fees only while no order is open", () => {
    const exchange = exchangeWith({ takerFeePpm: 100 });
    const orderId = orderIdOf(exchange.buy(alice, 5, 100));
    exchange
      .byOperator("ChangeMarket", { marketId: MARKET, makerFeePpm: 101 })
      .isRejected("MarketHasOrders", 1);
    exchange.byOperator("ChangeMarket", { marketId: MARKET, makerFeePpm: 100 }).replies("MarketChanged");
    exchange.by(alice, "CancelOrder", { orderId });
    exchange.byOperator("ChangeMarket", { marketId: MARKET, makerFeePpm: 101 }).replies("MarketChanged");
  });

  test("keeps tick size and lot size, even in a market that never had an order", () => {
    const exchange = exchangeWith({ tickSize: 1, lotSize: 1 });
    exchange.scenario.activate(4);
    for (const changes of [{ tickSize: 2 }, { lotSize: 2 }]) {
      exchange
        .byOperator("ChangeMarket", { marketId: MARKET, ...changes })
        .isRejected("UnitsAreFixed", MARKET);
    }
    exchange
      .byOperator("ChangeMarket", { marketId: MARKET, tickSize: 1, lotSize: 1 })
      .replies("MarketChanged");
    exchange.byOperator("ChangeMarket", { marketId: MARKET, tickSize: 0 }).isRejected("BadMarket", 5);
  });

  test("cancels all orders of a market", () => {
    const exchange = exchangeWith();
    exchange.buy(alice, 5, 100);
    exchange.sell(bob, 5, 110);
    exchange
      .byOperator("CancelMarketOrders", { marketId: MARKET })
      .replies("MarketOrdersCancelled", { orderCount: 2, openOrderCount: 0 })
      .publishes("OrderCancelled", { accountId: alice.accountId, reason: CancelReason.Operator });
    expect([exchange.bids, exchange.offers]).toEqual([[], []]);
  });
});

describe("a repeated order", () => {
  test("gets the first result for ten minutes, however many others were closed in the meantime", () => {
    const exchange = exchangeWith();
    exchange.sell(bob, 500, 10);
    const first = exchange.buy(alice, 1, 10, { clientOrderId: 1 }).reply;
    for (let n = 2; n < 200; n++) exchange.buy(alice, 1, 10, { clientOrderId: n });
    expect(exchange.buy(alice, 1, 10, { clientOrderId: 1 }).reply).toEqual(first);
    exchange
      .buy(alice, 2, 10, { clientOrderId: 1 })
      .isRejected("ClientOrderIdTaken", first!["orderId"] as number);
    exchange.scenario.at(START_US + 10 * MINUTE);
    expect(exchange.buy(alice, 1, 10, { clientOrderId: 1 }).reply).not.toMatchObject({
      orderId: first!["orderId"],
    });
  });

  test("is closed, not unknown, if its id is known to be a former one", () => {
    const exchange = exchangeWith();
    const orderId = orderIdOf(exchange.buy(alice, 5, 100));
    exchange.sell(bob, 5, 100);
    exchange.by(alice, "CancelOrder", { orderId }).isRejected("OrderClosed", orderId);
    exchange
      .by(alice, "CancelOrder", { orderId: orderId + 1_000 })
      .isRejected("UnknownOrder", orderId + 1_000);
  });
});

describe("an open order", () => {
  test("gets another expiry and keeps its place", () => {
    const exchange = exchangeWith();
    const dated = { timeInForce: TimeInForce.GoodTillDate, expiresAtUs: START_US + 10 };
    const orderId = orderIdOf(exchange.buy(alice, 5, 100, dated));
    exchange
      .by(alice, "AmendOrder", { orderId, quantityLots: 5, expiresAtUs: START_US + 20 })
      .replies("AmendConfirmed", { keptPriority: true });
    exchange.scenario.at(START_US + 19).publishesNo("OrderExpired");
    exchange.scenario.at(START_US + 20).publishes("OrderExpired", { orderId });
  });

  test("can be cancelled on the condition that it is new, or that it is partly executed", () => {
    const exchange = exchangeWith();
    const orderId = orderIdOf(exchange.buy(alice, 5, 100));
    exchange.sell(bob, 2, 100);
    exchange
      .by(alice, "CancelOrder", { orderId, onlyWhen: CancelCondition.New })
      .isRejected("OtherOrderStatus", 2);
    exchange
      .by(alice, "CancelOrder", { orderId, onlyWhen: CancelCondition.PartlyFilled })
      .replies("CancelConfirmed", { cancelledLots: 3, executedLots: 2 });
    expect(exchange.ask(alice, "OpenOrders").reply).toMatchObject({ orders: [] });
  });
});

test("an asset has few enough decimals for thousands of units to exist", () => {
  const exchange = exchangeWith();
  exchange.byOperator("CreateAsset", { code: "WEI", decimals: 18 }).isRejected("BadDecimals", 18);
  const { assetId } = exchange.byOperator("CreateAsset", { code: "ETH", decimals: 12 }).reply!;
  const amount = 9_000 * 10 ** 12;
  exchange.byOperator("Deposit", { accountId: alice.accountId, assetId, amount }).replies("BalanceMoved");
});
