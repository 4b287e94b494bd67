import { key, number, type StateOf } from "../../contract/services/state/stored-entity.ts";

/** Time for which a customer has kept a seat without buying it. */
export const unpaidFields = {
  seat: key,
  customerId: number,
  /** Total duration of successive holds. */
  heldUs: number,
  letGoAt: number,
};
export type UnpaidSeat = Readonly<StateOf<typeof unpaidFields>>;

/** Number of hold durations for which a customer may keep a seat. */
const holdsMax = 3;
/** Fraction of a hold duration that does not count: a customer may look at a seat for a tenth of it. */
const looks = 10;

/**
 * Seats that customers held and did not buy. A customer that repeatedly holds the same seats keeps them from
 * others. After three hold durations, the customer must leave them free for one hold duration.
 */
export class UnpaidSeats {
  readonly bySeat: Map<number, UnpaidSeat> = new Map();

  /** Notes that an unpaid seat is free again. @param holdUs duration of the show's holds */
  note(seat: number, customerId: number, placedAt: number, now: number, holdUs: number): void {
    if (now - placedAt < holdUs / looks) return;
    const before = this.bySeat.get(seat);
    const goesOn = before?.customerId === customerId && before.letGoAt + holdUs >= placedAt;
    const heldUs = now - placedAt + (goesOn ? before.heldUs : 0);
    this.bySeat.set(seat, { seat, customerId, heldUs, letGoAt: now });
  }

  /** Returns the time from which the customer may hold the seats; 0 if it may do so now. */
  barredUntil(seats: Int32Array, count: number, customerId: number, now: number, holdUs: number): number {
    if (this.bySeat.size === 0) return 0;
    let until = 0;
    for (let i = 0; i < count; i++) {
      const before = this.bySeat.get(seats[i]);
      if (before?.customerId !== customerId || before.heldUs < holdsMax * holdUs) continue;
      until = Math.max(until, before.letGoAt + holdUs);
    }
    return until > now ? until : 0;
  }

  forget(seat: number): void {
    if (this.bySeat.size > 0) this.bySeat.delete(seat);
  }

  restore(unpaid: UnpaidSeat): void {
    this.bySeat.set(unpaid.seat, unpaid);
  }
}
