import { accounts, defineApplication, Role } from "lockstep";
import { type ScenarioOf, testKit } from "lockstep/testing";
import { OrderType, SelfTradePrevention, Side, TimeInForce, trading } from "lockstep/trading";
import { expect, test } from "vitest";
import { predictionMarket } from "../../extensions/prediction-market.ts";

const scenario = testKit(
  defineApplication({
    name: "test",
    description: "",
    module: import.meta.url,
    features: [accounts, trading, predictionMarket],
  }),
);
type Scenario = ScenarioOf<typeof scenario>;

const operator = { principalId: 1, roles: Role.Operator };
const alice = { principalId: 2, roles: Role.Trader };
const bob = { principalId: 3, roles: Role.Trader };
const [ALICE, BOB, VAULT] = [1, 2, 3];
const [USD, YES, NO] = [1, 2, 3];
const question = { text: "Will it rain?", assetId: USD, payout: 100 };
const order = {
  marketId: 1,
  priceTicks: 60,
  type: OrderType.Limit,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.None,
  postOnly: false,
};

/** Both have 100.00. Alice mints ten pairs and offers her YES shares at 0.60, and Bob buys four. */
function traded({ given }: Scenario): void {
  given(operator, "CreateAsset", { code: "USD", decimals: 2 });
  for (const accountId of [ALICE, BOB]) {
    given(operator, "OpenAccount", { ownerPrincipalId: accountId + 1 });
    given(operator, "Deposit", { accountId, assetId: USD, amount: 100_00 });
  }
  given(operator, "CreateQuestion", question);
  given(alice, "MintPairs", { accountId: ALICE, questionId: 1, pairs: 10 });
  given(alice, "PlaceOrder", { ...order, accountId: ALICE, side: Side.Sell, quantityLots: 10 });
  given(bob, "PlaceOrder", { ...order, accountId: BOB, side: Side.Buy, quantityLots: 4 });
}

const dollarsOf = ({ answer }: Scenario): number[] =>
  [ALICE, BOB, VAULT].map((accountId) => answer(operator, "Balance", { accountId, assetId: USD }).free);

test.each([
  ["yes", 1, [98_40, 101_60, 0]],
  ["no", 2, [102_40, 97_60, 0]],
  ["void", 3, [100_40, 99_60, 0]],
] as const)(
  "a question that ends with %s pays all of its collateral, and leaves nothing behind",
  (_, outcome, dollars) =>
    scenario((each) => {
      traded(each);
      const { given, after, ask } = each;
      given(operator, "ResolveQuestion", { questionId: 1, outcome });
      after("1s").expect("QuestionSettled", { questionId: 1 });
      expect(dollarsOf(each)).toEqual(dollars);
      ask(bob, "Assets", {}).expect("AssetList", { assets: [{ code: "USD" }] });
      ask(bob, "Markets", {}).expect("MarketList", { markets: [] });
    }),
);

test("only whole pairs are redeemed, by their owner", () =>
  scenario((each) => {
    traded(each);
    const { given, when } = each;
    const pairs = { accountId: BOB, questionId: 1, pairs: 4 };
    when(bob, "RedeemPairs", pairs).expectRejection("TooFewPairs");
    given(alice, "Transfer", { accountId: ALICE, toAccountId: BOB, assetId: NO, amount: 4 });
    when(alice, "RedeemPairs", pairs).expectRejection("Forbidden");
    given(bob, "RedeemPairs", pairs);
    expect(dollarsOf(each)).toEqual([92_40, 101_60, 6_00]);
  }));

test("a question whose second asset cannot be created leaves no first one", () =>
  scenario((each) => {
    traded(each);
    each.given(operator, "CreateAsset", { code: "NO2", decimals: 0 });
    each.when(operator, "CreateQuestion", question).expectRejection("AssetCodeTaken");
    expect(each.answer(bob, "Assets", {}).assets.map(({ code }) => code)).toEqual([
      "USD",
      "YES1",
      "NO1",
      "NO2",
    ]);
  }));

test("shares cannot leave, and held ones are paid when they are free", () =>
  scenario((each) => {
    traded(each);
    const { given, when, after } = each;
    const shares = { accountId: BOB, assetId: YES, amount: 3 };
    when(operator, "Withdraw", shares).expectRejection("SharesStayHere");
    given(operator, "HoldFunds", shares);
    given(operator, "ResolveQuestion", { questionId: 1, outcome: 1 });
    after("1s").expectNo("QuestionSettled");
    given(operator, "ReleaseFunds", shares);
    after("1m").expect("SharesPaid", { accountId: BOB, amount: 3_00 }).expect("QuestionSettled");
  }));

test("more holders than one step pays are all paid", () =>
  scenario(
    (each) => {
      traded(each);
      const { given, after } = each;
      given(operator, "Deposit", { accountId: ALICE, assetId: USD, amount: 100_00 });
      given(alice, "MintPairs", { accountId: ALICE, questionId: 1, pairs: 120 });
      for (let count = 0; count < 120; count++) {
        const { accountId: toAccountId } = given(operator, "OpenAccount", { ownerPrincipalId: 9 });
        given(alice, "Transfer", { accountId: ALICE, toAccountId, assetId: YES, amount: 1 });
      }
      given(operator, "ResolveQuestion", { questionId: 1, outcome: 1 });
      expect(after("1s").expect("QuestionSettled").all("SharesPaid")).toHaveLength(123);
    },
    { variants: ["replay"] },
  ));
