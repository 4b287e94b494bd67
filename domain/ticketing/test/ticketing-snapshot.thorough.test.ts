import { expect, test } from "vitest";
import { demoHall } from "../halls/demo-hall.ts";
import { ticketingLimits } from "../ticketing-limits.ts";
import { Ticketing } from "../ticketing-service.ts";
import {
  type RecordedEntity,
  fieldsNotInState,
  loadState,
  recordCopy,
  recordState,
} from "../../contract/test/state-record.ts";
import { PaymentOutcome, SeatUse } from "../ticketing-messages.ts";
import { BoxOfficeHost, customer, operator, payee } from "./ticketing-host.ts";

/**
 * Builds two shows with holds of seats and places in every status, extended and not, and with tickets of both
 * kinds.
 */
function busy(): BoxOfficeHost {
  const host = new BoxOfficeHost();
  const commands = demoHall({ assetId: 1, payeeAccountId: payee, onSaleAt: 2_000_000_000 });
  for (const command of commands) host.send(command);
  const places = { showId: 1, sectionNumber: 5 };
  const hold = (seats: number[], accountId: number): number => {
    const picked = seats.map((seat) => ({ seat }));
    const [{ holdId }] = host.send("HoldSeats", { showId: 1, accountId, seats: picked }, customer(accountId));
    return holdId as number;
  };
  const timedOut = hold([29, 30], 2);
  host.now += 300_000_000;
  expect(host.send("BuyHold", { holdId: timedOut }, customer(2))[0].message).toBe("HoldTimedOut");
  host.send("ExtendHold", { holdId: hold([5, 6], 2) }, customer(2));
  const [{ firstTicketId }] = host.send("BuyHold", { holdId: hold([32, 33, 34], 3) }, customer(3));
  host.send("RefundTickets", { ticketId: firstTicketId, ticketCount: 1 });
  host.send("ReleaseHold", { holdId: hold([60, 61], 3) }, customer(3));
  host.send("HoldPlaces", { ...places, accountId: 2, seatCount: 2 }, customer(2));
  const [{ holdId }] = host.send("HoldPlaces", { ...places, accountId: 3, seatCount: 3 }, customer(3));
  host.send("BuyHold", { holdId }, customer(3));
  host.send("CreateChart", { chartId: 3, focalX: 1, focalY: 2, name: "being built" });
  return host;
}

/** Adds the features of version 2 to `busy`. */
function busySince2(): BoxOfficeHost {
  const host = busy().activate(2);
  const hold = (seats: number[], caller = customer(2)): unknown => {
    const picked = seats.map((seat) => ({ seat }));
    return host.send("HoldSeats", { showId: 1, accountId: 2, seats: picked }, caller)[0].holdId;
  };
  const unpaid = { accountId: 3, seats: [{ seat: 60 }, { seat: 61 }] };
  expect(host.send("HoldSeats", { showId: 1, ...unpaid }, customer(3))[0].message).toBe("HoldPlaced");
  host.advanceTo(host.now + 301_000_000);
  host.send("StoreSeries", { seriesId: 1, name: "Season", discountPpm: 4, shows: [{ showId: 1 }] });
  host.send("ConfirmCustomer", { accountId: 2 });
  const prices = [1, 2, 3, 4].map((category) => ({ category, price: 10 * category, priceName: "dear" }));
  host.send("ChangePrices", { showId: 1, fromUs: 9_000_000_000, feeAmount: 5, feePpm: 7, prices });
  host.send("ChangeCapacity", { showId: 1, sectionNumber: 5, capacity: 130 });
  host.send("AssignSeats", { showId: 1, seatUse: SeatUse.House, allocation: 3, seats: [{ seat: 90 }] });
  host.send("SellHold", { holdId: hold([90, 91], operator), guestName: "Ada" });
  hold([95], operator);
  const paid = hold([100, 101], operator);
  host.send("ChoosePriceTypes", { holdId: paid, guests: [{ priceType: 1 }] }, customer(2));
  host.send("RequestPayment", { holdId: paid }, customer(2));
  const [{ firstTicketId }] = host.send("ReportPayment", {
    paymentId: 1,
    outcome: PaymentOutcome.Captured,
    reference: "charge",
  });
  host.send("RefundTickets", { ticketId: firstTicketId, ticketCount: 1 });
  const last = Number(firstTicketId) + 1;
  host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: last }] }, customer(2));
  host.send("OfferTicket", { ticketId: last, price: 1 }, customer(3));
  const voucher = { code: "early", usesMax: 9, seatsMax: 2, isPresale: true, discountPpm: 3, allocation: 3 };
  host.send("CreateVoucher", { showId: 1, ...voucher });
  host.send("UseVoucher", { showId: 1, accountId: 2, code: "early" }, customer(2));
  for (const accountId of [2, 3]) {
    const party = { accountId, seatCount: 2, wheelchairCount: accountId - 2 };
    host.send("JoinWaitingList", { showId: 2, ...party }, operator);
  }
  host.send("OpenQueue", { showId: 2, drawAt: host.now + 1, admissionsPerSecond: 1, admissionUs: 5 });
  for (const accountId of [2, 3]) host.send("JoinQueue", { showId: 2, accountId }, customer(accountId));
  host.advanceTo(host.now + 2_000_000);
  return host;
}

const limits = { ...ticketingLimits, holdsMax: 1_024 };

test("a snapshot has the whole state: after loading, it is written again without a difference", () => {
  const { ticketing, ledger } = busy();
  const state = recordState(ticketing);
  const restored = loadState(new Ticketing(ledger, limits), state);
  expect(recordState(restored)).toEqual(state);
  expect(restored.violations()).toEqual([]);
  expect(recordCopy(ticketing, new Ticketing(ledger))).toEqual(state);
  expect([...new Set(state.map(({ kind }) => kind))]).toEqual([
    "boxOffice",
    "chart",
    "section",
    "row",
    "seat",
    "show",
    "priceList",
    "showSection",
    "hold",
    "ticket",
    "paymentBook",
  ]);
});

test("a snapshot has the whole state since version 2, too", () => {
  const { ticketing, ledger } = busySince2();
  const state = recordState(ticketing);
  const restored = loadState(new Ticketing(ledger, limits), state);
  expect(recordState(restored)).toEqual(state);
  expect(restored.violations()).toEqual([]);
  expect(recordCopy(ticketing, new Ticketing(ledger))).toEqual(state);
  const kinds = new Set(state.map(({ kind }) => kind));
  expect([...kinds].slice(-18)).toEqual([
    "seatUse",
    "areaCapacity",
    "unpaidSeat",
    "queue",
    "queued",
    "voucher",
    "voucherUse",
    "waiting",
    "hold",
    "ticket",
    "series",
    "proof",
    "guest",
    "offer",
    "ticketCost",
    "paymentBook",
    "payment",
    "refund",
  ]);
});

test("a restored box office continues like one that was never stopped", () => {
  const host = busy();
  const restored = loadState(new Ticketing(host.ledger, limits), recordState(host.ticketing));
  const seatsOf = (ticketing: Ticketing): unknown => {
    const show = ticketing.catalogue.shows.get(1)!;
    const columns = [
      show.state,
      show.owner,
      show.nextSeat,
      show.rowLongestRun,
      show.rowNearestFree,
      show.sectionFree,
    ];
    return [
      ...columns,
      show.generalAdmissionHeld,
      show.generalAdmissionSold,
      show.sectionSequence,
      show.freeCount,
      show.customerSeats,
    ];
  };
  expect(seatsOf(restored)).toEqual(seatsOf(host.ticketing));
});

test("the state shows every altered field of every kind of entity", () => {
  const { ticketing, ledger } = busy();
  const state = recordState(ticketing);
  // The first hold has timed out; pending and posted holds have more fields that matter.
  for (const entities of [state, withHoldFirst(state, 2), withHoldFirst(state, 3)]) {
    expect(fieldsNotInState(() => new Ticketing(ledger, limits), entities)).toEqual([]);
  }
});

/** Removes the holds before one of them from a state. */
function withHoldFirst(state: RecordedEntity[], holdId: number): RecordedEntity[] {
  return state.filter(({ kind, key }) => kind !== "hold" || key >= holdId);
}
