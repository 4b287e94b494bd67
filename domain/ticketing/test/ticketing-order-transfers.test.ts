import { expect, test } from "vitest";
import { Target } from "../../bank/journal-fields.ts";
import { ORDER_TARGET } from "../bank/order-target.ts";
import { type Message, PaymentWay } from "../ticketing-messages.ts";
import { type Message as Answer, operator } from "./ticketing-host.ts";
import { LedgerHost, type Sale } from "./ticketing-ledger-host.ts";

const PRICE = 2_100;

/** A venue with one reservation that has no invoice. */
class Venue extends LedgerHost {
  readonly sale: Sale = this.reserve(false);

  record(entryId: number, amount: number): void {
    const { revision } = this.ask<{ revision: number }>("KnownBankEntries", {
      assetId: 1,
      afterNumber: 0,
      fromDay: "2027-01-04",
      toDay: "2027-01-04",
    });
    const entry = {
      entryId,
      amount,
      assetId: 1,
      day: "2027-01-04",
      iban: "BERG",
      holder: "M. Berg",
      named: [],
      isHeld: false,
      isReturn: false,
      partCount: 0,
      twinId: 0,
      sumId: 0,
      contentId: entryId,
      bankId: 0,
      traits: "",
      payer: "",
      purpose: "",
    };
    this.send("RecordBankEntry", { uploadId: entryId, revision, ...entry });
  }

  assign(entryId: number, amount: number, { orderId }: Sale = this.sale): Answer {
    return this.send("AssignBankEntry", { entryId, target: ORDER_TARGET, targetId: orderId, amount });
  }

  pay(entryId: number, amount: number, sale?: Sale): Answer {
    this.record(entryId, amount);
    return this.assign(entryId, amount, sale);
  }

  get facts(): object {
    const { tickets, dueAmount } = this.order(this.sale);
    const { currencies, differenceCount } = this.ask<Message<"BankComparison">>("BankReconciliation", {
      skipCount: 0,
    });
    return {
      ticketCount: tickets.length,
      dueAmount,
      owed: this.owed.map(({ way, amount, iban }) => [way, amount, iban]),
      books: [
        currencies[0].ledgerAmount,
        this.booked(({ way }) => way === PaymentWay.Transfer),
        this.ask<Message<"ShowReportDetails">>("ShowReport", { showId: 7 }).cardAmount,
      ],
      differenceCount,
    };
  }
}

const agreed = (amount: number): object => ({ books: [amount, amount, amount], differenceCount: 0 });

test.each([
  ["the price", PRICE, { ticketCount: 2, dueAmount: 0, owed: [] }],
  ["too little", 500, { ticketCount: 0, dueAmount: 1_600, owed: [] }],
  ["too much", 2_500, { ticketCount: 2, dueAmount: 0, owed: [[PaymentWay.Transfer, 400, "BERG"]] }],
])(
  "a transfer of %s is booked on a reservation, and ledger, receipts and report agree",
  (_, amount, order) => {
    const venue = new Venue(7);
    venue.pay(1, amount);
    venue.host.restart(7);
    expect(venue.facts).toEqual({ ...order, ...agreed(amount) });
  },
);

test("a transfer for an expired reservation is owed back to its payer", () => {
  const venue = new Venue(7);
  venue.wait(5);
  expect(venue.pay(1, PRICE)).toMatchObject({ isLate: true });
  expect(venue.facts).toMatchObject({
    ticketCount: 0,
    owed: [[PaymentWay.Transfer, PRICE, "BERG"]],
    ...agreed(PRICE),
  });
});

test("the tickets of a cancelled show are refunded to the payer's account", () => {
  const venue = new Venue(7);
  venue.pay(1, PRICE);
  venue.send("CancelShow", { showId: 7 }, operator);
  venue.wait(1);
  expect(venue.facts).toMatchObject({ owed: [[PaymentWay.Transfer, PRICE, "BERG"]] });
});

test("an undone booking leaves a debt, which the right transfer pays", () => {
  const venue = new Venue(7);
  venue.pay(1, PRICE);
  venue.send("UndoBankEntry", { entryId: 1 });
  expect(venue.facts).toMatchObject({
    ticketCount: 2,
    dueAmount: PRICE,
    books: [0, 0, 0],
    differenceCount: 1,
  });
  venue.send("AssignBankEntry", { entryId: 1, target: Target.Own, targetId: 0, amount: PRICE });
  expect(venue.pay(2, PRICE)).toMatchObject({ isLate: false });
  expect(venue.facts).toEqual({ ticketCount: 2, dueAmount: 0, owed: [], ...agreed(PRICE) });
});

test("a recall takes back the transfer of the chosen order, and can be undone", () => {
  const venue = new Venue(7);
  const other = venue.reserve(false);
  venue.pay(1, PRICE);
  venue.pay(2, PRICE, other);
  venue.record(3, -PRICE);
  const { candidates } = venue.ask<Message<"BankCandidateList">>("BankCandidates", { entryId: 3 });
  expect(candidates.map(({ target, targetId }) => [target, targetId])).toEqual(
    [other, venue.sale].map(({ orderId }) => [ORDER_TARGET, orderId]),
  );
  venue.assign(3, -PRICE);
  expect(venue.facts).toMatchObject({ dueAmount: PRICE, ...agreed(PRICE) });
  venue.send("UndoBankEntry", { entryId: 3 });
  expect(venue.facts).toMatchObject({ dueAmount: 0, differenceCount: 1 });
});

test("an order with an open invoice and an unknown order take no such transfer", () => {
  const venue = new Venue(7);
  const answers = [
    venue.pay(1, PRICE, venue.reserve()),
    venue.assign(1, PRICE, { ...venue.sale, orderId: 99 }),
  ];
  expect(answers.map(({ message }) => message)).toEqual(["PaymentWayUnfit", "UnknownOrder"]);
  expect(venue.facts).toMatchObject({ books: [0, 0, 0], differenceCount: 1 });
});

// @before ticketing 7
test("version 6 takes no such transfer", () => {
  const venue = new Venue(6);
  expect(venue.pay(1, PRICE).message).toBe("Unsupported");
  expect(venue.facts).toMatchObject({ books: [0, 0, 0], differenceCount: 1 });
});

test("a refund from the drawer takes the show's cash below 0", () => {
  const venue = new Venue(7);
  venue.pay(1, PRICE);
  venue.send("ReturnTickets", { tickets: [{ ticketId: venue.order(venue.sale).tickets[0].ticketId }] });
  venue.send("PayRefund", { refundId: venue.owed[0].refundId, isByTransfer: false, isInCash: true });
  expect(venue.ask("ShowReport", { showId: 7 })).toMatchObject({
    cashAmount: 0,
    cashDeficitAmount: 1_000,
    cardAmount: PRICE,
  });
});
