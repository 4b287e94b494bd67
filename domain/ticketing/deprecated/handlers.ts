// These classes have kept their signatures, but call members of the office that have not.
import { AfterSaleHandlers as PresentAfterSaleHandlers } from "../after-sale/after-sale-handlers.ts";
import { TicketExchange as PresentTicketExchange } from "../after-sale/ticket-exchange.ts";
import { InvoiceHandlers as PresentInvoiceHandlers } from "../books/invoice-handlers.ts";
import { WaitingListHandlers as PresentWaitingListHandlers } from "../fairness/waiting-list-handlers.ts";
import { HoldHandlers as PresentHoldHandlers } from "../holds/hold-handlers.ts";
import { PaymentHandlers as PresentPaymentHandlers } from "../payments/payment-handlers.ts";
import { SubscriptionHandlers as PresentSubscriptionHandlers } from "../series/subscription-handlers.ts";
import { ShowHandlers as PresentShowHandlers } from "../shows/show-handlers.ts";
import { ShowRefunds as PresentShowRefunds } from "../shows/show-refunds.ts";
import { withReleasedOffice } from "./wrapping.ts";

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

export const PaymentHandlers = withReleasedOffice(PresentPaymentHandlers);
export type PaymentHandlers = PresentPaymentHandlers;

export const SubscriptionHandlers = withReleasedOffice(PresentSubscriptionHandlers);
export type SubscriptionHandlers = PresentSubscriptionHandlers;

export const ShowHandlers = withReleasedOffice(PresentShowHandlers);
export type ShowHandlers = PresentShowHandlers;

export const ShowRefunds = withReleasedOffice(PresentShowRefunds);
export type ShowRefunds = PresentShowRefunds;
