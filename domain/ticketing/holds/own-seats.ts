import type { HoldTable } from "./hold-table.ts";
import { reassignPriceTypes } from "../prices/price-types.ts";
import { holdAmount } from "../prices/seat-price.ts";
import type { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { SeatState } from "../ticketing-messages.ts";
import { PAYMENTS_FIRST } from "../ticketing-versions.ts";
import type { PaymentBook } from "../payments/payment-book.ts";

export interface Giver {
  readonly slot: number;
  readonly seats: Int32Array;
}

/**
 * Seats that a customer chooses although another hold of the same account has them. They move to the new
 * hold, whose deadline is then no later than that of the old one. Usually `take` finds no such seats. Cold
 * path.
 */
export class OwnSeats {
  /** Holds that gave up seats. */
  readonly givers: Giver[] = [];
  private readonly holds: HoldTable;
  private readonly payments: PaymentBook;
  private readonly old: Int32Array = new Int32Array(seatsPerHoldMax);

  constructor({ holds, payments }: { readonly holds: HoldTable; readonly payments: PaymentBook }) {
    this.holds = holds;
    this.payments = payments;
  }

  /**
   * Frees the chosen seats that the account already holds, until `giveBack` or `settle`. Holds that are being
   * paid keep theirs.
   */
  take(show: Show, accountId: number, seats: Int32Array, count: number, version: number): void {
    this.givers.length = 0;
    for (let i = 0; i < count; i++) {
      if (show.state[seats[i]] !== SeatState.Held) continue;
      const slot = this.holds.find(show.owner[seats[i]]);
      if (this.holds.accountId[slot] !== accountId) continue;
      const isBeingPaid = this.payments.underWayFor(this.holds.id[slot]) !== undefined;
      if (isBeingPaid && version >= PAYMENTS_FIRST) continue;
      const held = this.old.slice(0, show.listSeats(this.holds.firstSeat[slot], this.old));
      this.givers.push({ slot, seats: held });
      this.free(show, slot, held);
      const kept = held.filter((seat) => !seats.subarray(0, count).includes(seat));
      if (kept.length > 0) this.hold(show, slot, kept);
    }
  }

  /** Restores the holds as they were before `take`. */
  giveBack(show: Show): void {
    for (const { slot, seats } of this.givers) {
      const kept = seats.filter((seat) => show.owner[seat] === this.holds.id[slot]);
      if (kept.length > 0) this.free(show, slot, kept);
      this.hold(show, slot, seats);
    }
    this.givers.length = 0;
  }

  /**
   * Updates the prices of the old holds.
   * @returns the earliest of their deadlines, infinite if no seat has moved
   */
  settle(show: Show): number {
    const { holds } = this;
    let deadline = Infinity;
    for (const { slot, seats } of this.givers) {
      deadline = Math.min(deadline, holds.deadline[slot]);
      if (holds.count[slot] > 0) reassignPriceTypes(show, holds, slot, seats);
      holds.amount[slot] = holdAmount(show, holds, slot);
    }
    return deadline;
  }

  private free(show: Show, slot: number, seats: Int32Array): void {
    const { holds } = this;
    show.freeSeats(seats, seats.length);
    if (holds.byOffice[slot] === 0) show.countSeats(holds.accountId[slot], -seats.length);
    holds.count[slot] = 0;
  }

  private hold(show: Show, slot: number, seats: Int32Array): void {
    const { holds } = this;
    show.holdSeats(seats, seats.length, holds.id[slot]);
    if (holds.byOffice[slot] === 0) show.countSeats(holds.accountId[slot], seats.length);
    holds.firstSeat[slot] = seats[0];
    holds.count[slot] = seats.length;
  }
}
