import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { dailyLimit } from "../../extensions/daily-limit.ts";
import { makerRebates } from "../../extensions/maker-rebates.ts";
import { marginLending } from "../../extensions/margin-lending.ts";
import { predictionMarket } from "../../extensions/prediction-market.ts";
import { strategyId } from "../../extensions/strategy-id.ts";
import { ALICE, BOB, buy, FEES, inExchange, moneyOf, operator, sell, trade } from "./extended-exchange.ts";

test("an account trades up to its daily limit, and again on the next day", () =>
  inExchange(dailyLimit, (scenario) => {
    const { given, when, after } = scenario;
    given(operator, "SetDailyLimit", { limit: 1_000 });
    trade(scenario, 6, 100);
    when(operator, "PlaceOrder", buy(BOB, 5, 100)).expectRejection("DailyLimitExceeded", 400);
    when(operator, "PlaceOrder", sell(ALICE, 5, 100)).expectRejection("DailyLimitExceeded", 400);
    after("24h");
    trade(scenario, 10, 100).expect("OrderPlaced", { executedLots: 10 });
  }));

test("a maker pays fees until the first tier, and then earns a rebate from the fee account", () =>
  inExchange(makerRebates, (scenario) => {
    trade(scenario, 1_000, 10_000)
      .expect("OrderFilled", { accountId: ALICE, feeAmount: 10_000 })
      .expect("TierReached", { rebatePpm: 100 });
    const fees = moneyOf(scenario, FEES);
    trade(scenario, 100, 10_000)
      .expect("OrderFilled", { accountId: ALICE, feeAmount: 0, rebateAmount: 100 })
      .expect("OrderFilled", { accountId: BOB, feeAmount: 2_000 });
    expect(moneyOf(scenario, FEES)).toBe(fees + 1_900);
  }));

test("a strategy's id comes back on the fills of its order", () =>
  inExchange(strategyId, ({ given, when, ask }) => {
    const customFields = { strategyId: 7 };
    given(operator, "PlaceOrder", sell(ALICE, 5, 100, { customFields }));
    when(operator, "PlaceOrder", buy(BOB, 2, 100)).expect("OrderFilled", { accountId: ALICE, customFields });
    ask(operator, "Fills", { accountId: ALICE }).expect("FillList", { fills: [{ customFields }] });
  }));

test.each([dailyLimit, makerRebates, strategyId, marginLending, predictionMarket])(
  "the numbers of $name are committed",
  ({ numbers }) => {
    expect(readFileSync(numbers!.path, "utf8")).toBe(numbers!.text);
  },
);
