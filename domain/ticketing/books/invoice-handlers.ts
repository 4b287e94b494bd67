import type { Context } from "../../contract/context.ts";
import { noSlot } from "../holds/hold-table.ts";
import type { PaidPlaces, Payment } from "../payments/payment-book.ts";
import { holdFee, holdTax } from "../prices/seat-price.ts";
import { type Decoder, encoders, HoldStatus, PaymentStatus, RejectionCode } from "../ticketing-messages.ts";
import { nameIn } from "../orders/order-placement.ts";
import type { Office } from "../office/office.ts";

const listMax = 500;

/** Writes invoices for schools and groups. An invoice is a payment whose money comes by bank transfer. Cold path. */
export class InvoiceHandlers {
  private readonly details = new encoders.InvoiceDetails();
  private readonly list = new encoders.InvoiceList();

  constructor(
    private readonly office: Pick<
      Office,
      "holds" | "payments" | "change" | "events" | "holdLifecycle" | "paymentRequests" | "placement"
    >,
  ) {}

  onWriteInvoice(command: Decoder<"WriteInvoice">, context: Context): void {
    const { holdId, others, payBy, recipient } = command.toObject();
    const { change, holds, holdLifecycle, paymentRequests, payments, events } = this.office;
    if (recipient.trim() === "") return context.reject(RejectionCode.NameEmpty);
    const holdIds = [holdId, ...others.map((other) => other.holdId)];
    const asked = paymentRequests.ask(holdIds, context);
    if (asked === undefined) return;
    const payees = holdIds.map((id) => holds.showAt(holds.find(id)).terms.payeeAccountId);
    const other = payees.findIndex((payee) => payee !== payees[0]);
    if (other > 0) return context.reject(RejectionCode.NotPaidTogether, holdIds[other]);
    for (const id of holdIds) {
      if (change.isRefused(holdLifecycle.reserveHold(id, payBy, context), context)) return;
      events.hold(change.slot, context);
    }
    const invoiceNumber = payments.invoiceNumbers.next(payees[0]);
    const invoice = paymentRequests.add({
      ...asked,
      places: asked.places.map((places) => this.withTax(places)),
      cardToken: "",
      invoiceNumber,
      payeeAccountId: payees[0],
      writtenAt: context.now,
      orderId: this.office.placement.checkOut(holdIds, nameIn(recipient), context),
      recipient,
    });
    this.details.reply(context).set(this.describe(invoice));
    this.publish(invoice, context);
  }

  onCancelInvoice({ paymentId }: Decoder<"CancelInvoice">, context: Context): void {
    const { payments } = this.office;
    const invoice = payments.open.get(paymentId);
    if (invoice === undefined || invoice.invoiceNumber === 0) {
      return context.reject(RejectionCode.UnknownPayment, paymentId);
    }
    const cancelled = payments.change(invoice, { status: PaymentStatus.Failed });
    this.details.reply(context).set(this.describe(cancelled));
    this.publish(cancelled, context);
  }

  /** Cancels the unpaid invoices with seats of a cancelled show, because no transfer can buy these. */
  cancelOfShow(showId: number, context: Context): void {
    const { payments } = this.office;
    const invoices = [...payments.open.values()].filter(({ invoiceNumber, places }) => {
      return invoiceNumber > 0 && places.some((place) => place.showId === showId);
    });
    for (const invoice of invoices) {
      this.cancel(invoice, context);
    }
  }

  cancel(invoice: Payment, context: Context): void {
    this.publish(this.office.payments.change(invoice, { status: PaymentStatus.Failed }), context);
  }

  onInvoice({ paymentId }: Decoder<"Invoice">, context: Context): void {
    const invoice = this.office.payments.get(paymentId);
    if (invoice === undefined || invoice.invoiceNumber === 0) {
      return context.reject(RejectionCode.UnknownPayment, paymentId);
    }
    this.details.reply(context).set(this.describe(invoice));
  }

  onOpenInvoices(_query: Decoder<"OpenInvoices">, context: Context): void {
    const invoices = [...this.office.payments.open.values()].filter(({ invoiceNumber }) => invoiceNumber > 0);
    this.list.reply(context).set({ invoices: invoices.slice(0, listMax).map((each) => this.describe(each)) });
  }

  private withTax(places: PaidPlaces): PaidPlaces {
    const { holds } = this.office;
    const slot = holds.find(places.holdId);
    const show = holds.showAt(slot);
    const [feeAmount, taxAmount] = [holdFee(show, holds, slot), holdTax(show, holds, slot)];
    return { ...places, feeAmount, taxPpm: show.terms.taxPpm, taxAmount };
  }

  private publish(invoice: Payment, context: Context): void {
    this.office.paymentRequests.publish(invoice, context);
    const isCancelled = invoice.status === PaymentStatus.Failed;
    new encoders.InvoiceChanged().publish(context).set({ ...this.describe(invoice), isCancelled });
  }

  private describe(invoice: Payment) {
    const { places, ...terms } = invoice;
    const payBy = Math.min(...places.map(({ holdId }) => this.deadlineOf(holdId)));
    return { ...terms, payBy, holds: places, orderId: terms.orderId || undefined };
  }

  /** @returns 0 if the hold has ended */
  private deadlineOf(holdId: number): number {
    const { holds } = this.office;
    const slot = holds.find(holdId);
    return slot !== noSlot && holds.status[slot] === HoldStatus.Pending ? holds.deadline[slot] : 0;
  }
}
