import type { Context } from "../../contract/context.ts";
import { encoders } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "./hold.ts";

const intervalUs = 5_000_000;

/**
 * Detects outages of the cluster with a timer that runs while seats are held: it fires late only after an
 * outage. Customers could not pay during the outage, so the watch extends their holds by its length.
 */
export class OutageWatch {
  /** Time at which the timer is due; 0 without a timer. */
  dueAt = 0;
  private readonly timer = new encoders.OutageWatch();

  constructor(protected readonly office: Pick<Office, "limits" | "holds" | "deadlines">) {}

  /** Starts the timer when seats are held. Hot path. */
  begin(context: Context): void {
    if (this.dueAt !== 0 || this.office.limits.outageUs === Infinity) return;
    this.dueAt = context.now + intervalUs;
    this.timer.schedule(context, this.dueAt, 0);
  }

  /** True if a hold whose deadline has passed lasts longer, because the cluster was away. */
  mayKeep(hold: Hold, context: Context): boolean {
    const { deadlines } = this.office;
    const isMissed = this.hasMissed(hold.deadline, context);
    return isMissed && deadlines.lastUntil(hold, context.now + intervalUs, context) > context.now;
  }

  /** True if the deadline passed during an outage. */
  protected hasMissed(deadline: number, { now }: Context): boolean {
    return now - deadline >= this.office.limits.outageUs;
  }

  /** Keeps a hold whose deadline passed during an outage, until the watch extends all holds. */
  keep(hold: Hold, context: Context): void {
    this.office.deadlines.keepUntil(hold, context.now + intervalUs, context);
  }

  /** Handles the timer. @returns the holds that last longer */
  extendHolds(context: Context): Hold[] {
    const { holds, deadlines } = this.office;
    const awayUs = context.now - (this.dueAt - intervalUs); // The outage may have begun right after the timer was set.
    const wasAway = this.hasMissed(this.dueAt, context);
    const longer = wasAway ? holds.allPending().filter((hold) => this.hasLostTime(hold, context)) : [];
    for (const hold of longer) {
      deadlines.keepUntil(hold, hold.deadline + awayUs, context);
      if (hold.placedAt !== 0) hold.placedAt += awayUs;
    }
    this.dueAt = 0;
    if (holds.pendingCount > 0) this.begin(context);
    return longer;
  }

  /** A reservation keeps the deadline that its guest was told, unless that fell into the outage. */
  protected hasLostTime(hold: Hold, { now }: Context): boolean {
    return !hold.isReserved || hold.deadline <= now + intervalUs;
  }
}
