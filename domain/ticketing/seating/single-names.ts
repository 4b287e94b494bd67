import { Rejection } from "../../contract/rejection.ts";
import type { Chart } from "../halls/chart.ts";
import { RejectionCode } from "../ticketing-messages.ts";

/** Marks a name that several seats have. */
const unclear = -1;
const indexes = new WeakMap<Chart, ReadonlyMap<string, number>>();

/** Reads names by the rules before `SEAT_RANGES`. */
export function readSingleNames(chart: Chart, names: string): number[] | Rejection {
  const seats: number[] = [];
  const index = indexes.get(chart) ?? indexOf(chart);
  const given = names.split(/[,;\n]/).filter((name) => plainSeatName(name) !== "");
  for (const [at, name] of given.entries()) {
    const seat = index.get(wordsOf(name)) ?? index.get(plainSeatName(name));
    if (seat === undefined) return new Rejection(RejectionCode.UnknownSeatName, at + 1);
    if (seat === unclear) return new Rejection(RejectionCode.SeatNameUnclear, at + 1);
    seats.push(seat);
  }
  return seats;
}

function indexOf(chart: Chart): ReadonlyMap<string, number> {
  const index = new Map<string, number>();
  for (let seat = 0; seat < chart.seats.length; seat++) {
    const { row, label } = chart.seats.at(seat)!;
    const { name, section } = chart.rows[row];
    const inSection = `${name} ${label}`;
    const inHall = `${chart.sections[section].name} ${inSection}`;
    const spellings = new Set([inSection, inHall].flatMap((one) => [wordsOf(one), plainSeatName(one)]));
    for (const one of spellings) index.set(one, index.has(one) ? unclear : seat);
  }
  indexes.set(chart, index);
  return index;
}

/** Normalises a name like `plainSeatName`, but distinguishes row 11, seat 2 from row 1, seat 12. */
function wordsOf(name: string): string {
  return plainSeatName(name.trim().replaceAll(/(?<=\d)[\s-]+(?=\d)/g, "/"));
}

/** Normalises a name: A-13, a 13 and A13 are the same seat. */
function plainSeatName(name: string): string {
  return name.toUpperCase().replaceAll(/[\s-]/g, "");
}
