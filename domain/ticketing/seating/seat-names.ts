import { Rejection } from "../../contract/rejection.ts";
import type { Chart } from "../halls/chart.ts";
import { readSingleNames } from "./single-names.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { SEAT_RANGES } from "../ticketing-versions.ts";
import { SeatReader } from "./seat-reader.ts";

/** Readers of sealed charts, which never change. */
const readers = new WeakMap<Chart, SeatReader>();

/** Finds the indexes of the seats that a request names, in the order of the names. */
export function parseSeatNames(
  chart: Chart,
  names: string | undefined,
  version: number,
): readonly number[] | Rejection {
  if (names === undefined || names === "") return [];
  if (version < SEAT_RANGES) return readSingleNames(chart, names);
  const reader = readers.getOrInsertComputed(chart, () => new SeatReader(chart));
  const found = reader.read(names, seatsPerHoldMax + 1);
  if (!("reason" in found)) return found;
  const isUnclear = found.reason === "unclear";
  return new Rejection(isUnclear ? RejectionCode.SeatNameUnclear : RejectionCode.UnknownSeatName, found.nth);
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
