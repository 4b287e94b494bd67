import { expect, test } from "vitest";
import { chartCommands } from "../halls/hall-plan.ts";
import { BoxOfficeHost, customer, operator } from "./ticketing-host.ts";
import {
  buy,
  drawing,
  drawn,
  hall,
  holdDurationUs,
  holdSeats,
  reply,
  showTerms,
} from "./ticketing-office.ts";

const dayUs = 86_400_000_000;

/** Holds the same seats several times, each time until they are free again. */
function keep(host: BoxOfficeHost, times: number): void {
  for (let nth = 0; nth < times; nth++) {
    expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
    host.advanceTo(host.now + holdDurationUs);
  }
}

test("an account that repeatedly holds the same seats must leave them to others for a while", () => {
  const host = drawn(["......"]);
  keep(host, 3);
  const until = host.now + holdDurationUs;
  expect(holdSeats(host, [0, 1])).toEqual([{ message: "HeldTooLong", value: until }]);
  expect(reply(holdSeats(host, [4, 5]))).toBe("HoldPlaced");
  expect(reply(holdSeats(host, [0, 1], 3))).toBe("HoldPlaced");
  host.advanceTo(until);
  expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
});

test("neither moving the seats to a new hold nor releasing them avoids this rule", () => {
  const host = drawn(["......"]);
  for (let nth = 0; nth < 3; nth++) {
    holdSeats(host, [0, 1]);
    host.advanceTo(host.now + holdDurationUs - 2);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.advanceTo(host.now + 1);
    if (nth === 1) host.send("ReleaseHold", { holdId }, customer(2));
    else host.advanceTo(host.now + 1);
  }
  expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced"); // The account has held the seats for a microsecond less than three times.
  host.advanceTo(host.now + holdDurationUs);
  expect(reply(holdSeats(host, [0, 1]))).toBe("HeldTooLong");
});

test("a customer who changes its mind quickly may return to a seat", () => {
  const host = drawn(["......"]);
  for (let nth = 0; nth < 50; nth++) {
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.advanceTo(host.now + 1_000_000);
    host.send("ReleaseHold", { holdId }, customer(2));
  }
  expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
});

test("an outage of the cluster does not shorten a hold", () => {
  const host = new BoxOfficeHost({ outageUs: 3_000_000 }).activate(2);
  for (const command of chartCommands(hall)) host.send(command);
  host.send("CreateShow", showTerms);
  const placedAt = host.now;
  const [{ holdId }] = holdSeats(host, [0, 1]);
  for (const second of [5, 10]) host.advanceTo(placedAt + second * 1_000_000);
  host.advanceTo(host.now + 600_000_000); // The cluster was down for ten minutes.
  const [{ status, deadline }] = host.send("Hold", { holdId }, customer(2));
  expect([status, Number(deadline) - host.now >= holdDurationUs - 10_000_000]).toEqual([1, true]);
  while (host.now < Number(deadline)) host.advanceTo(host.now + 1_000_000);
  expect(drawing(host)).toBe("............");
});

test("an outage moves the deadline of a reservation only if it falls into the outage", () => {
  const host = new BoxOfficeHost({ outageUs: 3_000_000 }).activate(5);
  for (const command of chartCommands(hall)) host.send(command);
  host.send("CreateShow", { ...showTerms, payLaterUs: dayUs });
  const dates = [host.now + 300_000_000, host.now + dayUs];
  const holdIds = dates.map((payBy, nth) => {
    const [{ holdId }] = holdSeats(host, [2 * nth, 2 * nth + 1]);
    host.send("ReserveHold", { holdId, payBy }, customer(2));
    return holdId;
  });
  host.advanceTo(host.now + 600_000_000);
  const deadlines = holdIds.map((holdId) => host.send("Hold", { holdId }, customer(2))[0]["deadline"]);
  expect(deadlines).toEqual([dates[0] + 600_000_000, dates[1]]);
});

test("seats can be reserved for later payment, once and for as long as the show allows", () => {
  const host = drawn(["......"], { payLaterUs: 3 * dayUs });
  const [{ holdId }] = holdSeats(host, [0, 1]);
  const deadline = host.now + 3 * dayUs;
  expect(host.send("ReserveHold", { holdId, payBy: deadline + 1 }, customer(2))).toEqual([
    { message: "PayByOutOfRange", value: deadline },
  ]);
  expect(host.send("ReserveHold", { holdId }, customer(2))[0]).toMatchObject({ deadline });
  host.advanceTo(deadline - 1);
  expect(host.send("ReserveHold", { holdId }, customer(2))).toEqual([
    { message: "HoldAlreadyExtended", value: deadline },
  ]);
  expect(reply(buy(host, holdId))).toBe("HoldBought");
});

test("the office can reserve until any date, but not beyond the show's beginning", () => {
  const host = drawn(["......"], { startsAt: 10 * dayUs });
  const [{ holdId }] = holdSeats(host, [0, 1]);
  expect(reply(host.send("ReserveHold", { holdId }, customer(2)))).toBe("NotExtendable");
  expect(host.send("ReserveHold", { holdId, payBy: 20 * dayUs }, operator)[0]).toMatchObject({
    deadline: 10 * dayUs,
  });
  host.advanceTo(10 * dayUs);
  expect(drawing(host)).toBe("......");
});

test("a show may require a proof that its customers are not programs", () => {
  const host = drawn(["......"], { proofUs: 600_000_000 });
  expect(reply(holdSeats(host, [0, 1]))).toBe("ProofNeeded");
  expect(reply(host.send("ConfirmCustomer", { accountId: 2 }))).toBe("CustomerConfirmed");
  expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
  expect(reply(holdSeats(host, [4, 5], 3, operator))).toBe("HoldPlaced");
  host.advanceTo(host.now + 600_000_000);
  expect(reply(holdSeats(host, [0, 1]))).toBe("ProofNeeded");
});
