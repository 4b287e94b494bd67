import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders, HoldStatus } from "../ticketing-messages.ts";
import type { Hold } from "../holds/hold.ts";

/** A reminder comes when a quarter of the time is left, and at most this long before the deadline. */
const reminderLeadUsMax = 3 * 86_400_000_000;
/** A checkout reserves its holds one after the other. Those whose deadlines are this close share their emails. */
const sameDeadlineUs = 60_000_000;

/** Tells the buyer of an unpaid order that its reservation is about to end, and that it has ended. */
export class ReservationNotices {
  private readonly reminder = new encoders.PaymentReminder();

  constructor(private readonly office: Pick<Office, "holds" | "deposits" | "ledger" | "emailHandlers">) {}

  /** Returns the order of a pending hold that is reserved, invoiced or partly paid; 0 for a cart. Hot path. */
  orderOf(hold: Hold | undefined, _context: Context): number {
    const { deposits } = this.office;
    if (!hold?.isPending) return 0;
    const { orderId } = hold.note;
    return hold.isReserved || (orderId !== 0 && deposits.of(orderId).length > 0) ? orderId : 0;
  }

  planReminder(hold: Hold, context: Context): void {
    const leadUs = Math.min(reminderLeadUsMax, Math.floor((hold.deadline - context.now) / 4));
    this.reminder.schedule(context, hold.deadline - leadUs, hold.id);
  }

  /** Cancels the reminder of a hold that has ended in any way. Hot path. */
  holdChanged(hold: Hold, context: Context): void {
    if (hold.isReserved && !hold.isPending) this.reminder.cancel(context, hold.id);
  }

  onPaymentReminder({ key }: Decoder<"PaymentReminder">, context: Context): void {
    const { holds, emailHandlers } = this.office;
    const hold = holds.get(key);
    const orderId = this.orderOf(hold, context);
    if (hold === undefined || orderId === 0) return;
    const { deadline } = hold;
    if (deadline - context.now > reminderLeadUsMax) return this.planReminder(hold, context); // The show has moved.
    if (this.endingWith(hold, orderId).at(0)?.id !== hold.id) return;
    emailHandlers.note("payment-reminder", hold.accountId, hold.showId, context, {
      orderId,
      deadline,
    });
  }

  /** Notes the email about a hold that has just expired or was released. @param orderId result of `orderOf` before that */
  ended(hold: Hold, orderId: number, context: Context): void {
    const { emailHandlers } = this.office;
    if (orderId === 0) return;
    const isExpired = hold.status === HoldStatus.TimedOut;
    if (isExpired && this.endingWith(hold, orderId).length > 0) return;
    const kind = isExpired ? "order-expired" : "order-cancelled";
    emailHandlers.note(kind, hold.accountId, hold.showId, context, { orderId });
  }

  /** Lists the pending holds of an order that end at about the same time as one of its holds. */
  private endingWith(hold: Hold, orderId: number): Hold[] {
    const { holds } = this.office.ledger.unpaidOf(orderId, hold.accountId);
    return holds.filter((other) => Math.abs(other.deadline - hold.deadline) <= sameDeadlineUs);
  }
}
