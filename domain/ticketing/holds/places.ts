import type { Line, ProductChoice } from "../products/product.ts";

/** Marks a missing section: the hold has seats, or the request names no section. */
export const noSection = -1;

/** Seats, a number of places in a general-admission area, or the lines of products. */
export interface Places {
  /** Index of the area, or `noSection`. For products, that of the first line. */
  readonly area: number;
  /** In ascending order; empty in an area. */
  readonly seats: Int32Array;
  readonly count: number;
  /** Empty for places in the hall. */
  readonly lines: readonly Line[];
}

/** The seats, and the areas, whose availability a command has changed. */
export interface ChangedPlaces extends Pick<Places, "area" | "seats"> {
  /** If there are any, all their areas stand in place of `area`. */
  readonly lines: readonly ProductChoice[];
}

const noSeats = new Int32Array(0);
const noLines: readonly Line[] = [];

export const noChangedPlaces: ChangedPlaces = seatPlaces(noSeats);

/** @param seats in ascending order */
export function seatPlaces(seats: Int32Array): Places {
  return { area: noSection, seats, count: seats.length, lines: noLines };
}

export function areaPlaces(area: number, count: number): Places {
  return { area, seats: noSeats, count, lines: noLines };
}

export function linePlaces(lines: readonly Line[]): Places {
  return { area: lines[0].area, seats: noSeats, count: lines.length, lines };
}

/** Counts the places that count against a customer's limit, which add-ons do not. */
export function countedOf({ count, lines }: Pick<Places, "count" | "lines">): number {
  return lines.length === 0 ? count : lines.filter(({ parentLineNumber }) => parentLineNumber === 0).length;
}
