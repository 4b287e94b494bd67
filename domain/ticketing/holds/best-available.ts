import { suits } from "../seating/suits.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { SeatState, Together } from "../ticketing-messages.ts";

/** Seats that a customer asks for. */
export interface SeatRequest {
  count: number;
  /** Index of the section, or -1 for any. */
  section: number;
  /** Price category, or 0 for any. */
  category: number;
  /** Bit set of `SeatAttributes` that the seats may have. The search skips seats with others. */
  attributesAllowed: number;
  together: number;
}

/**
 * Finds the best free seats. The search prefers seats side by side in one row that leave no single seat
 * alone, then any seats side by side in one row. If the request allows it, the party is then divided over
 * successive rows of one section, as few as possible. Among equal choices the smallest sum of squared
 * distances to the focal point wins, then the lowest seat. Pieces are as long as possible, but a piece of
 * three or more never leaves one guest to sit alone.
 *
 * Hot path: no allocation. The search visits rows by distance and skips most of them with the summaries of
 * `Show`.
 */
export class BestAvailable {
  /** The seats found, ascending, in `seats[0..count)`. */
  readonly seats: Int32Array = new Int32Array(seatsPerHoldMax);
  private isApart!: Uint8Array;
  private show!: Show;
  private request!: SeatRequest;
  /** Best block so far: its first seat and its sum of distances. */
  private blockFirst = noSeat;
  private blockSum = Infinity;
  private readonly pieces: Int32Array = new Int32Array(seatsPerHoldMax);
  private pieceRows = 0;
  private pieceSum = 0;

  /** Searches for the seats. @returns true if `seats` has `request.count` of them */
  find(show: Show, request: SeatRequest): boolean {
    if (this.findSideBySide(show, request)) return true;
    return request.together === Together.Section && request.count > 1 && this.findPieces();
  }

  private findSideBySide(show: Show, request: SeatRequest): boolean {
    this.show = show;
    this.request = request;
    this.isApart = show.plan.isNoneApart;
    if (!this.findBlock(false) && !this.findBlock(true)) return false;
    this.takeBlock();
    return true;
  }

  /**
   * Finds seats in one row only. The search may leave a single seat alone, because that is better than seats
   * at another price.
   *
   * @param isApart 1 for seats that the search skips and that do not count as neighbours
   */
  findNearby(show: Show, request: SeatRequest, isApart: Uint8Array): boolean {
    this.show = show;
    this.request = request;
    this.isApart = isApart;
    if (!this.findBlock(true)) return false;
    const nearest = this.blockFirst;
    const { category } = request;
    request.category = show.plan.category[nearest];
    if (!this.findBlock(false)) this.blockFirst = nearest;
    request.category = category;
    this.takeBlock();
    return true;
  }

  private takeBlock(): void {
    for (let i = 0; i < this.request.count; i++) this.seats[i] = this.blockFirst + i;
  }

  private findBlock(mayLeaveSingle: boolean): boolean {
    const { plan, rowLongestRun, rowNearestFree } = this.show;
    const { count, section } = this.request;
    const rows = section < 0 ? plan.rowsByDistance : plan.sectionRowsByDistance;
    const end = section < 0 ? plan.rowCount : plan.sectionFirstRow[section + 1];
    this.blockFirst = noSeat;
    this.blockSum = Infinity;
    for (let i = section < 0 ? 0 : plan.sectionFirstRow[section]; i < end; i++) {
      const row = rows[i];
      if (plan.rowNearest[row] * count > this.blockSum) break; // All later rows are farther away, too.
      if (rowLongestRun[row] < count || rowNearestFree[row] * count > this.blockSum) continue;
      this.findBlockInRow(row, count, mayLeaveSingle);
    }
    return this.blockFirst !== noSeat;
  }

  /** Compares the best block with those of one row. */
  private findBlockInRow(row: number, length: number, mayLeaveSingle: boolean): void {
    const { isApart } = this;
    const { state } = this.show;
    const { rowFirstSeat, besidePrevious } = this.show.plan;
    const rowEnd = rowFirstSeat[row + 1];
    let seat = rowFirstSeat[row];
    while (seat < rowEnd) {
      if (state[seat] !== SeatState.Free || isApart[seat] === 1) {
        seat++;
        continue;
      }
      let end = seat + 1;
      while (
        end < rowEnd &&
        besidePrevious[end] === 1 &&
        state[end] === SeatState.Free &&
        isApart[end] === 0
      ) {
        end++;
      }
      if (end - seat >= length) this.findBlockInRun(seat, end, length, mayLeaveSingle);
      seat = end;
    }
  }

  /**
   * Searches a run of adjacent free seats from `first` to before `end`. Some of them may not fit the request.
   */
  private findBlockInRun(first: number, end: number, length: number, mayLeaveSingle: boolean): void {
    const { distance } = this.show.plan;
    let suited = 0;
    let sum = 0;
    for (let last = first; last < end; last++) {
      if (!this.suits(last)) {
        suited = 0;
        sum = 0;
        continue;
      }
      sum += distance[last];
      if (suited < length) suited++;
      else sum -= distance[last - length];
      if (suited < length) continue;
      const start = last - length + 1;
      if (!mayLeaveSingle && (start - first === 1 || end - last === 2)) continue;
      if (sum < this.blockSum || (sum === this.blockSum && start < this.blockFirst)) {
        this.blockSum = sum;
        this.blockFirst = start;
      }
    }
  }

  private suits(seat: number): boolean {
    return suits(this.show.plan, seat, this.request);
  }

  /** Tries each row as the first row of the party. */
  private findPieces(): boolean {
    const { plan } = this.show;
    const { section } = this.request;
    const firstRow = section < 0 ? 0 : plan.sectionFirstRow[section];
    const endRow = section < 0 ? plan.rowCount : plan.sectionFirstRow[section + 1];
    let bestRows = seatsPerHoldMax + 1;
    let bestSum = Infinity;
    for (let row = firstRow; row < endRow; row++) {
      if (!this.mayImprove(row, bestRows, bestSum) || !this.takePieces(row)) continue;
      if (this.pieceRows > bestRows || (this.pieceRows === bestRows && this.pieceSum >= bestSum)) continue;
      bestRows = this.pieceRows;
      bestSum = this.pieceSum;
      this.seats.set(this.pieces);
    }
    return bestRows <= seatsPerHoldMax;
  }

  /**
   * True if the summaries of the rows allow a better result. The rows may have fewer seats that fit, but
   * never more.
   */
  private mayImprove(firstRow: number, bestRows: number, bestSum: number): boolean {
    const { plan, rowLongestRun, rowNearestFree } = this.show;
    const { count } = this.request;
    const endRow = plan.sectionFirstRow[plan.rowSection[firstRow] + 1];
    let nearest = Infinity;
    let places = 0;
    let row = firstRow;
    while (places < count) {
      if (row === endRow || rowLongestRun[row] === 0 || row - firstRow === bestRows) return false;
      places += rowLongestRun[row];
      nearest = Math.min(nearest, rowNearestFree[row]);
      row++;
    }
    return row - firstRow < bestRows || nearest * count < bestSum;
  }

  /** Takes one piece in each row, from `firstRow` on, until the party is complete. */
  private takePieces(firstRow: number): boolean {
    const { plan } = this.show;
    const { count } = this.request;
    const endRow = plan.sectionFirstRow[plan.rowSection[firstRow] + 1];
    let taken = 0;
    this.pieceSum = 0;
    for (let row = firstRow; row < endRow && taken < count; row++) {
      let length = Math.min(count - taken, this.longestSuited(row));
      if (length === 0) return false;
      if (length >= 3 && count - taken - length === 1) length--; // Then two guests sit in the next row.
      this.blockFirst = noSeat;
      this.blockSum = Infinity;
      this.findBlockInRow(row, length, false);
      if (this.blockFirst === noSeat) this.findBlockInRow(row, length, true);
      for (let i = 0; i < length; i++) this.pieces[taken++] = this.blockFirst + i;
      this.pieceSum += this.blockSum;
      this.pieceRows = row - firstRow + 1;
    }
    return taken === count;
  }

  /** Finds the longest run of adjacent free seats in a row that fit the request. */
  private longestSuited(row: number): number {
    const { state } = this.show;
    const { rowFirstSeat, besidePrevious } = this.show.plan;
    let longest = 0;
    let run = 0;
    for (let seat = rowFirstSeat[row]; seat < rowFirstSeat[row + 1]; seat++) {
      if (state[seat] !== SeatState.Free || !this.suits(seat)) {
        run = 0;
        continue;
      }
      run = besidePrevious[seat] === 1 ? run + 1 : 1;
      if (run > longest) longest = run;
    }
    return longest;
  }
}
