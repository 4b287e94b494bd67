import type { BoxOffice } from "../office/box-office.ts";
import { freeOwnSeats, repriceSources, restoreSources, type SourceHold } from "../holds/own-seats.ts";
import type { Show } from "../halls/show.ts";
import { REPEATED_HOLDS_LIMITED } from "../ticketing-versions.ts";
import { Hold } from "../holds/hold.ts";
import { givesUpSeatsIn } from "../legacy/versioned-holds.ts";

export interface Giver {
  readonly slot: number;
  readonly seats: Int32Array;
}

export const giverOf = ({ hold, seats }: SourceHold): Giver => ({ slot: hold.slot, seats });

/** The released form of `holds/own-seats.ts`, which remembers its last result. */
export class OwnSeats {
  readonly givers: Giver[] = [];

  constructor(private readonly office: Pick<BoxOffice, "holds" | "payments">) {}

  take(show: Show, accountId: number, seats: Int32Array, count: number, version: number): void {
    // The caller used to decide whether its version moves seats at all.
    const since = Math.max(version, REPEATED_HOLDS_LIMITED);
    const { holds, payments } = this.office;
    const isSource = (hold: Hold): boolean =>
      hold.accountId === accountId && givesUpSeatsIn(since, hold, payments);
    const sources = freeOwnSeats(holds, show, seats.subarray(0, count), isSource);
    this.givers.splice(0, Infinity, ...sources.map(giverOf));
  }

  giveBack(_show: Show): void {
    restoreSources(this.sources());
    this.givers.length = 0;
  }

  /** @returns the earliest deadline of the old holds, infinite if no seat has moved */
  settle(_show: Show): number {
    const sources = this.sources();
    repriceSources(sources);
    return Math.min(...sources.map(({ hold }) => hold.deadline));
  }

  private sources(): SourceHold[] {
    return this.givers.map(({ slot, seats }) => ({ hold: new Hold(this.office.holds, slot), seats }));
  }
}
