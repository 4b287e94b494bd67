import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import type { WaitingParty } from "../fairness/waiting-list.ts";
import type { SeatRequest } from "../holds/best-available.ts";
import type { HoldRequest, HoldResult } from "../holds/hold-lifecycle.ts";
import { noSlot } from "../holds/hold-table.ts";
import { areaPlaces, noSection, seatPlaces } from "../holds/places.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { PaidPlaces } from "../payments/payment-book.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { HoldChecks } from "./hold-checks.ts";
import { giverOf, OwnSeats } from "./own-seats.ts";
import { noteCheck, noteHold } from "./results.ts";
import { type PartsOf, presentOffice, Wrapper } from "./wrapping.ts";
import { Hold } from "../holds/hold.ts";
import {
  VersionedHoldLifecycle as PresentLifecycle,
  VersionedHoldChanges as PresentChanges,
} from "../legacy/versioned-holds.ts";

export class HoldLifecycle extends Wrapper<PresentLifecycle> {
  readonly ownSeats: OwnSeats;

  constructor(private readonly parts: PartsOf<typeof PresentLifecycle> & { readonly checks: HoldChecks }) {
    super(new PresentLifecycle(presentOffice(parts)));
    this.ownSeats = new OwnSeats(parts);
  }

  holdSeats(
    showId: number,
    accountId: number,
    seats: Int32Array,
    count: number,
    wheelchairs: number,
    customFields: string,
    context: Context,
  ): number {
    return this.withRequest(showId, accountId, customFields, context, (request) => {
      const hold = this.present.holdSeats(request, seats.subarray(0, count).sort(), wheelchairs, context);
      const sources = hold instanceof Rejection ? [] : (hold.sources ?? []);
      this.ownSeats.givers.splice(0, Infinity, ...sources.map(giverOf));
      return hold;
    });
  }

  holdBestAvailable(
    showId: number,
    accountId: number,
    wanted: SeatRequest,
    wheelchairs: number,
    customFields: string,
    context: Context,
  ): number {
    return this.withRequest(showId, accountId, customFields, context, (request) =>
      this.present.holdBestAvailable(request, wanted, wheelchairs, context),
    );
  }

  holdPlaces(
    showId: number,
    accountId: number,
    area: number,
    count: number,
    customFields: string,
    context: Context,
  ): number {
    return this.withRequest(showId, accountId, customFields, context, (request) =>
      this.present.holdPlaces(request, areaPlaces(area, count), context),
    );
  }

  checkSeats(
    show: Show,
    accountId: number,
    seats: Int32Array,
    count: number,
    wheelchairs: number,
    context: Context,
  ): number {
    this.parts.checks.notePayee(show, accountId, context);
    const buyer = this.parts.checks.buyer(accountId);
    const chosen = seats.subarray(0, count);
    return noteCheck(this.parts, this.present.checkSeats(show, buyer, chosen, wheelchairs, context));
  }

  checkPlaces(show: Show, accountId: number, area: number, count: number, context: Context): number {
    this.parts.checks.notePayee(show, accountId, context);
    const buyer = this.parts.checks.buyer(accountId);
    return noteCheck(this.parts, this.present.checkPlaces(show, buyer, areaPlaces(area, count), context));
  }

  placeAny(
    show: Show,
    accountId: number,
    area: number,
    seats: Int32Array,
    count: number,
    context: Context,
  ): void {
    const places = area === noSection ? seatPlaces(seats.subarray(0, count)) : areaPlaces(area, count);
    noteHold(this.parts, this.present.place(show, this.parts.checks.buyer(accountId), places, context));
  }

  extendHold(holdId: number, context: Context): number {
    return noteHold(this.parts, this.present.extendHold(holdId, context));
  }

  releaseHold(holdId: number, context: Context): number {
    return noteHold(this.parts, this.present.releaseHold(holdId, context));
  }

  reserveHold(holdId: number, payBy: number, context: Context): number {
    return noteHold(this.parts, this.present.reserveHold(holdId, payBy, context));
  }

  describe(slot: number): void {
    const hold = this.holdAt(slot);
    noteHold(this.parts, { hold, show: hold.show, changed: hold.places });
  }

  countSeats(_show: Show, slot: number, change: number): void {
    this.present.countSeats(this.holdAt(slot), change);
  }

  discount(_show: Show, slot: number, context: Context): void {
    this.present.discount(this.holdAt(slot), context);
  }

  noteUnpaid(_show: Show, slot: number, seats: Int32Array, count: number, context: Context): boolean {
    return this.present.noteUnpaid(this.holdAt(slot), seats.subarray(0, count), context);
  }

  holdAgain(accountId: number, place: PaidPlaces, extras: HoldExtras, context: Context): number {
    this.parts.checks.isForVenue = false;
    const slot =
      this.present.holdAgain({ accountId, invoiceNumber: 0 }, place, extras, context)?.slot ?? noSlot;
    if (slot !== noSlot) this.describe(slot);
    return slot;
  }

  holdForParty(show: Show, party: WaitingParty, context: Context): number {
    this.parts.checks.isForVenue = false;
    return noteHold(this.parts, this.present.holdForParty(show, party, context));
  }

  holdForExchange(
    show: Show,
    accountId: number,
    area: number,
    seats: Int32Array,
    count: number,
    context: Context,
  ): number {
    this.parts.checks.isForVenue = true;
    this.placeAny(show, accountId, area, seats, area === noSection ? seats.length : count, context);
    return this.parts.change.slot;
  }

  voidHold(slot: number, context: Context): void {
    noteHold(this.parts, this.present.voidHold(this.holdAt(slot), context));
  }

  timeOutHold(holdId: number, context: Context): void {
    noteHold(this.parts, this.present.timeOutHold(holdId, context));
  }

  private holdAt(slot: number): Hold {
    return new Hold(this.parts.holds, slot);
  }

  private withRequest(
    showId: number,
    accountId: number,
    customFields: string,
    context: Context,
    place: (request: HoldRequest) => HoldResult | Rejection,
  ): number {
    const { shows, checks, change } = this.parts;
    const show = shows.get(showId);
    if (show === undefined) return change.refuse(RejectionCode.UnknownShow, showId);
    const code = checks.owner(accountId, context);
    if (code !== 0) return code;
    checks.notePayee(show, accountId, context);
    return noteHold(this.parts, place({ reason: "hold", show, buyer: checks.buyer(), customFields }));
  }
}

export class HoldChanges extends Wrapper<PresentChanges> {
  constructor(private readonly parts: PartsOf<typeof PresentChanges>) {
    super(new PresentChanges(presentOffice(parts)));
  }

  exchangeSeats(holdId: number, seats: Int32Array, count: number, context: Context): number {
    return noteHold(this.parts, this.present.exchangeSeats(holdId, seats.subarray(0, count).sort(), context));
  }

  keepSeats(holdId: number, count: number, context: Context): number {
    return noteHold(this.parts, this.present.keepSeats(holdId, count, context));
  }

  exchangePlaces(holdId: number, count: number, context: Context): number {
    return noteHold(this.parts, this.present.exchangePlaces(holdId, count, context));
  }

  choosePriceTypes(holdId: number, priceTypes: readonly number[], context: Context): number {
    return noteHold(this.parts, this.present.choosePriceTypes(holdId, priceTypes, context));
  }

  setCustomFields(holdId: number, customFields: string, context: Context): number {
    return noteHold(this.parts, this.present.setCustomFields(holdId, customFields, context));
  }
}
