import { AccountsRejection, EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { noSection, type Places } from "../holds/places.ts";
import { categoryOf, holdFee, officePrice, seatFee, seatPrice } from "../prices/seat-price.ts";
import { normalPriceType } from "../prices/tariff.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { TicketFlag, ticketTime } from "./ticket-table.ts";
import { encoders, HoldStatus, RejectionCode } from "../ticketing-messages.ts";
import { ORDERS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import type { PendingHold } from "../holds/hold-checks.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";
import type { Charge } from "../payments/ticket-charges.ts";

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
    private readonly office: Pick<
      Office,
      "accounts" | "limits" | "holds" | "tickets" | "checks" | "records" | "placement"
    >,
  ) {}

  /** Buys a hold. The money and the seats change hands in one step, or the hold stays pending. */
  buyHold(holdId: number, context: Context): Purchase | Rejection {
    const hold = this.reserve(holdId, 0, context);
    if (hold instanceof Rejection) return hold;
    const { subscriptionId } = this.office.holds.noteOf(hold.slot);
    const rejection =
      subscriptionId === 0
        ? this.settle(hold.slot)
        : new Rejection(RejectionCode.BoughtTogether, subscriptionId);
    if (rejection) this.unreserve(holdId);
    return rejection ?? this.issueTickets(hold.slot, context);
  }

  /**
   * Reserves the money for a hold; `unreserve` releases it.
   * @param ticketCount number of tickets of other holds in the same purchase
   */
  reserve(holdId: number, ticketCount: number, context: Context): PendingHold | Rejection {
    const { holds, accounts, checks, tickets, limits } = this.office;
    const hold = checks.buyable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show, buyer } = hold;
    const { accountId } = buyer;
    const rejection = checks.account(buyer);
    if (rejection) return rejection;
    if (tickets.count + ticketCount + holds.count[slot] > limits.ticketsMax) {
      return new Rejection(RejectionCode.LimitReached, limits.ticketsMax);
    }
    const { assetId } = show.terms;
    const amount = holds.amount[slot];
    const code = amount === 0 ? 0 : accounts.hold(accountId, assetId, amount);
    if (code === 0) return hold;
    const free =
      code === AccountsRejection.InsufficientFunds ? accounts.freeOf(accountId, assetId) : undefined;
    return new Rejection(code, free);
  }

  /** Reserves the money for several holds, or for none. */
  reserveAll(holdIds: readonly number[], context: Context): Rejection | undefined {
    const { holds } = this.office;
    let ticketCount = 0;
    for (const [at, holdId] of holdIds.entries()) {
      const hold = this.reserve(holdId, ticketCount, context);
      if (hold instanceof Rejection) {
        for (const reserved of holdIds.slice(0, at)) this.unreserve(reserved);
        return hold;
      }
      ticketCount += holds.count[hold.slot];
    }
    return undefined;
  }

  /** Buys a hold whose money `reserveAll` has reserved. */
  buyReserved(holdId: number, context: Context): Purchase {
    const slot = this.office.holds.find(holdId);
    invariant(this.settle(slot) === undefined); // The payee exists, and the money is reserved.
    return this.issueTickets(slot, context);
  }

  unreserve(holdId: number): void {
    const { holds, accounts } = this.office;
    const slot = holds.find(holdId);
    accounts.release(holds.accountId[slot], holds.showAt(slot).terms.assetId, holds.amount[slot]);
  }

  /** Pays with the money that `reserve` has set aside, completely or not at all. */
  private settle(slot: number): Rejection | undefined {
    const { holds, accounts } = this.office;
    const show = holds.showAt(slot);
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const accountId = holds.accountId[slot];
    const amount = holds.amount[slot];
    const fee = holdFee(show, holds, slot);
    const code = amount === 0 ? 0 : accounts.settle(accountId, payeeAccountId, assetId, amount - fee);
    // The payment to the payee succeeded, so the money for the fee is reserved, too.
    if (code === 0 && fee > 0) invariant(accounts.settle(accountId, feeAccountId, assetId, fee) === 0);
    return code === 0 ? undefined : new Rejection(code);
  }

  /** Issues the tickets of a pending hold. The caller handles the money. */
  issueTickets(slot: number, context: Context): Purchase {
    const { holds, tickets } = this.office;
    const show = holds.showAt(slot);
    const holdId = holds.id[slot];
    const accountId = holds.accountId[slot];
    const places = holds.placesOf(slot);
    const { area, seats, count } = places;
    const { priceTypes, subscriptionId, discountPpm } = holds.noteOf(slot);
    const isSubscription = subscriptionId !== 0 && discountPpm > 0 && context.version >= ORDERS;
    const orderId = this.office.placement.ofHold(slot, context);
    this.holdEnds.cancel(context, holdId);
    const firstTicketId = tickets.lastId + 1;
    holds.firstTicketId[slot] = firstTicketId;
    let totalFee = 0;
    for (let i = 0; i < count; i++) {
      const seat = area === noSection ? seats[i] : noSeat;
      const priceType = priceTypes[i] ?? normalPriceType;
      const fee = seatFee(show, holds, slot, i, seat);
      const ticketId = tickets.issue(ticketTime(context));
      const page = tickets.pageOf(ticketId);
      const row = tickets.rowOf(ticketId);
      page.showId[row] = show.terms.id;
      page.accountId[row] = accountId;
      page.holdId[row] = holdId;
      page.orderId[row] = orderId;
      page.seat[row] = seat;
      page.section[row] = seat === noSeat ? area : show.sectionOf(seat);
      page.price[row] = seatPrice(show, holds, slot, i, seat);
      page.fee[row] = fee;
      page.priceType[row] = priceType;
      page.priceList[row] = holds.priceList[slot];
      page.flags[row] = holds.byOffice[slot] === 1 ? TicketFlag.ByOffice : 0;
      if (isSubscription) page.flags[row] |= TicketFlag.Subscription;
      totalFee += fee;
      if (seat !== noSeat) show.sellSeat(seat, ticketId);
    }
    if (holds.extras.size > 0) this.keepExtras(show, slot, places);
    holds.end(slot, HoldStatus.Posted);
    if (area !== noSection) {
      show.generalAdmissionHeld[area] -= count;
      show.generalAdmissionSold[area] += count;
    }
    return {
      slot,
      show,
      changed: places,
      holdId,
      accountId,
      orderId,
      firstTicketId,
      ticketCount: count,
      amount: holds.amount[slot],
      fee: totalFee,
      isOutside: false,
    };
  }

  /** Moves the prices and answers from extensions to the new tickets of a hold. */
  private keepExtras(show: Show, slot: number, { area, seats }: Places): void {
    const { holds, records } = this.office;
    const { prices, customFields } = holds.extrasOf(slot);
    const accountId = holds.accountId[slot];
    const list = show.tariff.lists[holds.priceList[slot]];
    for (const [nth, price] of prices.entries()) {
      const seat = area === noSection ? seats[nth] : noSeat;
      const own = officePrice(list, categoryOf(show, seat, area), holds.noteOf(slot), nth, seat);
      records.notePrice(holds.firstTicketId[slot] + nth, own, price);
    }
    if (customFields === "") return;
    records.purchases.set(holds.id[slot], { accountId, customFields });
    records.accountIds.add(accountId);
  }

  /** Sells a hold for money from outside: cash, or a payment through a payment service. */
  sellOutside(slot: number, paymentId: number, isByTerminal: boolean, context: Context): Purchase {
    const { holds, accounts, tickets } = this.office;
    const show = holds.showAt(slot);
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const fee = holdFee(show, holds, slot);
    const price = holds.amount[slot] - fee;
    const paid = price === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, payeeAccountId, assetId, price);
    const charged = fee === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, feeAccountId, assetId, fee);
    invariant(paid === 0 && charged === 0); // The total of an asset stays far below its limit.
    const purchase = this.issueTickets(slot, context);
    const first = holds.firstTicketId[slot];
    for (let ticketId = first; ticketId < first + holds.count[slot]; ticketId++) {
      const page = tickets.pageOf(ticketId);
      page.flags[tickets.rowOf(ticketId)] |=
        TicketFlag.PaidOutside | (isByTerminal ? TicketFlag.ByTerminal : 0);
      page.paymentId[tickets.rowOf(ticketId)] = paymentId;
    }
    return { ...purchase, isOutside: true };
  }
}
