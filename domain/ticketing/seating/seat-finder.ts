import { BestAvailable, type SeatRequest } from "../holds/best-available.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { SeatAttributes, SeatState, Together } from "../ticketing-messages.ts";
import { findAccessible } from "./accessible-seats.ts";
import { DividedParty } from "./divided-party.ts";
import { suits } from "./suits.ts";

/**
 * Chooses seats for a party. It prefers seats side by side and divides the party only if necessary.
 * Wheelchair users get wheelchair places with companions beside them. These places stay reserved for them
 * while others are free.
 */
export class SeatFinder {
  /** The seats found, ascending, in `seats[0..count)`. */
  readonly seats: Int32Array = new Int32Array(seatsPerHoldMax);
  private readonly sideBySide = new BestAvailable();
  private readonly divided = new DividedParty();

  /** @returns the best seats, in ascending order; undefined if the party cannot be seated */
  choose(show: Show, request: SeatRequest, wheelchairs: number): Int32Array | undefined {
    return this.find(show, request, wheelchairs) ? this.seats.slice(0, request.count) : undefined;
  }

  /** Searches for the seats. @returns true if `seats` has `request.count` of them */
  find(show: Show, request: SeatRequest, wheelchairs: number): boolean {
    if (wheelchairs > 0) return this.findWithWheelchairs(show, request, wheelchairs);
    const { plan, freeCount, apartFreeCount } = show;
    const areOthersFree = freeCount - apartFreeCount >= request.count;
    return this.findOrdinary(show, request, areOthersFree ? plan.isApart : plan.isNoneApart, 0);
  }

  /** Counts the free seats that fit the request, wherever they are. */
  countFree(show: Show, request: SeatRequest): number {
    const { plan } = show;
    return this.count(show, request, (seat) => suits(plan, seat, request));
  }

  countAccessible(show: Show, request: SeatRequest): number {
    const { attributes } = show.plan;
    return this.count(show, request, (seat) => (attributes[seat] & SeatAttributes.Accessible) !== 0);
  }

  private count(show: Show, { section }: SeatRequest, isCounted: (seat: number) => boolean): number {
    let count = 0;
    for (let seat = 0; seat < show.plan.seatCount; seat++) {
      if (show.state[seat] !== SeatState.Free || !isCounted(seat)) continue;
      if (section < 0 || show.sectionOf(seat) === section) count++;
    }
    return count;
  }

  /** @param at index in `seats` for the first seat found */
  private findOrdinary(show: Show, request: SeatRequest, isApart: Uint8Array, at: number): boolean {
    const { sideBySide, divided } = this;
    if (sideBySide.findNearby(show, request, isApart)) this.take(sideBySide.seats, request.count, at);
    else if (request.together === Together.Row || request.count < 2) return false;
    else if (divided.find(show, request, isApart)) this.take(divided.seats, request.count, at);
    else return false;
    return true;
  }

  /**
   * Finds seats for the whole party side by side. If there are none, the wheelchair users sit with as many
   * companions as possible, and the others elsewhere.
   */
  private findWithWheelchairs(show: Show, request: SeatRequest, wheelchairs: number): boolean {
    const { count } = request;
    const { isApart } = show.plan;
    for (let length = count; length >= wheelchairs; length--) {
      const first = findAccessible(show, request, wheelchairs, length);
      if (first === noSeat) continue;
      for (let at = 0; at < length; at++) this.seats[at] = first + at;
      if (length === count) return true;
      if (request.together === Together.Row) return false;
      // The rest of the party gets seats that no wheelchair needs, so the two parts never overlap.
      if (this.seats.subarray(0, length).some((seat) => isApart[seat] === 0)) continue;
      const others = { ...request, count: count - length, section: show.sectionOf(first) };
      if (this.findOrdinary(show, others, isApart, length)) {
        this.seats.subarray(0, count).sort();
        return true;
      }
    }
    return false;
  }

  private take(seats: Int32Array, count: number, at: number): void {
    for (let i = 0; i < count; i++) this.seats[at + i] = seats[i];
  }
}
