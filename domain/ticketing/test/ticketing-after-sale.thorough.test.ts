// Tries every action after a sale in every state of ticket and show, and checks the figures after each command.
import { expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { type Message, PaymentOutcome, PaymentWay, SaleSwitch } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { type Caller, customer, operator, payee } from "./ticketing-host.ts";
import { clerk, LedgerHost } from "./ticketing-ledger-host.ts";
import { showTerms } from "./ticketing-office.ts";

type Report = Message<"ShowReportDetails">;
const SHOW_IDS = [7, 8, 9];
const tickets = [{ ticketId: 1 }];

/** A venue that has sold tickets 1 and 2, for show 7. Show 8 is dearer. Show 9 is cheaper, and has a fee account of its own. */
class Evening {
  readonly venue = new LedgerHost(9);

  constructor(method: string) {
    const { venue } = this;
    const feeAccountId = venue.host.ledger.openAccount(1);
    const prices = [{ category: 1, price: 700 }];
    this.send("CreateShow", {
      ...showTerms,
      showId: 9,
      startsAt: 300 * DAY_US,
      feeAmount: 80,
      feeAccountId,
      prices,
    });
    const { accountId, orderId, holdId } = venue.reserve(false);
    venue.host.ledger.transfer(EXTERNAL_ACCOUNT, accountId, 1, 10_000);
    if (method === "account") this.send("BuyHold", { holdId });
    else if (method === "cash") this.send("PayOrder", { orderId, way: PaymentWay.Cash, amount: 2_100 });
    else {
      const { paymentId } = venue.send("RequestPayment", { holdId });
      this.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "charge" });
    }
  }

  get ticket(): Ticket {
    return this.venue.office.tickets.known(1);
  }

  get holder(): Caller {
    return customer(this.venue.host.ledger.ownerOf(this.ticket.accountId));
  }

  /** @returns the name of the reply or the rejection */
  send(name: string, fields: object, caller: Caller = operator): string {
    const { message } = this.venue.send(name, fields, caller);
    this.checkFigures();
    return message;
  }

  reports(): Report[] {
    return SHOW_IDS.map((showId) => this.venue.ask<Report>("ShowReport", { showId }));
  }

  checkFigures(): void {
    const { venue } = this;
    const reports = this.reports();
    for (const { showId, sales, paidAmount, feeAmount } of reports) {
      expect(sum(sales.map((row) => row.paidAmount)), "rows").toBe(paidAmount);
      const booked = venue.booked((each) => each["showId"] === showId && each["isDeposit"] !== true);
      expect(paidAmount + feeAmount, "receipts").toBe(booked);
    }
    const [all] = venue.ask<Message<"TakingsDetails">>("Takings", {
      assetId: 1,
      fromUs: 0,
      toUs: 2 ** 52,
    }).organisers;
    expect(all.paidAmount).toBe(sum(reports.map((report) => report.paidAmount)));
    expect(all.feeAmount).toBe(sum(reports.map((report) => report.feeAmount)));
    const { feeAccountId } = venue.office.shows.get(9)!.terms;
    const balances = [payee, feeAccountId].map((accountId) => venue.host.ledger.freeOf(accountId, 1));
    expect(balances).toEqual([all.paidAmount + all.feeAmount - reports[2].feeAmount, reports[2].feeAmount]);
  }
}

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);

/** Each leaves the ticket in a state from which all of them are tried. */
const ACTIONS: Record<string, (evening: Evening) => string> = {
  return: (evening) => evening.send("ReturnTickets", { tickets }, clerk),
  "return with a fee": (evening) => {
    const { amount: refundedAmount } = evening.venue.ask<{ amount?: number }>("RefundQuote", {
      tickets,
      keptAmount: 300,
    });
    const { message, amount = refundedAmount } = evening.venue.send("ReturnTickets", {
      tickets,
      keptAmount: 300,
    });
    expect(amount, "quoted refund").toBe(refundedAmount);
    evening.checkFigures();
    return message;
  },
  "dearer date": (evening) =>
    evening.send("ExchangeTickets", { tickets, showId: 8, sectionNumber: 1 }, evening.holder),
  "cheaper date at the counter": (evening) =>
    evening.send("ExchangeTickets", { tickets, showId: 9, sectionNumber: 1 }, clerk),
  transfer: (evening) => evening.send("TransferTickets", { tickets, toAccountId: 3 }, evening.holder),
  offer: (evening) => evening.send("OfferTicket", { ticketId: 1, price: 600 }, evening.holder),
  resale: (evening) => {
    evening.send("OfferTicket", { ticketId: 1, price: 600 }, evening.holder);
    return evening.send("BuyOffer", { ticketId: 1, accountId: 3, price: 600 }, customer(3));
  },
  "check-in": (evening) => evening.send("CheckIn", { ticketId: 1, showId: evening.ticket.showId }),
  nothing: () => "",
};
const SHOW_STATES: Record<string, (evening: Evening, showId: number) => unknown> = {
  "on sale": () => undefined,
  closed: (evening, showId) => evening.send("ChangeSale", { showId, sale: SaleSwitch.Close }),
  begun: (evening, showId) => evening.send("ChangeShow", { showId, startsAt: evening.venue.host.now }),
  cancelled: (evening, showId) => evening.send("CancelShow", { showId }),
};
const OF_THE_HOLDER = ["dearer date", "transfer", "offer", "resale"];
const CHANGES = ["TicketsMoved", "TicketOffered", "TicketsExchanged"];

const cases = ["cash", "card", "account"].flatMap((method) =>
  Object.keys(SHOW_STATES).map((state) => [method, state]),
);

test.each(cases)("a ticket paid by %s keeps rules and figures when its show is %s", (method, state) => {
  for (const [first, prepare] of Object.entries(ACTIONS)) {
    for (const [second, act] of Object.entries(ACTIONS)) {
      const evening = new Evening(method);
      expect([...CHANGES, "RefundMade", "TicketScanned", ""]).toContain(prepare(evening));
      SHOW_STATES[state](evening, evening.ticket.showId);
      const isFinal = state === "cancelled" || !evening.ticket.isValid || first === "check-in";
      const isChanged = CHANGES.includes(act(evening)) && OF_THE_HOLDER.includes(second);
      expect(isFinal && isChanged, `${second} after ${first}`).toBe(false);

      if (evening.ticket.keptAmount > 0) continue; // The venue keeps the fees of a returned ticket.
      for (const showId of SHOW_IDS) evening.send("CancelShow", { showId });
      for (const ticketId of [1, 2]) evening.send("ReturnTickets", { tickets: [{ ticketId }] }, clerk);
      // A seller that has not paid by her own card gets the price on her account, so the first payment stays in its method.
      const isResold = [first, second].includes("resale");
      for (const report of evening.reports()) {
        const byMethod = isResold ? [] : [report.cashAmount, report.cardAmount];
        const figures = [
          report.paidAmount,
          report.feeAmount,
          report.cashDeficitAmount,
          report.cardDeficitAmount,
          ...byMethod,
        ];
        expect(figures.filter(Boolean), `${second} after ${first}`).toEqual([]);
      }
    }
  }
});
