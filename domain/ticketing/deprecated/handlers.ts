// These classes call members of the office whose signatures have changed. Some also named holds by their slots.
import type { Context } from "../../contract/context.ts";
import { EmailHandlers as PresentEmailHandlers } from "../emails/email-handlers.ts";
import { holdAt, slotsOf } from "./slots.ts";
import { InvoiceHandlers as PresentInvoiceHandlers } from "../books/invoice-handlers.ts";
import { WaitingListHandlers as PresentWaitingListHandlers } from "../fairness/waiting-list-handlers.ts";
import { SubscriptionHandlers as PresentSubscriptionHandlers } from "../series/subscription-handlers.ts";
import { ShowHandlers as PresentShowHandlers } from "../shows/show-handlers.ts";
import { ShowRefunds as PresentShowRefunds } from "../shows/show-refunds.ts";
import { withReleasedOffice } from "./wrapping.ts";
import type { Hold } from "../holds/hold.ts";
import type { Payment } from "../payments/payment-book.ts";
import { noSlot } from "../holds/hold-table.ts";
import {
  VersionedOutageWatch as PresentOutageWatch,
  VersionedHoldHandlers as PresentHoldHandlers,
} from "../legacy/versioned-holds.ts";
import {
  VersionedAfterSaleHandlers as PresentAfterSaleHandlers,
  VersionedTicketExchange as PresentTicketExchange,
} from "../legacy/versioned-tickets.ts";
import { VersionedPaymentHandlers as PresentPaymentHandlers } from "../legacy/versioned-orders.ts";

export const AfterSaleHandlers = withReleasedOffice(PresentAfterSaleHandlers);
export type AfterSaleHandlers = PresentAfterSaleHandlers;

export const TicketExchange = withReleasedOffice(PresentTicketExchange);
export type TicketExchange = PresentTicketExchange;

export const InvoiceHandlers = withReleasedOffice(PresentInvoiceHandlers);
export type InvoiceHandlers = PresentInvoiceHandlers;

export const WaitingListHandlers = withReleasedOffice(PresentWaitingListHandlers);
export type WaitingListHandlers = PresentWaitingListHandlers;

export const HoldHandlers = withReleasedOffice(PresentHoldHandlers);
export type HoldHandlers = PresentHoldHandlers;

export class PaymentHandlers extends withReleasedOffice(PresentPaymentHandlers) {
  takePlaces(payment: Payment, context: Context): number[] | undefined {
    const holds = this.holdPlacesOf(payment, context);
    return holds && slotsOf(holds);
  }
}

export class EmailHandlers extends withReleasedOffice(PresentEmailHandlers) {
  override seatsHeld(hold: Hold | number, context: Context): void {
    super.seatsHeld(holdAt(this.office.holds, hold), context);
  }
}

export class OutageWatch extends withReleasedOffice(PresentOutageWatch) {
  override mayKeep(hold: Hold | number, context: Context): boolean {
    return hold !== noSlot && super.mayKeep(holdAt(this.office.holds, hold), context);
  }

  override keep(hold: Hold | number, context: Context): void {
    super.keep(holdAt(this.office.holds, hold), context);
  }

  look(context: Context): number[] {
    return slotsOf(this.extendHolds(context));
  }
}

export const SubscriptionHandlers = withReleasedOffice(PresentSubscriptionHandlers);
export type SubscriptionHandlers = PresentSubscriptionHandlers;

export const ShowHandlers = withReleasedOffice(PresentShowHandlers);
export type ShowHandlers = PresentShowHandlers;

export const ShowRefunds = withReleasedOffice(PresentShowRefunds);
export type ShowRefunds = PresentShowRefunds;
