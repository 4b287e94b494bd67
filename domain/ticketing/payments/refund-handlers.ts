import type { Context } from "../../contract/context.ts";
import type { EmailKind } from "../emails/emails-part.ts";
import {
  type Decoder,
  effects,
  encoders,
  OrderStep,
  type Outcome,
  RejectionCode,
  ReversalStatus,
} from "../ticketing-messages.ts";
import { BOOKS, ORDER_OF_IDS, REFUND_EFFECTS } from "../ticketing-versions.ts";
import { type DueRefund, subjectOf } from "./payment-book.ts";
import type { Office } from "../office/office.ts";

/** Most disputes and outside refunds of one payment. */
const reversalsMax = 100;

/**
 * Pays refunds through the payment service. The venue must never pay twice, so the office may pay a refund itself only
 * if the service has refused it for good and the charge is not disputed. Cold path.
 */
export class RefundHandlers {
  constructor(private readonly office: Pick<Office, "payments" | "emailHandlers" | "timeline">) {}

  /** Starts the effect of a refund, for the part that the customer has not got in another way. A dispute defers it. */
  start(refundId: number, context: Context): void {
    const { refunds, reversals } = this.office.payments;
    const whole = refunds.get(refundId);
    if (context.version < REFUND_EFFECTS || whole === undefined) return;
    if (whole.isForOffice || whole.effectId !== 0 || reversals.isDisputed(whole)) return;
    const due = this.deduct(whole, context);
    if (due === undefined) return;
    const { paymentId, amount, reference } = due;
    const effectId = effects.RefundCard.start(context, { refundId, paymentId, amount, reference });
    refunds.set(refundId, { ...due, effectId, isRefused: false, isUnknown: false });
  }

  onRefundCardOutcome({ fields, status }: Outcome<"RefundCard">, context: Context): void {
    const due = this.office.payments.refunds.get(fields.refundId);
    if (due === undefined) return;
    if (status === "succeeded") return this.end(due, "money-back", context);
    const isRefused = status === "failed";
    const rest = this.deduct({ ...due, isRefused, isUnknown: !isRefused }, context);
    if (rest !== undefined && status === "unknown") this.awaitDispute(rest, context);
  }

  /**
   * A report of a reversal leaves a running refund alone, because an attempt may have paid it already. Only the one who has just
   * asked the payment service knows that none has.
   */
  onBeginRefund({ refundId }: Decoder<"BeginRefund">, context: Context): void {
    const { refunds, reversals, lastRefundId } = this.office.payments;
    if (refundId > lastRefundId) return context.reject(RejectionCode.UnknownPayment, refundId);
    const due = refunds.get(refundId);
    const isOfService = due !== undefined && !due.isForOffice && !due.isRefused;
    const rest = isOfService ? this.deduct({ ...due, isUnknown: false }, context) : undefined;
    if (rest !== undefined) this.awaitDispute(rest, context);
    const amount = rest === undefined || reversals.isDisputed(rest) ? 0 : rest.amount;
    new encoders.RefundBegun().reply(context).set({ refundId, amount });
  }

  onReportRefund({ refundId, isPaid }: Decoder<"ReportRefund">, context: Context): void {
    const due = this.office.payments.refunds.get(refundId);
    if (due === undefined) return context.reject(RejectionCode.UnknownPayment, refundId);
    new encoders.RefundNoted().reply(context).refundId = refundId;
    if (due.isForOffice) return; // The report is older than the notice that the money has come back.
    if (isPaid) return this.end(due, "money-back", context);
    effects.RefundCard.cancel(context, due.effectId);
    if (context.version >= BOOKS) this.deduct({ ...due, isRefused: true, isUnknown: false }, context);
    new encoders.RefundDue().publish(context).set(due);
  }

  onReopenRefund({ refundId, paymentId, amount }: Decoder<"ReopenRefund">, context: Context): void {
    const { payments } = this.office;
    const payment = payments.get(paymentId);
    if (payment === undefined) return context.reject(RejectionCode.UnknownPayment, paymentId);
    if (refundId > payments.lastRefundId) return context.reject(RejectionCode.UnknownPayment, refundId);
    if (amount === 0) return context.reject(RejectionCode.AmountOutOfRange, amount);
    new encoders.RefundNoted().reply(context).refundId = refundId;
    const effectId = payments.refunds.get(refundId)?.effectId ?? 0;
    const reopened = payments.reopen(refundId, payment, amount);
    if (reopened === undefined) return;
    effects.RefundCard.cancel(context, effectId);
    const due = this.deduct(reopened, context);
    if (due !== undefined) this.announce("refund-failed", due, context);
  }

  onReportReversal(command: Decoder<"ReportReversal">, context: Context): void {
    const { paymentId: namedId, reference, reversalId, status, amount } = command.toObject();
    const { payments } = this.office;
    const { reversals, refunds } = payments;
    const paymentId = payments.ofCharge(namedId, reference)?.paymentId;
    if (paymentId === undefined) return context.reject(RejectionCode.UnknownPayment, namedId);
    const others = reversals.byPayment.get(paymentId)?.filter((one) => one.reversalId !== reversalId) ?? [];
    if (others.length >= reversalsMax) return context.reject(RejectionCode.LimitReached, reversalsMax);
    new encoders.ReversalNoted().reply(context).paymentId = paymentId;
    const owedAgain = reversals.note(paymentId, { reversalId, reference, status, amount });
    const dues = [...refunds.values()].filter(
      (due) => due.paymentId === paymentId && due.reference === reference,
    );
    if (context.version >= ORDER_OF_IDS) dues.sort((a, b) => a.refundId - b.refundId);
    for (const due of dues) {
      const mayWork = due.isUnknown && status === ReversalStatus.Void;
      if (due.effectId === 0 && !due.isRefused) this.start(due.refundId, context);
      else if (mayWork && effects.RefundCard.retry(context, due.effectId)) {
        refunds.set(due.refundId, { ...due, isUnknown: false });
      } else if (due.isRefused || due.isUnknown) {
        const rest = this.deduct(due, context);
        if (rest?.isUnknown === true) this.awaitDispute(rest, context);
      }
    }
    if (owedAgain > 0) this.giveBack(paymentId, owedAgain, reference, context);
  }

  /** Adds a refund that has no tickets, such as that of a second charge. */
  giveBack(paymentId: number, amount: number, reference: string, context: Context): void {
    const { payments } = this.office;
    const due = payments.giveBack(paymentId, amount, reference, subjectOf(payments.get(paymentId)!));
    if (!due.isForOffice) new encoders.RefundDue().publish(context).set(due);
    this.start(due.refundId, context);
  }

  /** Removes a refund that the customer has got, and notes an email about it. */
  end(due: DueRefund, kind: EmailKind, context: Context): void {
    this.remove(due, context);
    this.announce(kind, due, context);
  }

  /** Ends the effect of a disputed refund, about which no operator can do anything. The decision starts another. */
  private awaitDispute(due: DueRefund, context: Context): void {
    const { reversals, refunds } = this.office.payments;
    if (reversals.isDisputed(due) && effects.RefundCard.cancel(context, due.effectId)) {
      refunds.set(due.refundId, { ...due, effectId: 0 });
    }
  }

  /**
   * Stores a refund less the money that has gone back in other ways.
   *
   * @returns undefined if nothing is left to pay
   */
  private deduct(due: DueRefund, context: Context): DueRefund | undefined {
    const { reversals, refunds } = this.office.payments;
    const credit = Math.min(reversals.creditOf(due), due.amount);
    // An effect that may have worked keeps its amount, because a retry has the same idempotency key.
    const deducted = due.isUnknown && credit < due.amount ? 0 : credit;
    if (deducted > 0) reversals.use(due, deducted);
    if (deducted > 0 && deducted === due.amount) {
      this.remove(due, context);
      return undefined;
    }
    const rest = { ...due, amount: due.amount - deducted };
    refunds.set(due.refundId, rest);
    return rest;
  }

  private remove({ refundId, effectId }: DueRefund, context: Context): void {
    this.office.payments.refunds.delete(refundId);
    effects.RefundCard.cancel(context, effectId);
  }

  private announce(kind: EmailKind, due: DueRefund, context: Context): void {
    const { emailHandlers, payments, timeline } = this.office;
    const { orderId, amount } = due;
    const payment = payments.get(due.paymentId);
    if (payment === undefined) return;
    const { accountId, assetId } = payment;
    const showId = orderId === 0 ? payments.showOf(due) : due.showId;
    const step = kind === "refund-failed" ? OrderStep.RefundFailed : OrderStep.RefundPaid;
    timeline.note({ orderId, accountId }, step, { assetId, amount }, context);
    emailHandlers.note(kind, accountId, showId, context, {
      amount,
      orderId,
      assetId: showId === 0 && orderId !== 0 ? assetId : 0,
    });
  }
}
