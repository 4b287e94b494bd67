import { Random } from "@lockstep/test-kit/drawing/random";
import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { PaymentOutcome, PaymentStatus } from "../ticketing-messages.ts";
import { COUNTER_TERMS, VOIDED_SALES } from "../ticketing-versions.ts";
import { type BoxOfficeHost, type Caller, customer, type Message, payee } from "./ticketing-host.ts";
import {
  buy,
  drawing,
  drawn,
  holdDurationUs,
  holdPlaces,
  holdSeats,
  reply,
  showTerms,
} from "./ticketing-office.ts";

const [carl, cora] = [20, 21].map((principalId): Caller => ({ principalId, roles: Role.Clerk }));
const ann = customer(2);
const [CHILD, FREE] = [2, 3];
/** Seats have category 1, and standing room 2. */
const prices = [1, 2].flatMap((category) => [
  { category, price: 1_000 },
  { category, price: 500, priceName: "child" },
  { category, price: 0, priceName: "complimentary", isStaffOnly: true },
]);

/** Opens show 7, with two rows of ten and a booking fee of 1.00. */
function theatre(version: number = COUNTER_TERMS): BoxOfficeHost {
  const host = drawn(["..........", ".........."], { prices }, version);
  host.send("ChangePrices", { showId: 7, prices, feeAmount: 100 });
  return host;
}

const seatList = (seats: readonly number[]): object[] => seats.map((seat) => ({ seat }));
const atCounter = (host: BoxOfficeHost, seats: number[], clerk: Caller = carl): Message =>
  holdSeats(host, seats, payee, clerk)[0];
const choose = (host: BoxOfficeHost, holdId: unknown, types: readonly number[], caller: Caller): Message =>
  host.send("ChoosePriceTypes", { holdId, guests: types.map((priceType) => ({ priceType })) }, caller)[0];
const move = (host: BoxOfficeHost, holdId: unknown, seats: readonly number[], caller: Caller): Message =>
  host.send("ExchangeHold", { holdId, seats: seatList(seats) }, caller)[0];

describe("a price for staff only", () => {
  test("is refused to a guest, and given by a clerk", () => {
    const host = theatre();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    expect(choose(host, holdId, [FREE, CHILD], ann)).toEqual({ message: "StaffOnlyPrice", value: FREE });
    expect(choose(host, holdId, [FREE, CHILD], carl)).toMatchObject({ amount: 600 });
    expect(choose(host, holdId, [FREE, 1], ann)).toMatchObject({ amount: 1_100 });
    expect(choose(host, holdId, [1, FREE], ann).message).toBe("StaffOnlyPrice");
  });

  test("is refused to a clerk who buys with an account of their own", () => {
    const host = theatre();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    expect(choose(host, holdId, [FREE], { principalId: 2, roles: Role.Clerk }).message).toBe(
      "StaffOnlyPrice",
    );
  });

  test("is not reached by exchanging a child's ticket for a show in which that number is complimentary", () => {
    const host = theatre();
    const swapped = prices.map((price) => ({
      ...price,
      priceType: { 1_000: 1, 500: FREE, 0: CHILD }[price.price],
    }));
    host.send("CreateShow", { ...showTerms, showId: 8, prices: swapped });
    const [{ holdId }] = holdSeats(host, [0, 1]);
    choose(host, holdId, [CHILD], ann);
    buy(host, holdId);
    const exchange = { showId: 8, tickets: [{ ticketId: 1 }], seats: seatList([0]) };
    const answers = ["ExchangePrice", "ExchangeTickets"].map((name) => reply(host.send(name, exchange, ann)));
    expect(answers).toEqual(["StaffOnlyPrice", "StaffOnlyPrice"]);
    expect(reply(host.send("ExchangeTickets", exchange, carl))).toBe("TicketsExchanged");
  });

  test("stays at the places that a clerk gave it to, whatever the guest sends", () => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= 40; seed++) {
      const [host, random] = [theatre(), new Random(seed)];
      const [{ holdId }] = seed % 2 === 0 ? holdSeats(host, [2, 3, 4]) : holdPlaces(host, 3);
      choose(host, holdId, [FREE, 1, FREE], carl);
      host.send("ExchangeHold", { holdId, seatCount: 2 }, carl);
      for (let step = 0; step < 12; step++) {
        const [first, count] = [random.pick([0, 2, 2, 10]), random.between(1, 4)];
        const seats = Array.from({ length: count }, (_, nth) => first + nth);
        const requests = [
          () => move(host, holdId, seats, ann),
          () => host.send("ExchangeHold", { holdId, seatCount: count }, ann)[0],
          () =>
            choose(
              host,
              holdId,
              seats.map(() => random.between(1, 3)),
              ann,
            ),
        ];
        outcomes.add(random.pick(requests)().message);
        const { places, note } = host.ticketing.office.holds.known(holdId as number);
        const free = note.priceTypes
          .slice(0, places.count)
          .flatMap((type, nth) => (type === FREE ? (places.seats[nth] ?? nth) : []));
        expect(
          free.filter((place) => place !== (seed % 2 === 0 ? 2 : 0)),
          `seed ${seed}`,
        ).toEqual([]);
      }
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(["HoldPlaced", "StaffOnlyPrice"]));
  });

  test("survives a restart, and cannot be the full price", () => {
    const host = theatre();
    host.restart(COUNTER_TERMS);
    const shown = host.send("Show", { showId: 7 })[0].prices as { isStaffOnly?: boolean }[];
    expect(shown.slice(0, 3).map(({ isStaffOnly }) => isStaffOnly)).toEqual([undefined, undefined, true]);
    const forStaff = prices.map((price) => ({ ...price, isStaffOnly: true }));
    expect(reply(host.send("ChangePrices", { showId: 7, prices: forStaff }))).toBe("FullPriceForStaff");
  });
});

describe("a waived booking fee", () => {
  test("also spares the seats that the hold gains, its tickets, and no other guest", () => {
    const host = theatre();
    const { holdId } = atCounter(host, [0]);
    expect(host.send("WaiveFee", { holdId, isWaived: true }, carl)[0]).toMatchObject({ amount: 1_000 });
    host.restart(COUNTER_TERMS);
    expect(move(host, holdId, [0, 1], carl)).toMatchObject({ amount: 2_000 });
    expect(host.send("SellHold", { holdId }, carl)[0]).toMatchObject({ amount: 2_000 });
    expect(host.send("Ticket", { ticketId: 2 })[0]).toMatchObject({ price: 1_000, feeAmount: 0 });
    expect(atCounter(host, [5])).toMatchObject({ amount: 1_100 });
  });

  test("holds for a payment that comes after the hold has expired", () => {
    const host = theatre();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    host.send("WaiveFee", { holdId, isWaived: true }, carl);
    const [{ paymentId }] = host.send("RequestPayment", { holdId }, ann);
    host.advanceTo(host.now + 2 * holdDurationUs);
    host.restart(COUNTER_TERMS);
    host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "late" });
    expect(host.send("Ticket", { ticketId: 1 })[0]).toMatchObject({ price: 1_000, feeAmount: 0 });
  });

  test("is not for a clerk's own tickets", () => {
    const host = theatre();
    const [{ holdId }] = holdSeats(host, [0, 1]);
    const own = { principalId: 2, roles: Role.Clerk };
    expect(reply(host.send("WaiveFee", { holdId, isWaived: true }, own))).toBe("OnlyForGuests");
  });
});

describe("a code at the counter", () => {
  const voucher = {
    showId: 7,
    code: "HALF",
    usesMax: 1,
    seatsMax: 2,
    isPresale: false,
    discountPpm: 500_000,
  };
  const apply = (host: BoxOfficeHost, holdId: unknown, code?: string): Message =>
    host.send("ApplyVoucher", { holdId, code }, carl)[0];

  test("discounts as many seats of its hold as it allows, and no other hold", () => {
    const host = theatre();
    host.send("CreateVoucher", voucher);
    const { holdId } = atCounter(host, [0]);
    expect(apply(host, holdId, " half ")).toMatchObject({ amount: 600 });
    host.restart(COUNTER_TERMS);
    expect(move(host, holdId, [0, 1, 2], carl)).toMatchObject({ amount: 2_300 });
    expect(host.send("Hold", { holdId })[0]).toMatchObject({ code: "HALF" });
    expect(atCounter(host, [5])).toMatchObject({ amount: 1_100 });
    expect(apply(host, holdId, "other").message).toBe("UnknownVoucher");
    expect(apply(host, holdId)).toMatchObject({ amount: 3_300 });
  });

  test.for([
    ["sold", "VoucherUsedUp", (host, holdId) => host.send("SellHold", { holdId }, carl)],
    ["pending", "VoucherUsedUp", (host, holdId) => apply(host, holdId, "HALF")],
    ["released", "HoldPlaced", (host, holdId) => host.send("ReleaseHold", { holdId }, carl)],
    ["expired", "HoldPlaced", (host) => host.advanceTo(host.now + holdDurationUs)],
    ["without it again", "HoldPlaced", (host, holdId) => apply(host, holdId)],
  ] as [string, string, (host: BoxOfficeHost, holdId: unknown) => unknown][])(
    "whose only use is in a hold that is %s answers the next guest with %s",
    ([, answer, end]) => {
      const host = theatre();
      host.send("CreateVoucher", voucher);
      const { holdId } = atCounter(host, [0]);
      apply(host, holdId, "HALF");
      end(host, holdId);
      expect(apply(host, atCounter(host, [5]).holdId, "HALF").message).toBe(answer);
    },
  );

  test("gets its use back when the last ticket of its sale is undone", () => {
    const host = theatre(VOIDED_SALES);
    host.send("CreateVoucher", voucher);
    const { holdId } = atCounter(host, [0, 1]);
    apply(host, holdId, "HALF");
    host.send("SellHold", { holdId }, carl);
    const next = atCounter(host, [5]).holdId;
    const answers = [2, 1].map((ticketId) => {
      host.send("VoidSale", { tickets: [{ ticketId }] }, carl);
      return apply(host, next, "HALF").message;
    });
    expect(answers).toEqual(["VoucherUsedUp", "HoldPlaced"]);
  });

  test("that was withdrawn and created again gets no use back from a hold with the old one", () => {
    const host = theatre();
    host.send("CreateVoucher", voucher);
    const { holdId } = atCounter(host, [0]);
    apply(host, holdId, "HALF");
    host.send("WithdrawVoucher", { showId: 7, code: "HALF" });
    host.send("CreateVoucher", voucher);
    host.send("ReleaseHold", { holdId }, carl);
    expect(host.send("Vouchers", { showId: 7 })[0].vouchers).toMatchObject([{ usedCount: 0 }]);
  });
});

test.for([
  // @before ticketing 8
  [7, "HoldPlaced"],
  [8, "SeatTaken"],
] as const)(
  "in version %d, a clerk who asks for a seat that another one holds gets %s",
  ([version, answer]) => {
    const host = theatre(version);
    atCounter(host, [0, 1], carl);
    expect(atCounter(host, [1], cora).message).toBe(answer);
    expect(drawing(host).slice(0, 3)).toBe("hh.");
  },
);

describe("a reservation whose card payment was requested", () => {
  function reserved(version?: number): { host: BoxOfficeHost; holdId: unknown; paymentId: unknown } {
    const host = theatre(version);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    const [{ paymentId }] = host.send("RequestPayment", { holdId }, ann);
    host.send("ReserveHold", { holdId, payBy: host.now + holdDurationUs }, carl);
    return { host, holdId, paymentId };
  }

  test("is changed by a clerk since version 8, and never by its guest", () => {
    const answersIn = (version: number): string[] => {
      const { host, holdId } = reserved(version);
      return [ann, carl].map((caller) => move(host, holdId, [0, 1, 2], caller).message);
    };
    // @before ticketing 8
    expect(answersIn(7)).toEqual(["PaymentUnderWay", "PaymentUnderWay"]);
    expect(answersIn(8)).toEqual(["PaymentUnderWay", "HoldPlaced"]);
  });

  test("stays as it is once the money is authorised", () => {
    const { host, holdId, paymentId } = reserved();
    host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Authorised, reference: "ch_1" });
    expect(move(host, holdId, [0, 1, 2], carl).message).toBe("PaymentUnderWay");
  });

  test.for([
    [[0, 1, 2], "hhh..", PaymentStatus.Refunded],
    [[3, 4], "...ss", PaymentStatus.Bought],
  ] as const)(
    "and changed to the seats %j is bought only if the price is the same",
    ([seats, row, status]) => {
      const { host, holdId, paymentId } = reserved();
      move(host, holdId, seats, carl);
      const charge = { paymentId, outcome: PaymentOutcome.Captured, reference: "ch_1" };
      expect(host.send("ReportPayment", charge)).toContainEqual(
        expect.objectContaining({ message: "PaymentSettled", status }),
      );
      expect(drawing(host).slice(0, 5)).toBe(row);
    },
  );
});

test("a seat leads to its hold or ticket and its order, and a changed reservation is in the timeline", () => {
  const host = theatre();
  const holderOf = (seat: number): Message => host.send("SeatHolder", { showId: 7, seat }, carl)[0];
  const { holdId } = atCounter(host, [0]);
  expect(holderOf(0)).toEqual({ message: "SeatHolderDetails", holdId });
  host.send("ReserveHold", { holdId, payBy: host.now + holdDurationUs }, carl);
  const changed = host.send("ExchangeHold", { holdId, seats: seatList([0, 1]) }, carl);
  expect(changed).toContainEqual(
    expect.objectContaining({ message: "OrderNoted", orderId: 1, ticketCount: 2 }),
  );
  expect(holderOf(1)).toMatchObject({ holdId, orderId: 1 });
  const guests = [{ priceType: FREE }, { priceType: FREE }];
  expect(host.send("ChoosePriceTypes", { holdId, guests }, cora)).toContainEqual(
    expect.objectContaining({ message: "OrderNoted", amount: 0, clerkPrincipalId: 21 }),
  );
  host.send("SellHold", { holdId }, carl);
  expect([1, 2, 99].map(holderOf)).toEqual([
    { message: "SeatHolderDetails", ticketId: 2, orderId: 1 },
    { message: "SeatHolderDetails" },
    { message: "UnknownSeat", value: 99 },
  ]);
});

describe("a sale of two tickets for 11.00 each in cash", () => {
  const tickets = [{ ticketId: 1 }, { ticketId: 2 }];
  function sold(): BoxOfficeHost {
    const host = theatre(VOIDED_SALES);
    host.send("SellHold", { holdId: atCounter(host, [0, 1]).holdId }, carl);
    return host;
  }

  test("is undone with its booking fees, by a clerk and not while a guest is inside", () => {
    const host = sold();
    expect(reply(host.send("VoidSale", { tickets }, { principalId: 1, roles: Role.Organiser }))).toBe(
      "Forbidden",
    );
    host.send("CheckIn", { ticketId: 2 });
    expect(reply(host.send("VoidSale", { tickets }, carl))).toBe("TicketUsed");
    host.send("CheckOut", { ticketId: 2 });
    expect(host.send("RefundQuote", { tickets, isVoided: true }, carl)[0]).toMatchObject({
      amount: 2_200,
      feeAmount: 0,
    });
    expect(host.send("VoidSale", { tickets }, carl)[0]).toMatchObject({ amount: 2_200 });
    expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject({
      paidAmount: 0,
      feeAmount: 0,
      cashAmount: 0,
    });
    expect([host.ledger.freeOf(payee, 1), drawing(host)]).toEqual([0, ".".repeat(20)]);
  });

  test.each([0, 250, 5_000])(
    "is quoted as it is then refunded, with a cancellation fee of %i",
    (keptAmount) => {
      const host = sold();
      const [quote] = host.send("RefundQuote", { tickets, keptAmount }, carl);
      const [{ amount, parts }] = host.send("ReturnTickets", { tickets, keptAmount }, carl);
      expect(quote).toMatchObject({
        amount,
        parts,
        keptAmount: 2 * Math.min(keptAmount, 1_000),
        feeAmount: 200,
      });
    },
  );

  test("is not quoted to another guest, who gets a quote for their own tickets", () => {
    const host = sold();
    buy(host, holdSeats(host, [10, 11])[0].holdId);
    expect(reply(host.send("RefundQuote", { tickets }, ann))).toBe("UnknownTicket");
    expect(host.send("RefundQuote", { tickets: [{ ticketId: 3 }] }, ann)[0]).toMatchObject({ amount: 1_000 });
  });
});
