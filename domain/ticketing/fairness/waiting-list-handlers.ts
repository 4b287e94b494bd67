import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { countAccessible } from "../seating/accessible-seats.ts";
import { categoriesMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { UNPAID_SEATS_RETURN } from "../ticketing-versions.ts";
import { readPartyLines, type WaitingParty } from "./waiting-list.ts";
import type { Office } from "../office/office.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";

/** Shortest time for which an offer lasts, whatever the show's hold duration is. */
const offerUs = 3_600_000_000;
/** Most parties that get seats in one step, so that other commands do not wait. */
const stepMax = 100;
const stepUs = 10_000;

/**
 * Manages waiting lists of sold-out shows. The box office offers free seats to the first party that fits,
 * before other customers see them; parties stay together. An expired offer goes to the next party.
 */
export class WaitingListHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "holds"
      | "permissions"
      | "emailHandlers"
      | "events"
      | "checks"
      | "deadlines"
      | "holdLifecycle"
    >,
  ) {}

  /**
   * Adds a party to the waiting list. Only customers that may hold seats can join, because the box office may
   * hold seats for them at once.
   */
  onJoinWaitingList(command: Decoder<"JoinWaitingList">, context: Context): void {
    const {
      showId,
      accountId,
      seatCount,
      category = 0,
      wheelchairCount = 0,
      productNumber = 0,
      sectionNumber = 0,
    } = command.toObject();
    const { checks, shows, permissions } = this.office;
    const show = shows.get(showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    const buyer = permissions.authorize(accountId, show, context);
    if (buyer instanceof Rejection) return reject(buyer, context);
    const rejection = checks.sale(show, buyer, seatCount, context) ?? checks.admission(show, buyer, context);
    if (rejection) return reject(rejection, context);
    if (hasBegun(show, context)) return context.reject(RejectionCode.SaleClosed);
    const isSold = category === 0 || show.tariff.lists[0].listed.some((price) => price.category === category);
    if (!isSold) return context.reject(RejectionCode.CategoryOutOfRange, category);
    if (wheelchairCount > seatCount) return context.reject(RejectionCode.CountOutOfRange, wheelchairCount);
    const accessibleCount = wheelchairCount === 0 ? 0 : countAccessible(show.plan, category);
    if (accessibleCount < wheelchairCount) {
      return context.reject(RejectionCode.TooFewForWheelchairs, accessibleCount);
    }
    const party = { accountId, seatCount, category, wheelchairCount, productNumber, sectionNumber };
    const unfit =
      productNumber === 0 && show.plan.sectionCount > 0 ? undefined : checkProductParty(show, party, context);
    if (unfit) return reject(unfit, context);
    show.waiting.put(party);
    const holds = this.offerSeats(show, context);
    this.answer(show, accountId, holds.get(accountId), context);
  }

  onLeaveWaitingList({ showId, accountId }: Decoder<"LeaveWaitingList">, context: Context): void {
    const show = this.find(showId, accountId, context);
    if (show === undefined) return;
    show.waiting.remove(accountId);
    this.answer(show, accountId, undefined, context);
  }

  onWaitingList({ showId, accountId }: Decoder<"WaitingList">, context: Context): void {
    const show = this.find(showId, accountId, context);
    if (show !== undefined) this.answer(show, accountId, undefined, context);
  }

  /** Offers free seats to waiting parties first. @param show undefined if the command was rejected */
  offerFreed(show: Show | undefined, context: Context): void {
    if (show !== undefined && !show.waiting.isEmpty) this.offerSeats(show, context);
  }

  /** Holds free seats for waiting parties. @returns the new holds, by account */
  private offerSeats(show: Show, context: Context): ReadonlyMap<number, number> {
    const holds = new Map<number, number>();
    if (show.phase !== SalePhase.OnSale || hasBegun(show, context)) return holds;
    const { holdLifecycle } = this.office;
    for (const order of show.waiting.orders) {
      const unmet = new UnmetRequests();
      for (const party of order.values()) {
        if (unmet.isAll && show.products.size === 0) break;
        if (unmet.has(party) || !this.mayHold(show, party)) continue;
        if (holds.size === stepMax) {
          new encoders.OffersGoOn().schedule(context, context.now + stepUs, show.terms.id);
          return holds;
        }
        // A party that an extension rejects keeps its place, and the next one gets the seats.
        const placed = holdLifecycle.holdForParty(show, party, context);
        if (!(placed instanceof Rejection)) holds.set(party.accountId, this.offer(placed, party, context));
        else if (placed.code === RejectionCode.SoldOut) unmet.add(party);
      }
    }
    return holds;
  }

  /** Publishes the offer for a party. @returns the hold */
  private offer({ hold, show, changed }: HoldResult, { accountId }: WaitingParty, context: Context): number {
    const { events, deadlines, emailHandlers } = this.office;
    show.waiting.remove(accountId);
    events.seats(show, changed, context);
    deadlines.keepUntil(hold, context.now + offerUs, context);
    events.hold(hold, context);
    const holdId = hold.id;
    const offer = { accountId, showId: show.terms.id, holdId, deadline: hold.deadline };
    new encoders.SeatsOffered().publish(context).set(offer);
    emailHandlers.seatsHeld(hold, context);
    return holdId;
  }

  onOffersGoOn({ key }: Decoder<"OffersGoOn">, context: Context): void {
    const show = this.office.shows.get(key);
    if (show !== undefined) this.offerSeats(show, context);
  }

  private mayHold(show: Show, { accountId, seatCount }: WaitingParty): boolean {
    const { accounts, holds } = this.office;
    return seatCount <= show.seatsLeftFor(accountId) && !holds.isFull && !accounts.isSuspended(accountId);
  }

  private find(showId: number, accountId: number, context: Context): Show | undefined {
    const { permissions, shows } = this.office;
    const code = permissions.mayRead(accountId, context);
    const show = shows.get(showId);
    if (code !== 0) context.reject(code, accountId);
    else if (show === undefined) context.reject(RejectionCode.UnknownShow, showId);
    return code === 0 ? show : undefined;
  }

  private answer(show: Show, accountId: number, holdId: number | undefined, context: Context): void {
    const place = show.waiting.placeOf(accountId);
    new encoders.WaitingListPlace().reply(context).set({ showId: show.terms.id, accountId, place, holdId });
  }
}

/** Checks that a party could hold its product if enough places were free. */
function checkProductParty(show: Show, party: WaitingParty, { now }: Context): Rejection | undefined {
  const lines = readPartyLines(show, party, now);
  return lines instanceof Rejection && lines.code !== RejectionCode.ProductSoldOut ? lines : undefined;
}

/** True if the show has begun, and its quotas have closed. The window then sells all free seats. */
function hasBegun({ endsAt }: Show, { now, version }: Context): boolean {
  return version >= UNPAID_SEATS_RETURN && endsAt !== 0 && endsAt <= now;
}

/** Parties for which too few seats are free. Larger parties of the same kind need no search. */
class UnmetRequests {
  /** Size of the smallest party without seats, by category; category 0 stands for any. */
  private readonly seatCounts = new Uint16Array(categoriesMax + 1).fill(seatsPerHoldMax + 1);
  /**
   * Parties with wheelchairs or products that got none. A smaller party can be harder to seat, so only equal parties are
   * skipped.
   */
  private readonly special = new Set<string>();

  /** True if there are no free seats at all. */
  get isAll(): boolean {
    return this.seatCounts[0] === 1;
  }

  has(party: WaitingParty): boolean {
    const { seatCount, category } = party;
    if (isSpecial(party)) return this.special.has(requestOf(party));
    return seatCount >= this.seatCounts[0] || seatCount >= this.seatCounts[category];
  }

  add(party: WaitingParty): void {
    if (isSpecial(party)) this.special.add(requestOf(party));
    else this.seatCounts[party.category] = party.seatCount;
  }
}

function isSpecial({ wheelchairCount, productNumber }: WaitingParty): boolean {
  return wheelchairCount > 0 || productNumber !== 0;
}

function requestOf({
  seatCount,
  category,
  wheelchairCount,
  productNumber,
  sectionNumber,
}: WaitingParty): string {
  return `${seatCount} ${category} ${wheelchairCount} ${productNumber} ${sectionNumber}`;
}
