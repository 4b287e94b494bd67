// Where the keyboard leads on the seat map.
import type { Seat } from "./hall.ts";

const DIRECTIONS: Readonly<Record<string, readonly [x: number, y: number] | undefined>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** A seat beside the direction counts as this much further away, so that the cursor follows a curved row. */
const SIDEWAYS_WEIGHT = 4;

/** Finds the nearest seat in the direction of an arrow key; `from` at the hall's edge, and undefined for another key. */
export function seatTowards(seats: readonly Seat[], from: Seat, key: string): Seat | undefined {
  const direction = DIRECTIONS[key];
  if (direction === undefined) return undefined;
  const [x, y] = direction;
  let [nearest, least] = [from, Infinity];
  for (const seat of seats) {
    const [dx, dy] = [seat.x - from.x, seat.y - from.y];
    const [ahead, sideways] = [dx * x + dy * y, Math.abs(dx * y - dy * x)];
    const distance = ahead + SIDEWAYS_WEIGHT * sideways;
    // A neighbour in a curved row is a little above or below, but not in that direction.
    if (ahead > sideways / SIDEWAYS_WEIGHT && distance < least) [nearest, least] = [seat, distance];
  }
  return nearest;
}

/** Finds the seat that `F12` or `3-12` names, or the first one of the row `F`. Of several, it is the one nearest to `from`. */
export function seatNamed(seats: readonly Seat[], from: Seat, typed: string): Seat | undefined {
  const wanted = typed.toLowerCase();
  const isOfRow = ({ rowName }: Seat): boolean =>
    [wanted, wanted.slice(0, -1)].includes(rowName.toLowerCase());
  const isNamed = ({ rowName, label }: Seat): boolean =>
    [rowName + label, `${rowName}-${label}`].some((name) => name.toLowerCase() === wanted);
  const named = seats.filter(isNamed);
  const distanceOf = ({ x, y }: Seat): number => Math.hypot(x - from.x, y - from.y);
  const found = named.length > 0 ? named : seats.filter(isOfRow);
  return found.toSorted((one, other) => distanceOf(one) - distanceOf(other))[0];
}
