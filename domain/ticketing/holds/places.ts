/** Marks a missing section: the hold has seats, or the request names no section. */
export const noSection = -1;

/** Either seats, or a number of places in a general-admission area. */
export interface Places {
  /** Index of the area, or `noSection`. */
  readonly area: number;
  /** In ascending order; empty in an area. */
  readonly seats: Int32Array;
  readonly count: number;
}

/** The seats, and the area, whose availability a command has changed. */
export type ChangedPlaces = Pick<Places, "area" | "seats">;

const noSeats = new Int32Array(0);

export const noChangedPlaces: ChangedPlaces = seatPlaces(noSeats);

/** @param seats in ascending order */
export function seatPlaces(seats: Int32Array): Places {
  return { area: noSection, seats, count: seats.length };
}

export function areaPlaces(area: number, count: number): Places {
  return { area, seats: noSeats, count };
}
