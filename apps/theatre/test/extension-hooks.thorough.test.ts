import { Target } from "@lockstep/domain/bank/journal-fields";
import { BLANK_ENTRY } from "@lockstep/domain/bank/journal-state";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ascii, defineExtension, u53 } from "@lockstep/host/extension";
import { describe, expect, test } from "vitest";
import { theatre } from "../feature.ts";
import {
  addParking,
  ann,
  ben,
  cat,
  FLOOR,
  inTheatre,
  named,
  operator,
  PARKING,
  type Scenario,
  seatsOf,
  ticketsOf,
} from "./extended-office.ts";
import { hooksOf } from "./hooked-commands.ts";
import {
  HoldStatus,
  PaymentOutcome,
  PaymentStatus,
  PaymentWay,
  Together,
} from "@lockstep/domain/ticketing/ticketing-messages";

/** Publishes each call of a hook. When the test has armed it, one hook rejects or throws after that. */
const probe = defineExtension(theatre, {
  ...named("probe"),
  state: { calls: u53("calls"), armed: ascii(30, "hook and fault") },
  commands: {
    Arm: {
      fields: { armed: ascii(30, "hook and fault") },
      handle: ({ armed }, { state }) => void (state.armed = armed),
    },
  },
  events: {
    Called: { fields: { call: ascii(40, "hook and reason") } },
    Reported: { fields: { hold: ascii(40, "id and status") } },
  },
  rejections: { NotForYou: "not for you" },
  ...(Object.fromEntries(
    theatre.extensible!.hooks.map((hook) => [
      hook,
      // oxlint-disable-next-line typescript/no-explicit-any -- One function for all hooks.
      ({ reason = "checkout" }: { reason?: string }, { state, publish, reject }: any): unknown => {
        state.calls++;
        publish("Called", { call: `${hook} ${reason}` });
        if (state.armed === `${hook} throws`) throw new Error("broken");
        return state.armed === `${hook} rejects` ? reject("NotForYou", 5) : undefined;
      },
    ]),
  ) as object),
  afterHold({ holdId, status }, { state, publish }) {
    publish("Reported", { hold: `${holdId} ${status}` });
    if (state.armed === "afterHold throws") throw new Error("broken");
  },
});

type Request = readonly [caller: typeof operator, command: string, fields: object];
type Outcome = ReturnType<Scenario["when"]>;

const callsIn = ({ events }: Outcome): string[] => [
  ...new Set(
    events.flatMap((event) =>
      event.template === "Called" ? [(event as unknown as { call: string }).call] : [],
    ),
  ),
];
const statusNames = new Map<number, string>([
  [HoldStatus.Pending, "pending"],
  [HoldStatus.Posted, "bought"],
  [HoldStatus.Voided, "released"],
  [HoldStatus.TimedOut, "expired"],
]);
const holding = (reason: string): string[] => [`ticketPrice ${reason}`, `beforeHold ${reason}`];
const of = { showId: 7, accountId: 2 };

function held({ given }: Scenario, guest = ann): void {
  given(guest, "HoldSeats", { showId: 7, accountId: guest.principalId, seats: seatsOf(0, 1) });
}
function bought(scenario: Scenario): void {
  held(scenario);
  scenario.given(ann, "BuyHold", { holdId: 1 });
}
/** Cat has no money on her account, and has bought tickets 1 and 2 at the window. */
function boughtByCat(scenario: Scenario): void {
  held(scenario, cat);
  scenario.given(operator, "SellHold", { holdId: 1 });
}
function offered(scenario: Scenario): void {
  bought(scenario);
  scenario.given(ann, "OfferTicket", { ticketId: 1, price: 900 });
}
function paying(scenario: Scenario): void {
  held(scenario);
  scenario.given(ann, "RequestPayment", { holdId: 1 });
}
const transfer = {
  transferId: 1,
  contentId: 1,
  assetId: 1,
  amount: 2_200,
  bookedOn: "",
  payer: "",
  purpose: "",
};
const ofInvoice = { target: Target.Payment, targetId: 1 };
const entry = {
  ...BLANK_ENTRY,
  uploadId: 1,
  revision: 0,
  entryId: 1,
  isHeld: false,
  assetId: 1,
  day: "2026-01-01",
  amount: 2_200,
  named: [ofInvoice],
};
/** An unpaid invoice, and transfer 2 that names none. */
const invoiced =
  (isLate: boolean) =>
  (scenario: Scenario): void => {
    held(scenario);
    scenario.given(operator, "WriteInvoice", {
      holdId: 1,
      payBy: scenario.now + 600_000_000,
      recipient: "School",
    });
    scenario.given(operator, "RecordTransfer", { ...transfer, transferId: 2, contentId: 2, invoices: [] });
    if (isLate) scenario.after("1h");
  };
function withVoucher({ given }: Scenario): void {
  given(operator, "CreateVoucher", {
    showId: 7,
    code: "A",
    usesMax: 1,
    seatsMax: 2,
    isPresale: false,
    discountPpm: 100_000,
  });
  given(ann, "UseVoucher", { ...of, code: "A" });
}
const withSeries = ({ given }: Scenario): unknown =>
  given(operator, "StoreSeries", { seriesId: 1, name: "All", shows: [{ showId: 7 }, { showId: 8 }] });
const standing = ({ given }: Scenario): unknown =>
  given(ann, "HoldPlaces", { ...of, sectionNumber: FLOOR, seatCount: 2 });
const withProduct = (scenario: Scenario): void => addParking(scenario, 7);
const parking = (ticketCount: number): object => ({
  lines: [{ productNumber: PARKING, ticketCount, addOns: [] }],
});
const nothing = (): void => undefined;
const captured: Request = [
  operator,
  "ReportPayment",
  { paymentId: 1, outcome: PaymentOutcome.Captured, reference: "r" },
];
const dearer = { showId: 7, tickets: ticketsOf(1, 2), seats: seatsOf(20, 21) };
const prepaying = ["prepaidAccount checkout"];
const reservation = { holdId: 1, payBy: 0 };
const invoice = { ...reservation, recipient: "School" };
function heldUntilLater(scenario: Scenario): void {
  held(scenario);
  reservation.payBy = invoice.payBy = scenario.now + 600_000_000;
}
const refunding = ["beforeRefund return", "afterRefund return"];

const ways: readonly (readonly [
  way: string,
  prepare: (scenario: Scenario) => unknown,
  request: Request,
  calls: string[],
])[] = [
  ["chosen seats", nothing, [ann, "HoldSeats", { ...of, seats: seatsOf(0, 1) }], holding("hold")],
  ["seats with a voucher", withVoucher, [ann, "HoldSeats", { ...of, seats: seatsOf(0, 1) }], holding("hold")],
  [
    "seats at the window",
    nothing,
    [operator, "HoldSeats", { showId: 7, accountId: 1, seats: seatsOf(0) }],
    holding("hold"),
  ],
  [
    "seats out of an own hold",
    held,
    [ann, "HoldSeats", { ...of, seats: seatsOf(1, 2) }],
    [...holding("change"), ...holding("hold")],
  ],
  [
    "the best seats",
    nothing,
    [ann, "HoldBestAvailable", { ...of, seatCount: 2, attributesAllowed: 0, together: Together.Row }],
    holding("hold"),
  ],
  [
    "standing places",
    nothing,
    [ann, "HoldPlaces", { ...of, sectionNumber: FLOOR, seatCount: 2 }],
    holding("hold"),
  ],
  [
    "a subscription",
    withSeries,
    [ann, "HoldSeries", { seriesId: 1, accountId: 2, seatCount: 2 }],
    holding("subscription"),
  ],
  [
    "a pass",
    withSeries,
    [ann, "HoldSeries", { seriesId: 1, accountId: 2, sectionNumber: FLOOR, seatCount: 1 }],
    holding("subscription"),
  ],
  ["products", withProduct, [ann, "HoldProducts", { ...of, ...parking(1) }], holding("hold")],
  [
    "more products",
    (scenario) => [withProduct(scenario), scenario.given(ann, "HoldProducts", { ...of, ...parking(1) })],
    [ann, "ChangeProducts", { holdId: 1, ...parking(2) }],
    holding("change"),
  ],
  ["more seats", held, [ann, "ExchangeHold", { holdId: 1, seats: seatsOf(0, 1, 2) }], holding("change")],
  ["fewer seats", held, [ann, "ExchangeHold", { holdId: 1, seatCount: 1 }], holding("change")],
  ["more places", standing, [ann, "ExchangeHold", { holdId: 1, seatCount: 3 }], holding("change")],
  [
    "price types",
    held,
    [ann, "ChoosePriceTypes", { holdId: 1, guests: [{ priceType: 2 }] }],
    holding("change"),
  ],
  ["answers", held, [ann, "SetCustomFields", { holdId: 1 }], holding("change")],
  ["a waived fee", held, [operator, "WaiveFee", { holdId: 1, isWaived: true }], holding("change")],
  ["a voucher at the counter", held, [operator, "ApplyVoucher", { holdId: 1 }], holding("change")],
  ["a purchase", held, [ann, "BuyHold", { holdId: 1 }], ["afterSale purchase"]],
  [
    "a purchase of several holds",
    held,
    [ann, "BuyHolds", { holds: [{ holdId: 1 }] }],
    ["afterSale purchase"],
  ],
  ["a sale at the window", held, [operator, "SellHold", { holdId: 1 }], [...prepaying, "afterSale purchase"]],
  ["a request to pay", held, [ann, "RequestPayment", { holdId: 1 }], prepaying],
  ["a reservation", heldUntilLater, [operator, "ReserveHold", reservation], prepaying],
  ["an invoice", heldUntilLater, [operator, "WriteInvoice", invoice], prepaying],
  [
    "a payment that a clerk records",
    paying,
    [operator, "PayOrder", { orderId: 1, way: PaymentWay.Cash, amount: 2_200 }],
    ["afterSale purchase"],
  ],
  ["a payment by card", paying, captured, ["afterSale purchase"]],
  [
    "a late payment",
    (scenario) => [paying(scenario), scenario.after("1h")],
    captured,
    ["beforeHold latePayment", "afterSale purchase"],
  ],
  ...[false, true].flatMap((isLate) => {
    const calls = [...(isLate ? ["beforeHold latePayment"] : []), "afterSale purchase"];
    const name = isLate ? "a late transfer" : "a transfer";
    return [
      [
        name,
        invoiced(isLate),
        [operator, "RecordTransfer", { ...transfer, invoices: [{ paymentId: 1 }] }],
        calls,
      ],
      [
        `${name} that a clerk assigns`,
        invoiced(isLate),
        [operator, "AssignTransfer", { transferId: 2, paymentId: 1, amount: 2_200 }],
        calls,
      ],
      [`${name} in a statement`, invoiced(isLate), [operator, "RecordBankEntry", entry], calls],
      [
        `${name} that a clerk books`,
        invoiced(isLate),
        [operator, "AssignBankEntry", { entryId: 2, ...ofInvoice, amount: 2_200 }],
        calls,
      ],
      [
        `${name} that is no duplicate`,
        (scenario: Scenario) => {
          invoiced(isLate)(scenario);
          scenario.given(operator, "RecordBankEntry", { ...entry, isHeld: true });
        },
        [operator, "DecideBankDuplicate", { entryId: 1, isDuplicate: false }],
        calls,
      ],
      [
        `${name} whose recall is undone`,
        (scenario: Scenario) => {
          invoiced(false)(scenario);
          const half = { transferId: 2, paymentId: 1, amount: 1_100 };
          scenario.given(operator, "AssignTransfer", half);
          scenario.given(operator, "RecordBankEntry", { ...entry, amount: -1_100, isReturn: true });
          scenario.given(operator, "AssignBankEntry", { entryId: 2, ...ofInvoice, amount: 1_100 });
          if (isLate) scenario.after("1h");
        },
        [operator, "UndoBankEntry", { entryId: 1 }],
        calls,
      ],
    ] as (typeof ways)[number][];
  }),
  ["an exchange", bought, [ann, "ExchangeTickets", dearer], [...holding("exchange"), "afterSale exchange"]],
  ["an exchange by card", boughtByCat, [cat, "ExchangeTickets", dearer], holding("exchange")],
  [
    "the payment of an exchange",
    (scenario) => [boughtByCat(scenario), scenario.given(cat, "ExchangeTickets", dearer)],
    captured,
    ["afterSale exchange"],
  ],
  [
    "a resale",
    offered,
    [ben, "BuyOffer", { ticketId: 1, accountId: 3, price: 900 }],
    ["beforeHold resale", "afterSale resale"],
  ],
  [
    "a resale by card",
    offered,
    [cat, "BuyOffer", { ticketId: 1, accountId: 4, price: 900 }],
    ["beforeHold resale"],
  ],
  ["a refund", bought, [operator, "RefundTickets", { ticketId: 1, ticketCount: 2 }], refunding],
  ["a return", bought, [operator, "ReturnTickets", { tickets: ticketsOf(2), keptAmount: 100 }], refunding],
  ["an undone sale", bought, [operator, "VoidSale", { tickets: ticketsOf(2) }], refunding],
  [
    "a cancelled show",
    bought,
    [operator, "CancelShow", { showId: 7 }],
    ["beforeShowCancellation checkout", "afterRefund cancelledShow"],
  ],
  [
    "cash for a cancelled show",
    (scenario) => [boughtByCat(scenario), scenario.given(operator, "CancelShow", { showId: 7 })],
    [operator, "ReturnTickets", { tickets: ticketsOf(1) }],
    ["afterRefund cancelledShow"],
  ],
];

test("every command and timer is classified by its hooks, and each of these is shown below", () => {
  const { commands, timers } = ticketingContract;
  expect([...hooksOf.keys()].toSorted()).toEqual(Object.keys({ ...commands, ...timers }).toSorted());
  for (const command of Object.keys(commands)) {
    const shown = ways.flatMap(([, , [, name], calls]) =>
      name === command ? calls.map((call) => call.split(" ")[0]) : [],
    );
    expect([command, new Set(shown)]).toEqual([command, new Set(hooksOf.get(command))]);
  }
});

test.each([
  ["", holding("change")],
  ["beforeHold rejects", []],
])("a voucher shows extensions the holds that it discounts, with the probe armed as '%s'", (armed, calls) =>
  inTheatre([probe], (scenario) => {
    held(scenario);
    const voucher = { showId: 7, code: "HALF" };
    scenario.given(operator, "CreateVoucher", {
      ...voucher,
      discountPpm: 500_000,
      usesMax: 1,
      seatsMax: 2,
      isPresale: false,
    });
    scenario.given(operator, "Arm", { armed });
    expect(callsIn(scenario.when(ann, "UseVoucher", { ...voucher, accountId: 2 }))).toEqual(calls);
    scenario.ask(ann, "Hold", { holdId: 1 }).expect("HoldDetails", { amount: armed === "" ? 1_100 : 2_200 });
  }),
);

describe.each(ways)("%s", (_way, prepare, request, calls) => {
  const play = (armed: string, body: (scenario: Scenario) => void): void =>
    inTheatre(
      [probe],
      (scenario) => {
        prepare(scenario);
        scenario.given(operator, "Arm", { armed });
        body(scenario);
      },
      { survivesExceptions: true, variants: "none" },
    );

  test("calls its hooks", () => play("", ({ when }) => expect(callsIn(when(...request))).toEqual(calls)));

  test("reports each change of a hold to afterHold, and stands if that throws", () => {
    play("", ({ when }) => {
      const events = when(...request).events as unknown as Record<string, string>[];
      const ofKind = (name: string): typeof events => events.filter(({ template }) => template === name);
      expect(ofKind("Reported").map(({ hold }) => hold)).toEqual(
        ofKind("HoldChanged").map(({ holdId, status }) => `${holdId} ${statusNames.get(Number(status))}`),
      );
    });
    play("afterHold throws", ({ when }) => expect(callsIn(when(...request))).toEqual(calls));
  });

  const hooks = [...new Set(calls.map((call) => call.split(" ")[0]!))];
  const hasMoney = request === captured || /Transfer$|Bank/.test(request[1]); // A rejection then causes a refund.
  const asked = hasMoney ? [] : hooks.filter((hook) => !hook.startsWith("after"));
  test.each(asked)("changes nothing if %s rejects or throws", (hook) => {
    for (const [fault, rejection] of [
      ["rejects", "NotForYou"],
      ["throws", "ProbeFailed"],
    ] as const) {
      play(`${hook} ${fault}`, (scenario) => {
        const before = scenario.state;
        scenario
          .when(...request)
          .expectRejection(rejection)
          .expectEvents();
        expect(scenario.state).toBe(before);
      });
    }
  });

  test.each(hooks.filter((hook) => hook.startsWith("after")))("stands if %s throws", (hook) =>
    play(`${hook} throws`, ({ when }) => {
      const outcome = when(...request);
      expect(outcome.reply!.template).not.toBe("Rejected");
      expect(callsIn(outcome)).toEqual(calls.filter((call) => !call.startsWith(hook)));
    }),
  );
});

test("a late payment that an extension rejects is refunded", () =>
  inTheatre([probe], (scenario) => {
    paying(scenario);
    scenario.after("1h");
    scenario.given(operator, "Arm", { armed: "beforeHold rejects" });
    scenario
      .when(...captured)
      .expect("PaymentSettled", { status: PaymentStatus.Refunded })
      .expect("RefundDue", { amount: 2_200 });
  }));

test("a waiting party that an extension rejects keeps its place, and the next one gets the seats", () => {
  const notBen = defineExtension(theatre, {
    ...named("not-ben"),
    rejections: { NotBen: "not Ben" },
    ticketPrice: ({ reason }) => (reason === "waitingList" ? 100 : undefined),
    beforeHold: ({ accountId }, { reject }) => (accountId === 3 ? reject("NotBen") : undefined),
  });
  inTheatre([notBen], ({ given, when, ask }) => {
    given(ann, "HoldSeats", { ...of, seats: seatsOf(20, 21, 22, 23) });
    given(ben, "JoinWaitingList", { showId: 7, accountId: 3, seatCount: 4, category: 3 });
    given(cat, "JoinWaitingList", { showId: 7, accountId: 4, seatCount: 4, category: 3 });
    when(ann, "ReleaseHold", { holdId: 1 })
      .expect("HoldReleased")
      .expect("SeatsOffered", { accountId: 4, holdId: 2 });
    ask(cat, "Hold", { holdId: 2 }).expect("HoldDetails", { amount: 440 });
    ask(ben, "WaitingList", { showId: 7, accountId: 3 }).expect("WaitingListPlace", { place: 1 });
  });
});

test("the hold of an exchange that waits for its payment cannot be bought", () =>
  inTheatre([probe], (scenario) => {
    boughtByCat(scenario);
    scenario.given(cat, "ExchangeTickets", dearer);
    scenario.when(operator, "SellHold", { holdId: 2 }).expectRejection("PaymentUnderWay", 1);
  }));
