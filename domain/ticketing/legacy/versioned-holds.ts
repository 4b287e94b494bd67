// How earlier versions placed, changed and ended holds. Each override calls today's rule from the version that it names.
import { type Decoder, type Encoder, HoldStatus, RejectionCode } from "../ticketing-messages.ts";
import { type Buyer, Permissions } from "../office/permissions.ts";
import {
  CHANGED_RESERVATIONS,
  CLERKS_RUN_NO_SHOWS,
  COUNTED_CHANGES,
  DISCREET_REJECTIONS,
  EXTENDED_IN_A_PAUSE,
  FOUND_SEATS,
  KEPT_COUNTER_HOLDS,
  KEPT_RESERVATIONS,
  LARGER_VENUES,
  MOVED_SHOWS,
  NAMED_SEATS,
  OFFICE_AT_ANY_TIME,
  ORGANISERS,
  OUTAGES,
  OWNERS_SELL,
  PAYMENTS_FIRST,
  REPEATED_HOLDS_LIMITED,
  SHARES,
  STRICT_LIMITS,
  UNPAID_ORDER_EMAILS,
  UNPAID_SEATS_RETURN,
  WHEELCHAIR_PLACES,
} from "../ticketing-versions.ts";
import type { Context } from "../../contract/context.ts";
import { type Finder, HoldLifecycle, type HoldResult } from "../holds/hold-lifecycle.ts";
import type { Hold } from "../holds/hold.ts";
import { HoldChanges } from "../holds/hold-changes.ts";
import { HoldChecks, type PendingHold } from "../holds/hold-checks.ts";
import { HoldDeadlines } from "../holds/hold-deadlines.ts";
import { HoldHandlers } from "../holds/hold-handlers.ts";
import { OneRowFinder } from "./old-seating.ts";
import { OutageWatch } from "../holds/outage-watch.ts";
import type { Payment, PaymentBook } from "../payments/payment-book.ts";
import type { Places } from "../holds/places.ts";
import { Rejection } from "../../contract/rejection.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { givesUpSeats } from "../holds/own-seats.ts";
import { isOffice } from "../ticketing-roles.ts";
import { seatLeftAlone } from "../holds/single-seat-rule.ts";
import { seatsPerHoldMaxAtFirst } from "../ticketing-limits.ts";

export class VersionedPermissions extends Permissions {
  override mayRun(show: Show | undefined, context: Context): boolean {
    if (context.version < CLERKS_RUN_NO_SHOWS && isOffice(context)) return true;
    return super.mayRun(context.version < ORGANISERS ? undefined : show, context);
  }

  override authorize(accountId: number, show: Show, context: Context): Buyer | Rejection {
    if (context.version >= OWNERS_SELL) return super.authorize(accountId, show, context);
    const isForVenue = isOffice(context) && !this.isOwn(accountId, context);
    return this.checkOwner(accountId, context) ?? { accountId, isForVenue };
  }
}

export class VersionedHoldChecks extends HoldChecks {
  /** A resale ignored `SaleClosed`, and with it the proof and the ticket limit, which are checked later. */
  override resale(show: Show, buyer: Buyer, context: Context): Rejection | undefined {
    if (context.version >= STRICT_LIMITS) return super.resale(show, buyer, context);
    const rejection = this.sale(show, buyer, 1, context);
    return rejection?.code === RejectionCode.SaleClosed ? undefined : rejection;
  }

  override phase(show: Show, buyer: Buyer, context: Context): Rejection | undefined {
    return super.phase(show, buyer, context.version < OFFICE_AT_ANY_TIME ? { roles: 0 } : context);
  }

  override partySize(count: number, context: Context): Rejection | undefined {
    if (context.version >= LARGER_VENUES) return super.partySize(count, context);
    return checkFirstPartySize(count) ?? super.partySize(count, context);
  }

  override limitAtPayment(show: Show, buyer: Buyer, count: number, context: Context): Rejection | undefined {
    return context.version < STRICT_LIMITS ? undefined : super.limitAtPayment(show, buyer, count, context);
  }

  override holdQuota(accountId: number, context: Context): Rejection | undefined {
    if (context.version >= SHARES) return super.holdQuota(accountId, context);
    const { holds } = this.office;
    return holds.isFull ? new Rejection(RejectionCode.LimitReached, holds.pendingMax) : undefined;
  }

  override hoarding(show: Show, buyer: Buyer, seats: Int32Array, context: Context): Rejection | undefined {
    return context.version < REPEATED_HOLDS_LIMITED ? undefined : super.hoarding(show, buyer, seats, context);
  }

  override neighbours(
    show: Show,
    buyer: Buyer,
    seats: Int32Array,
    wheelchairs: number,
    context: Context,
  ): Rejection | undefined {
    if (context.version >= WHEELCHAIR_PLACES) {
      return super.neighbours(show, buyer, seats, wheelchairs, context);
    }
    const alone = buyer.isForVenue ? noSeat : seatLeftAlone(show, seats, seats.length, show.plan.isNoneApart);
    return alone === noSeat ? undefined : new Rejection(RejectionCode.LeavesSingleSeat, alone);
  }

  /** The rejection disclosed the owner of the hold. */
  override pending(holdId: number, context: Context): PendingHold | Rejection {
    if (context.version >= DISCREET_REJECTIONS) return super.pending(holdId, context);
    const { holds, permissions } = this.office;
    const hold = holds.get(holdId);
    return (hold && permissions.checkOwner(hold.accountId, context)) ?? super.pending(holdId, context);
  }

  override changeable(holdId: number, context: Context): PendingHold | Rejection {
    return context.version < PAYMENTS_FIRST
      ? this.pending(holdId, context)
      : super.changeable(holdId, context);
  }

  protected override overrules(pending: PendingHold, payment: Payment, context: Context): boolean {
    return context.version >= CHANGED_RESERVATIONS && super.overrules(pending, payment, context);
  }

  override buyable(holdId: number, context: Context): PendingHold | Rejection {
    const isUnchecked = context.version < STRICT_LIMITS && !this.office.hooks.reviewsHolds;
    return isUnchecked ? this.pending(holdId, context) : super.buyable(holdId, context);
  }
}

export function checkFirstPartySize(count: number): Rejection | undefined {
  return count > seatsPerHoldMaxAtFirst ? new Rejection(RejectionCode.CountOutOfRange, count) : undefined;
}

export class VersionedHoldLifecycle extends HoldLifecycle {
  private readonly oneRowFinder = new OneRowFinder();

  protected override isSource(hold: Hold, buyer: Buyer, context: Context): boolean {
    if (context.version >= KEPT_COUNTER_HOLDS) return super.isSource(hold, buyer, context);
    return hold.accountId === buyer.accountId && givesUpSeatsIn(context.version, hold, this.office.payments);
  }

  protected override finderFor(context: Context): Finder {
    return context.version < FOUND_SEATS ? this.oneRowFinder : super.finderFor(context);
  }

  override place(show: Show, buyer: Buyer, places: Places, context: Context): HoldResult {
    if (context.version >= REPEATED_HOLDS_LIMITED) return super.place(show, buyer, places, context);
    return withStoredTime(super.place(show, buyer, places, context));
  }

  override extendHold(holdId: number, context: Context): PendingHold | Rejection {
    if (context.version >= EXTENDED_IN_A_PAUSE) return super.extendHold(holdId, context);
    const { checks } = this.office;
    const pending = checks.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    return checks.publicSale(pending.show) ?? super.extendHold(holdId, context);
  }

  protected override isFinal(hold: Hold, context: Context): boolean {
    return context.version < PAYMENTS_FIRST
      ? hold.status === HoldStatus.Posted
      : super.isFinal(hold, context);
  }

  protected override leaveSubscription(hold: Hold, context: Context): void {
    if (context.version >= MOVED_SHOWS) super.leaveSubscription(hold, context);
  }
}

function givesUpSeatsIn(version: number, hold: Hold, payments: PaymentBook): boolean {
  if (version < REPEATED_HOLDS_LIMITED) return false;
  if (version < PAYMENTS_FIRST) return true;
  return version < KEPT_RESERVATIONS
    ? payments.underWayFor(hold.id) === undefined
    : givesUpSeats(hold, payments);
}

/** The snapshots of version 1 have no `placedAt`, so it has to stay 0. */
function withStoredTime(result: HoldResult): HoldResult {
  result.hold.placedAt = 0;
  return result;
}

export class VersionedHoldChanges extends HoldChanges {
  override exchangeSeats(holdId: number, seats: Int32Array, context: Context): HoldResult | Rejection {
    if (context.version >= REPEATED_HOLDS_LIMITED) return super.exchangeSeats(holdId, seats, context);
    const result = super.exchangeSeats(holdId, seats, context);
    return result instanceof Rejection ? result : withStoredTime(result);
  }

  protected override checkSale(
    pending: PendingHold,
    old: Places,
    seats: Int32Array,
    context: Context,
  ): Rejection | undefined {
    if (context.version >= REPEATED_HOLDS_LIMITED) return super.checkSale(pending, old, seats, context);
    return this.office.checks.sale(pending.show, pending.buyer, seats.length, context);
  }

  protected override uncountedOf(hold: Hold, count: number, context: Context): number {
    return context.version < STRICT_LIMITS ? count - hold.seatCount : super.uncountedOf(hold, count, context);
  }
}

export class VersionedHoldDeadlines extends HoldDeadlines {
  override lastUntil(hold: Hold, wanted: number, context: Context): number {
    return context.version < UNPAID_SEATS_RETURN ? wanted : super.lastUntil(hold, wanted, context);
  }
}

export class VersionedOutageWatch extends OutageWatch {
  override begin(context: Context): void {
    if (context.version >= OUTAGES) super.begin(context);
  }

  protected override hasMissed(deadline: number, context: Context): boolean {
    return context.version >= OUTAGES && super.hasMissed(deadline, context);
  }

  protected override hasLostTime(hold: Hold, context: Context): boolean {
    return context.version < UNPAID_ORDER_EMAILS || super.hasLostTime(hold, context);
  }
}

export class VersionedHoldHandlers extends HoldHandlers {
  protected override exchangeHold(
    command: Decoder<"ExchangeHold">,
    context: Context,
  ): HoldResult | Rejection {
    if (context.version >= COUNTED_CHANGES) return super.exchangeHold(command, context);
    const seats = this.readSeats(command, undefined, context);
    return seats instanceof Rejection
      ? seats
      : this.office.holdChanges.exchangeSeats(command.holdId, seats, context);
  }

  protected override nameSeat(
    show: Show,
    seat: number,
    entry: Encoder<"HoldPlaced">["seats"],
    context: Context,
  ): void {
    if (context.version >= NAMED_SEATS) super.nameSeat(show, seat, entry, context);
  }

  /** Without a show, no names are read. */
  protected override readSeats(
    command: Decoder<"HoldSeats"> | Decoder<"ExchangeHold">,
    show: Show | undefined,
    context: Context,
  ): Int32Array | Rejection {
    return super.readSeats(command, context.version < NAMED_SEATS ? undefined : show, context);
  }
}
