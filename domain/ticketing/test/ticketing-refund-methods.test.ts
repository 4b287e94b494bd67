import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { PaymentOutcome, PaymentStatus, RefundWay, SalePhase } from "../ticketing-messages.ts";
import {
  type BoxOfficeHost,
  type Caller,
  customer,
  customerMoney,
  type Message,
  payee,
} from "./ticketing-host.ts";
import { buy, drawing, drawn, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const prices = (price: number): object[] => [1, 2].map((category) => ({ category, price }));
const money = (host: BoxOfficeHost, accountId: number): number => host.ledger.freeOf(accountId, 1);
const refunds = (host: BoxOfficeHost): { amount: number; reference: string }[] =>
  (host.send("DuePayments")[0]!.refunds as { amount: number; reference: string }[]).map(
    ({ amount, reference }) => ({ amount, reference }),
  );

/** Reports that the payment service has taken the money of the latest payment. */
function capture(host: BoxOfficeHost, paymentId: unknown, changes: object = {}): Message {
  const outcome = PaymentOutcome.Captured;
  const reference = `charge ${String(paymentId)}`;
  return host.send("ReportPayment", { paymentId, outcome, reference, ...changes })[0]!;
}

/** Opens show 7 with seats for 1,000 and show 8 with seats for 1,300. Account 4 is empty. */
function opened(changes: object = {}): BoxOfficeHost {
  const host = drawn(["........"], { prices: prices(1_000), ...changes }, 3);
  host.send("CreateShow", { ...showTerms, showId: 8, prices: prices(1_300), ...changes, name: "Othello" });
  host.ledger.openAccount(4);
  return host;
}

/** Buys seats 0 and 1 of show 7 for account 4, by card. */
function paidByCard(changes: object = {}): BoxOfficeHost {
  const host = opened(changes);
  const [{ holdId }] = holdSeats(host, [0, 1], 4);
  capture(host, host.send("RequestPayment", { holdId }, customer(4))[0]!.paymentId);
  return host;
}

function exchange(
  host: BoxOfficeHost,
  showId: number,
  seat: number,
  by = customer(4),
  changes: object = {},
): Message {
  const wish = { showId, tickets: [{ ticketId: 1 }], seats: [{ seat }], ...changes };
  return host.send("ExchangeTickets", wish, by)[0]!;
}

const ticket = (host: BoxOfficeHost, ticketId = 1): Message => host.send("Ticket", { ticketId })[0]!;

test("a guest pays the difference to a dearer evening by card, and gets each part back by its own payment", () => {
  const host = paidByCard();
  const asked = exchange(host, 8, 5);
  expect(asked).toMatchObject({ message: "TicketsExchanged", ticketCount: 0, paymentId: 2 });
  expect(host.send("DuePayments")[0]!.payments).toMatchObject([{ paymentId: 2, amount: 300 }]);
  expect([ticket(host).showId, exchange(host, 8, 6).message]).toEqual([7, "PaymentUnderWay"]);
  expect(capture(host, 2)).toMatchObject({ status: PaymentStatus.Bought, firstTicketId: 1 });
  expect(ticket(host)).toMatchObject({ showId: 8, seat: 5, price: 1_300 });
  expect(host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] })[0]).toMatchObject({
    amount: 1_300,
    way: RefundWay.Card,
  });
  expect(refunds(host)).toEqual([
    { amount: 300, reference: "charge 2" },
    { amount: 1_000, reference: "charge 1" },
  ]);
  expect([money(host, 4), money(host, payee)]).toEqual([0, 1_000]);
});

test("the new places are held while the payment for an exchange is under way, and free when it fails", () => {
  const host = paidByCard();
  const freeCount = (): unknown => host.send("SeatMap", { showSectionId: 8_001 })[0]!.freeCount;
  exchange(host, 8, 5);
  expect(freeCount()).toBe(7);
  host.send("ReportPayment", { paymentId: 2, outcome: PaymentOutcome.Failed, reference: "" });
  expect([freeCount(), ticket(host).showId]).toEqual([8, 7]);
  expect(exchange(host, 8, 5)).toMatchObject({ paymentId: 3 });
});

test("prices that rise while the bank is asked do not hold for an exchange, and a ticket that was given away leads to a refund", () => {
  const host = paidByCard();
  exchange(host, 8, 5);
  host.send("ChangePrices", { showId: 8, prices: prices(2_000) });
  expect(capture(host, 2).status).toBe(PaymentStatus.Bought);
  const other = paidByCard();
  exchange(other, 8, 5);
  other.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 1 }] }, customer(4));
  expect(capture(other, 2).status).toBe(PaymentStatus.Refunded);
  expect(refunds(other)).toEqual([{ amount: 300, reference: "charge 2" }]);
  expect(other.send("SeatMap", { showSectionId: 8_001 })[0]).toMatchObject({ freeCount: 8 });
});

test("a cheaper evening gives money back to the card that paid, and the window takes the difference in cash", () => {
  const host = paidByCard();
  host.send("ChangePrices", { showId: 8, prices: prices(600) });
  expect(exchange(host, 8, 5)).toMatchObject({ ticketCount: 1, refundedAmount: 400 });
  expect(refunds(host)).toEqual([{ amount: 400, reference: "charge 1" }]);
  expect(exchange(host, 7, 0, clerk)).toMatchObject({ ticketCount: 1, paidAmount: 400 });
  expect([money(host, payee), money(host, 4)]).toEqual([2_000, 0]);
  const back = { amount: 1_000, way: RefundWay.Card, cashAmount: 400 };
  expect(host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] }, clerk)[0]).toMatchObject(back);
  expect(refunds(host)).toEqual([
    { amount: 400, reference: "charge 1" },
    { amount: 600, reference: "charge 1" },
  ]);
});

test("a customer reads the difference in price before an exchange, which another difference prevents", () => {
  const host = paidByCard();
  const ask = (showId: number, seats: number[], by = customer(4)): Message => {
    const wish = {
      showId,
      tickets: [{ ticketId: 1 }],
      seats: seats.map((seat) => ({ seat })),
      seatNames: "",
    };
    return host.send("ExchangePrice", wish, by)[0]!;
  };
  expect(ask(8, [5])).toMatchObject({ paidAmount: 300, refundedAmount: 0 });
  expect(ask(7, [5])).toMatchObject({ paidAmount: 0, refundedAmount: 0 });
  expect([ask(8, [5, 6]), ask(8, [99]), ask(8, [5], customer(3))].map(({ message }) => message)).toEqual([
    "CountOutOfRange",
    "UnknownSeat",
    "UnknownTicket",
  ]);
  host.send("ChangePrices", { showId: 8, prices: prices(600) });
  expect(ask(8, [5])).toMatchObject({ paidAmount: 0, refundedAmount: 400 });
  expect(exchange(host, 8, 5, customer(4), { difference: 300 }).message).toBe("PriceChanged");
  expect(ticket(host)).toMatchObject({ showId: 7, seat: 0 });
  expect(exchange(host, 8, 5, customer(4), { difference: -400 })).toMatchObject({ refundedAmount: 400 });
});

test("one ticket that becomes cheaper pays for another that becomes dearer", () => {
  const host = drawn(
    ["........"],
    {
      prices: [
        { category: 1, price: 1_000 },
        { category: 2, price: 400 },
      ],
    },
    3,
  );
  host.ledger.openAccount(4);
  const [{ holdId }] = holdSeats(host, [0, 1], 4);
  capture(host, host.send("RequestPayment", { holdId }, customer(4))[0]!.paymentId);
  const tickets = [{ ticketId: 1 }, { ticketId: 2 }];
  const wish = { showId: 7, tickets, seats: [{ seat: 4 }, { seat: 5 }] };
  expect(host.send("ExchangeTickets", wish, customer(4))[0]).toMatchObject({
    paidAmount: 0,
    refundedAmount: 0,
  });
  expect(refunds(host)).toEqual([]);
});

test("a guest buys an offered ticket by card, and the seller gets the money back to its card", () => {
  const host = paidByCard();
  host.ledger.openAccount(5);
  host.send("OfferTicket", { ticketId: 1, price: 900 }, customer(4));
  const offer = { ticketId: 1, accountId: 5, price: 900 };
  expect(host.send("BuyOffer", offer, customer(5))[0]).toMatchObject({
    message: "TicketsMoved",
    ticketCount: 0,
    paymentId: 2,
  });
  expect(capture(host, 2).status).toBe(PaymentStatus.Bought);
  expect(ticket(host).accountId).toBe(5);
  expect(refunds(host)).toEqual([{ amount: 900, reference: "charge 1" }]);
  host.send("CancelShow", { showId: 7 });
  expect(refunds(host).slice(1)).toEqual([
    { amount: 900, reference: "charge 2" },
    { amount: 100, reference: "charge 1" },
    { amount: 1_000, reference: "charge 1" },
  ]);
  expect([4, 5, payee].map((accountId) => money(host, accountId))).toEqual([0, 0, 0]);
});

test("a seller that withdraws its offer while the bank is asked keeps the ticket, and the buyer gets its money", () => {
  const host = paidByCard();
  host.ledger.openAccount(5);
  host.send("OfferTicket", { ticketId: 1, price: 900 }, customer(4));
  host.send("BuyOffer", { ticketId: 1, accountId: 5, price: 900 }, customer(5));
  host.send("OfferTicket", { ticketId: 1, price: 0 }, customer(4));
  expect(capture(host, 2).status).toBe(PaymentStatus.Refunded);
  expect([ticket(host).accountId, refunds(host)]).toEqual([4, [{ amount: 900, reference: "charge 2" }]]);
});

test("holders of a ticket that changed hands between accounts recover what each of them paid", () => {
  const host = opened();
  buy(host, holdSeats(host, [0, 1])[0]!.holdId);
  host.ledger.transfer(3, 4, 1, 1_000);
  for (const [price, from, to] of [
    [700, 2, 3],
    [500, 3, 4],
  ]) {
    host.send("OfferTicket", { ticketId: 1, price }, customer(from!));
    host.send("BuyOffer", { ticketId: 1, accountId: to, price }, customer(to!));
  }
  host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 2 }] }, customer(2));
  host.send("CancelShow", { showId: 7 });
  const balances = [2, 3, 4, payee].map((accountId) => money(host, accountId));
  expect(balances).toEqual([customerMoney, customerMoney - 1_000, 1_000, 0]);
});

test("guests of a cancelled show that paid at the window come for their money, once and with the fee", () => {
  const host = opened({ feeAmount: 50 });
  const [{ holdId }] = holdSeats(host, [0, 1], payee, clerk);
  host.send("SellHold", { holdId, guestName: "Ada" }, clerk);
  buy(host, holdSeats(host, [2, 3])[0]!.holdId);
  host.send("CancelShow", { showId: 7 });
  expect([money(host, payee), money(host, 2)]).toEqual([2_100, customerMoney]);
  expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject({
    // @before ticketing 9
    paidAmount: 0,
    refundedCount: 2,
    owedCount: 2,
    owedAmount: 2_100,
  });
  expect(reply(host.send("CheckIn", { ticketId: 1 }))).toBe("ShowCancelled");
  const back = (): Message =>
    host.send("ReturnTickets", { keptAmount: 100, tickets: [{ ticketId: 1 }] }, clerk)[0]!;
  expect(back()).toMatchObject({ amount: 1_050, way: RefundWay.Cash });
  expect(back().message).toBe("TicketRefunded");
  host.advanceTo(host.now + 100 * 86_400_000_000);
  expect(host.send("Show", { showId: 7 })[0]).toMatchObject({ phase: SalePhase.Cancelled });
  host.send("RefundTickets", { ticketId: 2, ticketCount: 1 }, clerk);
  host.advanceTo(host.now + 2 * 86_400_000_000);
  expect([money(host, payee), reply(host.send("Show", { showId: 7 }))]).toEqual([0, "UnknownShow"]);
});

test("the ticket of a guest inside is not refunded, unless the show is cancelled", () => {
  const host = opened();
  buy(host, holdSeats(host, [0, 1])[0]!.holdId);
  host.send("CheckIn", { ticketId: 1 });
  const rejected = [{ message: "TicketUsed", value: 1 }];
  expect(host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] })).toEqual(rejected);
  expect(host.send("RefundTickets", { ticketId: 1, ticketCount: 2 })).toEqual(rejected);
  host.send("CheckOut", { ticketId: 1 });
  expect(reply(host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] }))).toBe("RefundMade");
  host.send("CheckIn", { ticketId: 2 });
  host.send("CancelShow", { showId: 7 });
  expect([money(host, 2), drawing(host)]).toEqual([customerMoney, "........"]);
});

test("reports and settlements have what the payee kept of refunded tickets", () => {
  const host = opened({ feeAmount: 50, taxPpm: 1_000_000, organiserAccountId: 3, commissionPpm: 100_000 });
  const [{ holdId }] = holdSeats(host, [0, 1], payee, clerk);
  host.send("SellHold", { holdId }, clerk);
  host.send("ReturnTickets", { keptAmount: 200, tickets: [{ ticketId: 1 }] });
  const kept = { paidAmount: 1_200, keptAmount: 200, feeAmount: 100, taxAmount: 600, cashAmount: 1_300 };
  expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject(kept);
  expect(money(host, payee)).toBe(1_300);
  expect(host.send("SettleShow", { showId: 7 })[0]).toMatchObject({ earnedAmount: 1_200, paidAmount: 1_080 });
});

test("the organiser's account covers refunds after the settlement, which the next one balances", () => {
  const host = opened({ organiserAccountId: 3, commissionPpm: 100_000 });
  const gains = (): number[] => [money(host, payee), money(host, 3) - customerMoney];
  const back = (ticketId: number): Message => host.send("ReturnTickets", { tickets: [{ ticketId }] })[0]!;
  buy(host, holdSeats(host, [0, 1, 2, 3])[0]!.holdId);
  host.send("SettleShow", { showId: 7 });
  expect(gains()).toEqual([400, 3_600]);
  expect([back(1).amount, gains()]).toEqual([1_000, [0, 3_000]]);
  expect(host.send("SettleShow", { showId: 7 })[0]).toMatchObject({ paidAmount: -300, settledAmount: 2_700 });
  host.ledger.transfer(3, 2, 1, customerMoney + 2_001);
  expect(back(2)).toEqual({ message: "RefundNotCovered", value: 300 });
  expect(gains()).toEqual([300, 699 - customerMoney]);
});
