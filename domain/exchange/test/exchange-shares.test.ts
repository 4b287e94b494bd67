import { expect, test } from "vitest";
import { Trigger } from "../exchange-messages.ts";
import { SHARES } from "../exchange-versions.ts";
import { timesOf } from "../../contract/test/times-of.ts";
import { alice, bob, carol, ExchangeScenario, type Trader } from "./exchange-scenario.ts";

test("an account cannot take all trailing stops of a market", () => {
  const exchange = new ExchangeScenario({ openOrdersMax: 10_000 });
  exchange.scenario.activate(SHARES);
  exchange.withFunds(10_000);
  exchange.sell(bob, 1, 100);
  exchange.buy(carol, 1, 100);
  const trails = (trader: Trader): boolean =>
    exchange.sellAtMarket(trader, 1, { trigger: Trigger.Stop, trailingTicks: 10 }).reply?.["orderId"] !==
    undefined;
  expect(timesOf(() => trails(alice))).toBe(834);
  expect(trails(bob)).toBe(true);
});
