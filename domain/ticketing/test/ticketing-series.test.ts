import { expect, test } from "vitest";
import { type BoxOfficeHost, customer, customerMoney, payee } from "./ticketing-host.ts";
import { drawing, drawn, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const evenings = [7, 8, 9];
const dayUs = 86_400_000_000;

/** Opens a subscription to three performances with a discount of a tenth; a seat costs 1,000. */
function season(changes: object = {}): BoxOfficeHost {
  const host = drawn(["......"], { startsAt: dayUs });
  for (const showId of [8, 9]) {
    host.send("CreateShow", { ...showTerms, showId, startsAt: (showId - 6) * dayUs });
  }
  const shows = evenings.map((showId) => ({ showId }));
  const terms = { seriesId: 1, name: "Season", discountPpm: 100_000, shows, ...changes };
  expect(reply(host.send("StoreSeries", terms))).toBe("SeriesStored");
  return host;
}

const subscribe = (host: BoxOfficeHost, changes: object = {}) =>
  host.send("HoldSeries", { seriesId: 1, accountId: 2, seatNames: "A 1, A 2", ...changes }, customer(2))[0];

const holdsOf = (held: object): { holdId: number }[] =>
  (held as { holds: { holdId: number }[] }).holds.map(({ holdId }) => ({ holdId }));

const drawings = (host: BoxOfficeHost): string[] =>
  evenings.map((showId) => {
    const [map] = host.send("SeatMap", { showSectionId: showId * 1_000 + 1 });
    return (map.runs as { seatCount: number; state: number }[])
      .map(({ seatCount, state }) => "?.hsox"[state].repeat(seatCount))
      .join("");
  });

test("a subscription holds the same seats on every evening, and costs less", () => {
  const host = season();
  const held = subscribe(host);
  expect(held).toMatchObject({
    amount: 3 * 1_800,
    holds: evenings.map((showId) => ({ showId, amount: 1_800 })),
  });
  expect(host.send("BuyHolds", { holds: holdsOf(held) }, customer(2))[0]).toMatchObject({ amount: 5_400 });
  expect(drawings(host)).toEqual(["ss....", "ss....", "ss...."]);
  expect(host.ledger.freeOf(2, 1)).toBe(customerMoney - 5_400);
});

test("a seat that is taken on one evening is not held on any", () => {
  const host = season();
  host.send("HoldSeats", { showId: 9, accountId: 3, seatNames: "A1" }, customer(3));
  expect(subscribe(host)).toEqual({ message: "SeatTaken", value: 0 });
  expect(drawings(host)).toEqual(["......", "......", "h....."]);
});

test("the evenings of a subscription can only be bought together", () => {
  const host = season();
  const [first, ...others] = holdsOf(subscribe(host));
  const rejected = { message: "BoughtTogether", value: first.holdId };
  expect(host.send("BuyHold", first, customer(2))).toEqual([rejected]);
  expect(host.send("BuyHolds", { holds: others }, customer(2))).toEqual([rejected]);
  expect(host.send("RequestPayment", first, customer(2))).toEqual([rejected]);
  expect(host.send("SellHold", first)).toEqual([rejected]);
  expect([host.ledger.freeOf(2, 1), host.ledger.heldOf(2, 1)]).toEqual([customerMoney, 0]);
});

test("a late subscription contains the remaining evenings", () => {
  const host = season();
  host.advanceTo(dayUs);
  expect(subscribe(host)).toMatchObject({ holds: [{ showId: 8 }, { showId: 9 }] });
});

test("the last evening removes its series when it leaves memory", () => {
  const host = season();
  host.advanceTo(46 * dayUs);
  expect(host.send("Series", { seriesId: 1 })[0]).toMatchObject({ shows: [{ showId: 8 }, { showId: 9 }] });
  host.advanceTo(55 * dayUs);
  expect(host.send("Series", { seriesId: 1 })).toEqual([{ message: "UnknownSeries", value: 1 }]);
});

test("a party asks for the best seats that are free on every evening", () => {
  const host = season();
  holdSeats(host, [0, 1], 3);
  host.send("HoldSeats", { showId: 9, accountId: 3, seatNames: "A5,A6" }, customer(3));
  expect(subscribe(host, { seatNames: "", seatCount: 2 })).toMatchObject({ amount: 5_400 });
  expect(drawings(host)).toEqual(["hhhh..", "..hh..", "..hhhh"]);
  expect(subscribe(host, { seatNames: "", seatCount: 2 })).toEqual({ message: "NotTogether", value: 0 });
});

test("a festival pass contains standing places on every day", () => {
  const host = season();
  const pass = { seatNames: "", sectionNumber: 2, seatCount: 2 };
  expect(subscribe(host, pass)).toMatchObject({ amount: 3 * 2 * 360, holds: [{}, {}, {}] });
  expect(host.send("SeatMap", { showSectionId: 9_002 })[0]).toMatchObject({ freeCount: 3 });
  expect(subscribe(host, { ...pass, seatCount: 4 })).toEqual({ message: "SoldOut", value: 3 });
  expect(subscribe(host, { ...pass, sectionNumber: 9 })).toEqual({ message: "UnknownSection", value: 9 });
});

test("one payment, or cash, pays for several evenings", () => {
  const host = season();
  const [{ holdId }, ...others] = holdsOf(subscribe(host));
  const [asked] = host.send("RequestPayment", { holdId, others }, customer(2));
  expect(asked).toMatchObject({ amount: 5_400 });
  host.send("ReportPayment", { paymentId: asked.paymentId, outcome: 2, reference: "charge 1" });
  expect(drawings(host)).toEqual(["ss....", "ss....", "ss...."]);
  const second = holdsOf(subscribe(host, { seatNames: "A5,A6" }));
  const sold = { ...second[0], others: second.slice(1), guestName: "Ada" };
  expect(host.send("SellHold", sold)[0]).toMatchObject({ amount: 5_400, ticketCount: 6 });
  expect(host.ledger.freeOf(payee, 1)).toBe(10_800);
});

test("a payment for several evenings is returned in full if one of them is gone", () => {
  const host = season();
  const [{ holdId }, ...others] = holdsOf(subscribe(host));
  host.send("RequestPayment", { holdId, others }, customer(2));
  host.advanceTo(host.now + showTerms.holdDurationUs);
  host.send("HoldSeats", { showId: 9, accountId: 3, seatNames: "A1" }, customer(3));
  host.send("ReportPayment", { paymentId: 1, outcome: 2, reference: "charge 1" });
  expect(host.send("DuePayments")[0]).toMatchObject({ payments: [], refunds: [{ amount: 5_400 }] });
  expect(drawings(host)).toEqual(["......", "......", "h....."]);
  expect(drawing(host)).toBe("......");
});

test("a series with a cancelled evening is listed and sold without it", () => {
  const host = season().activate(4);
  host.send("CancelShow", { showId: 7 });
  expect(host.send("Series", { seriesId: 1 })[0]).toMatchObject({ shows: [{ showId: 8 }, { showId: 9 }] });
  expect(host.send("SeriesList", {})[0]).toMatchObject({ series: [{ showCount: 2 }] });
  const holds = holdsOf(subscribe(host));
  expect(host.send("BuyHolds", { holds }, customer(2))[0]).toMatchObject({ amount: 2 * 1_800 });
});
