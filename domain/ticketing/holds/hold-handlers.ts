import type { Context } from "../../contract/context.ts";
import type { SeatRequest } from "./best-available.ts";
import type { Chart } from "../halls/chart.ts";
import { noSlot } from "./hold-table.ts";
import { noSection } from "../office/office-change.ts";
import { seatPrice } from "../prices/seat-price.ts";
import { notSaid } from "../seating/kept-seats.ts";
import { nameSeat, readSeatNames } from "../seating/seat-names.ts";
import { noSeat } from "../halls/show.ts";
import { categoriesMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode, SeatAttributes, Together } from "../ticketing-messages.ts";
import { COUNTED_CHANGES, NAMED_SEATS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/**
 * Handles the commands that place, change and buy holds. `HoldLifecycle` and the till decide; this class reads the
 * commands and replies. Hot path.
 */
export class HoldHandlers {
  private readonly picked: Int32Array = new Int32Array(seatsPerHoldMax);
  private readonly request: SeatRequest = {
    count: 0,
    section: noSection,
    category: 0,
    attributesAllowed: 0,
    together: Together.Row,
  };
  private readonly holdPlaced = new encoders.HoldPlaced();
  private readonly holdExtended = new encoders.HoldExtended();
  private readonly holdReleased = new encoders.HoldReleased();
  private readonly holdBought = new encoders.HoldBought();

  constructor(
    private readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "change"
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
      | "reservationNotices"
    >,
  ) {}

  onHoldSeats(command: Decoder<"HoldSeats">, context: Context): void {
    const { picked } = this;
    const { holdLifecycle, shows, events } = this.office;
    const { showId, accountId } = command;
    const wheelchairs = command.hasWheelchairCount ? command.wheelchairCount : notSaid;
    const chart = shows.get(showId)?.plan.chart;
    const count = this.readSeats(command, chart, context);
    if (count < 0) return;
    const customFields = this.admit(command.customFields, context);
    if (customFields === undefined) return;
    const code = holdLifecycle.holdSeats(
      showId,
      accountId,
      picked,
      count,
      wheelchairs,
      customFields,
      context,
    );
    this.answerHold(code, context);
    if (code !== 0) return;
    for (const { slot } of holdLifecycle.ownSeats.givers) events.hold(slot, context);
  }

  onHoldBestAvailable(command: Decoder<"HoldBestAvailable">, context: Context): void {
    const { request } = this;
    const { sectionNumber, category, attributesAllowed } = command;
    if (command.hasSectionNumber && sectionNumber === 0) {
      return context.reject(RejectionCode.UnknownSection, sectionNumber);
    }
    if (command.hasCategory && (category === 0 || category > categoriesMax)) {
      return context.reject(RejectionCode.CategoryOutOfRange, category);
    }
    request.count = command.seatCount;
    request.section = command.hasSectionNumber ? sectionNumber - 1 : noSection;
    request.category = command.hasCategory ? category : 0;
    request.attributesAllowed = attributesAllowed;
    request.together = command.together;
    // A party that accepts wheelchair places without a number of wheelchairs counts as one with a wheelchair.
    const asked = (attributesAllowed & SeatAttributes.Accessible) === 0 ? 0 : 1;
    const wheelchairs = command.hasWheelchairCount ? command.wheelchairCount : asked;
    const { showId, accountId } = command;
    const customFields = this.admit(command.customFields, context);
    if (customFields === undefined) return;
    this.answerHold(
      this.office.holdLifecycle.holdBestAvailable(
        showId,
        accountId,
        request,
        wheelchairs,
        customFields,
        context,
      ),
      context,
    );
  }

  onHoldPlaces(command: Decoder<"HoldPlaces">, context: Context): void {
    const { showId, accountId, sectionNumber, seatCount } = command;
    const area = sectionNumber - 1;
    const customFields = this.admit(command.customFields, context);
    if (customFields === undefined) return;
    this.answerHold(
      this.office.holdLifecycle.holdPlaces(showId, accountId, area, seatCount, customFields, context),
      context,
    );
  }

  onExchangeHold(command: Decoder<"ExchangeHold">, context: Context): void {
    const { picked } = this;
    const { holdChanges, holds, shows, waitingListHandlers, change } = this.office;
    const { holdId } = command;
    const slot = holds.find(holdId);
    const chart = slot === noSlot ? undefined : shows.get(holds.showId[slot])?.plan.chart;
    const count = this.readSeats(command, chart, context);
    if (count < 0) return;
    const isCounted = context.version >= COUNTED_CHANGES && count === 0 && slot !== noSlot;
    const isGeneralAdmission = isCounted && holds.area[slot] !== noSection;
    const wanted = command.hasSeatCount ? command.seatCount : holds.count[slot] - 1;
    const code = isGeneralAdmission
      ? holdChanges.exchangePlaces(holdId, wanted, context)
      : isCounted && command.hasSeatCount
        ? holdChanges.keepSeats(holdId, wanted, context)
        : holdChanges.exchangeSeats(holdId, picked, count, context);
    this.answerHold(code, context);
    if (code === 0) waitingListHandlers.offerFreed(change.show, context);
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
    const { change, holdLifecycle, holds, events } = this.office;
    const { holdId } = command;
    if (change.isRefused(holdLifecycle.extendHold(holdId, context), context)) return;
    const extended = this.holdExtended.reply(context);
    extended.holdId = holdId;
    extended.deadline = holds.deadline[change.slot];
    events.hold(change.slot, context);
  }

  onReserveHold(command: Decoder<"ReserveHold">, context: Context): void {
    const { holdId } = command;
    const { holdLifecycle, change, holds, events, emailHandlers } = this.office;
    const code = holdLifecycle.reserveHold(holdId, command.hasPayBy ? command.payBy : 0, context);
    if (change.isRefused(code, context)) return;
    this.holdExtended.reply(context).set({ holdId, deadline: holds.deadline[change.slot] });
    events.hold(change.slot, context);
    this.office.reservationNotices.planReminder(change.slot, context);
    if (!this.office.placement.reserve(change.slot, context)) emailHandlers.seatsHeld(change.slot, context);
  }

  onReleaseHold(command: Decoder<"ReleaseHold">, context: Context): void {
    const { change, holdLifecycle, events, waitingListHandlers } = this.office;
    const { holdId } = command;
    const orderId = this.office.reservationNotices.orderOf(this.office.holds.find(holdId), context);
    if (change.isRefused(holdLifecycle.releaseHold(holdId, context), context)) return;
    this.holdReleased.reply(context).holdId = holdId;
    events.seats(context);
    events.hold(change.slot, context);
    this.office.reservationNotices.ended(change.slot, orderId, context);
    waitingListHandlers.offerFreed(change.show, context);
  }

  onBuyHold(command: Decoder<"BuyHold">, context: Context): void {
    const { holds, change, till, events } = this.office;
    const { holdId } = command;
    if (change.isRefused(till.buyHold(holdId, context), context)) return;
    const { slot } = change;
    const bought = this.holdBought.reply(context);
    bought.holdId = holdId;
    bought.firstTicketId = holds.firstTicketId[slot];
    bought.amount = change.paidAmount;
    bought.ticketCount = holds.count[slot];
    if (change.orderId !== 0) bought.orderId = change.orderId;
    events.purchase(context);
  }

  onRefundTickets(command: Decoder<"RefundTickets">, context: Context): void {
    const { change, refunds, events, waitingListHandlers } = this.office;
    const { ticketId, ticketCount } = command;
    if (change.isRefused(refunds.refundTickets(ticketId, ticketCount, context), context)) return;
    refunds.reply(ticketId, ticketCount, context);
    events.refund(context);
    waitingListHandlers.offerFreed(change.show, context);
  }

  onHoldEnds(timer: Decoder<"HoldEnds">, context: Context): void {
    const { holdLifecycle, holds, outageWatch, events, change, waitingListHandlers } = this.office;
    const slot = holds.find(timer.key);
    if (outageWatch.mayKeep(slot, context)) {
      outageWatch.keep(slot, context);
      return events.hold(slot, context);
    }
    const orderId = this.office.reservationNotices.orderOf(slot, context);
    holdLifecycle.timeOutHold(timer.key, context);
    events.seats(context);
    events.hold(change.slot, context);
    this.office.reservationNotices.ended(slot, orderId, context);
    waitingListHandlers.offerFreed(change.show, context);
  }

  onOutageWatch(_timer: Decoder<"OutageWatch">, context: Context): void {
    const { outageWatch, events } = this.office;
    for (const slot of outageWatch.look(context)) events.hold(slot, context);
  }

  /**
   * Reads the chosen seats, given by index or name, into `picked`. @returns their number, or -1 if the
   * command was rejected
   */
  private readSeats(
    command: Decoder<"HoldSeats"> | Decoder<"ExchangeHold">,
    chart: Chart | undefined,
    context: Context,
  ): number {
    const { picked } = this;
    const { seats } = command;
    let count = 0;
    while (seats.next()) picked[count++] = seats.seat; // An index above 2^31 becomes negative, which is unknown, too.
    if (count > 0 || context.version < NAMED_SEATS || chart === undefined) return count;
    const named: number[] = [];
    const { change } = this.office;
    const code = readSeatNames(chart, command.seatNames, named, change, context.version);
    if (code === 0 && named.length <= seatsPerHoldMax) {
      picked.set(named);
      return named.length;
    }
    context.reject(code || RejectionCode.CountOutOfRange, code === 0 ? named.length : change.refusedValue);
    return -1;
  }

  /** Checks the answers of a new hold. @returns undefined if the command was rejected */
  private admit(given: string, context: Context): string | undefined {
    const { hooks, change } = this.office;
    const customFields = hooks.admit(given);
    if (customFields === undefined) context.reject(change.refusedCode, change.refusedValue);
    return customFields;
  }

  private answerHold(code: number, context: Context): void {
    const { holds, change, events } = this.office;
    if (change.isRefused(code, context)) return;
    const { slot, show } = change;
    const placed = this.holdPlaced.reply(context);
    placed.holdId = holds.id[slot];
    placed.showId = holds.showId[slot];
    placed.accountId = holds.accountId[slot];
    placed.deadline = holds.deadline[slot];
    placed.amount = holds.amount[slot];
    placed.seatCount = holds.count[slot];
    if (holds.area[slot] !== noSection) placed.sectionNumber = holds.area[slot] + 1;
    const { seats } = placed;
    let nth = 0;
    for (let seat = holds.firstSeat[slot]; seat !== noSeat; seat = show.seatAfter(seat)) {
      seats.add();
      seats.seat = seat;
      seats.price = seatPrice(show, holds, slot, nth++, seat);
      if (context.version >= NAMED_SEATS) nameSeat(show.plan.chart, seat, seats);
    }
    events.seats(context);
    events.hold(change.slot, context);
  }
}
