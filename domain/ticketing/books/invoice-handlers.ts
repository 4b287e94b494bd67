import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import {
  type CreditLine,
  invoiceLinesOf,
  isOpen,
  type OrderCredit,
  type PaidPlaces,
  type Payment,
} from "../payments/payment-book.ts";
import { holdFee, holdTax, seatFee, seatPrice } from "../prices/seat-price.ts";
import { type Decoder, encoders, type Message, PaymentStatus, RejectionCode } from "../ticketing-messages.ts";
import { pairsIn } from "../customers/order-keys.ts";
import { nameIn } from "../orders/order-placement.ts";
import type { Office } from "../office/office.ts";
import { GUARDED_ERASURES, ORDER_LEDGER, ORDER_KEYS, UNPAID_ORDER_EMAILS } from "../ticketing-versions.ts";
import { MoneyPage } from "./money-page.ts";
import { creditLinesMax, invoiceLinesMax } from "./books-part.ts";
import { bookedAs, groupByBooking } from "../products/product-names.ts";
import { taxIn } from "../prices/share.ts";
import { noSeat } from "../halls/show.ts";
import type { Hold } from "../holds/hold.ts";

/** Writes invoices for schools and groups. An invoice is a payment whose money comes by bank transfer. Cold path. */
export class InvoiceHandlers {
  private readonly details = new encoders.InvoiceDetails();
  private readonly list = new encoders.InvoiceList();

  constructor(
    private readonly office: Pick<
      Office,
      | "holds"
      | "payments"
      | "checkouts"
      | "hooks"
      | "events"
      | "holdLifecycle"
      | "paymentRequests"
      | "placement"
      | "orders"
      | "orderKeys"
      | "ledger"
      | "reservationNotices"
      | "emailHandlers"
      | "depositLedger"
      | "ledgerBook"
      | "documents"
      | "retainedInvoices"
    >,
  ) {}

  onWriteInvoice(command: Decoder<"WriteInvoice">, context: Context): void {
    const { holdId, others, payBy, recipient } = command.toObject();
    const { holds, hooks, checkouts, holdLifecycle, paymentRequests, payments, events } = this.office;
    if (recipient.trim() === "") return context.reject(RejectionCode.NameEmpty);
    const holdIds = [holdId, ...others.map((other) => other.holdId)];
    const asked = paymentRequests.ask(holdIds, context);
    if (asked instanceof Rejection) return reject(asked, context);
    const payees = holdIds.map((id) => holds.known(id).show.terms.payeeAccountId);
    const other = payees.findIndex((payee) => payee !== payees[0]);
    if (other > 0) return context.reject(RejectionCode.NotPaidTogether, holdIds[other]);
    const places = asked.places.map((each) => this.withTax(each));
    if (invoiceLinesOf({ places }).length > invoiceLinesMax) {
      return context.reject(RejectionCode.LimitReached, invoiceLinesMax);
    }
    const split = checkouts.splitInvoice(holdIds, context);
    if (split instanceof Rejection) return reject(split, context);
    for (const id of holdIds) {
      const pending = holdLifecycle.reserveHold(id, payBy, context);
      if (pending instanceof Rejection) {
        if (split) hooks.drop();
        return reject(pending, context);
      }
      events.hold(pending.hold, context);
      this.office.reservationNotices.planReminder(pending.hold, context);
    }
    if (split) hooks.keep(context);
    const invoiceNumber = payments.invoiceNumbers.next(payees[0]);
    const invoice = paymentRequests.add({
      ...asked,
      places,
      cardToken: "",
      invoiceNumber,
      payeeAccountId: payees[0],
      writtenAt: context.now,
      orderId: this.office.placement.checkOut(holdIds, nameIn(recipient), context),
      recipient,
    });
    // A long first line is no name of the order.
    if (context.version >= ORDER_KEYS) {
      this.office.orderKeys.note(invoice.orderId, pairsIn(recipient.trim().split("\n", 1)[0]));
    }
    if (context.version >= GUARDED_ERASURES) this.office.retainedInvoices.note(invoice);
    const isCovered = split !== undefined && split.addedAmount > 0 && split.dueAmount === 0;
    if (split !== undefined && split.dueAmount > 0) checkouts.prepay(invoice.orderId, split, context);
    const issued = {
      ...this.describe(invoice),
      ...(isCovered && { dueAmount: 0, status: PaymentStatus.Bought }),
    };
    this.details.reply(context).set(issued);
    this.publish(invoice, context);
    this.office.documents.invoice(invoice, issued, context);
    if (isCovered) return checkouts.coverInvoice(invoice, split, context);
    if (context.version >= UNPAID_ORDER_EMAILS) {
      this.office.emailHandlers.seatsHeld(holds.known(holdId), context);
    }
  }

  onCancelInvoice({ paymentId }: Decoder<"CancelInvoice">, context: Context): void {
    const { payments } = this.office;
    const invoice = payments.open.get(paymentId);
    if (invoice === undefined || invoice.invoiceNumber === 0) {
      return context.reject(RejectionCode.UnknownPayment, paymentId);
    }
    this.details.reply(context).set(this.describe(this.cancelled(invoice, PaymentStatus.Failed, context)));
    this.cancel(invoice, context);
    if (context.version < UNPAID_ORDER_EMAILS) return;
    const { accountId, places, orderId } = invoice;
    this.office.emailHandlers.note("invoice-voided", accountId, places[0].showId, context, { orderId });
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

  /** @param status `Refunded` if its money came too late for the seats */
  cancel(invoice: Payment, context: Context, status: PaymentStatus = PaymentStatus.Failed): void {
    const { payments, depositLedger } = this.office;
    const cancelled = payments.change(invoice, this.cancelled(invoice, status, context));
    this.office.retainedInvoices.delete(invoice.paymentId);
    this.publish(cancelled, context);
    this.office.documents.creditNotes(cancelled, invoice.credits.length, context);
    // @before ticketing 6
    depositLedger.settleTransfers(invoice, context);
  }

  /** Issues a credit note to each order of the lines that has paid an invoice. */
  credit(lines: readonly OrderCredit[], context: Context): void {
    if (context.version < ORDER_LEDGER) return;
    const { orders, payments } = this.office;
    const notes = new Map<number, CreditLine[]>();
    for (const line of lines) {
      if (line.amount > 0) notes.set(line.orderId, [...(notes.get(line.orderId) ?? []), line]);
    }
    for (const [orderId, note] of notes) {
      const invoice = payments.get(orders.get(orderId)?.paymentId ?? 0);
      if (invoice?.status !== PaymentStatus.Bought || invoice.invoiceNumber === 0) continue;
      const credited = payments.change(invoice, { credits: this.withCreditNote(invoice, note, context) });
      this.office.documents.creditNotes(credited, invoice.credits.length, context);
    }
  }

  private cancelled(invoice: Payment, status: PaymentStatus, context: Context): Payment {
    return { ...invoice, status, credits: this.withCreditNote(invoice, invoiceLinesOf(invoice), context) };
  }

  onInvoice({ paymentId }: Decoder<"Invoice">, context: Context): void {
    const invoice = this.office.payments.get(paymentId);
    if (invoice === undefined || invoice.invoiceNumber === 0) {
      return context.reject(RejectionCode.UnknownPayment, paymentId);
    }
    this.details.reply(context).set(this.describe(invoice));
  }

  onCreditNotes({ paymentId }: Decoder<"CreditNotes">, context: Context): void {
    const invoice = this.office.payments.get(paymentId);
    if (invoice === undefined) return context.reject(RejectionCode.UnknownPayment, paymentId);
    new encoders.CreditNoteList().reply(context).set({ lines: invoice.credits });
  }

  onOpenInvoices(query: Decoder<"OpenInvoices">, context: Context): void {
    const { payments, ledger, ledgerBook } = this.office;
    const open = [...payments.open.values()].filter(({ invoiceNumber }) => invoiceNumber > 0);
    const reversed = ledgerBook
      .debtorIds()
      .flatMap((orderId) => ledger.invoiceOf(orderId) ?? [])
      .filter((each) => !isOpen(each));
    const invoices = [...open, ...reversed].sort((a, b) => a.paymentId - b.paymentId);
    const page = new MoneyPage(query.toObject().skipCount);
    this.list.reply(context).set({
      invoices: page.of(invoices).map((each) => this.describe(each)),
      reservations: page.of(ledger.reservations(context)),
      remainingCount: page.remainingCount,
    });
  }

  private withTax(places: PaidPlaces): PaidPlaces {
    const hold = this.office.holds.known(places.holdId);
    return {
      ...places,
      feeAmount: holdFee(hold),
      taxPpm: hold.show.terms.taxPpm,
      taxAmount: holdTax(hold),
      parts: partsOf(hold),
    };
  }

  private publish(invoice: Payment, context: Context): void {
    this.office.paymentRequests.publish(invoice, context);
    const isCancelled = invoice.status !== PaymentStatus.Requested;
    new encoders.InvoiceChanged().publish(context).set({ ...this.describe(invoice), isCancelled });
  }

  describe(invoice: Payment): Message<"InvoiceDetails"> & Record<"payeeAccountId" | "dueAmount", number> {
    const { places, ...terms } = invoice;
    const payBy = Math.min(...places.map(({ holdId }) => this.deadlineOf(holdId)));
    const dueAmount = this.office.ledger.dueOn(invoice);
    const debtAmount = this.office.ledger.debtOn(invoice) || undefined;
    const status =
      debtAmount !== undefined && terms.status === PaymentStatus.Bought
        ? PaymentStatus.Requested
        : terms.status;
    return {
      ...terms,
      status,
      debtAmount,
      dueAmount,
      payBy,
      holds: invoiceLinesOf(invoice),
      orderId: terms.orderId || undefined,
    };
  }

  /** @returns 0 if the hold has ended */
  private deadlineOf(holdId: number): number {
    const hold = this.office.holds.get(holdId);
    return hold?.isPending ? hold.deadline : 0;
  }

  /** An invoice never changes. Each change of its tickets adds a credit note. @returns the lines of all of them */
  private withCreditNote(
    { credits, invoiceNumber }: Payment,
    lines: readonly CreditLine[],
    { now, version }: Context,
  ): Payment["credits"] {
    if (version < ORDER_LEDGER || credits.length + lines.length > creditLinesMax) return credits;
    // In the time that a restore has lost, an invoice from before it may have got credit notes.
    const { skippedThrough } = this.office.payments.invoiceNumbers;
    const skipped = invoiceNumber <= skippedThrough ? skippedThrough : 0;
    const noteNumber = Math.max(credits.at(-1)?.noteNumber ?? 0, skipped) + 1;
    const note = { noteNumber, issuedAt: now };
    const added = lines.map((line) => {
      const {
        isReplacement = false,
        showId,
        placeCount,
        amount,
        feeAmount,
        taxPpm,
        taxAmount,
        productName,
        beginsAt,
      } = line;
      return {
        ...note,
        isReplacement,
        showId,
        placeCount,
        amount,
        feeAmount,
        taxPpm,
        taxAmount,
        productName,
        beginsAt,
      };
    });
    return [...credits, ...added];
  }
}

/** Sums a hold by product. @returns none in a show without products */
function partsOf(hold: Hold): PaidPlaces["parts"] {
  const { show, productNumbers } = hold;
  const { seats } = hold.places;
  const tickets = (show.products.size === 0 ? [] : productNumbers).map((productNumber, nth) => {
    const seat = seats.at(nth) ?? noSeat;
    return {
      ...bookedAs(show, hold.note.lines.at(nth) ?? { productNumber, area: hold.area }),
      amount: seatPrice(hold, nth, seat),
      fee: seatFee(hold, nth, seat),
    };
  });
  return groupByBooking(tickets).map((own) => {
    const [{ productName, beginsAt, taxPpm }] = own;
    const sumOf = (part: (ticket: (typeof own)[number]) => number): number =>
      own.reduce((sum, ticket) => sum + part(ticket), 0);
    return {
      productName,
      beginsAt,
      taxPpm,
      placeCount: own.length,
      amount: sumOf(({ amount }) => amount),
      feeAmount: sumOf(({ fee }) => fee),
      taxAmount: sumOf(({ amount, fee }) => taxIn(amount - fee, taxPpm)),
    };
  });
}
