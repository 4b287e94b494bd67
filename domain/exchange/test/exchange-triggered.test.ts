import { expect, test } from "vitest";
import { MarketPhase, OrderStatus, Trigger } from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";
import { START_US } from "../../contract/test/scenario.ts";

const HOUR = 3_600_000_000;
const { Auction, Halted, LimitOnly, PostOnly, PreOpen } = MarketPhase;

/**
 * Opens a market in this phase, an hour after an auction has closed it and triggered two stops of Alice's.
 */
function nextMorning(phase: MarketPhase | undefined) {
  const exchange = new ExchangeScenario();
  exchange.scenario.activate(3);
  exchange.withFunds(10_000);
  exchange.sell(bob, 1, 100);
  exchange.buy(carol, 1, 100);
  for (const opensAtUs of [START_US, START_US + 2 * HOUR]) {
    const hours = { opensAtUs, closesAtUs: opensAtUs + HOUR, closingAuctionUs: HOUR / 2 };
    exchange.byOperator("ScheduleTradingHours", { marketId: MARKET, ...hours });
  }
  const stop = { trigger: Trigger.Stop, triggerPriceTicks: 95 };
  const limitId = orderIdOf(exchange.sell(alice, 2, 90, stop));
  const marketId = orderIdOf(exchange.sellAtMarket(alice, 2, stop));
  exchange.scenario.at(START_US + HOUR / 2);
  exchange.sell(bob, 1, 94);
  exchange.buy(carol, 1, 94);
  exchange.scenario.at(START_US + HOUR).publishes("TradeExecuted", { priceTicks: 94 });
  const { orders } = exchange.ask(alice, "OpenOrders").reply as unknown as { orders: object[] };
  expect(orders).toMatchObject([{ status: OrderStatus.Waiting }, { status: OrderStatus.Waiting }]);
  if (phase !== undefined) exchange.byOperator("SetMarketPhase", { marketId: MARKET, phase });
  exchange.scenario.at(START_US + 2 * HOUR);
  const isWaiting = (orderId: number): boolean => {
    const open = exchange.ask(alice, "OpenOrders").reply as unknown as {
      orders: { orderId: number; status: OrderStatus }[];
    };
    return open.orders.some((each) => each.orderId === orderId && each.status === OrderStatus.Waiting);
  };
  return { exchange, limitId, marketId, isWaiting };
}

test.each([
  ["is open", undefined, { limit: false, market: false }],
  ["gathers orders", PreOpen, { limit: false, market: true }],
  ["holds an auction", Auction, { limit: false, market: true }],
  ["takes limit orders only", LimitOnly, { limit: false, market: true }],
  ["takes orders that rest", PostOnly, { limit: false, market: true }],
  ["is halted", Halted, { limit: true, market: true }],
] as const)(
  "a triggered order comes in when the market %s, if the same order typed then would be taken",
  (_name, phase, waits) => {
    const { exchange, isWaiting, limitId, marketId } = nextMorning(phase);
    expect({ limit: isWaiting(limitId), market: isWaiting(marketId) }).toEqual(waits);
    const typed = [exchange.sell(bob, 2, 91), exchange.sellAtMarket(bob, 2)];
    expect(typed.map(({ reply }) => reply!.template === "Rejected")).toEqual([waits.limit, waits.market]);
    exchange.byOperator("ResumeMarket", { marketId: MARKET });
    expect([isWaiting(limitId), isWaiting(marketId)]).toEqual([false, false]);
  },
);
