import type { SeatRequest } from "../holds/best-available.ts";
import type { ChartSeats } from "../halls/chart-seats.ts";
import type { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { SeatState } from "../ticketing-messages.ts";
import { suits } from "./suits.ts";

/** Run of adjacent free seats that fit the party. */
interface Run {
  readonly row: number;
  readonly first: number;
  readonly length: number;
}

/** Quality of a division. Earlier fields count more than later ones. */
interface Division {
  /** Number of guests without a companion beside them. */
  readonly alone: number;
  readonly pieces: number;
}

interface Found extends Division {
  /** Number of rows from the first to the last one. */
  readonly rows: number;
  /** Sum of squared distances to the focal point. */
  readonly distance: number;
  readonly seats: readonly number[];
}

/**
 * Finds seats for a party that fits into no row. It divides the party within one section, with as few single
 * guests, pieces and rows as possible, near the focal point. Pieces in the same row are on both sides of an
 * aisle.
 */
export class DividedParty {
  /** The seats found, ascending, in `seats[0..count)`. */
  readonly seats: Int32Array = new Int32Array(seatsPerHoldMax);
  /** Number of runs of each length in the current rows. */
  private readonly lengths: Int32Array = new Int32Array(seatsPerHoldMax + 1);

  /** Searches for the seats. @param isApart 1 for seats that the search skips */
  find(show: Show, request: SeatRequest, isApart: Uint8Array): boolean {
    let best: Found | undefined;
    for (let section = 0; section < show.plan.sectionCount; section++) {
      if (request.section >= 0 && request.section !== section) continue;
      if (show.sectionFree[section] < request.count || show.plan.sectionCapacity[section] > 0) continue;
      const found = this.findInSection(show, request, section, isApart, best);
      if (found !== undefined && (best === undefined || compare(found, best) < 0)) best = found;
    }
    if (best === undefined) return false;
    this.seats.set(best.seats);
    return true;
  }

  private findInSection(
    show: Show,
    request: SeatRequest,
    section: number,
    isApart: Uint8Array,
    best: Found | undefined,
  ): Found | undefined {
    const runs = runsOf(show, request, section, isApart);
    this.lengths.fill(0);
    for (const { length } of runs) this.lengths[length]++;
    const division = this.divide(request.count);
    if (division === undefined) return undefined;
    if (best !== undefined && compareDivisions(division, best) > 0) return undefined;
    const isAsGood = best !== undefined && compareDivisions(division, best) === 0;
    let found = isAsGood ? best : undefined;
    for (const within of this.fewestRows(runs, request.count, division)) {
      if (found !== undefined && isFarther(show, within, request.count, found)) continue;
      const seated = seat(show, within, request.count, division);
      if (found === undefined || compare(seated, found) < 0) found = seated;
    }
    return found;
  }

  /** Finds the best division into the runs that `lengths` counts, with at most `aloneMax` single guests. */
  private divide(count: number, aloneMax: number = count): Division | undefined {
    const { lengths } = this;
    let runs = 0;
    let seats = 0;
    for (let length = 1; length <= count; length++) {
      runs += lengths[length];
      if (length > 1) seats += lengths[length] * length;
    }
    // Guests without a place in a run of two or more seats are always alone.
    for (let alone = Math.max(0, count - seats); alone <= aloneMax; alone++) {
      let left = count - alone;
      let pieces = 0;
      for (let length = count; length >= 2 && left > 0; length--) {
        const taken = Math.min(lengths[length], Math.ceil(left / length));
        pieces += taken;
        left -= taken * length;
      }
      const isEnough = left <= 0 && 2 * pieces <= count - alone;
      if (isEnough && runs - pieces >= alone) return { alone, pieces: pieces + alone };
    }
    return undefined;
  }

  /** Lists the runs of the shortest sequences of rows that allow the division. */
  private fewestRows(runs: readonly Run[], count: number, division: Division): (readonly Run[])[] {
    const { lengths } = this;
    const stretches: Run[][] = [];
    let fewest = Infinity;
    let from = 0;
    lengths.fill(0);
    for (let to = 0; to < runs.length; to++) {
      lengths[runs[to].length]++;
      while (this.allows(count, division)) {
        const rows = runs[to].row - runs[from].row + 1;
        if (rows < fewest) stretches.length = 0;
        fewest = Math.min(fewest, rows);
        if (rows === fewest) stretches.push(runs.slice(from, to + 1));
        lengths[runs[from++].length]--;
      }
    }
    return stretches;
  }

  private allows(count: number, division: Division): boolean {
    const found = this.divide(count, division.alone);
    return found !== undefined && compareDivisions(found, division) <= 0;
  }
}

function runsOf(show: Show, request: SeatRequest, section: number, isApart: Uint8Array): Run[] {
  const { state, rowLongestRun, plan } = show;
  const runs: Run[] = [];
  for (let row = plan.sectionFirstRow[section]; row < plan.sectionFirstRow[section + 1]; row++) {
    if (rowLongestRun[row] === 0) continue;
    let length = 0;
    const end = plan.rowFirstSeat[row + 1];
    for (let at = plan.rowFirstSeat[row]; at <= end; at++) {
      const isFree =
        at < end && state[at] === SeatState.Free && isApart[at] === 0 && suits(plan, at, request);
      const goesOn = isFree && length > 0 && plan.besidePrevious[at] === 1;
      if (!goesOn && length > 0) runs.push({ row, first: at - length, length });
      length = goesOn ? length + 1 : isFree ? 1 : 0;
    }
  }
  return runs;
}

/**
 * Compares by the nearest seat of each row, before the search chooses seats, because a stadium has thousands
 * of rows.
 */
function isFarther(show: Show, runs: readonly Run[], count: number, found: Found): boolean {
  const first = runs[0].row;
  const last = runs[runs.length - 1].row;
  const rows = last - first + 1;
  if (rows !== found.rows) return rows > found.rows;
  let nearest = Infinity;
  for (let row = first; row <= last; row++) nearest = Math.min(nearest, show.plan.rowNearest[row]);
  return nearest * count >= found.distance;
}

/**
 * Assigns the largest pieces to the largest runs. The first piece is near the focal point and the others are
 * near the first. The first piece then moves near the second, so that both are beside the aisle between them.
 */
function seat(show: Show, runs: readonly Run[], count: number, { alone, pieces }: Division): Found {
  const { distance, rowNearest, chart } = show.plan;
  const largestFirst = runs.toSorted((a, b) => b.length - a.length || rowNearest[a.row] - rowNearest[b.row]);
  const places: { run: Run; first: number; length: number }[] = [];
  let near = { x: chart.focalX, y: chart.focalY };
  let left = count;
  for (let piece = 0; piece < pieces; piece++) {
    const run = largestFirst[piece];
    // Each later piece needs at least two seats, and each single guest one.
    const after = pieces - piece - 1;
    const kept = 2 * Math.max(0, after - alone) + Math.min(alone, after);
    const length = Math.min(run.length, left - kept);
    const first = placeIn(run, length, near, chart.seats);
    places.push({ run, first, length });
    left -= length;
    if (piece === 0) near = chart.seats.at(first + (length >> 1))!;
  }
  const [begun, second] = places;
  near = chart.seats.at(second.first + (second.length >> 1))!;
  begun.first = placeIn(begun.run, begun.length, near, chart.seats);
  const seats = places.flatMap(({ first, length }) => Array.from({ length }, (_, at) => first + at));
  seats.sort((a, b) => a - b);
  const rows = runs.map(({ row }) => row);
  return {
    alone,
    pieces,
    rows: Math.max(...rows) - Math.min(...rows) + 1,
    distance: seats.reduce((sum, at) => sum + distance[at], 0),
    seats,
  };
}

/**
 * Finds the first seat of a piece in its run. It leaves no single seat alone if possible, and is near the
 * given point.
 */
function placeIn(run: Run, length: number, near: { x: number; y: number }, seats: ChartSeats): number {
  let best = run.first;
  let bestSum = Infinity;
  for (const mayLeaveSingle of [false, true]) {
    for (let before = 0; before + length <= run.length; before++) {
      const leavesSingle = before === 1 || run.length - length - before === 1;
      if (leavesSingle && !mayLeaveSingle) continue;
      const sum = distanceTo(near, seats, run.first + before, length);
      if (sum >= bestSum) continue;
      best = run.first + before;
      bestSum = sum;
    }
    if (bestSum < Infinity) break;
  }
  return best;
}

function distanceTo(
  { x, y }: { x: number; y: number },
  seats: ChartSeats,
  first: number,
  length: number,
): number {
  let sum = 0;
  for (let at = first; at < first + length; at++) {
    const across = seats.x[at] - x;
    const away = seats.y[at] - y;
    sum += across * across + away * away;
  }
  return sum;
}

function compareDivisions(a: Division, b: Division): number {
  return a.alone - b.alone || a.pieces - b.pieces;
}

function compare(a: Found, b: Found): number {
  return compareDivisions(a, b) || a.rows - b.rows || a.distance - b.distance;
}
