import type { Context } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, effects, encoders, type Outcome } from "../ticketing-messages.ts";

const checkUs = 5_000_000;

/**
 * Checks each open card payment at the payment service, because a webhook may be lost.
 *
 * A payment has either one timer or one effect: the timer starts the effect, and its outcome sets the next timer. So a
 * slow service gets fewer requests, and a check that hangs delays no other. The last check comes after the payment's
 * outcome, and closes a page on which the guest could still pay, as after a sale at the window.
 */
export class PaymentChecks {
  constructor(protected readonly office: Pick<Office, "payments" | "paymentPolling">) {}

  start(paymentId: number, context: Context): void {
    schedule(paymentId, checkUs, context);
  }

  onPaymentCheckDue({ paymentId, pauseUs }: Decoder<"PaymentCheckDue">, context: Context): void {
    const isLast = !this.office.payments.open.has(paymentId);
    effects.CheckPayment.start(context, { paymentId, pauseUs, isLast });
  }

  onCheckPaymentOutcome(outcome: Outcome<"CheckPayment">, context: Context): void {
    const { paymentId, pauseUs, isLast } = outcome.fields;
    if (isLast || outcome.status === "unknown") return; // Another outcome follows an unknown one.
    // Nodes without a payment service may get it back with the next deployment. Its pages last a day.
    const isWatched = outcome.status !== "succeeded" || outcome.result.isWatched;
    if (isWatched || pauseUs < DAY_US) schedule(paymentId, isWatched ? checkUs : 2 * pauseUs, context);
  }
}

function schedule(paymentId: number, pauseUs: number, context: Context): void {
  new encoders.PaymentCheckDue()
    .schedule(context, context.now + pauseUs, paymentId)
    .set({ paymentId, pauseUs });
}
