import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { PaymentWay } from "../ticketing-messages.ts";
import { type BoxOfficeHost, customer, type Message } from "./ticketing-host.ts";
import { LedgerHost } from "./ticketing-ledger-host.ts";
import {
  buy,
  drawn,
  holdDurationUs,
  holdPlaces,
  holdSeats,
  release,
  reply,
  showTerms,
} from "./ticketing-office.ts";

const ann = customer(2);

/** Opens shows 7 and 8, with seats at 1,000 and places at 400. Series 1 has both at half price, and code SPRING a fifth off two. */
function festival(version = 9): BoxOfficeHost {
  const host = drawn(["......"], { startsAt: DAY_US }, version);
  host.send("CreateShow", { ...showTerms, showId: 8, startsAt: 2 * DAY_US });
  host.send("StoreSeries", {
    seriesId: 1,
    name: "Pass",
    discountPpm: 500_000,
    shows: [{ showId: 7 }, { showId: 8 }],
  });
  host.send("CreateVoucher", {
    showId: 7,
    code: "SPRING",
    discountPpm: 200_000,
    usesMax: 5,
    seatsMax: 2,
    isPresale: false,
  });
  return host;
}

const takePasses = (host: BoxOfficeHost, places: object = { sectionNumber: 2, seatCount: 4 }): Message[] =>
  host.send("HoldSeries", { seriesId: 1, accountId: 2, ...places }, ann);
const amounts = (host: BoxOfficeHost): number[] =>
  (host.send("Holds", { accountId: 2 })[0].holds as { amount: number }[]).map(({ amount }) => amount);
const enterCode = (host: BoxOfficeHost): string =>
  reply(host.send("UseVoucher", { showId: 7, accountId: 2, code: "spring" }, ann));

test.each([
  // @before ticketing 9
  [8, [800, 200]],
  [9, [1_400, 200]],
])("in version %i, four passes that keep one place on the second day cost %j", (version, prices) => {
  const host = festival(version);
  takePasses(host);
  host.send("ExchangeHold", { holdId: 2, seatCount: 1 }, ann);
  expect(amounts(host)).toEqual(prices);
});

test("places that return to a reduced pass cost the full price", () => {
  const host = festival();
  takePasses(host);
  for (const seatCount of [1, 4]) host.send("ExchangeHold", { holdId: 2, seatCount }, ann);
  expect(amounts(host)).toEqual([1_400, 1_400]);
});

test("a new hold takes no seat from a subscription", () => {
  const host = festival();
  takePasses(host, { seatNames: "A 1-4" });
  expect(reply(holdSeats(host, [0, 1]))).toBe("SeatTaken");
});

test.each(["released", "expired"])("a pass whose second day is %s is sold as single tickets", (way) => {
  const host = festival();
  takePasses(host);
  host.send("ExtendHold", { holdId: 1 }, ann);
  if (way === "released") release(host, 2);
  else host.advanceTo(host.now + holdDurationUs);
  expect(buy(host, 1)[0]).toMatchObject({ message: "HoldBought", amount: 1_600 });
});

test("a code discounts the first seats of the cart, and its tickets name it after a restart", () => {
  const host = festival();
  holdPlaces(host, 1);
  holdSeats(host, [0, 1]);
  expect([enterCode(host), enterCode(host)]).toEqual(["VoucherUsed", "VoucherUsed"]);
  expect(amounts(host)).toEqual([320, 1_800]);
  expect(host.send("Hold", { holdId: 2 })[0]).toMatchObject({ code: "SPRING" });
  const [{ orderId }] = buy(host, 2);
  host.restart(9);
  const tickets = host.send("Order", { orderId })[0].tickets as Message[];
  expect(tickets.map(({ voucherCode }) => voucherCode)).toEqual(["SPRING", undefined]);
});

test.each([
  ["Order", { orderId: 1 }],
  ["TransferTickets", { toAccountId: 3 }],
  ["ExchangeTickets", { showId: 8, sectionNumber: 2 }],
])("a code whose seats are bought is refused, also after %s", (request, fields) => {
  const host = festival();
  enterCode(host);
  buy(host, holdPlaces(host, 2)[0].holdId);
  const tickets = request === "Order" ? {} : { tickets: [{ ticketId: 1 }, { ticketId: 2 }] };
  expect(reply(host.send(request, { ...fields, ...tickets }, ann))).toMatch(/OrderDetails|^Tickets/);
  host.restart(9);
  expect(enterCode(host)).toBe("VoucherSpent");
  expect(holdPlaces(host, 1)[0]).toMatchObject({ amount: 400 });
});

test("a transfer that was offered before a withdrawal is rejected", () => {
  const host = festival();
  buy(host, holdPlaces(host, 1)[0].holdId);
  host.send("WithdrawTransfers", { tickets: [{ ticketId: 1 }] }, ann);
  host.restart(9);
  const transfer = (revision: number): string =>
    reply(host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 1, revision }] }, ann));
  expect([transfer(0), transfer(1)]).toEqual(["TransferEnded", "TicketsMoved"]);
});

test("once a show has begun, only the box office's own holds can be reserved", () => {
  const host = festival();
  host.advanceTo(DAY_US);
  const reserve = ([{ holdId }]: Message[]): string =>
    reply(host.send("ReserveHold", { holdId, payBy: 2 * DAY_US }));
  expect(reserve(holdPlaces(host, 1))).toBe("ShowBegun");
  expect(reserve(host.send("HoldPlaces", { showId: 7, accountId: 1, sectionNumber: 2, seatCount: 1 }))).toBe(
    "HoldExtended",
  );
});

test.each([
  ["ExchangeHold", 1_050, { seatCount: 1 }, 1, 0],
  ["ExchangeHold", 1_200, { seatCount: 1 }, 1, 150],
  ["WaiveFee", 2_000, { isWaived: true }, 2, 0],
  ["ExchangeHold", 1_000, { seatCount: 1 }, 0, 0],
])(
  "%s after a deposit of %i issues the tickets if it is enough",
  (command, amount, change, ticketCount, owedAmount) => {
    const venue = new LedgerHost(9);
    const sale = venue.reserve(false);
    venue.send("PayOrder", { orderId: sale.orderId, way: PaymentWay.Cash, amount });
    venue.send(command, { holdId: sale.holdId, ...change });
    expect(venue.order(sale).tickets).toHaveLength(ticketCount);
    expect(venue.order(sale).owedAmount).toBe(owedAmount);
  },
);

test("an organiser rebuilds her own hall, but cannot take the name of the venue's", () => {
  const host = festival();
  const build = (chartId: number, name: string): string =>
    reply(
      host.send(
        "BuildChart",
        { chartId, name, plan: "Stalls\nA: 1-4" },
        { principalId: 2, roles: Role.Organiser },
      ),
    );
  expect([build(2, "Hall"), build(2, "Studio"), build(3, "Studio")]).toEqual([
    "HallNameTaken",
    "ChartChanged",
    "ChartChanged",
  ]);
  expect(host.send("Halls", {}, { principalId: 2, roles: Role.Organiser })[0]).toMatchObject({
    halls: [{ name: "Hall", mayEdit: false }, { mayEdit: true }, { mayEdit: true }],
  });
});
