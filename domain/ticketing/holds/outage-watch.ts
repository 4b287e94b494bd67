import type { Context } from "../../contract/context.ts";
import { encoders, HoldStatus } from "../ticketing-messages.ts";
import { OUTAGES, UNPAID_ORDER_EMAILS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import { reserved } from "./hold-deadlines.ts";

const intervalUs = 5_000_000;

/**
 * Detects outages of the cluster with a timer that runs while seats are held: it fires late only after an
 * outage. Customers could not pay during the outage, so the watch extends their holds by its length.
 */
export class OutageWatch {
  /** Time at which the timer is due; 0 without a timer. */
  dueAt = 0;
  private readonly timer = new encoders.OutageWatch();

  constructor(private readonly office: Pick<Office, "limits" | "holds" | "deadlines">) {}

  /** Starts the timer when seats are held. Hot path. */
  begin(context: Context): void {
    if (this.dueAt !== 0 || context.version < OUTAGES || this.office.limits.outageUs === Infinity) return;
    this.dueAt = context.now + intervalUs;
    this.timer.schedule(context, this.dueAt, 0);
  }

  /** True if a hold whose deadline has passed lasts longer, because the cluster was away. */
  mayKeep(slot: number, context: Context): boolean {
    const { holds, deadlines } = this.office;
    const isMissed = this.hasMissed(holds.deadline[slot], context);
    return isMissed && deadlines.lastUntil(slot, context.now + intervalUs, context) > context.now;
  }

  /** True if the deadline passed during an outage. */
  private hasMissed(deadline: number, { now, version }: Context): boolean {
    return version >= OUTAGES && now - deadline >= this.office.limits.outageUs;
  }

  /** Keeps a hold whose deadline passed during an outage, until the watch extends all holds. */
  keep(slot: number, context: Context): void {
    this.office.deadlines.keepUntil(slot, context.now + intervalUs, context);
  }

  /** Handles the timer. @returns the slots of the holds that last longer */
  look(context: Context): number[] {
    const { holds, deadlines } = this.office;
    const awayUs = context.now - (this.dueAt - intervalUs); // The outage may have begun right after the timer was set.
    const wasAway = this.hasMissed(this.dueAt, context);
    const longer = wasAway ? holds.slotsById().filter((slot) => this.hasLostTime(slot, context)) : [];
    for (const slot of longer) {
      deadlines.keepUntil(slot, holds.deadline[slot] + awayUs, context);
      if (holds.placedAt[slot] !== 0) holds.placedAt[slot] += awayUs;
    }
    this.dueAt = 0;
    if (holds.pendingCount > 0) this.begin(context);
    return longer;
  }

  /** A reservation keeps the deadline that its guest was told, unless that fell into the outage. */
  private hasLostTime(slot: number, { now, version }: Context): boolean {
    const { status, extended, deadline } = this.office.holds;
    const isDated = version >= UNPAID_ORDER_EMAILS && extended[slot] === reserved;
    return status[slot] === HoldStatus.Pending && (!isDated || deadline[slot] <= now + intervalUs);
  }
}
