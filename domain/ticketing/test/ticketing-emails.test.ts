import { expect, test } from "vitest";
import { type Context, Role } from "../../contract/context.ts";
import { EmailBook } from "../emails/email-book.ts";
import { PaymentOutcome } from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, customer, type Message } from "./ticketing-host.ts";
import { buy, drawn, holdSeats } from "./ticketing-office.ts";

const organiser: Caller = { principalId: 20, roles: Role.Trader };
const minute = 60_000_000;

/** Opens an office whose customers 2 and 3 have given their addresses. */
function withGuests(): BoxOfficeHost {
  const host = drawn(["........"]).activate(3);
  host.send("StoreContact", { accountId: 2, name: "Ann", mail: "ann@example.org" }, customer(2));
  host.send("ChooseLanguage", { accountId: 2, language: "de" }, customer(2));
  host.send("StoreContact", { accountId: 3, name: "Ben", mail: "ben@example.org" }, customer(3));
  return host;
}

const take = (host: BoxOfficeHost): Message[] => host.send("TakeMails")[0].mails as Message[];
const report = (host: BoxOfficeHost, mailId: unknown, outcome: object): Message =>
  host.send("ReportMail", { mailId, isSent: false, isRefused: false, reason: "", ...outcome })[0];
/** Reports all due emails as sent. */
function sendAll(host: BoxOfficeHost): void {
  for (const { mailId } of take(host)) report(host, mailId, { isSent: true });
}

test("tickets of one purchase are one mail, and a customer without an address gets none", () => {
  const host = withGuests();
  const holdIds = [
    [0, 1],
    [2, 3],
  ].map((seats) => holdSeats(host, seats)[0].holdId);
  host.send("BuyHolds", { holds: holdIds.map((holdId) => ({ holdId })) }, customer(2));
  host.send("StoreContact", { accountId: 3, name: "Ben", mail: "" }, customer(3));
  buy(host, holdSeats(host, [4], 3)[0].holdId, 3);
  expect(take(host)).toMatchObject([
    { kind: "tickets", mail: "ann@example.org", language: "de", firstTicketId: 1, ticketCount: 4 },
  ]);
});

test("exchanged and resold tickets come by mail, because their former codes are void", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  sendAll(host);
  const tickets = [{ ticketId: 1 }, { ticketId: 2 }];
  host.send("ExchangeTickets", { showId: 7, tickets, seats: [{ seat: 6 }, { seat: 7 }] }, customer(2));
  host.send("OfferTicket", { ticketId: 2, price: 500 }, customer(2));
  host.send("BuyOffer", { ticketId: 2, accountId: 3, price: 500 }, customer(3));
  expect(take(host)).toMatchObject([
    { kind: "tickets", accountId: 2, firstTicketId: 1, ticketCount: 2 },
    { kind: "tickets", accountId: 3, firstTicketId: 2, ticketCount: 1 },
  ]);
});

// @before ticketing 4
test("tickets are sent again to the address that bought them, in one mail for each account", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0])[0].holdId);
  host.send("StoreContact", { accountId: 3, name: "Ann", mail: "Ann@Example.org" }, customer(3));
  sendAll(host);
  for (const mail of ["ANN@example.org", "ann@example.org", "nobody@example.org", ""]) {
    host.send("SendTicketsAgain", { mail });
  }
  expect(take(host)).toMatchObject([
    { kind: "tickets-again", accountId: 2, showId: 0 },
    { kind: "tickets-again", accountId: 3, showId: 0 },
  ]);
});

test("a mail that a sender took is due again after a minute, unless it is reported", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0])[0].holdId);
  const [{ mailId }] = take(host);
  expect(take(host)).toEqual([]);
  host.advanceTo(host.now + minute);
  expect(take(host)).toMatchObject([{ mailId }]);
  report(host, mailId, { isSent: true });
  host.advanceTo(host.now + minute);
  expect([take(host), host.send("Mails")[0]]).toMatchObject([[], { isDue: false, waitingCount: 0 }]);
});

test("a delayed mail is tried again after growing pauses, and after three days the office sees it", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0])[0].holdId);
  const begun = host.now;
  const pauses: number[] = [];
  while (host.send("Mails")[0].waitingCount === 1) {
    const [mail] = take(host);
    if (mail === undefined) host.advanceTo(host.now + (pauses.length < 6 ? minute / 4 : 60 * minute));
    else {
      pauses.push((host.now - begun) / minute);
      report(host, mail.mailId, { reason: "421 too busy" });
    }
  }
  expect(pauses.slice(0, 5)).toEqual([0, 0.25, 0.75, 1.75, 3.75]);
  expect(host.now - begun).toBeGreaterThan(3 * 24 * 60 * minute);
  expect(host.send("Mails")[0].undelivered).toMatchObject([
    { mail: "ann@example.org", reason: "421 too busy" },
  ]);
});

test("the office and the organiser see which mails were refused, and no name once the customer's data are deleted", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0])[0].holdId);
  report(host, take(host)[0]!.mailId, { isRefused: true, reason: "550 no such mailbox" });
  expect(host.send("Mails", { showId: 7 })[0].undelivered).toMatchObject([
    { accountId: 2, showId: 7, name: "Ann", mail: "ann@example.org", reason: "550 no such mailbox" },
  ]);
  expect(host.send("Mails", { showId: 7 }, customer(3))[0].message).toBe("Forbidden");
  host.send("StoreContact", { accountId: 2, name: "", mail: "" });
  expect(host.send("Mails")[0].undelivered).toMatchObject([{ name: "", mail: "" }]);
});

test("all guests of a show get the organiser's letter, and nobody else may write to them", () => {
  const host = withGuests();
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  buy(host, holdSeats(host, [2], 3)[0].holdId, 3);
  sendAll(host);
  const letter = { showId: 7, subject: "Side entrance", text: "The front doors are being repaired." };
  expect(host.send("WriteToGuests", letter, organiser)[0].message).toBe("Forbidden");
  expect(host.send("WriteToGuests", letter)[0]).toMatchObject({ guestCount: 2 });
  const mails = take(host);
  expect(mails.map(({ kind, mail }) => [kind, mail])).toEqual([
    ["letter", "ann@example.org"],
    ["letter", "ben@example.org"],
  ]);
  expect(host.send("Letter", { letterId: mails[0]!.letterId })[0]).toMatchObject(letter);
});

test("guests learn that their show moves or is cancelled, and that their money went back", () => {
  const host = withGuests();
  const [{ holdId }] = holdSeats(host, [0, 1]);
  host.send("RequestPayment", { holdId }, customer(2));
  host.send("ReportPayment", { paymentId: 1, outcome: PaymentOutcome.Captured, reference: "charge" });
  sendAll(host);
  host.send("ChangeShow", { showId: 7, name: "Othello" });
  expect(take(host)).toEqual([]);
  host.send("ChangeShow", { showId: 7, startsAt: host.now + 24 * 60 * minute });
  expect(take(host)).toMatchObject([{ kind: "show-moved", accountId: 2 }]);
  host.send("CancelShow", { showId: 7 });
  host.advanceTo(host.now + minute / 2);
  expect(take(host)).toMatchObject([{ kind: "show-cancelled", accountId: 2 }]);
  for (const { refundId } of host.send("DuePayments")[0].refunds as Message[]) {
    host.send("ReportRefund", { refundId, isPaid: true });
  }
  expect(take(host)).toMatchObject([{ kind: "money-back", amount: 2_000 }]);
});

test("a customer who reserves seats learns until when they are held", () => {
  const host = withGuests();
  host.send("ChangeShow", { showId: 7, payLaterUs: 60 * minute });
  const [{ holdId }] = holdSeats(host, [0]);
  host.send("ReserveHold", { holdId }, customer(2));
  expect(take(host)).toMatchObject([{ kind: "seats-held", deadline: host.now + 60 * minute }]);
});

test("mails wait within a bound, and the oldest counts as undelivered beyond it", () => {
  const mails = new EmailBook(2);
  const context = { now: 0, version: 3 } as Context;
  for (const accountId of [1, 2, 3]) mails.add({ kind: "show-moved", accountId, showId: 7 }, context);
  expect([...mails.due.keys()]).toEqual([2, 3]);
  expect(mails.undelivered.get(1)?.reason).toBe("too many mails were waiting");
});
