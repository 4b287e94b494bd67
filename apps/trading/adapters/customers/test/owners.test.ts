import { IdentityKind } from "@lockstep/domain/access/access-messages";
import { WithdrawalStatus } from "@lockstep/domain/accounts/accounts-messages";
import { Side } from "@lockstep/domain/exchange/exchange-messages";
import { Role } from "lockstep";
import { describe, expect, test } from "vitest";
import { Cause, DepositStatus, PayoutStatus } from "../service/model.ts";
import {
  EUR,
  FUND_AMOUNT,
  GOLD,
  HOUSE,
  IBANS,
  INSURANCE,
  limitOrder,
  POOL,
  RELEASED,
  type Scenario,
  scenario,
  staff,
  Venue,
  YES_MARKET,
} from "../testing/shared-accounts/venue.ts";

const LEVEL = {
  level: 1,
  name: "Verified",
  mayDeposit: true,
  mayTrade: true,
  mayWithdraw: true,
  isTrusted: false,
  limits: [],
  instructions: "",
};
const note = "";

/** Annika has paid in 1,000. */
function withAnn(steps: Scenario) {
  const { given, answer, effects } = steps;
  const venue = new Venue(steps);
  const ann = venue.join("annika");
  const own = { accountId: ann.accountId };
  const request = (amount: number, address?: string) => ({
    withdrawalId: venue.withdraw(ann, amount, address).expect("StartWithdrawalReply").reply![
      "withdrawalId"
    ] as number,
  });
  const approved = (amount: number, address?: string) => ({
    withdrawalId: given(staff, "ApproveWithdrawalRequest", request(amount, address)).withdrawalId,
  });
  venue.book(ann, 1_000);
  return {
    venue,
    ann,
    own,
    request,
    approved,
    spend: (amount: number) => given(staff, "Transfer", { ...own, toAccountId: HOUSE, assetId: EUR, amount }),
    statuses: () =>
      answer(ann, "CustomerWithdrawals", own)
        .withdrawals.map(({ status }) => status)
        .toReversed(),
    report: () => answer(staff, "Reconciliation", { assetId: EUR, offset: 0 }),
    topics: () => effects("NotifyCustomer").map(({ fields }) => fields.topic),
    changeMail: (from: string, identity: string) => {
      given(staff, "LinkIdentity", {
        principalId: ann.principalId,
        kind: IdentityKind.Mail,
        identity,
        label: "",
        publicKey: new Uint8Array(),
      });
      given(staff, "UnlinkIdentity", { kind: IdentityKind.Mail, identity: from });
    },
    stateText: () => steps.state,
  };
}
type Steps = Scenario & ReturnType<typeof withAnn>;

const play = (body: (steps: Steps) => void, options?: Parameters<typeof scenario>[1]): void =>
  scenario((steps) => body(Object.assign(steps, withAnn(steps))), {
    variants: ["replay"],
    snapshotSteps: 10,
    ...options,
  });

const BLOCKS: Readonly<Record<string, (steps: Steps, isSet: boolean) => unknown>> = {
  debt: ({ venue, ann }, isSet) => venue.book(ann, isSet ? -1_000 : 100),
  level: ({ given, own }, isSet) => given(staff, "SetLevel", { ...own, level: isSet ? 0 : 1, note }),
  operator: ({ given, own }, isSet) =>
    isSet ? given(staff, "HaltAccount", own) : given(staff, "SuspendAccount", { ...own, suspended: false }),
  suspended: ({ given, own }, isSuspended) => given(staff, "SuspendCustomer", { ...own, isSuspended, note }),
};
const REASONS = Object.keys(BLOCKS);

describe("a block", () => {
  test.each(REASONS)("for %s outlasts the end of all others", (kept) =>
    play((steps) => {
      const { venue, ann, when, spend } = steps;
      spend(100);
      for (const reason of REASONS) BLOCKS[reason]!(steps, true);
      for (const reason of REASONS) if (reason !== kept) BLOCKS[reason]!(steps, false);
      expect(venue.blocksOf(ann)).toEqual([kept]);
      when(ann, "PlaceOrder", limitOrder(ann.accountId, Side.Buy, 1, 1)).expectRejection("AccountSuspended");
      BLOCKS[kept]!(steps, false);
      expect(venue.blocksOf(ann)).toEqual([]);
    }),
  );

  test("of the fee account does not keep the fee of a stopped withdrawal", () =>
    play(({ given, venue, ann, own, approved }) => {
      const withdrawal = approved(100);
      given(staff, "SuspendAccount", { accountId: HOUSE, suspended: true });
      given(staff, "StopWithdrawal", { ...own, ...withdrawal, note });
      expect(venue.free(ann.accountId)).toBe(1_000);
    }));

  test("of an extension is lifted by an operator only after its removal", () =>
    play(({ given, when, remove, own }) => {
      const lift = { ...own, extension: "customers", reason: "suspended", isSet: false };
      given(staff, "SuspendCustomer", { ...own, isSuspended: true, note });
      when(staff, "SetBlock", lift).expectRejection("ForeignBlock");
      remove("customers");
      when(staff, "SetBlock", lift).expect("AccountSuspension", { suspended: false });
    }));

  test("stops loans and bets, but neither repayment nor liquidation, whose shortfall is a debt", () =>
    play(({ given, when, after, venue, ann, own }) => {
      given(ann, "Borrow", { ...own, amount: 1_000 });
      given(ann, "PlaceOrder", limitOrder(ann.accountId, Side.Buy, 19, 101));
      given(staff, "HaltAccount", own);
      when(ann, "Borrow", { ...own, amount: 1 }).expectRejection("BorrowerBlocked");
      when(ann, "MintPairs", { ...own, questionId: 1, pairs: 1 }).expectRejection("AccountSuspended");
      when(ann, "Repay", { ...own, amount: 81 }).expect("Repaid", { debt: 919 });
      venue.quote(10);
      after("2s");
      expect([venue.debtsOf(ann), venue.free(INSURANCE)]).toEqual([[729], FUND_AMOUNT - 729]);
      venue.book(ann, 730);
      expect([venue.blocksOf(ann), venue.free(INSURANCE), venue.free(ann.accountId)]).toEqual([
        ["operator"],
        FUND_AMOUNT,
        1,
      ]);
    }));
});

describe("a debt", () => {
  test("is not paid with borrowed money", () =>
    play(({ given, after, venue, ann, own, spend, report }) => {
      spend(600);
      given(ann, "Borrow", { ...own, amount: 1_000 });
      venue.book(ann, -1_000);
      after("2s");
      expect([venue.debtsOf(ann), venue.free(INSURANCE), venue.free(POOL)]).toEqual([
        [600],
        FUND_AMOUNT,
        1e6,
      ]);
      expect(report()).toMatchObject({ differenceAmount: -600, differences: [{ cause: Cause.Debt }] });
    }));

  test.each(["WriteOffDebt", "AcceptDifference"] as const)(
    "becomes the venue's recorded loss by %s",
    (name) =>
      play(({ when, answer, venue, ann, own, spend, report }) => {
        spend(600);
        venue.book(ann, -1_000);
        const { debtId, differenceId } = answer(ann, "Customer", own).debts[0]!;
        when(staff, "WriteOffDebt", { debtId: debtId!, note: " " }).expectRejection("WriteOffNeedsReason");
        const fields = name === "WriteOffDebt" ? { debtId: debtId! } : { assetId: EUR, differenceId };
        when(staff, name, { ...fields, note: "Gone" })
          .expect("DebtWrittenOff")
          .expect("Acted", { principalId: 1, note: "Gone" });
        expect([report(), venue.blocksOf(ann)]).toMatchObject([
          { acceptedAmount: -600, differences: [] },
          [],
        ]);
      }),
  );

  test.each([1_000, 900])("that was written off is not credited when the debit of %i is undone", (amount) =>
    play(({ given, answer, venue, ann, own, spend, report }) => {
      spend(600);
      venue.book(ann, -amount);
      const { cause, differenceId } = report().differences[0]!;
      if (cause === Cause.Unassigned) given(staff, "AssignEntry", { ...own, differenceId, note });
      given(staff, "WriteOffDebt", { debtId: answer(ann, "Customer", own).debts[0]!.debtId!, note: "Gone" });
      const { entries } = answer(staff, "JournalEntries", { assetId: EUR });
      given(staff, "UndoEntry", { entryId: entries.find((each) => each.amount < 0)!.entryId, note });
      expect([venue.free(ann.accountId), report()]).toMatchObject([
        400,
        { acceptedAmount: 0, differences: [{ cause: Cause.Unassigned, bankAmount: -amount }] },
      ]);
    }),
  );
});

test.each([
  ["credited", -1_000],
  ["held", -70],
])("the undone recall of a %s deposit leaves the balance as it was, whatever the level", (_, amount) =>
  play(({ given, answer, venue, ann }) => {
    given(staff, "DefineLevel", { ...LEVEL, mayDeposit: false });
    for (const each of [70, amount]) venue.book(ann, each);
    const { entries } = answer(staff, "JournalEntries", { assetId: EUR });
    given(staff, "UndoEntry", { entryId: entries.find((each) => each.amount < 0)!.entryId, note });
    expect(venue.free(ann.accountId)).toBe(1_000);
  }),
);

describe("a withdrawal", () => {
  const method = { assetId: EUR, iban: "", holder: "" };
  test.each<[string, (steps: Steps) => unknown]>([
    ["ACCOUNT_SUSPENDED", ({ given, own }) => given(staff, "HaltAccount", own)],
    [
      "CUSTOMER_BLOCKED",
      ({ given, answer, ann: { principalId } }) =>
        given(staff, "ChangePrincipal", { ...answer(staff, "Principal", { principalId }), isEnabled: false }),
    ],
    ["LEVEL_TOO_LOW", ({ given }) => given(staff, "DefineLevel", { ...LEVEL, mayWithdraw: false })],
    [
      "OVER_LEVEL_LIMIT",
      ({ given }) =>
        given(staff, "DefineLevel", { ...LEVEL, limits: [{ assetId: EUR, withdrawalAmount: 49 }] }),
    ],
    [
      "BELOW_PAYOUT_MINIMUM",
      ({ given }) => given(staff, "SetFundingMethod", { ...method, minimumAmount: 51 }),
    ],
    [
      "FUNDING_METHOD_CHANGED",
      ({ given }) => given(staff, "SetFundingMethod", { ...method, isProvider: true }),
    ],
    [
      "MARGIN_TOO_LOW",
      ({ given, venue, ann, own }) => {
        given(ann, "Borrow", { ...own, amount: 1_000 });
        given(ann, "PlaceOrder", limitOrder(ann.accountId, Side.Buy, 18, 101));
        venue.quote(75);
      },
    ],
  ])("is neither approved nor exported after %s, and staff can stop it", (obstacle, change) =>
    play((steps) => {
      const { given, when, answer, own, approved, request, statuses } = steps;
      const [first, second] = [approved(50), request(50)];
      change(steps);
      expect(when(staff, "ApproveWithdrawalRequest", second).reply!.template).toBe("Rejected");
      when(staff, "ExportWithdrawals", { assetId: EUR }).expectRejection("NothingToExport");
      expect(answer(staff, "UnsentWithdrawals", {}).withdrawals).toMatchObject([
        { obstacle, name: "annika", holder: "Payee" },
      ]);
      for (const each of [first, second]) given(staff, "StopWithdrawal", { ...own, ...each, note });
      expect(statuses()).toEqual([PayoutStatus.Failed, PayoutStatus.Cancelled]);
    }),
  );

  test.each(["removed", "given another holder"])(
    "ends when its destination is %s, even at a trusted level",
    (how) =>
      play(({ given, venue, ann, own, approved, request, statuses }) => {
        given(staff, "DefineLevel", { ...LEVEL, isTrusted: true });
        const destinationId = venue.save(ann, IBANS[1])!;
        approved(100);
        approved(200, IBANS[1]);
        request(300, IBANS[1]);
        if (how === "removed") given(ann, "RemoveDestination", { ...own, destinationId });
        else venue.save(ann, IBANS[1], EUR, "Other");
        expect([statuses(), venue.free(ann.accountId)]).toEqual([
          [PayoutStatus.Paying, PayoutStatus.Failed, PayoutStatus.Cancelled],
          900,
        ]);
      }),
  );

  test("goes to the provider only if the funding method says so, whoever asks", () =>
    play(({ given, when, ann, own }) => {
      const direct = { ...own, assetId: EUR, amount: 5, destination: IBANS[0] };
      given(staff, "DefineLevel", { ...LEVEL, isTrusted: true });
      when(ann, "RequestWithdrawal", direct).expectRejection("PaidByFile");
      when(staff, "RequestWithdrawal", { ...direct, accountId: HOUSE }).expectRejection("PaidByFile");
      given(staff, "RequestWithdrawal", { ...direct, accountId: HOUSE, assetId: GOLD });
      given(staff, "SetFundingMethod", { ...method, hasPayoutProvider: true });
      const { withdrawalId } = given(ann, "RequestWithdrawal", direct);
      given(staff, "DefineLevel", LEVEL);
      when(staff, "ApproveWithdrawalRequest", { withdrawalId }).expectRejection("OnlyFromWallet");
    }));

  test("stays in its file for 400 days, with the payer of that time", () =>
    play(({ given, when, ask, after, own, approved }) => {
      const first = approved(100);
      const file = { assetId: EUR, batchId: given(staff, "ExportWithdrawals", { assetId: EUR }).batchId };
      const exportAfter = (days: number) => {
        after(`${24 * days}h`);
        approved(50);
        given(staff, "ExportWithdrawals", { assetId: EUR });
        return ask(staff, "PaymentFileTransfers", file);
      };
      when(staff, "StopWithdrawal", { ...own, ...first, note }).expectRejection("PayoutUnderWay");
      given(staff, "ResolveWithdrawal", { ...first, status: WithdrawalStatus.Failed, note });
      given(staff, "SetFundingMethod", { ...method, holder: "Renamed" });
      exportAfter(399).expect("PaymentFileTransfersReply", {
        holder: "Venue",
        transfers: [{ ...first, amount: 90 }],
      });
      exportAfter(2).expectRejection("UnknownPaymentFile");
    }));
});

test("a share is neither offered nor amended above its payout", () =>
  play(({ given, when, ann, own }) => {
    given(ann, "MintPairs", { ...own, questionId: 1, pairs: 2 });
    when(ann, "PlaceOrder", limitOrder(ann.accountId, Side.Sell, 1, 101, YES_MARKET)).expectRejection(
      "PriceAbovePayout",
    );
    const { orderId } = given(ann, "PlaceOrder", limitOrder(ann.accountId, Side.Sell, 1, 100, YES_MARKET));
    when(ann, "AmendOrder", { ...own, orderId, quantityLots: 1, priceTicks: 101 }).expectRejection(
      "PriceAbovePayout",
    );
  }));

test("what staff do with the accounts service is recorded", () =>
  play(({ when, own }) => {
    const money = { ...own, assetId: EUR, amount: 5 };
    when(staff, "SetWithdrawalLimit", { assetId: EUR, amount: 7 }).expect("Acted", {
      accountId: 0,
      principalId: 1,
      note: "7 EUR",
    });
    const outcomes = [
      ...(["ApproveWithdrawal", "Deposit", "Withdraw"] as const).map((name) => when(staff, name, money)),
      when(staff, "Transfer", { ...money, toAccountId: HOUSE }),
      when(staff, "HaltAccount", own),
      when(staff, "SuspendAccount", { ...own, suspended: false }),
    ];
    for (const outcome of outcomes) outcome.expect("Acted", { ...own, principalId: 1 });
  }));

describe("a customer", () => {
  test("is told of a withdrawal, a return, a recall and a block", () =>
    play(({ given, after, venue, ann, approved, topics }) => {
      const withdrawal = approved(100);
      for (const status of [WithdrawalStatus.Completed, WithdrawalStatus.Returned]) {
        given(staff, "ResolveWithdrawal", { ...withdrawal, status, note });
      }
      venue.book(ann, -1_000);
      after("1s");
      expect(topics()).toEqual(["requested", "returned", "blocked", "recalled"]);
    }));

  test("has the address that the access service knows, also one that staff have chosen", () =>
    play(
      ({ given, answer, own, changeMail }) => {
        const found = (text: string) =>
          answer(staff, "FindCustomers", { text }).customers.map(({ mail }) => mail);
        changeMail("annika@example.org", "new@example.net");
        expect([found("example.org"), found("Annika NEW@")]).toEqual([[], ["new@example.net"]]);
        given(staff, "EnrolCustomer", { ...own, name: "Annika", mail: "Desk@example.com", level: 1 });
        expect(found("")).toEqual(["Desk@example.com"]);
        changeMail("desk@example.com", "desk@example.com");
        expect(found("")).toEqual(["new@example.net"]);
      },
      { variants: ["snapshots"] },
    ));

  test("is closed when the account is empty, and then erased from the state of all services", () =>
    play(
      ({ given, when, answer, venue, ann, own, approved, stateText }) => {
        const [closing, personal] = [
          { ...own, isClosed: true, note },
          new RegExp(`annika|Payee|${IBANS[0]}`, "i"),
        ];
        given(ann, "BeginBrowserSession", {
          kind: IdentityKind.Mail,
          identity: "annika@example.org",
          sessionId: "s",
          lifetimeS: 99,
        });
        const withdrawal = approved(1_000);
        when(staff, "CloseCustomer", closing).expectRejection("AccountNotEmpty");
        given(staff, "ResolveWithdrawal", { ...withdrawal, status: WithdrawalStatus.Completed, note });
        when(staff, "EraseCustomer", own).expectRejection("AccountNotClosed");
        given(staff, "CloseCustomer", closing);
        const principal = { principalId: ann.principalId, name: "annika", subject: "", isEnabled: true };
        given(staff, "ChangePrincipal", { ...principal, roles: Role.Clerk });
        when(staff, "EraseCustomer", own).expectRejection("StaffNotErased");
        given(staff, "ChangePrincipal", { ...principal, roles: Role.Trader });
        expect(stateText()).toMatch(personal);
        given(staff, "EraseCustomer", own);
        given(staff, "EraseCustomer", own);
        expect(stateText()).not.toMatch(personal);
        when(staff, "CloseCustomer", { ...closing, isClosed: false }).expectRejection("CustomerErased");
        venue.book(ann, 5);
        expect(answer(staff, "CustomerDeposits", own).deposits[0]!.status).toBe(DepositStatus.Held);
        expect(venue.join("annika").accountId).not.toBe(ann.accountId);
      },
      { variants: ["snapshots"] },
    ));

  test("is not erased while any account has money, even one beyond the first thousand", () =>
    play(({ given, when, venue }) => {
      const { accountId, principalId } = venue.join("ben");
      const open = () => given(staff, "OpenAccount", { ownerPrincipalId: principalId });
      const last = Array.from({ length: 1_000 }, open).at(-1)!;
      given(staff, "Deposit", { accountId: last.accountId, assetId: EUR, amount: 1 });
      given(staff, "CloseCustomer", { accountId, isClosed: true, note });
      when(staff, "EraseCustomer", { accountId }).expectRejection("AccountNotEmpty");
    }));
});

describe("the activation", () => {
  // @before exchange 9
  test("hands blocks, debts, addresses and files over, and sends no email", () =>
    play(
      ({ given, answer, activate, after, venue, ann, own, approved, report, topics, changeMail }) => {
        const [unverified, halted] = [venue.join("ben", 0), venue.join("cem")];
        approved(600);
        const { batchId } = given(staff, "ExportWithdrawals", { assetId: EUR });
        venue.book(ann, -1_000);
        given(staff, "SuspendCustomer", { ...own, isSuspended: true, note });
        given(staff, "HaltAccount", halted);
        given(staff, "EnrolCustomer", { accountId: HOUSE, name: "Firm", mail: "firm@example.org", level: 1 });
        given(staff, "PlaceOrder", limitOrder(HOUSE, Side.Buy, 1, 500, YES_MARKET));
        changeMail("annika@example.org", "new@example.net");
        after("48h");
        const { differences } = report();
        activate(6);
        after("1s");
        expect([ann, unverified, halted].map((each) => venue.blocksOf(each))).toEqual([
          ["debt", "suspended"],
          ["level"],
          ["unowned"],
        ]);
        expect([venue.debtsOf(ann), report().differences, topics()]).toEqual([[600], differences, []]);
        expect(
          [ann.accountId, HOUSE].map((accountId) => answer(staff, "Customer", { accountId }).mail),
        ).toEqual(["new@example.net", "firm@example.org"]);
        expect(answer(staff, "PaymentFileTransfers", { assetId: EUR, batchId })).toMatchObject({
          count: 1,
          holder: "Venue",
        });
        expect(answer(staff, "Book", { marketId: YES_MARKET }).bids).toEqual([]);
        for (const level of [0, 1]) given(staff, "SetLevel", { ...halted, level, note });
        expect(venue.blocksOf(halted)).toEqual(["unowned"]);
        given(staff, "SuspendAccount", { ...halted, suspended: false });
        expect(venue.blocksOf(halted)).toEqual([]);
      },
      { versions: RELEASED, variants: ["snapshots"] },
    ));

  // @before exchange 9
  test("of the accounts alone lets version 1 lift its own suspensions, and no operator's", () =>
    play(
      ({ given, activate, venue }) => {
        const both = [venue.join("ben", 0), venue.join("cem", 0)];
        activate(6, "accounts");
        given(staff, "HaltAccount", both[1]!);
        for (const { accountId } of both) given(staff, "SetLevel", { accountId, level: 1, note });
        expect(both.map((each) => venue.blocksOf(each))).toEqual([[], ["operator"]]);
      },
      { versions: RELEASED },
    ));
});
