import { type Context, Role } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { keptSeat } from "../seating/kept-seats.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { seatLeftAlone } from "./single-seat-rule.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { HoldStatus, PaymentStatus, RejectionCode, SalePhase, SeatState } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Buyer } from "../office/permissions.ts";
import { isCardPayment, type Payment } from "../payments/payment-book.ts";
import type { Hold } from "./hold.ts";

/** A pending hold that the caller may act on. */
export interface PendingHold {
  readonly hold: Hold;
  readonly show: Show;
  readonly buyer: Buyer;
}

/**
 * The rules of who may have which seats. They change nothing.
 *
 * A chain of checks stops at the first rejection. So a caller to which one rule does not apply leaves that rule out: to
 * ignore its rejection would skip the later rules too.
 */
export class HoldChecks {
  constructor(
    protected readonly office: Pick<
      Office,
      "accounts" | "holds" | "payments" | "proofs" | "permissions" | "hooks" | "answers"
    > &
      Partial<Pick<Office, "fork">>,
  ) {}

  /** Checks that the buyer may get `count` more places from the venue. */
  sale(show: Show, buyer: Buyer, count: number, context: Context): Rejection | undefined {
    return (
      this.account(buyer) ??
      this.phase(show, buyer, context) ??
      this.proof(show, buyer, context) ??
      this.partySize(count, context) ??
      this.limit(show, buyer, count)
    );
  }

  /** Checks that the buyer may exchange tickets for as many other products of their show, which leaves the limit as it is. */
  change(show: Show, buyer: Buyer, context: Context): Rejection | undefined {
    return this.account(buyer) ?? this.phase(show, buyer, context) ?? this.proof(show, buyer, context);
  }

  /** Checks that the buyer may get a ticket from its holder. Resale continues after the sale has closed. */
  resale(show: Show, buyer: Buyer, context: Context): Rejection | undefined {
    return (
      this.account(buyer) ??
      (show.phase === SalePhase.Closed ? undefined : this.phase(show, buyer, context)) ??
      this.proof(show, buyer, context) ??
      this.limit(show, buyer, 1)
    );
  }

  account({ accountId }: Buyer): Rejection | undefined {
    const isSuspended = this.office.accounts.isSuspended(accountId);
    return isSuspended ? new Rejection(RejectionCode.AccountSuspended, accountId) : undefined;
  }

  /** Checks that the show is on sale to the buyer. The venue and operators also buy outside the public sale. */
  phase(show: Show, buyer: Buyer, { roles }: Pick<Context, "roles">): Rejection | undefined {
    if (show.phase === SalePhase.Cancelled) return new Rejection(RejectionCode.ShowCancelled);
    const isOperator = (roles & Role.Operator) !== 0;
    return buyer.isForVenue || isOperator || isPresale(show, buyer) ? undefined : this.publicSale(show);
  }

  publicSale({ phase, terms }: Show): Rejection | undefined {
    if (phase === SalePhase.OnSale) return undefined;
    if (phase === SalePhase.Announced) return new Rejection(RejectionCode.NotOnSale, terms.onSaleAt);
    return new Rejection(phase === SalePhase.Paused ? RejectionCode.SalePaused : RejectionCode.SaleClosed);
  }

  /** Checks that the customer has passed the show's bot protection. */
  proof(show: Show, { accountId, isForVenue }: Buyer, { now }: Context): Rejection | undefined {
    const isProved = isForVenue || this.office.proofs.isProved(accountId, show.terms.proofUs, now);
    return isProved ? undefined : new Rejection(RejectionCode.ProofNeeded);
  }

  partySize(count: number, _context: Context): Rejection | undefined {
    const isInRange = count >= 1 && count <= seatsPerHoldMax;
    return isInRange ? undefined : new Rejection(RejectionCode.CountOutOfRange, count);
  }

  /** Checks that `count` more places are within the customer's ticket limit. */
  limit(show: Show, { accountId, isForVenue }: Buyer, count: number): Rejection | undefined {
    if (isForVenue) return undefined;
    const left = show.seatsLeftFor(accountId);
    return count > left ? new Rejection(RejectionCode.AccountLimit, left) : undefined;
  }

  /** Checks the limit again when money arrives for places that have not counted against it since the request. */
  limitAtPayment(show: Show, buyer: Buyer, count: number, _context: Context): Rejection | undefined {
    return this.limit(show, buyer, count);
  }

  /** Checks that the waiting room has admitted the customer. Only new holds need the admission. */
  admission(show: Show, { accountId, isForVenue }: Buyer, { now }: Context): Rejection | undefined {
    if (show.queue === undefined || isForVenue) return undefined;
    const isAdmitted = show.queue.admittedUntil(show.customerOf(accountId)) > now;
    return isAdmitted ? undefined : new Rejection(RejectionCode.NotAdmitted);
  }

  /** Checks that the account may have one more pending hold. */
  holdQuota(accountId: number, _context: Context): Rejection | undefined {
    const { holds } = this.office;
    const hasRoom = holds.hasRoomFor(accountId);
    return hasRoom ? undefined : new Rejection(RejectionCode.LimitReached, holds.pendingMax);
  }

  /**
   * Checks that all seats, in ascending order, are available.
   * @param hold the one that gets the seats; undefined for a new one
   */
  seats(
    show: Show,
    buyer: Buyer,
    seats: Int32Array,
    hold: Hold | undefined,
    context: Context,
  ): Rejection | undefined {
    for (let i = 0; i < seats.length; i++) {
      const seat = seats[i];
      if (seat < 0 || seat >= show.plan.seatCount) {
        return new Rejection(RejectionCode.UnknownSeat, seat >>> 0);
      }
      if (i > 0 && seats[i - 1] === seat) return new Rejection(RejectionCode.SeatRepeated, seat);
      const state = show.state[seat];
      if (state === SeatState.Free) continue;
      if (state === SeatState.House && this.mayHaveHouseSeat(show, buyer, seat, hold, context)) continue;
      const isTaken = state === SeatState.Held || state === SeatState.Sold;
      return new Rejection(isTaken ? RejectionCode.SeatTaken : RejectionCode.SeatNotForSale, seat);
    }
    return undefined;
  }

  /** Checks that the section is a general-admission area with `count` free places. */
  area(show: Show, area: number, count: number): Rejection | undefined {
    if (!(show.plan.sectionCapacity[area] > 0)) return new Rejection(RejectionCode.UnknownSection, area + 1);
    const free = show.sectionFree[area];
    return free < count ? new Rejection(RejectionCode.SoldOut, Math.max(0, free)) : undefined;
  }

  /** Checks that the customer has not kept the seats for too long in holds without a purchase. */
  hoarding(show: Show, buyer: Buyer, seats: Int32Array, { now }: Context): Rejection | undefined {
    if (buyer.isForVenue) return undefined;
    const customerId = show.customerOf(buyer.accountId);
    const until = show.unpaid.barredUntil(seats, seats.length, customerId, now, show.terms.holdDurationUs);
    return until === 0 ? undefined : new Rejection(RejectionCode.HeldTooLong, until);
  }

  /**
   * Checks that the seats leave no single-seat gap and take no reserved wheelchair places. They are available and in
   * ascending order.
   * @param wheelchairs number of wheelchairs in the party, or `WHEELCHAIRS_UNSPECIFIED`
   */
  neighbours(
    show: Show,
    buyer: Buyer,
    seats: Int32Array,
    wheelchairs: number,
    _context: Context,
  ): Rejection | undefined {
    if (buyer.isForVenue) return undefined;
    const kept = keptSeat(show, seats, seats.length, wheelchairs);
    if (kept !== noSeat) return new Rejection(RejectionCode.KeptForWheelchairs, kept);
    const alone = seatLeftAlone(show, seats, seats.length, show.plan.isApart);
    return alone === noSeat ? undefined : new Rejection(RejectionCode.LeavesSingleSeat, alone);
  }

  /** Finds a pending hold that the caller may act on. */
  pending(holdId: number, context: Context): PendingHold | Rejection {
    const { holds, permissions } = this.office;
    const hold = holds.get(holdId);
    // The holds of other customers look like unknown ones.
    if (hold === undefined || permissions.checkOwner(hold.accountId, context)) {
      return new Rejection(RejectionCode.UnknownHold, holdId);
    }
    const { status } = hold;
    if (status === HoldStatus.Posted) {
      return new Rejection(RejectionCode.HoldPosted, hold.firstTicketId);
    }
    if (status === HoldStatus.Voided) return new Rejection(RejectionCode.HoldVoided);
    if (status === HoldStatus.TimedOut) {
      return new Rejection(RejectionCode.HoldTimedOut, hold.deadline);
    }
    const { show } = hold;
    if (show.phase === SalePhase.Cancelled) return new Rejection(RejectionCode.ShowCancelled);
    const buyer = permissions.authorize(hold.accountId, show, context);
    return buyer instanceof Rejection ? buyer : { hold, show, buyer };
  }

  /** Finds a pending hold that the caller may change: no payment service is taking money for it. */
  changeable(holdId: number, context: Context): PendingHold | Rejection {
    const pending = this.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { payments } = this.office;
    const payment = payments.open.get(payments.underWayFor(holdId) ?? 0);
    return payment === undefined || this.overrules(pending, payment, context)
      ? pending
      : new Rejection(RejectionCode.PaymentUnderWay, payment.paymentId);
  }

  /**
   * A reservation may wait days for a card payment that was merely requested, as every online one does without a payment
   * service. Staff may change it meanwhile: money that comes for another price is refunded.
   */
  protected overrules({ hold, buyer }: PendingHold, payment: Payment, _context: Context): boolean {
    const isMerelyRequested = isCardPayment(payment) && payment.status === PaymentStatus.Requested;
    return buyer.isForVenue && hold.isReserved && isMerelyRequested && payment.exchangedIds.length === 0;
  }

  /** Finds a pending hold that the caller may buy: it has all required answers and custom fields. */
  buyable(holdId: number, context: Context): PendingHold | Rejection {
    const { payments, hooks } = this.office;
    const pending = this.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    // The hold of an exchange does not count against the limit, and extensions have seen it only as that exchange.
    const payment = payments.open.get(payments.underWayFor(holdId) ?? 0);
    if (payment !== undefined && payment.exchangedIds.length > 0) {
      return new Rejection(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    const unanswered =
      pending.show.products.size === 0 || pending.buyer.isForVenue
        ? 0
        : this.office.answers.findUnanswered(pending.hold);
    if (unanswered !== 0) return new Rejection(RejectionCode.AnswerMissing, unanswered);
    if (!hooks.reviewsHolds) return pending;
    const missing = hooks.fields.missingIn(pending.hold.extras.customFields);
    return missing === undefined ? pending : new Rejection(missing.code);
  }

  /**
   * True if the caller may hold a seat that the venue keeps: the office, the customer of a hold for which the
   * office has reserved the seat, or a customer with a voucher for it.
   */
  private mayHaveHouseSeat(
    show: Show,
    buyer: Buyer,
    seat: number,
    hold: Hold | undefined,
    context: Context,
  ): boolean {
    if ((context.roles & Role.Operator) !== 0 || buyer.isForVenue) return true;
    if (hold?.note.houseSeats.includes(seat)) return true;
    const allocation = show.allocations.get(seat);
    if (allocation === undefined) return false;
    return show.vouchers.of(show.customerOf(buyer.accountId))?.allocation === allocation;
  }
}

function isPresale(show: Show, { accountId }: Buyer): boolean {
  if (show.phase !== SalePhase.Announced || show.vouchers.codeOf.size === 0) return false;
  return show.vouchers.of(show.customerOf(accountId))?.isPresale === true;
}
