import type { Chart } from "../halls/chart.ts";
import { readSingleNames } from "../legacy/old-seating.ts";
import type { OfficeChange } from "../office/office-change.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { SEAT_RANGES } from "../ticketing-versions.ts";
import { SeatReader } from "./seat-reader.ts";

/** Readers of sealed charts, which never change. */
const readers = new WeakMap<Chart, SeatReader>();

/**
 * Reads the seats that a command names, with `SeatReader`.
 *
 * @param seats receives their indexes
 * @returns 0, or a `RejectionCode` with its value in `change`
 */
export function readSeatNames(
  chart: Chart,
  names: string | undefined,
  seats: number[],
  change: OfficeChange,
  version: number,
): number {
  if (names === undefined || names === "") return 0;
  if (version < SEAT_RANGES) return readSingleNames(chart, names, seats, change);
  const reader = readers.get(chart) ?? new SeatReader(chart);
  readers.set(chart, reader);
  const found = reader.read(names, seatsPerHoldMax + 1);
  if ("reason" in found) {
    const isUnclear = found.reason === "unclear";
    return change.refuse(
      isUnclear ? RejectionCode.SeatNameUnclear : RejectionCode.UnknownSeatName,
      found.nth,
    );
  }
  seats.push(...found);
  return 0;
}

/** Row and seat name, as tickets print them. */
export interface SeatName {
  rowName: string;
  label: string;
}

/** Writes the name of a seat into an entry of a reply. Hot path. */
export function nameSeat({ seats, rows }: Chart, seat: number, entry: Partial<SeatName>): void {
  entry.rowName = rows[seats.row[seat]].name;
  entry.label = seats.label[seat];
}

export function seatNameOf({ seats, rows }: Chart, seat: number): SeatName {
  return { rowName: rows[seats.row[seat]].name, label: seats.label[seat] };
}
