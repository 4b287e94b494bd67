import { expect, test } from "vitest";
import { PaymentOutcome, PaymentStatus, SaleSwitch } from "../ticketing-messages.ts";
import {
  type BoxOfficeHost,
  customer,
  customerMoney,
  type Message,
  operator,
  payee,
} from "./ticketing-host.ts";
import { drawing, drawn, holdDurationUs, holdSeats, reply, showTerms } from "./ticketing-office.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";

const money = (host: BoxOfficeHost, accountId: number): number => host.ledger.freeOf(accountId, 1);

/** Requests payment 1 of customer 2 for seats 0 and 1. */
function asked(): BoxOfficeHost {
  const host = drawn(["......"]);
  const [{ holdId }] = holdSeats(host, [0, 1]);
  expect(host.send("RequestPayment", { holdId }, customer(2))[0]).toMatchObject({
    paymentId: 1,
    amount: 2_000,
  });
  return host;
}

function report(host: BoxOfficeHost, outcome: PaymentOutcome, reference = "charge 1"): Message[] {
  return host.send("ReportPayment", { paymentId: 1, outcome, reference });
}

const refunds = (host: BoxOfficeHost): unknown => host.send("DuePayments")[0].refunds;

test("a payment that is captured buys the seats, and the payee has the money", () => {
  const host = asked();
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({
    status: PaymentStatus.Bought,
    firstTicketId: 1,
  });
  expect([drawing(host), money(host, payee), money(host, 2)]).toEqual(["ss....", 2_000, customerMoney]);
});

test("an outcome that is reported twice changes nothing", () => {
  const host = asked();
  const [first] = report(host, PaymentOutcome.Captured);
  expect(report(host, PaymentOutcome.Captured)).toEqual([first]);
  expect([money(host, payee), refunds(host)]).toEqual([2_000, []]);
});

test("a customer who is charged twice receives the second charge back", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  report(host, PaymentOutcome.Captured, "charge 2");
  expect(refunds(host)).toEqual([{ refundId: 1, paymentId: 1, amount: 2_000, reference: "charge 2" }]);
  expect(money(host, payee)).toBe(2_000);
});

test("a late payment buys the same seats if they are still free", () => {
  const host = asked();
  host.advanceTo(host.now + holdDurationUs);
  expect(drawing(host)).toBe("......");
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({ status: PaymentStatus.Bought });
  expect(drawing(host)).toBe("ss....");
});

test("a payment that arrives after the seats are gone is returned in full", () => {
  const host = asked();
  host.advanceTo(host.now + holdDurationUs);
  holdSeats(host, [0, 1], 3);
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({ status: PaymentStatus.Refunded });
  expect(refunds(host)).toMatchObject([{ amount: 2_000, reference: "charge 1" }]);
  expect([money(host, payee), drawing(host)]).toEqual([0, "hh...."]);
});

test("the money for a ticket that was paid by card and resold goes back to the card", () => {
  const host = asked().activate(REFUND_METHODS);
  report(host, PaymentOutcome.Captured);
  host.send("OfferTicket", { ticketId: 1, price: 800 }, customer(2));
  host.send("BuyOffer", { ticketId: 1, accountId: 3, price: 800 }, customer(3));
  host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] });
  expect([2, 3, payee].map((accountId) => money(host, accountId))).toEqual([
    customerMoney,
    customerMoney,
    1_000,
  ]);
  expect(refunds(host)).toMatchObject([{ amount: 800 }, { amount: 200 }]);
});

// @before ticketing 3
test("a ticket that was paid by card and resold is refunded to accounts, not to the card", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  host.send("OfferTicket", { ticketId: 1, price: 800 }, customer(2));
  host.send("BuyOffer", { ticketId: 1, accountId: 3, price: 800 }, customer(3));
  host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] });
  const accounts = [2, 3, payee].map((accountId) => money(host, accountId));
  expect([accounts, refunds(host)]).toEqual([[customerMoney + 1_000, customerMoney, 1_000], []]);
});

test("a ticket that was exchanged for another show is refunded to the card, even if the first show has left memory", () => {
  const host = asked().activate(REFUND_METHODS);
  report(host, PaymentOutcome.Captured);
  const prices = [1, 2].map((category) => ({ category, price: 1_000 }));
  host.send("CreateShow", { ...showTerms, showId: 8, prices });
  const tickets = [{ ticketId: 1 }];
  host.send("ExchangeTickets", { showId: 8, tickets, seats: [{ seat: 0 }] }, customer(2));
  host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Close });
  host.advanceTo(host.now + 31 * 86_400_000_000);
  expect(host.send("ReturnTickets", { tickets })[0]).toMatchObject({ message: "RefundMade", amount: 1_000 });
  expect([money(host, 2), refunds(host)]).toMatchObject([customerMoney, [{ paymentId: 1, amount: 1_000 }]]);
});

// @before ticketing 3
test("a ticket that was exchanged for another show is refunded to the account, even if the first show has left memory", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  const prices = [1, 2].map((category) => ({ category, price: 1_000 }));
  host.send("CreateShow", { ...showTerms, showId: 8, prices });
  const tickets = [{ ticketId: 1 }];
  host.send("ExchangeTickets", { showId: 8, tickets, seats: [{ seat: 0 }] }, customer(2));
  host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Close });
  host.advanceTo(host.now + 31 * 86_400_000_000);
  expect(host.send("ReturnTickets", { tickets })[0]).toMatchObject({ message: "RefundMade", amount: 1_000 });
  expect([money(host, 2), refunds(host)]).toEqual([customerMoney + 1_000, []]);
});

test("tickets paid in two ways are not refunded together, because each refund returns the way of its payment", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  const [{ holdId }] = holdSeats(host, [2, 3]);
  host.send("BuyHold", { holdId }, customer(2));
  const both = { tickets: [{ ticketId: 2 }, { ticketId: 3 }] };
  expect(host.send("ReturnTickets", both)).toEqual([{ message: "NotOnePurchase", value: 3 }]);
  expect([money(host, 2), refunds(host)]).toEqual([customerMoney - 2_000, []]);
});

test("tickets of one purchase that now belong to two accounts are not refunded together", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 2 }] }, customer(2));
  const both = { ticketId: 1, ticketCount: 2 };
  expect(host.send("RefundTickets", both)).toEqual([{ message: "NotOnePurchase", value: 2 }]);
  expect(drawing(host)).toBe("ss....");
});

test("a payment that arrives after the show has left memory is returned", () => {
  const host = asked();
  host.advanceTo(host.now + holdDurationUs);
  host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Close });
  host.advanceTo(host.now + 31 * 86_400_000_000);
  expect(host.send("Show", { showId: 7 })).toMatchObject([{ message: "UnknownShow" }]);
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({ status: PaymentStatus.Refunded });
  expect(refunds(host)).toMatchObject([{ amount: 2_000, reference: "charge 1" }]);
});

// @before ticketing 3
test("a payment for a hold that has changed in the meantime is returned", () => {
  const host = asked();
  host.send("ExchangeHold", { holdId: 1, seats: [{ seat: 0 }] }, customer(2));
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({ status: PaymentStatus.Refunded });
});

test("an authorised payment keeps its seats until it is captured", () => {
  const host = asked();
  host.advanceTo(host.now + holdDurationUs - 1);
  report(host, PaymentOutcome.Authorised);
  host.advanceTo(host.now + holdDurationUs);
  expect(drawing(host)).toBe("hh....");
  expect(report(host, PaymentOutcome.Captured)[0]).toMatchObject({ status: PaymentStatus.Bought });
});

test("a payment that fails leaves the seats held for another attempt", () => {
  const host = asked();
  expect(host.send("RequestPayment", { holdId: 1 }, customer(2))[0]).toEqual({
    message: "PaymentUnderWay",
    value: 1,
  });
  report(host, PaymentOutcome.Failed);
  expect(drawing(host)).toBe("hh....");
  expect(reply(host.send("RequestPayment", { holdId: 1 }, customer(2)))).toBe("PaymentRequested");
});

test("a payment service refunds the tickets that were paid through it, and they stay pending until it reports the refund", () => {
  const host = asked();
  report(host, PaymentOutcome.Captured);
  host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
  expect(refunds(host)).toMatchObject([{ refundId: 1, amount: 1_000 }]);
  expect([money(host, payee), money(host, 2)]).toEqual([1_000, customerMoney]);
  expect(host.send("ReportRefund", { refundId: 1, isPaid: false })).toMatchObject([
    {},
    { message: "RefundDue" },
  ]);
  host.send("ReportRefund", { refundId: 1, isPaid: true });
  expect(refunds(host)).toEqual([]);
});

test("a guest without an account pays cash at the window, and gets cash back", () => {
  const host = drawn(["......"]);
  const [{ holdId }] = holdSeats(host, [0, 1], payee, operator);
  expect(reply(host.send("SellHold", { holdId, guestName: "Ada" }))).toBe("HoldBought");
  expect(money(host, payee)).toBe(2_000);
  host.send("RefundTickets", { ticketId: 1, ticketCount: 2 });
  expect([money(host, payee), refunds(host)]).toEqual([0, []]);
});
