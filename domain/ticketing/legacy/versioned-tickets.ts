// How earlier versions sold, refunded and exchanged tickets. Each override calls today's rule from the version that it names.
// A field that a version's snapshots lack has to stay 0, so the overrides clear it again.
import type { Message } from "../ticketing-messages.ts";
import { AfterSaleHandlers } from "../after-sale/after-sale-handlers.ts";
import type { Buyer } from "../office/permissions.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import type { Context } from "../../contract/context.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import type { ExchangeSettlement } from "../after-sale/exchange-settlement.ts";
import type { Hold } from "../holds/hold.ts";
import {
  KEPT_AMOUNTS,
  LARGER_VENUES,
  LATE_SCANS,
  NO_REFUNDS_INSIDE,
  ORDERS,
  ORDER_LEDGER,
  PAYMENT_LEDGER,
  REFUND_METHODS,
  RESALE_CAPS,
  STRICT_LIMITS,
} from "../ticketing-versions.ts";
import type { PricedExchange } from "../after-sale/exchanged-price.ts";
import { type Purchase, Till } from "../tickets/till.ts";
import {
  type RefundedMoney,
  type RefundResult,
  type RefundTerms,
  TicketRefunds,
} from "../tickets/ticket-refunds.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { TicketMoney } from "../payments/ticket-money.ts";
import { checkFirstPartySize } from "./versioned-holds.ts";
import { payResale, refundThroughHolder, settleThroughHolder } from "./account-money.ts";
import { storeRefunds } from "./stored-refunds.ts";

export class VersionedTill extends Till {
  override issueTickets(hold: Hold, context: Context): Purchase {
    const purchase = super.issueTickets(hold, context);
    if (context.version >= LATE_SCANS && context.version >= ORDERS) return purchase;
    for (const ticket of this.office.tickets.all(purchase.firstTicketId - 1)) {
      ticket.soldAt = 0;
      ticket.isSubscription = false;
    }
    return purchase;
  }
}

export class VersionedTicketRefunds extends TicketRefunds {
  override refundTickets(firstTicketId: number, count: number, context: Context): RefundResult | Rejection {
    if (context.version >= LARGER_VENUES) return super.refundTickets(firstTicketId, count, context);
    return checkFirstPartySize(count) ?? super.refundTickets(firstTicketId, count, context);
  }

  /** Guests that were inside got a refund too, and a cancelled show changed nothing about the fees. */
  override return(
    ticketIds: readonly number[],
    keptAmount: number,
    context: Context,
  ): RefundResult | Rejection {
    if (context.version >= NO_REFUNDS_INSIDE) return super.return(ticketIds, keptAmount, context);
    return this.refund(ticketIds, { keptAmount, isFeeRefunded: false }, context);
  }

  protected override payBack(
    show: Show,
    ticketIds: readonly number[],
    terms: RefundTerms,
    context: Context,
  ): RefundedMoney | Rejection {
    if (context.version >= ORDER_LEDGER) return super.payBack(show, ticketIds, terms, context);
    if (context.version < REFUND_METHODS) return refundThroughHolder(this.office, ticketIds, terms);
    const money = super.payBack(show, ticketIds, terms, context);
    if (money instanceof Rejection) return money;
    return { ...money, method: this.office.tickets.known(ticketIds[0]).refundMethod };
  }

  protected override cancelTickets(refund: RefundResult, context: Context): void {
    if (context.version >= LATE_SCANS) return super.cancelTickets(refund, context);
    super.cancelTickets(refund, context);
    for (const { ticketId } of refund.tickets) {
      const ticket = this.office.tickets.known(ticketId);
      ticket.voidedAt = 0;
      if (context.version < KEPT_AMOUNTS) ticket.keptAmount = 0;
    }
  }
}

export class VersionedTicketMoney extends TicketMoney {
  protected override addRefundsDue(
    show: Show,
    charges: readonly Charge[],
    context: Context,
  ): readonly DueRefund[] {
    if (context.version < PAYMENT_LEDGER) return storeRefunds(this.office, show, charges);
    return super.addRefundsDue(show, charges, context);
  }
}

export class VersionedAfterSaleHandlers extends AfterSaleHandlers {
  protected override buyOffer(
    show: Show,
    ticket: Ticket,
    buyer: Buyer,
    request: Message<"BuyOffer">,
    context: Context,
  ): void {
    if (context.version >= REFUND_METHODS) return super.buyOffer(show, ticket, buyer, request, context);
    const veto = this.approveResale(show, ticket, buyer, request.price, context);
    if (veto) return reject(veto, context);
    if (payResale(this.office, show, request, context)) {
      this.transfer(ticket.id, buyer, 0, request.price, context);
    }
  }

  protected override transfer(
    ticketId: number,
    buyer: Buyer,
    orderId: number,
    price: number,
    context: Context,
  ): void {
    if (context.version >= STRICT_LIMITS) return super.transfer(ticketId, buyer, orderId, price, context);
    super.transfer(ticketId, keepingExemption(buyer), orderId, price, context);
    const ticket = this.office.tickets.known(ticketId);
    if (context.version < LATE_SCANS) ticket.voidedAt = 0;
    if (context.version < RESALE_CAPS) ticket.resaleDiscount = 0;
  }

  protected override keepCharges(ticket: Ticket, price: number, context: Context): void {
    if (context.version >= REFUND_METHODS) super.keepCharges(ticket, price, context);
    else this.office.ticketCosts.handOver(ticket.id, ticket.accountId, price, ticket.price);
  }
}

export class VersionedTicketExchange extends TicketExchange {
  protected override settle(
    priced: PricedExchange,
    buyer: Buyer,
    request: Message<"ExchangeTickets">,
    context: Context,
  ): ExchangeSettlement | Rejection {
    if (context.version < REFUND_METHODS) return settleThroughHolder(this.office, priced, buyer, context);
    return super.settle(priced, buyer, request, context);
  }

  protected override mayPayByCard(rejection: Rejection, buyer: Buyer, context: Context): boolean {
    return context.version >= REFUND_METHODS && super.mayPayByCard(rejection, buyer, context);
  }

  protected override isOwnMoney(ticketId: number, context: Context): boolean {
    return context.version < PAYMENT_LEDGER || super.isOwnMoney(ticketId, context);
  }

  protected override move(
    priced: PricedExchange,
    buyer: Buyer,
    settlement: ExchangeSettlement,
    context: Context,
  ): void {
    if (context.version >= STRICT_LIMITS) return super.move(priced, buyer, settlement, context);
    super.move(priced, keepingExemption(buyer), settlement, context);
  }
}

/** A ticket of the office stayed exempt from the limit whoever moved it, as it does today when the venue moves it. */
function keepingExemption(buyer: Buyer): Buyer {
  return { ...buyer, isForVenue: true };
}
