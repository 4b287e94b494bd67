import type { Context } from "../../contract/context.ts";
import { reserved } from "../holds/hold-deadlines.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders, HoldStatus } from "../ticketing-messages.ts";
import { UNPAID_ORDER_EMAILS } from "../ticketing-versions.ts";

/** A reminder comes when a quarter of the time is left, and at most this long before the deadline. */
const reminderLeadUsMax = 3 * 86_400_000_000;
/** A checkout reserves its holds one after the other. Those whose deadlines are this close share their emails. */
const sameDeadlineUs = 60_000_000;

/** Tells the buyer of an unpaid order that its reservation is about to end, and that it has ended. */
export class ReservationNotices {
  private readonly reminder = new encoders.PaymentReminder();

  constructor(private readonly office: Pick<Office, "holds" | "deposits" | "ledger" | "emailHandlers">) {}

  /** Returns the order of a pending hold that is reserved, invoiced or partly paid; 0 for a cart. Hot path. */
  orderOf(slot: number, { version }: Context): number {
    const { holds, deposits } = this.office;
    if (version < UNPAID_ORDER_EMAILS || holds.status[slot] !== HoldStatus.Pending) return 0;
    const { orderId } = holds.noteOf(slot);
    return holds.extended[slot] === reserved || (orderId !== 0 && deposits.of(orderId).length > 0)
      ? orderId
      : 0;
  }

  planReminder(slot: number, context: Context): void {
    const { id, deadline } = this.office.holds;
    if (context.version < UNPAID_ORDER_EMAILS) return;
    const leadUs = Math.min(reminderLeadUsMax, Math.floor((deadline[slot] - context.now) / 4));
    this.reminder.schedule(context, deadline[slot] - leadUs, id[slot]);
  }

  /** Cancels the reminder of a hold that has ended in any way. Hot path. */
  holdChanged(slot: number, context: Context): void {
    const { id, extended, status } = this.office.holds;
    const isOver = extended[slot] === reserved && status[slot] !== HoldStatus.Pending;
    if (isOver && context.version >= UNPAID_ORDER_EMAILS) this.reminder.cancel(context, id[slot]);
  }

  onPaymentReminder({ key }: Decoder<"PaymentReminder">, context: Context): void {
    const { holds, emailHandlers } = this.office;
    const slot = holds.find(key);
    const orderId = this.orderOf(slot, context);
    if (orderId === 0) return;
    const deadline = holds.deadline[slot];
    if (deadline - context.now > reminderLeadUsMax) return this.planReminder(slot, context); // The show has moved.
    if (this.endingWith(slot, orderId)[0] !== slot) return;
    emailHandlers.note("payment-reminder", holds.accountId[slot], holds.showId[slot], context, {
      orderId,
      deadline,
    });
  }

  /** Notes the email about a hold that has just expired or was released. @param orderId result of `orderOf` before that */
  ended(slot: number, orderId: number, context: Context): void {
    const { holds, emailHandlers } = this.office;
    if (orderId === 0) return;
    const isExpired = holds.status[slot] === HoldStatus.TimedOut;
    if (isExpired && this.endingWith(slot, orderId).length > 0) return;
    const kind = isExpired ? "order-expired" : "order-cancelled";
    emailHandlers.note(kind, holds.accountId[slot], holds.showId[slot], context, { orderId });
  }

  /** Lists the pending holds of an order that end at about the same time as one of its holds. */
  private endingWith(slot: number, orderId: number): number[] {
    const { accountId, deadline } = this.office.holds;
    const { slots } = this.office.ledger.unpaidOf(orderId, accountId[slot]);
    return slots.filter((other) => Math.abs(deadline[other] - deadline[slot]) <= sameDeadlineUs);
  }
}
