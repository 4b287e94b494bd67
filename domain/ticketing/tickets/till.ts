import { AccountsRejection, EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { noSection, type Places } from "../holds/places.ts";
import { categoryOf, holdFee, isDiscounted, officePrice, seatFee, seatPrice } from "../prices/seat-price.ts";
import { noSeat } from "../halls/show.ts";
import { encoders, HoldStatus, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { PendingHold } from "../holds/hold-checks.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { type Hold, productAt } from "../holds/hold.ts";
import { noExtras } from "../extensions/extension-records.ts";
import { APPLIED_VOUCHERS } from "../ticketing-versions.ts";
import { voucherCodeOf } from "../fairness/voucher-seats.ts";

/** A hold that has become tickets. */
export interface Purchase extends HoldResult {
  readonly holdId: number;
  readonly accountId: number;
  /** 0 before version 4. */
  readonly orderId: number;
  /** The tickets have consecutive ids. */
  readonly firstTicketId: number;
  readonly ticketCount: number;
  /** In minor units, with the booking fee. */
  readonly amount: number;
  readonly fee: number;
  /** True if the money came through a payment service or as cash. */
  readonly isOutside: boolean;
  /** Parts of the amount, if one of them was prepaid. */
  readonly charges?: readonly Charge[];
}

/** Takes the money for holds, and issues their tickets. A method that returns a `Rejection` has changed nothing. */
export class Till {
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(
    protected readonly office: Pick<
      Office,
      "accounts" | "limits" | "holds" | "tickets" | "checks" | "records" | "placement" | "answers"
    >,
  ) {}

  /** Buys a hold. The money and the seats change hands in one step, or the hold stays pending. */
  buyHold(holdId: number, context: Context): Purchase | Rejection {
    const pending = this.reserve(holdId, 0, context);
    if (pending instanceof Rejection) return pending;
    const { hold } = pending;
    const { subscriptionId } = hold.note;
    const rejection =
      subscriptionId === 0 ? this.settle(hold) : new Rejection(RejectionCode.BoughtTogether, subscriptionId);
    if (rejection) this.unreserve(holdId);
    return rejection ?? this.issueTickets(hold, context);
  }

  /**
   * Reserves the money for a hold; `unreserve` releases it.
   * @param ticketCount number of tickets of other holds in the same purchase
   */
  reserve(holdId: number, ticketCount: number, context: Context): PendingHold | Rejection {
    const { accounts, checks, tickets, limits } = this.office;
    const pending = checks.buyable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show, buyer } = pending;
    const { accountId } = buyer;
    const rejection = checks.account(buyer);
    if (rejection) return rejection;
    if (tickets.count + ticketCount + hold.seatCount > limits.ticketsMax) {
      return new Rejection(RejectionCode.LimitReached, limits.ticketsMax);
    }
    const { assetId } = show.terms;
    const { amount } = hold;
    const code = amount === 0 ? 0 : accounts.hold(accountId, assetId, amount);
    if (code === 0) return pending;
    const free =
      code === AccountsRejection.InsufficientFunds ? accounts.freeOf(accountId, assetId) : undefined;
    return new Rejection(code, free);
  }

  /** Reserves the money for several holds, or for none. */
  reserveAll(holdIds: readonly number[], context: Context): Rejection | undefined {
    let ticketCount = 0;
    for (const [at, holdId] of holdIds.entries()) {
      const pending = this.reserve(holdId, ticketCount, context);
      if (pending instanceof Rejection) {
        for (const reserved of holdIds.slice(0, at)) this.unreserve(reserved);
        return pending;
      }
      ticketCount += pending.hold.seatCount;
    }
    return undefined;
  }

  /** Buys a hold whose money `reserveAll` has reserved. */
  buyReserved(holdId: number, context: Context): Purchase {
    const hold = this.office.holds.known(holdId);
    invariant(this.settle(hold) === undefined); // The payee exists, and the money is reserved.
    return this.issueTickets(hold, context);
  }

  unreserve(holdId: number): void {
    const { holds, accounts } = this.office;
    const hold = holds.known(holdId);
    accounts.release(hold.accountId, hold.show.terms.assetId, hold.amount);
  }

  /** Pays with the money that `reserve` has set aside, completely or not at all. */
  private settle(hold: Hold): Rejection | undefined {
    const { accounts } = this.office;
    const { show, accountId, amount } = hold;
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const fee = holdFee(hold);
    const code = amount === 0 ? 0 : accounts.settle(accountId, payeeAccountId, assetId, amount - fee);
    // The payment to the payee succeeded, so the money for the fee is reserved, too.
    if (code === 0 && fee > 0) invariant(accounts.settle(accountId, feeAccountId, assetId, fee) === 0);
    return code === 0 ? undefined : new Rejection(code);
  }

  /** Issues the tickets of a pending hold. The caller handles the money. */
  issueTickets(hold: Hold, context: Context): Purchase {
    const { tickets } = this.office;
    const { id: holdId, show, showId, accountId, places, priceList, isByOffice } = hold;
    const { area, seats, count, lines } = places;
    const { subscriptionId, discountPpm } = hold.note;
    const isSubscription = subscriptionId !== 0 && discountPpm > 0;
    const voucherCode = discountPpm > 0 && context.version >= APPLIED_VOUCHERS ? voucherCodeOf(hold) : "";
    const orderId = this.office.placement.ofHold(hold, context);
    this.holdEnds.cancel(context, holdId);
    const firstTicketId = tickets.lastId + 1;
    hold.firstTicketId = firstTicketId;
    let totalFee = 0;
    for (let i = 0; i < count; i++) {
      const seat = area === noSection ? seats[i] : noSeat;
      const fee = seatFee(hold, i, seat);
      const line = lines.at(i);
      const ticketId = tickets.add({
        showId,
        accountId,
        holdId,
        orderId,
        seat,
        section: seat === noSeat ? (line?.area ?? area) : show.sectionOf(seat),
        price: seatPrice(hold, i, seat),
        fee,
        priceType: productAt(hold.note, i),
        parentId: line?.parentLineNumber ? firstTicketId + line.parentLineNumber - 1 : 0,
        priceList,
        isByOffice,
        isSubscription,
        soldAt: context.now,
      });
      totalFee += fee;
      if (voucherCode !== "" && isDiscounted(hold.note, i, seat)) {
        tickets.voucherCodes.set(ticketId, voucherCode);
      }
      if (seat !== noSeat) show.sellSeat(seat, ticketId);
    }
    if (hold.extras !== noExtras) this.keepExtras(hold, places);
    this.office.answers.sell(hold, context);
    hold.end(HoldStatus.Posted);
    if (area !== noSection) {
      show.countHold(places, -1, 1);
    }
    return {
      hold,
      show,
      changed: places,
      holdId,
      accountId,
      orderId,
      firstTicketId,
      ticketCount: count,
      amount: hold.amount,
      fee: totalFee,
      isOutside: false,
    };
  }

  /** Moves the prices and answers from extensions to the new tickets of a hold. */
  private keepExtras(hold: Hold, { area, seats }: Places): void {
    const { records } = this.office;
    const { prices, customFields } = hold.extras;
    const { show, accountId } = hold;
    const list = hold.prices;
    for (const [nth, price] of prices.entries()) {
      const seat = area === noSection ? seats[nth] : noSeat;
      const own = officePrice(list, categoryOf(show, seat, area), hold.note, nth, seat);
      records.notePrice(hold.firstTicketId + nth, own, price);
    }
    if (customFields === "") return;
    records.purchases.set(hold.id, { accountId, customFields });
    records.accountIds.add(accountId);
  }

  /** Sells a hold for money from outside: cash, or a payment through a payment service. */
  sellOutside(hold: Hold, paymentId: number, isByTerminal: boolean, context: Context): Purchase {
    const { accounts, tickets } = this.office;
    const { payeeAccountId, feeAccountId, assetId } = hold.show.terms;
    const fee = holdFee(hold);
    const price = hold.amount - fee;
    const paid = price === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, payeeAccountId, assetId, price);
    const charged = fee === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, feeAccountId, assetId, fee);
    invariant(paid === 0 && charged === 0); // The total of an asset stays far below its limit.
    const purchase = this.issueTickets(hold, context);
    const outside = paymentId === 0 ? RefundWay.Cash : RefundWay.Card;
    for (let nth = 0; nth < purchase.ticketCount; nth++) {
      tickets
        .known(purchase.firstTicketId + nth)
        .notePayment(isByTerminal ? RefundWay.Terminal : outside, paymentId);
    }
    return { ...purchase, isOutside: true };
  }
}
