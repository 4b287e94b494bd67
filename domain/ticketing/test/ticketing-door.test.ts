import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import {
  type BoxOfficeHost,
  type Caller,
  customer,
  customerMoney,
  type Message,
  operator,
  payee,
} from "./ticketing-host.ts";
import { buy, drawing, drawn, holdPlaces, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const usher: Caller = { principalId: 21, roles: Role.Usher };
const money = (host: BoxOfficeHost, accountId: number): number => host.ledger.freeOf(accountId, 1);

/** Sells tickets 1, 2 and 3, for seats 0, 1 and 2, to customer 2. */
function sold(changes: object = {}): BoxOfficeHost {
  const host = drawn(["......", "......"], changes);
  buy(host, holdSeats(host, [0, 1, 2])[0].holdId);
  return host;
}

const tickets = (...ids: number[]): object[] => ids.map((ticketId) => ({ ticketId }));
const scan = (host: BoxOfficeHost, fields: object, caller = usher): Message =>
  host.send("CheckIn", { ticketId: 1, ...fields }, caller)[0];

describe("at the door", () => {
  test("a ticket lets its holder in once, and the second scan returns the time of the first one", () => {
    const host = sold();
    const enteredAt = host.now;
    expect(scan(host, {})).toMatchObject({ message: "TicketScanned", rowName: "A", label: "1", enteredAt });
    host.now += 60_000_000;
    expect(scan(host, {})).toEqual({ message: "TicketInside", value: enteredAt });
  });

  test("a guest who leaves may come back", () => {
    const host = sold();
    scan(host, {});
    expect(host.send("CheckOut", { ticketId: 1 }, usher)[0]).toMatchObject({ isInside: false });
    expect(host.send("CheckOut", { ticketId: 1 }, usher)[0]).toEqual({
      message: "TicketNotInside",
      value: 1,
    });
    expect(scan(host, {})).toMatchObject({ isInside: true });
  });

  test("an offline device reports later, and the earliest scan counts", () => {
    const host = sold();
    const scannedAt = host.now;
    host.now += 60_000_000;
    scan(host, {});
    host.now += 60_000_000;
    expect(scan(host, { scannedAt })).toEqual({ message: "TicketInside", value: scannedAt });
    expect(scan(host, {})).toEqual({ message: "TicketInside", value: scannedAt });
  });

  test("a ticket that was returned, or is for another show, is rejected", () => {
    const host = sold();
    host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    expect(scan(host, {})).toEqual({ message: "TicketRefunded", value: 1 });
    expect(scan(host, { ticketId: 2, showId: 8 })).toEqual({ message: "OtherShow", value: 7 });
    expect(scan(host, { ticketId: 99 })).toEqual({ message: "UnknownTicket", value: 99 });
  });

  test("customers cannot scan, and organisers scan only the tickets of their own shows", () => {
    const host = sold();
    expect(scan(host, {}, customer(2))).toEqual({ message: "Forbidden" });
    expect(scan(host, {}, customer(payee))).toMatchObject({ message: "TicketScanned" });
  });

  test("the list has every ticket of the show, and the guests' names", () => {
    const host = sold();
    const [{ holdId }] = holdSeats(host, [6, 7], payee, operator);
    host.send("SellHold", { holdId, guestName: "Ada" });
    const [list] = host.send("TicketsOfShow", { showId: 7 }, usher);
    expect(list).toMatchObject({ isLast: true });
    expect(
      (list.tickets as { label: string; guestName: string }[]).map((one) => one.label + one.guestName),
    ).toEqual(["1", "2", "3", "1Ada", "2Ada"]);
  });
});

describe("after the sale", () => {
  test("any tickets of a purchase can be refunded, less a fee", () => {
    const host = sold();
    const [made] = host.send("ReturnTickets", { keptAmount: 100, tickets: tickets(3, 1) });
    expect(made).toMatchObject({ message: "RefundMade", amount: 1_800, ticketCount: 2 });
    expect(drawing(host)).toBe(".s..........");
    expect(reply(host.send("ReturnTickets", { tickets: tickets(2) }, customer(2)))).toBe("Forbidden");
  });

  test("tickets are exchanged for other seats in one step, which frees the old seats", () => {
    const host = sold();
    const seats = [{ seat: 2 }, { seat: 3 }];
    const [done] = host.send("ExchangeTickets", { showId: 7, tickets: tickets(1, 2), seats }, customer(2));
    expect(done).toEqual({ message: "SeatTaken", value: 2 });
    expect(drawing(host)).toBe("sss.........");
    const others = [{ seat: 6 }, { seat: 7 }];
    host.send("ExchangeTickets", { showId: 7, tickets: tickets(1, 2), seats: others }, customer(2));
    expect(drawing(host)).toBe("..s...ss....");
  });

  test("tickets are exchanged for another evening, and the customer pays the difference", () => {
    const host = sold();
    const prices = [1, 2].map((category) => ({ category, price: 1_500 }));
    host.send("CreateShow", { ...showTerms, showId: 8, prices });
    const wanted = { showId: 8, tickets: tickets(1, 2, 3), seats: [0, 1, 2].map((seat) => ({ seat })) };
    expect(host.send("ExchangeTickets", wanted, customer(2))[0]).toMatchObject({ paidAmount: 1_500 });
    expect(money(host, payee)).toBe(4_500);
    expect(scan(host, { showId: 7 })).toEqual({ message: "OtherShow", value: 8 });
    const back = { showId: 7, sectionNumber: 2, tickets: tickets(1), seats: [] };
    expect(host.send("ExchangeTickets", back, customer(2))[0]).toMatchObject({ refundedAmount: 1_100 });
  });

  test("a ticket given to a friend has a new code, and the old one is void", () => {
    const host = sold();
    host.send("TransferTickets", { toAccountId: 3, tickets: tickets(1) }, customer(2));
    expect(host.send("Ticket", { ticketId: 1 }, customer(3))[0]).toMatchObject({ accountId: 3 });
    expect(scan(host, { issue: 0 })).toEqual({ message: "CodeReplaced" });
    expect(scan(host, { issue: 1 })).toMatchObject({ message: "TicketScanned" });
    const again = { toAccountId: 2, tickets: tickets(1) };
    expect(host.send("TransferTickets", again, customer(3))[0]).toEqual({ message: "TicketUsed", value: 1 });
  });

  test("a customer can neither give away nor exchange the tickets of others", () => {
    const host = sold();
    const moved = host.send("TransferTickets", { toAccountId: 3, tickets: tickets(1) }, customer(3));
    expect(moved[0]).toEqual({ message: "UnknownTicket", value: 1 });
  });

  test("a ticket is resold for at most its price, and its holder gets the money", () => {
    const host = sold();
    const offer = (price: number): Message =>
      host.send("OfferTicket", { ticketId: 1, price }, customer(2))[0];
    expect(offer(1_001)).toEqual({ message: "PriceAboveCap", value: 1_000 });
    offer(800);
    expect(host.send("Offers", { showId: 7 })[0]).toMatchObject({
      offers: [{ ticketId: 1, price: 800, seat: 0 }],
    });
    const take = (price: number): Message =>
      host.send("BuyOffer", { ticketId: 1, accountId: 3, price }, customer(3))[0];
    expect(take(700)).toEqual({ message: "NotOffered", value: 800 });
    expect(take(800)).toMatchObject({ message: "TicketsMoved", accountId: 3 });
    expect([money(host, 2), money(host, 3)]).toEqual([customerMoney - 2_200, customerMoney - 800]);
    expect(take(800)).toEqual({ message: "NotOffered", value: 0 });
  });

  test("places of an area are returned one by one", () => {
    const host = drawn(["...."]);
    buy(host, holdPlaces(host, 3)[0].holdId);
    expect(host.send("ReturnTickets", { tickets: tickets(2) })[0]).toMatchObject({ amount: 400 });
  });
});

describe("a scan that is reported late", () => {
  const minuteUs = 60_000_000;
  const changes: [string, string, (host: BoxOfficeHost) => unknown][] = [
    ["refunded", "TicketRefunded", (host) => host.send("ReturnTickets", { tickets: tickets(1) })],
    ["refunded with its show", "TicketRefunded", (host) => host.send("CancelShow", { showId: 7 })],
    [
      "given away",
      "CodeReplaced",
      (host) => host.send("TransferTickets", { toAccountId: 3, tickets: tickets(1) }, customer(2)),
    ],
  ];

  test.each(changes)("counts if it was before the ticket was %s", (_, rejection, change) => {
    const host = sold().activate(4);
    const scannedAt = host.now + minuteUs;
    host.now += 2 * minuteUs;
    change(host);
    host.now += 2 * minuteUs;
    expect(scan(host, { issue: 0 }).message).toBe(rejection);
    expect(scan(host, { issue: 0, scannedAt: scannedAt + 2 * minuteUs }).message).toBe(rejection);
    expect(scan(host, { issue: 0, scannedAt })).toMatchObject({
      message: "TicketScanned",
      enteredAt: scannedAt,
    });
    expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject({ enteredCount: 1 });
  });

  test("is not earlier than the sale, whatever the device's clock says", () => {
    const host = drawn(["......"], {}, 4);
    host.now += minuteUs;
    const soldAt = host.now;
    buy(host, holdSeats(host, [0])[0].holdId);
    host.now += minuteUs;
    expect(scan(host, { scannedAt: 1 })).toMatchObject({ enteredAt: soldAt });
  });
});
