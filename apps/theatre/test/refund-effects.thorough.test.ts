import { ReversalStatus } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { captured, inTheatre, operator, type Scenario, seatsOf, ticketsOf } from "./extended-office.ts";

/** Part of a ticket's price that goes back: the booking fee stays. */
const PRICE = 1_000;

/** Steps with tickets 1 and 2, which a card has paid. */
function paidByCard(scenario: Scenario) {
  const { given, when, ask, effects } = scenario;
  const held: object = given(operator, "HoldSeats", { showId: 7, accountId: 2, seats: seatsOf(0, 1) });
  given(operator, "RequestPayment", { holdId: (held as { holdId: number }).holdId });
  given(operator, "ReportPayment", captured);
  return {
    giveBack: (...ids: number[]) => given(operator, "ReturnTickets", { tickets: ticketsOf(...ids) }),
    reverse: (status: keyof typeof ReversalStatus, amount: number, reversalId = "first") =>
      given(operator, "ReportReversal", {
        paymentId: 1,
        reference: "r",
        reversalId,
        status: ReversalStatus[status],
        amount,
      }),
    ordered: () => effects("RefundCard").map(({ fields }) => (fields as { amount: number }).amount),
    owed: () => ask(operator, "OwedMoney", {}).reply,
    paysCash: () =>
      when(operator, "PayRefund", { refundId: 1, isByTransfer: false }).reply?.template === "RefundNoted",
  };
}

test("a refund is owed until its effect has succeeded", () => {
  inTheatre([], (scenario) => {
    const { giveBack, ordered, owed, paysCash } = paidByCard(scenario);
    giveBack(1);
    expect([ordered(), paysCash()]).toEqual([[PRICE], false]);
    scenario.effect("RefundCard").succeed({});
    expect(owed()).toMatchObject({ refunds: [] });
  });
});

test.each([
  ["fail", true],
  ["unknown", false],
  ["abandon", false],
] as const)("after the outcome %s, that the office may pay in cash is %s", (end, mayPay) => {
  inTheatre([], (scenario) => {
    const { giveBack, owed, paysCash } = paidByCard(scenario);
    giveBack(1);
    scenario.effect("RefundCard")[end]("a reason");
    expect(owed()).toMatchObject({ refunds: [{ isRefused: mayPay, isUnknown: !mayPay }] });
    expect(paysCash()).toBe(mayPay);
  });
});

test("an operator who has looked up an unknown refund releases it to the office, which ends its effect", () => {
  inTheatre([], (scenario) => {
    const { giveBack, ordered, paysCash } = paidByCard(scenario);
    giveBack(1);
    scenario.effect("RefundCard").unknown();
    scenario.given(operator, "ReportRefund", { refundId: 1, isPaid: false });
    expect([ordered(), paysCash()]).toEqual([[], true]);
  });
});

test.each(["ChargedBack", "Refunded"] as const)(
  "money that was %s is deducted once, whatever notices follow",
  (status) => {
    inTheatre([], (scenario) => {
      const { giveBack, reverse, ordered, owed } = paidByCard(scenario);
      for (const reported of [status, "Disputed", status] as const) reverse(reported, 1_300);
      giveBack(1);
      expect(ordered()).toEqual([]);
      expect(owed()).toMatchObject({ refunds: [], reversals: [{ amount: 1_300, openAmount: 300 }] });
      giveBack(2);
      expect(ordered()).toEqual([PRICE - 300]);
    });
  },
);

test.each(["fail", "unknown"] as const)(
  "a dispute keeps a refund from the office after %s, and ends it if lost",
  (end) => {
    inTheatre([], (scenario) => {
      const { giveBack, reverse, ordered, owed, paysCash } = paidByCard(scenario);
      giveBack(1, 2);
      reverse("Disputed", 2_200);
      scenario.effect("RefundCard")[end]("a reason");
      expect(owed()).toMatchObject({ refunds: [{ isRefused: false, isDisputed: true }] });
      expect(paysCash()).toBe(false);
      reverse("ChargedBack", 2_200);
      expect([owed(), ordered()]).toMatchObject([{ refunds: [] }, []]);
    });
  },
);

test("a dispute that the venue wins lets the refund run again", () => {
  inTheatre([], (scenario) => {
    const { giveBack, reverse } = paidByCard(scenario);
    giveBack(1);
    scenario.effect("RefundCard").unknown();
    reverse("Void", 2_200);
    expect(scenario.effect("RefundCard").isUnknown).toBe(false);
  });
});

test.each([
  ["Void", [PRICE]],
  ["ChargedBack", []],
] as const)(
  "a disputed refund has no effect until the dispute ends as %s, in any order of events",
  (decision, paid) => {
    for (const order of ["dispute return", "return dispute refusal", "return refusal dispute"]) {
      inTheatre([], (scenario) => {
        const { giveBack, reverse, ordered, owed, paysCash } = paidByCard(scenario);
        for (const step of order.split(" ")) {
          if (step === "dispute") reverse("Disputed", 2_200);
          else if (step === "return") giveBack(1);
          else scenario.effect("RefundCard").unknown();
        }
        expect([ordered(), paysCash(), owed()]).toMatchObject([
          [],
          false,
          { refunds: [{ isDisputed: true }] },
        ]);
        expect(scenario.ask(operator, "DuePayments", {}).reply).toMatchObject({ refunds: [] });
        for (const status of [decision, "Disputed", decision] as const) reverse(status, 2_200);
        expect(ordered()).toEqual(paid);
        expect(owed()).toMatchObject({ refunds: paid.map(() => ({ isUnknown: false })) });
      });
    }
  },
);

test("a deducted refund from the dashboard that fails is owed again, once", () => {
  inTheatre([], (scenario) => {
    const { giveBack, reverse, ordered } = paidByCard(scenario);
    reverse("Refunded", 400);
    giveBack(1);
    for (const status of ["Void", "Refunded", "Void"] as const) reverse(status, 400);
    expect(ordered()).toEqual([PRICE - 400, 400]);
  });
});

// @before ticketing 9
test("refunds that are due at the activation get one effect each, and a runner's late report ends it", () => {
  inTheatre(
    [],
    (scenario) => {
      const { giveBack, ordered, paysCash } = paidByCard(scenario);
      giveBack(1);
      giveBack(2);
      scenario.given(operator, "ReportRefund", { refundId: 1, isPaid: false });
      expect(ordered()).toEqual([]);
      scenario.activate(4);
      expect([ordered(), paysCash()]).toEqual([[PRICE, PRICE], false]);
      scenario.given(operator, "ReportRefund", { refundId: 2, isPaid: true });
      expect(ordered()).toEqual([PRICE]);
    },
    { version: 3 },
  );
});

test.each([
  ["Refunded", 300, PRICE - 300, 1],
  ["Refunded", PRICE, 0, 0],
  ["ChargedBack", 2 * PRICE, 0, 0],
  ["Disputed", 2 * PRICE, 0, 0],
] as const)(
  "a running refund that meets a reversal (%s, %i) begins with %i",
  (status, reversed, amount, effectCount) => {
    inTheatre([], (scenario) => {
      const { giveBack, reverse, ordered, paysCash } = paidByCard(scenario);
      giveBack(1);
      reverse(status, reversed);
      for (const _attempt of [1, 2]) {
        expect(scenario.given(operator, "BeginRefund", { refundId: 1 })).toMatchObject({ amount });
      }
      expect([ordered().length, paysCash()]).toEqual([effectCount, false]);
    });
  },
);

test("a refund that the office may pay does not begin at the payment service", () => {
  inTheatre([], (scenario) => {
    paidByCard(scenario).giveBack(1);
    scenario.given(operator, "ReportRefund", { refundId: 1, isPaid: false });
    expect(scenario.given(operator, "BeginRefund", { refundId: 1 })).toMatchObject({ amount: 0 });
  });
});

test("a second charge is refunded once, however often it is reported, and its refund fails on its own account", () => {
  inTheatre([], (scenario) => {
    const { ordered, owed, reverse } = paidByCard(scenario);
    for (const _notice of [1, 2]) {
      scenario.given(operator, "ReportPayment", { ...captured, reference: "second", amount: 500 });
    }
    expect(ordered()).toEqual([500]);
    reverse("Refunded", 500);
    scenario.given(operator, "ReopenRefund", { refundId: 1, paymentId: 1, amount: 500 });
    expect(owed()).toMatchObject({ refunds: [{ amount: 500, isRefused: true }] });
  });
});
