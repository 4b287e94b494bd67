import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { PendingHold } from "../holds/hold-checks.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { Buyer } from "../office/permissions.ts";
import { Rejection } from "../../contract/rejection.ts";
import { isOffice } from "../ticketing-roles.ts";
import { noteCheck, noteHold } from "./results.ts";
import { type PartsOf, presentOffice, Wrapper } from "./wrapping.ts";
import { Hold } from "../holds/hold.ts";
import { noSlot } from "../holds/hold-table.ts";
import { VersionedHoldChecks as PresentChecks } from "../legacy/versioned-holds.ts";

/** Remembers the buyer that `owner` has found, for the checks that follow. */
export class HoldChecks extends Wrapper<PresentChecks> {
  isForVenue = false;
  private accountId = 0;

  constructor(private readonly parts: PartsOf<typeof PresentChecks> & Pick<BoxOffice, "shows">) {
    super(new PresentChecks(presentOffice(parts)));
  }

  buyer(accountId: number = this.accountId): Buyer {
    return { accountId, isForVenue: this.isForVenue };
  }

  owner(accountId: number, context: Context): number {
    const { permissions } = presentOffice(this.parts);
    this.accountId = accountId;
    this.isForVenue = isOffice(context) && !permissions.isOwn(accountId, context);
    return noteCheck(this.parts, permissions.checkOwner(accountId, context));
  }

  notePayee(show: Show, accountId: number, context: Context): void {
    if (accountId !== show.terms.payeeAccountId) return;
    const buyer = presentOffice(this.parts).permissions.authorize(accountId, show, context);
    if (!(buyer instanceof Rejection)) this.isForVenue ||= buyer.isForVenue;
  }

  phase(show: Show): number {
    return noteCheck(this.parts, this.present.publicSale(show));
  }

  customer(show: Show, accountId: number, count: number, context: Context): number {
    this.notePayee(show, accountId, context);
    return noteCheck(this.parts, this.present.sale(show, this.buyer(accountId), count, context));
  }

  admission(show: Show, accountId: number, context: Context): number {
    return noteCheck(this.parts, this.present.admission(show, this.buyer(accountId), context));
  }

  room(accountId: number, context: Context): number {
    return noteCheck(this.parts, this.present.holdQuota(accountId, context));
  }

  seats(show: Show, seats: Int32Array, count: number, slot: number, context: Context): number {
    const chosen = seats.subarray(0, count);
    const hold = slot === noSlot ? undefined : new Hold(this.parts.holds, slot);
    return noteCheck(this.parts, this.present.seats(show, this.buyer(), chosen, hold, context));
  }

  patience(show: Show, accountId: number, seats: Int32Array, count: number, context: Context): number {
    const chosen = seats.subarray(0, count);
    return noteCheck(this.parts, this.present.hoarding(show, this.buyer(accountId), chosen, context));
  }

  neighbours(show: Show, seats: Int32Array, count: number, wheelchairs: number, context: Context): number {
    const chosen = seats.subarray(0, count);
    return noteCheck(this.parts, this.present.neighbours(show, this.buyer(), chosen, wheelchairs, context));
  }

  pending(holdId: number, context: Context): number {
    return this.remember(this.present.pending(holdId, context));
  }

  changeable(holdId: number, context: Context): number {
    return this.remember(this.present.changeable(holdId, context));
  }

  buyable(holdId: number, context: Context): number {
    return this.remember(this.present.buyable(holdId, context));
  }

  private remember(hold: PendingHold | Rejection): number {
    if (!(hold instanceof Rejection)) Object.assign(this, hold.buyer);
    return noteHold(this.parts, hold);
  }
}
