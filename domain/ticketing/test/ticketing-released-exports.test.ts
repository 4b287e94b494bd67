import { expect, test } from "vitest";
import type { Context } from "../../contract/context.ts";
import {
  cashIn,
  checkHolds,
  exchangedDifferences,
  OfficeChange,
  readPlaces,
  readSeatNames,
} from "../deprecated/office-change.ts";
import { OwnSeats } from "../deprecated/own-seats.ts";
import {
  changedDiscount,
  earnedWith,
  exchangedPrice,
  holdAmount,
  priceTypesAt,
  seatPrice as priceOfSeat,
  Takings,
} from "../deprecated/tables.ts";
import { normalPriceType } from "../prices/tariff.ts";
import { RefundWay, RejectionCode } from "../ticketing-messages.ts";
import { customer } from "./ticketing-host.ts";
import { buy, drawing, drawn, holdSeats, placePrice, seatPrice } from "./ticketing-office.ts";

const version = 5;
const context = { ...customer(2), version, now: 0 } as Context;

/** Customer 2 has the first two seats in hold 1. */
function held() {
  const host = drawn(["......"], {}, version);
  holdSeats(host, [0, 1]);
  const { office } = host.ticketing;
  return { host, office, show: office.shows.get(7)!, change: new OfficeChange() };
}

test("readSeatNames appends seats, or notes which name is unknown", () => {
  const { show, change } = held();
  const seats = [5];
  expect(readSeatNames(show.plan.chart, "A 3", seats, change, version)).toBe(0);
  expect(readSeatNames(show.plan.chart, "A 1, Z 9", seats, change, version)).toBe(
    RejectionCode.UnknownSeatName,
  );
  expect([seats, change.refusedValue]).toEqual([[5, 2], 2]);
});

test("checkHolds returns a code, and notes its value", () => {
  const { office, change } = held();
  expect(checkHolds(office, [1], context)).toBe(0);
  expect(checkHolds(Object.assign(office, { change }), [1, 9], context)).toBe(RejectionCode.UnknownHold);
  expect(change.refusedValue).toBe(9);
});

test("readPlaces and exchangedDifferences price an exchange", () => {
  const { host, office, show, change } = held();
  buy(host, 1);
  const wanted = readPlaces(show, { sectionNumber: 2, seats: [] }, change, context)!;
  const selected = { ticketIds: [1], accountId: 2, show };
  expect(exchangedDifferences(office, selected, wanted, context)).toEqual([placePrice - seatPrice]);
  expect(readPlaces(show, { seats: [], seatNames: "Z 9" }, change, context)).toBeUndefined();
  expect(change.refusedCode).toBe(RejectionCode.UnknownSeatName);
});

test("cashIn finds the cash in a mixed refund", () => {
  const change = new OfficeChange();
  change.paidBack = [
    { way: RefundWay.Cash, amount: 300, accountId: 2, paymentId: 0, reference: "", orderId: 0 },
  ];
  change.paidAmount = 1_000;
  expect(cashIn(change)).toBe(300);
});

test("OwnSeats takes a seat from a hold, and then restores or reprices the hold", () => {
  const { host, office, show } = held();
  const own = new OwnSeats(office);
  own.take(show, 2, Int32Array.of(1, 0), 1, version);
  expect(drawing(host)).toBe("h.....");
  own.giveBack(show);
  expect([drawing(host), own.givers]).toEqual(["hh....", []]);
  own.take(show, 2, Int32Array.of(1), 1, version);
  expect([own.settle(show), office.holds.amount[1]]).toEqual([office.holds.deadline[1], seatPrice]);
});

test("prices take the slot of a hold, and the page and row of a ticket", () => {
  const { host, office, show } = held();
  const { holds, tickets } = office;
  const slot = holds.find(1);
  expect([holdAmount(show, holds, slot), priceOfSeat(show, holds, slot, 1, 1)]).toEqual([
    2 * seatPrice,
    seatPrice,
  ]);
  expect(priceTypesAt(show, holds, slot, Int32Array.of(0, 1), Int32Array.of(2))).toEqual([normalPriceType]);
  expect(changedDiscount(office, slot, holds.placesOf(slot), version)).toBeUndefined();
  buy(host, 1);
  const [page, at, takings] = [tickets.pageOf(2), tickets.rowOf(2), new Takings()];
  takings.addTicket(show, page, at);
  expect([takings.paidAmount, earnedWith(page, at)]).toEqual([seatPrice, seatPrice]);
  const standing = { show, area: 1, seats: new Int32Array(0) };
  expect(exchangedPrice(show, page, at, standing, 0, context).price).toBe(placePrice);
});
