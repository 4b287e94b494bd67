import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import {
  type BoxOfficeHost,
  type Caller,
  customer,
  customerMoney,
  type Message,
  payee,
} from "./ticketing-host.ts";
import { buy, drawn, holdSeats, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const money = (host: BoxOfficeHost, accountId: number): number => host.ledger.freeOf(accountId, 1);

function exchange(
  host: BoxOfficeHost,
  ids: number[],
  seats: number[],
  showId = 7,
  by = customer(2),
): Message {
  const wanted = { tickets: ids.map((ticketId) => ({ ticketId })), seats: seats.map((seat) => ({ seat })) };
  return host.send("ExchangeTickets", { showId, ...wanted }, by)[0];
}

function prices(price: number): object[] {
  return [
    { category: 1, price },
    { category: 2, price: 400 },
  ];
}

test("another seat at the same price costs nothing, although prices have risen since", () => {
  const host = drawn(["........"]);
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  host.send("ChangePrices", { showId: 7, prices: prices(1_500) });
  expect(exchange(host, [1, 2], [4, 5])).toMatchObject({ paidAmount: 0, refundedAmount: 0 });
  host.send("CreateShow", { ...showTerms, showId: 8, prices: prices(1_300) });
  expect(exchange(host, [1, 2], [0, 1], 8)).toMatchObject({ paidAmount: 600, refundedAmount: 0 });
});

test("subscribers keep their discount on another evening", () => {
  const host = drawn(["........"]);
  for (const showId of [8, 9]) host.send("CreateShow", { ...showTerms, showId, prices: prices(1_000) });
  host.send("CreateShow", { ...showTerms, showId: 10, prices: prices(2_000) });
  const shows = [{ showId: 7 }, { showId: 8 }];
  host.send("StoreSeries", { seriesId: 1, name: "Season", discountPpm: 200_000, shows });
  const series = { seriesId: 1, accountId: 2, seats: [{ seat: 0 }, { seat: 1 }] };
  const [{ holds }] = host.send("HoldSeries", series, customer(2));
  const held = (holds as { holdId: number }[]).map(({ holdId }) => ({ holdId }));
  expect(host.send("BuyHolds", { holds: held }, customer(2))[0]).toMatchObject({ amount: 3_200 });
  expect(exchange(host, [1, 2], [0, 1], 9)).toMatchObject({ paidAmount: 0, refundedAmount: 0 });
  expect(exchange(host, [1, 2], [0, 1], 10)).toMatchObject({ paidAmount: 1_600 });
});

test("the window exchanges tickets that were paid in cash for cash", () => {
  const host = drawn(["........"]);
  host.send("CreateShow", { ...showTerms, showId: 8, prices: prices(1_200) });
  const [{ holdId }] = holdSeats(host, [0, 1], payee, clerk);
  host.send("SellHold", { holdId, guestName: "Ada" }, clerk);
  expect(exchange(host, [1, 2], [0, 1], 8, clerk)).toMatchObject({ paidAmount: 400 });
  expect(money(host, payee)).toBe(2_400);
  // @before ticketing 3
  host.send("CancelShow", { showId: 8 });
  // @before ticketing 3
  expect([money(host, payee), money(host, 2)]).toEqual([0, customerMoney]);
});

test("a refund that the payee cannot pay is rejected for that reason", () => {
  const host = drawn(["........"]);
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  host.ledger.transfer(payee, 3, 1, 1_900);
  host.send("CreateShow", { ...showTerms, showId: 8, prices: prices(500) });
  expect(exchange(host, [1, 2], [0, 1], 8)).toEqual({ message: "RefundNotCovered", value: 100 });
});

test("a ticket that was bought in cash and resold is paid back to the account that bought it", () => {
  const host = drawn(["........"]);
  host.send("SellHold", { holdId: holdSeats(host, [0, 1], 2, clerk)[0].holdId }, clerk);
  host.send("OfferTicket", { ticketId: 1, price: 1_000 }, customer(2));
  host.send("BuyOffer", { ticketId: 1, accountId: 3, price: 1_000 }, customer(3));
  host.send("CancelShow", { showId: 7 });
  expect([money(host, 2), money(host, 3)]).toEqual([customerMoney + 1_000, customerMoney]);
});

test("the office sees the holds, tickets and places of customers", () => {
  const host = drawn(["........"]);
  const [{ holdId }] = holdSeats(host, [0, 1]);
  const [{ holdId: other }] = holdSeats(host, [2, 3]);
  buy(host, other);
  expect(host.send("Hold", { holdId }, clerk)[0]).toMatchObject({ accountId: 2, seatCount: 2 });
  expect(host.send("Holds", { accountId: 2 }, clerk)[0]).toMatchObject({ holds: [{ holdId }] });
  expect(host.send("Tickets", { accountId: 2 }, clerk)[0]).toMatchObject({
    tickets: [{ seat: 2 }, { seat: 3 }],
  });
  expect(host.send("Ticket", { ticketId: 1 }, clerk)[0]).toMatchObject({ accountId: 2, price: 1_000 });
  expect(host.send("Tickets", { accountId: 2 }, customer(3))[0].message).toBe("NotOwner");
});

test("a party with a wheelchair exchanges its evening together, and subscribes together", () => {
  const host = drawn(["wc......"]);
  host.send("CreateShow", { ...showTerms, showId: 8 });
  host.send("StoreSeries", { seriesId: 1, name: "Season", shows: [{ showId: 7 }, { showId: 8 }] });
  const series = { seriesId: 1, accountId: 2, wheelchairCount: 1, seatNames: "A1, A2, A3, A4" };
  const [held] = host.send("HoldSeries", series, customer(2));
  expect(held).toMatchObject({ message: "SeriesHeld", amount: 8_000 });
  for (const { holdId } of held.holds as { holdId: number }[]) {
    host.send("ReleaseHold", { holdId }, customer(2));
  }
  const seats = [0, 1, 2, 3].map((seat) => ({ seat }));
  const wish = { showId: 7, accountId: 2, wheelchairCount: 1, seats };
  buy(host, host.send("HoldSeats", wish, customer(2))[0].holdId);
  expect(exchange(host, [1, 2, 3, 4], [0, 1, 2, 3], 8).message).toBe("TicketsExchanged");
});
