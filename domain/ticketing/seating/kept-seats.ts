import { type Show, noSeat } from "../halls/show.ts";
import { SeatAttributes } from "../ticketing-messages.ts";

/** Marks a party that does not state its number of wheelchairs. */
export const WHEELCHAIRS_UNSPECIFIED = -1;

/**
 * Finds a seat that is reserved for wheelchairs or their companions. These places are reserved as long as
 * enough other seats are free.
 *
 * A party that does not state its number of wheelchairs may have the places if it chooses no others, and no
 * more companion seats than wheelchair places.
 *
 * @param wheelchairs number of wheelchairs in the party, or `WHEELCHAIRS_UNSPECIFIED`
 * @returns the first seat that the party may not have, or `noSeat`
 */
export function keptSeat(show: Show, seats: Int32Array, count: number, wheelchairs: number): number {
  const { isApart, attributes } = show.plan;
  let accessible = 0;
  let apart = 0;
  for (let i = 0; i < count; i++) {
    apart += isApart[seats[i]];
    if ((attributes[seats[i]] & SeatAttributes.Accessible) !== 0) accessible++;
  }
  if (apart === 0 || show.freeCount - show.apartFreeCount < count) return noSeat;
  const areForThem = apart === count && apart <= 2 * accessible;
  const brought = wheelchairs === WHEELCHAIRS_UNSPECIFIED ? (areForThem ? accessible : 0) : wheelchairs;
  if (brought > 0 && accessible <= brought) return noSeat;
  for (let i = 0; i < count; i++) {
    const isAccessible = (attributes[seats[i]] & SeatAttributes.Accessible) !== 0;
    if (isAccessible || (brought === 0 && isApart[seats[i]] === 1)) return seats[i];
  }
  return noSeat;
}

/**
 * Counts the wheelchair places among the seats of a party, which keeps its right to them when it changes
 * seats. @returns the number, or `WHEELCHAIRS_UNSPECIFIED`
 */
export function wheelchairsAmong({ plan }: Show, seats: Iterable<number>): number {
  let wheelchairs = 0;
  for (const seat of seats) if ((plan.attributes[seat] & SeatAttributes.Accessible) !== 0) wheelchairs++;
  return wheelchairs === 0 ? WHEELCHAIRS_UNSPECIFIED : wheelchairs;
}
