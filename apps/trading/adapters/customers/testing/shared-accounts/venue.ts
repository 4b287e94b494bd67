import {
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { access, accounts, defineApplication, Role } from "@lockstep/host/index";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/index";
import { marginLending } from "@lockstep/trading/extensions/margin-lending";
import { predictionMarket } from "@lockstep/trading/extensions/prediction-market";
import { trading } from "@lockstep/trading/feature";
import { IdentityKind } from "@lockstep/domain/access/access-messages";
import { dayOf } from "../../service/days.ts";
import { customersExtension } from "../../service/extension.ts";

const features = [accounts, trading, access, customersExtension, marginLending, predictionMarket] as const;
export const scenario = testKit(
  defineApplication({ name: "test", description: "", module: import.meta.url, features }),
);
export type Scenario = ScenarioOf<typeof scenario>;

/** Versions of release 5. */
export const RELEASED = {
  accounts: 5,
  access: 5,
  exchange: 5,
  customers: 1,
  "margin-lending": 1,
  "prediction-market": 1,
};
export const staff = { principalId: 1, roles: Role.Operator };
export const [EUR, GOLD] = [1, 2];
export const [HOUSE, POOL, INSURANCE] = [1, 2, 3];
export const [GOLD_MARKET, YES_MARKET] = [1, 2];
export const IBANS = ["DE02120300000000202051", "AT611904300234573201"] as const;
export const FUND_AMOUNT = 2_000;

const gateway = { principalId: 0, roles: Role.Gateway };

/** A caller for whom the gateway has vouched. */
export interface Customer {
  readonly principalId: number;
  readonly roles: number;
  readonly accountId: number;
}

export const limitOrder = (
  accountId: number,
  side: Side,
  quantityLots: number,
  priceTicks: number,
  marketId: number = GOLD_MARKET,
) => ({
  accountId,
  marketId,
  side,
  quantityLots,
  priceTicks,
  type: OrderType.Limit,
  timeInForce: TimeInForce.GoodTillCancelled,
  selfTradePrevention: SelfTradePrevention.None,
  postOnly: false,
});

/** Lends euros against gold, which costs 100, and has one question. A bank has the euros, and a provider the gold. Each withdrawal needs an approval. */
export class Venue {
  private entryCount = 0;

  constructor(private readonly steps: Scenario) {
    const { given } = steps;
    for (const code of ["EUR", "GOLD"]) given(staff, "CreateAsset", { code, decimals: 0 });
    given(staff, "OpenAccount", { ownerPrincipalId: 1 });
    const sizes = {
      lotSize: 1,
      tickSize: 1,
      minimumQuantityLots: 1,
      maximumQuantityLots: 1e6,
      minimumNotional: 0,
      maximumNotional: 1e9,
      openOrdersMax: 100,
    };
    const prices = { referencePriceTicks: 0, priceBandPpm: 0, makerFeePpm: 0, takerFeePpm: 0 };
    given(staff, "CreateMarket", {
      symbol: "GOLD-EUR",
      baseAssetId: GOLD,
      quoteAssetId: EUR,
      feeAccountId: HOUSE,
      ...sizes,
      ...prices,
    });
    given(staff, "SetUpLending", { assetId: EUR, interestPpm: 0 });
    given(staff, "AcceptCollateral", { marketId: GOLD_MARKET, weightPercent: 80 });
    given(staff, "CreateQuestion", { text: "Rain?", assetId: EUR, payout: 100 });
    given(staff, "Deposit", { accountId: POOL, assetId: EUR, amount: 1e6 });
    given(staff, "Deposit", { accountId: INSURANCE, assetId: EUR, amount: FUND_AMOUNT });
    for (const assetId of [EUR, GOLD]) {
      const bank = assetId === EUR ? { iban: "DE89370400440532013000", feeAmount: 10 } : { iban: "" };
      given(staff, "Deposit", { accountId: HOUSE, assetId, amount: 1e8 });
      given(staff, "SetFundingMethod", { assetId, holder: "Venue", feeAccountId: HOUSE, delayS: 0, ...bank });
      given(staff, "SetWithdrawalLimit", { assetId, amount: 0 });
    }
    this.quote(100);
  }

  /** Signs a customer up. With a level, they save the first IBAN. */
  join(name: string, level: number = 1): Customer {
    const { given, answer } = this.steps;
    const mail = `${name}@example.org`;
    const { principalId } = given(gateway, "SignUp", {
      kind: IdentityKind.Mail,
      name,
      identity: mail,
      label: "",
      publicKey: new Uint8Array(),
    });
    given(gateway, "NoteSignIn", { principalId, name, mail, method: "mail", network: "" });
    const { accountId } = answer(staff, "MyAccounts", { ownerPrincipalId: principalId }).accounts[0]!;
    const customer = { principalId, roles: Role.Trader | Role.Gateway, accountId };
    if (level === 0) return customer;
    given(staff, "SetLevel", { accountId, level, note: "" });
    this.save(customer, IBANS[0]);
    return customer;
  }

  /** @returns the id of the destination, which can be used; undefined after a rejection */
  save(
    customer: Customer,
    address: string,
    assetId: number = EUR,
    holder: string = "Payee",
  ): number | undefined {
    const { reply } = this.steps.when(customer, "StoreDestination", {
      accountId: customer.accountId,
      assetId,
      address,
      holder,
    });
    for (const email of this.steps.effects("AnnounceDestination")) email.succeed({});
    return reply!["destinationId"] as number | undefined;
  }

  /** Books a deposit, or with a negative amount its recall. */
  book({ accountId }: Customer, amount: number) {
    const identity = { contentId: ++this.entryCount, occurrence: 1, bankId: 0 };
    return this.steps.when(staff, "BookStatementEntry", {
      assetId: EUR,
      day: dayOf(this.steps.now),
      amount,
      text: "",
      isPending: false,
      accountId,
      ...identity,
    });
  }

  withdraw(customer: Customer, amount: number, address: string = IBANS[0], assetId: number = EUR) {
    return this.steps.when(customer, "StartWithdrawal", {
      accountId: customer.accountId,
      assetId,
      amount,
      address,
      clientId: "",
    });
  }

  /** Sets the price of gold, at which the house buys. It sells for one more. @returns the outcomes */
  quote(priceTicks: number) {
    const { when } = this.steps;
    return [
      when(staff, "CancelAllOrders", { accountId: HOUSE }),
      when(staff, "PlaceOrder", limitOrder(HOUSE, Side.Buy, 10_000, priceTicks)),
      when(staff, "PlaceOrder", limitOrder(HOUSE, Side.Sell, 1, priceTicks)),
      when(staff, "PlaceOrder", limitOrder(HOUSE, Side.Sell, 10_000, priceTicks + 1)),
    ];
  }

  free(accountId: number, assetId: number = EUR): number {
    return this.steps.answer(staff, "Balance", { accountId, assetId }).free;
  }

  blocksOf({ accountId }: Customer): string[] {
    return this.steps
      .answer(staff, "AccountBlocks", { accountId })
      .blocks.map(({ reason }) => reason)
      .toSorted();
  }

  debtsOf({ accountId }: Customer): number[] {
    return this.steps.answer(staff, "Customer", { accountId }).debts.map(({ amount }) => amount);
  }
}
