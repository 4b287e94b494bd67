import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import { HoldStatus, SeatState, SectionKind, Together } from "../ticketing-messages.ts";
import { BoxOfficeHost, customer, customerMoney, operator } from "./ticketing-host.ts";
import {
  seatPrice,
  placePrice,
  holdDurationUs,
  extensionUs,
  hall,
  showTerms,
  given,
  holdSeats,
  holdBest,
  holdPlaces,
  buy,
  release,
  drawing,
  freePlaces,
  reply,
} from "./ticketing-office.ts";
import { DISCREET_REJECTIONS, FOUND_SEATS, LARGER_VENUES } from "../ticketing-versions.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";

describe("holding", () => {
  test("picked seats are held until a deadline, and all customers see it", () => {
    const host = given();
    expect(holdSeats(host, [1, 0])).toMatchObject([
      {
        message: "HoldPlaced",
        holdId: 1,
        showId: 7,
        accountId: 2,
        deadline: host.now + holdDurationUs,
        amount: 2 * seatPrice,
        seatCount: 2,
        lines: [],
        seats: [
          { seat: 0, price: seatPrice },
          { seat: 1, price: seatPrice },
        ],
      },
      {
        message: "SeatsChanged",
        showSectionId: 7_001,
        sequence: 1,
        freeCount: 10,
        runs: [{ seat: 0, seatCount: 2, state: SeatState.Held }],
      },
      {
        message: "HoldChanged",
        accountId: 2,
        holdId: 1,
        showId: 7,
        deadline: host.now + holdDurationUs,
        amount: 2 * seatPrice,
        seatCount: 2,
        status: HoldStatus.Pending,
        isExtended: false,
      },
    ]);
    expect(drawing(host)).toBe("hh..........");
  });

  test("either all seats of a pick are held, or none", () => {
    const host = given();
    holdSeats(host, [0, 1]);
    expect(holdSeats(host, [1, 2, 3], 3)[0]).toEqual({ message: "SeatTaken", value: 1 });
    expect(drawing(host)).toBe("hh..........");
  });

  test("a pick that leaves a single seat alone is rejected, and names the seat", () => {
    const host = given();
    expect(holdSeats(host, [1, 2])[0]).toEqual({ message: "LeavesSingleSeat", value: 0 });
    expect(reply(holdSeats(host, [0, 1, 2, 3, 4]))).toBe("HoldPlaced"); // One of the six seats is left however the five sit.
  });

  test.each([
    ["a seat that the chart does not have", [12], { message: "UnknownSeat", value: 12 }],
    ["a seat far beyond the chart", [4_294_967_295], { message: "UnknownSeat", value: 4_294_967_295 }],
    ["a seat named twice", [3, 2, 3], { message: "SeatRepeated", value: 3 }],
    ["no seat", [], { message: "CountOutOfRange", value: 0 }],
  ])("%s is not held", (_, seats, rejection) => {
    const host = given();
    expect(holdSeats(host, seats)[0]).toEqual(rejection);
    expect(drawing(host)).toBe("............");
  });

  test("a hold cannot have more seats than the hall, or than its limit", () => {
    const host = given({ accountSeatsMax: 100 }).activate(LARGER_VENUES);
    expect(holdBest(host, 33)[0]).toEqual({ message: "SoldOut", value: 12 });
    expect(reply(holdBest(host, seatsPerHoldMax + 1))).toBe("CountOutOfRange");
  });

  // @before ticketing 2
  test("more seats than a hold may have are rejected", () => {
    const host = given({ accountSeatsMax: 100 });
    expect(holdBest(host, 33)[0]).toEqual({ message: "CountOutOfRange", value: 33 });
  });

  test("an account has at most as many seats as the show allows, held and bought together", () => {
    const host = given({ accountSeatsMax: 5 });
    buy(host, holdSeats(host, [0, 1])[0].holdId);
    holdPlaces(host, 2);
    expect(holdSeats(host, [2, 3])[0]).toEqual({ message: "AccountLimit", value: 1 });
    expect(reply(holdSeats(host, [2, 3], 3))).toBe("HoldPlaced");
    expect(reply(holdPlaces(host, 1))).toBe("HoldPlaced");
    expect(holdPlaces(host, 1)[0]).toEqual({ message: "AccountLimit", value: 0 });
  });

  test("only the owner of an account, or an operator, can hold seats for it", () => {
    const host = given();
    expect(holdSeats(host, [0, 1], 2, customer(3))[0]).toEqual({ message: "NotOwner", value: 2 });
    expect(holdSeats(host, [0, 1], 99)[0]).toEqual({ message: "UnknownAccount", value: 99 });
    expect(reply(holdSeats(host, [0, 1], 2, operator))).toBe("HoldPlaced");
    expect(reply(holdSeats(host, [2, 3], 2, { principalId: 2, roles: Role.Viewer }))).toBe("Forbidden");
  });

  test("a suspended account neither holds nor buys, but may release", () => {
    const host = given();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.ledger.setSuspended(2, true);
    expect(reply(holdSeats(host, [2, 3]))).toBe("AccountSuspended");
    expect(reply(buy(host, holdId))).toBe("AccountSuspended");
    expect(reply(release(host, holdId))).toBe("HoldReleased");
  });

  test("a show that does not exist has no seats", () => {
    const host = given();
    const seats = { showId: 8, accountId: 2, seats: [{ seat: 0 }] };
    expect(host.send("HoldSeats", seats, customer(2))[0]).toEqual({ message: "UnknownShow", value: 8 });
    expect(holdBest(host, 1, { showId: 8 })[0]).toEqual({ message: "UnknownShow", value: 8 });
    const places = { showId: 8, accountId: 2, sectionNumber: 2, seatCount: 1 };
    expect(host.send("HoldPlaces", places, customer(2))[0]).toEqual({ message: "UnknownShow", value: 8 });
  });

  test("a list of more than a hundred holds is marked as cut, and continues after the last one", () => {
    const host = new BoxOfficeHost().activate(2);
    const places = {
      sectionNumber: 1,
      sectionKind: SectionKind.GeneralAdmission,
      category: 1,
      capacity: 101,
    };
    host.send("CreateChart", { chartId: 9, focalX: 0, focalY: 0, name: "Field" });
    host.send("AddSection", { chartId: 9, ...places, name: "Meadow" });
    host.send("SealChart", { chartId: 9 });
    const terms = { ...showTerms, showId: 9, chartId: 9, accountSeatsMax: 101 };
    host.send("CreateShow", { ...terms, prices: [{ category: 1, price: placePrice }] });
    for (let nth = 0; nth < 101; nth++) {
      host.send("HoldPlaces", { showId: 9, accountId: 2, sectionNumber: 1, seatCount: 1 }, customer(2));
    }
    const pageAfter = (afterHoldId?: number) => {
      const [{ isLast, holds }] = host.send("Holds", { accountId: 2, afterHoldId }, customer(2));
      const ids = (holds as { holdId: number }[]).map(({ holdId }) => holdId);
      return { isLast, count: ids.length, last: ids.at(-1) };
    };
    const first = pageAfter();
    expect(first).toMatchObject({ isLast: false, count: 100 });
    expect(pageAfter(first.last)).toMatchObject({ isLast: true, count: 1 });
  });

  test("the box office remembers a bounded number of holds and rejects more live ones", () => {
    const host = new BoxOfficeHost({ holdsMax: 4 });
    for (const command of chartCommands(hall)) host.send(command);
    host.send("CreateShow", showTerms);
    const [{ holdId: first }] = holdPlaces(host, 1);
    holdPlaces(host, 1);
    holdPlaces(host, 1);
    expect(holdPlaces(host, 1)[0]).toEqual({ message: "LimitReached", value: 3 });
    expect(holdSeats(host, [0, 1])[0]).toEqual({ message: "LimitReached", value: 3 });
    expect(reply(release(host, first))).toBe("HoldReleased");
    expect(reply(release(host, first))).toBe("HoldVoided");
    for (let i = 0; i < 8; i++) release(host, holdPlaces(host, 1, 3)[0].holdId, 3);
    expect(reply(release(host, first))).toBe("UnknownHold"); // The hold was released eight holds ago, and is forgotten.
  });

  test("a live hold is never forgotten, however many follow it", () => {
    const host = new BoxOfficeHost({ holdsMax: 4 });
    for (const command of chartCommands(hall)) host.send(command);
    host.send("CreateShow", showTerms);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    for (let i = 0; i < 20; i++) release(host, holdPlaces(host, 1, 3)[0].holdId, 3);
    expect(reply(buy(host, holdId))).toBe("HoldBought");
  });
});

describe("best available", () => {
  test("the nearest seats in one row are held", () => {
    expect(holdBest(given(), 2)[0]).toMatchObject({
      message: "HoldPlaced",
      seats: [{ seat: 0 }, { seat: 1 }],
    });
  });

  test("a party larger than any row is divided over rows, unless it wants one row", () => {
    const host = given();
    expect(holdBest(host, 8, { together: Together.Row })[0]).toEqual({ message: "NotTogether", value: 12 });
    expect(holdBest(host, 8)[0]).toMatchObject({ seatCount: 8, amount: 8 * seatPrice });
    // @before ticketing 2
    expect(drawing(host)).toBe("hhhhhhhh....");
    expect(drawing(host)).toMatch(/^h{6}\.*hh\.*$/);
  });

  test("a party gets no seats if fewer are free than it needs", () => {
    const host = given();
    holdBest(host, 8, {}, 3);
    expect(holdBest(host, 5)[0]).toEqual({ message: "SoldOut", value: 4 });
  });

  test("a section of standing room, or none at all, has no best seats", () => {
    const host = given();
    expect(holdBest(host, 1, { sectionNumber: 2 })[0]).toEqual({ message: "UnknownSection", value: 2 });
    expect(holdBest(host, 1, { sectionNumber: 3 })[0]).toEqual({ message: "UnknownSection", value: 3 });
    expect(holdBest(host, 1, { sectionNumber: 0 })[0]).toEqual({ message: "UnknownSection", value: 0 });
    expect(reply(holdBest(host, 1, { sectionNumber: 1 }))).toBe("HoldPlaced");
  });

  test("an invalid category is rejected", () => {
    const rejection = { message: "CategoryOutOfRange", value: 0 };
    expect(holdBest(given(), 1, { category: 0 })[0]).toEqual(rejection);
    expect(holdBest(given(), 1, { category: 33 })[0]).toEqual({ ...rejection, value: 33 });
  });

  test("a category that has no free seats together is rejected", () => {
    // @before ticketing 2
    expect(holdBest(given(), 1, { category: 2 })[0]).toEqual({ message: "NotTogether", value: 12 });
    expect(holdBest(given().activate(FOUND_SEATS), 1, { category: 2 })[0]).toEqual({
      message: "SoldOut",
      value: 0,
    });
  });
});

describe("general admission", () => {
  test("places are held by their number, and never more than there are", () => {
    const host = given();
    expect(holdPlaces(host, 4)[0]).toMatchObject({ amount: 4 * placePrice, sectionNumber: 2, seats: [] });
    expect(holdPlaces(host, 2, 3)[0]).toEqual({ message: "SoldOut", value: 1 });
    expect(holdPlaces(host, 1, 3)[1]).toEqual({
      message: "SeatsChanged",
      showSectionId: 7_002,
      sequence: 2,
      freeCount: 0,
      runs: [],
    });
  });

  test("a seated section, or none at all, has no places", () => {
    const host = given();
    const places = { showId: 7, accountId: 2, seatCount: 1 };
    for (const sectionNumber of [0, 1, 3]) {
      const [rejection] = host.send("HoldPlaces", { ...places, sectionNumber }, customer(2));
      expect(rejection).toEqual({ message: "UnknownSection", value: sectionNumber });
    }
  });

  test("tickets for places have no seat, and a refund makes room again", () => {
    const host = given();
    const [{ firstTicketId }] = buy(host, holdPlaces(host, 3)[0].holdId);
    const [ticket] = host.send("Ticket", { ticketId: firstTicketId }, customer(2));
    expect(ticket).toMatchObject({ price: placePrice, sectionNumber: 2, rowName: "", label: "" });
    expect(ticket).not.toHaveProperty("seat");
    expect(freePlaces(host)).toBe(2);
    host.send("RefundTickets", { ticketId: firstTicketId, ticketCount: 3 });
    expect(freePlaces(host)).toBe(5);
  });
});

describe("a deadline", () => {
  test("passes at the first position at or after it, and the seats are free again, once", () => {
    const host = given();
    const [{ deadline, holdId }] = holdSeats(host, [0, 1]);
    expect(host.advanceTo((deadline as number) - 1)).toEqual([]);
    expect(drawing(host)).toBe("hh..........");
    const events = host.advanceTo(deadline as number);
    expect(events.map(({ message }) => message)).toEqual(["SeatsChanged", "HoldChanged"]);
    expect(events[1]).toMatchObject({ holdId, status: HoldStatus.TimedOut });
    expect(drawing(host)).toBe("............");
    expect(host.advanceTo((deadline as number) + holdDurationUs)).toEqual([]);
  });

  test("that has passed makes a purchase too late, even if the money is there", () => {
    const host = given();
    const [{ deadline, holdId }] = holdSeats(host, [0, 1]);
    host.now = deadline as number; // The purchase is the first command at the deadline, so the timer of the hold fires before it.
    expect(buy(host, holdId)[0]).toEqual({ message: "HoldTimedOut", value: deadline });
    expect(host.ledger.freeOf(2, 1)).toBe(customerMoney);
  });

  test("that has passed frees the seats for the next customer, whom the previous one cannot disturb", () => {
    const host = given();
    const [{ deadline, holdId }] = holdSeats(host, [0, 1]);
    host.advanceTo(deadline as number);
    const [{ holdId: next }] = holdSeats(host, [0, 1], 3);
    expect(reply(release(host, holdId))).toBe("HoldTimedOut");
    expect(drawing(host)).toBe("hh..........");
    expect(reply(buy(host, next, 3))).toBe("HoldBought");
  });

  test("of standing room frees the places", () => {
    const host = given();
    const [{ deadline }] = holdPlaces(host, 5);
    host.advanceTo(deadline as number);
    expect(freePlaces(host)).toBe(5);
  });

  test("is moved once by extending the hold", () => {
    const host = given();
    const [{ deadline, holdId }] = holdSeats(host, [0, 1]);
    const later = (deadline as number) + extensionUs;
    const extended = host.send("ExtendHold", { holdId }, customer(2));
    expect(extended[0]).toEqual({ message: "HoldExtended", holdId, deadline: later });
    expect(extended[1]).toMatchObject({ message: "HoldChanged", isExtended: true });
    expect(host.send("ExtendHold", { holdId }, customer(2))[0]).toEqual({
      message: "HoldAlreadyExtended",
      value: later,
    });
    expect(host.advanceTo(later - 1)).toEqual([]);
    expect(host.advanceTo(later)).toHaveLength(2);
  });

  test("is not moved if the show does not extend holds, or by another customer", () => {
    const host = given({ extensionUs: 0 });
    const [{ holdId }] = holdSeats(host, [0, 1]);
    expect(reply(host.send("ExtendHold", { holdId }, customer(2)))).toBe("NotExtendable");
    // @before ticketing 2
    expect(reply(host.send("ExtendHold", { holdId }, customer(3)))).toBe("NotOwner");
    host.activate(DISCREET_REJECTIONS);
    expect(reply(host.send("ExtendHold", { holdId }, customer(3)))).toBe("UnknownHold");
  });
});

describe("each pending hold ends once", () => {
  test("released, it cannot be bought, released or extended again", () => {
    const host = given();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    expect(release(host, holdId).map(({ message }) => message)).toEqual([
      "HoldReleased",
      "SeatsChanged",
      "HoldChanged",
    ]);
    for (const command of ["BuyHold", "ReleaseHold", "ExtendHold"]) {
      expect(reply(host.send(command, { holdId }, customer(2)))).toBe("HoldVoided");
    }
    expect(drawing(host)).toBe("............");
  });

  test("bought, it cannot be bought, released, extended or exchanged, and does not time out", () => {
    const host = given();
    const [{ holdId, deadline }] = holdSeats(host, [0, 1]);
    const [{ firstTicketId }] = buy(host, holdId);
    for (const command of ["BuyHold", "ReleaseHold", "ExtendHold"]) {
      const [rejection] = host.send(command, { holdId }, customer(2));
      expect(rejection).toEqual({ message: "HoldPosted", value: firstTicketId });
    }
    expect(reply(host.send("ExchangeHold", { holdId, seats: [{ seat: 2 }] }, customer(2)))).toBe(
      "HoldPosted",
    );
    expect(host.advanceTo(deadline as number)).toEqual([]);
    expect(drawing(host)).toBe("ss..........");
  });

  test("a hold that never existed cannot be changed", () => {
    const host = given();
    for (const holdId of [0, 1, 2 ** 53 - 1]) {
      expect(buy(host, holdId)[0]).toEqual({ message: "UnknownHold", value: holdId });
    }
  });

  // @before ticketing 2
  test("a customer cannot change another customer's hold", () => {
    const host = given();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    expect(reply(buy(host, holdId, 3))).toBe("NotOwner");
    expect(reply(release(host, holdId, 3))).toBe("NotOwner");
    expect(drawing(host)).toBe("hh..........");
  });

  test("since version 2, another customer's hold looks like one that does not exist", () => {
    const host = given().activate(2);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    const commands = ["BuyHold", "ReleaseHold", "ExtendHold"];
    for (const command of commands) {
      const [answer] = host.send(command, { holdId }, customer(3));
      expect(answer).toEqual({ message: "UnknownHold", value: holdId });
    }
    expect(drawing(host)).toBe("hh..........");
    expect(reply(buy(host, holdId))).toBe("HoldBought");
  });
});
