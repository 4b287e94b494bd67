// How earlier versions kept orders and their money. Each override calls today's rule from the version that it names.
import type { Buyer, Order } from "../orders/order-book.ts";
import { type Decoder, type Message, PaymentWay, RefundWay } from "../ticketing-messages.ts";
import {
  BANK_JOURNAL,
  CHECKED_REFUNDS,
  CHECKS_PER_PAYMENT,
  ORDER_LEDGER,
  ORDER_KEYS,
  ORDERS,
  PAYMENT_LEDGER,
  REFUND_EFFECTS,
  SHARED_CHECKOUT,
  UNPAID_ORDER_EMAILS,
} from "../ticketing-versions.ts";
import { Checkouts, type Split } from "../payments/checkouts.ts";
import type { Context } from "../../contract/context.ts";
import type { Deposit } from "../ledger/deposits.ts";
import { type DueRefund, type PaidPlaces, type Payment, subjectOf } from "../payments/payment-book.ts";
import { VersionedEvents } from "./versioned-events.ts";
import type { Hold } from "../holds/hold.ts";
import { OrderHandlers } from "../orders/order-handlers.ts";
import { OrderLedger, type Received, type Unpaid } from "../ledger/order-ledger.ts";
import { OrderPlacement } from "../orders/order-placement.ts";
import { PaymentChecks } from "../payments/payment-checks.ts";
import { PaymentHandlers } from "../payments/payment-handlers.ts";
import { PaymentRequests } from "../payments/payment-requests.ts";
import type { Purchase } from "../tickets/till.ts";
import { RefundHandlers } from "../payments/refund-handlers.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import { ReservationNotices } from "../orders/reservation-notices.ts";
import type { Show } from "../halls/show.ts";
import { TransferHandlers } from "../bank/transfer-handlers.ts";
import { emailRefundToContact } from "./before-orders.ts";
import { isPrepaid } from "../payments/ticket-charges.ts";
import { payWholeOrder } from "./before-ledger.ts";
import { replacedBalance, replacePrepayment } from "./replaced-prepayment.ts";

/** Before there were orders, every order id was 0. */
export class VersionedOrderPlacement extends OrderPlacement {
  override open(accountId: number, showId: number, context: Context): number {
    return context.version < ORDERS ? 0 : super.open(accountId, showId, context);
  }

  override join(holdIds: readonly number[], name: string, context: Context): void {
    if (context.version >= ORDERS) super.join(holdIds, name, context);
  }

  override checkOut(holdIds: readonly number[], name: string, context: Context): number {
    return context.version < ORDERS ? 0 : super.checkOut(holdIds, name, context);
  }

  protected override contactAtCheckout(accountId: number, context: Context): Buyer | undefined {
    if (context.version < SHARED_CHECKOUT) return this.office.contacts.byAccount.get(accountId);
    return super.contactAtCheckout(accountId, context);
  }

  protected override noteKeys(order: Order, buyer: Buyer, context: Context): void {
    if (context.version >= ORDER_KEYS) return super.noteKeys(order, buyer, context);
    const { name, mail } = buyer;
    for (const alias of [order.mail, order.name, name]) this.office.keyLinks.addAlias(mail || name, alias);
  }

  override reserve(hold: Hold, context: Context): boolean {
    return context.version >= ORDERS && super.reserve(hold, context);
  }

  override introduce(accountId: number, contact: Buyer, context: Context): void {
    if (context.version >= ORDERS) super.introduce(accountId, contact, context);
  }
}

export class VersionedReservationNotices extends ReservationNotices {
  override orderOf(hold: Hold | undefined, context: Context): number {
    return context.version < UNPAID_ORDER_EMAILS ? 0 : super.orderOf(hold, context);
  }

  override planReminder(hold: Hold, context: Context): void {
    if (context.version >= UNPAID_ORDER_EMAILS) super.planReminder(hold, context);
  }

  override holdChanged(hold: Hold, context: Context): void {
    if (context.version >= UNPAID_ORDER_EMAILS) super.holdChanged(hold, context);
  }
}

export class VersionedEmailingEvents extends VersionedEvents {
  protected override followUpRepayment(show: Show, repayment: Repayment, context: Context): void {
    if (context.version >= ORDER_LEDGER) super.followUpRepayment(show, repayment, context);
  }

  protected override emailRefund(refund: RefundResult, context: Context): void {
    if (context.version >= ORDERS) super.emailRefund(refund, context);
    else emailRefundToContact(this.office, refund, context);
  }
}

export class VersionedOrderHandlers extends OrderHandlers {
  protected override book(paid: Message<"PayOrder">, unpaid: Unpaid, context: Context): void {
    if (context.version < ORDER_LEDGER) return payWholeOrder(this.office, unpaid, paid.way, context);
    if (context.version < PAYMENT_LEDGER && paid.way === PaymentWay.Transfer) {
      this.office.transfers.expect(unpaid.payment!.paymentId, paid.amount); // Only an invoice took a transfer.
    }
    super.book(paid, unpaid, context);
  }

  protected override mayDiffer(
    amount: number,
    dueAmount: number,
    isTransfer: boolean,
    context: Context,
  ): boolean {
    return context.version >= ORDER_LEDGER && super.mayDiffer(amount, dueAmount, isTransfer, context);
  }
}

export class VersionedOrderLedger extends OrderLedger {
  protected override book(
    paid: Deposit & Received,
    holds: readonly Hold[] | undefined,
    context: Context,
  ): void {
    if (context.version >= PAYMENT_LEDGER) super.book(paid, holds, context);
    else this.office.depositLedger.book(paid, holds, context);
  }

  /** Tickets noted no shares if one payment from outside had bought them. */
  protected override issue(hold: Hold, paid: readonly Deposit[], context: Context): Purchase {
    if (context.version >= PAYMENT_LEDGER) return super.issue(hold, paid, context);
    const [{ way, paymentId }] = paid;
    const isAlike = (each: Deposit): boolean =>
      !isPrepaid(each) && each.way === way && each.paymentId === paymentId;
    if (!paid.every(isAlike)) return super.issue(hold, paid, context);
    return this.office.till.sellOutside(hold, paymentId, way === RefundWay.Terminal, context);
  }
}

export class VersionedCheckouts extends Checkouts {
  override undo(payment: Payment, context: Context): void {
    if (context.version >= SHARED_CHECKOUT) super.undo(payment, context);
  }

  protected override mayBePrepaid(context: Context): boolean {
    return context.version >= SHARED_CHECKOUT && super.mayBePrepaid(context);
  }

  protected override balanceOf(split: Split, context: Context): number {
    return context.version < SHARED_CHECKOUT
      ? replacedBalance(this.office, split)
      : super.balanceOf(split, context);
  }
}

export class VersionedPaymentHandlers extends PaymentHandlers {
  protected override prepay(orderId: number, split: Split, context: Context): number {
    if (context.version < SHARED_CHECKOUT) return replacePrepayment(this.office, orderId, split, context);
    return super.prepay(orderId, split, context);
  }

  protected override refundSecondCharge(
    payment: Payment,
    reference: string,
    taken: number,
    context: Context,
  ): void {
    if (context.version >= CHECKED_REFUNDS) super.refundSecondCharge(payment, reference, taken, context);
    else this.office.refundHandlers.giveBack(payment.paymentId, taken, reference, context);
  }

  protected override needsConfirmation(payment: Payment, context: Context): boolean {
    return context.version >= PAYMENT_LEDGER && super.needsConfirmation(payment, context);
  }
}

export class VersionedPaymentRequests extends PaymentRequests {
  protected override placesOf(hold: Hold, context: Context): PaidPlaces {
    const places = super.placesOf(hold, context);
    return context.version < ORDERS ? { ...places, subscriptionId: 0 } : places;
  }
}

export class VersionedPaymentChecks extends PaymentChecks {
  override start(paymentId: number, context: Context): void {
    if (context.version >= CHECKS_PER_PAYMENT) super.start(paymentId, context);
    else this.office.paymentPolling.pollSoon(context);
  }
}

export class VersionedRefundHandlers extends RefundHandlers {
  override start(refundId: number, context: Context): void {
    if (context.version >= REFUND_EFFECTS) super.start(refundId, context);
  }

  protected override addRefund(
    payment: Payment,
    amount: number,
    reference: string,
    context: Context,
  ): DueRefund {
    if (context.version >= PAYMENT_LEDGER) return super.addRefund(payment, amount, reference, context);
    return this.office.payments.giveBack(payment.paymentId, amount, reference, subjectOf(payment));
  }

  protected override reopen(
    refundId: number,
    payment: Payment,
    amount: number,
    context: Context,
  ): DueRefund | undefined {
    if (context.version >= PAYMENT_LEDGER) return super.reopen(refundId, payment, amount, context);
    return this.office.payments.reopen(refundId, payment, amount);
  }
}

export class VersionedTransferHandlers extends TransferHandlers {
  override onRecordTransfer(command: Decoder<"RecordTransfer">, context: Context): void {
    if (context.version >= BANK_JOURNAL) super.onRecordTransfer(command, context);
    else this.office.formerTransfers.recordTransfer(command, context);
  }

  override onAssignTransfer(command: Decoder<"AssignTransfer">, context: Context): void {
    if (context.version >= BANK_JOURNAL) super.onAssignTransfer(command, context);
    else this.office.formerTransfers.assignTransfer(command, context);
  }

  override onDismissTransfer(command: Decoder<"DismissTransfer">, context: Context): void {
    if (context.version >= BANK_JOURNAL) super.onDismissTransfer(command, context);
    else this.office.formerTransfers.dismissTransfer(command, context);
  }

  override onTransfer(query: Decoder<"Transfer">, context: Context): void {
    if (context.version >= BANK_JOURNAL) super.onTransfer(query, context);
    else this.office.formerTransfers.transfer(query, context);
  }

  override onOpenTransfers(query: Decoder<"OpenTransfers">, context: Context): void {
    if (context.version >= BANK_JOURNAL) super.onOpenTransfers(query, context);
    else this.office.formerTransfers.openTransfers(query, context);
  }
}
