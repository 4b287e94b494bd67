import {
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { trading } from "@lockstep/trading/feature";
import { access, accounts, defineApplication, Role } from "lockstep";
import { WithdrawalStatus } from "lockstep/accounts";
import { type ScenarioOf, testKit } from "lockstep/testing";
import { describe, expect, test } from "vitest";
import { customersExtension } from "../service/extension.ts";
import { Booking, Cause, DepositStatus, PayoutStatus } from "../service/model.ts";
import { VENUE_FEE_ACCOUNTS } from "../service/versions.ts";
import { CUSTOMER_IBAN, VENUE_IBAN } from "../testing/bank-account.ts";
import { BankedExchange } from "../testing/banked-exchange.ts";

const scenario = testKit(
  defineApplication({
    name: "test",
    description: "",
    module: import.meta.url,
    features: [accounts, trading, access, customersExtension],
  }),
);
type Scenario = ScenarioOf<typeof scenario>;

const staff = { principalId: 1, roles: Role.Operator };
const colleague = { principalId: 2, roles: Role.Operator };
const ann = { principalId: 7, roles: Role.Trader };
const freshAnn = { principalId: 7, roles: Role.Trader | Role.Gateway, session: "fresh" };
const [HOUSE, ANN, EUR, GOLD] = [1, 2, 1, 2];
const euros = { accountId: ANN, assetId: EUR };
const VERIFIED = {
  level: 1,
  name: "Verified",
  mayDeposit: true,
  mayTrade: true,
  mayWithdraw: true,
  isTrusted: false,
  instructions: "",
};
const { Pending, Held, Credited, Reversed } = DepositStatus;

/** Ann is verified, and has a destination that she can use. A withdrawal of euros costs 10. */
function venue({ given, when, answer, effect, after }: Scenario) {
  for (const code of ["EUR", "GOLD"]) given(staff, "CreateAsset", { code, decimals: 0 });
  for (const ownerPrincipalId of [1, 7]) given(staff, "OpenAccount", { ownerPrincipalId });
  const terms = { holder: "Venue", feeAmount: 10, minimumAmount: 50, feeAccountId: HOUSE, delayS: 3_600 };
  given(staff, "SetFundingMethod", { ...terms, assetId: EUR, iban: VENUE_IBAN });
  given(staff, "SetFundingMethod", { ...terms, assetId: GOLD, iban: "" });
  given(staff, "EnrolCustomer", { accountId: ANN, name: "Ann Müller", mail: "ann@example.org", level: 1 });
  given(freshAnn, "StoreDestination", { ...euros, address: CUSTOMER_IBAN, holder: "Ann" });
  effect("AnnounceDestination").succeed({});
  after("1h");
  let contentId = 0;
  const report = (more: object = {}) => answer(staff, "Reconciliation", { assetId: EUR, offset: 0, ...more });
  return {
    report,
    open: () =>
      report().differences.map(({ cause, bankAmount, ledgerAmount }) => [cause, bankAmount - ledgerAmount]),
    enter: (amount: number, more: object = { accountId: ANN }) =>
      given(staff, "BookStatementEntry", {
        assetId: EUR,
        day: report().day,
        amount,
        text: "",
        isPending: false,
        contentId: ++contentId,
        occurrence: 1,
        bankId: 0,
        ...more,
      }).booking,
    withdraw: (amount: number, more: object = {}) =>
      when(freshAnn, "StartWithdrawal", { ...euros, amount, address: CUSTOMER_IBAN, clientId: "", ...more }),
    last: () => answer(ann, "CustomerWithdrawals", { accountId: ANN }).withdrawals[0]!,
    deposits: () => answer(ann, "CustomerDeposits", { accountId: ANN }).deposits.map(({ status }) => status),
    free: (accountId = ANN, assetId = EUR) => answer(staff, "Balance", { accountId, assetId }).free,
    isSuspended: () => answer(staff, "Account", { accountId: ANN }).suspended,
  };
}

const inVenue = (play: (steps: Scenario & ReturnType<typeof venue>) => void) => (): void =>
  scenario((each) => play(Object.assign(each, venue(each))));

describe("a level", () => {
  test(
    "without rights holds deposits and suspends the account, until the customer is verified",
    inVenue(({ given, enter, deposits, free, isSuspended, open, withdraw }) => {
      given(staff, "SetLevel", { accountId: ANN, level: 0, note: "" });
      enter(500);
      expect([deposits(), free(), isSuspended(), open()]).toEqual([
        [Held],
        0,
        true,
        [[Cause.HeldDeposit, 500]],
      ]);
      withdraw(100).expectRejection("LevelTooLow");
      given(staff, "SetLevel", { accountId: ANN, level: 1, note: "" });
      expect([deposits(), free(), isSuspended(), open()]).toEqual([[Credited], 500, false, []]);
    }),
  );

  test(
    "limits each day's deposits and withdrawals",
    inVenue(({ given, after, enter, deposits, withdraw }) => {
      given(staff, "DefineLevel", {
        ...VERIFIED,
        limits: [{ assetId: EUR, depositAmount: 500, withdrawalAmount: 160 }],
      });
      for (const amount of [400, 101, 100]) enter(amount);
      expect(deposits()).toEqual([Credited, Held, Credited]);
      withdraw(100).expect("StartWithdrawalReply");
      withdraw(61).expectRejection("OverLevelLimit", 60);
      after("24h");
      withdraw(160).expect("StartWithdrawalReply");
    }),
  );

  test(
    "lifts no suspension that an operator has imposed",
    inVenue(({ given, enter, isSuspended }) => {
      given(staff, "SuspendAccount", { accountId: ANN, suspended: true });
      for (const level of [0, 1]) given(staff, "SetLevel", { accountId: ANN, level, note: "" });
      enter(100);
      expect(isSuspended()).toBe(true);
    }),
  );
});

describe("a deposit", () => {
  const orders = [
    [Pending, Credited, Reversed],
    [Pending, Reversed, Credited],
    [Credited, Pending, Reversed],
    [Credited, Reversed, Pending],
    [Reversed, Credited, Pending],
    [Credited, Pending],
  ];
  test.each(orders)("ends at the furthest step of a provider's repeated reports: %i %i", (...statuses) =>
    inVenue(({ given, deposits, free, report }) => {
      for (const status of [...statuses, ...statuses]) {
        given(staff, "ReportDeposit", {
          accountId: ANN,
          address: "",
          assetId: GOLD,
          amount: 5,
          reference: "tx",
          status,
        });
      }
      const amount = statuses.includes(Reversed) ? 0 : 5;
      expect([deposits(), free(ANN, GOLD)]).toEqual([[Math.max(...statuses)], amount]);
      expect(report({ assetId: GOLD })).toMatchObject({
        bankAmount: amount,
        owedAmount: amount,
        differences: [],
      });
    })(),
  );

  test(
    "that an operator has credited by hand is not credited again",
    inVenue(({ given, free, report }) => {
      const payment = { accountId: ANN, assetId: GOLD, amount: 5, reference: "tx" };
      given(staff, "CreditDeposit", payment);
      expect(report({ assetId: GOLD }).differences).toMatchObject([{ cause: Cause.Direct, text: "tx" }]);
      given(staff, "ReportDeposit", { ...payment, address: "", status: Credited });
      expect([free(ANN, GOLD), report({ assetId: GOLD }).differences]).toEqual([5, []]);
    }),
  );

  test(
    "that the bank lists as pending is credited when it is booked, or else expires",
    inVenue(({ after, enter, deposits, free }) => {
      for (const amount of [100, 100, 200]) enter(amount, { accountId: ANN, isPending: true });
      expect([deposits(), free()]).toEqual([[Pending, Pending], 0]);
      enter(100);
      after("340h");
      expect([deposits(), free()]).toEqual([[Reversed, Credited], 100]);
    }),
  );

  test(
    "that is reversed after it was spent leaves a debt and a blocked account, until the next ones pay it",
    inVenue(({ given, answer, enter, withdraw, free, open, isSuspended }) => {
      enter(500);
      withdraw(200);
      given(staff, "ExportWithdrawals", { assetId: EUR });
      expect(enter(-500)).toBe(Booking.Reversal);
      expect([free(), open(), isSuspended()]).toEqual([0, [[Cause.Debt, -200]], true]);
      enter(150);
      expect(answer(ann, "Customer", { accountId: ANN }).debts).toMatchObject([{ amount: 50 }]);
      withdraw(50).expectRejection("CustomerBlocked");
      enter(80);
      expect([free(), open(), isSuspended()]).toEqual([30, [], false]);
    }),
  );

  test(
    "that is reversed takes its money out of orders and unexported withdrawals",
    inVenue(({ given, enter, withdraw, last, open, isSuspended }) => {
      const sizes = {
        lotSize: 1,
        tickSize: 1,
        minimumQuantityLots: 1,
        maximumQuantityLots: 9,
        minimumNotional: 0,
        maximumNotional: 999,
        openOrdersMax: 9,
      };
      given(staff, "CreateMarket", {
        symbol: "G",
        baseAssetId: GOLD,
        quoteAssetId: EUR,
        feeAccountId: HOUSE,
        ...sizes,
        referencePriceTicks: 0,
        priceBandPpm: 0,
        makerFeePpm: 0,
        takerFeePpm: 0,
      });
      enter(500);
      const terms = {
        type: OrderType.Limit,
        timeInForce: TimeInForce.GoodTillCancelled,
        selfTradePrevention: SelfTradePrevention.None,
        postOnly: false,
      };
      given(ann, "PlaceOrder", {
        accountId: ANN,
        marketId: 1,
        side: Side.Buy,
        priceTicks: 300,
        quantityLots: 1,
        ...terms,
      });
      withdraw(200);
      enter(-500);
      expect([last().status, open(), isSuspended()]).toEqual([PayoutStatus.Failed, [], false]);
    }),
  );
});

describe("a withdrawal", () => {
  test(
    "needs a destination whose wait has run from its email",
    inVenue(({ given, effect, after, enter, withdraw }) => {
      const other = { address: "gb33 bukb 2020 1555 5555 55" };
      enter(500);
      withdraw(100, other).expectRejection("DestinationNotSaved");
      given(freshAnn, "StoreDestination", { ...euros, ...other, holder: "Ann" });
      after("2h");
      withdraw(100, other).expectRejection("DestinationTooNew");
      effect("AnnounceDestination").succeed({});
      after("59m");
      withdraw(100, other).expectRejection("DestinationTooNew");
      after("1m");
      withdraw(49, other).expectRejection("BelowPayoutMinimum", 50);
      withdraw(501, other).expectRejection("NotEnoughToWithdraw", 500);
      withdraw(500, other).expect("StartWithdrawalReply", { amount: 490, address: "GB33BUKB20201555555555" });
    }),
  );

  test(
    "cannot go round these rules",
    inVenue(({ when, enter, withdraw }) => {
      enter(500);
      const request = { ...euros, amount: 100, destination: "thief" };
      when(ann, "RequestWithdrawal", request).expectRejection("OnlyFromWallet");
      when(ann, "Transfer", { ...euros, amount: 100, toAccountId: HOUSE }).expectRejection("OnlyFromWallet");
      when(ann, "StartWithdrawal", {
        ...euros,
        amount: 100,
        address: CUSTOMER_IBAN,
        clientId: "",
      }).expectRejection("Forbidden");
      when(staff, "RequestWithdrawal", { ...request, requestedBy: 2 }).expectRejection("Forbidden");
      withdraw(100, { accountId: HOUSE }).expectRejection("Forbidden");
    }),
  );

  test(
    "that staff request needs a second person, who is recorded",
    inVenue(({ given, when, enter }) => {
      enter(500);
      given(staff, "SetWithdrawalLimit", { assetId: EUR, amount: 0 });
      given(staff, "ApproveWithdrawal", { ...euros, amount: 500 });
      const freshStaff = { ...staff, roles: Role.Operator | Role.Gateway, session: "fresh" };
      const { withdrawalId } = given(freshStaff, "StartWithdrawal", {
        ...euros,
        amount: 100,
        address: CUSTOMER_IBAN,
        clientId: "",
      });
      when(staff, "ExportWithdrawals", { assetId: EUR }).expectRejection("NothingToExport");
      when(staff, "ApproveWithdrawalRequest", { withdrawalId }).expectRejection("OwnWithdrawal");
      when(colleague, "ApproveWithdrawalRequest", { withdrawalId }).expect("Acted", {
        principalId: 2,
        action: `Approved withdrawal ${withdrawalId}`,
      });
    }),
  );

  test(
    "is made once for a client's id, and costs no fee if it fails",
    inVenue(({ given, enter, withdraw, last, free }) => {
      enter(500);
      withdraw(100, { clientId: "a" });
      withdraw(100, { clientId: "a" }).expectNo();
      withdraw(101, { clientId: "a" }).expectRejection("PayoutIdTaken");
      expect([free(), free(HOUSE)]).toEqual([400, 0]);
      given(staff, "ResolveWithdrawal", {
        withdrawalId: last().withdrawalId,
        status: WithdrawalStatus.Failed,
        note: "",
      });
      expect([free(), free(HOUSE)]).toEqual([500, 0]);
    }),
  );

  test(
    "is exported once, and not while its customer is suspended",
    inVenue(({ given, when, effects, enter, withdraw }) => {
      enter(500);
      withdraw(100);
      given(staff, "SuspendCustomer", { accountId: ANN, isSuspended: true, note: "" });
      when(staff, "ExportWithdrawals", { assetId: EUR }).expectRejection("NothingToExport");
      given(staff, "SuspendCustomer", { accountId: ANN, isSuspended: false, note: "" });
      given(staff, "ExportWithdrawals", { assetId: EUR });
      when(staff, "ExportWithdrawals", { assetId: EUR }).expectRejection("NothingToExport");
      expect(effects("PayWithdrawal")).toEqual([]);
    }),
  );

  test.each([
    [[-90], PayoutStatus.Completed, 400, []],
    [[-90, 90], PayoutStatus.Returned, 490, []],
    [[90, -90], PayoutStatus.Returned, 490, []],
    [[-90, -90], PayoutStatus.Completed, 400, [[Cause.Payout, -90]]],
    [[-90, 90, 90], PayoutStatus.Returned, 490, [[Cause.Return, 90]]],
    [[-91], PayoutStatus.Paying, 400, [[Cause.Unassigned, -91]]],
  ])("follows the bank's entries %j", (amounts, ...expected) =>
    inVenue(({ given, enter, withdraw, last, free, open }) => {
      enter(500);
      withdraw(100);
      given(staff, "ExportWithdrawals", { assetId: EUR });
      for (const amount of amounts) enter(amount, { withdrawalId: last().withdrawalId });
      expect([last().status, free(), open()]).toEqual(expected);
    })(),
  );
});

describe("the reconciliation", () => {
  test(
    "counts a payment on the bank's day, and shows a missing statement as a gap",
    inVenue(({ given, after, enter, report }) => {
      const { day } = report();
      after("48h");
      enter(0); // A query has the time of the last command.
      enter(70);
      given(staff, "ReportBalance", { assetId: EUR, day: report().day, balance: 570 });
      expect(report()).toMatchObject({ differenceAmount: 500, differences: [{ cause: Cause.BankGap }] });
      enter(500, { accountId: ANN, day });
      expect(report({ day })).toMatchObject({ owedAmount: 500, bankAmount: 500, differences: [] });
      expect(report()).toMatchObject({ owedAmount: 570, bankAmount: 570, differences: [] });
    }),
  );

  test(
    "lists differences that cancel out, until staff have resolved each",
    inVenue(({ given, enter, report, free }) => {
      enter(30, {});
      enter(-30, {});
      const { differenceAmount, differences } = report();
      const idOf = (amount: number): string =>
        differences.find(({ bankAmount }) => bankAmount === amount)!.differenceId;
      expect([differenceAmount, differences.length]).toEqual([0, 2]);
      given(staff, "AssignEntry", { differenceId: idOf(30), accountId: ANN, note: "" });
      given(staff, "AcceptDifference", { assetId: EUR, differenceId: idOf(-30), note: "Bank fee" });
      expect([free(), report()]).toMatchObject([
        30,
        { acceptedAmount: -30, differenceAmount: 0, differences: [] },
      ]);
    }),
  );

  test(
    "refuses an entry that is too old to be recognised",
    inVenue(({ after, enter, report }) => {
      const { day } = report();
      after(`${401 * 24}h`);
      expect(() => enter(5, { day })).toThrow(/BadBookingDay/);
    }),
  );
});

test(
  "staff find a customer however they spell the name",
  inVenue(({ answer }) => {
    const { reference } = answer(ann, "DepositInstructions", euros);
    const counts = ["muller ANN", "@example", " 2 ", reference, "", "bob"].map(
      (text) => answer(staff, "FindCustomers", { text }).customers.length,
    );
    expect(counts).toEqual([1, 1, 1, 1, 1, 0]);
  }),
);

test(
  "a change of a funding method keeps what it does not name",
  inVenue(({ given, answer }) => {
    given(staff, "SetFundingMethod", { assetId: EUR, delayS: 5, iban: "", holder: "" });
    expect(answer(ann, "FundingMethods").methods[0]).toMatchObject({
      iban: VENUE_IBAN,
      feeAmount: 10,
      delayS: 5,
    });
  }),
);

test(
  "a reversal finds its deposit when that statement comes later",
  inVenue(({ enter, deposits, free, open }) => {
    expect([enter(-500), enter(500)]).toEqual([Booking.Unassigned, Booking.Deposit]);
    expect([deposits(), free(), open()]).toEqual([[Reversed], 0, []]);
  }),
);

test(
  "staff charge a customer whom the bank has paid twice",
  inVenue(({ given, enter, withdraw, last, report, free }) => {
    enter(500);
    withdraw(100);
    for (const amount of [-90, -90]) enter(amount, { withdrawalId: last().withdrawalId });
    given(staff, "AssignEntry", {
      differenceId: report().differences[0]!.differenceId,
      accountId: ANN,
      note: "",
    });
    expect([free(), report()]).toMatchObject([310, { bankAmount: 320, owedAmount: 320, differences: [] }]);
  }),
);

test(
  "an opening balance that is accepted on a later day clears the earlier ones",
  inVenue(({ given, after, enter, report }) => {
    const first = report().day;
    after("48h");
    enter(0);
    for (const day of [first, report().day]) {
      given(staff, "ReportBalance", { assetId: EUR, day, balance: 70 });
    }
    given(staff, "AcceptDifference", { assetId: EUR, differenceId: "bank-gap-70", note: "Opening" });
    expect([report({ day: first }).differences, report().differences]).toEqual([[], []]);
  }),
);

test.each([
  // @before customers 5
  VENUE_FEE_ACCOUNTS - 1,
  VENUE_FEE_ACCOUNTS,
])("a customer's account cannot get the withdrawal fees since version 5 (case %#)", async (version) => {
  const { staff: office, payers } = await BankedExchange.open(version, ["Ann"]);
  const method = { assetId: EUR, feeAmount: 10, feeAccountId: Number(payers[0]!.id) };
  const outcome = await office.command("customers.set-funding-method", method).then(
    () => "accepted",
    ({ code }: { readonly code: string }) => code,
  );
  expect(outcome).toBe(version < VENUE_FEE_ACCOUNTS ? "accepted" : "NO_FEE_ACCOUNT");
});
