import { expect, test } from "vitest";
import { type BoxOfficeHost, customer, customerMoney, type Message, payee } from "./ticketing-host.ts";
import { buy, drawn, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const ticketId = 1;
const tickets = [{ ticketId }];

/** Returns the gains of customers 2 and 3, of the payee and of an earlier holder 4 since the beginning. */
function gains(host: BoxOfficeHost): number[] {
  const before = [customerMoney, customerMoney, 0, 0];
  return [2, 3, payee, 4].map((accountId, at) => host.ledger.freeOf(accountId, 1) - before[at]!);
}

/** Sells two tickets to customer 2, each for 1,000, which includes a fee of 100. */
function sold(): BoxOfficeHost {
  const host = drawn(["........"], {
    prices: [1, 2].map((category) => ({ category, price: 900 })),
    feeAmount: 100,
  });
  host.ledger.openAccount(4);
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  return host;
}

function offer(host: BoxOfficeHost, price: number, by: number): Message {
  return host.send("OfferTicket", { ticketId, price }, customer(by))[0];
}

function resell(host: BoxOfficeHost, price: number, from: number, to: number): Message {
  offer(host, price, from);
  return host.send("BuyOffer", { ticketId, accountId: to, price }, customer(to))[0];
}

test("when a show is cancelled, a resold ticket costs neither its buyer nor its seller anything", () => {
  const host = sold();
  resell(host, 600, 2, 3);
  expect(gains(host)).toEqual([600 - 2_000, -600, 2_000, 0]);
  host.send("CancelShow", { showId: 7 });
  expect(gains(host)).toEqual([0, 0, 0, 0]);
});

test("a buyer that returns a resold ticket gets its price less the house's part, and the seller bears the fee", () => {
  const host = sold();
  resell(host, 600, 2, 3);
  const [made] = host.send("ReturnTickets", { keptAmount: 50, tickets });
  expect(made).toMatchObject({ message: "RefundMade", amount: 850 });
  expect(gains(host)).toEqual([-1_000 - 100, -50, 1_150, 0]);
});

test("a ticket that was given away is refunded to the account that paid for it", () => {
  const host = sold();
  host.send("TransferTickets", { toAccountId: 3, tickets }, customer(2));
  host.send("CancelShow", { showId: 7 });
  expect(gains(host)).toEqual([0, 0, 0, 0]);
});

test("each holder of a ticket that was resold twice recovers its loss", () => {
  const host = sold();
  host.ledger.transfer(3, 4, 1, 1_000);
  resell(host, 700, 2, 3);
  resell(host, 500, 3, 4);
  host.send("CancelShow", { showId: 7 });
  expect(gains(host)).toEqual([0, -1_000, 0, 1_000]);
});

test("a more expensive place, for which a resold ticket was exchanged, is refunded to its holder", () => {
  const host = sold();
  resell(host, 600, 2, 3);
  const prices = [1, 2].map((category) => ({ category, price: 1_500 }));
  host.send("CreateShow", { ...showTerms, showId: 8, prices });
  const wanted = { showId: 8, tickets, seats: [{ seat: 0 }] };
  expect(host.send("ExchangeTickets", wanted, customer(3))[0]).toMatchObject({ paidAmount: 600 });
  host.send("CancelShow", { showId: 8 });
  expect(gains(host)).toEqual([-1_000, 0, 1_000, 0]);
});

test("a ticket is no longer offered after it was refunded, used or exchanged", () => {
  const take = (host: BoxOfficeHost): string =>
    reply(host.send("BuyOffer", { ticketId, accountId: 3, price: 600 }, customer(3)));
  const after = (command: string, fields: object): string => {
    const host = sold();
    offer(host, 600, 2);
    host.send(command, fields);
    return take(host);
  };
  expect(after("RefundTickets", { ticketId, ticketCount: 1 })).toBe("NotOffered");
  expect(after("CancelShow", { showId: 7 })).toBe("NotOffered");
  expect(after("ExchangeTickets", { showId: 7, tickets, seats: [{ seat: 5 }] })).toBe("NotOffered");
  expect(after("CheckIn", { ticketId })).toBe("TicketUsed");
});

test("nobody offers a ticket for more than was last paid for it, also after a gift", () => {
  const host = sold().activate(4);
  resell(host, 600, 2, 3);
  expect(offer(host, 601, 3)).toEqual({ message: "PriceAboveCap", value: 600 });
  host.send("TransferTickets", { toAccountId: 4, tickets }, customer(3));
  expect(offer(host, 601, 4)).toEqual({ message: "PriceAboveCap", value: 600 });
  expect(offer(host, 600, 4).message).toBe("TicketOffered");
});
