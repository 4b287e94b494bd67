import { Target } from "@lockstep/domain/bank/journal-fields";
import { BLANK_ENTRY, headOf } from "@lockstep/domain/bank/journal-state";
import { waitingEntries } from "@lockstep/domain/bank/journal-queries";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { PaymentWay } from "@lockstep/domain/ticketing/ticketing-messages";
import type { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { ascii, defineExtension, i53, table, u53 } from "@lockstep/host/extension";
import { Random } from "@lockstep/test-kit/drawing/random";
import type { ScenarioOptions } from "@lockstep/test-kit/test-kit";
import { expect } from "vitest";
import { ticketingRequests } from "../../../domain/ticketing/test/any-ticketing-request.ts";
import type { BoxOfficeHost } from "../../../domain/ticketing/test/ticketing-host.ts";
import { theatre } from "../feature.ts";
import { randomAnswers, randomExtension } from "../testing/workloads/random-extension.ts";
import {
  addParking,
  ann,
  ben,
  cat,
  inTheatre,
  named,
  operator,
  PARKING,
  type Scenario,
} from "./extended-office.ts";
import { hooksOf, laterHooksOf, offering } from "./hooked-commands.ts";
import { isDue, totalOf } from "@lockstep/domain/ticketing/ledger/ledger-payment";
import type { BoxOffice } from "@lockstep/domain/ticketing/office/box-office";

const keyOf = (showId: number, seat: number): number => showId * 100 + seat;

/** Runs after the random extensions. It keeps books of its own, and notes the last approved price of each seat. */
const auditor = defineExtension(theatre, {
  ...named("auditor"),
  state: {
    takings: i53("sales less refunds"),
    approved: table(u53("show and seat"), { price: u53("last price") }),
  },
  queries: {
    Audit: {
      reply: { takings: i53("sales less refunds") },
      handle: (_, { state }) => ({ takings: state.takings }),
    },
  },
  events: {
    Called: { fields: { hook: ascii(20, "hook") } },
    Unapproved: { fields: { ticketId: u53("the ticket") } },
  },
  beforeHold({ showId, tickets, reason }, { state, publish }) {
    publish("Called", { hook: reason === "waitingList" ? reason : "beforeHold" });
    for (const { seat, price } of tickets) {
      if (seat !== undefined) state.approved.set(keyOf(showId, seat), { price });
    }
  },
  afterSale({ showId, reason, amount, tickets }, { state, publish }) {
    publish("Called", { hook: "afterSale" });
    if (reason !== "resale") state.takings += amount;
    for (const { ticketId, seat, price } of reason === "purchase" ? tickets : []) {
      if (seat !== undefined && state.approved.get(keyOf(showId, seat))?.price !== price) {
        publish("Unapproved", { ticketId });
      }
    }
  },
  beforeRefund: (_, { publish }) => publish("Called", { hook: "beforeRefund" }),
  afterRefund({ amount }, { state, publish }) {
    publish("Called", { hook: "afterRefund" });
    state.takings -= amount;
  },
});

const RARE =
  "CancelShow CreateChart AddSection AddSeats SealChart BuildChart CreateShow RepeatShow ChangeSale ChangeShow ChangePrices OpenQueue".split(
    " ",
  );
const IN_JOURNAL = ["RecordBankEntry", "DecideBankDuplicate", "AssignBankEntry", "UndoBankEntry"];
const OFTEN = [...hooksOf].flatMap(([name, hooks]) =>
  hooks.length > 0 && name in ticketingContract.commands && ![...RARE, ...IN_JOURNAL].includes(name)
    ? [name]
    : [],
);
/** The office itself notes a scan, releases holds or changes deadlines before these rejections. */
const NOT_ATOMIC = ["CheckIn", "HoldSeries", "WriteInvoice"];

/** Commands that need what another has just made, and so follow it. Chance alone seldom brings them together. */
const SEQUELS: Readonly<Partial<Record<string, readonly (readonly string[])[]>>> = {
  WriteInvoice: [["PayOrder"], ["RecordTransfer", "AssignTransfer"], IN_JOURNAL, []],
  OfferTicket: [["BuyOffer"]],
  HoldProducts: [["ChangeProducts"], []],
};

type Fields = Record<string, unknown> & { readonly template: string };

/**
 * Sends random commands to an office with two random extensions. The test kit checks the invariants after each, and repeats all
 * with snapshots and replays. @returns the commands that were accepted, and the rejections
 */
export function playRandomExtensions(
  seed: number,
  commandCount: number,
  options: ScenarioOptions = {},
): Set<string> {
  const random = new Random(seed);
  const seen = new Set<string>();
  const names = Object.keys(ticketingContract.commands).filter((name) => !RARE.includes(name));
  const extensions = [randomExtension("one", seed), randomExtension("two", seed + 1_000_000), auditor];
  inTheatre(
    extensions,
    (scenario, office) => {
      const books = new Books();
      const planned: string[] = [];
      scenario.given(operator, "StoreSeries", {
        seriesId: 1,
        name: "All",
        discountPpm: 90_000,
        shows: [{ showId: 7 }, { showId: 8 }],
      });
      for (const showId of [7, 8]) addParking(scenario, showId);
      for (let nth = 0; nth < commandCount; nth++) {
        if (random.chance(0.03)) books.enter(scenario.after(random.pick(["3s", "11m"])).events as Fields[]);
        if (nth === Math.floor(commandCount * 0.8)) scenario.remove("one");
        if (nth === commandCount - 20) planned.push("CancelShow");
        const caller = planned.length > 0 ? operator : random.pick([ann, ben, cat, operator, operator]);
        const name =
          planned.shift() ??
          (random.chance(0.7)
            ? random.pick([...OFTEN, "RequestPayment", "WriteInvoice", "OfferTicket"])
            : random.pick(names));
        const before = scenario.state;
        const { reply, events } = scenario.when(caller, name, draw(scenario, office, name, random));
        const { rejection } = reply as { rejection?: string };
        seen.add(rejection ?? name);
        if (rejection === undefined) planned.push(...random.pick(SEQUELS[name] ?? [[]]));
        const isOfExtension = rejection !== undefined && !(rejection in ticketingContract.rejections);
        if (isOfExtension || (rejection !== undefined && !NOT_ATOMIC.includes(name))) {
          expect(scenario.state, name).toBe(before);
        }
        const allowed: string[] = [
          ...hooksOf.get(name)!,
          ...(laterHooksOf.get(name) ?? []),
          ...(offering.includes(name) ? ["waitingList"] : []),
        ];
        const called = (events as Fields[]).flatMap(({ template, hook }) =>
          template === "Called" ? [hook] : [],
        );
        expect(allowed, name).toEqual(expect.arrayContaining(called));
        books.enter(events as Fields[]);
      }
      books.enter(scenario.after("2h").events as Fields[]);
      scenario.ask(operator, "Audit").expect("AuditReply", { takings: books.paid });
      expect(books.receipts).toBe(books.paid);
      expect(books.depositReceipts).toBe(depositsLessDebts(office.office));
    },
    { survivesExceptions: true, seed, ...options },
  );
  return seen;
}

/** Draws a request, mostly with values that fit. */
function draw({ now }: Scenario, ticketing: Ticketing, name: string, random: Random): object {
  const fields = ticketingRequests.of({ ticketing, now } as BoxOfficeHost, name, random) as Record<
    string,
    unknown
  >;
  const { holds, offers, payments } = ticketing.office;
  const first = random.below(22);
  const [ticketId = 1, price = 1] = offers.size === 0 ? [] : random.pick([...offers]);
  const usual: Record<string, unknown> = {
    showId: random.between(7, 8),
    accountId: random.between(2, 4),
    seriesId: 1,
    seatCount: random.between(1, 2),
    ticketCount: 1,
    seats: Array.from({ length: random.between(1, 2) }, (_, at) => ({ seat: first + at })),
    seatNames: "",
    others: [],
    paymentId: Math.max(1, payments.lastPaymentId - random.below(2)),
    ...Object.fromEntries(
      ["amount", "difference", "category", "wheelchairCount"].map((each) => [each, undefined]),
    ),
    ...(name === "HoldPlaces" ? { sectionNumber: 3 } : { sectionNumber: undefined }),
    ...(name === "OfferTicket" && { price: 1 }),
    ...(name === "BuyOffer" && { ticketId, price }),
    ...(name.endsWith("Products") && {
      lines: [{ productNumber: PARKING, ticketCount: random.between(1, 2), addOns: [] }],
    }),
    ...(name === "ChangeProducts" && { holdId: Math.max(1, holds.lastId) }),
    ...settling(ticketing, now, random)[name],
  };
  const { fields: declared } = (
    ticketingContract.commands as Record<string, { fields: Record<string, { optional?: boolean }> }>
  )[name]!;
  for (const [field, value] of Object.entries(usual)) {
    const fits = field in declared && (value !== undefined || declared[field]!.optional === true);
    if (fits && random.chance(0.9)) fields[field] = value;
  }
  for (const list of ["tickets", "holds", "guests"]) {
    if (Array.isArray(fields[list])) fields[list] = fields[list].slice(0, 1);
  }
  if ("customFields" in declared) fields["customFields"] = randomAnswers("two", random);
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** Draws the fields with which an invoice is written and an open payment is settled. Chance alone hardly finds them. */
function settling({ office }: Ticketing, now: number, random: Random): Partial<Record<string, object>> {
  const open = [...office.payments.open.values()];
  const invoices = open.filter(({ invoiceNumber }) => invoiceNumber > 0);
  const payable = invoices.length > 0 ? invoices : open;
  const { orderId = 1, paymentId = 1, amount = 1 } = payable.length === 0 ? {} : random.pick(payable);
  const [transferId = 1] = waitingEntries(office.bank).map((each) => each.entryId);
  const [entryId = 1] = office.bank.journal.find("byDay", { day: "2026-01-01" }).at(-1) ?? [];
  const fingerprint = random.between(1, 1_000_000);
  return {
    WriteInvoice: { payBy: now + 3_600_000_000, recipient: "Riverside School" },
    PayOrder: { orderId, way: random.pick([PaymentWay.Cash, PaymentWay.Transfer]), amount },
    RecordTransfer: {
      transferId: fingerprint,
      contentId: fingerprint,
      invoices: [{ paymentId }],
      amount: random.pick([amount, 100_000]),
    },
    AssignTransfer: { transferId, paymentId, amount },
    RecordBankEntry: {
      ...BLANK_ENTRY,
      ...headOf(office.bank),
      entryId: fingerprint,
      assetId: 1,
      day: "2026-01-01",
      amount,
      isHeld: true,
    },
    DecideBankDuplicate: { entryId, isDuplicate: false },
    AssignBankEntry: { entryId, target: Target.Payment, targetId: paymentId, amount },
    UndoBankEntry: { entryId },
  };
}

/** Sums the money of events, and checks that each purchase costs what its hold last showed. */
class Books {
  paid = 0;
  receipts = 0;
  /** Money that orders have paid and that has bought no tickets. */
  depositReceipts = 0;
  private readonly shown = new Map<unknown, unknown>();

  enter(events: readonly Fields[]): void {
    for (const { template, holdId, status, amount, isRefund, isDeposit } of events) {
      const signed = (isRefund === true ? -1 : 1) * (amount as number);
      expect(template).not.toBe("Unapproved");
      if (template === "HoldChanged" && status === "pending") this.shown.set(holdId, amount);
      if (template === "TicketsIssued") expect(amount).toBe(this.shown.get(holdId) ?? amount);
      if (template === "TicketsPaid") this.paid += signed;
      if (template === "ReceiptIssued") this[isDeposit === true ? "depositReceipts" : "receipts"] += signed;
    }
  }
}

/** A deposit in a file of transfers keeps its receipt until it is paid. */
function depositsLessDebts({ ledgerBook }: Pick<BoxOffice, "ledgerBook">): number {
  return ledgerBook
    .open()
    .reduce(
      (sum, each) =>
        sum +
        ledgerBook.balanceOf(each) +
        totalOf(each.refunds.filter((refund) => refund.isDeposit && isDue(refund))),
      0,
    );
}
