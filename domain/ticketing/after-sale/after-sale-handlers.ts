import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { noPlaces, type Payment } from "../payments/payment-book.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { type SeatName, seatNameOf } from "../seating/seat-names.ts";
import { noSeat, type Show } from "../halls/show.ts";
import {
  type Decoder,
  encoders,
  type Message,
  RefundWay,
  RejectionCode,
  SalePhase,
} from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import { quoteExchange } from "./exchange-quote.ts";
import { awaitsRefund, type SelectedTickets, selectTickets } from "./ticket-selection.ts";
import { placeOf } from "../extensions/hook-subjects.ts";
import type { Office } from "../office/office.ts";
import type { Buyer } from "../office/permissions.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { TRANSFER_REVISIONS } from "../ticketing-versions.ts";
import { checkMovedTogether } from "../products/add-ons.ts";

const listMax = 100;

/** Handles returned, given and resold tickets. Cold path. */
export class AfterSaleHandlers {
  constructor(
    protected readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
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
      | "money"
      | "refunds"
      | "paymentRequests"
      | "records"
      | "hooks"
      | "placement"
      | "answers"
    >,
  ) {}

  /** Takes tickets back. @returns the show with the free places; undefined if the command was rejected */
  return(command: Decoder<"ReturnTickets">, context: Context): Show | undefined {
    const { keptAmount = 0, tickets } = command.toObject();
    const selected = selectTickets(this.office, tickets, false, context);
    if (selected === undefined) return undefined;
    const { refunds, events } = this.office;
    const refund = refunds.return(selected.ticketIds, keptAmount, context);
    if (refund instanceof Rejection) return reject(refund, context);
    refunds.reply(refund, context);
    events.refund(refund, context);
    return selected.show;
  }

  onWithdrawTransfers(command: Decoder<"WithdrawTransfers">, context: Context): void {
    const selected = selectTickets(this.office, command.toObject().tickets, true, context);
    if (selected === undefined) return;
    for (const ticketId of selected.ticketIds) this.office.tickets.known(ticketId).withdrawTransfers();
    new encoders.TransfersWithdrawn().reply(context).set({ ticketCount: selected.ticketIds.length });
  }

  onTransferTickets(command: Decoder<"TransferTickets">, context: Context): void {
    const { toAccountId, tickets } = command.toObject();
    const selected = selectTickets(this.office, tickets, true, context);
    if (selected === undefined) return;
    if (awaitsRefund(selected.show, context)) return context.reject(RejectionCode.ShowCancelled);
    const changed = tickets.find(
      ({ ticketId, revision }) =>
        revision !== undefined && revision !== this.office.tickets.known(ticketId).revision,
    );
    if (changed !== undefined) return context.reject(RejectionCode.TransferEnded, changed.ticketId);
    const { accounts } = this.office;
    if (!accounts.hasAccount(toAccountId)) return context.reject(RejectionCode.UnknownAccount, toAccountId);
    const used = selected.ticketIds.find((ticketId) => this.office.tickets.known(ticketId).isUsed);
    if (used !== undefined) return context.reject(RejectionCode.TicketUsed, used);
    const parted = checkMovedTogether(this.office.tickets, selected.ticketIds);
    if (parted) return reject(parted, context);
    const countedCount = selected.ticketIds.filter(
      (id) => this.office.tickets.known(id).parentId === 0,
    ).length;
    const ticketCount = selected.ticketIds.length;
    const { show, accountId } = selected;
    const isOther = show.customerOf(accountId) !== show.customerOf(toAccountId);
    const recipient = { accountId: toAccountId, isForVenue: isOffice(context) };
    const rejection = isOther ? this.office.checks.limit(show, recipient, countedCount) : undefined;
    if (rejection) return reject(rejection, context);
    const orderId = this.office.placement.open(toAccountId, show.terms.id, context);
    const moved = { accountId: toAccountId, ticketCount, amount: 0, orderId: orderId || undefined };
    new encoders.TicketsMoved().reply(context).set(moved);
    if (isOther && context.version >= TRANSFER_REVISIONS) this.tellGiver(selected, context);
    for (const ticketId of selected.ticketIds) this.transfer(ticketId, recipient, orderId, 0, context);
    if (orderId !== 0) this.office.emailHandlers.newCodes(selected.ticketIds, context);
  }

  /** Notes an email to each order that is about to lose tickets. */
  private tellGiver({ ticketIds, accountId, show }: SelectedTickets, context: Context): void {
    const { tickets, emailHandlers } = this.office;
    for (const [orderId, given] of Map.groupBy(ticketIds, (id) => tickets.known(id).orderId)) {
      const facts = { orderId, ticketCount: given.length };
      emailHandlers.note("tickets-given", accountId, show.terms.id, context, facts);
    }
  }

  onOfferTicket({ ticketId, price }: Decoder<"OfferTicket">, context: Context): void {
    const selected = selectTickets(this.office, [{ ticketId }], true, context);
    if (selected === undefined) return;
    const { tickets, offers } = this.office;
    const ticket = tickets.known(ticketId);
    const paid = Math.max(0, ticket.price - ticket.resaleDiscount);
    if (ticket.isUsed) return context.reject(RejectionCode.TicketUsed, ticketId);
    if (price > 0 && awaitsRefund(selected.show, context)) return context.reject(RejectionCode.ShowCancelled);
    const parted = price === 0 ? undefined : checkMovedTogether(tickets, [ticketId]);
    if (parted) return reject(parted, context);
    if (price > paid) return context.reject(RejectionCode.PriceAboveCap, paid);
    if (price === 0) offers.delete(ticketId);
    else offers.set(ticketId, price);
    new encoders.TicketOffered().reply(context).set({ ticketId, price });
  }

  /** Sells an offered ticket. The buyer pays the holder; the payee of the show keeps its money. */
  onBuyOffer(command: Decoder<"BuyOffer">, context: Context): void {
    const request = command.toObject();
    const { ticketId, accountId, price } = request;
    const { checks, permissions, shows, tickets, offers } = this.office;
    const notOwner = permissions.checkOwner(accountId, context);
    if (notOwner) return reject(notOwner, context);
    const offered = offers.get(ticketId) ?? 0;
    if (offered === 0 || offered !== price) return context.reject(RejectionCode.NotOffered, offered);
    const ticket = tickets.known(ticketId);
    if (ticket.isUsed) return context.reject(RejectionCode.TicketUsed, ticketId);
    const show = shows.get(ticket.showId)!;
    const buyer = permissions.authorize(accountId, show, context);
    if (buyer instanceof Rejection) return reject(buyer, context);
    const rejection = checks.resale(show, buyer, context);
    if (rejection) return reject(rejection, context);
    this.buyOffer(show, ticket, buyer, request, context);
  }

  /** Takes the price from the buyer's account or at the window, or else asks the payment service for it. */
  protected buyOffer(
    show: Show,
    ticket: Ticket,
    buyer: Buyer,
    request: Message<"BuyOffer">,
    context: Context,
  ): void {
    const { ticketId, accountId, price, cardToken = "", isByCard = false } = request;
    const { accounts, payments, hooks } = this.office;
    const { assetId } = show.terms;
    const isCovered = accounts.freeOf(accountId, assetId) >= price;
    const isRequested = !isCovered && !buyer.isForVenue;
    const underWay = isRequested ? payments.underWayForTicket(ticketId, accountId) : undefined;
    if (underWay !== undefined) return context.reject(RejectionCode.PaymentUnderWay, underWay);
    const veto = this.approveResale(show, ticket, buyer, price, context);
    if (veto) return reject(veto, context);
    hooks.keep(context);
    const orderId = this.office.placement.open(accountId, show.terms.id, context);
    if (isRequested) {
      return this.requestPayment(ticketId, show, { accountId, amount: price, cardToken, orderId }, context);
    }
    const atWindow = isByCard ? RefundWay.Terminal : RefundWay.Cash;
    const way = isCovered ? RefundWay.Account : atWindow;
    new encoders.TicketsMoved()
      .reply(context)
      .set({ accountId, ticketCount: 1, amount: price, orderId: orderId || undefined });
    const charge = { way, accountId, paymentId: 0, reference: "", amount: price, orderId };
    invariant(this.resell(ticketId, charge, context, buyer.isForVenue));
  }

  /** Asks extensions whether the account may have the place of an offered ticket. Its holder has set the price. */
  protected approveResale(
    show: Show,
    ticket: Ticket,
    buyer: Buyer,
    price: number,
    context: Context,
  ): Rejection | undefined {
    const { hooks } = this.office;
    if (!hooks.reviewsHolds) return undefined;
    const places = [placeOf(show, ticket.seat, ticket.section, ticket.priceType, price)];
    const hold = {
      show,
      accountId: buyer.accountId,
      isByOffice: buyer.isForVenue,
      places,
      previousCount: 0,
      customFields: "",
    };
    return hooks.approve({ reason: "resale", ...hold }, context);
  }

  /** Asks the payment service for the price of an offered ticket. The ticket moves when the money is there. */
  private requestPayment(
    ticketId: number,
    { terms }: Show,
    asked: Pick<Payment, "accountId" | "amount" | "cardToken" | "orderId">,
    context: Context,
  ): void {
    const { paymentRequests } = this.office;
    const { accountId, amount } = asked;
    const places = [{ ...noPlaces, showId: terms.id, amount }];
    const payment = paymentRequests.add({ ...asked, assetId: terms.assetId, places, offeredId: ticketId });
    const { paymentId } = payment;
    new encoders.TicketsMoved().reply(context).set({ accountId, ticketCount: 0, amount: 0, paymentId });
    paymentRequests.announce(payment, context);
  }

  /**
   * Sells an offered ticket for the price that the customer of the charge pays. The holder gets the money by
   * the method of its own card payment, or on its account.
   * @returns false if the ticket is no longer for sale, or the customer has reached the limit during a card payment
   */
  resell(ticketId: number, paid: Charge, context: Context, isForVenue = false): boolean {
    const { offers, tickets, shows, charges, money, events, receipts, emailHandlers } = this.office;
    const ticket = tickets.get(ticketId);
    if (ticket === undefined || ticket.isUsed || offers.get(ticketId) !== paid.amount) return false;
    const show = shows.get(ticket.showId)!;
    if (show.phase === SalePhase.Cancelled) return false;
    const buyer = { accountId: paid.accountId, isForVenue };
    if (this.office.checks.limitAtPayment(show, buyer, 1, context)) return false;
    if (money.collect(show, paid) instanceof Rejection) return false;
    // A payment from before version 4 has no order yet.
    const orderId = paid.orderId || this.office.placement.open(paid.accountId, show.terms.id, context);
    const charge = { ...paid, orderId };
    const sellerId = ticket.accountId;
    const onAccount = {
      way: RefundWay.Account,
      accountId: sellerId,
      paymentId: 0,
      reference: "",
      orderId: ticket.orderId,
    };
    charges.keep(ticketId, context.version);
    const proceeds = charges.take(ticketId, charge.amount).map((part) => {
      const isOwnCard = part.way === RefundWay.Card && part.accountId === sellerId;
      return isOwnCard || part.isUnpaid === true ? part : { ...part, ...onAccount };
    });
    const repayment = money.payBack(show, proceeds, 0, context);
    invariant(!(repayment instanceof Rejection)); // The payee has just received the money.
    charges.add(ticketId, charge);
    ticket.notePayment(charge.way, charge.paymentId);
    events.charged(charge, show, context);
    events.paidBack(show, repayment, context);
    this.office.invoiceHandlers.credit(
      receipts.changed(show, [proceeds], [ticket.choice], true, context),
      context,
    );
    receipts.changed(show, [[charge]], [ticket.choice], false, context);
    this.transfer(ticketId, buyer, orderId, charge.amount, context);
    emailHandlers.newCodes([ticketId], context);
    return true;
  }

  onOffers(query: Decoder<"Offers">, context: Context): void {
    const { showId, afterTicketId = 0 } = query.toObject();
    const { shows, tickets } = this.office;
    if (!shows.has(showId)) return context.reject(RejectionCode.UnknownShow, showId);
    const ids = [...this.office.offers.keys()]
      .filter((id) => id > afterTicketId && tickets.showOf(id) === showId)
      .sort((a, b) => a - b);
    new encoders.OfferList().reply(context).set({
      showId,
      isLast: ids.length <= listMax,
      offers: ids.slice(0, listMax).map((ticketId) => ({
        ticketId,
        price: this.office.offers.get(ticketId)!,
        ...this.placeOf(ticketId),
      })),
    });
  }

  onExchangePrice(query: Decoder<"ExchangePrice">, context: Context): void {
    quoteExchange(this.office, query, context);
  }

  /** Gives a ticket to another account. Its old codes are void. @param price 0 for a gift */
  protected transfer(
    ticketId: number,
    { accountId: toAccountId, isForVenue }: Buyer,
    orderId: number,
    price: number,
    context: Context,
  ): void {
    const { shows, tickets, offers } = this.office;
    const ticket = tickets.known(ticketId);
    const show = shows.get(ticket.showId)!;
    const fromAccountId = ticket.accountId;
    if (ticket.isCounted) show.countSeats(fromAccountId, -1);
    // The office has exempted its own customer from the limit, not whoever gets the ticket from that customer.
    const isBetweenCustomers = !isForVenue && show.customerOf(fromAccountId) !== show.customerOf(toAccountId);
    if (isBetweenCustomers) ticket.isByOffice = false;
    if (ticket.isCounted) show.countSeats(toAccountId, 1);
    this.keepCharges(ticket, price, context);
    this.office.placement.moveTicket(ticket, orderId, toAccountId, context);
    tickets.replaceCode(ticketId, context.now);
    this.office.answers.eraseTicket(ticketId, context);
    show.vouchers.keep(show.customerOf(fromAccountId));
    const isOther = show.customerOf(fromAccountId) !== show.customerOf(toAccountId);
    if (isOther && tickets.voucherCodes.delete(ticketId)) {
      show.vouchers.countGone(show.customerOf(fromAccountId));
    }
    if (price > 0) ticket.resaleDiscount = ticket.price - price;
    offers.delete(ticketId);
    const event = { ticketId, showId: show.terms.id, ...this.placeOf(ticketId) };
    new encoders.TicketHanded().publish(context).set({ ...event, accountId: fromAccountId, isGone: true });
    new encoders.TicketHanded().publish(context).set({ ...event, accountId: toAccountId, isGone: false });
    if (price > 0) this.office.hooks.sold("resale", show, [ticketId], price, context);
  }

  /** Notes who has paid for a ticket, before it changes hands. */
  protected keepCharges(ticket: Ticket, _price: number, { version }: Context): void {
    this.office.charges.keep(ticket.id, version);
  }

  private placeOf(ticketId: number): { sectionNumber: number; seat?: number } & Partial<SeatName> {
    const { tickets, shows } = this.office;
    const ticket = tickets.known(ticketId);
    const sectionNumber = ticket.section + 1;
    const { seat } = ticket;
    if (seat === noSeat) return { sectionNumber };
    return { sectionNumber, seat, ...seatNameOf(shows.get(ticket.showId)!.plan.chart, seat) };
  }
}
