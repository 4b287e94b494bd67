import { accounts, defineApplication, Role } from "lockstep";
import { type ScenarioOf, testKit } from "lockstep/testing";
import { OrderType, SelfTradePrevention, Side, TimeInForce, trading } from "lockstep/trading";
import { test } from "vitest";
import { marginLending } from "../../extensions/margin-lending.ts";

const scenario = testKit(
  defineApplication({
    name: "test",
    description: "",
    module: import.meta.url,
    features: [accounts, trading, marginLending],
  }),
);
type Scenario = ScenarioOf<typeof scenario>;

const operator = { principalId: 1, roles: Role.Operator };
const alice = { principalId: 2, roles: Role.Trader };
const [MAKER, ALICE, POOL, INSURANCE] = [1, 2, 3, 4];
const [GOLD, USD] = [1, 2];
const own = { accountId: ALICE };

const order = (accountId: number, side: Side, quantityLots: number, priceTicks: number) => ({
  accountId,
  marketId: 1,
  side,
  quantityLots,
  priceTicks,
  type: OrderType.Limit,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.None,
  postOnly: false,
});

/** Sets the last price, and leaves a bid there. */
function movePrice({ given }: Scenario, priceTicks: number, bidLots: number): void {
  given(operator, "PlaceOrder", order(MAKER, Side.Buy, bidLots + 1, priceTicks));
  given(operator, "PlaceOrder", order(MAKER, Side.Sell, 1, priceTicks));
}

/** Alice has 100 gold at 100, which counts as 8,000. She has borrowed 6,000 and paid it away: her level is 133 %. */
function borrowed(each: Scenario): void {
  const { given } = each;
  for (const code of ["GOLD", "USD"]) given(operator, "CreateAsset", { code, decimals: 0 });
  for (const ownerPrincipalId of [1, 2]) given(operator, "OpenAccount", { ownerPrincipalId });
  given(operator, "CreateMarket", {
    symbol: "GOLD-USD",
    baseAssetId: GOLD,
    quoteAssetId: USD,
    feeAccountId: MAKER,
    lotSize: 1,
    tickSize: 1,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    minimumQuantityLots: 1,
    maximumQuantityLots: 60,
    minimumNotional: 0,
    maximumNotional: 1e9,
    openOrdersMax: 100,
    makerFeePpm: 0,
    takerFeePpm: 0,
  });
  given(operator, "SetUpLending", { assetId: USD, interestPpm: 1_000 });
  given(operator, "AcceptCollateral", { marketId: 1, weightPercent: 80 });
  for (const accountId of [MAKER, ALICE]) {
    given(operator, "Deposit", { accountId, assetId: GOLD, amount: 100 });
  }
  for (const accountId of [MAKER, POOL]) {
    given(operator, "Deposit", { accountId, assetId: USD, amount: 100_000 });
  }
  given(operator, "Deposit", { accountId: INSURANCE, assetId: USD, amount: 700 });
  movePrice(each, 100, 0);
  given(alice, "Borrow", { ...own, amount: 6_000 });
  given(alice, "Transfer", { ...own, toAccountId: MAKER, assetId: USD, amount: 6_000 });
}

test("no loan, order, transfer or withdrawal takes the level below the initial margin", () =>
  scenario((each) => {
    borrowed(each);
    const { given, when, ask } = each;
    const gold = (amount: number) => ({ ...own, assetId: GOLD, amount });
    ask(alice, "Margin", own).expect("MarginReply", { debt: 6_000, value: 8_000, levelPercent: 133 });
    when(alice, "Borrow", { ...own, amount: 4_000 }).expectRejection("MarginTooLow", 120);
    when(alice, "PlaceOrder", order(ALICE, Side.Sell, 10, 1)).expectRejection("MarginTooLow", 120);
    when(alice, "Transfer", { ...gold(10), toAccountId: MAKER }).expectRejection("MarginTooLow", 120);
    // Open orders and withdrawals count as done.
    given(alice, "PlaceOrder", order(ALICE, Side.Sell, 3, 1));
    given(alice, "RequestWithdrawal", { ...gold(3), destination: "vault" });
    when(alice, "RequestWithdrawal", { ...gold(1), destination: "vault" }).expectRejection(
      "MarginTooLow",
      124,
    );
    when(alice, "PlaceOrder", order(ALICE, Side.Sell, 50, 100)).expect("OrderPlaced");
  }));

test("all debts lower the value, however many there are", () =>
  scenario((each) => {
    borrowed(each);
    for (let nth = 0; nth < 130; nth++) {
      each.given(operator, "ChargeAccount", {
        ...own,
        assetId: USD,
        amount: 1,
        label: "Fee",
        reference: `fee ${nth}`,
      });
    }
    each.ask(alice, "Margin", own).expect("MarginReply", { value: 8_000 - 130 });
  }));

test("interest is added every hour until the loan is repaid", () =>
  scenario((each) => {
    borrowed(each);
    const { given, when, after, ask } = each;
    after("2h 1s").expectEvents(["InterestCharged", { amount: 6 }], ["InterestCharged", { debt: 6_013 }]);
    when(alice, "Repay", own).expectRejection("InsufficientFunds");
    given(operator, "Deposit", { ...own, assetId: USD, amount: 7_000 });
    when(alice, "Repay", own).expect("Repaid", { amount: 6_013, debt: 0 });
    after("2h").expectNo();
    ask(operator, "Balance", { accountId: POOL, assetId: USD }).expect("BalanceState", { free: 100_013 });
  }));

test("below the maintenance margin, orders are cancelled, and enough is sold for the debt and the penalty", () =>
  scenario((each) => {
    borrowed(each);
    const { given, after, ask } = each;
    given(alice, "PlaceOrder", order(ALICE, Side.Sell, 60, 500));
    given(operator, "PlaceOrder", order(MAKER, Side.Buy, 50, 80));
    movePrice(each, 80, 50);
    after("1s").expect("Liquidated", { debt: 6_000, penalty: 120, shortfall: 0 });
    ask(alice, "Balances", own).expect("BalanceList", { balances: [{ free: 23, held: 0 }, { free: 40 }] });
  }));

test("a liquidation waits for bids, and the insurance fund covers as much of the shortfall as it has", () =>
  scenario((each) => {
    borrowed(each);
    const { given, when, after, ask } = each;
    movePrice(each, 50, 40);
    after("3s").expect("LiquidationBegan").expectNo("Liquidated");
    when(alice, "PlaceOrder", order(ALICE, Side.Sell, 1, 500)).expectRejection("BeingLiquidated");
    given(operator, "PlaceOrder", order(MAKER, Side.Buy, 60, 50));
    after("2s").expect("Liquidated", { penalty: 0, shortfall: 1_000 });
    ask(operator, "Lending", {}).expect("LendingReply", { loanCount: 0, badDebt: 300 });
    ask(operator, "Balance", { accountId: POOL, assetId: USD }).expect("BalanceState", { free: 99_700 });
  }));
