import { taxIn } from "../prices/share.ts";
import type { Show } from "../halls/show.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { TicketFlag, type TicketPage } from "../tickets/ticket-table.ts";
import { RefundWay, SalePhase, TicketStatus } from "../ticketing-messages.ts";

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
  /**
   * Part of revenue and fees that was paid in cash at the window. `cardAmount` is the part that was paid by
   * card or bank transfer.
   */
  cashAmount = 0;
  cardAmount = 0;
  /** Part whose payment was reversed. */
  unpaidAmount = 0;
  /** Tickets of a cancelled show that were not paid back yet, and their price. */
  owedCount = 0;
  owedAmount = 0;

  /** @param charges the ticket's shares in the ledger; undefined if its columns have its one payment */
  addTicket({ terms, phase }: Show, page: TicketPage, at: number, charges?: readonly Charge[]): void {
    const isValid = page.status[at] === TicketStatus.Valid;
    if (isValid && phase === SalePhase.Cancelled) {
      this.owedCount++;
      this.owedAmount += page.price[at];
      return;
    }
    const price = earnedWith(page, at);
    const fee = isValid ? page.fee[at] : Math.min(page.fee[at], page.keptAmount[at]);
    if (isValid) this.ticketCount++;
    else {
      this.refundedCount++;
      this.keptAmount += price;
    }
    this.paidAmount += price;
    this.feeAmount += fee;
    this.taxAmount += taxIn(price, terms.taxPpm);
    if (charges === undefined) return this.addOutside(paymentMethodOf(page, at), price + fee);
    for (const { way, amount, isUnpaid } of charges) {
      if (isUnpaid === true) this.unpaidAmount += amount;
      else this.addOutside(way, amount);
    }
  }

  private addOutside(way: RefundWay, amount: number): void {
    if (way === RefundWay.Cash) this.cashAmount += amount;
    else if (way !== RefundWay.Account) this.cardAmount += amount;
  }

  /** Returns the figures for a reply. Those that earlier versions do not know are absent if they are 0. */
  toReply() {
    const { keptAmount, owedCount, owedAmount, unpaidAmount, ...figures } = this;
    return {
      ...figures,
      keptAmount: keptAmount || undefined,
      owedCount: owedCount || undefined,
      owedAmount: owedAmount || undefined,
      unpaidAmount: unpaidAmount || undefined,
    };
  }
}

/** Calculates the payee's revenue of a ticket: its price without the fee, or what was kept of it. */
export function earnedWith(page: TicketPage, at: number): number {
  const paid = page.status[at] === TicketStatus.Valid ? page.price[at] : page.keptAmount[at];
  return Math.max(0, paid - page.fee[at]);
}

function paymentMethodOf({ flags, paymentId }: TicketPage, at: number): RefundWay {
  if ((flags[at] & TicketFlag.PaidOutside) === 0) return RefundWay.Account;
  const isByCard = paymentId[at] !== 0 || (flags[at] & TicketFlag.ByTerminal) !== 0;
  return isByCard ? RefundWay.Card : RefundWay.Cash;
}
