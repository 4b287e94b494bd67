// Released exports that name a hold by its slot, or a ticket by its page and row.
import type { Context } from "../../contract/context.ts";
import { exchangedPrice as presentPrice, type WantedPlaces } from "../after-sale/exchanged-price.ts";
import type { HeldPlaces } from "../extensions/hook-subjects.ts";
import { changedDiscount as presentDiscount } from "../fairness/voucher-seats.ts";
import type { Show } from "../halls/show.ts";
import type { HoldTable } from "../holds/hold-table.ts";
import { Hold } from "../holds/hold.ts";
import type { Office } from "../office/office.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import * as priceTypes from "../prices/price-types.ts";
import * as prices from "../prices/seat-price.ts";
import { earnedWith as presentEarnings, Takings as PresentTakings } from "../shows/takings.ts";
import { RefundWay } from "../ticketing-messages.ts";
import { type TicketOwner, type TicketPage, TicketTable as PresentTable } from "../tickets/ticket-table.ts";
import { Ticket } from "../tickets/ticket.ts";

export const seatPrice = takingSlot(prices.seatPrice);
export const seatFee = takingSlot(prices.seatFee);
export const holdAmount = takingSlot(prices.holdAmount);
export const holdFee = takingSlot(prices.holdFee);
export const holdTax = takingSlot(prices.holdTax);
export const priceTypesAt = takingSlot(priceTypes.priceTypesAt);
export const reassignPriceTypes = takingSlot(priceTypes.reassignPriceTypes);

export function changedDiscount(
  office: Pick<Office, "holds" | "tickets">,
  slot: number,
  places: HeldPlaces,
  version: number,
): ReturnType<typeof presentDiscount> {
  return presentDiscount(office, new Hold(office.holds, slot), places, version);
}

export function exchangedPrice(
  from: Show,
  page: TicketPage,
  at: number,
  wanted: WantedPlaces,
  nth: number,
  context: Context,
  paid?: number,
): ReturnType<typeof presentPrice> {
  return presentPrice(from, ticketAt(page, at), wanted, nth, context, paid);
}

export function earnedWith(page: TicketPage, at: number): number {
  return presentEarnings(ticketAt(page, at));
}

export class Takings extends PresentTakings {
  addTicket(show: Show, page: TicketPage, at: number, charges?: readonly Charge[]): void {
    this.add(show, ticketAt(page, at), charges);
  }
}

export class TicketTable extends PresentTable {
  has(ticketId: number): boolean {
    return this.get(ticketId) !== undefined;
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

  refundMethodOf(ticketId: number): RefundWay {
    return this.get(ticketId)?.refundMethod ?? RefundWay.Account;
  }

  notePaidByAccount(ticketId: number): void {
    this.notePaymentMethod(ticketId, RefundWay.Account, 0);
  }

  notePaymentMethod(ticketId: number, way: RefundWay, paymentId: number): void {
    this.known(ticketId).notePayment(way, paymentId);
  }

  ofShow(showId: number): number[] {
    return this.allOf("showId", showId);
  }

  allOf(column: TicketOwner, value: number): number[] {
    return Array.from(this.of(column, value), ({ id }) => id);
  }
}

function takingSlot<Rest extends unknown[], Result>(
  present: (hold: Hold, ...rest: Rest) => Result,
): (show: Show, holds: HoldTable, slot: number, ...rest: Rest) => Result {
  return (_show, holds, slot, ...rest) => present(new Hold(holds, slot), ...rest);
}

/** A page does not know the ids of its tickets, and prices need none. */
const ticketAt = (page: TicketPage, at: number): Ticket => new Ticket(0, page, at);
