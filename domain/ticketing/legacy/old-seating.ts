import type { Show } from "../halls/show.ts";
import { BestAvailable, type SeatRequest } from "../holds/best-available.ts";

/** The `SeatFinder` of version 1: it finds a block in one row, and to it every free seat suits every party. */
export class OneRowFinder extends BestAvailable {
  choose(show: Show, request: SeatRequest): Int32Array | undefined {
    return this.find(show, request) ? this.seats.slice(0, request.count) : undefined;
  }

  countFree(show: Show, { section }: SeatRequest): number {
    return section < 0 ? show.freeCount : show.sectionFree[section];
  }

  countAccessible(): number {
    return Infinity;
  }
}
