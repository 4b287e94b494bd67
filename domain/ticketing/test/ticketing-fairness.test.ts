import { describe, expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { drawnPlace } from "../fairness/draw.ts";
import { SaleSwitch, SeatUse } from "../ticketing-messages.ts";
import { type BoxOfficeHost, customer, type Message, operator } from "./ticketing-host.ts";
import { buy, drawing, drawn, holdPlaces, holdSeats, release, reply, seatsOf } from "./ticketing-office.ts";

const drawAt = 5_000_000;

/** Opens a queue that admits two customers a second, for ten seconds each. */
function queued(host: BoxOfficeHost): BoxOfficeHost {
  host.send("OpenQueue", { showId: 7, drawAt, admissionsPerSecond: 2, admissionUs: 10_000_000 });
  return host;
}

const join = (host: BoxOfficeHost, accountId: number): Message =>
  host.send("JoinQueue", { showId: 7, accountId }, customer(accountId))[0];
const placeOf = (host: BoxOfficeHost, accountId: number): Message =>
  host.send("QueuePlace", { showId: 7, accountId }, customer(accountId))[0];

describe("the waiting room", () => {
  test("draws places among all present customers, with a seed that can be checked", () => {
    const host = queued(drawn(["......"]));
    expect(join(host, 2)).toMatchObject({ joinedCount: 1, isAdmitted: false });
    join(host, 3);
    host.advanceTo(drawAt);
    const [{ seed }] = host.send("Queue", { showId: 7 });
    const drawn2 = [0, 1].map((nth) => 1 + drawnPlace(nth, 2, seed as number));
    expect([2, 3].map((accountId) => placeOf(host, accountId).place)).toEqual(drawn2);
  });

  test("keeps a place after a reload, and puts late customers behind all others", () => {
    const host = queued(drawn(["......"]));
    join(host, 3);
    host.advanceTo(drawAt);
    expect([join(host, 2).place, join(host, 2).place, join(host, 3).place]).toEqual([2, 2, 1]);
  });

  test("admits customers at its rate, for a limited time", () => {
    const host = queued(drawn(["........"]));
    for (const accountId of [1, 2, 3]) join(host, accountId);
    expect(reply(holdSeats(host, [0, 1]))).toBe("NotAdmitted");
    host.advanceTo(drawAt + 1_000_000);
    const [state] = host.send("Queue", { showId: 7 });
    expect(state).toMatchObject({ joinedCount: 3, admittedCount: 2 });
    const last = [1, 2, 3].find((accountId) => placeOf(host, accountId).place === 3)!;
    expect(placeOf(host, last)).toMatchObject({ aheadCount: 0, estimatedAt: host.now + 500_000 });
    const first = [1, 2, 3].find((accountId) => placeOf(host, accountId).place === 1)!;
    expect(reply(holdSeats(host, [0, 1], first))).toBe("HoldPlaced");
    host.advanceTo(drawAt + 12_000_000);
    expect(reply(holdSeats(host, [2, 3], first))).toBe("NotAdmitted");
    const seats = [{ seat: 6 }, { seat: 7 }];
    expect(reply(host.send("ExchangeHold", { holdId: 1, seats }, customer(first)))).toBe("HoldPlaced");
    expect(reply(holdSeats(host, [2, 3], 2, operator))).toBe("HoldPlaced");
  });

  test("gives each place once, whatever the number of customers", () => {
    for (const count of [1, 2, 3, 5, 64, 65, 1_000, 4_097]) {
      const places = new Set(Array.from({ length: count }, (_, nth) => drawnPlace(nth, count, 7 * count)));
      expect([places.size, Math.min(...places), Math.max(...places)]).toEqual([count, 0, count - 1]);
    }
  });

  test("is as fair to the first customer as to the last one, and to neighbours", () => {
    const count = 1_000;
    const draws = 20_000;
    const tenths = new Map([0, 1, count - 1].map((nth) => [nth, new Float64Array(10)]));
    let apart = 0;
    for (let seed = 1; seed <= draws; seed++) {
      for (const [nth, counts] of tenths) counts[Math.floor(drawnPlace(nth, count, seed) / 100)]++;
      apart += Math.abs(drawnPlace(0, count, seed) - drawnPlace(1, count, seed));
    }
    // Six standard deviations of a fair lottery are 250.
    for (const counts of tenths.values()) {
      for (const each of counts) expect(Math.abs(each - draws / 10)).toBeLessThan(250);
    }
    expect(Math.abs(apart / draws - count / 3)).toBeLessThan(10);
  });
});

describe("a customer with several accounts", () => {
  /** Builds a show for a customer with a second account: accounts 2 and 4 belong to principal 2. */
  const withSecondAccount = (terms: object): BoxOfficeHost => {
    const host = drawn(["..............."], terms);
    host.ledger.openAccount(2);
    host.ledger.transfer(EXTERNAL_ACCOUNT, 4, 1, 100_000);
    return host;
  };
  const holdFor = (host: BoxOfficeHost, accountId: number, ...seats: number[]): unknown[] =>
    host
      .send("HoldSeats", { showId: 7, accountId, seats: seats.map((seat) => ({ seat })) }, customer(2))
      .slice(0, 1)
      .map(({ message, value }) => [message, value]);

  test("may have as many seats as a customer with one account", () => {
    const host = withSecondAccount({ accountSeatsMax: 4 });
    expect(holdFor(host, 2, 0, 1, 2)).toEqual([["HoldPlaced", undefined]]);
    buy(host, 1);
    expect(holdFor(host, 4, 3, 4)).toEqual([["AccountLimit", 1]]);
    expect(holdFor(host, 4, 3)).toEqual([["HoldPlaced", undefined]]);
    expect(holdFor(host, 2, 4)).toEqual([["AccountLimit", 0]]);
  });

  test("receives no more tickets than it may buy, so that the giver cannot buy without limit", () => {
    const host = withSecondAccount({ accountSeatsMax: 2 });
    const give = (ticketId: number, toAccountId: number): unknown[] => {
      const [{ message, value }] = host.send(
        "TransferTickets",
        { toAccountId, tickets: [{ ticketId }] },
        customer(3),
      );
      return [message, value];
    };
    holdFor(host, 2, 0, 1);
    buy(host, 1);
    buy(host, holdSeats(host, [4, 5], 3)[0].holdId, 3);
    expect(give(3, 4)).toEqual(["AccountLimit", 0]);
    host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    expect(give(3, 4)).toEqual(["TicketsMoved", undefined]);
  });

  test("has a limit for each account if the accounts belong to a shop's customers", () => {
    const host = withSecondAccount({ accountSeatsMax: 4, limitsByAccount: true });
    holdFor(host, 2, 0, 1, 2, 3);
    expect(holdFor(host, 4, 4, 5, 6, 7)).toEqual([["HoldPlaced", undefined]]);
    expect(host.send("Show", { showId: 7 })[0]).toMatchObject({ limitsByAccount: true });
  });

  test("has one place in the queue, and one voucher", () => {
    const host = queued(withSecondAccount({}));
    const joined = [join(host, 2), host.send("JoinQueue", { showId: 7, accountId: 4 }, customer(2))[0]];
    expect(joined.map(({ joinedCount }) => joinedCount)).toEqual([1, 1]);
    host.advanceTo(drawAt + 1_000_000);
    expect(host.send("QueuePlace", { showId: 7, accountId: 4 }, customer(2))[0]).toMatchObject({ place: 1 });
    expect(holdFor(host, 4, 0, 1)).toEqual([["HoldPlaced", undefined]]);
    host.send("CreateVoucher", { showId: 7, code: "early", usesMax: 1, seatsMax: 2, isPresale: false });
    const used = [2, 4].map((accountId) =>
      reply(host.send("UseVoucher", { showId: 7, accountId, code: "early" }, customer(2))),
    );
    expect(used).toEqual(["VoucherUsed", "VoucherUsed"]);
  });

  test("cannot keep a seat from others by moving it between accounts", () => {
    const host = withSecondAccount({ holdDurationUs: 10_000_000 });
    const answers = [2, 4, 2, 4].map((accountId) => {
      const answer = holdFor(host, accountId, 0, 1)[0] as unknown[];
      host.advanceTo(host.now + 10_000_000);
      return answer[0];
    });
    expect(answers).toEqual(["HoldPlaced", "HoldPlaced", "HoldPlaced", "HeldTooLong"]);
  });
});

describe("a voucher", () => {
  const voucher = { showId: 7, code: "early", usesMax: 1, seatsMax: 2, isPresale: false };
  const use = (host: BoxOfficeHost, accountId: number, code = "EARLY "): string =>
    reply(host.send("UseVoucher", { showId: 7, accountId, code }, customer(accountId)));

  test("opens the presale to a limited number of accounts", () => {
    const host = drawn(["......"], { onSaleAt: 9_000_000 });
    host.send("CreateVoucher", { ...voucher, isPresale: true });
    expect([use(host, 2, "late"), use(host, 2), use(host, 3), use(host, 2)]).toEqual([
      "UnknownVoucher",
      "VoucherUsed",
      "VoucherUsedUp",
      "VoucherUsed",
    ]);
    expect([reply(holdSeats(host, [0, 1])), reply(holdSeats(host, [2, 3], 3))]).toEqual([
      "HoldPlaced",
      "NotOnSale",
    ]);
  });

  test("opens seats of its allocation, which other customers cannot hold", () => {
    const host = drawn(["......"]);
    const seats = [{ seat: 0 }, { seat: 1 }];
    host.send("AssignSeats", { showId: 7, seatUse: SeatUse.House, allocation: 4, seats });
    host.send("CreateVoucher", { ...voucher, allocation: 4 });
    use(host, 2);
    expect([seatsOf(holdSeats(host, [0, 1], 3)), seatsOf(holdSeats(host, [0, 1]))]).toEqual([
      "SeatNotForSale",
      [0, 1],
    ]);
  });

  test("makes a limited number of an account's seats cheaper", () => {
    const host = drawn(["........"]);
    host.send("CreateVoucher", { ...voucher, discountPpm: 250_000 });
    use(host, 2);
    expect(holdSeats(host, [0, 1, 2])[0]).toMatchObject({ amount: 750 + 750 + 1_000 });
    expect(holdSeats(host, [3, 4])[0]).toMatchObject({ amount: 2_000 });
  });
});

describe("the waiting list", () => {
  const wait = (host: BoxOfficeHost, accountId: number, seatCount: number): Message =>
    host.send("JoinWaitingList", { showId: 7, accountId, seatCount }, customer(accountId))[0];

  /** Builds a sold-out show: account 1 has bought all seats, four of them, and five places. */
  function soldOut(): BoxOfficeHost {
    const host = drawn(["...."], { accountSeatsMax: 9 });
    host.ledger.transfer(EXTERNAL_ACCOUNT, 1, 1, 100_000);
    buy(host, holdSeats(host, [0, 1, 2, 3], 1)[0].holdId, 1);
    buy(host, holdPlaces(host, 5, 1)[0].holdId, 1);
    return host;
  }

  test("gets returned seats before other customers, and groups stay together", () => {
    const host = soldOut();
    expect([wait(host, 2, 2).place, wait(host, 3, 1).place]).toEqual([1, 2]);
    const events = host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    expect(events.find(({ message }) => message === "SeatsOffered")).toMatchObject({ accountId: 3 });
    expect(reply(holdSeats(host, [0], 2))).toBe("SeatTaken");
    host.send("RefundTickets", { ticketId: 2, ticketCount: 2 });
    expect(host.send("Holds", { accountId: 2 })[0]).toMatchObject({ holds: [{ seatCount: 2 }] });
  });

  test("gets the places that a smaller party gives up", () => {
    const host = drawn(["...."], { accountSeatsMax: 9 });
    host.ledger.transfer(EXTERNAL_ACCOUNT, 1, 1, 100_000);
    buy(host, holdSeats(host, [0, 1, 2, 3], 1)[0].holdId, 1);
    const { holdId } = holdPlaces(host, 5, 3)[0];
    wait(host, 2, 2);
    host.send("ExchangeHold", { holdId, seatCount: 3 }, customer(3));
    expect(host.send("Holds", { accountId: 2 })[0]).toMatchObject({ holds: [{ seatCount: 2 }] });
  });

  test("gets seats that became free during a pause when the sale resumes", () => {
    const host = soldOut();
    wait(host, 2, 2);
    host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Pause });
    host.send("RefundTickets", { ticketId: 1, ticketCount: 2 });
    expect(drawing(host)).toBe("..ss");
    host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Open });
    expect(drawing(host)).toBe("hhss");
  });

  test("does not bypass the waiting room, the on-sale time or the limit", () => {
    const early = drawn(["...."], { onSaleAt: drawAt });
    expect(wait(early, 2, 2).message).toBe("NotOnSale");
    const dear = { showId: 7, accountId: 2, seatCount: 1, category: 9 };
    expect(reply(drawn(["...."]).send("JoinWaitingList", dear, customer(2)))).toBe("CategoryOutOfRange");
    expect(wait(queued(drawn(["...."])), 2, 2).message).toBe("NotAdmitted");
    expect(wait(drawn(["...."], { accountSeatsMax: 1 }), 2, 2)).toEqual({
      message: "AccountLimit",
      value: 1,
    });
  });

  test("continues with the next party when an offer times out", () => {
    const host = soldOut();
    wait(host, 2, 1);
    wait(host, 3, 1);
    host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    host.advanceTo(host.now + 3_600_000_000);
    expect(host.send("Holds", { accountId: 3 })[0]).toMatchObject({ holds: [{ seatCount: 1 }] });
    expect(drawing(host)).toBe("hsss");
  });

  test("skips any number of parties that are too large for the free seats", () => {
    const host = soldOut();
    for (let accountId = 4; accountId <= 124; accountId++) wait(host, host.ledger.openAccount(accountId), 2);
    wait(host, 2, 1);
    const events = host.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    expect(events.find(({ message }) => message === "SeatsOffered")).toMatchObject({ accountId: 2 });
  });

  test("gives places of a larger area to all parties, a hundred at a time", () => {
    const host = soldOut();
    for (let accountId = 4; accountId <= 153; accountId++) wait(host, host.ledger.openAccount(accountId), 1);
    const offered = (messages: Message[]): number =>
      messages.filter(({ message }) => message === "SeatsOffered").length;
    const larger = { showId: 7, sectionNumber: 2, capacity: 500 };
    expect(offered(host.send("ChangeCapacity", larger))).toBe(100);
    expect(offered(host.advanceTo(host.now + 10_000))).toBe(50);
  });

  test("keeps places for wheelchairs for parties with one, even if others are ahead of them", () => {
    const host = drawn(["wc.."], { accountSeatsMax: 9 });
    host.ledger.transfer(EXTERNAL_ACCOUNT, 1, 1, 100_000);
    const seats = [0, 1, 2, 3].map((seat) => ({ seat }));
    const all = { showId: 7, accountId: 1, wheelchairCount: 1, seats };
    buy(host, host.send("HoldSeats", all, customer(1))[0].holdId, 1);
    buy(host, holdPlaces(host, 5, 1)[0].holdId, 1);
    const party = { showId: 7, accountId: 3, seatCount: 2 };
    const ask = (wheelchairCount: number): Message =>
      host.send("JoinWaitingList", { ...party, wheelchairCount }, customer(3))[0];
    expect(ask(2)).toEqual({ message: "TooFewForWheelchairs", value: 1 });
    expect(ask(3)).toEqual({ message: "CountOutOfRange", value: 3 });
    wait(host, 2, 2);
    expect(ask(1)).toMatchObject({ message: "WaitingListPlace", place: 1 });
    host.send("RefundTickets", { ticketId: 1, ticketCount: 2 });
    expect(host.send("Holds", { accountId: 3 })[0]).toMatchObject({ holds: [{ seatCount: 2 }] });
    host.send("RefundTickets", { ticketId: 3, ticketCount: 2 });
    expect(host.send("Holds", { accountId: 2 })[0]).toMatchObject({ holds: [{ seatCount: 2 }] });
  });

  test("offers free seats at once, and can be left", () => {
    const host = drawn(["...."]);
    expect(wait(host, 2, 2)).toMatchObject({ holdId: 1 });
    const full = soldOut();
    wait(full, 2, 1);
    full.send("LeaveWaitingList", { showId: 7, accountId: 2 }, customer(2));
    full.send("RefundTickets", { ticketId: 1, ticketCount: 1 });
    expect(drawing(full)).toBe(".sss");
    release(full, 1);
  });
});

test("a queue with an implausible time or length is rejected", () => {
  const host = drawn(["...."]);
  const open = (terms: object): Message =>
    host.send("OpenQueue", {
      showId: 7,
      drawAt: 0,
      admissionsPerSecond: 1,
      admissionUs: 1_000_000,
      ...terms,
    })[0];
  expect(open({ drawAt: 2 ** 53 - 1 })).toEqual({ message: "TimeOutOfRange", value: 2 ** 53 - 1 });
  expect(open({ admissionUs: 2 ** 53 - 1 })).toEqual({ message: "DurationOutOfRange", value: 2 ** 53 - 1 });
  expect(open({ admissionUs: 0 })).toEqual({ message: "DurationOutOfRange", value: 0 });
  expect(open({})).toMatchObject({ message: "QueueChanged" });
});
