import { type Context, Role } from "../contract/context.ts";
import type { Chart } from "./halls/chart.ts";
import { nameSeat, seatNameOf } from "./seating/seat-names.ts";
import { holdFee, seatPrice } from "./prices/seat-price.ts";
import { taxIn } from "./prices/share.ts";
import { type Show, noSeat } from "./halls/show.ts";
import { seatsPerCommandMax } from "./ticketing-limits.ts";
import {
  type Decoder,
  encoders,
  type Message,
  RejectionCode,
  SeatState,
  SectionKind,
} from "./ticketing-messages.ts";
import { door } from "./ticketing-roles.ts";
import { APPLIED_VOUCHERS, DOOR_READS_TICKETS, HOLD_FEES, TRANSFER_REVISIONS } from "./ticketing-versions.ts";
import type { Office } from "./office/office.ts";
import { noSection } from "./holds/places.ts";
import type { Ticket } from "./tickets/ticket.ts";
import { voucherCodeOf } from "./fairness/voucher-seats.ts";
import { advertised, freeCountOf } from "./products/availability.ts";
import { describeProduct, writeLines } from "./products/line-replies.ts";

const ticketReaders: number = door | Role.Viewer;

/** Most entries of one list. A query for the next page names the last entry. */
const listMax = 100;

/** Answers the queries of the box office. Cold path. */
export class TicketingQueries {
  constructor(
    private readonly office: Pick<
      Office,
      "catalogue" | "shows" | "holds" | "tickets" | "payments" | "permissions" | "answers"
    >,
  ) {}

  onShows(query: Decoder<"Shows">, context: Context): void {
    const { catalogue } = this.office;
    const after = query.hasAfterShowId ? query.afterShowId : 0;
    const ids = [...catalogue.shows.keys()].filter((id) => id > after).sort((a, b) => a - b);
    new encoders.ShowList().reply(context).set({
      isLast: ids.length <= listMax,
      shows: ids.slice(0, listMax).map((showId) => listed(catalogue.shows.get(showId)!, context.now)),
    });
  }

  onShow(query: Decoder<"Show">, context: Context): void {
    const show = this.office.catalogue.shows.get(query.showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, query.showId);
    new encoders.ShowDetails().reply(context).set(detailsOf(show, context.now));
  }

  onFreePlaces({ showId }: Decoder<"FreePlaces">, context: Context): void {
    const show = this.office.catalogue.shows.get(showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    const sections = Array.from(show.sectionFree, (free) => ({ freeCount: Math.max(0, free) }));
    new encoders.FreePlaceList().reply(context).set({ showId, sections });
  }

  onHalls({ hasAfterChartId, afterChartId }: Decoder<"Halls">, context: Context): void {
    const { charts, plans } = this.office.catalogue;
    const after = hasAfterChartId ? afterChartId : 0;
    const ids = [...plans.keys()].filter((id) => id > after).sort((a, b) => a - b);
    const halls = ids.slice(0, listMax).map((id) => charts.get(id)!);
    new encoders.HallList().reply(context).set({
      isLast: ids.length <= listMax,
      halls: halls.map((chart) => ({
        chartId: chart.id,
        categoryBits: chart.categories(),
        mayEdit: (context.roles & Role.Operator) !== 0 || chart.organiserId === context.principalId,
        name: chart.name,
      })),
    });
  }

  onNextPrices(query: Decoder<"NextPrices">, context: Context): void {
    const { showId, afterUs = context.now } = query.toObject();
    const show = this.office.catalogue.shows.get(showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    const { lists } = show.tariff;
    const times = lists
      .map(({ fromUs }) => fromUs)
      .filter((fromUs) => fromUs > Math.max(afterUs, context.now));
    const fromUs = times.length === 0 ? undefined : Math.min(...times);
    const prices = fromUs === undefined ? [] : lists[show.tariff.at(fromUs)].shown;
    new encoders.NextPriceDetails().reply(context).set({ showId, fromUs, prices });
  }

  onNextShowId(_query: Decoder<"NextShowId">, context: Context): void {
    const { shows, pastShowIds } = this.office.catalogue;
    new encoders.FreeShowId().reply(context).showId = 1 + Math.max(pastShowIds.highest(), ...shows.keys());
  }

  onChart(query: Decoder<"Chart">, context: Context): void {
    const chart = this.office.catalogue.chartOf(query.chartId, context.version);
    if (chart === undefined) return context.reject(RejectionCode.UnknownChart, query.chartId);
    new encoders.ChartDetails().reply(context).set({
      chartId: chart.id,
      focalX: chart.focalX,
      focalY: chart.focalY,
      seatCount: chart.seats.length,
      isSealed: chart.sealed,
      sections: chart.sections.map(({ name, kind, category, capacity }, section) => {
        const { firstSeat, endSeat } = this.seatsOfSection(chart, section);
        const seatCount = endSeat - firstSeat;
        const details = { firstSeat, seatCount, capacity, sectionKind: kind, name };
        return kind === SectionKind.GeneralAdmission ? { ...details, category } : details;
      }),
      name: chart.name,
      timeZone: chart.timeZone || undefined,
    });
  }

  onSectionSeats(query: Decoder<"SectionSeats">, context: Context): void {
    const chart = this.office.catalogue.charts.get(query.chartId);
    if (chart === undefined) return context.reject(RejectionCode.UnknownChart, query.chartId);
    const section = query.sectionNumber - 1;
    if (chart.sections[section]?.kind !== SectionKind.Seated) {
      return context.reject(RejectionCode.UnknownSection, query.sectionNumber);
    }
    const { firstSeat: sectionFirst, endSeat } = this.seatsOfSection(chart, section);
    const firstSeat = Math.max(sectionFirst, query.hasFromSeat ? query.fromSeat : 0);
    const listEnd = Math.min(endSeat, firstSeat + seatsPerCommandMax);
    new encoders.SectionSeatList().reply(context).set({
      chartId: chart.id,
      sectionNumber: query.sectionNumber,
      firstSeat,
      isLast: listEnd === endSeat || firstSeat >= endSeat,
      seats: Array.from({ length: Math.max(0, listEnd - firstSeat) }, (_, nth) => {
        const seat = chart.seats.at(firstSeat + nth)!;
        return { ...seat, row: seat.row + 1, rowName: chart.rows[seat.row].name };
      }),
    });
  }

  onSeatMap(query: Decoder<"SeatMap">, context: Context): void {
    const { showSectionId } = query;
    const show = this.office.catalogue.shows.get(Math.floor(showSectionId / 1_000));
    if (show === undefined) {
      return context.reject(RejectionCode.UnknownShow, Math.floor(showSectionId / 1_000));
    }
    const section = (showSectionId % 1_000) - 1;
    const { plan, state } = show;
    if (section < 0 || section >= show.capacity.length) {
      return context.reject(RejectionCode.UnknownSection, section + 1);
    }
    const map = new encoders.SeatMapImage().reply(context);
    map.showSectionId = showSectionId;
    map.sequence = show.sectionSequence[section];
    map.freeCount = show.sectionFree[section];
    if (section >= plan.sectionCount) return;
    const { runs } = map;
    const sectionEnd = plan.rowFirstSeat[plan.sectionFirstRow[section + 1]];
    for (let seat = plan.rowFirstSeat[plan.sectionFirstRow[section]]; seat < sectionEnd;) {
      let end = seat + 1;
      while (end < sectionEnd && state[end] === state[seat]) end++;
      runs.add();
      runs.seat = seat;
      runs.seatCount = end - seat;
      runs.state = state[seat] as SeatState;
      seat = end;
    }
  }

  onHold(query: Decoder<"Hold">, context: Context): void {
    const { holds, payments } = this.office;
    const hold = holds.get(query.holdId);
    // Holds of other customers look like unknown ones. Ids are consecutive, so any other reply would disclose
    // the holders.
    if (hold === undefined || !this.isOwn(hold.accountId, context)) {
      return context.reject(RejectionCode.UnknownHold, query.holdId);
    }
    const details = new encoders.HoldDetails().reply(context);
    details.holdId = query.holdId;
    details.showId = hold.showId;
    details.accountId = hold.accountId;
    details.deadline = hold.deadline;
    details.amount = hold.amount;
    details.seatCount = hold.seatCount;
    if (hold.area !== noSection) details.sectionNumber = hold.area + 1;
    details.status = hold.status;
    details.isExtended = hold.isExtended;
    const paymentId = payments.underWayFor(query.holdId);
    if (paymentId !== undefined) details.paymentId = paymentId;
    if (hold.firstTicketId !== 0) details.firstTicketId = hold.firstTicketId;
    const { orderId } = hold.note;
    if (orderId !== 0) details.orderId = orderId;
    if (!hold.isPending) return;
    const { show } = hold;
    const feeAmount = context.version >= HOLD_FEES ? holdFee(hold) : 0;
    if (feeAmount > 0) details.feeAmount = feeAmount;
    const voucherCode = context.version >= APPLIED_VOUCHERS ? voucherCodeOf(hold) : hold.note.voucherCode;
    if (hold.note.isFeeWaived) details.isFeeWaived = true;
    if (voucherCode !== "") details.code = voucherCode;
    const { seats } = details;
    let nth = 0;
    for (let seat = hold.firstSeat; seat !== noSeat; seat = show.seatAfter(seat)) {
      seats.add();
      seats.seat = seat;
      seats.price = seatPrice(hold, nth++, seat);
      nameSeat(show.plan.chart, seat, seats);
    }
    const { guests } = details;
    for (const priceType of hold.note.priceTypes) {
      guests.add();
      guests.priceType = priceType;
    }
    if (hold.note.lines.length > 0) writeLines(hold, details.lines);
    for (const { lineNumber, answers: own } of this.office.answers.ofHold(hold)) {
      const line = details.lineAnswers;
      line.add();
      line.lineNumber = lineNumber;
      const { answers } = line;
      for (const { questionNumber, text } of own) {
        answers.add();
        answers.questionNumber = questionNumber;
        answers.text = text;
      }
    }
  }

  onHolds(query: Decoder<"Holds">, context: Context): void {
    const { accountId } = query;
    if (!this.mayRead(accountId, context)) return;
    const after = query.hasAfterHoldId ? query.afterHoldId : 0;
    const holds = this.office.holds
      .listPending("accountId", accountId)
      .filter(({ id }) => id > after)
      .sort((a, b) => a.id - b.id);
    new encoders.HoldList().reply(context).set({
      accountId,
      isLast: holds.length <= listMax,
      holds: holds.slice(0, listMax).map((hold) => ({
        holdId: hold.id,
        showId: hold.showId,
        deadline: hold.deadline,
        amount: hold.amount,
        seatCount: hold.seatCount,
      })),
    });
  }

  onTicket(query: Decoder<"Ticket">, context: Context): void {
    const { ticketId } = query;
    const { tickets } = this.office;
    const ticket = tickets.get(ticketId);
    if (ticket !== undefined && this.isOwn(ticket.accountId, context)) {
      const revision = context.version >= TRANSFER_REVISIONS ? ticket.revision : undefined;
      new encoders.TicketDetails().reply(context).set({
        ...this.ticketOf(ticket),
        ...this.priceParts(ticket),
        ...this.office.answers.describe(ticket, this.office.shows.get(ticket.showId)!),
        revision,
      });
    } else if (
      ticket !== undefined &&
      context.version >= DOOR_READS_TICKETS &&
      (context.roles & ticketReaders) !== 0
    ) {
      // Entry checks learn the state of a ticket, but not its account and price.
      new encoders.TicketDetails()
        .reply(context)
        .set({ ...this.ticketOf(ticket), accountId: 0, holdId: 0, price: 0, orderId: undefined });
    } else context.reject(RejectionCode.UnknownTicket, ticketId);
  }

  onTickets(query: Decoder<"Tickets">, context: Context): void {
    const { accountId } = query;
    const { tickets } = this.office;
    if (!this.mayRead(accountId, context)) return;
    const after = query.hasAfterTicketId ? query.afterTicketId : 0;
    const found = [...tickets.of("accountId", accountId, after, listMax + 1)];
    new encoders.TicketList().reply(context).set({
      accountId,
      isLast: found.length <= listMax,
      tickets: found.slice(0, listMax).map((ticket) => this.ticketOf(ticket)),
    });
  }

  /** Finds the index range of a section's seats, without a search in large sealed charts. */
  private seatsOfSection(chart: Chart, section: number): { firstSeat: number; endSeat: number } {
    const plan = this.office.catalogue.plans.get(chart.id);
    if (plan !== undefined) {
      const { sectionFirstRow, rowFirstSeat } = plan;
      const firstSeat = rowFirstSeat[sectionFirstRow[section]];
      return { firstSeat, endSeat: rowFirstSeat[sectionFirstRow[section + 1]] };
    }
    const { row, length } = chart.seats;
    const seatsBefore = (end: number): number =>
      row.subarray(0, length).reduce((sum, one) => sum + (chart.rows[one].section < end ? 1 : 0), 0);
    return { firstSeat: seatsBefore(section), endSeat: seatsBefore(section + 1) };
  }

  private isOwn(accountId: number, context: Context): boolean {
    return this.office.permissions.mayRead(accountId, context) === 0;
  }

  /** Rejects unless the caller may act for the account. */
  private mayRead(accountId: number, context: Context): boolean {
    const code = this.office.permissions.mayRead(accountId, context);
    if (code !== 0) context.reject(code, accountId);
    return code === 0;
  }

  private priceParts(
    ticket: Ticket,
  ): Pick<Message<"TicketDetails">, "priceType" | "feeAmount" | "taxAmount"> {
    const taxAmount = taxIn(
      ticket.priceWithoutFee,
      this.office.shows.get(ticket.showId)!.taxOf(ticket.priceType),
    );
    return { priceType: ticket.priceType, feeAmount: ticket.fee, taxAmount };
  }

  private ticketOf(ticket: Ticket): Message<"TicketDetails"> {
    const { shows } = this.office;
    const show = shows.get(ticket.showId)!;
    const { chart } = show.plan;
    const { seat } = ticket;
    const details = {
      ticketId: ticket.id,
      showId: ticket.showId,
      accountId: ticket.accountId,
      holdId: ticket.holdId,
      price: ticket.price,
      sectionNumber: ticket.section + 1,
      status: ticket.status,
      issue: ticket.issue,
      orderId: ticket.orderId || undefined,
      enteredAt: ticket.enteredAt || undefined,
      isInside: ticket.isInside || undefined,
      ...describeProduct(show, ticket),
    };
    if (seat === noSeat) return { ...details, rowName: "", label: "" };
    return { ...details, seat, ...seatNameOf(chart, seat) };
  }
}

/** Lists a show's terms as an entry of `ShowList`. */
export function listed(show: Show, now: number): Message<"ShowList">["shows"][number] {
  const { id, name, onSaleAt, startsAt } = show.terms;
  const sale = { onSaleAt, phase: show.phase, freeCount: placesFree(show, now) };
  return {
    showId: id,
    chartId: show.plan.chart.id,
    ...sale,
    startsAt: startsAt || undefined,
    endsAt: laterEndOf(show),
    name,
  };
}

function laterEndOf({ endsAt, terms }: Show): number | undefined {
  return endsAt > terms.startsAt ? endsAt : undefined;
}

/** Products share their quotas, so the one with the most room stands for all. */
function placesFree(show: Show, now: number): number {
  const inHall = show.sectionFree
    .subarray(0, show.plan.sectionCount)
    .reduce((sum, free) => sum + Math.max(0, free), 0);
  const inQuotas = advertised(show, now).map((product) => freeCountOf(show, product, now));
  return Math.max(inHall, ...inQuotas);
}

function detailsOf(show: Show, now: number): Message<"ShowDetails"> {
  const { terms, plan, phase, tariff } = show;
  const { id, payeeAccountId, feeAccountId, organiserAccountId, ...others } = terms;
  const { startsAt, saleEndsAt, payLaterUs, proofUs, limitsByAccount, commissionPpm } = terms;
  const sumOf = (column: Int32Array): number => column.reduce((sum, count) => sum + count, 0);
  const seatsIn = (state: number): number => {
    let count = 0;
    for (let seat = 0; seat < show.state.length; seat++) if (show.state[seat] === state) count++;
    return count;
  };
  const { shown, fee } = tariff.lists[tariff.at(now)];
  return {
    ...others,
    showId: id,
    chartId: plan.chart.id,
    payeeAccountId,
    freeCount: placesFree(show, now),
    heldCount: sumOf(show.generalAdmissionHeld) - show.furtherHeld + seatsIn(SeatState.Held),
    soldCount: sumOf(show.generalAdmissionSold) - show.furtherSold + seatsIn(SeatState.Sold),
    phase,
    startsAt: startsAt || undefined,
    saleEndsAt: saleEndsAt || undefined,
    endsAt: laterEndOf(show),
    payLaterUs: payLaterUs || undefined,
    proofUs: proofUs || undefined,
    limitsByAccount: limitsByAccount || undefined,
    commissionPpm: commissionPpm || undefined,
    ...(feeAccountId === payeeAccountId ? {} : { feeAccountId }),
    ...(organiserAccountId === payeeAccountId ? {} : { organiserAccountId }),
    feeAmount: fee.amount,
    feePpm: fee.ppm,
    prices: shown,
  };
}
