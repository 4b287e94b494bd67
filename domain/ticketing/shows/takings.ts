import { taxIn } from "../prices/share.ts";
import type { Show } from "../halls/show.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { RefundWay, SalePhase } from "../ticketing-messages.ts";
import { MATCHING_REPORTS, RECEIPT_SUMS } from "../ticketing-versions.ts";
import type { Ticket } from "../tickets/ticket.ts";

/** Revenue of tickets, in minor units of their asset. */
export class Takings {
  /** Number of valid tickets. */
  ticketCount = 0;
  refundedCount = 0;
  /** Revenue for the payee: valid tickets, and what it kept of refunded ones. */
  paidAmount = 0;
  /** Part of the revenue that the payee kept of refunded tickets. */
  keptAmount = 0;
  /** Tax contained in the revenue. */
  taxAmount = 0;
  /** Booking fees paid in addition to the revenue. */
  feeAmount = 0;
  /** Sums of the receipts in cash, and by card or bank transfer. */
  cashAmount = 0;
  cardAmount = 0;
  /** Part whose payment was reversed. */
  unpaidAmount = 0;
  /** Tickets of a cancelled show that were not paid back yet, and their price. */
  owedCount = 0;
  owedAmount = 0;

  /** @param version before 7, shows have no sums of receipts, and the methods that paid for their tickets stand in */
  constructor(private readonly version: number = 0) {}

  addReceipts({ cashReceipts, cardReceipts }: Show): void {
    this.cashAmount += cashReceipts;
    this.cardAmount += cardReceipts;
  }

  /** @param charges the ticket's shares in the ledger; undefined if its columns have its one payment */
  add(show: Show, ticket: Ticket, charges?: readonly Charge[]): void {
    const { isValid } = ticket;
    if (isValid && show.phase === SalePhase.Cancelled) {
      this.owedCount++;
      this.owedAmount += ticket.price;
      if (this.version < MATCHING_REPORTS) return;
    }
    const price = earnedWith(ticket);
    const fee = isValid ? ticket.fee : Math.min(ticket.fee, ticket.keptAmount);
    if (isValid) this.ticketCount++;
    else {
      this.refundedCount++;
      this.keptAmount += price;
    }
    this.paidAmount += price;
    this.feeAmount += fee;
    this.taxAmount += taxIn(price, show.taxOf(ticket.priceType));
    for (const { amount, isUnpaid } of charges ?? []) if (isUnpaid === true) this.unpaidAmount += amount;
    if (this.version >= RECEIPT_SUMS) return;
    if (charges === undefined) return this.addOutside(ticket.refundMethod, price + fee);
    for (const { way, amount, isUnpaid } of charges) if (isUnpaid !== true) this.addOutside(way, amount);
  }

  private addOutside(way: RefundWay, amount: number): void {
    if (way === RefundWay.Cash) this.cashAmount += amount;
    else if (way !== RefundWay.Account) this.cardAmount += amount;
  }

  /** Returns the figures for a reply. Those that earlier versions do not know are absent if they are 0. */
  toReply() {
    const { ticketCount, refundedCount, paidAmount, taxAmount, feeAmount, cashAmount, cardAmount } = this;
    const { keptAmount, owedCount, owedAmount, unpaidAmount } = this;
    return {
      ticketCount,
      refundedCount,
      paidAmount,
      taxAmount,
      feeAmount,
      cashAmount: Math.max(0, cashAmount),
      cardAmount: Math.max(0, cardAmount),
      cashDeficitAmount: cashAmount < 0 ? -cashAmount : undefined,
      cardDeficitAmount: cardAmount < 0 ? -cardAmount : undefined,
      keptAmount: keptAmount || undefined,
      owedCount: owedCount || undefined,
      owedAmount: owedAmount || undefined,
      unpaidAmount: unpaidAmount || undefined,
    };
  }
}

/** Calculates the payee's revenue of a ticket: its price without the fee, or what was kept of it. */
export function earnedWith(ticket: Ticket): number {
  return Math.max(0, ticket.retainedAmount - ticket.fee);
}
