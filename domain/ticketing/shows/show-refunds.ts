import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { isPriceType } from "../products/product.ts";

/** Most tickets that one step refunds. */
const stepMax = 100;
const stepUs = 10_000;
/** Time until the next attempt if the payee's balance is too low. Refunds are never dropped. */
const retryUs = 3_600_000_000;

/** Refunds the tickets of a cancelled show in small steps. */
export class ShowRefunds {
  /** Last refunded ticket of each show, to find the next ones quickly. */
  private readonly doneUpTo = new Map<number, number>();

  constructor(
    private readonly office: Pick<Office, "tickets" | "charges" | "events" | "settlement" | "refunds">,
  ) {}

  /** Refunds some tickets. @returns the time of the next step; undefined if all tickets are refunded */
  refundSome(show: Show, context: Context): number | undefined {
    const { tickets, refunds, settlement, events } = this.office;
    const { id: showId } = show.terms;
    if (show.settledAmount > 0) settlement.settle(show, context);
    const valid: Ticket[] = [];
    for (const ticket of tickets.of("showId", showId, this.doneUpTo.get(showId))) {
      // The guest has to come for the money, and the ticket stays valid until then.
      const isAtWindow = context.version >= REFUND_METHODS && this.office.charges.isPaidAtWindow(ticket.id);
      if (ticket.isValid && !isAtWindow && valid.push(ticket) > stepMax) break;
    }
    for (const ticketIds of byOrder(valid.slice(0, stepMax))) {
      const refund = refunds.refund(ticketIds, { keptAmount: 0, isFeeRefunded: true }, context);
      if (refund instanceof Rejection) return context.now + retryUs;
      events.refund(refund, context);
      this.doneUpTo.set(showId, ticketIds.at(-1)!);
    }
    if (valid.length <= stepMax) this.doneUpTo.delete(showId);
    return valid.length > stepMax ? context.now + stepUs : undefined;
  }
}

/** Joins neighbouring tickets of an order, whose buyer then gets one refund and one email. @returns their ids */
function byOrder(tickets: readonly Ticket[]): number[][] {
  const runs: number[][] = [];
  for (const [nth, ticket] of tickets.entries()) {
    if (nth > 0 && isRefundedWith(ticket, tickets[nth - 1])) runs.at(-1)!.push(ticket.id);
    else runs.push([ticket.id]);
  }
  return runs;
}

function isRefundedWith({ orderId, refundMethod, section, priceType }: Ticket, other: Ticket): boolean {
  // A refund frees places of one general-admission area, or those of products.
  return (
    orderId !== 0 &&
    orderId === other.orderId &&
    refundMethod === other.refundMethod &&
    (section === other.section || !isPriceType(priceType))
  );
}
