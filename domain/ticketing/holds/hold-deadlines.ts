import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { encoders } from "../ticketing-messages.ts";
import { UNPAID_SEATS_RETURN } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/** Value of `HoldTable.extended` for a hold with a later payment date. */
export const reserved = 2;

/** Limits and moves the deadlines of pending holds. Hot path: no allocation. */
export class HoldDeadlines {
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(private readonly office: Pick<Office, "holds" | "payments">) {}

  /** Extends the deadline of a pending hold, unless it is already later. */
  keepUntil(slot: number, wanted: number, context: Context): void {
    const deadline = this.lastUntil(slot, wanted, context);
    if (deadline > this.office.holds.deadline[slot]) this.setDeadline(slot, deadline, context);
  }

  /**
   * Limits the deadline of a hold: seats from before the beginning of the show are free then, unless a payment
   * service has reserved the money for them. The office's short holds at the window stay.
   */
  lastUntil(slot: number, wanted: number, { version }: Context): number {
    if (version < UNPAID_SEATS_RETURN) return wanted;
    const { holds, payments } = this.office;
    const { startsAt } = holds.showAt(slot).terms;
    const isShort = holds.byOffice[slot] === 1 && holds.extended[slot] !== reserved;
    if (wanted <= startsAt || holds.placedAt[slot] >= startsAt || isShort) return wanted;
    return payments.isAuthorised(holds.id[slot]) ? wanted : startsAt;
  }

  /**
   * Adapts the holds of a show to its new beginning. Holds that ended with the former one last longer.
   * @returns the slots of the changed holds
   */
  moveDeadlines(show: Show, formerStart: number, context: Context): number[] {
    const { holds } = this.office;
    const { id, holdDurationUs, payLaterUs } = show.terms;
    return holds.pendingOf("showId", id).filter((slot) => {
      const before = holds.deadline[slot];
      const lastsUs = holds.extended[slot] === reserved ? payLaterUs : holdDurationUs;
      const wasCut = before === formerStart;
      const wanted = wasCut ? Math.max(before, context.now + lastsUs) : before;
      const deadline = Math.max(context.now, this.lastUntil(slot, wanted, context));
      if (deadline !== before) this.setDeadline(slot, deadline, context);
      return deadline !== before;
    });
  }

  private setDeadline(slot: number, deadline: number, context: Context): void {
    const { holds } = this.office;
    holds.deadline[slot] = deadline;
    this.holdEnds.schedule(context, deadline, holds.id[slot]);
  }
}
