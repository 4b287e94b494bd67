import { expect, test } from "vitest";
import { cashback } from "./cashback.ts";
import { ALICE, BOB, FEES, FUNDS, inExchange, MONEY, moneyOf, operator, trade } from "./extended-exchange.ts";

const BUDGET = 4;

test("busts restore every balance, whether or not their trade has earned a cashback", () =>
  inExchange(
    cashback,
    (scenario) => {
      const { given, activate } = scenario;
      given(operator, "OpenAccount", { ownerPrincipalId: 1 });
      given(operator, "Deposit", { accountId: BUDGET, assetId: MONEY, amount: 100 });
      trade(scenario, 100, 100);
      activate(1, "cashback");
      trade(scenario, 100, 100);
      expect(moneyOf(scenario, BUDGET)).toBe(90);
      for (const tradeId of [1, 2]) given(operator, "BustTrade", { marketId: 1, tradeId });
      expect([FEES, ALICE, BOB, BUDGET].map((each) => moneyOf(scenario, each))).toEqual([
        0,
        FUNDS,
        FUNDS,
        100,
      ]);
    },
    { versions: { cashback: 0 } },
  ));
