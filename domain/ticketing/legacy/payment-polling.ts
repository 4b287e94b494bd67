import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isCardPayment } from "../payments/payment-book.ts";
import { type Decoder, effects, encoders, type Outcome } from "../ticketing-messages.ts";
import { PAYMENT_CHECKS } from "../ticketing-versions.ts";

const pollUs = 2_000_000;

/** Version 4: one timer and one effect poll all open card payments. `PaymentChecks` has replaced them. */
export class PaymentPolling {
  constructor(private readonly office: Pick<Office, "payments">) {}

  /** The timer has a fixed beat, so that further payments do not put it off. */
  pollSoon(context: Context): void {
    const { now, version } = context;
    if (version !== PAYMENT_CHECKS) return;
    new encoders.PaymentsGoOn().schedule(context, now - (now % pollUs) + pollUs, 0);
  }

  /** Keeps polling while a card payment is open. */
  pollOpen(context: Context): void {
    if ([...this.office.payments.open.values()].some(isCardPayment)) this.pollSoon(context);
  }

  onPaymentsGoOn(_timer: Decoder<"PaymentsGoOn">, context: Context): void {
    if (context.version !== PAYMENT_CHECKS) return;
    if (effects.CheckPayments.count(context) === 0) effects.CheckPayments.start(context, {});
  }

  onCheckPaymentsOutcome(outcome: Outcome<"CheckPayments">, context: Context): void {
    if (outcome.status !== "succeeded" || outcome.result.isWatched) this.pollOpen(context);
  }
}
