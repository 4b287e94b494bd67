import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { SeatUse } from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, customer, type Message, payee } from "./ticketing-host.ts";
import { buy, drawn, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const opened = (changes: object = {}): BoxOfficeHost => drawn(["......", "......"], changes, 3);
const create = (host: BoxOfficeHost, changes: object): Message =>
  host.send("CreateVoucher", {
    showId: 7,
    code: "FRIENDS",
    usesMax: 2,
    seatsMax: 200,
    isPresale: false,
    ...changes,
  })[0]!;
const use = (host: BoxOfficeHost, by: number): string =>
  reply(host.send("UseVoucher", { showId: 7, accountId: by, code: " friends " }, customer(by)));

test("a withdrawn code opens no presale any more, and leaves what was held with it", () => {
  const host = opened({ onSaleAt: 3_600_000_000 });
  create(host, { isPresale: true });
  expect(use(host, 2)).toBe("VoucherUsed");
  const [{ holdId }] = holdSeats(host, [0, 1]);
  expect(reply(host.send("WithdrawVoucher", { showId: 7, code: "friends" }))).toBe("VoucherStored");
  expect([use(host, 3), reply(holdSeats(host, [2, 3]))]).toEqual(["UnknownVoucher", "NotOnSale"]);
  expect(reply(buy(host, holdId))).toBe("HoldBought");
});

test("a code that was withdrawn can be made again, for new customers only", () => {
  const host = opened({ onSaleAt: 3_600_000_000 });
  create(host, { isPresale: true });
  use(host, 2);
  host.send("WithdrawVoucher", { showId: 7, code: "FRIENDS" });
  expect(create(host, { isPresale: true }).message).toBe("VoucherStored");
  expect(create(host, { isPresale: true }).message).toBe("VoucherExists");
  expect(reply(holdSeats(host, [0, 1]))).toBe("NotOnSale");
  expect([use(host, 2), reply(holdSeats(host, [0, 1]))]).toEqual(["VoucherUsed", "HoldPlaced"]);
});

test("organisers see how often each code was used, and limit it; clerks do neither", () => {
  const host = opened();
  create(host, { discountPpm: 500_000 });
  create(host, { code: "PRESS", allocation: 1 });
  use(host, 2);
  expect(reply(host.send("LimitVoucher", { showId: 7, code: "FRIENDS", usesMax: 1 }))).toBe("VoucherStored");
  expect(use(host, 3)).toBe("VoucherUsedUp");
  expect(host.send("Vouchers", { showId: 7 })[0]).toMatchObject({
    isLast: true,
    vouchers: [
      { code: "FRIENDS", usesMax: 1, usedCount: 1, discountPpm: 500_000, isWithdrawn: false },
      { code: "PRESS", usedCount: 0, allocation: 1 },
    ],
  });
  const named = { showId: 7, code: "FRIENDS" };
  const requests = ["WithdrawVoucher", "LimitVoucher", "Vouchers"];
  expect(requests.map((name) => reply(host.send(name, named, clerk)))).toEqual(
    requests.map(() => "Forbidden"),
  );
});

test("a code for seats of the press makes these seats free, and no others", () => {
  const host = opened();
  host.send("AssignSeats", { showId: 7, seatUse: SeatUse.House, allocation: 1, seatNames: "A 1, A 2" });
  create(host, { allocation: 1, discountPpm: 1_000_000 });
  use(host, 2);
  expect(holdSeats(host, [2, 3])[0]).toMatchObject({ amount: 2_000 });
  const [mixed] = holdSeats(host, [1, 0, 6, 7]);
  expect(mixed).toMatchObject({
    amount: 2_000,
    seats: [{ price: 0 }, { price: 0 }, { price: 1_000 }, { price: 1_000 }],
  });
  const changed = host.send(
    "ExchangeHold",
    { holdId: mixed!.holdId, seats: [{ seat: 0 }, { seat: 6 }] },
    customer(2),
  );
  expect(changed[0]).toMatchObject({ amount: 1_000 });
  expect(
    host.send("HoldPlaces", { showId: 7, accountId: 2, sectionNumber: 2, seatCount: 1 }, customer(2))[0],
  ).toMatchObject({ amount: 400 });
});

test("a code for one seat of an allocation makes one of them cheaper, whatever else the customer holds", () => {
  const host = opened();
  host.send("AssignSeats", { showId: 7, seatUse: SeatUse.House, allocation: 1, seatNames: "A 1, A 2" });
  create(host, { allocation: 1, discountPpm: 1_000_000, seatsMax: 1 });
  use(host, 2);
  holdSeats(host, [6, 7]);
  expect([holdSeats(host, [0])[0]!.amount, holdSeats(host, [1])[0]!.amount]).toEqual([0, 1_000]);
});

test("a free seat of the press is exchanged at the full price for a seat of the public", () => {
  const host = opened();
  host.send("AssignSeats", { showId: 7, seatUse: SeatUse.House, allocation: 1, seatNames: "A 1, A 2" });
  host.send("CreateShow", { ...showTerms, showId: 8 });
  create(host, { allocation: 1, discountPpm: 1_000_000 });
  use(host, 2);
  buy(host, holdSeats(host, [0, 1])[0]!.holdId);
  const exchange = (showId: number, ticketId: number): Message =>
    host.send("ExchangeTickets", { showId, tickets: [{ ticketId }], seats: [{ seat: 11 }] }, customer(2))[0]!;
  expect([exchange(7, 1), exchange(8, 2)]).toMatchObject([{ paidAmount: 1_000 }, { paidAmount: 1_000 }]);
});

describe("a code for one customer", () => {
  function entered(): BoxOfficeHost {
    const host = drawn(["......", "......"], {}, 4);
    create(host, { usesMax: 1, discountPpm: 500_000 });
    expect([use(host, 2), use(host, 3)]).toEqual(["VoucherUsed", "VoucherUsedUp"]);
    return host;
  }
  const bought = (host: BoxOfficeHost): Message[] => buy(host, holdSeats(host, [0])[0].holdId);
  const wait = (host: BoxOfficeHost): void => void (host.now += 2 * showTerms.holdDurationUs);
  const tickets = [{ ticketId: 1 }];

  test.each<[string, string, (host: BoxOfficeHost) => unknown]>([
    ["holds seats", "VoucherUsedUp", (host) => holdSeats(host, [0])],
    ["has bought", "VoucherUsedUp", (host) => [bought(host), wait(host)]],
    [
      "has given the ticket away",
      "VoucherUsedUp",
      (host) => [bought(host), host.send("TransferTickets", { toAccountId: payee, tickets }, customer(2))],
    ],
    [
      "has released the seats",
      "VoucherUsed",
      (host) => host.send("ReleaseHold", { holdId: holdSeats(host, [0])[0].holdId }, customer(2)),
    ],
    ["has let the hold expire", "VoucherUsed", (host) => [holdSeats(host, [0]), wait(host)]],
    ["has chosen no seats for a long time", "VoucherUsed", wait],
    [
      "has returned the ticket",
      "VoucherUsed",
      (host) => [bought(host), host.send("ReturnTickets", { tickets })],
    ],
    [
      "has entered another code",
      "VoucherUsed",
      (host) => [
        create(host, { code: "OTHER" }),
        host.send("UseVoucher", { showId: 7, accountId: 2, code: "OTHER" }, customer(2)),
      ],
    ],
  ])("when the first customer %s, the second gets %s", (_, answer, act) => {
    const host = entered();
    act(host);
    expect(use(host, 3)).toBe(answer);
    expect(use(host, 2)).toBe(answer === "VoucherUsed" ? "VoucherUsedUp" : "VoucherUsed");
  });
});
