import { describe, expect, test } from "vitest";
import { CancelReason, OrderStatus, OrderType, Side, TimeInForce, Trigger } from "../exchange-messages.ts";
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

const stopAt = (triggerPriceTicks: number): object => ({ trigger: Trigger.Stop, triggerPriceTicks });
const takeProfitAt = (triggerPriceTicks: number): object => ({
  trigger: Trigger.TakeProfit,
  triggerPriceTicks,
});

/** Opens an exchange whose last trade was at 100, with offers above and bids below. */
function tradingAt100(market: object = {}): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(2);
  exchange.withFunds(100_000);
  exchange.sell(bob, 1, 100);
  exchange.buy(bob, 1, 100);
  for (const distance of [1, 2, 3, 4, 5]) {
    exchange.buy(bob, 10, 100 - distance);
    exchange.sell(bob, 10, 100 + distance);
  }
  return exchange;
}

describe("a stop order", () => {
  test("waits outside of the book, and sells at market when the price has fallen to its trigger", () => {
    const exchange = tradingAt100();
    const bids = exchange.bids;
    const placed = exchange.sellAtMarket(alice, 5, stopAt(98));
    placed
      .replies("OrderPlaced", { status: OrderStatus.Waiting, remainingLots: 5 })
      .publishes("OrderWaits", { triggerPriceTicks: 98 })
      .publishesNo("BookLevelChanged");
    expect(exchange.balance(alice, SHARES)).toEqual({ free: 99_995, held: 5 });
    expect(exchange.bids).toEqual(bids);
    exchange.sell(carol, 10, 99).publishesNo("OrderTriggered");
    exchange
      .sell(carol, 1, 98)
      .publishes("OrderTriggered", { accountId: alice.accountId, orderId: orderIdOf(placed) })
      .publishes("OrderFilled", { accountId: alice.accountId, priceTicks: 98, quantityLots: 5 });
    expect(exchange.ask(alice, "OpenOrders").reply).toMatchObject({ orders: [] });
  });

  test("with a limit price rests there when it cannot trade at once", () => {
    const exchange = tradingAt100();
    const orderId = orderIdOf(exchange.buy(alice, 50, 102, stopAt(101)));
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 94_900, held: 5_100 });
    exchange.buy(carol, 1, 101).publishes("OrderTriggered", { orderId });
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", { executedLots: 19, remainingLots: 31 });
    expect(exchange.bids[0]).toBe("31@102 (1)");
  });

  test("is rejected if the last price is already beyond its trigger, or if it names none", () => {
    const exchange = tradingAt100();
    exchange.sellAtMarket(alice, 5, stopAt(100)).isRejected("BadTrigger", 100);
    exchange.buyAtMarket(alice, 5, stopAt(99)).isRejected("BadTrigger", 100);
    exchange.buyAtMarket(alice, 5, { trigger: Trigger.Stop }).isRejected("BadTrigger", 100);
    exchange.buyAtMarket(alice, 5, { triggerPriceTicks: 110 }).isRejected("BadTerms");
  });

  test("that buys at market holds its cost at the trigger price, and buys as much as the account can pay", () => {
    const exchange = tradingAt100();
    exchange.byOperator("Withdraw", { accountId: alice.accountId, assetId: MONEY, amount: 98_985 });
    const orderId = orderIdOf(exchange.buyAtMarket(alice, 10, stopAt(101)));
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 5, held: 1_010 });
    const filled = exchange
      .buy(carol, 10, 101)
      .all("OrderFilled")
      .filter((fill) => fill["orderId"] === orderId);
    expect(filled).toMatchObject([{ priceTicks: 102, quantityLots: 9, remainingLots: 0 }]);
  });

  test("is cancelled if a rule of the market does not allow it when it is triggered", () => {
    const exchange = tradingAt100({ referencePriceTicks: 100, priceBandPpm: 50_000 });
    const orderId = orderIdOf(exchange.sell(alice, 5, 80, stopAt(98)));
    exchange.sell(carol, 11, 98).publishes("OrderCancelled", { orderId, reason: CancelReason.Refused });
    expect(exchange.balance(alice, SHARES)).toEqual({ free: 100_000, held: 0 });
  });

  test("that is triggered may trigger others, which follow it, the oldest first", () => {
    const exchange = tradingAt100();
    const deepest = orderIdOf(exchange.sellAtMarket(alice, 1, stopAt(96)));
    const first = orderIdOf(exchange.sellAtMarket(carol, 21, stopAt(98)));
    const second = orderIdOf(exchange.sellAtMarket(alice, 1, stopAt(98)));
    const triggered = exchange.sell(bob, 11, 98).all("OrderTriggered");
    // The sale of the first order moves the price down to 96, and the order that waited there is older than
    // the second one.
    expect(triggered.map((event) => event["orderId"])).toEqual([first, deepest, second]);
  });

  test("can be cancelled", () => {
    const exchange = tradingAt100();
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, stopAt(98)));
    // @before exchange 3
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 4 }).isRejected("CannotBeAmended", orderId);
    exchange
      .by(alice, "CancelOrder", { orderId })
      .replies("CancelConfirmed", { cancelledLots: 5 })
      .publishesNo("BookLevelChanged");
    exchange.sell(carol, 21, 98).publishesNo("OrderTriggered");
  });
});

test("a take-profit order sells when the price has risen to its trigger", () => {
  const exchange = tradingAt100();
  exchange.sellAtMarket(alice, 5, takeProfitAt(100)).isRejected("BadTrigger", 100);
  const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, takeProfitAt(102)));
  exchange.buy(carol, 11, 102).publishes("OrderTriggered", { orderId });
});

test("the trigger price of a trailing stop follows the last price up, but not down", () => {
  const exchange = tradingAt100();
  const trailing = { trigger: Trigger.Stop, trailingTicks: 3 };
  const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
  const triggerPrice = (): unknown => exchange.ask(alice, "Order", { orderId }).reply!["triggerPriceTicks"];
  expect(triggerPrice()).toBe(97);
  exchange.buy(carol, 11, 102);
  expect(triggerPrice()).toBe(99);
  exchange.sell(carol, 1, 100, { timeInForce: TimeInForce.ImmediateOrCancel });
  expect(triggerPrice()).toBe(99);
  exchange.sell(carol, 1, 99).publishes("OrderTriggered", { orderId });
});

describe("a trailing stop that begins at a price", () => {
  const trailing = { trigger: Trigger.Stop, trailingTicks: 2, trailsFromPriceTicks: 102 };

  test("sleeps until the last price has risen to it, and follows the price from then on", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
    const state = (): object => exchange.ask(alice, "Order", { orderId }).reply!;
    exchange.sell(carol, 11, 98).publishesNo("OrderTriggered");
    expect(state()).toMatchObject({ trailingTicks: 2, trailsFromPriceTicks: 102 });
    expect(state()).not.toHaveProperty("triggerPriceTicks");
    exchange.buy(carol, 11, 102);
    expect(state()).toMatchObject({ triggerPriceTicks: 100 });
    exchange.buy(carol, 10, 103);
    exchange.buy(bob, 1, 101);
    exchange.sell(carol, 1, 101).publishes("OrderTriggered", { orderId });
  });

  test("gets another distance while it sleeps, and an earlier beginning is refused", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
    exchange
      .by(alice, "AmendOrder", { orderId, quantityLots: 5, trailingTicks: 1 })
      .replies("AmendConfirmed");
    exchange.buy(carol, 11, 102);
    exchange.buy(bob, 1, 101);
    exchange.sell(carol, 1, 101).publishes("OrderTriggered", { orderId });
    exchange.sellAtMarket(alice, 5, { ...trailing, trailsFromPriceTicks: 90 }).isRejected("BadTrigger");
    exchange.sellAtMarket(alice, 5, { ...stopAt(90), trailsFromPriceTicks: 110 }).isRejected("BadTrigger");
    exchange.sell(alice, 5, 120, { trailsFromPriceTicks: 110 }).isRejected("BadTerms");
  });

  test("gets another beginning while it sleeps, and none afterwards", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
    const begin = (trailsFromPriceTicks: number, more: object = {}) =>
      exchange.by(alice, "AmendOrder", { orderId, quantityLots: 5, trailsFromPriceTicks, ...more });
    begin(100).isRejected("BadTrigger", 100); // The last price is there.
    begin(101, { trailingTicks: 1 }).replies("AmendConfirmed");
    begin(101).replies("AmendConfirmed");
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", { trailsFromPriceTicks: 101 });
    exchange.buy(carol, 1, 101).publishesNo("OrderTriggered");
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", { triggerPriceTicks: 100 });
    begin(105).isRejected("BadTerms");
    const plainId = orderIdOf(exchange.sell(alice, 5, 120));
    begin(130, { orderId: plainId }).isRejected("BadTerms");
  });

  test("of a buyer waits for a fall, and costs no more than the price at which it would be triggered", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const orderId = orderIdOf(exchange.buyAtMarket(alice, 5, { ...trailing, trailsFromPriceTicks: 98 }));
    expect(exchange.balance(alice, MONEY)).toMatchObject({ held: 500 });
    exchange.buy(carol, 1, 101).publishesNo("OrderTriggered");
    exchange.sell(carol, 11, 98);
    exchange.buy(carol, 11, 101).publishes("OrderTriggered", { orderId });
  });
});

describe("a stop that goes by the book", () => {
  const byBid = { trigger: Trigger.Stop, triggerPriceTicks: 97, triggerSide: Side.Buy };

  test("enters the market when the best bid has fallen to its trigger, whatever the last price is", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    exchange.sellAtMarket(alice, 5, { ...byBid, triggerPriceTicks: 99 }).isRejected("BadTrigger", 99);
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, byBid));
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", byBid);
    exchange.sell(carol, 10, 99).publishesNo("OrderTriggered");
    exchange
      .sell(carol, 10, 98)
      .publishes("OrderTriggered", { orderId })
      .publishes("OrderFilled", { orderId, priceTicks: 97 });
  });

  test("is triggered by a cancelled bid, and one that trails follows the bids up", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const trailing = { trigger: Trigger.Stop, trailingTicks: 1, triggerSide: Side.Buy };
    const stopId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing)); // The bid is 99.
    const bidId = orderIdOf(exchange.buy(carol, 1, 100));
    exchange.ask(alice, "Order", { orderId: stopId }).replies("OrderState", { triggerPriceTicks: 99 });
    exchange.by(carol, "CancelOrder", { orderId: bidId }).publishes("OrderTriggered", { orderId: stopId });
  });

  test("can wait for another order first, and end a third one", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    const afterOrderId = orderIdOf(exchange.buy(alice, 1, 100));
    const insteadOfOrderId = orderIdOf(exchange.sell(alice, 1, 120, { afterOrderId }));
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 1, { ...byBid, afterOrderId, insteadOfOrderId }));
    exchange.sell(carol, 1, 100).publishes("OrderTriggered", { orderId: insteadOfOrderId });
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", byBid);
    exchange.sell(carol, 10, 99);
    exchange
      .sell(carol, 10, 98)
      .publishes("OrderTriggered", { orderId })
      .publishes("OrderCancelled", { orderId: insteadOfOrderId })
      .publishes("OrderFilled", { orderId, priceTicks: 97 });
  });
});

describe("an iceberg", () => {
  test("shows a part at a time, and each next part goes behind the others of its price", () => {
    const exchange = tradingAt100();
    const orderId = orderIdOf(exchange.sell(alice, 25, 100, { visibleLots: 10 }));
    exchange.sell(carol, 5, 100);
    expect(exchange.offers[0]).toBe("15@100 (2)");
    const fills = exchange.buy(bob, 18, 100).all("OrderFilled");
    const makers = fills.filter(({ liquidity }) => liquidity === 0);
    expect(makers.map(({ accountId, quantityLots }) => [accountId, quantityLots])).toEqual([
      [alice.accountId, 10],
      [carol.accountId, 5],
      [alice.accountId, 3],
    ]);
    expect(exchange.offers[0]).toBe("7@100 (1)");
    exchange.ask(alice, "Order", { orderId }).replies("OrderState", { remainingLots: 12, visibleLots: 10 });
    exchange.by(alice, "CancelOrder", { orderId }).replies("CancelConfirmed", { cancelledLots: 12 });
    expect(exchange.balance(alice, SHARES).held).toBe(0);
  });

  test("is a limit order that may rest", () => {
    const exchange = tradingAt100();
    exchange.sellAtMarket(alice, 5, { visibleLots: 1 }).isRejected("BadTerms");
    exchange.sell(alice, 5, 100, { visibleLots: 0 }).isRejected("BadTerms");
  });
});

describe("a market order by amount", () => {
  test("spends at most that amount, including the fee", () => {
    const exchange = tradingAt100({ takerFeePpm: 10_000 });
    exchange
      .buyAtMarket(alice, 0, { quoteAmount: 1_200 })
      .replies("OrderPlaced", { executedLots: 11, quoteAmount: 1_112, feeAmount: 12 });
  });

  test("sells the quantity that brings the amount", () => {
    const exchange = tradingAt100();
    exchange
      .sellAtMarket(alice, 0, { quoteAmount: 500 })
      .replies("OrderPlaced", { executedLots: 5, quoteAmount: 495 });
  });

  test("is not filled if the book ends before its amount", () => {
    const exchange = tradingAt100();
    exchange.scenario.activate(4);
    const { Cancelled } = OrderStatus;
    const { FillOrKill, NoLiquidity } = CancelReason;
    const buy = (more = {}) => exchange.buyAtMarket(alice, 0, { quoteAmount: 90_000, ...more });
    buy({ timeInForce: TimeInForce.FillOrKill }).replies("OrderPlaced", {
      reason: FillOrKill,
      executedLots: 0,
    });
    buy().replies("OrderPlaced", { status: Cancelled, reason: NoLiquidity }).publishes("OrderFilled");
    buy().replies("OrderPlaced", { status: Cancelled, reason: NoLiquidity, executedLots: 0 });
    exchange.sell(bob, 6, 100);
    buy({ quoteAmount: 699 }).replies("OrderPlaced", { status: OrderStatus.Filled, executedLots: 6 });
  });

  test("has no quantity, and buys at least one lot", () => {
    const exchange = tradingAt100();
    exchange.buyAtMarket(alice, 3, { quoteAmount: 500 }).isRejected("BadTerms");
    exchange.buyAtMarket(alice, 0, { quoteAmount: 50 }).isRejected("BadQuantity", 1);
  });
});

describe("an order that waits", () => {
  function changeable(): ExchangeScenario {
    const exchange = tradingAt100();
    exchange.scenario.activate(3);
    return exchange;
  }

  test("gets another trigger price, limit price and quantity in one step, and holds what it needs then", () => {
    const exchange = changeable();
    const orderId = orderIdOf(exchange.buy(alice, 5, 104, stopAt(102)));
    exchange
      .by(alice, "AmendOrder", { orderId, triggerPriceTicks: 103, priceTicks: 105, quantityLots: 10 })
      .replies("AmendConfirmed", { status: OrderStatus.Waiting, triggerPriceTicks: 103, priceTicks: 105 })
      .publishes("OrderAmended", { priceTicks: 105, quantityLots: 10 })
      .publishes("OrderWaits", { triggerPriceTicks: 103 });
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 98_950, held: 1_050 });
    exchange.buy(carol, 11, 102).publishesNo("OrderTriggered");
    exchange.buy(carol, 10, 103).publishes("OrderTriggered", { orderId });
  });

  test("goes on waiting as before when its change is rejected", () => {
    const exchange = changeable();
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, stopAt(98)));
    const change = (fields: object): ReturnType<typeof exchange.by> =>
      exchange.by(alice, "AmendOrder", { orderId, quantityLots: 5, ...fields });
    change({ triggerPriceTicks: 100 }).isRejected("BadTrigger", 100);
    change({ trailingTicks: 2 }).isRejected("BadTerms");
    change({ priceTicks: 97 }).isRejected("BadPrice", 97);
    change({ triggerPriceTicks: 99, quantityLots: 200_000 }).isRejected("InsufficientFunds");
    exchange.sell(carol, 11, 98).publishes("OrderTriggered", { orderId });
  });

  test("that trails follows the best price so far at its new distance", () => {
    const exchange = changeable();
    const trailing = { trigger: Trigger.Stop, trailingTicks: 5 };
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, trailing));
    exchange.buy(carol, 11, 102); // The best price is 102, and the trigger price 97.
    exchange.sell(carol, 1, 99);
    exchange
      .by(alice, "AmendOrder", { orderId, quantityLots: 5, trailingTicks: 4 })
      .replies("AmendConfirmed", { triggerPriceTicks: 98 });
    exchange
      .by(alice, "AmendOrder", { orderId, quantityLots: 5, trailingTicks: 3 })
      .isRejected("BadTrigger", 99);
  });

  // @before exchange 9
  test("cannot be changed in a log of version 2", () => {
    const exchange = tradingAt100();
    const orderId = orderIdOf(exchange.sellAtMarket(alice, 5, stopAt(98)));
    exchange.by(alice, "AmendOrder", { orderId, quantityLots: 4 }).isRejected("CannotBeAmended", orderId);
  });
});

describe("an order that is only checked", () => {
  const order = {
    marketId: MARKET,
    side: Side.Buy,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    selfTradePrevention: 0,
    postOnly: false,
    priceTicks: 101,
    quantityLots: 15,
  };

  test("shows what it would hold and execute, and changes nothing", () => {
    const exchange = tradingAt100();
    exchange
      .ask(alice, "CheckOrder", order)
      .replies("OrderChecked", { heldAmount: 1_515, executedLots: 10, quoteAmount: 1_010, feeAmount: 0 });
    expect(exchange.balance(alice, MONEY)).toEqual({ free: 100_000, held: 0 });
  });

  test("is rejected as the order would be", () => {
    const exchange = tradingAt100();
    exchange.ask(alice, "CheckOrder", { ...order, quantityLots: 0 }).isRejected("BadQuantity", 1);
    exchange
      .ask(alice, "CheckOrder", { ...order, quantityLots: 1_000 })
      .isRejected("InsufficientFunds", 100_000);
    exchange.byOperator("HaltMarket", { marketId: MARKET });
    exchange.ask(alice, "CheckOrder", order).isRejected("MarketHalted");
  });
});
