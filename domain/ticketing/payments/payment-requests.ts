import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { encoders, OrderStep, PaymentStatus, RejectionCode } from "../ticketing-messages.ts";
import { checkOnePayer, checkPurchase } from "./held-together.ts";
import { noPlaces, type PaidPlaces, type Payment } from "./payment-book.ts";
import { type HoldExtras, noExtras } from "../extensions/extension-records.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "../holds/hold.ts";

type AskedPayment = Pick<Payment, "accountId" | "assetId" | "amount" | "cardToken" | "places" | "orderId"> &
  Partial<
    Pick<
      Payment,
      "exchangedIds" | "offeredId" | "invoiceNumber" | "payeeAccountId" | "writtenAt" | "recipient"
    >
  >;

/** Opens payments of money from outside, and publishes their changes. */
export class PaymentRequests {
  constructor(
    protected readonly office: Pick<
      Office,
      "holds" | "payments" | "checks" | "records" | "orders" | "timeline" | "paymentChecks"
    >,
  ) {}

  /** Checks that one payment can buy the holds. @returns its terms */
  ask(holdIds: readonly number[], context: Context): Omit<AskedPayment, "cardToken" | "orderId"> | Rejection {
    const { payments } = this.office;
    const rejection = checkPurchase(this.office, holdIds, context);
    if (rejection) return rejection;
    const holds = holdIds.map((id) => this.office.holds.known(id));
    const accountId = holds[0].accountId;
    const { assetId } = holds[0].show.terms;
    const mixed = checkOnePayer(holds);
    if (mixed) return mixed;
    const underWay = holdIds.map((id) => payments.underWayFor(id)).find((id) => id !== undefined);
    const places = holds.map((hold) => this.placesOf(hold, context));
    const amount = places.reduce((sum, place) => sum + place.amount, 0);
    const isPayable = amount > 0 && amount <= AMOUNT_MAX;
    if (underWay !== undefined) return new Rejection(RejectionCode.PaymentUnderWay, underWay);
    if (!isPayable) return new Rejection(RejectionCode.AmountOutOfRange, Math.min(amount, AMOUNT_MAX));
    return { accountId, assetId, amount, places };
  }

  /** Adds a payment, which `announce` then publishes to the payment service. */
  add(asked: AskedPayment, extras: readonly HoldExtras[] = this.extrasOf(asked)): Payment {
    const status = PaymentStatus.Requested;
    const noTickets = { exchangedIds: [], offeredId: 0, firstTicketId: 0 };
    const noInvoice = { invoiceNumber: 0, payeeAccountId: 0, writtenAt: 0, recipient: "", credits: [] };
    const none = { ...noTickets, ...noInvoice, reference: "", reopenedIds: [], secondCharges: [] };
    const payment = this.office.payments.add({ ...none, ...asked, status });
    this.office.records.notePayment(payment.paymentId, extras);
    const order = this.office.orders.get(payment.orderId);
    const isForSeats = payment.exchangedIds.length === 0 && payment.offeredId === 0;
    if (order !== undefined && isForSeats) this.office.orders.set({ ...order, paymentId: payment.paymentId });
    return payment;
  }

  private extrasOf({ places }: AskedPayment): HoldExtras[] {
    return places.map(({ holdId }) => this.office.holds.get(holdId)?.extras ?? noExtras);
  }

  announce(payment: Payment, context: Context): void {
    const { paymentId, accountId, assetId, amount, cardToken } = payment;
    new encoders.PaymentDue().publish(context).set({ paymentId, accountId, assetId, amount, cardToken });
    this.publish(payment, context);
    this.office.paymentChecks.start(paymentId, context);
  }

  publish(payment: Payment, context: Context): void {
    const { accountId, paymentId, status, assetId, amount, invoiceNumber, places } = payment;
    new encoders.PaymentChanged().publish(context).set({ accountId, paymentId, status });
    if (status !== PaymentStatus.Requested && status !== PaymentStatus.Failed) return;
    const requested = invoiceNumber > 0 ? OrderStep.Invoiced : OrderStep.PaymentRequested;
    const step = status === PaymentStatus.Failed ? OrderStep.PaymentFailed : requested;
    this.office.timeline.note(payment, step, { showId: places[0].showId, assetId, amount }, context);
  }

  protected placesOf(hold: Hold, _context: Context): PaidPlaces {
    const { priceTypes, discountPpm, discountedCount, discountedSeats } = hold.note;
    return {
      ...noPlaces,
      holdId: hold.id,
      showId: hold.showId,
      amount: hold.amount,
      area: hold.area,
      placeCount: hold.seatCount,
      priceList: hold.priceList,
      seats: [...hold.places.seats],
      priceTypes,
      discountPpm,
      discountedCount,
      discountedSeats,
      subscriptionId: hold.note.subscriptionId,
      isFeeWaived: hold.note.isFeeWaived,
      lines: hold.note.lines,
    };
  }
}
