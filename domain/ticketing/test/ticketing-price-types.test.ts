import { expect, test } from "vitest";
import { chartCommands } from "../halls/hall-plan.ts";
import { BoxOfficeHost, customer, type Message } from "./ticketing-host.ts";
import { buy, drawn, holdBest, holdPlaces, holdSeats, seat, seatsOf, showTerms } from "./ticketing-office.ts";

const adult = 1;
const child = 2;

/**
 * Builds a hall with prices for adults and children in row A, 1,000 and 500, and one price of 3,000 for the
 * box.
 */
function family(): BoxOfficeHost {
  const host = new BoxOfficeHost().activate(2);
  const seats = (category: number): ReturnType<typeof seat>[] =>
    [0, 1, 2, 3, 4, 5].map((index) => seat(index, { category }));
  const sections = [
    { name: "Stalls", rows: [{ name: "A", seats: seats(1) }] },
    { name: "Box", rows: [{ name: "B", seats: seats(2) }] },
  ];
  const plan = { chartId: 1, name: "Hall", focalX: 0, focalY: 0, sections };
  for (const command of chartCommands(plan)) host.send(command);
  const prices = [
    { category: 1, price: 1_000 },
    { category: 1, price: 500, priceName: "child" },
    { category: 2, price: 3_000 },
  ];
  host.send("CreateShow", { ...showTerms, prices });
  return host;
}

function choose(host: BoxOfficeHost, holdId: unknown, ...types: number[]): Message {
  const guests = types.map((priceType) => ({ priceType }));
  return host.send("ChoosePriceTypes", { holdId, guests }, customer(2))[0];
}

function change(host: BoxOfficeHost, holdId: unknown, seats: number[], fields: object = {}): Message {
  const named = seats.map((index) => ({ seat: index }));
  return host.send("ExchangeHold", { holdId, seats: named, ...fields }, customer(2))[0];
}

const pricesOf = ({ seats }: Message): number[] =>
  (seats as { price: number }[] | undefined)?.map(({ price }) => price) ?? [];

test("a child that moves to seats without a price for children pays the normal one", () => {
  const host = family();
  const [{ holdId }] = holdSeats(host, [0, 1, 2]);
  choose(host, holdId, adult, child, child);
  const moved = change(host, holdId, [2, 6, 7]);
  expect(moved).toMatchObject({ message: "HoldPlaced", amount: 6_500 });
  expect(pricesOf(moved)).toEqual([500, 3_000, 3_000]);
  expect(buy(host, holdId)[0]).toMatchObject({ message: "HoldBought", amount: 6_500 });
});

test("a hold shows its guests, and the door sees which tickets are for children", () => {
  const host = family();
  const [{ holdId }] = holdSeats(host, [0, 1]);
  choose(host, holdId, child);
  expect(host.send("Hold", { holdId }, customer(2))[0]).toMatchObject({ guests: [{ priceType: child }] });
  buy(host, holdId);
  const scanned = [1, 2].map((ticketId) => host.send("CheckIn", { ticketId })[0]);
  expect(scanned).toMatchObject([{ priceName: "child" }, { priceName: "" }]);
});

test("guests keep their price when others of their hold change seats", () => {
  const host = family();
  const [{ holdId }] = holdSeats(host, [2, 3]);
  choose(host, holdId, child, adult);
  expect(pricesOf(change(host, holdId, [0, 1, 2, 3]))).toEqual([1_000, 1_000, 500, 1_000]);
  expect(pricesOf(change(host, holdId, [0, 1, 2]))).toEqual([1_000, 1_000, 500]);
});

test("guests keep their price when another hold of their account takes seats over", () => {
  const host = family();
  const [{ holdId }] = holdSeats(host, [0, 1, 6, 7]);
  choose(host, holdId, child, child, adult, adult);
  holdSeats(host, [0, 1]);
  expect(host.send("Hold", { holdId }, customer(2))[0]).toMatchObject({ seatCount: 2, amount: 6_000 });
});

test("a group that has become smaller can give the number of seats that it still needs", () => {
  const host = family();
  const [{ holdId }] = holdSeats(host, [0, 1, 2, 3, 4]);
  expect(change(host, holdId, [], { seatCount: 3 })).toMatchObject({ seatCount: 3, amount: 3_000 });
  expect(change(host, holdId, [], { seatCount: 4 })).toEqual({ message: "NoSeats" });
  expect(change(host, holdId, [], { seatCount: 0 })).toEqual({ message: "CountOutOfRange", value: 0 });
});

test("a voucher counts for its number of seats, even in a hold that grows", () => {
  const host = drawn(["......"]);
  host.send("CreateVoucher", {
    showId: 7,
    code: "HALF",
    usesMax: 1,
    seatsMax: 3,
    isPresale: false,
    discountPpm: 500_000,
  });
  host.send("UseVoucher", { showId: 7, accountId: 2, code: "half" }, customer(2));
  const [{ holdId, amount }] = holdSeats(host, [0, 1]);
  expect(amount).toBe(1_000);
  expect(change(host, holdId, [0, 1, 2, 3])).toMatchObject({ amount: 2_500 });
  expect(change(host, holdId, [0, 1])).toMatchObject({ amount: 1_000 });
  const [{ holdId: standing }] = holdPlaces(host, 1);
  expect(change(host, standing, [], { seatCount: 2 })).toMatchObject({ amount: 200 + 400 });
});

test("the rule against single seats moves no party to another price", () => {
  const host = new BoxOfficeHost().activate(2);
  const plan = "Stalls\nA-B: 1-5\nBoxes, category 2\nC: 1-4";
  host.send("BuildChart", { chartId: 1, name: "Hall", plan });
  host.send("CreateShow", showTerms);
  const held = [2, 2, 3].map((by) => seatsOf(holdBest(host, 4, {}, by)));
  expect(held.map((seats) => Math.floor(Number(seats[0]) / 5))).toEqual([0, 1, 2]);
});
