import { AccountsRejection, EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { noSection } from "../office/office-change.ts";
import { categoryOf, holdFee, officePrice, seatFee, seatPrice } from "../prices/seat-price.ts";
import { normalPriceType } from "../prices/tariff.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { TicketFlag, ticketTime } from "./ticket-table.ts";
import { encoders, HoldStatus, RejectionCode } from "../ticketing-messages.ts";
import { ORDERS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/**
 * Moves money for purchases. Methods return 0 on success. Otherwise they return a `RejectionCode`, possibly of the
 * accounts, explain it in `change`, and change nothing else. Hot path: no allocation.
 */
export class Till {
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(
    private readonly office: Pick<
      Office,
      "accounts" | "limits" | "holds" | "tickets" | "change" | "checks" | "records" | "placement"
    >,
  ) {}

  /** Buys a hold. The money and the seats change hands in one step, or the hold stays pending. */
  buyHold(holdId: number, context: Context): number {
    const { change, holds } = this.office;
    const refused = this.reserve(holdId, 0, context);
    if (refused !== 0) return refused;
    const { subscriptionId } = holds.noteOf(change.slot);
    if (subscriptionId !== 0) {
      this.unreserve(holdId);
      return change.refuse(RejectionCode.BoughtTogether, subscriptionId);
    }
    const unsettled = this.settle(holds.find(holdId));
    if (unsettled !== 0) {
      this.unreserve(holdId);
      return change.refuse(unsettled);
    }
    this.issueTickets(holds.find(holdId), context);
    return 0;
  }

  /**
   * Reserves the money for a hold; `unreserve` releases it.
   * @param ticketCount number of tickets of other holds in the same purchase
   */
  reserve(holdId: number, ticketCount: number, context: Context): number {
    const { holds, accounts, checks, change, tickets, limits } = this.office;
    const found = checks.buyable(holdId, context);
    if (found !== 0) return found;
    const { slot, show } = change;
    const accountId = holds.accountId[slot];
    if (accounts.isSuspended(accountId)) return change.refuse(RejectionCode.AccountSuspended, accountId);
    if (tickets.count + ticketCount + holds.count[slot] > limits.ticketsMax) {
      return change.refuse(RejectionCode.LimitReached, limits.ticketsMax);
    }
    const { assetId } = show.terms;
    const amount = holds.amount[slot];
    const refused = amount === 0 ? 0 : accounts.hold(accountId, assetId, amount);
    if (refused === 0) return 0;
    const free =
      refused === AccountsRejection.InsufficientFunds ? accounts.freeOf(accountId, assetId) : undefined;
    return change.refuse(refused, free);
  }

  /** Reserves the money for several holds, or for none. */
  reserveAll(holdIds: readonly number[], context: Context): number {
    const { holds } = this.office;
    let ticketCount = 0;
    for (const [at, holdId] of holdIds.entries()) {
      const code = this.reserve(holdId, ticketCount, context);
      if (code !== 0) {
        for (const reserved of holdIds.slice(0, at)) this.unreserve(reserved);
        return code;
      }
      ticketCount += holds.count[holds.find(holdId)];
    }
    return 0;
  }

  /** Buys a hold whose money `reserveAll` has reserved. */
  buyReserved(holdId: number, context: Context): void {
    const slot = this.office.holds.find(holdId);
    invariant(this.settle(slot) === 0); // The payee exists, and the money is reserved.
    this.issueTickets(slot, context);
  }

  unreserve(holdId: number): void {
    const { holds, accounts } = this.office;
    const slot = holds.find(holdId);
    accounts.release(holds.accountId[slot], holds.showAt(slot).terms.assetId, holds.amount[slot]);
  }

  /** Pays with the money that `reserve` has set aside, completely or not at all. */
  private settle(slot: number): number {
    const { holds, accounts } = this.office;
    const show = holds.showAt(slot);
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const accountId = holds.accountId[slot];
    const amount = holds.amount[slot];
    const fee = holdFee(show, holds, slot);
    const code = amount === 0 ? 0 : accounts.settle(accountId, payeeAccountId, assetId, amount - fee);
    // The payment to the payee succeeded, so the money for the fee is reserved, too.
    if (code === 0 && fee > 0) invariant(accounts.settle(accountId, feeAccountId, assetId, fee) === 0);
    return code;
  }

  /** Issues the tickets of a pending hold. The caller handles the money. */
  issueTickets(slot: number, context: Context): void {
    const { holds, tickets, change } = this.office;
    const show = holds.showAt(slot);
    const holdId = holds.id[slot];
    const count = holds.count[slot];
    const area = holds.area[slot];
    const { priceTypes, subscriptionId, discountPpm } = holds.noteOf(slot);
    const isSubscription = subscriptionId !== 0 && discountPpm > 0 && context.version >= ORDERS;
    change.orderId = this.office.placement.ofHold(slot, context);
    this.holdEnds.cancel(context, holdId);
    change.slot = slot;
    change.show = show;
    change.area = area;
    change.count = show.listSeats(holds.firstSeat[slot], change.seats);
    change.paidAmount = holds.amount[slot];
    change.isPaidOutside = false;
    change.paidFee = 0;
    holds.firstTicketId[slot] = tickets.lastId + 1;
    for (let i = 0; i < count; i++) {
      const seat = area === noSection ? change.seats[i] : noSeat;
      const priceType = priceTypes[i] ?? normalPriceType;
      const fee = seatFee(show, holds, slot, i, seat);
      const ticketId = tickets.issue(ticketTime(context));
      const page = tickets.pageOf(ticketId);
      const row = tickets.rowOf(ticketId);
      page.showId[row] = show.terms.id;
      page.accountId[row] = holds.accountId[slot];
      page.holdId[row] = holdId;
      page.orderId[row] = change.orderId;
      page.seat[row] = seat;
      page.section[row] = seat === noSeat ? area : show.sectionOf(seat);
      page.price[row] = seatPrice(show, holds, slot, i, seat);
      page.fee[row] = fee;
      page.priceType[row] = priceType;
      page.priceList[row] = holds.priceList[slot];
      page.flags[row] = holds.byOffice[slot] === 1 ? TicketFlag.ByOffice : 0;
      if (isSubscription) page.flags[row] |= TicketFlag.Subscription;
      change.paidFee += fee;
      if (seat !== noSeat) show.sellSeat(seat, ticketId);
    }
    if (holds.extras.size > 0) this.keepExtras(show, slot);
    holds.end(slot, HoldStatus.Posted);
    if (area === noSection) return;
    show.generalAdmissionHeld[area] -= count;
    show.generalAdmissionSold[area] += count;
  }

  /** Moves the prices and answers from extensions to the new tickets of a hold. */
  private keepExtras(show: Show, slot: number): void {
    const { holds, records, change } = this.office;
    const { prices, customFields } = holds.extrasOf(slot);
    const accountId = holds.accountId[slot];
    const list = show.tariff.lists[holds.priceList[slot]];
    for (const [nth, price] of prices.entries()) {
      const seat = change.area === noSection ? change.seats[nth] : noSeat;
      const own = officePrice(list, categoryOf(show, seat, change.area), holds.noteOf(slot), nth, seat);
      records.notePrice(holds.firstTicketId[slot] + nth, own, price);
    }
    if (customFields === "") return;
    records.purchases.set(holds.id[slot], { accountId, customFields });
    records.accountIds.add(accountId);
  }

  /** Sells a hold for money from outside: cash, or a payment through a payment service. */
  sellOutside(slot: number, paymentId: number, isByTerminal: boolean, context: Context): void {
    const { holds, accounts, tickets, change } = this.office;
    const show = holds.showAt(slot);
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const fee = holdFee(show, holds, slot);
    const price = holds.amount[slot] - fee;
    const paid = price === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, payeeAccountId, assetId, price);
    const charged = fee === 0 ? 0 : accounts.transfer(EXTERNAL_ACCOUNT, feeAccountId, assetId, fee);
    invariant(paid === 0 && charged === 0); // The total of an asset stays far below its limit.
    this.issueTickets(slot, context);
    change.isPaidOutside = true;
    const first = holds.firstTicketId[slot];
    for (let ticketId = first; ticketId < first + holds.count[slot]; ticketId++) {
      const page = tickets.pageOf(ticketId);
      page.flags[tickets.rowOf(ticketId)] |=
        TicketFlag.PaidOutside | (isByTerminal ? TicketFlag.ByTerminal : 0);
      page.paymentId[tickets.rowOf(ticketId)] = paymentId;
    }
  }
}
