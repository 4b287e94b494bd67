import { describe, expect, test } from "vitest";
import { type HallPlan } from "../halls/hall-plan.ts";
import { SeatReader } from "../seating/seat-reader.ts";
import { BoxOfficeHost, customer, type Message } from "./ticketing-host.ts";
import { given, hall, reply, seat, seatsOf, showTerms } from "./ticketing-office.ts";

/** Stalls with rows A and B, and a balcony that also has a row A. */
const house: HallPlan = {
  ...hall,
  sections: [
    ...hall.sections,
    { name: "Balcony", rows: [{ name: "A", seats: [0, 1, 2, 3].map((index) => seat(index, { y: 9 })) }] },
  ],
};

const hold = (host: BoxOfficeHost, seatNames: string): Message[] =>
  host.send("HoldSeats", { showId: 7, accountId: 2, seatNames }, customer(2));

test("seats are held by their names, in any spelling, and the reply names them", () => {
  const host = given({}, house, 2);
  const held = hold(host, "B 3, b-4");
  expect(held[0].seats).toEqual([
    { seat: 8, price: 1_000, rowName: "B", label: "3" },
    { seat: 9, price: 1_000, rowName: "B", label: "4" },
  ]);
  const { holdId } = held[0];
  expect(host.send("Hold", { holdId }, customer(2))[0]).toMatchObject({ seats: held[0].seats });
  const exchanged = host.send("ExchangeHold", { holdId, seatNames: "B5; B6" }, customer(2));
  expect(seatsOf(exchanged)).toEqual([10, 11]);
});

test("a name that two sections have needs the section before it", () => {
  const host = given({}, house, 2);
  expect(hold(host, "B1, A 1")).toEqual([{ message: "SeatNameUnclear", value: 2 }]);
  expect(seatsOf(hold(host, "Balcony A 1, balcony a2"))).toEqual([12, 13]);
});

test("rows with numbers are distinguished from their seats", () => {
  const host = new BoxOfficeHost().activate(2);
  host.send("BuildChart", { chartId: 1, name: "Screen 1", plan: "Screen 1\n1-11: 1-20" });
  host.send("CreateShow", { ...showTerms, prices: [{ category: 1, price: 1_000 }] });
  const [{ seats }] = hold(host, "11 1, 11-2");
  expect(seats).toMatchObject([
    { rowName: "11", label: "1" },
    { rowName: "11", label: "2" },
  ]);
  expect(hold(host, "1 11, 1 12")[0]).toMatchObject({ seats: [{ rowName: "1", label: "11" }, {}] });
  expect(hold(host, "screen 1 3 5, Screen 1 3 6")[0]).toMatchObject({ seats: [{ rowName: "3" }, {}] });
  expect(hold(host, "112")).toEqual([{ message: "SeatNameUnclear", value: 1 }]);
});

test("an unknown seat name is rejected, and holds nothing", () => {
  const host = given({}, house, 2);
  expect(hold(host, "B1, Z9")).toEqual([{ message: "UnknownSeatName", value: 2 }]);
  expect(host.send("Holds", { accountId: 2 })[0]).toMatchObject({ holds: [] });
});

test("the office keeps, gives and changes seats by their names", () => {
  const host = given({}, house, 2);
  expect(reply(host.send("AssignSeats", { showId: 7, seatUse: 3, seatNames: "B1" }))).toBe("ShowChanged");
  expect(hold(host, "B1")).toEqual([{ message: "SeatNotForSale", value: 6 }]);
  host.send("BuyHold", { holdId: hold(host, "B5,B6")[0].holdId }, customer(2));
  const tickets = [{ ticketId: 1 }, { ticketId: 2 }];
  const changed = host.send("ExchangeTickets", { showId: 7, tickets, seatNames: "B 2, B 3" }, customer(2));
  const handed = changed.filter(({ message }) => message === "TicketHanded");
  expect(handed).toMatchObject([
    { rowName: "B", label: "2" },
    { rowName: "B", label: "3" },
  ]);
});

test("two seats of a section have different names", () => {
  const host = given({}, house, 2);
  host.send("CreateChart", { chartId: 2, focalX: 0, focalY: 0, name: "New" });
  host.send("AddSection", { chartId: 2, sectionNumber: 1, sectionKind: 1, name: "Stalls" });
  const row = { chartId: 2, firstSeat: 0, rowNumber: 1, sectionNumber: 1, rowName: "A" };
  expect(host.send("AddSeats", { ...row, seats: [seat(0), seat(1, { label: "1" })] })).toEqual([
    { message: "SeatNameTaken", value: 0 },
  ]);
  expect(reply(host.send("AddSeats", { ...row, seats: [seat(0), seat(1)] }))).toBe("ChartChanged");
});

describe("seats are named as people write them:", () => {
  test.each([
    ["B 1-4", [6, 7, 8, 9]],
    ["B1-B4", [6, 7, 8, 9]],
    ["b 4 – 1", [9, 8, 7, 6]],
    ["B 1 2", [6, 7]],
    ["B 1, 2 and 5", [6, 7, 10]],
    ["row B seats 2 to 4", [7, 8, 9]],
    ["B1 & B3", [6, 8]],
    ["Stalls B 2", [7]],
    ["Balcony A 1-3", [12, 13, 14]],
    ["Stalls row A seat 6; B-6", [5, 11]],
  ])("%s", (names, seats) => {
    const { chart } = given({}, house, 3).ticketing.office.shows.get(7)!.plan;
    expect(new SeatReader(chart).read(names)).toEqual(seats);
  });

  test.each([
    ["B 12", "UnknownSeatName", 1], // The name does not mean seats 1 and 2.
    ["B 1, B 4-9", "UnknownSeatName", 2],
    ["B 1 2 9", "UnknownSeatName", 1],
    ["B", "UnknownSeatName", 1],
    ["A 1-3", "SeatNameUnclear", 1], // Both the stalls and the balcony have this seat.
    ["B 5 - Balcony A 2", "SeatNameUnclear", 1],
  ])("%s is rejected", (names, message, value) => {
    expect(hold(given({}, house, 3), names)).toEqual([{ message, value }]);
  });

  test("a range over odd and even halves of a row is rejected, and one within a half is read", () => {
    const host = new BoxOfficeHost().activate(3);
    host.send("BuildChart", { chartId: 1, name: "Hall", plan: "Hall\nA: 7-1 odd | 2-8 even" });
    host.send("CreateShow", { ...showTerms, prices: [{ category: 1, price: 1_000 }] });
    expect(hold(host, "A 1-4")).toEqual([{ message: "SeatNameUnclear", value: 1 }]);
    expect(seatsOf(hold(host, "A 2, 4, 6"))).toEqual([4, 5, 6]);
  });

  test("rows with numbers: a bare number that can be two seats is rejected", () => {
    const host = new BoxOfficeHost().activate(3);
    host.send("BuildChart", { chartId: 1, name: "Screen 1", plan: "Screen 1\n1-11: 1-20" });
    host.send("CreateShow", { ...showTerms, prices: [{ category: 1, price: 1_000 }] });
    expect(hold(host, "2 5-7")[0]).toMatchObject({
      seats: [{ rowName: "2", label: "5" }, {}, { label: "7" }],
    });
    expect(hold(host, "1 2 3 4")).toEqual([{ message: "SeatNameUnclear", value: 1 }]);
    expect(hold(host, "3 1, 12")).toEqual([{ message: "SeatNameUnclear", value: 2 }]);
  });
});

// @before ticketing 9
test("a log of version 2 keeps its reading of names", () => {
  const host = new BoxOfficeHost().activate(2);
  host.send("BuildChart", { chartId: 1, name: "Hall", plan: "Hall\nJ: 1-20" });
  host.send("CreateShow", { ...showTerms, prices: [{ category: 1, price: 1_000 }] });
  expect(hold(host, "J 1-4")[0]).toMatchObject({ seats: [{ rowName: "J", label: "14" }] });
});
