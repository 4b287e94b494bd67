import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import { checkPurchase } from "../payments/held-together.ts";
import { type Booking, bookingOf } from "../payments/ticket-charges.ts";
import { PaymentStatus, RejectionCode } from "../ticketing-messages.ts";
import { BY_TRANSFER } from "./deposits.ts";
import type { BankEntry } from "./ledger-payment.ts";
import { depositsMax, paymentMax, type Unpaid } from "./order-ledger.ts";

/**
 * Books bank transfers on orders without an open invoice. The money has arrived as it is: too little is a deposit, and what
 * the order does not need, or no longer needs, is owed back to its payer. Cold path.
 */
export class OrderTransfers {
  constructor(
    private readonly office: Pick<
      Office,
      "orders" | "shows" | "checks" | "ledger" | "ledgerBook" | "paymentHandlers"
    >,
  ) {}

  /** A `Rejection` has changed nothing. `isLate` is true if nothing was due. */
  receive(
    orderId: number,
    amount: number,
    entry: BankEntry & { readonly assetId: number },
    context: Context,
  ): { readonly isLate: boolean } | Rejection {
    const { orders, ledger, paymentHandlers } = this.office;
    const accountId = (orders.get(orderId) ?? this.office.ledgerBook.of(orderId).at(0))?.accountId;
    if (orderId === 0 || accountId === undefined) return new Rejection(RejectionCode.UnknownOrder, orderId);
    const unpaid = ledger.unpaidOf(orderId, accountId);
    const { holds, payment, dueAmount } = unpaid;
    const booking = holds.length > 0 ? bookingOf(holds[0].show) : this.formerBookingOf(orderId);
    if (booking?.assetId !== entry.assetId) return new Rejection(RejectionCode.PaymentWayUnfit);
    const rejection = this.check(orderId, amount, unpaid, context);
    if (rejection) return rejection;
    if (payment !== undefined && amount >= dueAmount) paymentHandlers.abandon(payment, context);
    const received = { way: BY_TRANSFER, amount, transferId: 0, entry };
    if (holds.length > 0) ledger.payHolds(orderId, holds, received, context);
    else ledger.payWithoutSeats({ orderId, accountId, ...booking }, received, context);
    return { isLate: holds.length === 0 && dueAmount === 0 };
  }

  private check(orderId: number, amount: number, unpaid: Unpaid, context: Context): Rejection | undefined {
    const { holds, payment, dueAmount } = unpaid;
    // An open invoice has to learn of its payment, so that is booked on the invoice.
    if (payment !== undefined && payment.invoiceNumber > 0) {
      return new Rejection(RejectionCode.PaymentWayUnfit);
    }
    if (payment?.status === PaymentStatus.Authorised) {
      return new Rejection(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    if (amount > paymentMax) return new Rejection(RejectionCode.AmountOutOfRange, amount);
    if (amount !== dueAmount && !this.office.ledger.hasRoom(orderId)) {
      return new Rejection(RejectionCode.LimitReached, depositsMax);
    }
    const holdIds = holds.map((hold) => hold.id);
    return holds.length === 0 ? undefined : checkPurchase(this.office, holdIds, context);
  }

  private formerBookingOf(orderId: number): Booking | undefined {
    const { orders, shows, ledgerBook } = this.office;
    const payment = ledgerBook.of(orderId).at(-1);
    if (payment !== undefined) {
      const { showId, payeeAccountId, assetId } = payment;
      return { showId, payeeAccountId, assetId };
    }
    const [show] = orders.get(orderId)?.showIds.flatMap((showId) => shows.get(showId) ?? []) ?? [];
    return show && bookingOf(show);
  }
}
