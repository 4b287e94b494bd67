import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { encoders } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "./hold.ts";
import { unpaidUntil } from "../products/entry-times.ts";

/** Limits and moves the deadlines of pending holds. */
export class HoldDeadlines {
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(private readonly office: Pick<Office, "holds" | "payments">) {}

  /** Extends the deadline of a pending hold, unless it is already later. */
  keepUntil(hold: Hold, wanted: number, context: Context): void {
    const deadline = this.lastUntil(hold, wanted, context);
    if (deadline > hold.deadline) this.setDeadline(hold, deadline, context);
  }

  /**
   * Limits the deadline of a hold: seats from before the beginning of the show are free then, unless a payment
   * service has reserved the money for them. The office's short holds at the window stay.
   */
  lastUntil(hold: Hold, wanted: number, _context: Context): number {
    const { payments } = this.office;
    const startsAt = unpaidUntil(hold, hold.placedAt);
    const isShort = hold.isByOffice && !hold.isReserved;
    if (wanted <= startsAt || hold.placedAt >= startsAt || isShort) return wanted;
    return payments.isAuthorised(hold.id) ? wanted : startsAt;
  }

  /**
   * Adapts the holds of a show to its new beginning. Holds that ended with the former one last longer.
   * @returns the changed holds
   */
  moveDeadlines(show: Show, formerStart: number, context: Context): Hold[] {
    const { holds } = this.office;
    const { id, holdDurationUs, payLaterUs } = show.terms;
    return holds.listPending("showId", id).filter((hold) => {
      const before = hold.deadline;
      const lastsUs = hold.isReserved ? payLaterUs : holdDurationUs;
      const wasCut = before === formerStart;
      const wanted = wasCut ? Math.max(before, context.now + lastsUs) : before;
      const deadline = Math.max(context.now, this.lastUntil(hold, wanted, context));
      if (deadline !== before) this.setDeadline(hold, deadline, context);
      return deadline !== before;
    });
  }

  private setDeadline(hold: Hold, deadline: number, context: Context): void {
    hold.deadline = deadline;
    this.holdEnds.schedule(context, deadline, hold.id);
  }
}
