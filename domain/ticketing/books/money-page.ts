import { moneyRowsMax } from "../ticketing-limits.ts";

/** Cuts the same page out of each list of a reply. */
export class MoneyPage {
  /** Rows after the page, in all lists so far. */
  remainingCount = 0;

  constructor(private readonly skipCount: number = 0) {}

  of<Row>(rows: readonly Row[]): Row[] {
    const end = this.skipCount + moneyRowsMax;
    this.remainingCount += Math.max(0, rows.length - end);
    return rows.slice(this.skipCount, end);
  }
}
