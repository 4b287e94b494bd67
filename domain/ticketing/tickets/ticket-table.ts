import type { ArrayCopier } from "../../contract/context.ts";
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
import { TicketStatus } from "../ticketing-messages.ts";
import {
  EXCHANGE_NOTICES,
  KEPT_AMOUNTS,
  LATE_SCANS,
  ORDERS,
  PRODUCTS,
  RESALE_CAPS,
  TRANSFER_REVISIONS,
  WIDER_STATE,
} from "../ticketing-versions.ts";
import { Ticket, TicketFlag } from "./ticket.ts";
import { invariant } from "../../contract/values/invariant.ts";

/** Tickets of one page: a power of two, so that a few bits of the ticket's id are its row. */
const ticketsPerPage = 8_192;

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
  /** `Ticket.exchangeNoticeMinutes` plus 1; 0 without one. */
  exchangeNotice: since(EXCHANGE_NOTICES, u32, 0),
  /** Number of times that a holder has withdrawn its offered transfers. */
  withdrawnCount: since(TRANSFER_REVISIONS, u32, 0),
  /** For an add-on, its id less that of the ticket that it belongs to; otherwise 0. */
  parentOffset: since(PRODUCTS, u8, 0),
};

/** Page of tickets with consecutive ids, in columns. */
export class TicketPage extends tableOf(ticketFields) {
  /** Number of remembered tickets on the page. */
  count = 0;
}

export type NewTicket = Pick<
  Ticket,
  | "showId"
  | "accountId"
  | "holdId"
  | "orderId"
  | "seat"
  | "section"
  | "price"
  | "fee"
  | "priceType"
  | "priceList"
  | "isByOffice"
  | "isSubscription"
  | "soldAt"
  | "parentId"
>;

export type TicketOwner = "showId" | "accountId" | "orderId";

export interface TicketsCopy {
  readonly lastId: number;
  readonly pages: readonly (readonly [number: number, page: TableOf<typeof ticketFields>])[];
}

/**
 * Pages of tickets by id, from 1. Refunded tickets stay, so that the holder of a seat can be found. When a
 * show leaves memory, the table forgets its tickets, and drops pages without tickets.
 *
 * Rules use `add`, and the views of `get`, `known`, `all` and `of`. Pages and rows are for `Ticket` and for snapshots.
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
  /** Code of the voucher that has discounted a ticket, by the ticket's id. Later holders do not learn it. */
  readonly voucherCodes: Map<number, string> = new Map();
  /** Quotas into which the ticket of a product is checked in, by the ticket's id. */
  readonly entrances: Map<number, readonly number[]> = new Map();
  /** Pages by number, in ascending order. Partitions and restores leave wide gaps. */
  private readonly pages = new Map<number, TicketPage>();

  get(ticketId: number): Ticket | undefined {
    const page = this.pages.get(Math.floor(ticketId / ticketsPerPage));
    const row = this.rowOf(ticketId);
    return page === undefined || page.status[row] === 0 ? undefined : new Ticket(ticketId, page, row);
  }

  /** Returns a ticket that must be there, such as one that `selectTickets` has accepted. */
  known(ticketId: number): Ticket {
    const ticket = this.get(ticketId);
    invariant(ticket !== undefined);
    return ticket;
  }

  /** Iterates over all tickets after an id, in the order of their ids. */
  *all(afterId: number = 0): Generator<Ticket> {
    for (let id = this.next(afterId); id !== 0; id = this.next(id)) yield this.known(id);
  }

  /** Iterates over the tickets of a show, an account or an order, in the order of their ids. */
  *of(
    owner: TicketOwner,
    ownerId: number,
    afterId: number = 0,
    countMax: number = Infinity,
  ): Generator<Ticket> {
    let id = afterId;
    for (let count = 0; count < countMax; count++) {
      id = this.nextOf(owner, ownerId, id);
      if (id === 0) return;
      yield this.known(id);
    }
  }

  insideOf(ticketId: number): readonly number[] {
    return this.entrances.get(ticketId) ?? [];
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
    return this.get(ticketId)?.showId ?? 0;
  }

  /** Adds a valid ticket that its account has paid. @returns its id */
  add(ticket: NewTicket): number {
    const ticketId = this.issue(ticket.soldAt);
    const page = this.pageOf(ticketId);
    const row = this.rowOf(ticketId);
    page.showId[row] = ticket.showId;
    page.accountId[row] = ticket.accountId;
    page.holdId[row] = ticket.holdId;
    page.orderId[row] = ticket.orderId;
    page.seat[row] = ticket.seat;
    page.section[row] = ticket.section;
    page.price[row] = ticket.price;
    page.fee[row] = ticket.fee;
    page.priceType[row] = ticket.priceType;
    page.priceList[row] = ticket.priceList;
    page.parentOffset[row] = ticket.parentId === 0 ? 0 : ticketId - ticket.parentId;
    page.flags[row] =
      (ticket.isByOffice ? TicketFlag.ByOffice : 0) | (ticket.isSubscription ? TicketFlag.Subscription : 0);
    return ticketId;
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
    if (page.status[this.rowOf(ticketId)] === TicketStatus.Valid) this.validCount--;
    page.status[this.rowOf(ticketId)] = 0;
    this.voucherCodes.delete(ticketId);
    this.entrances.delete(ticketId);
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
