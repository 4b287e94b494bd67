import type { Context } from "../../contract/context.ts";
import { noSlot } from "../holds/hold-table.ts";
import { noSection } from "../office/office-change.ts";
import { wheelchairsAmong } from "../seating/kept-seats.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { TicketFlag } from "../tickets/ticket-table.ts";
import { exchangedDifferences, exchangedPrice, readPlaces, type WantedPlaces } from "./exchanged-price.ts";
import {
  type Decoder,
  encoders,
  HoldStatus,
  OrderStep,
  RefundWay,
  RejectionCode,
  TicketStatus,
} from "../ticketing-messages.ts";
import { noPlaces, type Payment } from "../payments/payment-book.ts";
import { type Charge, divide, rebook } from "../payments/ticket-charges.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";
import { type SelectedTickets, selectTickets } from "./ticket-selection.ts";
import { exchangeDraft } from "../extensions/exchange-review.ts";
import { settleExchange } from "../legacy/account-money.ts";
import type { Office } from "../office/office.ts";

/**
 * Exchanges tickets for other places in one step. The old places are given up only if the new ones are
 * available.
 */
export class TicketExchange {
  constructor(
    private readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "offers"
      | "ticketCosts"
      | "charges"
      | "change"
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
    >,
  ) {}

  /** Charges of the exchanged tickets, and the method of the last additional payment. */
  private booked: readonly (readonly Charge[])[] = [];
  private source: Charge | undefined = undefined;
  /** Charges for the receipts, without fees: those of the old places, and those of the new ones. */
  private forReceipts: readonly (readonly (readonly Charge[])[])[] = [[], []];

  /** Exchanges tickets. @returns the show with the free seats; undefined if the command was rejected */
  exchange(command: Decoder<"ExchangeTickets">, context: Context): Show | undefined {
    const refuse = (code: number, value?: number): undefined => {
      context.reject(code, value);
    };
    const { showId, sectionNumber, tickets: given, seats, seatNames, ...payment } = command.toObject();
    const { shows, checks, change, tickets, hooks } = this.office;
    const selected = selectTickets(this.office, given, true, context);
    if (selected === undefined) return undefined;
    const { ticketIds, accountId } = selected;
    const show = shows.get(showId);
    if (show === undefined) return refuse(RejectionCode.UnknownShow, showId);
    const used = ticketIds.find((id) => tickets.pageOf(id).enteredAt[tickets.rowOf(id)] !== 0);
    if (used !== undefined) return refuse(RejectionCode.TicketUsed, used);
    const places = readPlaces(show, { sectionNumber, seats, seatNames }, change, context);
    if (places === undefined) return refuse(change.refusedCode, change.refusedValue);
    const owned = checks.owner(accountId, context);
    if (owned !== 0) return refuse(owned, change.refusedValue);
    this.release(selected);
    const wanted =
      this.check(selected, places, context) === 0 ? this.review(selected, places, context) : undefined;
    if (wanted === undefined) {
      this.occupy(selected);
      return refuse(change.refusedCode, change.refusedValue);
    }
    const code =
      context.version >= REFUND_METHODS
        ? this.pay(selected, wanted, this.sourceOf(selected, payment.isByCard), context, payment.difference)
        : settleExchange(this.office, selected, wanted, context);
    if (code !== 0) {
      this.occupy(selected);
      const isByCard = context.version >= REFUND_METHODS && !checks.isForVenue;
      if (code === RejectionCode.InsufficientFunds && isByCard) {
        if (this.requestPayment(selected, wanted, payment.cardToken ?? "", context)) hooks.keep(context);
        else hooks.drop();
        return undefined;
      }
      hooks.drop();
      return refuse(code, change.refusedValue);
    }
    hooks.keep(context);
    const refunded = change.paidAmount < 0 ? -change.paidAmount : 0;
    new encoders.TicketsExchanged().reply(context).set({
      showId,
      accountId,
      ticketCount: ticketIds.length,
      paidAmount: Math.max(0, change.paidAmount),
      refundedAmount: refunded,
      parts: refunded === 0 ? [] : this.office.receipts.refundParts(),
    });
    this.publishFreed(selected, context);
    this.move(selected, wanted, context);
    return selected.show;
  }

  /** Adds the prices of extensions to the new places, if they consent. @returns undefined after a rejection */
  private review(
    selected: SelectedTickets,
    wanted: WantedPlaces,
    context: Context,
  ): WantedPlaces | undefined {
    const { hooks } = this.office;
    if (!hooks.reviewsHolds) return wanted;
    const draft = exchangeDraft(this.office, selected, wanted, context);
    const extras = draft && hooks.review(draft, context);
    return extras && { ...wanted, prices: extras.prices };
  }

  /**
   * Asks the payment service for the difference in price, and holds the new places meanwhile. The tickets
   * change when the money is there. @returns false if the command was rejected
   */
  private requestPayment(
    { ticketIds, accountId, show: from }: SelectedTickets,
    { show, area, seats, prices = [] }: WantedPlaces,
    cardToken: string,
    context: Context,
  ): boolean {
    const { change, checks, holdLifecycle, holds, payments, paymentRequests, events } = this.office;
    const amount = change.paidAmount;
    const underWay = payments.underWayForTicket(ticketIds[0], accountId);
    const code =
      underWay === undefined
        ? checks.room(accountId, context)
        : change.refuse(RejectionCode.PaymentUnderWay, underWay);
    if (change.isRefused(code, context)) return false;
    const { id: showId, assetId } = show.terms;
    // A ticket may keep a place that another one of them has now.
    const free = seats.filter((seat) => !ticketIds.includes(show.owner[seat]));
    const isHeld = area !== noSection || free.length > 0;
    const count = ticketIds.length;
    const slot = isHeld ? holdLifecycle.holdForExchange(show, accountId, area, free, count, context) : noSlot;
    const place = {
      ...noPlaces,
      holdId: isHeld ? holds.id[slot] : 0,
      showId,
      amount,
      area,
      placeCount: count,
      priceList: show === from ? 0 : show.tariff.at(context.now),
      seats: [...seats],
    };
    const orderId = this.office.tickets.orderOf(ticketIds[0]);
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
    if (isHeld) {
      events.seats(context);
      events.hold(slot, context);
    }
    paymentRequests.announce(payment, context);
    return true;
  }

  /** Ends the hold of an exchange whose payment has an outcome. */
  giveUp({ exchangedIds, places }: Payment, context: Context): void {
    const { holds, holdLifecycle, change, events } = this.office;
    const slot = exchangedIds.length === 0 ? noSlot : holds.find(places[0].holdId);
    if (slot === noSlot || holds.status[slot] !== HoldStatus.Pending) return;
    holdLifecycle.voidHold(slot, context);
    events.seats(context);
    events.hold(change.slot, context);
  }

  /** Exchanges the tickets of a payment. @returns false if they or the new places are not available any more */
  carryOut(
    { paymentId, exchangedIds, accountId, places }: Payment,
    charge: Charge,
    context: Context,
  ): boolean {
    const { shows, tickets, checks, change, records, waitingListHandlers } = this.office;
    const [{ showId, area, seats, priceList }] = places;
    const show = shows.get(showId);
    const from = shows.get(tickets.showOf(exchangedIds[0]));
    const areThere = exchangedIds.every((id) => {
      const isValid = tickets.has(id) && tickets.statusOf(id) === TicketStatus.Valid;
      const isSame = isValid && tickets.showOf(id) === from?.terms.id && tickets.accountOf(id) === accountId;
      return isSame && tickets.pageOf(id).enteredAt[tickets.rowOf(id)] === 0;
    });
    if (show === undefined || from === undefined || !areThere) return false;
    const selected = { ticketIds: exchangedIds, accountId, show: from };
    const prices = records.payments.get(paymentId)?.[0].prices ?? [];
    const wanted = { show, area, seats: Int32Array.from(seats), priceList, prices };
    checks.isForVenue = true; // The customer's limits and the extensions were asked at the request.
    this.release(selected);
    const code = this.check(selected, wanted, context) || this.pay(selected, wanted, charge, context);
    if (code !== 0) {
      this.occupy(selected);
      return false;
    }
    change.paidAmount = charge.amount;
    this.publishFreed(selected, context);
    this.move(selected, wanted, context);
    waitingListHandlers.offerFreed(from, context);
    return true;
  }

  /** Frees the old seats during the checks, because the customer may choose one of them again. */
  private release({ show, ticketIds, accountId }: SelectedTickets): void {
    const { tickets } = this.office;
    for (const ticketId of ticketIds) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      if (page.seat[at] !== noSeat) show.freeSeats(Int32Array.of(page.seat[at]), 1);
      else {
        show.generalAdmissionSold[page.section[at]]--;
        show.sectionFree[page.section[at]]++;
      }
      if ((page.flags[at] & TicketFlag.ByOffice) === 0) show.countSeats(accountId, -1);
    }
  }

  /** Puts the tickets on the places in their columns. */
  private occupy({ ticketIds, accountId }: SelectedTickets): void {
    const { tickets, shows } = this.office;
    for (const ticketId of ticketIds) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      const show = shows.get(page.showId[at])!;
      if (page.seat[at] !== noSeat) show.restoreSold(page.seat[at], ticketId);
      else {
        show.generalAdmissionSold[page.section[at]]++;
        show.sectionFree[page.section[at]]--;
      }
      if ((page.flags[at] & TicketFlag.ByOffice) === 0) show.countSeats(accountId, 1);
    }
  }

  private check(
    { ticketIds, accountId, show: from }: SelectedTickets,
    wanted: WantedPlaces,
    context: Context,
  ): number {
    const { checks, change, tickets } = this.office;
    const { show, area, seats } = wanted;
    const count = ticketIds.length;
    const isSamePayee = show.terms.payeeAccountId === from.terms.payeeAccountId;
    if (!isSamePayee || show.terms.assetId !== from.terms.assetId) {
      return change.refuse(RejectionCode.OtherShow, show.terms.id);
    }
    const refused =
      checks.customer(show, accountId, count, context) ||
      (show === from ? 0 : checks.admission(show, accountId, context));
    if (refused !== 0) return refused;
    if (area === noSection) {
      if (seats.length !== count) return change.refuse(RejectionCode.CountOutOfRange, seats.length);
      const taken = checks.seats(show, seats, count, noSlot, context);
      const before = ticketIds.map((id) => tickets.pageOf(id).seat[tickets.rowOf(id)]);
      return taken || checks.neighbours(show, seats, count, wheelchairsAmong(from, before), context);
    }
    if (!(show.plan.sectionCapacity[area] > 0)) return change.refuse(RejectionCode.UnknownSection, area + 1);
    const free = show.sectionFree[area];
    return free < count ? change.refuse(RejectionCode.SoldOut, Math.max(0, free)) : 0;
  }

  /**
   * Finds the payment method by which a customer pays a higher price: from the account, or in cash or by card at the
   * window.
   */
  private sourceOf({ ticketIds, accountId, show }: SelectedTickets, isByCard?: boolean): Charge {
    const { accounts, checks, tickets } = this.office;
    const methods = ticketIds.map((id) => tickets.refundMethodOf(id));
    const isTerminal = isByCard ?? methods.every((way) => way === RefundWay.Terminal);
    const hasAccount =
      methods.includes(RefundWay.Account) && accounts.freeOf(accountId, show.terms.assetId) > 0;
    const atWindow = isTerminal ? RefundWay.Terminal : RefundWay.Cash;
    const way = checks.isForVenue && !hasAccount ? atWindow : RefundWay.Account;
    return { way, accountId, paymentId: 0, reference: "", amount: 0, orderId: 0 };
  }

  /**
   * Pays the difference between the old and the new prices, or pays it back by the method of the earlier
   * payments. Fees stay.
   * @param source method of an additional payment. With an amount, the difference must be the same.
   * @param expected difference that the customer expects; undefined if the customer takes any
   */
  private pay(
    selected: SelectedTickets,
    wanted: WantedPlaces,
    source: Charge,
    context: Context,
    expected?: number,
  ): number {
    const { change, charges, money, tickets } = this.office;
    const { ticketIds, show: from } = selected;
    const differences = exchangedDifferences(this.office, selected, wanted, context);
    if (differences === undefined) return change.refusedCode;
    const difference = differences.reduce((sum, one) => sum + one, 0);
    if ((expected ?? difference) !== difference) return change.refuse(RejectionCode.PriceChanged);
    change.paidAmount = difference;
    change.paidBack = [];
    const isAsked = source.amount === 0 || source.amount === difference;
    if (!isAsked) return change.refuse(RejectionCode.AmountOutOfRange);
    const before = ticketIds.map((id) => charges.of(id));
    const rebooked = rebook(before, differences, { ...source, orderId: 0 });
    const { paidBack } = rebooked;
    // The order of each ticket pays its own part of the difference.
    const booked = rebooked.booked.map((ofTicket, nth) =>
      ofTicket.map((charge) => ({ ...charge, orderId: charge.orderId || tickets.orderOf(ticketIds[nth]) })),
    );
    const code =
      difference > 0
        ? money.collect(from, { ...source, amount: difference })
        : paidBack.length > 0
          ? money.payBack(from, paidBack, 0, context)
          : 0;
    this.source = source;
    this.booked = booked;
    const isOther = from !== wanted.show || differences.some((one) => one !== 0);
    const fees = ticketIds.map((id) => tickets.pageOf(id).fee[tickets.rowOf(id)]);
    this.forReceipts = [before, booked].map((all) => {
      return isOther ? all.map((ofTicket, nth) => divide(ofTicket, fees[nth]).rest) : [];
    });
    return code;
  }

  private publishPayment(accountId: number, from: Show, show: Show, context: Context): void {
    const { change, events, receipts, invoiceHandlers } = this.office;
    const difference = change.paidAmount;
    if (context.version >= REFUND_METHODS) {
      if (difference > 0) events.charged({ ...this.source!, amount: difference }, show, context);
      if (change.paidBack.length > 0) events.paidBack(show, context);
      const [before, after] = this.forReceipts;
      const credited = receipts.changed(from, before, true, context);
      invoiceHandlers.credit([...credited, ...receipts.changed(show, after, false, context)], context);
      return;
    }
    change.paidAmount = Math.abs(difference);
    events.payment(accountId, difference < 0, context);
  }

  private publishFreed({ show, ticketIds }: SelectedTickets, context: Context): void {
    const { change, tickets, events } = this.office;
    change.show = show;
    change.count = 0;
    change.area = noSection;
    for (const ticketId of ticketIds) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      if (page.seat[at] === noSeat) change.area = page.section[at];
      else change.seats[change.count++] = page.seat[at];
    }
    change.seats.subarray(0, change.count).sort();
    events.seats(context);
  }

  private move(selected: SelectedTickets, wanted: WantedPlaces, context: Context): void {
    const { change, tickets, offers, ticketCosts, charges, events, emailHandlers, records, hooks } =
      this.office;
    const { show, area, seats } = wanted;
    const difference = change.paidAmount;
    for (const [nth, ticketId] of selected.ticketIds.entries()) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      const setPrice = wanted.prices?.[nth];
      const paid = setPrice === undefined ? undefined : records.officePrices.get(ticketId);
      const { price: officePrice, priceList } = exchangedPrice(
        selected.show,
        page,
        at,
        wanted,
        nth,
        context,
        paid,
      );
      const price = setPrice ?? officePrice;
      records.notePrice(ticketId, officePrice, price);
      // The payment leaves memory together with its show.
      const isOther = page.showId[at] !== show.terms.id || page.price[at] !== price + page.fee[at];
      if (context.version >= REFUND_METHODS) charges.byTicket.set(ticketId, this.booked[nth]);
      else if (isOther && !change.isPaidOutside) tickets.notePaidByAccount(ticketId);
      offers.delete(ticketId); // The offer was for the old place.
      ticketCosts.exchange(ticketId, price + page.fee[at] - page.price[at]);
      page.showId[at] = show.terms.id;
      page.seat[at] = area === noSection ? seats[nth] : noSeat;
      page.section[at] = area === noSection ? show.sectionOf(seats[nth]) : area;
      page.price[at] = price + page.fee[at];
      page.priceList[at] = priceList;
      tickets.replaceCode(ticketId);
      if (show !== selected.show) selected.show.vouchers.keep(selected.show.customerOf(selected.accountId));
    }
    this.occupy(selected);
    change.show = show;
    change.area = area;
    change.count = area === noSection ? seats.length : 0;
    change.seats.set(seats);
    events.seats(context);
    const { accountId } = selected;
    this.publishPayment(accountId, selected.show, show, context);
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
      events.places(ticketId, 1, context);
      this.office.timeline.ofTickets(ticketId, 1, OrderStep.Exchanged, context);
      const orderIds = [tickets.orderOf(ticketId), ...charges.of(ticketId).map(({ orderId }) => orderId)];
      for (const orderId of orderIds) this.office.orders.keepWith(orderId, show.terms.id);
    }
    emailHandlers.newCodes(selected.ticketIds, context);
    hooks.sold("exchange", show, selected.ticketIds, difference, context);
  }
}
