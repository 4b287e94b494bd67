import { Role } from "@lockstep/domain/contract/context";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";
import { ticketingHistoryCodecs } from "@lockstep/domain/ticketing/ticketing-history-messages";
import { ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import {
  PaymentOutcome,
  OrderStep,
  PaymentWay,
  ticketingCodecs,
  ticketingService,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { expect, test } from "vitest";
import { application } from "../application.ts";

const theatreApplication = {
  ...application,
  version: 3,
  // The variants create services after every step, and the full table of holds takes 9 MB each time.
  services() {
    const ledger = new Ledger();
    const ticketing = new Ticketing(ledger, { ...ticketingLimits, holdsMax: 1_024 });
    return [createAccounts(ledger), ticketingService(ticketing)];
  },
  protocols: [
    protocol(accountsContract, accountsCodecs),
    protocol(ticketingContract, ticketingCodecs),
    protocol(ticketingHistoryContract, ticketingHistoryCodecs),
  ],
};
const scenario = testKit(theatreApplication);

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const clerk = { name: "the clerk", principalId: 5, roles: Role.Clerk };
const alice = { name: "alice", principalId: 11, roles: Role.Trader };
const [venue, customer, guest, school] = [1, 2, 3, 4];
const DAY_US = 86_400_000_000;
/** Prices whose tax is no whole number of cents. Each has a booking fee of 50 on top. */
const SHOWS = [
  { showId: 7, taxPpm: 70_000, price: 1_001 },
  { showId: 8, taxPpm: 190_000, price: 1_303 },
  { showId: 9, taxPpm: 70_000, price: 707 },
];

type Play = ScenarioOf<typeof scenario>;

const total = (list: readonly number[]): number => list.reduce((sum, one) => sum + one, 0);
const listed = (ids: readonly number[]): { ticketId: number }[] => ids.map((ticketId) => ({ ticketId }));

/** A theatre with three shows in ten days, and what its people do. */
class Theatre {
  constructor(private readonly play: Play) {
    const { given, now } = play;
    given(operator, "CreateAsset", { code: "EUR", decimals: 2 });
    given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
    for (const _ of [customer, guest, school]) {
      given(operator, "OpenAccount", { ownerPrincipalId: alice.principalId });
    }
    given(operator, "Deposit", { accountId: customer, assetId: 1, amount: 100_000 });
    given(operator, "BuildChart", { chartId: 1, name: "Hall", plan: "Floor, 90 places" });
    const terms = { chartId: 1, assetId: 1, payeeAccountId: venue, onSaleAt: 0, extensionUs: 0 };
    const rest = {
      holdDurationUs: 600_000_000,
      accountSeatsMax: 80,
      feeAmount: 50,
      startsAt: now + 10 * DAY_US,
    };
    for (const { showId, taxPpm, price } of SHOWS) {
      const prices = [{ category: 1, price }];
      given(operator, "CreateShow", { ...terms, ...rest, showId, taxPpm, prices, name: `Play ${showId}` });
    }
  }

  hold(by: typeof alice | typeof clerk, showId: number, seatCount: number, accountId = customer): number {
    return this.play.given(by, "HoldPlaces", { showId, accountId, sectionNumber: 1, seatCount }).holdId;
  }

  /** @returns the first ticket, as the next two methods do */
  buy(showId: number, count: number): number {
    return this.play.given(alice, "BuyHold", { holdId: this.hold(alice, showId, count) }).firstTicketId;
  }

  sell(showId: number, count: number, sale: object = {}): number {
    const holdId = this.hold(clerk, showId, count);
    return this.play.given(clerk, "SellHold", { others: [], guestName: "", holdId, ...sale }).firstTicketId;
  }

  payByCard(showId: number, count: number): number {
    const holdId = this.hold(alice, showId, count, guest);
    return this.paid(this.play.given(alice, "RequestPayment", { holdId, others: [] }).paymentId);
  }

  /** Writes an invoice for 25 places of show 7 and 3 of show 8. @returns its payment */
  invoice(): number {
    const [holdId, other] = [this.hold(clerk, 7, 25, school), this.hold(clerk, 8, 3, school)];
    const terms = { payBy: this.play.now + DAY_US / 48, recipient: "Riverside School\nMill Lane 4" };
    return this.play.given(clerk, "WriteInvoice", { holdId, others: [{ holdId: other }], ...terms })
      .paymentId;
  }

  paid(paymentId: number): number {
    const report = { paymentId, outcome: PaymentOutcome.Captured, reference: `charge ${paymentId}` };
    return this.play.given(operator, "ReportPayment", report).firstTicketId!;
  }

  takeBack(ids: readonly number[], keptAmount = 0): void {
    this.play.given(clerk, "ReturnTickets", { tickets: listed(ids), keptAmount });
  }

  exchange(ids: readonly number[], showId: number): void {
    this.play.given(clerk, "ExchangeTickets", {
      showId,
      sectionNumber: 1,
      tickets: listed(ids),
      seats: [],
    } as never);
  }

  /** Gives an account a third off its first two seats. */
  useVoucher(showId: number, accountId: number): void {
    const voucher = { showId, code: `THIRD${accountId}` };
    this.play.given(operator, "CreateVoucher", {
      ...voucher,
      usesMax: 1,
      seatsMax: 2,
      isPresale: false,
      discountPpm: 333_333,
    });
    this.play.given(alice, "UseVoucher", { ...voucher, accountId });
  }

  move(showId: number, days: number): void {
    this.play.given(operator, "ChangeShow", { showId, startsAt: this.play.now + days * DAY_US, name: "" });
  }

  /** Sums the receipts, in the form of `reported`. */
  receipted(): object {
    const { answer } = this.play;
    const { receipts } = answer(operator, "Receipts", { accountId: venue });
    const { sums } = answer(operator, "ReceiptSums", { accountId: venue });
    const shows = SHOWS.map(({ showId, taxPpm }) => {
      const own = receipts.filter((receipt) => receipt.showId === showId && receipt.taxPpm === taxPpm);
      return {
        showId,
        paid: total(own.map(({ amount }) => amount)),
        tax: total(own.map(({ taxAmount }) => taxAmount)),
      };
    });
    return {
      shows,
      // A fee has one receipt, and moves to the report of another show with an exchange.
      fees: total(receipts.filter(({ isFee }) => isFee).map(({ amount }) => amount)),
      tax: total(sums.map(({ taxAmount }) => taxAmount)),
      balance: total(sums.map(({ takenAmount, returnedAmount }) => takenAmount - returnedAmount)),
      gaps: receipts.filter(({ receiptNumber }, at) => receiptNumber !== at + 1),
    };
  }

  /** Reads the report of each show, and the balance of the venue. */
  reported(): object {
    const { answer } = this.play;
    const reports = SHOWS.map(({ showId }) => answer(operator, "ShowReport", { showId }));
    return {
      shows: reports.map(({ showId, paidAmount, taxAmount }) => ({
        showId,
        paid: paidAmount,
        tax: taxAmount,
      })),
      fees: total(reports.map(({ feeAmount }) => feeAmount)),
      tax: total(reports.map(({ taxAmount }) => taxAmount)),
      balance: answer(operator, "Balances", { accountId: venue }).balances[0]!.free,
      gaps: [],
    };
  }
}

const inTheatre = (act: (theatre: Theatre, play: Play) => void): ReturnType<typeof scenario> =>
  scenario((play) => act(new Theatre(play), play));

test("receipts, reports and the balance of the house agree after returns and exchanges", () =>
  inTheatre((theatre, { after }) => {
    const [byAccount, cash, card] = [theatre.buy(7, 3), theatre.sell(7, 3), theatre.payByCard(8, 3)];
    theatre.sell(8, 3, { isByCard: true });
    theatre.sell(9, 5);
    after("1h");
    theatre.takeBack([byAccount], 333);
    theatre.takeBack([cash, cash + 1], 250);
    theatre.exchange([byAccount + 1, byAccount + 2], 8);
    theatre.exchange([card], 7);
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("the books agree after vouchers, whose tickets have the tax of the lower price", () =>
  inTheatre((theatre, { answer }) => {
    theatre.useVoucher(7, customer);
    theatre.useVoucher(8, guest);
    const [byAccount, card] = [theatre.buy(7, 3), theatre.payByCard(8, 3)];
    expect([byAccount, byAccount + 2].map((ticketId) => answer(alice, "Ticket", { ticketId }))).toMatchObject(
      [
        { price: 717, feeAmount: 50, taxAmount: 44 },
        { price: 1_051, feeAmount: 50, taxAmount: 65 },
      ],
    );
    expect(theatre.receipted()).toEqual(theatre.reported());
    theatre.takeBack([byAccount], 100);
    theatre.exchange([byAccount + 1], 8);
    theatre.exchange([card, card + 2], 9);
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("the books agree after tickets were passed on or resold, and then returned or exchanged", () =>
  inTheatre((theatre, { given }) => {
    const [byAccount, card] = [theatre.buy(7, 3), theatre.payByCard(8, 3)];
    given(alice, "TransferTickets", { tickets: listed([byAccount, byAccount + 1]), toAccountId: guest });
    for (const ticketId of [card, card + 1]) {
      given(alice, "OfferTicket", { ticketId, price: 999 });
      given(alice, "BuyOffer", { ticketId, accountId: customer, price: 999 });
    }
    expect(theatre.receipted()).toEqual(theatre.reported());
    theatre.takeBack([byAccount], 111);
    theatre.takeBack([card], 111);
    theatre.exchange([byAccount + 1], 8);
    theatre.exchange([card + 1], 9);
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("an invoice has the fees and the tax of the receipts that its bank transfer leads to", () =>
  inTheatre((theatre, { answer }) => {
    theatre.useVoucher(7, school);
    const paymentId = theatre.invoice();
    const lines = [
      {
        showId: 7,
        placeCount: 25,
        amount: 2 * 717 + 23 * 1_051,
        feeAmount: 1_250,
        taxAmount: 2 * 44 + 23 * 65,
      },
      { showId: 8, placeCount: 3, amount: 3 * 1_353, feeAmount: 150, taxAmount: 3 * 208 },
    ];
    expect(answer(clerk, "Invoice", { paymentId }).holds).toMatchObject(lines);
    const first = theatre.paid(paymentId);
    expect(answer(operator, "Receipts", { accountId: venue }).receipts).toMatchObject(
      lines.flatMap(({ showId, amount, feeAmount, taxAmount }) => [
        { showId, amount: amount - feeAmount, taxAmount, way: PaymentWay.Transfer },
        { showId, amount: feeAmount, taxAmount: 0, isFee: true },
      ]),
    );
    expect(answer(clerk, "TicketsOfShow", { showId: 8 }).tickets[0]).toMatchObject({
      guestName: "Riverside School",
    });
    theatre.takeBack([first, first + 5], 50);
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("the books agree after shows have moved, and after one is cancelled", () =>
  inTheatre((theatre, { given, after }) => {
    const [byAccount, card, paymentId] = [theatre.buy(7, 3), theatre.payByCard(8, 3), theatre.invoice()];
    theatre.move(7, 30);
    theatre.move(8, 2);
    after("10m");
    theatre.paid(paymentId);
    theatre.takeBack([byAccount], 200);
    theatre.exchange([card], 7);
    expect(theatre.receipted()).toEqual(theatre.reported());
    given(operator, "CancelShow", { showId: 8 });
    after("1h");
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("the books keep invoices and the names of shows that have left memory, but not the names of guests", () =>
  inTheatre((theatre, { given, after, answer, now }) => {
    given(clerk, "CancelInvoice", { paymentId: theatre.invoice() });
    theatre.sell(9, 1, { guestName: "Ann Lee" });
    after("60d");
    expect(answer(operator, "Shows", {}).shows).toEqual([]);
    const { lines } = answer(operator, "WrittenInvoices", { accountId: venue });
    expect(
      lines.map(({ invoiceNumber, showId, isCancelled }) => [invoiceNumber, showId, isCancelled]),
    ).toEqual([
      [1, 7, false],
      [1, 8, false],
      [1, 7, true],
      [1, 8, true],
    ]);
    expect(answer(operator, "PastShow", { showId: 9 })).toMatchObject({
      name: "Play 9",
      startsAt: now + 10 * DAY_US,
    });
    expect(answer(operator, "AccountTickets", { accountId: customer }).tickets).toMatchObject([
      { guestName: "" },
    ]);
    expect(answer(operator, "NextShowId", {})).toMatchObject({ showId: 10 });
  }));

test("the receipts of all orders are the books, and the history keeps each order after its shows have left memory", () =>
  inTheatre((theatre, { given, after, answer }) => {
    given(operator, "StoreContact", { accountId: guest, name: "Ann Lee", mail: "ann@example.org" });
    const [card, cash] = [theatre.payByCard(8, 3), theatre.sell(7, 3)];
    given(alice, "TransferTickets", { tickets: listed([card]), toAccountId: customer });
    theatre.takeBack([card], 111);
    theatre.exchange([card + 1], 9);
    theatre.exchange([cash], 8);
    const balance = answer(operator, "Balances", { accountId: venue }).balances[0]!.free;
    after("60d");
    const { orders } = answer(clerk, "FindOrders", { text: "" });
    expect(total(orders.map(({ paidAmount }) => paidAmount))).toBe(balance);
    expect(orders.map(({ validCount, ticketCount }) => [validCount, ticketCount])).toEqual([
      [0, 1],
      [3, 3],
      [2, 3],
    ]);
    expect(answer(clerk, "FindOrders", { text: "lee" }).orders).toMatchObject([{ orderId: 1 }]);
    const { timeline } = answer(clerk, "OrderRecord", { orderId: 1 });
    const { PaymentRequested, Paid, Issued, TransferredOut, Refunded, Exchanged } = OrderStep;
    expect(timeline.map(({ step }) => step)).toEqual(
      expect.arrayContaining([PaymentRequested, Paid, Issued, TransferredOut, Refunded, Exchanged]),
    );
  }));

test("the history drops the buyer of an order after two years", () =>
  inTheatre((theatre, { given, after, answer, now }) => {
    given(operator, "StoreContact", { accountId: guest, name: "Ann Lee", mail: "ann@example.org" });
    theatre.payByCard(8, 1);
    given(operator, "ChangeShow", { showId: 7, name: "", startsAt: now + 700 * DAY_US });
    const names = ["100d", "700d"].map((time) => {
      after(time as "100d");
      return answer(clerk, "OrderRecord", { orderId: 1 }).name;
    });
    expect(names).toEqual(["Ann Lee", ""]);
  }));

// @before ticketing 9
test("the activation gives the history an order for each earlier purchase, with its time and its money", () =>
  testKit(theatreApplication, { version: 3 })((play) => {
    const { given, after, answer, activate, now } = play;
    const theatre = new Theatre(play);
    given(operator, "StoreContact", { accountId: guest, name: "Ann Lee", mail: "ann@example.org" });
    const card = theatre.payByCard(8, 3);
    theatre.sell(7, 2, { guestName: "Ida Falk" });
    theatre.paid(theatre.invoice());
    after("1h");
    theatre.takeBack([card], 111);
    theatre.exchange([card + 1], 9);
    given(alice, "TransferTickets", { tickets: listed([card + 2]), toAccountId: customer });
    after("1h");
    activate(4);
    theatre.takeBack([card + 2], 0);
    const { orders } = answer(clerk, "FindOrders", { text: "" });
    expect(orders.map(({ name, validCount }) => [name, validCount]).toReversed()).toEqual([
      ["Ann Lee", 1],
      ["", 0],
      ["Ida Falk", 2],
      ["Riverside School", 28],
    ]);
    expect(orders.at(-1)!.placedAtUs - now).toBeLessThan(60_000_000);
    const balance = answer(operator, "Balances", { accountId: venue }).balances[0]!.free;
    expect(total(orders.map(({ paidAmount }) => paidAmount))).toBe(balance);
  }));

test("the office deletes a name that the window has noted, and the books stay", () =>
  inTheatre((theatre, { given, answer }) => {
    for (const guestName of ["Zoë Müller", "Ann Lee", "zoë  müller"]) theatre.sell(9, 1, { guestName });
    expect(() => given(clerk, "ForgetGuest", { name: "ZOË MÜLLER" })).toThrow("NameIsShared");
    expect(given(clerk, "ForgetGuest", { name: "ZOË MÜLLER", erasesNamesakes: true })).toMatchObject({
      saleCount: 2,
    });
    for (const list of ["TicketsOfShow", "SoldTickets"] as const) {
      expect(answer(clerk, list, { showId: 9 }).tickets.map(({ guestName }) => guestName)).toEqual([
        "",
        "Ann Lee",
        "",
      ]);
    }
    expect(theatre.receipted()).toEqual(theatre.reported());
  }));

test("a customer reads its own receipts, and the office the latest of a period, page by page", () =>
  inTheatre((theatre, { answer, after, now }) => {
    theatre.payByCard(7, 1);
    after("1h");
    theatre.buy(7, 1);
    theatre.payByCard(8, 1);
    const numbers = ({ receipts }: { readonly receipts: readonly { receiptNumber: number }[] }): number[] =>
      receipts.map(({ receiptNumber }) => receiptNumber);
    expect(numbers(answer(alice, "CustomerReceipts", { accountId: guest }))).toEqual([6, 5, 2, 1]);
    const latest = { accountId: venue, fromUs: now + 60_000_000, pageSize: 3, isNewestFirst: true };
    const page = answer(operator, "Receipts", latest);
    expect(numbers(page)).toEqual([6, 5, 4]);
    expect(numbers(answer(operator, "Receipts", { ...latest, cursor: page.cursor! }))).toEqual([3]);
    expect(answer(clerk, "Payees", {}).accounts).toEqual([{ accountId: venue }]);
  }));
