import type { Chart } from "./chart.ts";
import { SeatAttributes, SeatState } from "../ticketing-messages.ts";

const APART: number = SeatAttributes.Accessible | SeatAttributes.Companion;

/** Summaries of a show without held or sold seats. */
export interface OpenHouse {
  readonly rowLongestRun: Int32Array;
  readonly rowNearestFree: Float64Array;
  readonly sectionFree: Int32Array;
  readonly freeCount: number;
  readonly apartFreeCount: number;
}

/**
 * Sealed chart as integer arrays for the search of seats. All shows of the chart share it. Rows, seats and
 * sections are indexes from 0. The seats of row r begin at `rowFirstSeat[r]` and end before `rowFirstSeat[r +
 * 1]`. The rows of sections are stored in the same way.
 */
export class SeatingPlan {
  readonly seatCount: number;
  readonly rowCount: number;
  readonly sectionCount: number;
  readonly sectionFirstRow: Int32Array;
  /** Places of each general-admission area; 0 for sections with seats. */
  readonly sectionCapacity: Int32Array;
  readonly rowFirstSeat: Int32Array;
  readonly rowSection: Int32Array;
  readonly seatRow: Int32Array;
  /** 1 if the seat is directly beside the previous one. */
  readonly besidePrevious: Uint8Array;
  readonly category: Uint8Array;
  readonly attributes: Uint8Array;
  /**
   * 1 for wheelchair places and companion seats. For guests without a wheelchair they do not count as
   * neighbours.
   */
  readonly isApart: Uint8Array;
  /** Zeros for all seats, for searches that treat all seats alike. */
  readonly isNoneApart: Uint8Array;
  /** Rows with wheelchair places. */
  readonly accessibleRows: Int32Array;
  /** State of each seat without a hold: free, kept by the venue, or blocked. */
  readonly restingState: Uint8Array;
  /** Squared distance of each seat to the focal point. It is an integer, so that sums are exact. */
  readonly distance: Float64Array;
  /** Smallest distance of a seat in each row. */
  readonly rowNearest: Float64Array;
  /** Indexes of all rows, the nearest first. */
  readonly rowsByDistance: Int32Array;
  /** Rows of each section, the nearest first, in the index range of the section. */
  readonly sectionRowsByDistance: Int32Array;
  /** Owners and next seats for shows without held or sold seats, which share these arrays. */
  readonly noOwners: Float64Array;
  readonly noNextSeats: Int32Array;
  /** Summaries that the first show of the chart has calculated, for the other shows. */
  openHouse: OpenHouse | undefined = undefined;

  constructor(readonly chart: Chart) {
    const { seats, rows, sections, focalX, focalY } = chart;
    const seatCount = seats.length;
    const rowCount = rows.length;
    this.seatCount = seatCount;
    this.rowCount = rowCount;
    this.sectionCount = sections.length;
    this.sectionCapacity = Int32Array.from(sections, (section) => section.capacity);
    this.rowSection = Int32Array.from(rows, (row) => row.section);
    // A sealed chart never changes, so the plan can share its columns.
    this.seatRow = seats.row.subarray(0, seatCount);
    this.category = seats.category.subarray(0, seatCount);
    this.attributes = seats.attributes.subarray(0, seatCount);
    this.restingState = new Uint8Array(seatCount).fill(SeatState.Free);
    this.isApart = new Uint8Array(seatCount);
    this.isNoneApart = new Uint8Array(seatCount);
    this.besidePrevious = seats.besidePrevious.slice(0, seatCount);
    this.noOwners = new Float64Array(seatCount);
    this.noNextSeats = new Int32Array(seatCount);
    const distances = new Float64Array(seatCount);
    const nearest = new Float64Array(rowCount).fill(Infinity);
    const { row: seatRow, x, y, attributes } = seats;
    this.distance = distances;
    this.rowNearest = nearest;
    const accessibleRows = new Set<number>();
    // One short pass over the seats, because other commands wait while a chart is sealed.
    for (let seat = 0; seat < seatCount; seat++) {
      const across = x[seat] - focalX;
      const away = y[seat] - focalY;
      const distance = across * across + away * away;
      distances[seat] = distance;
      if (distance < nearest[seatRow[seat]]) nearest[seatRow[seat]] = distance;
      if (attributes[seat] === 0) continue;
      this.restingState[seat] = restingState(attributes[seat]);
      this.isApart[seat] = (attributes[seat] & APART) === 0 ? 0 : 1;
      if ((attributes[seat] & SeatAttributes.Accessible) !== 0) accessibleRows.add(seatRow[seat]);
    }
    this.accessibleRows = Int32Array.from(accessibleRows);
    this.sectionFirstRow = firsts(this.rowSection, this.sectionCount);
    this.rowFirstSeat = firsts(this.seatRow, rowCount);
    // The first seat of a row has no left neighbour, whatever the chart says.
    for (let row = 0; row < rowCount; row++) this.besidePrevious[this.rowFirstSeat[row]] = 0;
    const nearestFirst = (a: number, b: number): number => this.rowNearest[a] - this.rowNearest[b] || a - b;
    this.rowsByDistance = Int32Array.from(rows.keys()).sort(nearestFirst);
    this.sectionRowsByDistance = Int32Array.from(rows.keys());
    for (let section = 0; section < this.sectionCount; section++) {
      this.sectionRowsByDistance
        .subarray(this.sectionFirstRow[section], this.sectionFirstRow[section + 1])
        .sort(nearestFirst);
    }
  }
}

function restingState(attributes: number): number {
  if ((attributes & SeatAttributes.Blocked) !== 0) return SeatState.Blocked;
  if ((attributes & SeatAttributes.House) !== 0) return SeatState.House;
  return SeatState.Free;
}

/**
 * Finds the index of the first member of each group, for ascending `groups`. An additional entry marks the
 * end of the last group.
 */
function firsts(groups: Int32Array, groupCount: number): Int32Array {
  const first = new Int32Array(groupCount + 1);
  // The loop uses an index, because an iterator over 200,000 seats is slow until the loop is compiled.
  for (let member = 0; member < groups.length; member++) first[groups[member] + 1]++;
  for (let group = 0; group < groupCount; group++) first[group + 1] += first[group];
  return first;
}
