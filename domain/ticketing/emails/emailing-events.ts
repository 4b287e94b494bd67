import type { Context } from "../../contract/context.ts";
import { type EventParts, OfficeEvents } from "../office/office-events.ts";
import type { Show } from "../halls/show.ts";
import { isPrepaid, paidAmong, sumOf } from "../payments/ticket-charges.ts";
import { RefundWay, SalePhase } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Purchase } from "../tickets/till.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Hold } from "../holds/hold.ts";

/** Publishes the changes of a command, and starts the emails and refunds that follow from them. */
export class EmailingEvents extends OfficeEvents {
  constructor(
    protected override readonly office: EventParts &
      Pick<
        Office,
        | "emailHandlers"
        | "refundHandlers"
        | "reservationNotices"
        | "deposits"
        | "prepayments"
        | "funding"
        | "dueRefunds"
      >,
  ) {
    super(office);
  }

  override hold(hold: Hold, context: Context): void {
    super.hold(hold, context);
    const { deposits, prepayments, reservationNotices } = this.office;
    reservationNotices.holdChanged(hold, context);
    if (deposits.hasPrepaid) prepayments.review(hold.accountId, context);
  }

  override purchase(purchase: Purchase, context: Context): void {
    super.purchase(purchase, context);
    const { show, accountId, firstTicketId, ticketCount, orderId } = purchase;
    const tickets = { firstTicketId, ticketCount, orderId };
    this.office.emailHandlers.note("tickets", accountId, show.terms.id, context, tickets);
  }

  override paidBack(show: Show, repayment: Repayment, context: Context): void {
    super.paidBack(show, repayment, context);
    for (const { refundId } of repayment.refundsDue) this.office.refundHandlers.start(refundId, context);
    this.followUpRepayment(show, repayment, context);
  }

  /** Offsets the refunds against the orders' debts, and tells the buyers about the rest. */
  protected followUpRepayment(show: Show, repayment: Repayment, context: Context): void {
    const { dueRefunds, funding } = this.office;
    for (const { orderId } of repayment.refundsDue) funding.settleDebts(orderId, context);
    this.confirmWindowRefunds(show, repayment, context);
    // A transfer takes days, and may need the guest's account. The email about a cancellation says so itself.
    if (show.phase === SalePhase.Cancelled) return;
    const stillDue = repayment.refundsDue.flatMap(({ refundId }) => dueRefunds.get(refundId) ?? []);
    for (const { isForOffice, orderId, amount } of stillDue) {
      const { accountId } = repayment.charges.find((charge) => charge.orderId === orderId)!;
      if (isForOffice) {
        this.office.emailHandlers.note("refund-due", accountId, show.terms.id, context, { orderId, amount });
      }
    }
  }

  override refund(refund: RefundResult, context: Context): void {
    super.refund(refund, context);
    this.emailRefund(refund, context);
  }

  protected emailRefund(refund: RefundResult, context: Context): void {
    const { emailHandlers } = this.office;
    // The money goes to the order that paid. A payment service reports when it has paid.
    for (const charge of refund.repayment.charges) {
      const { way, accountId, orderId, amount } = charge;
      if (way !== RefundWay.Account) continue;
      const kind = isPrepaid(charge) ? "prepaid-back" : "money-back";
      emailHandlers.note(kind, accountId, refund.show.terms.id, context, { amount, orderId });
    }
  }

  /** Notes one email for each order and method that the clerk has paid. */
  private confirmWindowRefunds({ terms }: Show, repayment: Repayment, context: Context): void {
    const { emailHandlers } = this.office;
    for (const method of [RefundWay.Cash, RefundWay.Terminal]) {
      const paid = paidAmong(repayment.charges).filter(({ way, amount }) => way === method && amount > 0);
      const kind = method === RefundWay.Cash ? "cash-back" : "money-back";
      for (const orderId of new Set(paid.map((charge) => charge.orderId))) {
        const own = paid.filter((charge) => charge.orderId === orderId);
        emailHandlers.note(kind, own[0].accountId, terms.id, context, { orderId, amount: sumOf(own) });
      }
    }
  }
}
