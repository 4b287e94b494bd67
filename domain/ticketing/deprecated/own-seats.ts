import type { BoxOffice } from "../office/box-office.ts";
import { freeOwnSeats, repriceSources, restoreSources, type SourceHold } from "../holds/own-seats.ts";
import type { Show } from "../halls/show.ts";
import { REPEATED_HOLDS_LIMITED } from "../ticketing-versions.ts";

export type Giver = SourceHold;

/** The released form of `holds/own-seats.ts`, which remembers its last result. */
export class OwnSeats {
  readonly givers: Giver[] = [];

  constructor(private readonly office: Pick<BoxOffice, "holds" | "payments">) {}

  take(show: Show, accountId: number, seats: Int32Array, count: number, version: number): void {
    // The caller used to decide whether its version moves seats at all.
    const sources = freeOwnSeats(
      this.office,
      show,
      accountId,
      seats.subarray(0, count),
      Math.max(version, REPEATED_HOLDS_LIMITED),
    );
    this.givers.splice(0, Infinity, ...sources);
  }

  giveBack(show: Show): void {
    restoreSources(this.office.holds, show, this.givers.splice(0));
  }

  /** @returns the earliest deadline of the old holds, infinite if no seat has moved */
  settle(show: Show): number {
    const { holds } = this.office;
    repriceSources(holds, show, this.givers);
    return Math.min(...this.givers.map(({ slot }) => holds.deadline[slot]));
  }
}
