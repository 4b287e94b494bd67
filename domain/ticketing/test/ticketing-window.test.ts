import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { RefundWay, SalePhase, SaleSwitch } from "../ticketing-messages.ts";
import { type Caller, customer, operator, payee } from "./ticketing-host.ts";
import {
  buy,
  drawing,
  drawn,
  given,
  holdPlaces,
  holdSeats,
  reply,
  seatsOf,
  showTerms,
} from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const usher: Caller = { principalId: 21, roles: Role.Usher };

describe("the office", () => {
  test("sells for a customer before the sale begins, and sells seats of the house", () => {
    const host = drawn(["hh......"], { onSaleAt: 5_000_000 });
    expect(reply(holdSeats(host, [2, 3]))).toBe("NotOnSale");
    expect(seatsOf(holdSeats(host, [0, 1], 2, clerk))).toEqual([0, 1]);
  });

  test("sells after the sale has ended, above the limit of an account, and may leave a single seat", () => {
    const host = drawn(["........"], { accountSeatsMax: 2 });
    host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Close });
    for (const seat of [1, 3, 5]) expect(seatsOf(holdSeats(host, [seat], 2, clerk))).toEqual([seat]);
  });

  test("does not use up the limit of customers", () => {
    const host = drawn(["........"], { accountSeatsMax: 2 });
    const [{ holdId }] = holdSeats(host, [0, 1], 2, clerk);
    buy(host, holdId);
    const [{ holdId: own }] = holdSeats(host, [2, 3]);
    expect(reply(buy(host, own))).toBe("HoldBought");
    expect(holdSeats(host, [4])[0]).toEqual({ message: "AccountLimit", value: 0 });
  });

  test("holds seats for itself like any other customer", () => {
    const host = drawn(["........"]);
    const own: Caller = { principalId: 2, roles: Role.Clerk | Role.Trader };
    expect(reply(holdSeats(host, [1], 2, own))).toBe("LeavesSingleSeat");
  });

  test("sells without a customer's limits with the account that the show pays, also if it owns that account", () => {
    const owner: Caller = { principalId: payee, roles: Role.Clerk };
    const hold = (version: number): string =>
      reply(holdSeats(drawn(["........"], { accountSeatsMax: 2 }, version), [0, 1, 2], payee, owner));
    // @before ticketing 3
    expect(hold(2)).toBe("AccountLimit");
    expect(hold(3)).toBe("HoldPlaced");
  });

  test("refunds tickets, which ushers and other customers cannot", () => {
    const host = drawn(["........"]);
    const [{ firstTicketId }] = buy(host, holdSeats(host, [0, 1])[0].holdId);
    const refund = (caller: Caller): string =>
      reply(host.send("RefundTickets", { ticketId: firstTicketId, ticketCount: 1 }, caller));
    expect([usher, customer(2), customer(3), clerk].map(refund)).toEqual([
      "Forbidden",
      "Forbidden",
      "Forbidden",
      "RefundMade",
    ]);
  });

  test("accepts cash and cards, and returns each in the same way", () => {
    const host = drawn(["........"]);
    const sell = (isByCard: boolean, ...seats: number[]): unknown => {
      const [{ holdId }] = holdSeats(host, seats, payee, clerk);
      return host.send("SellHold", { holdId, isByCard }, clerk)[0].firstTicketId;
    };
    const sold = [sell(false, 0, 1), sell(true, 2, 3)];
    const takings = { cashAmount: 2_000, cardAmount: 2_000 };
    expect(host.send("ShowReport", { showId: 7 }, clerk)[0]).toMatchObject(takings);
    const ways = sold.map(
      (ticketId) => host.send("RefundTickets", { ticketId, ticketCount: 1 }, clerk)[0].way,
    );
    expect(ways).toEqual([RefundWay.Cash, RefundWay.Terminal]);
    const both = { tickets: [{ ticketId: 2 }, { ticketId: 4 }] };
    expect(host.send("ReturnTickets", both, clerk)[0].message).toBe("NotOnePurchase");
  });

  test("reserves seats of the house, among which the customer may choose others", () => {
    const host = drawn(["hh........"]);
    const [{ holdId }] = holdSeats(host, [0, 1], 2, clerk);
    const change = (...seats: number[]): number[] | string =>
      seatsOf(host.send("ExchangeHold", { holdId, seats: seats.map((seat) => ({ seat })) }, customer(2)));
    expect([change(0), change(0, 1), change(0, 1, 2, 3)]).toEqual([[0], [0, 1], [0, 1, 2, 3]]);
    expect(reply(holdSeats(host, [0], 3))).toBe("SeatTaken");
  });
});

describe("an organiser", () => {
  const organiser = customer(payee);

  test("manages only the shows that pay its own account", () => {
    const host = drawn(["........"]);
    const [{ firstTicketId }] = buy(host, holdSeats(host, [0, 1])[0].holdId);
    const refund = { ticketId: firstTicketId, ticketCount: 1 };
    expect(reply(host.send("RefundTickets", refund, organiser))).toBe("RefundMade");
    const pause = { showId: 7, sale: SaleSwitch.Pause };
    expect(reply(host.send("ChangeSale", pause, customer(3)))).toBe("Forbidden");
    expect(host.send("ChangeSale", pause, organiser)[0]).toMatchObject({ phase: SalePhase.Paused });
  });

  test("can announce shows that pay its own account", () => {
    const host = drawn(["........"]);
    const caller: Caller = { principalId: payee, roles: Role.Organiser };
    const terms = { ...showTerms, showId: 8 };
    expect(reply(host.send("CreateShow", terms, caller))).toBe("ShowChanged");
    const others = { ...terms, showId: 9, payeeAccountId: 2 };
    expect(host.send("CreateShow", others, caller)[0]).toEqual({ message: "NotOwner", value: 2 });
  });
});

describe("a sale", () => {
  test("that was closed by mistake can be opened again", () => {
    const host = drawn(["........"]);
    host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Close });
    expect(host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Open })[0]).toMatchObject({
      phase: SalePhase.OnSale,
    });
    expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
  });

  test("that is paused gives customers who are paying more time", () => {
    const host = drawn(["........"]);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.send("ChangeSale", { showId: 7, sale: SaleSwitch.Pause });
    expect(reply(host.send("ExtendHold", { holdId }, customer(2)))).toBe("HoldExtended");
  });

  test("ends by itself", () => {
    const host = drawn(["........"], { saleEndsAt: 5_000_000 });
    expect(host.advanceTo(5_000_000)).toMatchObject([{ message: "SaleChanged", phase: SalePhase.Closed }]);
    expect(reply(holdSeats(host, [0, 1]))).toBe("SaleClosed");
    host.send("ChangeShow", { showId: 7, name: "Hamlet, at last" });
    expect(reply(holdSeats(host, [0, 1]))).toBe("SaleClosed");
    host.send("ChangeShow", { showId: 7, saleEndsAt: 6_000_000, name: "" });
    expect(reply(holdSeats(host, [0, 1]))).toBe("HoldPlaced");
  });

  test.each([
    ["a limit of no seats", { accountSeatsMax: 0 }, { message: "CountOutOfRange", value: 0 }],
    ["no name", { name: " " }, { message: "NameEmpty" }],
    ["a time of last year", { onSaleAt: 1_000 }, { message: "TimeOutOfRange", value: 1_000 }],
    [
      "an end before its beginning",
      { onSaleAt: 4e14, saleEndsAt: 3e14 },
      { message: "TimesOutOfOrder", value: 3e14 },
    ],
  ])("with %s is rejected as a slip", (_, changes, rejection) => {
    const host = drawn(["........"]);
    host.now = 2e14;
    expect(host.send("CreateShow", { ...showTerms, showId: 8, ...changes })[0]).toEqual(rejection);
  });
});

describe("a cart", () => {
  test("of standing places can grow and shrink without losing them", () => {
    const host = drawn(["...."]);
    const [{ holdId }] = holdPlaces(host, 3);
    const change = (fields: object): object =>
      host.send("ExchangeHold", { holdId, seats: [], ...fields }, customer(2))[0];
    expect(change({})).toMatchObject({ seatCount: 2, amount: 800 });
    expect(change({ seatCount: 5 })).toMatchObject({ seatCount: 5, amount: 2_000 });
    expect(change({ seatCount: 6 })).toEqual({ message: "SoldOut", value: 0 });
  });

  test("takes over seats and deadline from another one of the same account", () => {
    const host = drawn(["........"]);
    const [first] = holdSeats(host, [0, 1, 2]);
    host.now += 10_000_000;
    const [second, , , old] = holdSeats(host, [2, 3, 4]);
    expect(second).toMatchObject({ message: "HoldPlaced", deadline: first.deadline });
    expect(old).toMatchObject({ message: "HoldChanged", holdId: first.holdId, seatCount: 2, amount: 2_000 });
    const [, , , ended] = holdSeats(host, [0, 1]);
    expect(ended).toMatchObject({ holdId: first.holdId, seatCount: 0 });
    expect(drawing(host)).toBe("hhhhh...");
  });

  test("stays unchanged if it cannot give seats to another one", () => {
    const host = drawn(["........"]);
    holdSeats(host, [0, 1, 2]);
    holdSeats(host, [3, 4], 3);
    expect(holdSeats(host, [2, 3])[0]).toEqual({ message: "SeatTaken", value: 3 });
    expect(drawing(host)).toBe("hhhhh...");
  });

  test("costs the sum of its guests' prices: children less than adults", () => {
    const prices = [
      { category: 1, price: 1_000 },
      { category: 1, price: 500, priceName: "child" },
      { category: 2, price: 400 },
    ];
    const host = drawn(["........"], { prices });
    const [{ holdId }] = holdSeats(host, [0, 1, 2]);
    const choose = (...types: number[]): object =>
      host.send(
        "ChoosePriceTypes",
        { holdId, guests: types.map((priceType) => ({ priceType })) },
        customer(2),
      )[0];
    expect(choose(1, 3)).toEqual({ message: "UnknownPriceType", value: 3 });
    expect(choose(1, 2)).toMatchObject({
      amount: 2_500,
      seats: [{ price: 1_000 }, { price: 500 }, { price: 1_000 }],
    });
    expect(buy(host, holdId)[0]).toMatchObject({ amount: 2_500 });
  });

  test("adds the booking fee, which another account receives, and a refund returns the payee's part", () => {
    const host = drawn(["........"], { feeAmount: 10, feePpm: 15_500, feeAccountId: 3 });
    const [{ holdId, amount }] = holdSeats(host, [0, 1]);
    expect(amount).toBe(2 * (1_000 + 10 + 16));
    const [{ firstTicketId }] = buy(host, holdId);
    expect([host.ledger.freeOf(payee, 1), host.ledger.freeOf(3, 1)]).toEqual([2_000, 100_052]);
    const refund = { ticketId: firstTicketId, ticketCount: 2 };
    expect(host.send("RefundTickets", refund, operator)[0]).toMatchObject({ amount: 2_000 });
  });
});

describe("a clerk does not manage the shows of others", () => {
  const running: readonly (readonly [string, object])[] = [
    ["ChangePrices", { prices: [{ category: 1, price: 1 }] }],
    ["CreateVoucher", { code: "MINE", usesMax: 1, seatsMax: 1, isPresale: false, discountPpm: 1_000_000 }],
    ["ChangeCapacity", { sectionNumber: 2, capacity: 100 }],
    ["ChangeShow", { name: "Mine" }],
    ["ChangeSale", { sale: 2 }],
    ["AssignSeats", { seatUse: 3, seats: [{ seat: 0 }] }],
    ["SettleShow", {}],
    ["CancelShow", {}],
  ];

  test.each(running)("%s is rejected", (command, terms) => {
    const host = given({}, undefined, 3);
    expect(reply(host.send(command, { showId: 7, ...terms }, clerk))).toBe("Forbidden");
  });

  test("but sells and refunds tickets, and sees the sales", () => {
    const host = given({}, undefined, 3);
    const { holdId } = holdSeats(host, [0, 1], payee, clerk)[0];
    const [{ firstTicketId }] = host.send("SellHold", { holdId }, clerk);
    expect(host.send("ShowReport", { showId: 7 }, clerk)[0].message).toBe("ShowReportDetails");
    const refund = { ticketId: firstTicketId, ticketCount: 1 };
    expect(reply(host.send("RefundTickets", refund, clerk))).toBe("RefundMade");
    const back = { tickets: [{ ticketId: Number(firstTicketId) + 1 }] };
    expect(reply(host.send("ReturnTickets", back, clerk))).not.toBe("Forbidden");
  });

  test("and manages a show that pays its own account", () => {
    const host = given({}, undefined, 3);
    const own: Caller = { principalId: 1, roles: Role.Clerk };
    expect(reply(host.send("ChangeSale", { showId: 7, sale: 2 }, own))).toBe("ShowChanged");
  });
});
