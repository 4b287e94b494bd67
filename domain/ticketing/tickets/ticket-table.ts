import type { ArrayCopier, Context } from "../../contract/context.ts";
import {
  copyTable,
  f64,
  i32,
  type TableOf,
  tableOf,
  u32,
  u8,
} from "../../contract/services/state/stored-columns.ts";
import { since } from "../../contract/services/state/stored-entity.ts";
import { normalPriceType } from "../prices/tariff.ts";
import { RefundWay, TicketStatus } from "../ticketing-messages.ts";
import { KEPT_AMOUNTS, LATE_SCANS, ORDERS, RESALE_CAPS, WIDER_STATE } from "../ticketing-versions.ts";

/** Tickets of one page: a power of two, so that a few bits of the ticket's id are its row. */
const ticketsPerPage = 8_192;

/** Bits of `TicketPage.flags`. */
export const TicketFlag = {
  /** Ticket of the office's sales, which does not count against the customer's limit. */
  ByOffice: 1,
  /** Ticket whose holder is in the venue. */
  Inside: 2,
  /** Ticket paid with money from outside, through a payment service or in cash. */
  PaidOutside: 4,
  /** Ticket paid by card at the window's terminal, not in cash. */
  ByTerminal: 8,
  /** Ticket with the discount of a subscription, since version 4. */
  Subscription: 16,
} as const;

/** Fields of a ticket, in the order of snapshots. */
export const ticketFields = {
  /** `TicketStatus`; 0 where there is no ticket. */
  status: u8,
  showId: u32,
  accountId: u32,
  holdId: f64,
  /** Amount that was paid, with the fee, in minor units of the show's asset. */
  price: f64,
  /** Index of the section. */
  section: i32,
  /** Index of the seat in the chart; `noSeat` in a general-admission area. */
  seat: i32,
  /** Booking fee in the price. */
  fee: since(WIDER_STATE, f64, 0),
  /** Price type and price list of the show by which the ticket was sold. */
  priceType: since(WIDER_STATE, u8, normalPriceType),
  priceList: since(WIDER_STATE, u8, 0),
  /** Bit set of `TicketFlag`. */
  flags: since(WIDER_STATE, u8, 0),
  /** Number of the valid code. It rises when the ticket changes hands or seats. */
  issue: since(WIDER_STATE, u32, 0),
  /** Cluster time of the first check-in; 0 before it. */
  enteredAt: since(WIDER_STATE, f64, 0),
  /** External payment that bought the ticket; 0 if its account paid. */
  paymentId: since(WIDER_STATE, f64, 0),
  /** Part of the price of a refunded ticket that was not paid back, with the fee. */
  keptAmount: since(KEPT_AMOUNTS, f64, 0),
  /** Cluster time of the sale; 0 if it is unknown. */
  soldAt: since(LATE_SCANS, f64, 0),
  /** Cluster time of the refund; of a valid ticket, that of its last change of hands. 0 if there was none. */
  voidedAt: since(LATE_SCANS, f64, 0),
  /** Amount by which the last resale was cheaper than the price. */
  resaleDiscount: since(RESALE_CAPS, f64, 0),
  /** Order of the present holder; 0 before version 4. */
  orderId: since(ORDERS, f64, 0),
};

/** Returns the time to note in a ticket: none before the version whose snapshots have it. */
export const ticketTime = ({ now, version }: Context): number => (version >= LATE_SCANS ? now : 0);

/** Page of tickets with consecutive ids, in columns. */
export class TicketPage extends tableOf(ticketFields) {
  /** Number of remembered tickets on the page. */
  count = 0;
}

type TicketOwner = "showId" | "accountId" | "orderId";

export interface TicketsCopy {
  readonly lastId: number;
  readonly pages: readonly (readonly [number: number, page: TableOf<typeof ticketFields>])[];
}

/**
 * Pages of tickets by id, from 1. Refunded tickets stay, so that the holder of a seat can be found. When a
 * show leaves memory, the table forgets its tickets, and drops pages without tickets.
 */
export class TicketTable {
  /** Last assigned id. */
  lastId = 0;
  /** Number of remembered tickets. */
  count = 0;
  /** Number of remembered tickets that are valid. */
  validCount = 0;
  /** Last number of a code that a restore has skipped; 0 before one. */
  issuesSkippedThrough = 0;
  /** Pages by number, in ascending order. Partitions and restores leave wide gaps. */
  private readonly pages = new Map<number, TicketPage>();

  has(ticketId: number): boolean {
    const page = this.pages.get(Math.floor(ticketId / ticketsPerPage));
    return page !== undefined && page.status[this.rowOf(ticketId)] !== 0;
  }

  pageOf(ticketId: number): TicketPage {
    return this.pages.get(Math.floor(ticketId / ticketsPerPage))!;
  }

  /** Finds the row of the ticket in its page. */
  rowOf(ticketId: number): number {
    return ticketId % ticketsPerPage;
  }

  /** Finds the show of a ticket. @returns 0 for an unknown ticket */
  showOf(ticketId: number): number {
    return this.has(ticketId) ? this.pageOf(ticketId).showId[this.rowOf(ticketId)] : 0;
  }

  accountOf(ticketId: number): number {
    return this.pageOf(ticketId).accountId[this.rowOf(ticketId)];
  }

  holdOf(ticketId: number): number {
    return this.pageOf(ticketId).holdId[this.rowOf(ticketId)];
  }

  orderOf(ticketId: number): number {
    return this.pageOf(ticketId).orderId[this.rowOf(ticketId)];
  }

  statusOf(ticketId: number): number {
    return this.pageOf(ticketId).status[this.rowOf(ticketId)];
  }

  flagsOf(ticketId: number): number {
    return this.pageOf(ticketId).flags[this.rowOf(ticketId)];
  }

  /** Finds the payment method of a refund: money goes back to where it came from. */
  refundMethodOf(ticketId: number): RefundWay {
    const flags = this.flagsOf(ticketId);
    if ((flags & TicketFlag.PaidOutside) === 0) return RefundWay.Account;
    if ((flags & TicketFlag.ByTerminal) !== 0) return RefundWay.Terminal;
    const { paymentId } = this.pageOf(ticketId);
    return paymentId[this.rowOf(ticketId)] === 0 ? RefundWay.Cash : RefundWay.Card;
  }

  /**
   * Notes that an account has paid for the ticket or a part of it. Refunds then go to the account, not to a
   * payment service.
   */
  notePaidByAccount(ticketId: number): void {
    const page = this.pageOf(ticketId);
    const at = this.rowOf(ticketId);
    page.paymentId[at] = 0;
    page.flags[at] &= ~(TicketFlag.PaidOutside | TicketFlag.ByTerminal);
  }

  /** Notes the method of the payment that bought the ticket from its former holder. */
  notePaymentMethod(ticketId: number, way: RefundWay, paymentId: number): void {
    const page = this.pageOf(ticketId);
    const at = this.rowOf(ticketId);
    page.paymentId[at] = paymentId;
    page.flags[at] &= ~(TicketFlag.PaidOutside | TicketFlag.ByTerminal);
    if (way !== RefundWay.Account) page.flags[at] |= TicketFlag.PaidOutside;
    if (way === RefundWay.Terminal) page.flags[at] |= TicketFlag.ByTerminal;
  }

  /** Issues a valid ticket. The caller fills in the columns. @returns its id */
  issue(soldAt = 0): number {
    const ticketId = this.lastId + 1;
    const page = this.makeRoom(ticketId);
    page.status[this.rowOf(ticketId)] = TicketStatus.Valid;
    page.soldAt[this.rowOf(ticketId)] = soldAt;
    this.validCount++;
    return ticketId;
  }

  /** Voids the code of a ticket, and gives it a new one. */
  replaceCode(ticketId: number, voidedAt = 0): void {
    const { issue, voidedAt: times } = this.pageOf(ticketId);
    const at = this.rowOf(ticketId);
    times[at] = voidedAt;
    issue[at] = Math.max(issue[at], this.issuesSkippedThrough) + 1;
  }

  /** Makes room for a ticket. @returns its page */
  makeRoom(ticketId: number): TicketPage {
    const number = Math.floor(ticketId / ticketsPerPage);
    let page = this.pages.get(number);
    if (page === undefined) this.pages.set(number, (page = new TicketPage(ticketsPerPage)));
    page.count++;
    this.count++;
    this.lastId = Math.max(this.lastId, ticketId);
    return page;
  }

  /** Marks a ticket as refunded, and no longer valid. */
  cancel(ticketId: number, voidedAt = 0): void {
    this.pageOf(ticketId).voidedAt[this.rowOf(ticketId)] = voidedAt;
    this.pageOf(ticketId).status[this.rowOf(ticketId)] = TicketStatus.Refunded;
    this.validCount--;
  }

  forget(ticketId: number): void {
    const page = this.pageOf(ticketId);
    if (this.statusOf(ticketId) === TicketStatus.Valid) this.validCount--;
    page.status[this.rowOf(ticketId)] = 0;
    page.count--;
    this.count--;
    if (page.count === 0) this.pages.delete(Math.floor(ticketId / ticketsPerPage));
  }

  /** Finds the next ticket by id, or 0. */
  next(ticketId: number): number {
    let next = ticketId + 1;
    while (next <= this.lastId) {
      const page = this.pages.get(Math.floor(next / ticketsPerPage));
      if (page === undefined) next = this.pageBeginAfter(next);
      else if (page.status[next % ticketsPerPage] === 0) next++;
      else return next;
    }
    return 0;
  }

  /**
   * Finds the next ticket of a show, an account or an order, or 0. The search is fast even among millions of tickets.
   */
  nextOf(column: TicketOwner, value: number, ticketId: number): number {
    let next = ticketId + 1;
    while (next <= this.lastId) {
      const from = next % ticketsPerPage;
      const page = this.pages.get(Math.floor(next / ticketsPerPage));
      const row = page === undefined ? -1 : page[column].indexOf(value, from);
      if (page === undefined) next = this.pageBeginAfter(next);
      else if (row < 0) next += ticketsPerPage - from;
      else if (page.status[row] === 0) next += row - from + 1;
      else return next + row - from;
    }
    return 0;
  }

  ofShow(showId: number): number[] {
    return this.allOf("showId", showId);
  }

  allOf(column: TicketOwner, value: number): number[] {
    const ticketIds: number[] = [];
    let ticketId = this.nextOf(column, value, 0);
    for (; ticketId !== 0; ticketId = this.nextOf(column, value, ticketId)) ticketIds.push(ticketId);
    return ticketIds;
  }

  copyState(copy: ArrayCopier): TicketsCopy {
    const pages = Array.from(
      this.pages,
      ([number, page]) => [number, copyTable(ticketFields, page, copy)] as const,
    );
    return { lastId: this.lastId, pages };
  }

  /** Takes over copied tickets, which can then only be read. */
  adoptState({ lastId, pages }: TicketsCopy): void {
    this.lastId = lastId;
    for (const [number, page] of pages) this.pages.set(number, page as TicketPage);
  }

  /** Finds the first id of the next page that has tickets; Infinity without one. */
  private pageBeginAfter(ticketId: number): number {
    for (const number of this.pages.keys()) {
      if (number * ticketsPerPage > ticketId) return number * ticketsPerPage;
    }
    return Infinity;
  }
}
