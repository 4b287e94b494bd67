import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { checkExchangedPrices } from "../prices/staff-prices.ts";
import { wheelchairsAmong } from "../seating/kept-seats.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import { type Show, noSeat } from "../halls/show.ts";
import {
  exchangedPrice,
  parsePlaces,
  type PricedExchange,
  priceExchange,
  type WantedPlaces,
} from "./exchanged-price.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStep,
  RefundWay,
  RejectionCode,
  SalePhase,
} from "../ticketing-messages.ts";
import { noPlaces, type Payment } from "../payments/payment-book.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { awaitsRefund, type SelectedTickets, selectTickets } from "./ticket-selection.ts";
import { exchangeDraft } from "../extensions/exchange-review.ts";
import type { Office } from "../office/office.ts";
import { areaPlaces, linePlaces, noSection, seatPlaces } from "../holds/places.ts";
import type { Buyer } from "../office/permissions.ts";
import { placesOfTickets } from "../tickets/ticket-places.ts";
import { type ExchangeSettlement, settleExchange } from "./exchange-settlement.ts";
import { EXCHANGE_NOTICES } from "../ticketing-versions.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { checkRoom } from "../products/line-checks.ts";
import { checkProductExchange, haveSameQuestions } from "../products/product-exchange.ts";
import { beginningOf } from "../products/entry-times.ts";

/**
 * Exchanges tickets for other places in one step. The old places are given up only if the new ones are
 * available.
 */
export class TicketExchange {
  constructor(
    protected readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "offers"
      | "ticketCosts"
      | "charges"
      | "permissions"
      | "receipts"
      | "invoiceHandlers"
      | "emailHandlers"
      | "events"
      | "checks"
      | "holdLifecycle"
      | "waitingListHandlers"
      | "money"
      | "paymentRequests"
      | "records"
      | "hooks"
      | "orders"
      | "timeline"
      | "answers"
    >,
  ) {}

  /** Exchanges tickets. @returns the show with the free seats; undefined if no ticket has moved */
  exchange(command: Decoder<"ExchangeTickets">, context: Context): Show | undefined {
    const request = command.toObject();
    const { shows, permissions, tickets, hooks, receipts } = this.office;
    const selected = selectTickets(this.office, request.tickets, true, context);
    if (selected === undefined) return undefined;
    const { ticketIds, accountId } = selected;
    const show = shows.get(request.showId);
    if (show === undefined) return reject(new Rejection(RejectionCode.UnknownShow, request.showId), context);
    const used = ticketIds.find((id) => tickets.known(id).isUsed);
    if (used !== undefined) return reject(new Rejection(RejectionCode.TicketUsed, used), context);
    const moving = ticketIds.map((ticketId) => tickets.known(ticketId));
    const wanted = parsePlaces(show, request, moving, context);
    if (wanted instanceof Rejection) return reject(wanted, context);
    const buyer = permissions.authorize(accountId, show, context);
    if (buyer instanceof Rejection) return reject(buyer, context);
    // The box office may offer another date in place of the refund.
    if (!buyer.isForVenue && awaitsRefund(selected.show, context)) {
      return reject(new Rejection(RejectionCode.ShowCancelled), context);
    }

    this.release(selected);
    const priced =
      this.check(selected, wanted, buyer, context) ??
      checkExchangedPrices(moving, wanted, buyer, context) ??
      this.review(selected, wanted, buyer, context);
    if (priced instanceof Rejection) {
      this.occupy(selected);
      return this.abort(priced, context);
    }
    const settlement = this.settle(priced, buyer, request, context);
    if (settlement instanceof Rejection) {
      this.occupy(selected);
      if (!this.mayPayByCard(settlement, buyer, context)) {
        return this.abort(settlement, context);
      }
      this.requestPayment(priced, request.cardToken ?? "", context);
      return undefined;
    }
    hooks.keep(context);
    new encoders.TicketsExchanged().reply(context).set({
      showId: request.showId,
      accountId,
      ticketCount: ticketIds.length,
      paidAmount: Math.max(0, priced.difference),
      refundedAmount: Math.max(0, -priced.difference),
      parts: priced.difference < 0 ? receipts.refundParts(settlement.paidBack) : [],
    });
    this.move(priced, buyer, settlement, context);
    return selected.show;
  }

  /** Rejects an exchange to which extensions may have consented. */
  private abort(rejection: Rejection, context: Context): undefined {
    this.office.hooks.drop();
    return reject(rejection, context);
  }

  /** Prices the exchange, with the prices and the consent of extensions. */
  private review(
    selected: SelectedTickets,
    wanted: WantedPlaces,
    buyer: Buyer,
    context: Context,
  ): PricedExchange | Rejection {
    const { office } = this;
    if (!office.hooks.reviewsHolds) return priceExchange(office, selected, wanted, context);
    const draft = exchangeDraft(office, selected, wanted, buyer, context);
    if (draft instanceof Rejection) return draft;
    const extras = office.hooks.review(draft, context);
    if (extras instanceof Rejection) return extras;
    return priceExchange(office, selected, { ...wanted, prices: extras.prices }, context);
  }

  protected settle(
    priced: PricedExchange,
    buyer: Buyer,
    request: Message<"ExchangeTickets">,
    context: Context,
  ): ExchangeSettlement | Rejection {
    const { difference: expected = priced.difference, isByCard } = request;
    if (expected !== priced.difference) return new Rejection(RejectionCode.PriceChanged);
    return settleExchange(
      this.office,
      priced,
      this.sourceOf(priced.selected, buyer, isByCard, context),
      context,
    );
  }

  protected mayPayByCard({ code }: Rejection, { isForVenue }: Buyer, _context: Context): boolean {
    return code === RejectionCode.InsufficientFunds && !isForVenue;
  }

  /**
   * Asks the payment service for the difference in price, and holds the new places meanwhile. The tickets
   * change when the money is there.
   */
  private requestPayment(
    { selected, wanted, difference: amount }: PricedExchange,
    cardToken: string,
    context: Context,
  ): void {
    const { checks, holdLifecycle, payments, paymentRequests, events, hooks } = this.office;
    const { ticketIds, accountId, show: from } = selected;
    const { show, area, seats, line, prices = [] } = wanted;
    const underWay = payments.underWayForTicket(ticketIds[0], accountId);
    if (underWay !== undefined) {
      return this.abort(new Rejection(RejectionCode.PaymentUnderWay, underWay), context);
    }
    const rejection = checks.holdQuota(accountId, context);
    if (rejection) return this.abort(rejection, context);
    const { id: showId, assetId } = show.terms;
    // A ticket may keep a place that another one of them has now.
    const free = seats.filter((seat) => !ticketIds.includes(show.owner[seat]));
    const count = ticketIds.length;
    const lines = line === undefined ? [] : ticketIds.map(() => line);
    // The old tickets still have their places, and may share a quota with the new ones. If that is full, nothing is held.
    const inQuotas =
      lines.length === 0
        ? areaPlaces(area, count)
        : checkRoom(show, lines)
          ? seatPlaces(free)
          : linePlaces(lines);
    const held = area === noSection ? seatPlaces(free) : inQuotas;
    // The venue holds them, because the old places still count against the customer's limit.
    const venue = { accountId, isForVenue: true };
    const placed = held.count === 0 ? undefined : holdLifecycle.place(show, venue, held, context);
    const place = {
      ...noPlaces,
      holdId: placed?.hold.id ?? 0,
      showId,
      amount,
      area,
      placeCount: count,
      priceList: show === from ? 0 : show.tariff.at(context.now),
      seats: [...seats],
      lines,
    };
    const orderId = this.office.tickets.known(ticketIds[0]).orderId;
    const asked = {
      accountId,
      assetId,
      amount,
      cardToken,
      places: [place],
      exchangedIds: ticketIds,
      orderId,
    };
    const payment = paymentRequests.add(asked, [{ prices, customFields: "" }]);
    const { paymentId } = payment;
    const nothing = { ticketCount: 0, paidAmount: 0, refundedAmount: 0 };
    new encoders.TicketsExchanged().reply(context).set({ showId, accountId, ...nothing, paymentId });
    if (placed !== undefined) events.holdAndSeats(placed, context);
    paymentRequests.announce(payment, context);
    hooks.keep(context);
  }

  /** Ends the hold of an exchange whose payment has an outcome. */
  giveUp({ exchangedIds, places }: Payment, context: Context): void {
    const { holds, holdLifecycle, events } = this.office;
    const hold = exchangedIds.length === 0 ? undefined : holds.get(places[0].holdId);
    if (!hold?.isPending) return;
    events.holdAndSeats(holdLifecycle.voidHold(hold, context), context);
  }

  /** Exchanges the tickets of a payment. @returns false if they or the new places are not available any more */
  carryOut(
    { paymentId, exchangedIds, accountId, places }: Payment,
    charge: Charge,
    context: Context,
  ): boolean {
    const { shows, tickets, records, waitingListHandlers } = this.office;
    const [{ showId, area, seats, priceList, lines }] = places;
    const show = shows.get(showId);
    const from = shows.get(tickets.showOf(exchangedIds[0]));
    const areThere = exchangedIds.every((id) => {
      const ticket = tickets.get(id);
      if (!ticket?.isValid || ticket.isUsed) return false;
      return ticket.showId === from?.terms.id && ticket.accountId === accountId;
    });
    if (show === undefined || from === undefined || !areThere) return false;
    const selected = { ticketIds: exchangedIds, accountId, show: from };
    const prices = records.payments.get(paymentId)?.[0].prices ?? [];
    const wanted = { show, area, seats: Int32Array.from(seats), line: lines.at(0), priceList, prices };
    this.release(selected);
    const rejection = this.exchangePaid(selected, wanted, charge, context);
    if (rejection) this.occupy(selected);
    else waitingListHandlers.offerFreed(from, context);
    return rejection === undefined;
  }

  /** Moves released tickets whose price difference has arrived. */
  private exchangePaid(
    selected: SelectedTickets,
    wanted: WantedPlaces,
    charge: Charge,
    context: Context,
  ): Rejection | undefined {
    const { accountId, ticketIds } = selected;
    const addedCount = wanted.show === selected.show ? 0 : ticketIds.length;
    const customer = { accountId, isForVenue: false };
    const rejection = this.office.checks.limitAtPayment(wanted.show, customer, addedCount, context);
    if (rejection) return rejection;
    // The request has passed the other rules for customers, and the extensions.
    const venue = { accountId, isForVenue: true };
    const priced =
      this.check(selected, wanted, venue, context) ?? priceExchange(this.office, selected, wanted, context);
    if (priced instanceof Rejection) return priced;
    if (priced.difference !== charge.amount) return new Rejection(RejectionCode.PriceChanged);
    const settlement = settleExchange(this.office, priced, charge, context);
    if (settlement instanceof Rejection) return settlement;
    this.move(priced, customer, settlement, context);
    return undefined;
  }

  /** Frees the old seats during the checks, because the customer may choose one of them again. */
  private release({ show, ticketIds, accountId }: SelectedTickets): void {
    const { tickets } = this.office;
    for (const ticketId of ticketIds) {
      const ticket = tickets.known(ticketId);
      if (ticket.seat !== noSeat) show.freeSeats(Int32Array.of(ticket.seat), 1);
      else {
        show.countPlaces(ticket.priceType, ticket.section, 0, -1);
      }
      if (ticket.isCounted) show.countSeats(accountId, -1);
    }
  }

  /** Puts the tickets on the places that they name. */
  private occupy({ ticketIds, accountId }: SelectedTickets): void {
    const { tickets, shows } = this.office;
    for (const ticketId of ticketIds) {
      const ticket = tickets.known(ticketId);
      const show = shows.get(ticket.showId)!;
      if (ticket.seat !== noSeat) show.restoreSold(ticket.seat, ticketId);
      else {
        show.countPlaces(ticket.priceType, ticket.section, 0, 1);
      }
      if (ticket.isCounted) show.countSeats(accountId, 1);
    }
  }

  private check(
    selected: SelectedTickets,
    wanted: WantedPlaces,
    buyer: Buyer,
    context: Context,
  ): Rejection | undefined {
    const { checks, tickets } = this.office;
    const { ticketIds, show: from } = selected;
    const { show, area, seats, line } = wanted;
    const count = ticketIds.length;
    const isSamePayee = show.terms.payeeAccountId === from.terms.payeeAccountId;
    if (!isSamePayee || show.terms.assetId !== from.terms.assetId) {
      return new Rejection(RejectionCode.OtherShow, show.terms.id);
    }
    const rejection =
      (line !== undefined && show === from
        ? checks.change(show, buyer, context)
        : checks.sale(show, buyer, count, context)) ??
      (show === from ? undefined : checks.admission(show, buyer, context));
    if (rejection) return rejection;
    if (line !== undefined) return checkProductExchange(tickets, selected, show, line, buyer, context);
    if (area !== noSection) return checks.area(show, area, count);
    if (seats.length !== count) return new Rejection(RejectionCode.CountOutOfRange, seats.length);
    const wheelchairs = wheelchairsAmong(from, placesOfTickets(tickets, ticketIds).seats);
    return (
      checks.seats(show, buyer, seats, undefined, context) ??
      checks.neighbours(show, buyer, seats, wheelchairs, context)
    );
  }

  /**
   * Finds the payment method by which a customer pays a higher price: from the account, or in cash or by card at the
   * window.
   */
  private sourceOf(
    { ticketIds, accountId, show }: SelectedTickets,
    buyer: Buyer,
    isByCard: boolean | undefined,
    context: Context,
  ): Charge {
    const { accounts, tickets } = this.office;
    const methods = ticketIds.map((id) => tickets.known(id).refundMethod);
    const isTerminal = isByCard ?? methods.every((way) => way === RefundWay.Terminal);
    const wasFromAccount = ticketIds.some(
      (id, nth) => methods[nth] === RefundWay.Account && this.isOwnMoney(id, context),
    );
    const hasAccount = wasFromAccount && accounts.freeOf(accountId, show.terms.assetId) > 0;
    const atWindow = isTerminal ? RefundWay.Terminal : RefundWay.Cash;
    const way = buyer.isForVenue && !hasAccount ? atWindow : RefundWay.Account;
    return { way, accountId, paymentId: 0, reference: "", amount: 0, orderId: 0 };
  }

  /** A gift card is not the holder's account, which for a walk-up sale is the venue's own. */
  protected isOwnMoney(ticketId: number, _context: Context): boolean {
    return this.office.charges.isPaidFromAccount(ticketId);
  }

  protected move(
    { selected, wanted, difference }: PricedExchange,
    buyer: Buyer,
    settlement: ExchangeSettlement,
    context: Context,
  ): void {
    const { tickets, offers, ticketCosts, charges, events, emailHandlers, records, hooks } = this.office;
    const { show, area, seats } = wanted;
    // The office has exempted its customer from the limit of one show, not of any show that the customer moves to.
    const endsExemption = !buyer.isForVenue && show !== selected.show;
    events.seats(selected.show, placesOfTickets(tickets, selected.ticketIds), context);
    for (const [nth, ticketId] of selected.ticketIds.entries()) {
      const ticket = tickets.known(ticketId);
      const setPrice = wanted.prices?.[nth];
      const paid = setPrice === undefined ? undefined : records.officePrices.get(ticketId);
      const { price: officePrice, priceList } = exchangedPrice(
        selected.show,
        ticket,
        wanted,
        nth,
        context,
        paid,
      );
      const price = setPrice ?? officePrice;
      records.notePrice(ticketId, officePrice, price);
      offers.delete(ticketId); // The offer was for the old place.
      // @before ticketing 3
      ticketCosts.exchange(ticketId, price + ticket.fee - ticket.price);
      const formerStart = beginningOf(selected.show, ticket.choice);
      const productNumber = wanted.line?.productNumber ?? ticket.priceType;
      if (!haveSameQuestions(selected.show.productOf(ticket.priceType), show.productOf(productNumber))) {
        this.office.answers.eraseTicket(ticketId, context);
      }
      ticket.priceType = productNumber;
      ticket.showId = show.terms.id;
      ticket.seat = area === noSection ? seats[nth] : noSeat;
      ticket.section = area === noSection ? show.sectionOf(seats[nth]) : area;
      ticket.price = price + ticket.fee;
      ticket.priceList = priceList;
      if (endsExemption) ticket.isByOffice = false;
      tickets.replaceCode(ticketId);
      if (show !== selected.show) this.leaveShow(ticket, selected.show);
      if (show !== selected.show || beginningOf(show, ticket.choice) !== formerStart) {
        leaveDate(ticket, selected.show, formerStart, context);
      }
    }
    this.occupy(selected);
    events.seats(show, placesOfTickets(tickets, selected.ticketIds), context);
    settlement.publish();
    const { accountId } = selected;
    for (const [nth, ticketId] of selected.ticketIds.entries()) {
      const section = area === noSection ? show.sectionOf(seats[nth]) : area;
      const handed = {
        accountId,
        ticketId,
        showId: show.terms.id,
        isGone: false,
        sectionNumber: section + 1,
      };
      const place =
        area === noSection ? { seat: seats[nth], ...seatNameOf(show.plan.chart, seats[nth]) } : {};
      new encoders.TicketHanded().publish(context).set({ ...handed, ...place });
      events.places(show, ticketId, 1, context);
      this.office.timeline.ofTickets(ticketId, 1, OrderStep.Exchanged, context);
      const orderIds = [
        tickets.known(ticketId).orderId,
        ...charges.of(ticketId).map(({ orderId }) => orderId),
      ];
      for (const orderId of orderIds) this.office.orders.keepWith(orderId, show.terms.id);
    }
    emailHandlers.newCodes(selected.ticketIds, context);
    hooks.sold("exchange", show, selected.ticketIds, difference, context);
  }

  /** Notes that a ticket takes the use of a voucher along to another show. */
  private leaveShow(ticket: Ticket, from: Show): void {
    const { vouchers } = from;
    const customerId = from.customerOf(ticket.accountId);
    vouchers.keep(customerId);
    if (this.office.tickets.voucherCodes.has(ticket.id)) vouchers.countGone(customerId);
  }
}

/** Notes how late a ticket has left its date, so that a later one does not open its closed return again. */
function leaveDate(ticket: Ticket, { phase }: Show, startsAt: number, { now, version }: Context): void {
  const hasDeadline = startsAt !== 0 && phase !== SalePhase.Cancelled;
  if (hasDeadline && version >= EXCHANGE_NOTICES) ticket.noteExchange(startsAt - now);
}
