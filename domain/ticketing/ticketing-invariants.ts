import type { BoxOffice } from "./office/box-office.ts";
import { holdAmount } from "./prices/seat-price.ts";
import { type Show, noSeat } from "./halls/show.ts";
import { SalePhase, SeatState } from "./ticketing-messages.ts";
import { noSection } from "./holds/places.ts";
import { ledgerViolations } from "./ledger/ledger-invariants.ts";

/** Totals of one show, calculated from its holds and tickets. */
interface Claims {
  /** Pending hold or valid ticket of each seat. */
  readonly holdOfSeat: Map<number, number>;
  readonly ticketOfSeat: Map<number, number>;
  readonly generalAdmissionHeld: number[];
  readonly generalAdmissionSold: number[];
  readonly customerSeats: Map<number, number>;
}

/**
 * Calculates the state of all shows again from holds and tickets, and compares: no quota is exceeded, each
 * held seat has exactly one pending hold, each sold seat has exactly one valid ticket, and counts and
 * summaries are correct.
 * @returns descriptions of the differences
 */
export function violations(office: BoxOffice): string[] {
  const found: string[] = [];
  const claims = new Map<number, Claims>();
  for (const [showId, show] of office.shows) {
    const sections = Array.from(show.capacity, () => 0);
    claims.set(showId, {
      holdOfSeat: new Map(),
      ticketOfSeat: new Map(),
      generalAdmissionHeld: [...sections],
      generalAdmissionSold: [...sections],
      customerSeats: new Map(),
    });
  }
  claimHolds(office, claims, found);
  claimTickets(office, claims, found);
  found.push(...ledgerViolations(office));
  for (const [showId, show] of office.shows) {
    found.push(...compare(show, claims.get(showId)!).map((wrong) => `show ${showId}: ${wrong}`));
  }
  return found;
}

function claimHolds(office: BoxOffice, claims: Map<number, Claims>, found: string[]): void {
  const { holds } = office;
  const pending = holds.allPending();
  for (const hold of pending) {
    const { id: holdId, show, seatCount: count, area } = hold;
    if (holds.get(holdId) === undefined) found.push(`hold ${holdId} is where no search looks`);
    const claim = claims.get(hold.showId)!;
    if (!hold.isByOffice) add(claim.customerSeats, show.customerOf(hold.accountId), hold.countedSeats);
    const amount = holdAmount(hold);
    if (amount !== hold.amount) found.push(`hold ${holdId} does not cost ${amount}`);
    const priceCount = hold.extras.prices.length;
    if (priceCount !== 0 && priceCount !== count) found.push(`hold ${holdId} has ${priceCount} prices`);
    if (area !== noSection) {
      for (const [nth, productNumber] of hold.productNumbers.entries()) {
        for (const each of quotasOf(show, productNumber, hold.note.lines.at(nth)?.area ?? area)) {
          claim.generalAdmissionHeld[each]++;
        }
      }
      continue;
    }
    let seats = 0;
    for (let seat = hold.firstSeat; seat !== noSeat; seat = show.seatAfter(seat)) {
      if (claim.holdOfSeat.has(seat)) found.push(`seat ${seat} has two holds`);
      claim.holdOfSeat.set(seat, holdId);
      if (++seats > count) break;
    }
    if (seats !== count) found.push(`hold ${holdId} has ${seats} seats, not ${count}`);
  }
  for (const holdId of holds.extras.keys()) {
    if (!holds.get(holdId)?.isPending) {
      found.push(`ended hold ${holdId} has extras`);
    }
  }
  for (const holdId of office.answers.byHold.keys()) {
    if (!holds.get(holdId)?.isPending) found.push(`ended hold ${holdId} has answers`);
  }
  if (pending.length !== holds.pendingCount) {
    found.push(`${pending.length} holds, counted ${holds.pendingCount}`);
  }
}

function claimTickets(office: BoxOffice, claims: Map<number, Claims>, found: string[]): void {
  const { tickets } = office;
  for (const ticketId of office.answers.byTicket.keys()) {
    if (!tickets.get(ticketId)?.isValid) found.push(`void ticket ${ticketId} has answers`);
  }
  for (const ticket of tickets.all()) {
    if (!ticket.isValid) continue;
    const claim = claims.get(ticket.showId)!;
    const { seat } = ticket;
    const show = office.shows.get(ticket.showId)!;
    const parent =
      ticket.parentId === 0 || show.phase === SalePhase.Cancelled ? ticket : tickets.get(ticket.parentId);
    const isWithParent =
      parent?.isValid &&
      parent.showId === ticket.showId &&
      parent.accountId === ticket.accountId &&
      parent.orderId === ticket.orderId;
    if (!isWithParent) found.push(`add-on ${ticket.id} is without its ticket`);
    const customerId = show.customerOf(ticket.accountId);
    if (ticket.isCounted) add(claim.customerSeats, customerId, 1);
    if (seat === noSeat) {
      for (const each of quotasOf(show, ticket.priceType, ticket.section)) claim.generalAdmissionSold[each]++;
    } else if (claim.ticketOfSeat.has(seat)) found.push(`seat ${seat} has two tickets`);
    else claim.ticketOfSeat.set(seat, ticket.id);
  }
}

function quotasOf(show: Show, productNumber: number, area: number): Set<number> {
  return new Set([area, ...show.productOf(productNumber).quotas]);
}

function compare(show: Show, claims: Claims): string[] {
  const found: string[] = [];
  const { plan } = show;
  const fresh = [...show.capacity];
  let freeCount = 0;
  let apartFreeCount = 0;
  for (let seat = 0; seat < plan.seatCount; seat++) {
    const holdId = claims.holdOfSeat.get(seat);
    const ticketId = claims.ticketOfSeat.get(seat);
    if (holdId !== undefined && ticketId !== undefined) found.push(`seat ${seat} is held and sold`);
    const state =
      ticketId !== undefined
        ? SeatState.Sold
        : holdId !== undefined
          ? SeatState.Held
          : show.restingState[seat];
    if (show.state[seat] !== state) found.push(`seat ${seat} is ${show.state[seat]}, not ${state}`);
    const owner = ticketId ?? holdId ?? 0;
    if (show.owner[seat] !== owner) found.push(`seat ${seat} is of ${show.owner[seat]}, not of ${owner}`);
    if (holdId === undefined && show.seatAfter(seat) !== noSeat) found.push(`seat ${seat} is in a list`);
    if (state !== SeatState.Free) continue;
    freeCount++;
    apartFreeCount += plan.isApart[seat];
    fresh[show.sectionOf(seat)]++;
  }
  if (show.freeCount !== freeCount) found.push(`${freeCount} seats are free, counted ${show.freeCount}`);
  if (show.apartFreeCount !== apartFreeCount) found.push(`${apartFreeCount} places of wheelchairs are free`);
  for (let section = 0; section < show.capacity.length; section++) {
    const capacity = show.capacity[section];
    const held = claims.generalAdmissionHeld[section];
    const sold = claims.generalAdmissionSold[section];
    const free = fresh[section] - held - sold;
    if (held + sold > capacity) found.push(`section ${section + 1} is oversold`);
    if (show.generalAdmissionHeld[section] !== held) {
      found.push(`section ${section + 1} has ${held} places held`);
    }
    if (show.generalAdmissionSold[section] !== sold) {
      found.push(`section ${section + 1} has ${sold} places sold`);
    }
    if (show.sectionFree[section] !== free) found.push(`section ${section + 1} has ${free} free`);
  }
  for (let row = 0; row < plan.rowCount; row++) {
    const { longestRun, nearestFree } = summaryOf(show, row);
    if (show.rowLongestRun[row] !== longestRun) found.push(`row ${row} has a run of ${longestRun}`);
    if (show.rowNearestFree[row] !== nearestFree) found.push(`row ${row} has a free seat at ${nearestFree}`);
  }
  const { customerSeats } = show;
  if (customerSeats.size !== claims.customerSeats.size) found.push("a customer is counted that has no seat");
  for (const [customerId, count] of claims.customerSeats) {
    if (customerSeats.get(customerId) !== count) found.push(`customer ${customerId} has ${count} seats`);
  }
  return found;
}

function summaryOf(show: Show, row: number): { longestRun: number; nearestFree: number } {
  const { rowFirstSeat, besidePrevious, distance } = show.plan;
  const runs = [0];
  let nearestFree = Infinity;
  for (let seat = rowFirstSeat[row]; seat < rowFirstSeat[row + 1]; seat++) {
    const isFree = show.state[seat] === SeatState.Free;
    if (!isFree || besidePrevious[seat] === 0) runs.push(0);
    if (!isFree) continue;
    runs[runs.length - 1]++;
    nearestFree = Math.min(nearestFree, distance[seat]);
  }
  return { longestRun: Math.max(...runs), nearestFree };
}

function add(counts: Map<number, number>, key: number, count: number): void {
  counts.set(key, (counts.get(key) ?? 0) + count);
}
