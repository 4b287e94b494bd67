import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { exchangeService, type Message, RejectionCode, Side } from "../exchange-messages.ts";
import { Exchange } from "../exchange-service.ts";
import { alice, bob, carol, ExchangeScenario, MARKET, MONEY, SHARES } from "./exchange-scenario.ts";
import { START_US } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";
import { ALGO_RULES } from "../exchange-versions.ts";

const MINUTE = 60_000_000;

const twap = {
  marketId: MARKET,
  side: Side.Buy,
  quantityLots: 10,
  partCount: 4,
  durationUs: 4 * MINUTE,
};
const ladder = {
  marketId: MARKET,
  side: Side.Buy,
  quantityLots: 10,
  partCount: 3,
  priceTicks: 90,
  toPriceTicks: 80,
};

function open(funds = 10_000, version = 3, market: object = {}): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(version);
  return exchange.withFunds(funds);
}

/** Begins an algo order of Alice. @returns its number */
function begin(exchange: ExchangeScenario, name: "PlaceTwap" | "PlaceLadder", more: object = {}): number {
  const outcome = exchange.by(alice, name, { ...(name === "PlaceTwap" ? twap : ladder), ...more });
  outcome.replies("WorkedOrderState");
  return outcome.reply!["workedOrderId"] as number;
}

/** Returns the newest algo order of Alice. */
function newest(exchange: ExchangeScenario): Message<"WorkedOrderState"> {
  const { orders } = exchange.ask(alice, "WorkedOrders").reply as unknown as {
    orders: Message<"WorkedOrderState">[];
  };
  return orders[0]!;
}

/** Lets minutes pass. @returns the quantity that Alice has executed after each */
function minutes(exchange: ExchangeScenario, count: number): (number | undefined)[] {
  return Array.from({ length: count }, () => {
    exchange.scenario.at(exchange.scenario.now + MINUTE);
    return newest(exchange).executedLots;
  });
}

test("an order is spread over time, and later parts make up for one that found too few offers", () => {
  const exchange = open();
  exchange.sell(bob, 3, 100);
  begin(exchange, "PlaceTwap");
  expect(newest(exchange)).toMatchObject({ isOver: false, placedCount: 1, executedLots: 2 });
  expect(minutes(exchange, 1)).toEqual([3]);
  exchange.sell(bob, 50, 100);
  expect(minutes(exchange, 2)).toEqual([6, 10]);
  expect(newest(exchange)).toMatchObject({
    isOver: true,
    isCancelled: false,
    placedCount: 4,
    remainingLots: 0,
  });
  expect(exchange.scenario.at(START_US + 9 * MINUTE).events).toEqual([]);
  expect(exchange.balance(alice, SHARES)).toEqual({ free: 10_010, held: 0 });
  expect(exchange.balance(alice, MONEY)).toEqual({ free: 9_000, held: 0 });
});

test("parts with a limit price buy nothing above it", () => {
  const exchange = open();
  exchange.sell(bob, 50, 101);
  begin(exchange, "PlaceTwap", { priceTicks: 100 });
  expect(minutes(exchange, 1)).toEqual([0]);
  exchange.sell(bob, 50, 99);
  expect(minutes(exchange, 2)).toEqual([5, 10]);
});

test("the exchange goes on without the client, and on a node that began with a snapshot", () => {
  const exchange = open();
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap");
  begin(exchange, "PlaceLadder");
  exchange.scenario.closeSession();
  const ledger = loadState(new Ledger(), recordState(exchange.ledger, 3));
  const loaded = loadState(new Exchange(ledger), recordState(exchange.exchange, 3), 3);
  expect(recordState(loaded, 3)).toEqual(recordState(exchange.exchange, 3));
  exchange.scenario.replace(exchangeService(loaded));
  minutes(exchange, 9);
  const { orders } = exchange.ask(alice, "WorkedOrders").reply as unknown as { orders: object[] };
  expect(orders).toMatchObject([
    { isOver: false, remainingLots: 10 },
    { isOver: true, isCancelled: false, executedLots: 10 },
  ]);
});

// @before exchange 4
test("after a time without a leader, the parts that are left share the quantity", () => {
  const exchange = open();
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap", { quantityLots: 100, partCount: 10, durationUs: 10 * MINUTE });
  exchange.scenario.at(START_US + 8 * MINUTE + 1);
  expect(newest(exchange)).toMatchObject({ placedCount: 9, executedLots: 50 });
});

test("after a time without a leader, an order catches up gradually", () => {
  const exchange = open(10_000, ALGO_RULES);
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap", { quantityLots: 100, partCount: 10, durationUs: 10 * MINUTE });
  exchange.scenario.at(START_US + 8 * MINUTE + 1);
  expect(newest(exchange)).toMatchObject({ placedCount: 9, executedLots: 30 });
});

test("a part that a halted market refuses is made up for, and a delisted market ends the order", () => {
  const exchange = open();
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap");
  exchange.byOperator("HaltMarket", { marketId: MARKET });
  expect(minutes(exchange, 1)).toEqual([2]);
  expect(newest(exchange)).toMatchObject({
    isOver: false,
    rejection: RejectionCode.MarketHalted,
  });
  exchange.by(alice, "PlaceTwap", twap).isRejected("MarketHalted");
  exchange.byOperator("ResumeMarket", { marketId: MARKET });
  expect(minutes(exchange, 1)).toEqual([6]);
  expect(newest(exchange).rejection).toBe(0);
  exchange.byOperator("DelistMarket", { marketId: MARKET });
  // @before exchange 4
  exchange.scenario.at(START_US + 3 * MINUTE).publishes("WorkedOrderChanged", { isCancelled: true });
  // @before exchange 4
  expect(newest(exchange)).toMatchObject({ rejection: RejectionCode.UnknownMarket, executedLots: 6 });
  expect(newest(exchange)).toMatchObject({ isCancelled: true, executedLots: 6 });
  exchange.by(alice, "PlaceTwap", twap).isRejected("UnknownMarket", MARKET);
});

test("a part for which the money is short trades nothing, and the order goes on when there is money again", () => {
  const exchange = open(300);
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap");
  expect(minutes(exchange, 1)).toEqual([2]);
  expect(newest(exchange).rejection).toBe(RejectionCode.InsufficientFunds);
  exchange.withFunds(10_000, alice);
  expect(minutes(exchange, 2)).toEqual([6, 10]);
});

test.each([
  [
    "its client",
    (exchange: ExchangeScenario, id: number) =>
      exchange.by(alice, "CancelWorkedOrder", { workedOrderId: id }),
  ],
  ["the cancellation of all orders", (exchange: ExchangeScenario) => exchange.by(alice, "CancelAllOrders")],
  ["a suspended account", (exchange: ExchangeScenario) => exchange.byOperator("HaltAccount", alice)],
])("%s ends an order, and no further part follows", (_, cancel) => {
  const exchange = open();
  exchange.sell(bob, 50, 100);
  for (const name of ["PlaceTwap", "PlaceLadder"] as const) {
    const workedOrderId = begin(exchange, name);
    cancel(exchange, workedOrderId);
    expect(newest(exchange)).toMatchObject({ isCancelled: true, remainingLots: 0 });
    exchange.by(alice, "CancelWorkedOrder", { workedOrderId }).isRejected("WorkedOrderOver", workedOrderId);
    expect(exchange.bids).toEqual([]);
    exchange.byOperator("SuspendAccount", { ...alice, suspended: false });
  }
  expect(exchange.scenario.at(START_US + 9 * MINUTE).events).toEqual([]);
});

test("the orders of a ladder rest at equal distances until they trade", () => {
  const exchange = open();
  exchange.buy(alice, 1, 70);
  const workedOrderId = begin(exchange, "PlaceLadder");
  expect(exchange.bids).toEqual(["3@90 (1)", "3@85 (1)", "4@80 (1)", "1@70 (1)"]);
  exchange.sell(bob, 7, 80);
  expect(newest(exchange)).toMatchObject({ isOver: false, remainingLots: 3 });
  exchange.by(bob, "CancelWorkedOrder", { accountId: alice.accountId, workedOrderId }).isRejected("NotOwner");
  exchange.by(bob, "CancelWorkedOrder", { workedOrderId }).isRejected("UnknownWorkedOrder", workedOrderId);
  exchange.sell(bob, 3, 80);
  expect(newest(exchange)).toMatchObject({ isOver: true, isCancelled: false, remainingLots: 0 });
  expect(exchange.bids).toEqual(["1@70 (1)"]);
});

test("a ladder that the account cannot pay leaves no order behind", () => {
  const exchange = open(844);
  exchange.by(alice, "PlaceLadder", ladder).isRejected("InsufficientFunds", 844);
  exchange.withFunds(1, alice);
  begin(exchange, "PlaceLadder");
  expect(exchange.balance(alice, MONEY)).toEqual({ free: 0, held: 845 });
});

test("when the exchange refuses a later order of a ladder, it cancels the others", () => {
  const exchange = open();
  exchange.sell(alice, 1, 85);
  begin(exchange, "PlaceLadder", { priceTicks: 80, toPriceTicks: 90, quantityLots: 3 });
  expect(newest(exchange).isOver).toBe(false);
  exchange.byOperator("ChangeMarket", { marketId: MARKET, unfilledOrdersMax: 2 });
  begin(exchange, "PlaceLadder", { priceTicks: 50, toPriceTicks: 40 });
  expect(newest(exchange)).toMatchObject({
    isCancelled: true,
    placedCount: 2,
    rejection: RejectionCode.TooManyUnfilledOrders,
  });
  expect(exchange.bids).toEqual(["1@80 (1)"]);
});

test.each([
  ["PlaceTwap", { partCount: 1 }, "BadParts", 10],
  ["PlaceTwap", { partCount: 11 }, "BadParts", 10],
  ["PlaceTwap", { partCount: 1_001, quantityLots: 5_000 }, "BadParts", 1_000],
  ["PlaceTwap", { durationUs: 3_999_999 }, "BadDuration", 4_000_000],
  ["PlaceTwap", { durationUs: 31 * 1_440 * MINUTE }, "BadDuration", 30 * 1_440 * MINUTE],
  ["PlaceTwap", { priceTicks: 0 }, "BadPrice", 0],
  ["PlaceTwap", { accountId: bob.accountId }, "NotOwner", bob.accountId],
  ["PlaceLadder", { partCount: 101, quantityLots: 500 }, "BadParts", 100],
  ["PlaceLadder", { toPriceTicks: 0 }, "BadPrice", 0],
  ["PlaceLadder", { marketId: 9 }, "UnknownMarket", 9],
])("%s with %o is rejected as %s", (name, fields, rejection, value) => {
  const exchange = open();
  const order = name === "PlaceTwap" ? twap : ladder;
  exchange.by(alice, name, { ...order, ...fields }).isRejected(rejection, value);
  expect(exchange.ask(alice, "WorkedOrders").reply).toMatchObject({ orders: [] });
});

test("an account has at most 100 worked orders; a new one replaces the oldest that has ended", () => {
  const exchange = open();
  const [first, second] = Array.from({ length: 100 }, () => begin(exchange, "PlaceTwap"));
  exchange.by(alice, "PlaceTwap", twap).isRejected("TooManyWorkedOrders", 100);
  exchange.by(alice, "CancelWorkedOrder", { workedOrderId: second });
  begin(exchange, "PlaceTwap");
  exchange.by(alice, "CancelWorkedOrder", { workedOrderId: second }).isRejected("UnknownWorkedOrder");
  exchange.by(alice, "CancelWorkedOrder", { workedOrderId: first }).replies("WorkedOrderState");
  exchange.by(carol, "PlaceTwap", twap).replies("WorkedOrderState");
});

test.each(["CancelMarketOrders", "DelistMarket"])("%s ends the algo orders of the market at once", (name) => {
  const exchange = open(10_000, 4);
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap");
  begin(exchange, "PlaceLadder");
  const ended = exchange.byOperator(name, { marketId: MARKET }).all("WorkedOrderChanged");
  expect(ended).toMatchObject([{ isCancelled: true }, { isCancelled: true }]);
  expect(exchange.scenario.at(START_US + 9 * MINUTE).events).toEqual([]);
});

test.each([
  ["twice its regular size", {}, [10, 30, 50]],
  ["its regular size, if the market allows no more", { maximumQuantityLots: 15 }, [10, 20, 30]],
])("after a halt, a child order has %s", (_, market, executed) => {
  const exchange = open(100_000, 4, market);
  for (let count = 0; count < 10; count++) exchange.sell(bob, 10, 100);
  begin(exchange, "PlaceTwap", { quantityLots: 100, partCount: 10, durationUs: 10 * MINUTE });
  exchange.byOperator("HaltMarket", { marketId: MARKET });
  const before = minutes(exchange, 7).at(-1);
  exchange.byOperator("ResumeMarket", { marketId: MARKET });
  expect([before, ...minutes(exchange, 2)]).toEqual(executed);
  expect(newest(exchange).isOver).toBe(true);
});

test("a busted trade no longer counts as executed, and is not traded again", () => {
  const exchange = open(10_000, 4);
  exchange.sell(bob, 50, 100);
  begin(exchange, "PlaceTwap");
  exchange.restart();
  exchange
    .byOperator("BustTrade", { marketId: MARKET, tradeId: 1 })
    .publishes("WorkedOrderChanged", { executedLots: 0, remainingLots: 8 });
  expect(minutes(exchange, 3).at(-1)).toBe(8);
});

test.each(["PlaceTwap", "PlaceLadder"])("%s must keep the position limit as a whole", (name) => {
  const exchange = open(10_000, 4, { maximumPositionLots: 10_009 });
  exchange.sell(bob, 50, 100);
  exchange
    .by(alice, name, name === "PlaceTwap" ? twap : ladder)
    .isRejected("PositionTooLarge")
    .publishesNo("OrderAccepted");
});
