import { type Context, Role } from "../../contract/context.ts";
import { noSlot } from "./hold-table.ts";
import { keptSeat } from "../seating/kept-seats.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { seatLeftAlone } from "./single-seat-rule.ts";
import { seatsPerHoldMax, seatsPerHoldMaxAtFirst } from "../ticketing-limits.ts";
import { HoldStatus, RejectionCode, SalePhase, SeatState } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import {
  DISCREET_REFUSALS,
  LARGER_VENUES,
  OFFICE_AT_ANY_TIME,
  OWNERS_SELL,
  PATIENCE,
  PAYMENTS_FIRST,
  SHARES,
  WHEELCHAIR_PLACES,
} from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/**
 * Checks that a caller may hold the requested seats. Methods return 0, or a `RejectionCode` with its value in
 * `change`.
 *
 * The office sells to others before and after the public sale. The limits of customers and the single-seat
 * rule do not apply to these sales. When clerks and operators buy for their own accounts, the usual rules
 * apply, except that operators may buy at any time. The account that a show pays is the venue's. Hot path.
 */
export class HoldChecks {
  /** True if the caller of the current command sells for the venue; `owner` sets the field. */
  isForVenue = false;
  /** Account of the current command; `owner` sets the field. */
  private accountId = 0;

  constructor(
    private readonly office: Pick<
      Office,
      "accounts" | "shows" | "holds" | "payments" | "proofs" | "change" | "hooks"
    >,
  ) {}

  /** Checks that the caller may act for the account. */
  owner(accountId: number, context: Context): number {
    const { accounts, change } = this.office;
    const { principalId } = context;
    this.accountId = accountId;
    const isClerk = isOffice(context);
    this.isForVenue = isClerk && accounts.ownerOf(accountId) !== principalId;
    const roles = isClerk ? context.roles | Role.Operator : context.roles;
    const code = accounts.authorize(accountId, principalId, roles);
    return code === 0 ? 0 : change.refuse(code, accountId);
  }

  phase(show: Show): number {
    const { change } = this.office;
    if (show.phase === SalePhase.OnSale) return 0;
    if (show.phase === SalePhase.Announced) {
      return change.refuse(RejectionCode.NotOnSale, show.terms.onSaleAt);
    }
    return change.refuse(
      show.phase === SalePhase.Paused ? RejectionCode.SalePaused : RejectionCode.SaleClosed,
    );
  }

  /**
   * Checks that the customer may hold `count` more seats of the show. `owner` must have accepted the caller.
   */
  customer(show: Show, accountId: number, count: number, context: Context): number {
    this.notePayee(show, accountId, context);
    const { isForVenue } = this;
    const { change, accounts, proofs } = this.office;
    if (accounts.isSuspended(accountId)) {
      return change.refuse(RejectionCode.AccountSuspended, accountId);
    }
    if (show.phase === SalePhase.Cancelled) return change.refuse(RejectionCode.ShowCancelled);
    const isAtAnyTime =
      isForVenue || (context.version >= OFFICE_AT_ANY_TIME && (context.roles & Role.Operator) !== 0);
    const phaseCode = isAtAnyTime || this.isPresale(show, accountId) ? 0 : this.phase(show);
    if (phaseCode !== 0) return phaseCode;
    if (!isForVenue && !proofs.isProved(accountId, show.terms.proofUs, context.now)) {
      return change.refuse(RejectionCode.ProofNeeded);
    }
    const countMax = context.version >= LARGER_VENUES ? seatsPerHoldMax : seatsPerHoldMaxAtFirst;
    if (count < 1 || count > countMax) return change.refuse(RejectionCode.CountOutOfRange, count);
    if (isForVenue) return 0;
    const left = show.seatsLeftFor(accountId);
    return count > left ? change.refuse(RejectionCode.AccountLimit, left) : 0;
  }

  /** Checks that the waiting room has admitted the customer. Only new holds need the admission. */
  admission(show: Show, accountId: number, { now }: Context): number {
    const { queue } = show;
    const isIn =
      queue === undefined || this.isForVenue || queue.admittedUntil(show.customerOf(accountId)) > now;
    return isIn ? 0 : this.office.change.refuse(RejectionCode.NotAdmitted);
  }

  private isPresale(show: Show, accountId: number): boolean {
    if (show.phase !== SalePhase.Announced || show.vouchers.codeOf.size === 0) return false;
    return show.vouchers.of(show.customerOf(accountId))?.isPresale === true;
  }

  /** Checks that the account may have one more pending hold. */
  room(accountId: number, { version }: Context): number {
    const { holds, change } = this.office;
    const isFull = version >= SHARES ? !holds.hasRoomFor(accountId) : holds.isFull;
    return isFull ? change.refuse(RejectionCode.LimitReached, holds.pendingMax) : 0;
  }

  /**
   * Checks that all seats, in ascending order, are available. @param slot of the hold that gets the
   * seats, or `noSlot`
   */
  seats(show: Show, seats: Int32Array, count: number, slot: number, context: Context): number {
    const { change } = this.office;
    for (let i = 0; i < count; i++) {
      const seat = seats[i];
      if (seat < 0 || seat >= show.plan.seatCount) {
        return change.refuse(RejectionCode.UnknownSeat, seat >>> 0);
      }
      if (i > 0 && seats[i - 1] === seat) return change.refuse(RejectionCode.SeatRepeated, seat);
      const state = show.state[seat];
      if (state === SeatState.Free) continue;
      if (state === SeatState.House && this.mayHaveHouseSeat(show, seat, slot, context)) continue;
      const isTaken = state === SeatState.Held || state === SeatState.Sold;
      return change.refuse(isTaken ? RejectionCode.SeatTaken : RejectionCode.SeatNotForSale, seat);
    }
    return 0;
  }

  /** Checks that the customer has not kept the seats for too long in holds without a purchase. */
  patience(show: Show, accountId: number, seats: Int32Array, count: number, context: Context): number {
    if (this.isForVenue || context.version < PATIENCE) return 0;
    const until = show.unpaid.barredUntil(
      seats,
      count,
      show.customerOf(accountId),
      context.now,
      show.terms.holdDurationUs,
    );
    return until === 0 ? 0 : this.office.change.refuse(RejectionCode.HeldTooLong, until);
  }

  /**
   * Checks that the seats leave no single seat alone and take no reserved wheelchair places. They are
   * available and in ascending order.
   * @param wheelchairs number of wheelchairs in the party, or `notSaid`
   */
  neighbours(show: Show, seats: Int32Array, count: number, wheelchairs: number, context: Context): number {
    const { change } = this.office;
    if (this.isForVenue) return 0;
    const { isApart, isNoneApart } = show.plan;
    const kept = context.version >= WHEELCHAIR_PLACES ? keptSeat(show, seats, count, wheelchairs) : noSeat;
    if (kept !== noSeat) return change.refuse(RejectionCode.KeptForWheelchairs, kept);
    const alone = seatLeftAlone(
      show,
      seats,
      count,
      context.version >= WHEELCHAIR_PLACES ? isApart : isNoneApart,
    );
    return alone === noSeat ? 0 : change.refuse(RejectionCode.LeavesSingleSeat, alone);
  }

  /** Finds a pending hold that the caller may change; `change` then has its slot and show. */
  pending(holdId: number, context: Context): number {
    const { holds, change, shows } = this.office;
    const slot = holds.find(holdId);
    change.slot = slot;
    if (slot === noSlot) return change.refuse(RejectionCode.UnknownHold, holdId);
    const code = this.owner(holds.accountId[slot], context);
    // Before version 2, the rejection disclosed the owner of the hold.
    if (code !== 0) {
      return context.version >= DISCREET_REFUSALS ? change.refuse(RejectionCode.UnknownHold, holdId) : code;
    }
    switch (holds.status[slot]) {
      case HoldStatus.Posted:
        return change.refuse(RejectionCode.HoldPosted, holds.firstTicketId[slot]);
      case HoldStatus.Voided:
        return change.refuse(RejectionCode.HoldVoided);
      case HoldStatus.TimedOut:
        return change.refuse(RejectionCode.HoldTimedOut, holds.deadline[slot]);
      default:
        change.show = shows.get(holds.showId[slot])!; // A show with pending holds stays in memory.
        this.notePayee(change.show, holds.accountId[slot], context);
        return change.show.phase === SalePhase.Cancelled ? change.refuse(RejectionCode.ShowCancelled) : 0;
    }
  }

  /** Finds a pending hold that the caller may change and that no payment service takes money for. */
  changeable(holdId: number, context: Context): number {
    const { payments, change } = this.office;
    const code = this.pending(holdId, context);
    const paymentId = payments.underWayFor(holdId);
    if (code !== 0 || paymentId === undefined || context.version < PAYMENTS_FIRST) return code;
    return change.refuse(RejectionCode.PaymentUnderWay, paymentId);
  }

  /** Finds a pending hold that the caller may buy: it has all required custom fields. */
  buyable(holdId: number, context: Context): number {
    const { holds, payments, hooks, change } = this.office;
    const code = this.pending(holdId, context);
    if (code !== 0 || !hooks.reviewsHolds) return code;
    // Extensions have seen the hold of an exchange only as that exchange.
    const payment = payments.open.get(payments.underWayFor(holdId) ?? 0);
    if (payment !== undefined && payment.exchangedIds.length > 0) {
      return change.refuse(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    const missing = hooks.fields.missingIn(holds.extrasOf(change.slot).customFields);
    return missing === undefined ? 0 : change.refuse(missing.code);
  }

  /** The window holds seats with the account that the show pays. In a small theatre its owner sits there. */
  notePayee({ terms }: Show, accountId: number, context: Context): void {
    if (accountId !== terms.payeeAccountId || context.version < OWNERS_SELL) return;
    if (isOffice(context)) this.isForVenue = true;
  }

  /**
   * True if the caller may hold a seat that the venue keeps: the office, the customer of a hold for which the
   * office has reserved the seat, or a customer with a voucher for it.
   */
  private mayHaveHouseSeat(show: Show, seat: number, slot: number, context: Context): boolean {
    if ((context.roles & Role.Operator) !== 0 || this.isForVenue) return true;
    if (slot !== noSlot && this.office.holds.noteOf(slot).houseSeats.includes(seat)) return true;
    const allocation = show.allocations.get(seat);
    if (allocation === undefined) return false;
    return show.vouchers.of(show.customerOf(this.accountId))?.allocation === allocation;
  }
}
