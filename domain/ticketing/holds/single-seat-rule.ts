import { noSeat, type Show } from "../halls/show.ts";
import { SeatState } from "../ticketing-messages.ts";

/**
 * Checks that the chosen seats leave no single free seat alone.
 *
 * The rule looks at each run of adjacent free seats. If the run has exactly one seat more than the customer
 * takes, one seat remains in any case, and the choice is allowed. In a longer run, the same number of seats
 * at its end would leave none alone.
 *
 * @param seats free seats in ascending order, in `seats[0..count)`; seats of the venue do not count as
 * neighbours
 * @param isApart 1 for wheelchair places, which the rule ignores, also as neighbours
 * @returns the lowest seat that would be left alone without need, or `noSeat`
 */
export function seatLeftAlone(show: Show, seats: Int32Array, count: number, isApart: Uint8Array): number {
  const { state } = show;
  const { besidePrevious, seatCount } = show.plan;
  let i = 0;
  while (i < count) {
    if (!isNeighbour(state, isApart, seats[i])) {
      i++; // A seat of the venue does not count as a free neighbour.
      continue;
    }
    let first = seats[i];
    while (besidePrevious[first] === 1 && isNeighbour(state, isApart, first - 1)) first--;
    let end = seats[i] + 1;
    while (end < seatCount && besidePrevious[end] === 1 && isNeighbour(state, isApart, end)) end++;

    let alone = noSeat;
    let taken = 0;
    let gapStart = first;
    while (i < count && seats[i] < end) {
      if (alone === noSeat && seats[i] - gapStart === 1) alone = gapStart;
      gapStart = seats[i] + 1;
      taken++;
      i++;
    }
    if (alone === noSeat && end - gapStart === 1) alone = gapStart;
    if (alone !== noSeat && end - first - taken !== 1) return alone;
  }
  return noSeat;
}

function isNeighbour(state: Uint8Array, isApart: Uint8Array, seat: number): boolean {
  return state[seat] === SeatState.Free && isApart[seat] === 0;
}
