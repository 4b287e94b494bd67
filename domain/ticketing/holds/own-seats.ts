import type { HoldTable } from "./hold-table.ts";
import { reassignPriceTypes } from "../prices/price-types.ts";
import { holdAmount } from "../prices/seat-price.ts";
import type { Show } from "../halls/show.ts";
import { SeatState } from "../ticketing-messages.ts";
import type { PaymentBook } from "../payments/payment-book.ts";
import type { Hold } from "./hold.ts";

/** An earlier hold of the same account, from which a new hold takes seats. */
export interface SourceHold {
  readonly hold: Hold;
  /** All its seats before that. */
  readonly seats: Int32Array;
}

/** True if a new hold of the same account may take seats from this one: it is not being paid, or reserved for a guest. */
export function givesUpSeats(hold: Hold, payments: PaymentBook): boolean {
  const isForGuest = hold.isReserved && hold.accountId === hold.show.terms.payeeAccountId;
  return !isForGuest && payments.underWayFor(hold.id) === undefined;
}

/**
 * Frees the chosen seats that are in source holds, so that they can move to a new hold. The caller ends with
 * `restoreSources` or `repriceSources`.
 */
export function freeOwnSeats(
  holds: HoldTable,
  show: Show,
  seats: Int32Array,
  isSource: (hold: Hold) => boolean,
): SourceHold[] {
  const sources: SourceHold[] = [];
  for (const seat of seats) {
    if (show.state[seat] !== SeatState.Held) continue;
    const hold = holds.known(show.owner[seat]);
    if (!isSource(hold)) continue;
    const held = hold.places.seats;
    sources.push({ hold, seats: held });
    free(hold, held);
    const kept = held.filter((each) => !seats.includes(each));
    if (kept.length > 0) take(hold, kept);
  }
  return sources;
}

/** Undoes `freeOwnSeats`. */
export function restoreSources(sources: readonly SourceHold[]): void {
  for (const { hold, seats } of sources) {
    const kept = seats.filter((seat) => hold.show.owner[seat] === hold.id);
    if (kept.length > 0) free(hold, kept);
    take(hold, seats);
  }
}

export function repriceSources(sources: readonly SourceHold[]): void {
  for (const { hold, seats } of sources) {
    if (hold.seatCount > 0) reassignPriceTypes(hold, seats);
    hold.amount = holdAmount(hold);
  }
}

function free(hold: Hold, seats: Int32Array): void {
  const { show } = hold;
  show.freeSeats(seats, seats.length);
  if (!hold.isByOffice) show.countSeats(hold.accountId, -seats.length);
  hold.seatCount = 0;
}

function take(hold: Hold, seats: Int32Array): void {
  const { show } = hold;
  show.holdSeats(seats, seats.length, hold.id);
  if (!hold.isByOffice) show.countSeats(hold.accountId, seats.length);
  hold.firstSeat = seats[0];
  hold.seatCount = seats.length;
}
