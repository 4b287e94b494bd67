import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { type BoxOfficeHost, customer, operator, payee } from "./ticketing-host.ts";
import { buy, drawing, drawn, holdPlaces, holdSeats } from "./ticketing-office.ts";
import { MATCHING_REPORTS } from "../ticketing-versions.ts";

const dayUs = 86_400_000_000;
const month = { assetId: 1, fromUs: 0, toUs: 30 * dayUs };

function repeat(host: BoxOfficeHost, dates: [showId: number, day: number][], fields: object = {}) {
  const given = dates.map(([showId, day]) => ({ showId, startsAt: day * dayUs }));
  return host.send("RepeatShow", { showId: 7, dates: given, ...fields })[0];
}

test("a season is announced in one step: same hall, prices, terms and kept seats", () => {
  const host = drawn(["........"], { startsAt: 5 * dayUs, saleEndsAt: 4 * dayUs, taxPpm: 70_000 });
  const later = [
    { category: 1, price: 1_500 },
    { category: 2, price: 400 },
  ];
  host.send("AssignSeats", { showId: 7, seatUse: 2, seats: [{ seat: 0 }, { seat: 1 }] });
  host.send("ChangePrices", { showId: 7, fromUs: 2 * dayUs, prices: later });
  const { shows } = repeat(host, [[8, 6], [9, 7]]); // prettier-ignore
  expect(shows).toMatchObject([
    { showId: 8, startsAt: 6 * dayUs, name: "Hamlet" },
    { showId: 9, startsAt: 7 * dayUs },
  ]);
  const [second] = host.send("Show", { showId: 9 });
  expect(second).toMatchObject({ saleEndsAt: 6 * dayUs, taxPpm: 70_000, freeCount: 11, accountSeatsMax: 8 });
  expect(host.send("SeatMap", { showSectionId: 9_001 })[0]).toMatchObject({ freeCount: 6 });
  host.now = 4.5 * dayUs;
  expect(host.send("Show", { showId: 9 })[0]).toMatchObject({ prices: later });
});

test("a season with an invalid date is rejected as a whole", () => {
  const host = drawn(["...."]);
  expect(repeat(host, [[8, 6], [7, 7]])).toEqual({ message: "ShowExists", value: 7 }); // prettier-ignore
  expect(host.send("Show", { showId: 8 })[0]).toEqual({ message: "UnknownShow", value: 8 });
  host.now = 3 * dayUs;
  host.send("ChangeShow", { showId: 7, startsAt: 6 * dayUs, saleEndsAt: 4 * dayUs, name: "" });
  expect(repeat(host, [[8, 1]])).toEqual({ message: "TimeOutOfRange", value: dayUs });
  expect(repeat(host, [])).toEqual({ message: "CountOutOfRange", value: 0 });
});

test.each([
  // @before ticketing 9
  [2, 400],
  [MATCHING_REPORTS, 500],
])(
  "the takings of a month equal the amounts that the accounts received for its shows (case %#)",
  (version, feeAmount) => {
    const terms = { startsAt: 5 * dayUs, taxPpm: 70_000, feeAmount: 100, feeAccountId: 3 };
    const host = drawn(["........"], terms, version);
    repeat(host, [[8, 6], [9, 40]]); // prettier-ignore
    const before = host.ledger.freeOf(3, 1);
    buy(host, holdSeats(host, [0, 1, 2])[0].holdId);
    buy(host, holdPlaces(host, 2)[0].holdId);
    host.send("ReturnTickets", { tickets: [{ ticketId: 1 }] });
    const money = { paidAmount: 2_800, taxAmount: 2 * 65 + 2 * 26, feeAmount };
    expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject(money);
    expect(host.send("Takings", month)[0]).toMatchObject({
      showCount: 2,
      organisers: [{ organiserAccountId: payee, showCount: 2, ticketCount: 4, refundedCount: 1, ...money }],
    });
    expect([host.ledger.freeOf(payee, 1), host.ledger.freeOf(3, 1) - before]).toEqual([2_800, 500]); // The booking fee of a returned ticket stays.
  },
);

test("organisers see the takings of their own shows, until the middle of the next month", () => {
  const host = drawn(["........"], { startsAt: dayUs, organiserAccountId: 3, commissionPpm: 100_000 });
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  host.advanceTo(45 * dayUs);
  host.send("SettleShow", { showId: 7 }, customer(3));
  expect(host.send("Takings", month, customer(3))[0]).toMatchObject({
    organisers: [{ organiserAccountId: 3, paidAmount: 2_000, settledAmount: 1_800 }],
  });
  expect(host.send("Takings", month, customer(2))[0]).toMatchObject({ showCount: 0, organisers: [] });
  expect(host.send("Takings", { ...month, fromUs: 2 * dayUs }, operator)[0]).toMatchObject({ showCount: 0 });
});

test("a repeated show has its own seats, and none is sold", () => {
  const host = drawn(["...."]);
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  repeat(host, [[8, 6]]);
  expect(drawing(host)).toBe("ss..");
  expect(host.send("Show", { showId: 8 })[0]).toMatchObject({ soldCount: 0, freeCount: 9 });
});

test("an implausibly high booking fee is rejected, like such a price", () => {
  const host = drawn(["...."]);
  const [{ prices }] = host.send("Show", { showId: 7 });
  const change = (fee: object) => host.send("ChangePrices", { showId: 7, prices, ...fee })[0];
  expect(change({ feeAmount: 2 ** 53 - 1 })).toEqual({ message: "PriceOutOfRange", value: 2 ** 53 - 1 });
  expect(change({ feePpm: 1_000_001 })).toEqual({ message: "PriceOutOfRange", value: 1_000_001 });
});

test("the takings show the amount of cash, and the amount of payment services", () => {
  const host = drawn(["........"], { feeAmount: 100 });
  const clerk = { principalId: 20, roles: Role.Clerk };
  host.send("SellHold", { holdId: holdSeats(host, [0, 1], 2, clerk)[0].holdId }, clerk);
  const [{ holdId }] = holdSeats(host, [2, 3, 4]);
  host.send("RequestPayment", { holdId }, customer(2));
  host.send("ReportPayment", { paymentId: 1, outcome: 2, reference: "charge 1" });
  buy(host, holdSeats(host, [5])[0].holdId);
  const money = { paidAmount: 6_000, feeAmount: 600, cashAmount: 2_200, cardAmount: 3_300 };
  expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject(money);
  expect(host.send("Takings", month)[0]).toMatchObject({ organisers: [money] });
});
