import { type Context, Role } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { checkFee, listPrices } from "../prices/listed-prices.ts";
import { PriceList, priceListsMax } from "../prices/tariff.ts";
import type { Show, ShowTerms } from "../halls/show.ts";
import { listed } from "../ticketing-queries.ts";
import { generalAdmissionPlacesMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import {
  type Decoder,
  encoders,
  RejectionCode,
  SalePhase,
  SeatState,
  SeatUse,
} from "../ticketing-messages.ts";
import { repeatShow } from "./show-repeats.ts";
import {
  LIMITS_BY_CUSTOMER,
  MOVED_SHOWS,
  PLANNED_ENDS,
  REJECTED_SHOW_CHANGES,
  WAITING_LIST_EMAILS,
} from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import { areaPlaces, seatPlaces } from "../holds/places.ts";
import { parseSeatNames } from "../seating/seat-names.ts";

const stateOf: Readonly<Record<SeatUse, SeatState>> = {
  [SeatUse.Everyone]: SeatState.Free,
  [SeatUse.House]: SeatState.House,
  [SeatUse.Nobody]: SeatState.Blocked,
};

/** Values of terms that operators omit. */
const absentTerms = {
  startsAt: 0,
  saleEndsAt: 0,
  taxPpm: 0,
  payLaterUs: 0,
  proofUs: 0,
  commissionPpm: 0,
};

/** Most holds of a cancelled show that end in one step. */
const holdsPerStep = 200;
const stepUs = 10_000;

function withoutAbsent<Given extends object>(
  given: Given,
): { [Name in keyof Given]: Exclude<Given[Name], undefined> } {
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) as never;
}

/** True if the planned end of the sale has passed. */
function isOver({ saleEndsAt }: Show["terms"], { now }: Context): boolean {
  return saleEndsAt !== 0 && saleEndsAt <= now;
}

/** Keeps the time between the end of the sale and the show, unless the command sets an end. */
function movedEnd(before: ShowTerms, given: Partial<ShowTerms>, { now }: Context): Partial<ShowTerms> {
  const { startsAt = before.startsAt, saleEndsAt } = given;
  const isMoved = startsAt !== before.startsAt && startsAt !== 0 && before.startsAt !== 0;
  if (!isMoved || saleEndsAt !== undefined || before.saleEndsAt === 0) return {};
  const end = before.saleEndsAt + startsAt - before.startsAt;
  return { saleEndsAt: Math.max(end, Math.min(now, startsAt)) };
}

/** Announces and changes shows. Cold path. */
export class ShowHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      | "catalogue"
      | "holds"
      | "permissions"
      | "emailHandlers"
      | "events"
      | "deadlines"
      | "holdLifecycle"
      | "hooks"
      | "queueHandlers"
      | "showRefunds"
      | "showArchive"
      | "invoiceHandlers"
      | "settings"
      | "productHandlers"
    >,
  ) {}

  onCreateShow(command: Decoder<"CreateShow">, context: Context): void {
    const { permissions, showArchive, catalogue } = this.office;
    const { showId, chartId, prices, feeAmount = 0, feePpm = 0, ...given } = command.toObject();
    const { payeeAccountId, feeAccountId = payeeAccountId, organiserAccountId = payeeAccountId } = given;
    const accountIds = { feeAccountId, organiserAccountId };
    const limitsByAccount = given.limitsByAccount ?? context.version < LIMITS_BY_CUSTOMER;
    const terms = { ...absentTerms, ...withoutAbsent(given), ...accountIds, limitsByAccount, id: showId };
    const isOperator = (context.roles & Role.Operator) !== 0;
    const isOwn = isOperator || permissions.isOwn(payeeAccountId, context);
    if (!isOwn) return context.reject(RejectionCode.NotOwner, payeeAccountId);
    // The owner of the payee runs the show and sees its guests, so an operator has to name it as the organiser.
    const venueAccountId = this.office.settings.payee?.accountId ?? payeeAccountId;
    if (isOperator && payeeAccountId !== venueAccountId && payeeAccountId !== given.organiserAccountId) {
      return context.reject(RejectionCode.NotVenuePayee, venueAccountId);
    }
    const fee = { amount: feeAmount, ppm: feePpm };
    showArchive.makeRoom(context);
    const rejection = catalogue.createShow(terms, chartId, prices, fee, context);
    this.answer(rejection, showId, context);
    if (rejection === undefined) this.setTimers(catalogue.shows.get(showId)!, context);
  }

  onRepeatShow(command: Decoder<"RepeatShow">, context: Context): void {
    const { showArchive, catalogue, events } = this.office;
    const request = command.toObject();
    const show = this.office.permissions.findUncancelled(request.showId, context);
    if (show === undefined) return;
    for (let date = 0; date < request.dates.length; date++) showArchive.makeRoom(context);
    const repeated = repeatShow(catalogue, show, request, context);
    if (repeated instanceof Rejection) return reject(repeated, context);
    new encoders.ShowList()
      .reply(context)
      .set({ isLast: true, shows: repeated.map((one) => listed(one, context.now)) });
    const { bands } = this.office.settings;
    for (const one of repeated) {
      if (bands.has(request.showId)) bands.set(one.terms.id, bands.get(request.showId)!);
      events.sale(one, context);
      this.setTimers(one, context);
      this.office.productHandlers.planNextChange(one, context);
    }
  }

  /** Changes the phase of a sale. @returns the show, whose seats may have become free during a pause */
  changeSale({ showId, sale }: Decoder<"ChangeSale">, context: Context): Show | undefined {
    const { catalogue, showArchive } = this.office;
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return undefined;
    const rejection = catalogue.changeSale(showId, sale, context);
    if (rejection && context.version >= REJECTED_SHOW_CHANGES) return reject(rejection, context);
    this.answer(rejection, showId, context);
    showArchive.plan(show, context);
    return show;
  }

  /** Changes the terms of a show. @returns the show, whose sale may continue */
  change(command: Decoder<"ChangeShow">, context: Context): Show | undefined {
    const { showId, name, ...given } = command.toObject();
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return undefined;
    const before = show.terms;
    const moved = context.version >= MOVED_SHOWS ? movedEnd(before, withoutAbsent(given), context) : {};
    const terms = { ...before, ...withoutAbsent(given), ...moved, ...(name === "" ? {} : { name }) };
    const rejection = this.office.catalogue.checkTerms(terms, context, show.terms);
    if (rejection && context.version >= REJECTED_SHOW_CHANGES) return reject(rejection, context);
    if (rejection === undefined) {
      const hasEnded = show.phase === SalePhase.Closed && isOver(show.terms, context);
      show.terms = terms;
      this.office.catalogue.noteChange();
      if (hasEnded && !isOver(terms, context)) show.phase = SalePhase.OnSale;
      const isWaiting = context.now < terms.onSaleAt;
      if (show.phase === SalePhase.OnSale && isWaiting) show.phase = SalePhase.Announced;
      if (show.phase === SalePhase.Announced && !isWaiting) show.phase = SalePhase.OnSale;
      this.setTimers(show, context);
    }
    this.answer(rejection, showId, context);
    if (rejection === undefined && context.version >= MOVED_SHOWS) this.moveAlong(show, before, context);
    return show;
  }

  /** Moves holds, later prices, opening times and the draw of the waiting room along with the show. */
  private moveAlong(show: Show, before: ShowTerms, context: Context): void {
    const { deadlines, events, queueHandlers } = this.office;
    const { startsAt, onSaleAt } = show.terms;
    if (startsAt !== before.startsAt) {
      const changed = deadlines.moveDeadlines(show, before.startsAt, context);
      for (const hold of changed) events.hold(hold, context);
      const hasDates = startsAt !== 0 && before.startsAt !== 0;
      if (hasDates) {
        show.tariff.move(startsAt - before.startsAt, context.now);
        show.moveProducts(startsAt - before.startsAt);
        this.office.productHandlers.planNextChange(show, context);
        this.office.showArchive.plan(show, context);
      }
    }
    const hasTimes = onSaleAt !== 0 && before.onSaleAt !== 0;
    if (hasTimes) queueHandlers.moveDraw(show, onSaleAt - before.onSaleAt, context);
  }

  onChangePrices(command: Decoder<"ChangePrices">, context: Context): void {
    const { showId, fromUs = context.now, feeAmount, feePpm, prices } = command.toObject();
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return;
    const { lists } = show.tariff;
    const { fee } = lists[show.tariff.at(context.now)];
    const listed = listPrices(show.plan.chart, prices, context.version);
    if (listed instanceof Rejection) return reject(listed, context);
    if (lists.length === priceListsMax) return context.reject(RejectionCode.LimitReached, priceListsMax);
    const changed = { amount: feeAmount ?? fee.amount, ppm: feePpm ?? fee.ppm };
    const rejection = checkFee(changed);
    if (rejection !== undefined) return this.answer(rejection, showId, context);
    lists.push(new PriceList(Math.max(fromUs, context.now), listed, changed));
    this.answer(undefined, showId, context);
  }

  /**
   * Changes the capacity of a general-admission area. @returns the show, which may have more free places; undefined if the
   * command was rejected
   */
  changeCapacity(
    { showId, sectionNumber, capacity }: Decoder<"ChangeCapacity">,
    context: Context,
  ): Show | undefined {
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return undefined;
    const area = sectionNumber - 1;
    if (!show.isArea(area)) {
      return reject(new Rejection(RejectionCode.UnknownSection, sectionNumber), context);
    }
    const taken = show.generalAdmissionHeld[area] + show.generalAdmissionSold[area];
    if (capacity < taken) return reject(new Rejection(RejectionCode.SeatsInUse, taken), context);
    if (capacity > generalAdmissionPlacesMax) {
      return reject(new Rejection(RejectionCode.CapacityOutOfRange, capacity), context);
    }
    show.changeCapacity(area, capacity);
    this.answer(undefined, showId, context);
    this.office.events.seats(show, areaPlaces(area, capacity), context);
    return show;
  }

  assignSeats(command: Decoder<"AssignSeats">, context: Context): Show | undefined {
    const { showId, seatUse, allocation = 0, seats: given, seatNames } = command.toObject();
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return undefined;
    const named = parseSeatNames(show.plan.chart, seatNames, context.version);
    if (named instanceof Rejection) return reject(named, context);
    const seats = [...given.map(({ seat }) => seat), ...named].sort((a, b) => a - b);
    if (seats.length > seatsPerHoldMax) {
      return reject(new Rejection(RejectionCode.CountOutOfRange, seats.length), context);
    }
    if (seats.length === 0) return reject(new Rejection(RejectionCode.NoSeats), context);
    const unknown = seats.find((seat) => seat >= show.plan.seatCount);
    if (unknown !== undefined) return reject(new Rejection(RejectionCode.UnknownSeat, unknown), context);
    const repeated = seats.find((seat, at) => seats[at - 1] === seat);
    if (repeated !== undefined) return reject(new Rejection(RejectionCode.SeatRepeated, repeated), context);
    const inUse = seats.find((seat) => show.owner[seat] !== 0);
    if (inUse !== undefined) return reject(new Rejection(RejectionCode.SeatsInUse, inUse), context);
    const places = seatPlaces(Int32Array.from(seats));
    show.assignSeats(places.seats, stateOf[seatUse], allocation);
    this.answer(undefined, showId, context);
    this.office.events.seats(show, places, context);
    return show;
  }

  /**
   * Cancels a show and stops its sale. Holds end and tickets are refunded in small steps, so that other
   * commands do not wait.
   */
  onCancelShow({ showId }: Decoder<"CancelShow">, context: Context): void {
    const { emailHandlers, hooks, invoiceHandlers, showArchive } = this.office;
    const show = this.office.permissions.findUncancelled(showId, context);
    if (show === undefined) return;
    const refusal = hooks.approveCancellation(show, context);
    if (refusal !== undefined) return reject(refusal, context);
    hooks.keep(context);
    show.phase = SalePhase.Cancelled;
    emailHandlers.writeToAll("show-cancelled", show, context);
    if (context.version >= WAITING_LIST_EMAILS) emailHandlers.writeToAll("waiting-ended", show, context);
    if (context.version >= MOVED_SHOWS) show.waiting.clear();
    this.answer(undefined, showId, context);
    invoiceHandlers.cancelOfShow(showId, context);
    this.continueCancelling(show, context);
    showArchive.plan(show, context);
  }

  onRefundsGoOn({ key }: Decoder<"RefundsGoOn">, context: Context): void {
    const show = this.office.catalogue.shows.get(key);
    if (show !== undefined) this.continueCancelling(show, context);
  }

  onSaleBegins({ key }: Decoder<"SaleBegins">, context: Context): void {
    const { catalogue, events } = this.office;
    const show = catalogue.shows.get(key);
    if (show === undefined || show.phase !== SalePhase.Announced) return; // The sale was paused or closed before it began.
    show.phase = SalePhase.OnSale;
    events.sale(show, context);
  }

  onSaleEnds({ key }: Decoder<"SaleEnds">, context: Context): void {
    const { catalogue, events, showArchive } = this.office;
    const show = catalogue.shows.get(key);
    if (show === undefined || show.phase >= SalePhase.Closed) return;
    show.phase = SalePhase.Closed;
    events.sale(show, context);
    showArchive.plan(show, context);
  }

  private continueCancelling(show: Show, context: Context): void {
    const { holdLifecycle, events, showRefunds } = this.office;
    const holds = this.office.holds.listPending("showId", show.terms.id, holdsPerStep);
    for (const hold of holds) {
      events.holdAndSeats(holdLifecycle.voidHold(hold, context), context);
    }
    const isNext = holds.length < holdsPerStep;
    const nextAt = isNext ? showRefunds.refundSome(show, context) : context.now + stepUs;
    if (nextAt !== undefined) new encoders.RefundsGoOn().schedule(context, nextAt, show.terms.id);
  }

  private setTimers(show: Show, context: Context): void {
    const { id, onSaleAt, saleEndsAt } = show.terms;
    this.office.showArchive.plan(show, context);
    if (context.now < onSaleAt) new encoders.SaleBegins().schedule(context, onSaleAt, id);
    if (context.version < PLANNED_ENDS) return;
    if (saleEndsAt === 0) new encoders.SaleEnds().cancel(context, id);
    else new encoders.SaleEnds().schedule(context, saleEndsAt, id);
  }

  private answer(rejection: Rejection | undefined, showId: number, context: Context): void {
    const { catalogue, events } = this.office;
    if (rejection !== undefined) return reject(rejection, context);
    const show = catalogue.shows.get(showId)!;
    const changed = new encoders.ShowChanged().reply(context);
    changed.showId = showId;
    changed.phase = show.phase;
    events.sale(show, context);
  }
}
