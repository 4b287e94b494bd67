import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { SeatRequest } from "./best-available.ts";
import { seatPrice } from "../prices/seat-price.ts";
import { WHEELCHAIRS_UNSPECIFIED } from "../seating/kept-seats.ts";
import { nameSeat, parseSeatNames } from "../seating/seat-names.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { categoriesMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import {
  type Decoder,
  type Encoder,
  encoders,
  RejectionCode,
  SeatAttributes,
} from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import { areaPlaces, noSection } from "./places.ts";
import type { HoldRequest, HoldResult } from "./hold-lifecycle.ts";
import { sortAscending } from "./seat-lists.ts";
import { NO_LATE_RESERVATIONS } from "../ticketing-versions.ts";
import { isOffice } from "../ticketing-roles.ts";
import { readLines } from "../products/lines.ts";
import { writeLines } from "../products/line-replies.ts";

/**
 * Handles the commands that place, change and buy holds. `HoldLifecycle` and the till decide; this class reads the
 * commands, replies and publishes the results.
 */
export class HoldHandlers {
  private readonly holdPlaced = new encoders.HoldPlaced();
  private readonly holdExtended = new encoders.HoldExtended();
  private readonly holdReleased = new encoders.HoldReleased();
  private readonly holdBought = new encoders.HoldBought();

  constructor(
    protected readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "permissions"
      | "emailHandlers"
      | "events"
      | "outageWatch"
      | "holdLifecycle"
      | "holdChanges"
      | "waitingListHandlers"
      | "till"
      | "refunds"
      | "hooks"
      | "placement"
      | "checkouts"
      | "reservationNotices"
      | "reservationChanges"
      | "subscriptionDiscounts"
      | "checks"
    >,
  ) {}

  onHoldSeats(command: Decoder<"HoldSeats">, context: Context): void {
    const { holdLifecycle, shows } = this.office;
    const seats = this.readSeats(command, shows.get(command.showId), context);
    if (seats instanceof Rejection) return reject(seats, context);
    const request = this.readRequest(command, context);
    if (request instanceof Rejection) return reject(request, context);
    const wheelchairs = command.hasWheelchairCount ? command.wheelchairCount : WHEELCHAIRS_UNSPECIFIED;
    this.answerHold(holdLifecycle.holdSeats(request, seats, wheelchairs, context), context);
  }

  onHoldBestAvailable(command: Decoder<"HoldBestAvailable">, context: Context): void {
    const { sectionNumber, category, attributesAllowed } = command;
    if (command.hasSectionNumber && sectionNumber === 0) {
      return context.reject(RejectionCode.UnknownSection, sectionNumber);
    }
    if (command.hasCategory && (category === 0 || category > categoriesMax)) {
      return context.reject(RejectionCode.CategoryOutOfRange, category);
    }
    const request = this.readRequest(command, context);
    if (request instanceof Rejection) return reject(request, context);
    const wanted: SeatRequest = {
      count: command.seatCount,
      section: command.hasSectionNumber ? sectionNumber - 1 : noSection,
      category: command.hasCategory ? category : 0,
      attributesAllowed,
      together: command.together,
    };
    // A party that accepts wheelchair places without a number of wheelchairs counts as one with a wheelchair.
    const asked = (attributesAllowed & SeatAttributes.Accessible) === 0 ? 0 : 1;
    const wheelchairs = command.hasWheelchairCount ? command.wheelchairCount : asked;
    this.answerHold(
      this.office.holdLifecycle.holdBestAvailable(request, wanted, wheelchairs, context),
      context,
    );
  }

  onHoldPlaces(command: Decoder<"HoldPlaces">, context: Context): void {
    const request = this.readRequest(command, context);
    if (request instanceof Rejection) return reject(request, context);
    const places = areaPlaces(command.sectionNumber - 1, command.seatCount);
    this.answerHold(this.office.holdLifecycle.holdPlaces(request, places, context), context);
  }

  onHoldProducts(command: Decoder<"HoldProducts">, context: Context): void {
    const request = this.readRequest(command, context);
    if (request instanceof Rejection) return reject(request, context);
    const lines = readLines(request.show, command.toObject().lines);
    this.answerHold(
      lines instanceof Rejection ? lines : this.office.holdLifecycle.holdProducts(request, lines, context),
      context,
    );
  }

  onChangeProducts(command: Decoder<"ChangeProducts">, context: Context): void {
    const { holdId, lines } = command.toObject();
    const changed = this.office.holdChanges.changeProducts(holdId, lines, context);
    this.answerHold(changed, context);
    if (!(changed instanceof Rejection)) this.office.waitingListHandlers.offerFreed(changed.show, context);
  }

  onExchangeHold(command: Decoder<"ExchangeHold">, context: Context): void {
    const changed = this.exchangeHold(command, context);
    this.answerHold(changed, context);
    if (!(changed instanceof Rejection)) this.office.waitingListHandlers.offerFreed(changed.show, context);
  }

  protected exchangeHold(command: Decoder<"ExchangeHold">, context: Context): HoldResult | Rejection {
    const { holdChanges, holds, shows } = this.office;
    const { holdId } = command;
    const hold = holds.get(holdId);
    const seats = this.readSeats(command, hold && shows.get(hold.showId), context);
    if (seats instanceof Rejection) return seats;
    if (seats.length === 0 && hold !== undefined) {
      const count = command.hasSeatCount ? command.seatCount : hold.seatCount - 1;
      if (hold.area !== noSection) return holdChanges.exchangePlaces(holdId, count, context);
      if (command.hasSeatCount) return holdChanges.keepSeats(holdId, count, context);
    }
    return holdChanges.exchangeSeats(holdId, seats, context);
  }

  onChoosePriceTypes(command: Decoder<"ChoosePriceTypes">, context: Context): void {
    const { holdId, guests } = command.toObject();
    const priceTypes = guests.map(({ priceType }) => priceType);
    this.answerHold(this.office.holdChanges.choosePriceTypes(holdId, priceTypes, context), context);
  }

  onSetCustomFields({ holdId, customFields }: Decoder<"SetCustomFields">, context: Context): void {
    this.answerHold(this.office.holdChanges.setCustomFields(holdId, customFields, context), context);
  }

  onExtendHold(command: Decoder<"ExtendHold">, context: Context): void {
    const { holdLifecycle, events } = this.office;
    const { holdId } = command;
    const pending = holdLifecycle.extendHold(holdId, context);
    if (pending instanceof Rejection) return reject(pending, context);
    const { hold } = pending;
    const extended = this.holdExtended.reply(context);
    extended.holdId = holdId;
    extended.deadline = hold.deadline;
    events.hold(hold, context);
  }

  onReserveHold(command: Decoder<"ReserveHold">, context: Context): void {
    const { holdId } = command;
    const { holdLifecycle, hooks, events, checkouts, emailHandlers } = this.office;
    const split = this.checkNotBegun(holdId, context) ?? checkouts.splitReservation(holdId, context);
    if (split instanceof Rejection) return reject(split, context);
    const pending = holdLifecycle.reserveHold(holdId, command.hasPayBy ? command.payBy : 0, context);
    if (pending instanceof Rejection) {
      if (split) hooks.drop();
      return reject(pending, context);
    }
    const { hold } = pending;
    if (split) hooks.keep(context);
    this.holdExtended.reply(context).set({ holdId, deadline: hold.deadline });
    events.hold(hold, context);
    this.office.reservationNotices.planReminder(hold, context);
    const isEmailedLater = this.office.placement.reserve(hold, context);
    if (split !== undefined && split.addedAmount > 0) {
      checkouts.prepay(hold.note.orderId, split, context);
      if (split.dueAmount === 0) return;
    }
    if (!isEmailedLater) emailHandlers.seatsHeld(hold, context);
  }

  /** The office may still reserve a hold of its own, such as for a latecomer who has telephoned. */
  private checkNotBegun(holdId: number, context: Context): Rejection | undefined {
    const pending = this.office.checks.pending(holdId, context);
    if (pending instanceof Rejection || context.version < NO_LATE_RESERVATIONS) return undefined;
    const { endsAt } = pending.show;
    const hasBegun = endsAt !== 0 && endsAt <= context.now;
    return hasBegun && !pending.hold.isByOffice ? new Rejection(RejectionCode.ShowBegun) : undefined;
  }

  onReleaseHold(command: Decoder<"ReleaseHold">, context: Context): void {
    const { holdLifecycle, events, waitingListHandlers } = this.office;
    const { holdId } = command;
    const hold = this.office.holds.get(holdId);
    const orderId = this.office.reservationNotices.orderOf(hold, context);
    const subscriptionId = hold?.note.subscriptionId ?? 0;
    const released = holdLifecycle.releaseHold(holdId, context);
    if (released instanceof Rejection) return reject(released, context);
    this.holdReleased.reply(context).holdId = holdId;
    events.holdAndSeats(released, context);
    this.office.subscriptionDiscounts.afterEnd(released.hold, subscriptionId, context);
    this.office.reservationNotices.ended(released.hold, orderId, context);
    // A customer that cancels a reservation releases its holds one by one, and wants no tickets for the last.
    if (orderId !== 0 && isOffice(context)) {
      this.office.reservationChanges.issueIfPaid(orderId, released.hold.accountId, context);
    }
    waitingListHandlers.offerFreed(released.show, context);
  }

  onBuyHold({ holdId }: Decoder<"BuyHold">, context: Context): void {
    const { till, events } = this.office;
    const purchase = till.buyHold(holdId, context);
    if (purchase instanceof Rejection) return reject(purchase, context);
    const bought = this.holdBought.reply(context);
    bought.holdId = holdId;
    bought.firstTicketId = purchase.firstTicketId;
    bought.amount = purchase.amount;
    bought.ticketCount = purchase.ticketCount;
    if (purchase.orderId !== 0) bought.orderId = purchase.orderId;
    events.purchase(purchase, context);
  }

  onRefundTickets({ ticketId, ticketCount }: Decoder<"RefundTickets">, context: Context): void {
    const { refunds, events, waitingListHandlers } = this.office;
    const refund = refunds.refundTickets(ticketId, ticketCount, context);
    if (refund instanceof Rejection) return reject(refund, context);
    refunds.reply(refund, context);
    events.refund(refund, context);
    waitingListHandlers.offerFreed(refund.show, context);
  }

  onHoldEnds(timer: Decoder<"HoldEnds">, context: Context): void {
    const { holdLifecycle, holds, outageWatch, events, waitingListHandlers } = this.office;
    const hold = holds.known(timer.key);
    if (outageWatch.mayKeep(hold, context)) {
      outageWatch.keep(hold, context);
      return events.hold(hold, context);
    }
    const orderId = this.office.reservationNotices.orderOf(hold, context);
    const { subscriptionId } = hold.note;
    events.holdAndSeats(holdLifecycle.timeOutHold(timer.key, context), context);
    this.office.subscriptionDiscounts.afterEnd(hold, subscriptionId, context);
    this.office.reservationNotices.ended(hold, orderId, context);
    waitingListHandlers.offerFreed(hold.show, context);
  }

  onOutageWatch(_timer: Decoder<"OutageWatch">, context: Context): void {
    const { outageWatch, events } = this.office;
    for (const hold of outageWatch.extendHolds(context)) events.hold(hold, context);
  }

  /** Reads the fields that all commands for a new hold share, and authorizes the caller. */
  private readRequest(
    command:
      | Decoder<"HoldSeats">
      | Decoder<"HoldBestAvailable">
      | Decoder<"HoldPlaces">
      | Decoder<"HoldProducts">,
    context: Context,
  ): HoldRequest | Rejection {
    const { hooks, shows, permissions } = this.office;
    const customFields = hooks.admit(command.customFields);
    if (customFields instanceof Rejection) return customFields;
    const show = shows.get(command.showId);
    if (show === undefined) return new Rejection(RejectionCode.UnknownShow, command.showId);
    const buyer = permissions.authorize(command.accountId, show, context);
    return buyer instanceof Rejection ? buyer : { reason: "hold", show, buyer, customFields };
  }

  /** Replies with a hold that was placed or changed, and publishes it. */
  answerHold(result: HoldResult | Rejection, context: Context): void {
    if (result instanceof Rejection) return reject(result, context);
    const { hold, show } = result;
    const placed = this.holdPlaced.reply(context);
    placed.holdId = hold.id;
    placed.showId = hold.showId;
    placed.accountId = hold.accountId;
    placed.deadline = hold.deadline;
    placed.amount = hold.amount;
    placed.seatCount = hold.seatCount;
    if (hold.area !== noSection) placed.sectionNumber = hold.area + 1;
    const { seats } = placed;
    let nth = 0;
    for (let seat = hold.firstSeat; seat !== noSeat; seat = show.seatAfter(seat)) {
      seats.add();
      seats.seat = seat;
      seats.price = seatPrice(hold, nth++, seat);
      this.nameSeat(show, seat, seats, context);
    }
    if (hold.note.lines.length > 0) writeLines(hold, placed.lines);
    this.office.events.holdAndSeats(result, context);
    this.office.subscriptionDiscounts.afterChange(hold, context);
    if (hold.isReserved) this.office.reservationChanges.afterChange(result, context);
  }

  protected nameSeat(
    show: Show,
    seat: number,
    entry: Encoder<"HoldPlaced">["seats"],
    _context: Context,
  ): void {
    nameSeat(show.plan.chart, seat, entry);
  }

  /** Reads the chosen seats, given by index or else by name. @returns them in ascending order */
  protected readSeats(
    command: Decoder<"HoldSeats"> | Decoder<"ExchangeHold">,
    show: Show | undefined,
    { version }: Context,
  ): Int32Array | Rejection {
    const given = command.seats;
    const seats = new Int32Array(given.count);
    for (let nth = 0; given.next(); nth++) seats[nth] = given.seat; // An index above 2^31 becomes negative, which is unknown, too.
    sortAscending(seats, seats.length);
    if (seats.length > 0 || show === undefined) return seats;
    const named = parseSeatNames(show.plan.chart, command.seatNames, version);
    if (named instanceof Rejection) return named;
    if (named.length > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, named.length);
    return Int32Array.from(named).sort();
  }
}
