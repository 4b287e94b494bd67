import type { HoldTable } from "./hold-table.ts";
import { reassignPriceTypes } from "../prices/price-types.ts";
import { holdAmount } from "../prices/seat-price.ts";
import type { Show } from "../halls/show.ts";
import { SeatState } from "../ticketing-messages.ts";
import { reserved } from "./hold-deadlines.ts";
import { KEPT_RESERVATIONS, REPEATED_HOLDS_LIMITED, PAYMENTS_FIRST } from "../ticketing-versions.ts";
import type { PaymentBook } from "../payments/payment-book.ts";

/** An earlier hold of the same account, from which a new hold takes seats. */
export interface SourceHold {
  readonly slot: number;
  /** All its seats before that. */
  readonly seats: Int32Array;
}

/**
 * Frees the chosen seats that the account already holds, so that they can move to a new hold. Holds that are being paid
 * keep theirs. The caller ends with `restoreSources` or `repriceSources`.
 */
export function freeOwnSeats(
  { holds, payments }: { readonly holds: HoldTable; readonly payments: PaymentBook },
  show: Show,
  accountId: number,
  seats: Int32Array,
  version: number,
): SourceHold[] {
  const sources: SourceHold[] = [];
  if (version < REPEATED_HOLDS_LIMITED) return sources;
  for (const seat of seats) {
    if (show.state[seat] !== SeatState.Held) continue;
    const slot = holds.find(show.owner[seat]);
    if (holds.accountId[slot] !== accountId) continue;
    const isBeingPaid = payments.underWayFor(holds.id[slot]) !== undefined;
    if (isBeingPaid && version >= PAYMENTS_FIRST) continue;
    const isForGuest = accountId === show.terms.payeeAccountId && holds.extended[slot] === reserved;
    if (isForGuest && version >= KEPT_RESERVATIONS) continue;
    const held = holds.placesOf(slot).seats;
    sources.push({ slot, seats: held });
    free(holds, show, slot, held);
    const kept = held.filter((each) => !seats.includes(each));
    if (kept.length > 0) hold(holds, show, slot, kept);
  }
  return sources;
}

/** Undoes `freeOwnSeats`. */
export function restoreSources(holds: HoldTable, show: Show, sources: readonly SourceHold[]): void {
  for (const { slot, seats } of sources) {
    const kept = seats.filter((seat) => show.owner[seat] === holds.id[slot]);
    if (kept.length > 0) free(holds, show, slot, kept);
    hold(holds, show, slot, seats);
  }
}

export function repriceSources(holds: HoldTable, show: Show, sources: readonly SourceHold[]): void {
  for (const { slot, seats } of sources) {
    if (holds.count[slot] > 0) reassignPriceTypes(show, holds, slot, seats);
    holds.amount[slot] = holdAmount(show, holds, slot);
  }
}

function free(holds: HoldTable, show: Show, slot: number, seats: Int32Array): void {
  show.freeSeats(seats, seats.length);
  if (holds.byOffice[slot] === 0) show.countSeats(holds.accountId[slot], -seats.length);
  holds.count[slot] = 0;
}

function hold(holds: HoldTable, show: Show, slot: number, seats: Int32Array): void {
  show.holdSeats(seats, seats.length, holds.id[slot]);
  if (holds.byOffice[slot] === 0) show.countSeats(holds.accountId[slot], seats.length);
  holds.firstSeat[slot] = seats[0];
  holds.count[slot] = seats.length;
}
