// Events and receipts that earlier versions did not publish, or published otherwise.
import { ReceiptBook, type Share, type TicketLine } from "../books/receipt-book.ts";
import {
  BOOKS,
  GUEST_NAMES,
  NAMED_SEATS,
  ORDER_LEDGER,
  PAYMENT_EVENTS,
  REFUND_METHODS,
} from "../ticketing-versions.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import type { Context } from "../../contract/context.ts";
import { EmailingEvents } from "../emails/emailing-events.ts";
import type { MoneyFlow } from "../office/office-events.ts";
import type { OrderCredit } from "../payments/payment-book.ts";
import type { Purchase } from "../tickets/till.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import type { Show } from "../halls/show.ts";
import { publishRefundThroughHolder } from "./account-money.ts";
import { sharesWithFeesFirst } from "./before-ledger.ts";
import type { ProductChoice } from "../products/product.ts";

export class VersionedEvents extends EmailingEvents {
  override guest(accountId: number, holdId: number | undefined, name: string, context: Context): void {
    if (context.version >= GUEST_NAMES) super.guest(accountId, holdId, name, context);
  }

  protected override refundedMoney(refund: RefundResult, context: Context): void {
    if (context.version >= REFUND_METHODS) super.refundedMoney(refund, context);
    else publishRefundThroughHolder(this, refund, context);
  }

  override payment(show: Show, flow: MoneyFlow, fee: number, context: Context): void {
    if (context.version >= PAYMENT_EVENTS) super.payment(show, flow, fee, context);
  }

  override places(show: Show, firstTicketId: number, ticketCount: number, context: Context): void {
    if (context.version >= NAMED_SEATS) super.places(show, firstTicketId, ticketCount, context);
  }
}

export class VersionedReceiptBook extends ReceiptBook {
  override purchase(purchase: Purchase, context: Context): void {
    if (context.version >= BOOKS) super.purchase(purchase, context);
  }

  override returned(refund: RefundResult, context: Context): void {
    if (context.version >= BOOKS) super.returned(refund, context);
  }

  override changed(
    show: Show,
    charges: readonly (readonly Charge[])[],
    choices: readonly ProductChoice[],
    isRefund: boolean,
    context: Context,
  ): OrderCredit[] {
    return context.version < BOOKS ? [] : super.changed(show, charges, choices, isRefund, context);
  }

  protected override divideRefund(
    lines: readonly TicketLine[],
    repayment: Repayment,
    context: Context,
  ): Share[] {
    if (context.version >= ORDER_LEDGER) return super.divideRefund(lines, repayment, context);
    return sharesWithFeesFirst(
      repayment,
      lines.reduce((sum, { tax }) => sum + tax, 0),
    ).map((share) => ({ ...share, taxPpm: lines[0].taxPpm }));
  }
}
