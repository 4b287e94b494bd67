import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { PaymentOutcome, PaymentStatus, PaymentWay, ReversalStatus } from "../ticketing-messages.ts";
import { ORDER_OF_IDS } from "../ticketing-versions.ts";
import { type BoxOfficeHost, type Caller, customer, type Message } from "./ticketing-host.ts";
import { buy, drawing, drawn, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const day = 86_400_000_000;
const school = "Riverside School\nMill Lane 4";

const open = (changes: object = {}): BoxOfficeHost =>
  drawn(["........"], { taxPpm: 70_000, payLaterUs: day, ...changes }, 3);

const receiptsIn = (messages: readonly Message[]): unknown[] =>
  messages
    .filter(({ message }) => message === "ReceiptIssued")
    .map(({ receiptNumber, amount, isRefund, way, clerkPrincipalId }) => {
      const paid = isRefund === true ? -(amount as number) : amount;
      return [receiptNumber, paid, way, clerkPrincipalId].filter((value) => value !== undefined);
    });

test("receipts have numbers without gaps, and name the way of the money and the clerk", () => {
  const host = open();
  const bought = buy(host, holdSeats(host, [0, 1])[0].holdId);
  expect(receiptsIn(bought)).toEqual([[1, 2_000, PaymentWay.Account]]);
  const { holdId } = holdSeats(host, [2], 2, clerk)[0];
  expect(receiptsIn(host.send("SellHold", { holdId }, clerk))).toEqual([[2, 1_000, PaymentWay.Cash, 20]]);
  expect(buy(host, 99)[0].message).toBe("UnknownHold"); // A rejected command takes no number.
  const returned = host.send("ReturnTickets", { tickets: [{ ticketId: 3 }] }, clerk);
  expect(receiptsIn(returned)).toEqual([[3, -1_000, PaymentWay.Cash, 20]]);
});

test("the receipt of a returned ticket has what the house kept, also if that is the whole price", () => {
  const host = open();
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  const returned = (ticketId: number, keptAmount: number): Message[] =>
    host.send("ReturnTickets", { tickets: [{ ticketId }], keptAmount }, clerk);
  expect(returned(1, 300)).toContainEqual(
    expect.objectContaining({ receiptNumber: 2, amount: 700, keptAmount: 300, taxPpm: 70_000 }),
  );
  expect(returned(2, 1_000)).toContainEqual(
    expect.objectContaining({ receiptNumber: 3, amount: 0, keptAmount: 1_000 }),
  );
});

/** Writes an invoice for seats 0 and 1 of customer 2. */
function invoiced(host: BoxOfficeHost): Message {
  const { holdId } = holdSeats(host, [0, 1], 2, clerk)[0];
  return host.send("WriteInvoice", { holdId, payBy: host.now + day / 2, recipient: school }, clerk)[0];
}

const transfer = (host: BoxOfficeHost, paymentId: unknown): Message[] =>
  host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "entry 1" });

test("a school gets an invoice, and its seats wait for the bank transfer", () => {
  const host = open();
  const invoice = invoiced(host);
  expect(invoice).toMatchObject({
    invoiceNumber: 1,
    writtenAt: host.now,
    amount: 2_000,
    recipient: school,
    payBy: host.now + day / 2,
  });
  expect(host.send("DuePayments")[0].payments).toEqual([]); // No card is charged.
  host.advanceTo(host.now + day / 4);
  expect(drawing(host)).toBe("hh......");
  expect(receiptsIn(transfer(host, invoice.paymentId))).toEqual([[1, 2_000, PaymentWay.Transfer]]);
  expect(drawing(host)).toBe("ss......");
  expect(host.send("OpenInvoices", {}, clerk)[0].invoices).toEqual([]);
});

test("a cancelled invoice keeps its number, and a late transfer goes back by transfer", () => {
  const host = open();
  const { paymentId } = invoiced(host);
  expect(host.send("CancelInvoice", { paymentId }, clerk)[0]).toMatchObject({ status: PaymentStatus.Failed });
  expect(host.send("CancelInvoice", { paymentId }, clerk)[0].message).toBe("UnknownPayment");
  host.advanceTo(host.now + day);
  holdSeats(host, [0], 3);
  transfer(host, paymentId);
  expect(host.send("DuePayments")[0].refunds).toEqual([]); // The payment service knows nothing of the transfer.
  const [{ refunds }] = host.send("OwedMoney", {}, clerk);
  expect(refunds).toMatchObject([{ refundId: 1, accountId: 2, amount: 2_000, way: PaymentWay.Transfer }]);
  expect(receiptsIn(host.send("PayRefund", { refundId: 1, isByTransfer: false }, clerk))).toEqual([]); // The money came and went by transfer.
  expect(host.send("OwedMoney", {}, clerk)[0].refunds).toEqual([]);
});

test("a show that is cancelled takes its unpaid invoices along", () => {
  const host = open();
  const { paymentId } = invoiced(host);
  const cancelled = host.send("CancelShow", { showId: 7 });
  expect(cancelled).toContainEqual(expect.objectContaining({ message: "InvoiceChanged", isCancelled: true }));
  expect(host.send("OpenInvoices", {}, clerk)[0].invoices).toEqual([]);
  expect(transfer(host, paymentId)[0]).toMatchObject({ status: PaymentStatus.Refunded });
});

/** Sells a seat by card, and takes it back. The payment service has to pay refund 1. */
function returnedToCard(seats = [0]): BoxOfficeHost {
  const host = open();
  const { holdId } = holdSeats(host, seats)[0];
  host.send("StoreContact", { accountId: 2, name: "Ann", mail: "ann@example.org" }, customer(2));
  host.send("RequestPayment", { holdId }, customer(2));
  host.send("ReportPayment", { paymentId: 1, outcome: PaymentOutcome.Captured, reference: "charge" });
  host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] }, clerk);
  host.send("TakeMails");
  return host;
}

test("the office pays a card refund in cash after the payment service has failed, and the books have its way", () => {
  const host = returnedToCard();
  expect(host.send("PayRefund", { refundId: 1, isByTransfer: false }, clerk)[0].message).toBe(
    "UnknownPayment",
  );
  host.send("ReportRefund", { refundId: 1, isPaid: false });
  expect(receiptsIn(host.send("PayRefund", { refundId: 1, isByTransfer: false }, clerk))).toEqual([
    [3, 1_000, PaymentWay.Card],
    [4, -1_000, PaymentWay.Cash, 20],
  ]);
});

test("a refund that fails after it was accepted is due again, once, and only the office can pay it", () => {
  const host = returnedToCard();
  const [refund, paymentId] = [{ refundId: 1, amount: 1_000 }, 1];
  const failed = { ...refund, paymentId };
  const owed = (): unknown => host.send("OwedMoney", {}, clerk)[0].refunds;
  const mails = (): unknown[] => (host.send("TakeMails")[0].mails as Message[]).map(({ kind }) => kind);
  host.send("ReportRefund", { refundId: 1, isPaid: true });
  expect([owed(), mails()]).toEqual([[], ["money-back"]]);
  expect(reply(host.send("ReopenRefund", { ...failed, refundId: 2 }))).toBe("UnknownPayment");
  expect(reply(host.send("ReopenRefund", failed))).toBe("RefundNoted");
  expect(owed()).toMatchObject([{ ...refund, accountId: 2, name: "Ann", isRefused: true }]);
  expect([host.send("DuePayments")[0].refunds, mails()]).toEqual([[], ["refund-failed"]]);
  host.send("ReportRefund", { refundId: 1, isPaid: true }); // A late report about the first attempt.
  expect(owed()).toHaveLength(1);
  host.advanceTo(host.now + 100 * day);
  expect(owed()).toMatchObject([{ ...refund, accountId: 2 }]);
  expect(receiptsIn(host.send("PayRefund", { refundId: 1, isByTransfer: true }, clerk))).toEqual([
    [3, 1_000, PaymentWay.Card],
    [4, -1_000, PaymentWay.Transfer],
  ]);
  host.send("ReopenRefund", failed); // Payment services repeat their notices.
  expect(owed()).toEqual([]);
});

test("money on an account is owed until the customer has used it", () => {
  const host = open();
  host.ledger.transfer(2, 3, 1, host.ledger.freeOf(2, 1) - 1_000);
  buy(host, holdSeats(host, [0])[0].holdId);
  host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] }, clerk);
  const owed = (): unknown => host.send("OwedMoney", {}, clerk)[0].accounts;
  expect(owed()).toMatchObject([{ accountId: 2, amount: 1_000 }]);
  buy(host, holdSeats(host, [0])[0].holdId);
  expect(owed()).toEqual([]);
});

test("the list of owed money has accounts, and cancelled shows with cash tickets", () => {
  const host = open();
  buy(host, holdSeats(host, [0])[0].holdId);
  host.send("SellHold", { holdId: holdSeats(host, [1], 3, clerk)[0].holdId }, clerk);
  host.send("CancelShow", { showId: 7 });
  host.advanceTo(host.now + day);
  expect(host.send("OwedMoney", {}, clerk)[0]).toMatchObject({
    accounts: [{ accountId: 2, amount: 1_000 }],
    shows: [{ showId: 7, amount: 1_000, ticketCount: 1, name: "Hamlet" }],
  });
});

test("the list of owed money is in the order of ids, as after a snapshot", () => {
  const host = open();
  host.send("CreateShow", { ...showTerms, showId: 5 });
  for (const [showId, accountId] of [
    [7, 3],
    [5, 2],
  ]) {
    const hold = (seat: number, by: Caller): unknown =>
      host.send("HoldSeats", { showId, accountId, seats: [{ seat }] }, by)[0].holdId;
    host.send("BuyHold", { holdId: hold(0, customer(accountId)) }, customer(accountId));
    host.send("SellHold", { holdId: hold(1, clerk) }, clerk);
    host.send("CancelShow", { showId });
    host.advanceTo(host.now + 1_000_000);
  }
  expect(host.send("OwedMoney", {}, clerk)[0]).toMatchObject({
    accounts: [{ accountId: 2 }, { accountId: 3 }],
    shows: [{ showId: 5 }, { showId: 7 }],
  });
});

test("a reopened refund takes its old place, in the list and for money that went back in another way", () => {
  const host = returnedToCard([0, 1]);
  host.send("ReportRefund", { refundId: 1, isPaid: true });
  host.send("ReturnTickets", { tickets: [{ ticketId: 2 }] }, clerk);
  for (const refundId of [2, 1]) host.send("ReopenRefund", { refundId, paymentId: 1, amount: 1_000 });
  host.activate(ORDER_OF_IDS).send("ReportReversal", {
    paymentId: 1,
    reference: "charge",
    reversalId: "re_1",
    status: ReversalStatus.Refunded,
    amount: 300,
  });
  expect(host.send("OwedMoney", {}, clerk)[0].refunds).toMatchObject([
    { refundId: 1, amount: 700 },
    { refundId: 2, amount: 1_000 },
  ]);
});
