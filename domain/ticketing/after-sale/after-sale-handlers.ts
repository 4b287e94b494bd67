import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { noPlaces, type Payment } from "../payments/payment-book.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { type SeatName, seatNameOf } from "../seating/seat-names.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { TicketFlag, ticketTime } from "../tickets/ticket-table.ts";
import { type Decoder, encoders, RefundWay, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import { REFUND_METHODS, RESALE_CAPS, STRICT_LIMITS } from "../ticketing-versions.ts";
import { quoteExchange } from "./exchange-quote.ts";
import { selectTickets } from "./ticket-selection.ts";
import { placeOf } from "../extensions/hook-subjects.ts";
import { payResale } from "../legacy/account-money.ts";
import type { Office } from "../office/office.ts";
import type { Buyer } from "../office/permissions.ts";
import { checkResaleUntilClosed } from "../legacy/closed-resale.ts";

const listMax = 100;

/** Handles returned, given and resold tickets. Cold path. */
export class AfterSaleHandlers {
  constructor(
    private readonly office: Pick<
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

  onTransferTickets(command: Decoder<"TransferTickets">, context: Context): void {
    const { toAccountId, tickets } = command.toObject();
    const selected = selectTickets(this.office, tickets, true, context);
    if (selected === undefined) return;
    const { accounts } = this.office;
    if (!accounts.hasAccount(toAccountId)) return context.reject(RejectionCode.UnknownAccount, toAccountId);
    const used = selected.ticketIds.find((ticketId) => this.isUsed(ticketId));
    if (used !== undefined) return context.reject(RejectionCode.TicketUsed, used);
    const ticketCount = selected.ticketIds.length;
    const { show, accountId } = selected;
    const isOther = show.customerOf(accountId) !== show.customerOf(toAccountId);
    const recipient = { accountId: toAccountId, isForVenue: isOffice(context) };
    const rejection = isOther ? this.office.checks.limit(show, recipient, ticketCount) : undefined;
    if (rejection) return reject(rejection, context);
    const orderId = this.office.placement.open(toAccountId, show.terms.id, context);
    const moved = { accountId: toAccountId, ticketCount, amount: 0, orderId: orderId || undefined };
    new encoders.TicketsMoved().reply(context).set(moved);
    for (const ticketId of selected.ticketIds) this.transfer(ticketId, recipient, orderId, 0, context);
    if (orderId !== 0) this.office.emailHandlers.newCodes(selected.ticketIds, context);
  }

  onOfferTicket({ ticketId, price }: Decoder<"OfferTicket">, context: Context): void {
    const selected = selectTickets(this.office, [{ ticketId }], true, context);
    if (selected === undefined) return;
    const { tickets, offers } = this.office;
    const [page, at] = [tickets.pageOf(ticketId), tickets.rowOf(ticketId)];
    const paid = Math.max(0, page.price[at] - page.resaleDiscount[at]);
    if (this.isUsed(ticketId)) return context.reject(RejectionCode.TicketUsed, ticketId);
    if (price > paid) return context.reject(RejectionCode.PriceAboveCap, paid);
    if (price === 0) offers.delete(ticketId);
    else offers.set(ticketId, price);
    new encoders.TicketOffered().reply(context).set({ ticketId, price });
  }

  /** Sells an offered ticket. The buyer pays the holder; the payee of the show keeps its money. */
  onBuyOffer(command: Decoder<"BuyOffer">, context: Context): void {
    const { ticketId, accountId, price, cardToken = "", isByCard = false } = command.toObject();
    const { accounts, checks, permissions, shows, tickets, offers, payments, hooks } = this.office;
    const notOwner = permissions.checkOwner(accountId, context);
    if (notOwner) return reject(notOwner, context);
    const offered = offers.get(ticketId) ?? 0;
    if (offered === 0 || offered !== price) return context.reject(RejectionCode.NotOffered, offered);
    if (this.isUsed(ticketId)) return context.reject(RejectionCode.TicketUsed, ticketId);
    const show = shows.get(tickets.showOf(ticketId))!;
    const buyer = permissions.authorize(accountId, show, context);
    if (buyer instanceof Rejection) return reject(buyer, context);
    const rejection =
      context.version >= STRICT_LIMITS
        ? checks.resale(show, buyer, context)
        : checkResaleUntilClosed(checks, show, buyer, context);
    if (rejection) return reject(rejection, context);
    const { assetId } = show.terms;
    const isCovered = accounts.freeOf(accountId, assetId) >= price;
    const isRequested = context.version >= REFUND_METHODS && !isCovered && !buyer.isForVenue;
    const underWay = isRequested ? payments.underWayForTicket(ticketId, accountId) : undefined;
    if (underWay !== undefined) return context.reject(RejectionCode.PaymentUnderWay, underWay);
    const veto = this.approveResale(show, ticketId, buyer, price, context);
    if (veto) return reject(veto, context);
    if (context.version < REFUND_METHODS) {
      const isPaid = payResale(this.office, show, { ticketId, accountId, price }, context);
      return isPaid ? this.transfer(ticketId, buyer, 0, price, context) : undefined;
    }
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
  private approveResale(
    show: Show,
    ticketId: number,
    buyer: Buyer,
    price: number,
    context: Context,
  ): Rejection | undefined {
    const { hooks, tickets } = this.office;
    if (!hooks.reviewsHolds) return undefined;
    const [page, at] = [tickets.pageOf(ticketId), tickets.rowOf(ticketId)];
    const places = [placeOf(show, page.seat[at], page.section[at], page.priceType[at], price)];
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
    const show = shows.get(tickets.showOf(ticketId));
    const isOffered = offers.get(ticketId) === paid.amount && !this.isUsed(ticketId);
    if (show === undefined || !isOffered || show.phase === SalePhase.Cancelled) return false;
    const buyer = { accountId: paid.accountId, isForVenue };
    if (this.office.checks.limitAtPayment(show, buyer, 1, context)) return false;
    if (money.collect(show, paid) instanceof Rejection) return false;
    // A payment from before version 4 has no order yet.
    const orderId = paid.orderId || this.office.placement.open(paid.accountId, show.terms.id, context);
    const charge = { ...paid, orderId };
    const sellerId = tickets.accountOf(ticketId);
    const onAccount = {
      way: RefundWay.Account,
      accountId: sellerId,
      paymentId: 0,
      reference: "",
      orderId: tickets.orderOf(ticketId),
    };
    charges.keep(ticketId, context.version);
    const proceeds = charges.take(ticketId, charge.amount).map((part) => {
      const isOwnCard = part.way === RefundWay.Card && part.accountId === sellerId;
      return isOwnCard || part.isUnpaid === true ? part : { ...part, ...onAccount };
    });
    const repayment = money.payBack(show, proceeds, 0, context);
    invariant(!(repayment instanceof Rejection)); // The payee has just received the money.
    charges.add(ticketId, charge);
    tickets.notePaymentMethod(ticketId, charge.way, charge.paymentId);
    events.charged(charge, show, context);
    events.paidBack(show, repayment, context);
    this.office.invoiceHandlers.credit(receipts.changed(show, [proceeds], true, context), context);
    receipts.changed(show, [[charge]], false, context);
    this.transfer(ticketId, buyer, orderId, charge.amount, context);
    emailHandlers.newCodes([ticketId], context);
    return true;
  }

  onOffers({ showId }: Decoder<"Offers">, context: Context): void {
    const { shows, tickets } = this.office;
    if (!shows.has(showId)) return context.reject(RejectionCode.UnknownShow, showId);
    const ids = [...this.office.offers.keys()]
      .filter((id) => tickets.showOf(id) === showId)
      .sort((a, b) => a - b);
    new encoders.OfferList().reply(context).set({
      showId,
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
  private transfer(
    ticketId: number,
    { accountId: toAccountId, isForVenue }: Buyer,
    orderId: number,
    price: number,
    context: Context,
  ): void {
    const { shows, tickets, ticketCosts, charges, offers } = this.office;
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const show = shows.get(page.showId[at])!;
    const fromAccountId = page.accountId[at];
    if ((page.flags[at] & TicketFlag.ByOffice) === 0) show.countSeats(fromAccountId, -1);
    // The office has exempted its own customer from the limit, not whoever gets the ticket from that customer.
    const isBetweenCustomers = !isForVenue && show.customerOf(fromAccountId) !== show.customerOf(toAccountId);
    if (isBetweenCustomers && context.version >= STRICT_LIMITS) page.flags[at] &= ~TicketFlag.ByOffice;
    if ((page.flags[at] & TicketFlag.ByOffice) === 0) show.countSeats(toAccountId, 1);
    if (context.version >= REFUND_METHODS) charges.keep(ticketId, context.version);
    else ticketCosts.handOver(ticketId, fromAccountId, price, page.price[at]);
    this.office.placement.moveTicket(ticketId, orderId, toAccountId, context);
    tickets.replaceCode(ticketId, ticketTime(context));
    show.vouchers.keep(show.customerOf(fromAccountId));
    if (price > 0 && context.version >= RESALE_CAPS) page.resaleDiscount[at] = page.price[at] - price;
    offers.delete(ticketId);
    const event = { ticketId, showId: show.terms.id, ...this.placeOf(ticketId) };
    new encoders.TicketHanded().publish(context).set({ ...event, accountId: fromAccountId, isGone: true });
    new encoders.TicketHanded().publish(context).set({ ...event, accountId: toAccountId, isGone: false });
    if (price > 0) this.office.hooks.sold("resale", show, [ticketId], price, context);
  }

  private isUsed(ticketId: number): boolean {
    const { tickets } = this.office;
    return tickets.pageOf(ticketId).enteredAt[tickets.rowOf(ticketId)] !== 0;
  }

  private placeOf(ticketId: number): { sectionNumber: number; seat?: number } & Partial<SeatName> {
    const { tickets, shows } = this.office;
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const sectionNumber = page.section[at] + 1;
    const seat = page.seat[at];
    if (seat === noSeat) return { sectionNumber };
    return { sectionNumber, seat, ...seatNameOf(shows.get(page.showId[at])!.plan.chart, seat) };
  }
}
