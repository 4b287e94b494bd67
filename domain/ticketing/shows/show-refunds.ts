import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { TicketStatus } from "../ticketing-messages.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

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
    const valid: number[] = [];
    const next = (ticketId: number): number => tickets.nextOf("showId", showId, ticketId);
    let id = next(this.doneUpTo.get(showId) ?? 0);
    for (; id !== 0 && valid.length <= stepMax; id = next(id)) {
      // The guest has to come for the money, and the ticket stays valid until then.
      const isAtWindow = context.version >= REFUND_METHODS && this.office.charges.isPaidAtWindow(id);
      if (tickets.statusOf(id) === TicketStatus.Valid && !isAtWindow) valid.push(id);
    }
    for (const ticketIds of this.byOrder(valid.slice(0, stepMax))) {
      const refund = refunds.refund(ticketIds, { keptAmount: 0, isFeeRefunded: true }, context);
      if (refund instanceof Rejection) return context.now + retryUs;
      events.refund(refund, context);
      this.doneUpTo.set(showId, ticketIds.at(-1)!);
    }
    if (valid.length <= stepMax) this.doneUpTo.delete(showId);
    return valid.length > stepMax ? context.now + stepUs : undefined;
  }

  /** Joins neighbouring tickets of an order, whose buyer then gets one refund and one email. */
  private byOrder(ticketIds: readonly number[]): number[][] {
    const { tickets } = this.office;
    const runs: number[][] = [];
    for (const id of ticketIds) {
      const run = runs.at(-1);
      const isAlike =
        run !== undefined &&
        tickets.orderOf(id) !== 0 &&
        tickets.orderOf(id) === tickets.orderOf(run[0]) &&
        tickets.refundMethodOf(id) === tickets.refundMethodOf(run[0]) &&
        // A refund frees places of one general-admission area.
        tickets.pageOf(id).section[tickets.rowOf(id)] ===
          tickets.pageOf(run[0]).section[tickets.rowOf(run[0])];
      if (isAlike) run.push(id);
      else runs.push([id]);
    }
    return runs;
  }
}
