import { accounts, defineApplication, email, Role } from "lockstep";
import { type ScenarioOf, testKit } from "lockstep/testing";
import { PaymentOutcome, PaymentWay, theatre } from "lockstep/theatre";
import { describe, expect, test } from "vitest";
import { giftCards } from "../extensions/gift-cards.ts";

const scenario = testKit(
  defineApplication({
    name: "test",
    description: "",
    module: import.meta.url,
    features: [accounts, email, theatre, giftCards],
  }),
);
type Scenario = ScenarioOf<typeof scenario>;

const operator = { principalId: 1, roles: Role.Operator };
const clerk = { principalId: 2, roles: Role.Clerk };
const [CARDS, HAMLET, VENUE, CODE] = [1, 2, 1, "ABCD0123ABCD0123"];
const [holdId, orderId, ticketId] = [2, 2, 2];
const hold = { holdId, others: [] };
const holds = [{ holdId }];
const until = ({ now }: Scenario) => ({ holdId, payBy: now + 900_000_000 });
const reported = (outcome: PaymentOutcome) => ({ paymentId: 1, outcome, reference: "charge" });
const balanceOf = ({ answer }: Scenario): number => answer(clerk, "CardBalance", { code: CODE }).balance;

/** A card of 50.00 is sold, and seat A 1 is held with its code. */
function held(each: Scenario, price: number, code = CODE): void {
  const { given, effect } = each;
  given(operator, "CreateAsset", { code: "EUR", decimals: 2 });
  given(operator, "OpenAccount", { ownerPrincipalId: 1 });
  given(operator, "BuildChart", { chartId: 1, name: "Hall", plan: "Stalls\nA: 1-9" });
  const terms = {
    chartId: 1,
    assetId: 1,
    payeeAccountId: VENUE,
    onSaleAt: 0,
    holdDurationUs: 600_000_000,
    extensionUs: 0,
    accountSeatsMax: 9,
  };
  given(operator, "CreateShow", {
    ...terms,
    showId: CARDS,
    name: "Gift card",
    prices: [{ category: 1, price: 50_00 }],
  });
  given(operator, "CreateShow", {
    ...terms,
    showId: HAMLET,
    name: "Hamlet",
    prices: [{ category: 1, price }],
  });
  given(operator, "SellCardsAs", { showId: CARDS });
  holdSeat(each, CARDS, 0);
  given(clerk, "SellHold", { holdId: 1, others: [], guestName: "" });
  effect("MakeCode").succeed({ code: CODE });
  holdSeat(each, HAMLET, 0, code);
}

const holdSeat = ({ when }: Scenario, showId: number, seat: number, giftCardCode?: string) =>
  when(clerk, "HoldSeats", {
    showId,
    accountId: VENUE,
    seats: [{ seat }],
    customFields: JSON.stringify({ giftCardCode }),
  });

const CHECKOUTS = {
  cash: ({ when }: Scenario) => when(clerk, "SellHold", { ...hold, guestName: "Ann" }),
  terminal: ({ when }: Scenario) => when(clerk, "SellHold", { ...hold, guestName: "", isByCard: true }),
  card: ({ when }: Scenario) => when(clerk, "RequestPayment", hold),
  reservation: (each: Scenario) => each.when(clerk, "ReserveHold", until(each)),
  invoice: (each: Scenario) =>
    each.when(clerk, "WriteInvoice", { ...hold, ...until(each), recipient: "School" }),
};

describe.each([
  ["cash", PaymentWay.Cash],
  ["terminal", PaymentWay.Terminal],
  ["card", PaymentWay.Card],
  ["reservation", PaymentWay.Terminal],
  ["invoice", PaymentWay.Transfer],
] as const)("a gift card with %s", (name, way) => {
  test.each([20_00, 50_01])("pays of %i what was shown, and each method gets its own refund", (price) =>
    scenario((each) => {
      const { given, ask } = each;
      held(each, price);
      const prepaidAmount = Math.min(price, 50_00);
      const amount = price - prepaidAmount;
      ask(clerk, "Prepayment", { holds }).expect("PrepaymentDetails", { prepaidAmount, dueAmount: amount });
      CHECKOUTS[name](each);
      expect(balanceOf(each)).toBe(50_00 - prepaidAmount);
      if (amount > 0 && name === "card") {
        given(operator, "ReportPayment", { ...reported(PaymentOutcome.Captured), amount });
      }
      if (amount > 0 && (name === "reservation" || name === "invoice")) {
        given(clerk, "PayOrder", { orderId, way, amount });
      }
      ask(clerk, "Order", { orderId }).expect("OrderDetails", {
        dueAmount: 0,
        owedAmount: 0,
        tickets: [{ ticketId }],
      });
      ask(clerk, "OpenInvoices", {}).expect("InvoiceList", { invoices: [], reservations: [] });
      const { parts = [] } = given(clerk, "RefundTickets", { ticketId, ticketCount: 1 });
      expect(parts.filter((part) => part.way !== PaymentWay.Prepaid)).toEqual(
        amount > 0 ? [{ way, amount }] : [],
      );
      expect(balanceOf(each)).toBe(50_00);
    }),
  );
});

test("every checkout rejects a wrong code, and opens no order", () =>
  scenario((each) => {
    held(each, 80_00, "wrong");
    for (const checkOut of Object.values(CHECKOUTS)) checkOut(each).expectRejection("UnknownGiftCard");
    each.ask(clerk, "Order", { orderId }).expectRejection("UnknownOrder");
  }));

test.each(["reservation", "invoice"] as const)("an unpaid %s gives the gift card's money back", (name) =>
  scenario((each) => {
    held(each, 80_00);
    CHECKOUTS[name](each);
    expect(balanceOf(each)).toBe(0);
    each.after("20m");
    expect(balanceOf(each)).toBe(50_00);
  }),
);

describe.each(["a cart", "a reservation"])("with a smallest charge of 0.50, %s", (kind) => {
  test.each([
    [50_01, 50, 49],
    [50_50, 50, 0],
  ])("of %i charges %i, and leaves %i on the gift card", (price, amount, left) =>
    scenario((each) => {
      held(each, price);
      if (kind === "a reservation") CHECKOUTS.reservation(each);
      each
        .ask(clerk, "Prepayment", { holds, minimumAmount: 50 })
        .expect("PrepaymentDetails", { dueAmount: amount });
      each.when(clerk, "RequestPayment", { ...hold, minimumAmount: 50 }).expect("PaymentDue", { amount });
      each.when(operator, "ReportPayment", reported(PaymentOutcome.Captured)).expect("TicketsIssued");
      expect(balanceOf(each)).toBe(left);
    }),
  );
});

test.each([false, true])(
  "a failed payment frees the gift card unless the seats are reserved: %s",
  (isReserved) =>
    scenario((each) => {
      held(each, 80_00);
      if (isReserved) CHECKOUTS.reservation(each);
      CHECKOUTS.card(each);
      each.given(operator, "ReportPayment", reported(PaymentOutcome.Failed));
      expect(balanceOf(each)).toBe(isReserved ? 0 : 50_00);
      CHECKOUTS.card(each).expect("PaymentDue", { amount: 30_00 });
    }),
);

test("the counter takes the rest of a checkout from the site, whose late charge is refunded", () =>
  scenario((each) => {
    held(each, 80_00);
    CHECKOUTS.card(each);
    CHECKOUTS.cash(each).expect("HoldBought", { amount: 30_00, orderId });
    each
      .when(operator, "ReportPayment", reported(PaymentOutcome.Captured))
      .expect("RefundDue", { amount: 30_00 });
  }));

test("a sale is rejected if the gift card has paid for something else since the clerk saw the rest", () =>
  scenario((each) => {
    held(each, 30_00);
    holdSeat(each, HAMLET, 1, CODE);
    each.given(clerk, "SellHold", { holdId: 3, others: [], guestName: "", dueAmount: 0 });
    each.when(clerk, "SellHold", { ...hold, guestName: "", dueAmount: 0 }).expectRejection("PriceChanged");
    expect(balanceOf(each)).toBe(20_00);
  }));

test("a clerk who names a seat does not take it from a telephone reservation", () =>
  scenario((each) => {
    held(each, 80_00);
    CHECKOUTS.reservation(each);
    holdSeat(each, HAMLET, 0).expectRejection("SeatTaken");
  }));

// @before ticketing 9
test("in version 5 only a card payment uses the gift card, and a failure does not free it", () =>
  scenario(
    (each) => {
      held(each, 80_00);
      CHECKOUTS.card(each).expect("PaymentDue", { amount: 30_00 });
      each.given(operator, "ReportPayment", reported(PaymentOutcome.Failed));
      expect(balanceOf(each)).toBe(0);
      expect(each.answer(clerk, "Prepayment", { holds })).toEqual({
        template: "PrepaymentDetails",
        balance: 50_00,
      });
      CHECKOUTS.cash(each).expect("HoldBought", { amount: 80_00 });
    },
    { versions: { ticketing: 5 } },
  ));
