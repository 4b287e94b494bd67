import { describe, expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { PaymentOutcome, PaymentStatus, SalePhase, SaleSwitch, Together } from "../ticketing-messages.ts";
import { REJECTED_SHOW_CHANGES, STRICT_LIMITS } from "../ticketing-versions.ts";
import { type BoxOfficeHost, type Caller, customer, type Message, operator } from "./ticketing-host.ts";
import { drawn, holdDurationUs, showTerms } from "./ticketing-office.ts";

const [ann, ben] = [2, 3];
const [showId, cheaperShowId] = [7, 8];
const limit = 2;
const PASS = 9;
const hourUs = 3_600_000_000;
const forAnn = { showId, accountId: ann };

/** A theatre in which Ann wants tickets of a show with a limit of two. */
class Theatre {
  readonly host: BoxOfficeHost;

  constructor(version: number = ticketingContract.version) {
    this.host = drawn(["........"], { accountSeatsMax: limit }, version);
    const prices = [1, 2].map((category) => ({ category, price: 100 }));
    this.must("CreateShow", { ...showTerms, showId: cheaperShowId, prices });
    this.must("StoreSeries", { seriesId: 1, name: "Season", discountPpm: 0, shows: [{ showId }] });
  }

  send(command: string, fields: object, caller: Caller = customer(ann)): Message {
    return this.host.send(command, fields, caller)[0];
  }

  must(command: string, fields: object, caller: Caller = operator): Message {
    const reply = this.send(command, fields, caller);
    expect(reply.message).toBe(ticketingContract.commands[command].reply);
    return reply;
  }

  hold(accountId: number, changes: object = {}, caller: Caller = customer(accountId)): unknown {
    return this.must("HoldPlaces", { showId, accountId, sectionNumber: 2, seatCount: 1, ...changes }, caller)
      .holdId;
  }

  /** Adds a product that takes from a quota of its own. @returns a request's lines for some of it */
  lines(ticketCount: number, productShowId: number = showId): object[] {
    if (!this.host.ticketing.office.shows.get(productShowId)!.products.has(PASS)) {
      const { sectionNumber } = this.must("SetQuota", { showId: productShowId, capacity: 9, name: "Day" });
      const lists = { quotas: [{ sectionNumber }], options: [], needs: [], questions: [] };
      const flags = { isStaffOnly: false, isRequired: false, isWithdrawn: false };
      this.must("SetProduct", {
        showId: productShowId,
        price: 100,
        name: "Pass",
        description: "",
        ...lists,
        ...flags,
      });
    }
    return [{ productNumber: PASS, ticketCount, addOns: [] }];
  }

  /** Sells for cash, so that the account needs no money. @returns the first ticket */
  sell(...hold: Parameters<Theatre["hold"]>): unknown {
    return this.must("SellHold", { holdId: this.hold(...hold) }).firstTicketId;
  }

  /** @returns the request with which Ann buys Ben's ticket */
  offer(ticketId: unknown = this.sell(ben)): object {
    this.must("OfferTicket", { ticketId, price: 300 }, customer(ben));
    return { ticketId, accountId: ann, price: 300 };
  }

  /** @returns the request with which Ann moves a ticket from the cheaper show */
  exchange(): object {
    return {
      showId,
      tickets: [{ ticketId: this.sell(ann, { showId: cheaperShowId }) }],
      seats: [{ seat: 0 }],
    };
  }

  /** Empties Ann's account, so that she pays by card. */
  withoutMoney(): this {
    const { ledger } = this.host;
    ledger.transfer(ann, EXTERNAL_ACCOUNT, 1, ledger.freeOf(ann, 1));
    return this;
  }

  /** Gives Ann as many tickets as her limit leaves, less `spare`. */
  fillLimit(spare = 0): void {
    const seatCount = this.host.ticketing.office.shows.get(showId)!.seatsLeftFor(ann) - spare;
    if (seatCount > 0) this.sell(ann, { seatCount });
  }

  enter(phase: Phase): void {
    if (phase === "Announced") this.must("ChangeShow", { showId, onSaleAt: this.host.now + hourUs });
    if (phase === "Paused") this.must("ChangeSale", { showId, sale: SaleSwitch.Pause });
    if (phase === "Closed") this.must("ChangeSale", { showId, sale: SaleSwitch.Close });
    if (phase === "Cancelled") this.must("CancelShow", { showId });
    expect(this.host.ticketing.office.shows.get(showId)!.phase).toBe(SalePhase[phase]);
  }

  expireHolds(): void {
    this.host.advanceTo(this.host.now + holdDurationUs);
  }

  capture({ paymentId }: Message): unknown {
    return this.must("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "charge" })
      .status;
  }

  /** Counts Ann's tickets and held places, without the counter that the limit uses. */
  get annsCount(): number {
    const { tickets, holds } = this.host.ticketing.office;
    const owned = [...tickets.of("accountId", ann)].filter((each) => each.showId === showId && each.isValid);
    return holds.listPending("accountId", ann).reduce((sum, hold) => sum + hold.seatCount, owned.length);
  }
}

type Phase = keyof typeof SalePhase;

const phaseRejections: Readonly<Record<Phase, string | undefined>> = {
  Announced: "NotOnSale",
  OnSale: undefined,
  Paused: "SalePaused",
  Closed: "SaleClosed",
  Cancelled: "ShowCancelled",
};
const phases = Object.keys(phaseRejections) as Phase[];

/** A way in which Ann gets one more place. */
interface Way {
  readonly name: string;
  readonly command: string;
  /** Runs while the show is on sale. @returns the command's fields */
  readonly prepare: (theatre: Theatre) => object;
  /** Phases beside `OnSale` in which it works. */
  readonly alsoIn?: readonly Phase[];
  /** True if Ben sends the command, so that Ann needs no proof. */
  readonly isGift?: boolean;
}

const firstSeat = { ...forAnn, seats: [{ seat: 0 }] };
const ways: readonly Way[] = [
  { name: "a chosen seat", command: "HoldSeats", prepare: () => firstSeat },
  {
    name: "the best seat",
    command: "HoldBestAvailable",
    prepare: () => ({ ...forAnn, seatCount: 1, attributesAllowed: 0, together: Together.Row }),
  },
  {
    name: "general admission",
    command: "HoldPlaces",
    prepare: () => ({ ...forAnn, sectionNumber: 2, seatCount: 1 }),
  },
  {
    name: "a subscription",
    command: "HoldSeries",
    prepare: () => ({ seriesId: 1, accountId: ann, seatCount: 1 }),
  },
  { name: "the waiting list", command: "JoinWaitingList", prepare: () => ({ ...forAnn, seatCount: 1 }) },
  {
    name: "one more seat in a hold",
    command: "ExchangeHold",
    prepare: (theatre) => ({ holdId: theatre.send("HoldSeats", firstSeat).holdId, seatNames: "A 1-2" }),
  },
  {
    name: "one more place in a hold",
    command: "ExchangeHold",
    prepare: (theatre) => ({ holdId: theatre.hold(ann), seatCount: 2 }),
  },
  {
    name: "a product",
    command: "HoldProducts",
    prepare: (theatre) => ({ ...forAnn, lines: theatre.lines(1) }),
  },
  {
    name: "one more product in a hold",
    command: "ChangeProducts",
    prepare: (theatre) => ({
      holdId: theatre.send("HoldProducts", { ...forAnn, lines: theatre.lines(1) }).holdId,
      lines: theatre.lines(2),
    }),
  },
  {
    name: "the waiting list for a product",
    command: "JoinWaitingList",
    prepare(theatre) {
      theatre.lines(1);
      return { ...forAnn, seatCount: 1, productNumber: PASS };
    },
  },
  {
    name: "a product's other date",
    command: "ExchangeTickets",
    prepare(theatre) {
      theatre.lines(1);
      const { holdId } = theatre.send("HoldProducts", {
        showId: cheaperShowId,
        accountId: ann,
        lines: theatre.lines(1, cheaperShowId),
      });
      return { showId, tickets: [{ ticketId: theatre.must("SellHold", { holdId }).firstTicketId }] };
    },
  },
  { name: "an exchange", command: "ExchangeTickets", prepare: (theatre) => theatre.exchange() },
  {
    name: "an exchange by card",
    command: "ExchangeTickets",
    prepare: (theatre) => theatre.withoutMoney().exchange(),
  },
  { name: "a resale", command: "BuyOffer", prepare: (theatre) => theatre.offer(), alsoIn: ["Closed"] },
  {
    name: "a resale by card",
    command: "BuyOffer",
    prepare: (theatre) => theatre.withoutMoney().offer(),
    alsoIn: ["Closed"],
  },
  {
    name: "a gift",
    command: "TransferTickets",
    prepare: (theatre) => ({ toAccountId: ann, tickets: [{ ticketId: theatre.sell(ben) }] }),
    alsoIn: phases.filter((phase) => phase !== "Cancelled"),
    isGift: true,
  },
];

/** A cancellation ends the show's holds, and takes it out of its series. */
const afterCancellation: Readonly<Partial<Record<string, string>>> = {
  ExchangeHold: "HoldVoided",
  ChangeProducts: "HoldVoided",
  HoldSeries: "SaleClosed",
};

/** @returns the rejection, or "accepted" if Ann has got the place */
function attempt(way: Way, phase: Phase, obstacle?: "limit" | "proof", version?: number): string {
  const theatre = new Theatre(version);
  const fields = way.prepare(theatre);
  theatre.fillLimit(obstacle === "limit" ? 0 : 1);
  theatre.must("ChangeShow", { showId, proofUs: hourUs });
  if (obstacle !== "proof") theatre.must("ConfirmCustomer", { accountId: ann });
  theatre.enter(phase);
  const before = theatre.annsCount;
  const reply = theatre.send(way.command, fields, customer(way.isGift ? ben : ann));
  if (reply.paymentId !== undefined) theatre.capture(reply);
  return theatre.annsCount > before ? "accepted" : reply.message;
}

describe.each(ways)("$name", (way) => {
  test.each(phases)("obeys the phase, the limit and bot protection when the show is %s", (phase) => {
    const ended = phase === "Cancelled" ? afterCancellation[way.command] : undefined;
    const blocked = way.alsoIn?.includes(phase) ? undefined : (ended ?? phaseRejections[phase]);
    expect(attempt(way, phase)).toBe(blocked ?? "accepted");
    expect(attempt(way, phase, "limit")).toBe(blocked ?? "AccountLimit");
    expect(attempt(way, phase, "proof")).toBe(blocked ?? (way.isGift ? "accepted" : "ProofNeeded"));
  });
});

test("every command of customers is one of those ways, or adds no place", () => {
  const addingNone = [
    "BuyHold BuyHolds ChoosePriceTypes ExtendHold ReleaseHold RequestPayment ReserveHold SetCustomFields",
    "ChooseLanguage JoinQueue LeaveWaitingList OfferTicket SetAnswers StoreContact UseVoucher WithdrawTransfers",
    // For the owner of the show's account.
    "AssignSeats CancelShow ChangeCapacity ChangePrices ChangeSale ChangeShow CheckIn CheckOut CorrectTax",
    "CreateVoucher LimitVoucher OpenQueue RefundTickets RepeatShow ReturnTickets SettleOrganiser",
    "SetProduct SetQuota SettleShow StoreSeries WithdrawVoucher WriteToGuests",
  ].flatMap((names) => names.split(" "));
  const ofCustomers = Object.entries(ticketingContract.commands).filter(
    ([, { roles }]) => (roles & customer(ann).roles) !== 0,
  );
  const unlisted = ofCustomers
    .map(([name]) => name)
    .filter((name) => !ways.some(({ command }) => command === name));
  expect(unlisted.sort()).toEqual(addingNone.sort());
});

// @before ticketing 9
test("before version 6, a resale after closing skips the limit and bot protection", () => {
  const resale = ways.find(({ command }) => command === "BuyOffer")!;
  expect(attempt(resale, "Closed", "limit", STRICT_LIMITS - 1)).toBe("accepted");
  expect(attempt(resale, "Closed", "proof", STRICT_LIMITS - 1)).toBe("accepted");
});

const cardPayments: Readonly<Record<string, (theatre: Theatre) => Message>> = {
  "a resale": (theatre) => theatre.send("BuyOffer", theatre.offer()),
  "an exchange": (theatre) => theatre.send("ExchangeTickets", theatre.exchange()),
  "an expired hold": (theatre) => {
    const payment = theatre.send("RequestPayment", { holdId: theatre.hold(ann) });
    theatre.expireHolds();
    return payment;
  },
};

describe.each(Object.entries(cardPayments))("the card payment for %s", (_, request) => {
  function arrive(phase: Phase, spare: number, version?: number): unknown[] {
    const theatre = new Theatre(version).withoutMoney();
    const payment = request(theatre);
    theatre.fillLimit(spare);
    theatre.enter(phase);
    return [theatre.capture(payment), theatre.annsCount];
  }

  test.each(phases)(
    "is refunded if the customer has reached the limit meanwhile, and the show is %s",
    (phase) => {
      expect(arrive(phase, 0)).toEqual([PaymentStatus.Refunded, limit]);
      const withinLimit =
        phase === "Cancelled" ? [PaymentStatus.Refunded, limit - 1] : [PaymentStatus.Bought, limit];
      expect(arrive(phase, 1)).toEqual(withinLimit);
    },
  );

  // @before ticketing 9
  test("exceeds the limit before version 6", () => {
    expect(arrive("OnSale", 0, STRICT_LIMITS - 1)).toEqual([PaymentStatus.Bought, limit + 1]);
  });
});

test("a late payment buys the seats that the office held for a group, whatever the limit", () => {
  const theatre = new Theatre();
  const payment = theatre.send("RequestPayment", { holdId: theatre.hold(ann, { seatCount: 4 }, operator) });
  theatre.expireHolds();
  expect([theatre.capture(payment), theatre.annsCount]).toEqual([PaymentStatus.Bought, 4]);
});

test("a customer at the limit pays by card for a better place in the same show", () => {
  const theatre = new Theatre().withoutMoney();
  const tickets = [{ ticketId: theatre.sell(ann, { seatCount: limit }) }];
  const payment = theatre.send("ExchangeTickets", { showId, tickets, seats: [{ seat: 0 }] });
  expect([theatre.capture(payment), theatre.annsCount]).toEqual([PaymentStatus.Bought, limit]);
});

describe.each([STRICT_LIMITS - 1, STRICT_LIMITS])(
  "places that the limit does not count, in version %i",
  (version) => {
    const isStrict = version >= STRICT_LIMITS;

    test.each(["resale", "gift"])("the office's tickets count after a %s from version 6 on", (way) => {
      const theatre = new Theatre(version);
      for (let nth = 0; nth <= limit; nth++) {
        const ticketId = theatre.sell(ben, {}, operator);
        if (way === "resale") theatre.send("BuyOffer", theatre.offer(ticketId));
        else theatre.send("TransferTickets", { toAccountId: ann, tickets: [{ ticketId }] }, customer(ben));
      }
      expect(theatre.annsCount).toBe(isStrict ? limit : limit + 1);
    });

    test.each(["account", "card"])(
      "the office's tickets count in another show from version 6 on, paid by %s",
      (method) => {
        const theatre = new Theatre(version);
        if (method === "card") theatre.withoutMoney();
        for (let seat = 0; seat <= limit; seat++) {
          const tickets = [{ ticketId: theatre.sell(ann, { showId: cheaperShowId }, operator) }];
          const reply = theatre.send("ExchangeTickets", { showId, tickets, seats: [{ seat }] });
          if (reply.paymentId !== undefined) theatre.capture(reply);
        }
        expect(theatre.annsCount).toBe(isStrict ? limit : limit + 1);
      },
    );

    test("the office's hold grows only to the limit from version 6 on", () => {
      const theatre = new Theatre(version);
      const holdId = theatre.hold(ann, {}, operator);
      for (const seatCount of [2, 3, 4]) theatre.send("ExchangeHold", { holdId, seatCount });
      expect(theatre.annsCount).toBe(isStrict ? limit : 4);
    });

    test("the hold of an exchange cannot be bought from version 6 on", () => {
      const theatre = new Theatre(version).withoutMoney();
      theatre.send("ExchangeTickets", theatre.exchange());
      theatre.host.ledger.transfer(ben, ann, 1, 1_000);
      const bought = theatre.send("BuyHold", { holdId: theatre.host.ticketing.office.holds.lastId });
      expect(bought.message).toBe(isStrict ? "PaymentUnderWay" : "HoldBought");
    });
  },
);

test.each([
  // @before ticketing 6
  REJECTED_SHOW_CHANGES - 1,
  REJECTED_SHOW_CHANGES,
])("a rejected change of a show does not serve the waiting list since version 6 (case %#)", (version) => {
  const theatre = new Theatre(version);
  const holdId = theatre.hold(ben, { seatCount: 4 }, operator);
  theatre.send("JoinWaitingList", { ...forAnn, seatCount: 2, category: 2 });
  const ticketId = theatre.sell(ann);
  theatre.must("ReleaseHold", { holdId });
  expect(theatre.annsCount).toBe(1); // An offer would exceed her limit.
  theatre.send("TransferTickets", { toAccountId: ben, tickets: [{ ticketId }] });
  expect(theatre.send("ChangeShow", { showId, holdDurationUs: 0 }, operator).message).toBe(
    "DurationOutOfRange",
  );
  expect(theatre.annsCount).toBe(version >= REJECTED_SHOW_CHANGES ? 0 : 2);
});
