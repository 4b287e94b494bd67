import { describe, expect, test } from "vitest";
import { SalePhase, SeatUse } from "../ticketing-messages.ts";
import { type BoxOfficeHost, customer, customerMoney, operator, payee } from "./ticketing-host.ts";
import {
  buy,
  drawing,
  drawn,
  freePlaces,
  holdPlaces,
  holdSeats,
  reply,
  seatsOf,
  showTerms,
} from "./ticketing-office.ts";

const seats = (...list: number[]): { seat: number }[] => list.map((seat) => ({ seat }));
const money = (host: BoxOfficeHost, accountId: number): number => host.ledger.freeOf(accountId, 1);

describe("a show that is announced", () => {
  test("can go on sale at another time", () => {
    const host = drawn(["...."], { onSaleAt: 9_000_000 });
    const [changed] = host.send("ChangeShow", { showId: 7, onSaleAt: 5_000_000, name: "" });
    expect(changed).toMatchObject({ phase: SalePhase.Announced });
    host.advanceTo(5_000_000);
    expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
  });

  test("can get another name and limit, and keeps its other terms", () => {
    const host = drawn(["......"]);
    host.send("ChangeShow", { showId: 7, accountSeatsMax: 2, name: "Macbeth" });
    expect(host.send("Show", { showId: 7 })[0]).toMatchObject({
      name: "Macbeth",
      accountSeatsMax: 2,
      holdDurationUs: showTerms.holdDurationUs,
    });
    expect(holdSeats(host, [0, 1, 2])[0]).toEqual({ message: "AccountLimit", value: 2 });
    expect(host.send("ChangeShow", { showId: 7, accountSeatsMax: 0, name: "" })[0]).toEqual({
      message: "CountOutOfRange",
      value: 0,
    });
  });

  test("can admit more guests to an area, but no fewer than have places", () => {
    const host = drawn(["...."]);
    holdPlaces(host, 3);
    const change = (capacity: number): object =>
      host.send("ChangeCapacity", { showId: 7, sectionNumber: 2, capacity })[0];
    expect(change(2)).toEqual({ message: "SeatsInUse", value: 3 });
    change(10);
    expect(freePlaces(host)).toBe(7);
  });

  test("can block and free seats that no customer holds", () => {
    const host = drawn(["......"]);
    holdSeats(host, [0, 1]);
    const assign = (seatUse: SeatUse, ...list: number[]): string =>
      reply(host.send("AssignSeats", { showId: 7, seatUse, seats: seats(...list) }));
    expect([assign(SeatUse.Nobody, 1, 2), assign(SeatUse.Nobody, 2, 3), assign(SeatUse.House, 4)]).toEqual([
      "SeatsInUse",
      "ShowChanged",
      "ShowChanged",
    ]);
    expect(drawing(host)).toBe("hhxxo.");
    assign(SeatUse.Everyone, 2, 3, 4);
    expect(drawing(host)).toBe("hh....");
  });
});

describe("prices", () => {
  const prices = (price: number): object[] => [1, 2].map((category) => ({ category, price }));

  test("change at their time, and held seats keep their price", () => {
    const host = drawn(["......"]);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.send("ChangePrices", { showId: 7, fromUs: 5_000_000, prices: prices(2_000) });
    expect(holdSeats(host, [2], 3)[0]).toMatchObject({ amount: 1_000 });
    host.advanceTo(5_000_000);
    expect(holdSeats(host, [4, 5], 3)[0]).toMatchObject({ amount: 4_000 });
    expect(buy(host, holdId)[0]).toMatchObject({ amount: 2_000 });
  });

  test("change at the planned times, in whatever order these were entered", () => {
    const host = drawn(["......"]);
    host.send("ChangePrices", { showId: 7, fromUs: 9_000_000, prices: prices(3_000) });
    host.send("ChangePrices", { showId: 7, fromUs: 5_000_000, prices: prices(2_000) });
    host.advanceTo(9_000_000);
    expect(holdSeats(host, [0, 1])[0]).toMatchObject({ amount: 6_000 });
  });

  test("are reported with the included tax, rounded for each ticket", () => {
    const host = drawn(["......"], { taxPpm: 70_000, feePpm: 100_000, feeAccountId: 3 });
    buy(host, holdSeats(host, [0, 1])[0].holdId);
    expect(host.send("ShowReport", { showId: 7 }, customer(payee))[0]).toMatchObject({
      paidAmount: 2_000,
      taxAmount: 130,
      feeAmount: 200,
      sales: [{ category: 1, priceType: 1, ticketCount: 2, paidAmount: 2_000 }],
    });
    expect(reply(host.send("ShowReport", { showId: 7 }, customer(2)))).toBe("Forbidden");
  });
});

describe("a cancelled show", () => {
  test("refunds all tickets with their fees, and ends all holds", () => {
    const host = drawn(["......"], { feeAmount: 100, feeAccountId: payee });
    buy(host, holdSeats(host, [0, 1])[0].holdId);
    buy(host, holdPlaces(host, 2)[0].holdId);
    holdSeats(host, [2, 3], 3);
    expect(host.send("CancelShow", { showId: 7 })[0]).toMatchObject({ phase: SalePhase.Cancelled });
    expect([money(host, 2), money(host, payee)]).toEqual([customerMoney, 0]);
    expect(drawing(host)).toBe("......");
    expect(reply(holdSeats(host, [0, 1], 2, operator))).toBe("ShowCancelled");
  });

  test("refunds more than a hundred tickets while other commands continue", () => {
    const host = drawn([".".repeat(150)], {
      accountSeatsMax: 150,
      prices: [1, 2].map((category) => ({ category, price: 10 })),
    });
    buy(
      host,
      holdSeats(
        host,
        Array.from({ length: 150 }, (_, at) => at),
      )[0].holdId,
    );
    host.send("CancelShow", { showId: 7 });
    expect(money(host, payee)).toBe(500);
    host.advanceTo(host.now + 10_000);
    expect(money(host, payee)).toBe(0);
  });

  test("ends two hundred holds at a time, and sells no others in the meantime", () => {
    const host = drawn(["......"], { accountSeatsMax: 300 });
    host.send("ChangeCapacity", { showId: 7, sectionNumber: 2, capacity: 300 });
    const holds = Array.from({ length: 250 }, () => holdPlaces(host, 1)[0].holdId);
    const pending = (): number => host.ticketing.office.holds.pendingCount;
    host.send("CancelShow", { showId: 7 });
    expect(pending()).toBe(50);
    expect(reply(buy(host, holds[249]))).toBe("ShowCancelled");
    host.advanceTo(host.now + 10_000);
    expect(pending()).toBe(0);
  });

  test("owes refunds that its payee cannot pay, and pays them when there is money", () => {
    const host = drawn(["......"]);
    buy(host, holdSeats(host, [0, 1])[0].holdId);
    host.ledger.transfer(payee, 3, 1, 2_000);
    host.send("CancelShow", { showId: 7 });
    expect(money(host, 2)).toBe(customerMoney - 2_000);
    host.ledger.transfer(3, payee, 1, 2_000);
    host.advanceTo(host.now + 3_600_000_000);
    expect(money(host, 2)).toBe(customerMoney);
  });
});

test("three evenings are bought together, or not at all", () => {
  const host = drawn(["......"]);
  for (const showId of [8, 9]) host.send("CreateShow", { ...showTerms, showId });
  const hold = (showId: number): unknown =>
    host.send("HoldSeats", { showId, accountId: 2, seats: seats(0) }, customer(2))[0].holdId;
  const holds = [7, 8, 9].map((showId) => ({ holdId: hold(showId) }));
  host.ledger.transfer(2, 3, 1, customerMoney - 2_500);
  expect(host.send("BuyHolds", { holds }, customer(2))[0]).toEqual({
    message: "InsufficientFunds",
    value: 500,
  });
  host.ledger.transfer(3, 2, 1, 500);
  expect(host.send("BuyHolds", { holds }, customer(2)).at(-1)).toBeDefined();
  expect(money(host, payee)).toBe(3_000);
  expect(seatsOf(holdSeats(host, [0], 3))).toBe("SeatTaken");
});
