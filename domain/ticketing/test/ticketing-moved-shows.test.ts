import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { PaymentOutcome, SalePhase } from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, customer, type Message } from "./ticketing-host.ts";
import {
  buy,
  drawing,
  drawn,
  holdBest,
  holdDurationUs,
  holdSeats,
  reply,
  showTerms,
} from "./ticketing-office.ts";

const minute = 60_000_000;
const hour = 60 * minute;
const day = 24 * hour;
const now = 1_000_000;
const clerk: Caller = { principalId: 20, roles: Role.Clerk };

/** Opens a show of this version with six seats, a day ahead. */
const opened = (changes: object = {}): BoxOfficeHost =>
  drawn(["......"], { startsAt: now + day, ...changes }, 3);
const terms = (host: BoxOfficeHost): Message => host.send("Show", { showId: 7 })[0]!;
const move = (host: BoxOfficeHost, startsAt: number, changes: object = {}): Message[] =>
  host.send("ChangeShow", { showId: 7, startsAt, ...changes });
const deadlines = (host: BoxOfficeHost, accountId = 2): number[] =>
  (host.send("Holds", { accountId })[0]!.holds as { deadline: number }[]).map(({ deadline }) => deadline);

test("the sale ends as long before a show as it did when the show was announced", () => {
  const host = opened({ saleEndsAt: now + day - hour });
  move(host, now + 8 * day);
  expect(terms(host)).toMatchObject({ startsAt: now + 8 * day, saleEndsAt: now + 8 * day - hour });
  move(host, now + 2 * hour);
  expect(terms(host)).toMatchObject({ saleEndsAt: now + hour });
  move(host, now + 3 * day, { saleEndsAt: now + day });
  expect(terms(host)).toMatchObject({ saleEndsAt: now + day });
});

test("the sale ends at once if its end would lie in the past, and goes on when the show moves to a later date", () => {
  const host = opened({ saleEndsAt: now + hour });
  move(host, now + hour);
  host.advanceTo(host.now + 1);
  expect(terms(host).phase).toBe(SalePhase.Closed);
  move(host, now + 2 * day);
  expect(terms(host).phase).toBe(SalePhase.OnSale);
});

test("reserved seats are free when the show begins, also after it was moved to an earlier or a later date", () => {
  const host = opened({ payLaterUs: 2 * day });
  const [{ holdId }] = holdSeats(host, [0, 1]);
  host.send("ReserveHold", { holdId }, customer(2));
  expect(deadlines(host)).toEqual([now + day]);
  expect(move(host, now + 10 * hour).map(({ message }) => message)).toContain("HoldChanged");
  expect(deadlines(host)).toEqual([now + 10 * hour]);
  move(host, now + 9 * day);
  expect(deadlines(host)).toEqual([now + 2 * day]);
  move(host, now + hour);
  host.advanceTo(now + hour);
  expect(drawing(host)).toBe("......");
});

test("no hold of a customer outlives the beginning of the show, except while a payment service has the money", () => {
  const host = opened({ startsAt: now + minute / 2, extensionUs: hour });
  const [{ holdId }] = holdSeats(host, [0, 1]);
  holdSeats(host, [2, 3], 3);
  host.send("ExtendHold", { holdId }, customer(2));
  expect([deadlines(host), deadlines(host, 3)]).toEqual([[now + minute / 2], [now + minute / 2]]);
  const { paymentId } = host.send("RequestPayment", { holdId }, customer(2))[0]!;
  host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Authorised, reference: "charge" });
  host.advanceTo(now + minute / 2);
  expect(drawing(host)).toBe("hh....");
  host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "charge" });
  expect(drawing(host)).toBe("ss....");
});

test("the window sells on when the show begins, and holds seats for as long as always", () => {
  const host = opened({ startsAt: now + minute / 2 });
  const [{ holdId, deadline }] = holdSeats(host, [0, 1], 2, clerk);
  expect(deadline).toBe(now + holdDurationUs);
  host.advanceTo(now + minute / 2);
  expect(reply(host.send("SellHold", { holdId }, clerk))).toBe("HoldBought");
});

test("a waiting list gets seats until the show begins, and none afterwards", () => {
  const host = opened({ startsAt: now + 15 * minute });
  buy(host, holdBest(host, 6)[0]!.holdId);
  const wait = (): string =>
    reply(host.send("JoinWaitingList", { showId: 7, accountId: 3, seatCount: 2 }, customer(3)));
  expect(wait()).toBe("WaitingListPlace");
  host.send("RefundTickets", { ticketId: 1, ticketCount: 2 });
  expect(deadlines(host, 3)).toEqual([now + 15 * minute]);
  host.advanceTo(now + 15 * minute);
  host.send("RefundTickets", { ticketId: 3, ticketCount: 2 });
  expect([drawing(host), wait()]).toEqual(["....ss", "SaleClosed"]);
});

test("the draw of a waiting room moves along with the beginning of the sale", () => {
  const host = opened({ onSaleAt: now + hour });
  const queue = { showId: 7, drawAt: now + hour, admissionsPerSecond: 1, admissionUs: minute };
  host.send("OpenQueue", queue);
  host.send("ChangeShow", { showId: 7, onSaleAt: now + 3 * hour });
  expect(host.send("Queue", { showId: 7 })[0]).toMatchObject({ drawAt: now + 3 * hour });
});

test("a subscription can be paid without a show that was cancelled or has begun", () => {
  const host = opened({ holdDurationUs: hour });
  for (const [showId, startsAt] of [
    [8, now + minute],
    [9, now + 2 * day],
  ]) {
    host.send("CreateShow", { ...showTerms, showId, startsAt, holdDurationUs: hour });
  }
  const shows = [7, 8, 9].map((showId) => ({ showId }));
  host.send("StoreSeries", { seriesId: 1, name: "Season", discountPpm: 100_000, shows });
  const wish = { seriesId: 1, accountId: 2, seats: [{ seat: 0 }] };
  const holds = host.send("HoldSeries", wish, customer(2))[0]!.holds as { holdId: number; showId: number }[];
  const pay = (...showIds: number[]): Message => {
    const paid = holds.filter(({ showId }) => showIds.includes(showId)).map(({ holdId }) => ({ holdId }));
    return host.send("BuyHolds", { holds: paid }, customer(2))[0]!;
  };
  expect(pay(7, 9).message).toBe("BoughtTogether");
  host.send("CancelShow", { showId: 7 });
  host.advanceTo(now + minute);
  expect(pay(9)).toMatchObject({ message: "HoldsBought", amount: 900 });
});

test("the waiting list of a cancelled show is empty", () => {
  const host = opened();
  buy(host, holdBest(host, 6)[0]!.holdId);
  host.send("JoinWaitingList", { showId: 7, accountId: 3, seatCount: 2 }, customer(3));
  host.send("CancelShow", { showId: 7 });
  expect(host.send("WaitingList", { showId: 7, accountId: 3 }, customer(3))[0]).not.toHaveProperty(
    "place",
    1,
  );
});

describe("later prices", () => {
  const listed = (price: number): object => ({ prices: [1, 2].map((category) => ({ category, price })) });
  const next = (host: BoxOfficeHost, showId = 7): unknown => host.send("NextPrices", { showId })[0]!.fromUs;
  const priceNow = (host: BoxOfficeHost, showId = 7): unknown =>
    (host.send("Show", { showId })[0]!.prices as { price: number }[])[0]!.price;
  /** Opens a show in ten days whose prices rise a week before it, and again on the day before it. */
  const rising = (): BoxOfficeHost => {
    const host = opened({ startsAt: now + 10 * day });
    host.send("ChangePrices", { showId: 7, fromUs: now + 9 * day, ...listed(3_000) });
    host.send("ChangePrices", { showId: 7, fromUs: now + 3 * day, ...listed(2_000) });
    return host;
  };

  test("move with the show", () => {
    const host = rising();
    move(host, now + 12 * day);
    expect([priceNow(host), next(host)]).toEqual([1_000, now + 5 * day]);
    const after = (afterUs: number): Message => host.send("NextPrices", { showId: 7, afterUs })[0]!;
    expect(after(now + 5 * day)).toMatchObject({ fromUs: now + 11 * day, ...listed(3_000) });
    expect(after(now + 11 * day).fromUs).toBeUndefined();
  });

  test("hold at once if the show moves so near that their time has passed", () => {
    const host = rising();
    move(host, now + 6 * day);
    expect([priceNow(host), next(host)]).toEqual([2_000, now + 5 * day]);
    host.advanceTo(now + 1);
    move(host, now + day / 2);
    expect([priceNow(host), next(host)]).toEqual([3_000, undefined]);
  });

  test("are as far before each date of a repeated show", () => {
    const host = rising();
    const dates = [8, 9].map((showId) => ({ showId, startsAt: now + (showId === 8 ? 20 : 2) * day }));
    host.send("RepeatShow", { showId: 7, dates });
    expect([priceNow(host, 8), next(host, 8)]).toEqual([1_000, now + 13 * day]);
    expect([priceNow(host, 9), next(host, 9)]).toEqual([2_000, now + day]);
  });
});
