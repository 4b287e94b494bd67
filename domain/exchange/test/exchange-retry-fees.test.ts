import { describe, expect, test } from "vitest";
import { WHOLE_REPLIES } from "../exchange-versions.ts";
import { alice, bob, ExchangeScenario, MARKET } from "./exchange-scenario.ts";

describe("the retry of an order that has traded again", () => {
  /** Alice's bid pays 40 on arrival and 60 later, and then the taker rate falls to 0.5%. @returns a retry's fee */
  function traded(version: number): { exchange: ExchangeScenario; retry: () => unknown } {
    const rates = { makerFeePpm: 10_000, takerFeePpm: 10_000 };
    const exchange = new ExchangeScenario(rates).withFunds(100_000);
    exchange.scenario.activate(version);
    exchange.sell(bob, 4, 1_000);
    const retry = (): unknown => exchange.buy(alice, 20, 1_000, { clientOrderId: 1 }).reply!["feeAmount"];
    expect(retry()).toBe(40);
    exchange.sell(bob, 6, 1_000);
    exchange.byOperator("ChangeMarket", { marketId: MARKET, takerFeePpm: 5_000 }).replies("MarketChanged");
    return { exchange, retry };
  }

  test("has the first reply's fee after a change of rates, its end, a restart and the market's end", () => {
    const { exchange, retry } = traded(WHOLE_REPLIES);
    expect(retry()).toBe(40);
    exchange.sell(bob, 10, 1_000);
    expect(retry()).toBe(40);
    exchange.restart();
    expect(retry()).toBe(40);
    exchange.byOperator("DelistMarket", { marketId: MARKET });
    expect(retry()).toBe(40);
  });

  // @before exchange 9
  test("has a fee at the present rate if the order is older than version 7, with or without a restart", () => {
    const { exchange, retry } = traded(WHOLE_REPLIES - 1);
    expect(retry()).toBe(20);
    exchange.scenario.activate(WHOLE_REPLIES);
    expect(retry()).toBe(20);
    exchange.restart();
    expect(retry()).toBe(20);
  });
});
