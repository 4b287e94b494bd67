import { expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { PaymentOutcome, PaymentStatus, ReversalStatus } from "../ticketing-messages.ts";
import { LATE_REVERSALS } from "../ticketing-versions.ts";
import { type Message, operator, payee } from "./ticketing-host.ts";
import { LedgerHost } from "./ticketing-ledger-host.ts";
import { showTerms } from "./ticketing-office.ts";

const { ChargedBack, Disputed, Refunded, Void } = ReversalStatus;
const charge = { paymentId: 1, reference: "charge" };
/** Show 7 leaves after 145 days, and show 8 after 245. */
const LEFT_DAYS = 150;

/** A card has paid two places of each show: 2,100 for show 7, and 2,900 for show 8. */
class Card extends LedgerHost {
  pay(...showIds: number[]): this {
    const [first, ...others] = showIds.map((showId) => ({
      holdId: this.send("HoldPlaces", { showId, accountId: 2, sectionNumber: 1, seatCount: 2 })["holdId"],
    }));
    this.send("RequestPayment", { ...first, others });
    this.capture();
    return this;
  }

  capture(reference: string = charge.reference): Message {
    return this.send("ReportPayment", { ...charge, reference, outcome: PaymentOutcome.Captured }, operator);
  }

  report(status: ReversalStatus, amount: number, reversalId = "first"): string {
    return this.send("ReportReversal", { ...charge, reversalId, status, amount }, operator).message;
  }

  /** What the receipts and the payee's account have, and the tax in the receipts. */
  get books(): number[] {
    const taxes = this.events
      .filter(({ message }) => message === "ReceiptIssued")
      .map(({ isRefund, taxAmount }) => (isRefund === true ? -1 : 1) * (taxAmount as number));
    return [this.booked(() => true), this.host.ledger.freeOf(payee, 1), taxes.reduce((a, b) => a + b)];
  }
}

const paid = (...showIds: number[]): Card => new Card(LATE_REVERSALS).pay(...showIds);

test.each([
  "leave dispute lose",
  "dispute leave lose",
  "dispute lose leave",
  "leave lose dispute",
  "lose leave lose dispute lose",
])("a lost chargeback is booked once, with a restart after each step of: %s", (steps) => {
  const card = paid(7);
  expect(card.books).toEqual([2_100, 2_100, 130]);
  for (const step of steps.split(" ")) {
    if (step === "leave") card.wait(LEFT_DAYS);
    else card.report(step === "lose" ? ChargedBack : Disputed, 2_100);
    card.host.restart(LATE_REVERSALS);
  }
  expect(card.books).toEqual([0, 0, 0]);
  expect(card.booked(({ isFee }) => isFee === true)).toBe(0);
  expect(card.ask<Message>("OwedMoney")).toMatchObject({ refunds: [], reversals: [] });
});

test("an open dispute stays listed after its show has left, and one that is won books nothing", () => {
  const card = paid(7);
  card.report(Disputed, 2_100);
  card.wait(LEFT_DAYS);
  expect(card.ask<Message>("OwedMoney")["reversals"]).toMatchObject([{ showId: 7, status: Disputed }]);
  card.report(Void, 2_100);
  expect(card.books).toEqual([2_100, 2_100, 130]);
});

test("partial reversals add up, and one that fails is taken back", () => {
  const card = paid(7);
  card.wait(LEFT_DAYS);
  card.report(Refunded, 500);
  card.report(ChargedBack, 1_600, "second");
  expect(card.books).toEqual([0, 0, 0]);
  for (const status of [Void, Refunded, Void]) card.report(status, 500);
  expect(card.books).toEqual([500, 500, 26]);
});

test("what the refund of a ticket has counted is not booked again, and is owed again if it fails", () => {
  const card = paid(7);
  card.report(Refunded, 1_300);
  card.send("ReturnTickets", { tickets: [{ ticketId: 1 }] });
  card.wait(LEFT_DAYS);
  card.report(Refunded, 1_300);
  expect(card.books.slice(0, 2)).toEqual([800, 800]);
  card.report(Void, 1_300);
  expect(card.books.slice(0, 2)).toEqual([1_100, 1_100]);
  expect(card.owed).toMatchObject([{ amount: 1_000 }]);
});

test("a chargeback of a payment for two shows is booked on both, when the second has left", () => {
  const card = paid(7, 8);
  card.wait(LEFT_DAYS);
  card.report(ChargedBack, 5_000);
  expect(card.books[0]).toBe(5_000);
  card.wait(100);
  expect([7, 8].map((id) => card.booked(({ showId }) => showId === id))).toEqual([0, 0]);
  expect(card.books).toEqual([0, 0, 0]);
});

test("an account that lacks the money pays the rest when a later show leaves", () => {
  const card = paid(7);
  card.wait(LEFT_DAYS);
  card.host.ledger.transfer(payee, EXTERNAL_ACCOUNT, 1, 2_000);
  card.report(ChargedBack, 2_100);
  expect(card.books).toEqual([0, 0, 0]);
  card.host.restart(LATE_REVERSALS);
  card.host.ledger.transfer(EXTERNAL_ACCOUNT, payee, 1, 3_000);
  card.wait(100);
  expect(card.books).toEqual([0, 1_000, 0]);
});

test("the organiser returns its share of a chargeback, and the venue its commission", () => {
  const card = new Card(LATE_REVERSALS);
  const organiserAccountId = card.host.ledger.openAccount(4);
  const terms = { showId: 9, startsAt: DAY_US, prices: [{ category: 1, price: 1_000 }] };
  card.send("CreateShow", { ...showTerms, ...terms, organiserAccountId, commissionPpm: 100_000 }, operator);
  card.pay(9).wait(50);
  const balances = (): number[] => [payee, organiserAccountId].map((id) => card.host.ledger.freeOf(id, 1));
  expect(balances()).toEqual([200, 1_800]);
  card.report(ChargedBack, 2_000);
  expect(balances()).toEqual([0, 0]);
});

test("a late repeat of a charge's report is no unknown charge, which would be refunded", () => {
  const card = paid(7);
  card.wait(LEFT_DAYS);
  expect(card.capture()).toMatchObject({ message: "PaymentSettled", status: PaymentStatus.Bought });
  expect(card.capture("another").message).toBe("UnknownPayment");
});

test("a charge is forgotten two years after its show has left", () => {
  const card = paid(7);
  card.report(Disputed, 2_100);
  card.send(
    "CreateShow",
    { ...showTerms, showId: 9, startsAt: 900 * DAY_US, prices: [{ category: 1, price: 0 }] },
    operator,
  );
  card.wait(LEFT_DAYS);
  card.wait(800);
  expect(card.report(ChargedBack, 2_100)).toBe("UnknownPayment");
  expect(card.office.payments.reversals.byPayment.size).toBe(0);
});

// @before ticketing 9
test("version 8 forgets a payment with its show", () => {
  const card = new Card(8).pay(7);
  card.report(ChargedBack, 2_100);
  card.wait(LEFT_DAYS);
  expect([card.report(ChargedBack, 2_100), card.books[0]]).toEqual(["UnknownPayment", 2_100]);
});
