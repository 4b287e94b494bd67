import type { History, RowKey, Table } from "../../contract/projection.ts";
import { DAY_US, MINUTE_US } from "../../contract/values/wall-clock.ts";

type Amounts = Readonly<Record<string, number>>;

export interface SumTerms<Row, Sum> {
  /** Index of the time in a row's key. The parts before it name the owner, such as a payee. */
  readonly timeIndex: number;
  /** Columns by which sums are grouped and sorted. All others are added. */
  readonly groupBy: readonly (keyof Sum & string)[];
  /** Returns the sum of one row. */
  readonly sumOf: (row: Row) => Sum;
}

/** Lengths of the summed periods, each a multiple of the next. The days of all time zones consist of whole quarter hours. */
const SPANS_US = [DAY_US, 15 * MINUTE_US];
/** Key of the row that says that the sums cover all rows. Those of an earlier build have none. */
const COMPLETE = ["complete"];

/** Sums of a table's rows by day and by quarter hour, so that a total reads single rows only at uneven ends of its period. */
export class PeriodSums<Row extends object, Sum extends Amounts> {
  /** By span, owner, beginning of the period and group. */
  private readonly sums: Table<Amounts>;

  constructor(
    history: Pick<History, "table">,
    name: string,
    private readonly rows: Table<Row>,
    private readonly terms: SumTerms<Row, Sum>,
  ) {
    this.sums = history.table(name);
  }

  /** Adds a row to the table and to the sums. @param key one that the table does not have */
  add(key: RowKey, row: Row): void {
    if (this.sums.get(COMPLETE) === undefined) {
      const earlier = this.rows.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] });
      for (const each of earlier) this.count(each.key, each.value);
      this.sums.set(COMPLETE, {});
    }
    this.rows.set(key, row);
    this.count(key, row);
  }

  /** Returns the sum of each group, from one time to before another. */
  between(owner: RowKey, fromUs: number, toUs: number): Sum[] {
    const { groupBy } = this.terms;
    const totals = new Map<string, Sum>();
    const spansUs = this.sums.get(COMPLETE) === undefined ? [] : SPANS_US;
    for (const sum of this.parts(owner, fromUs, toUs, spansUs)) {
      const group = groupBy.map((column) => sum[column]).join(" ");
      totals.set(group, this.plus(totals.get(group), sum));
    }
    return [...totals.values()].sort((a, b) => groupBy.reduce((order, by) => order || a[by] - b[by], 0));
  }

  private count(key: RowKey, row: Row): void {
    const { timeIndex, groupBy, sumOf } = this.terms;
    const [sum, timeUs] = [sumOf(row), key[timeIndex] as number];
    for (const spanUs of SPANS_US) {
      const at = [spanUs, ...key.slice(0, timeIndex), floor(timeUs, spanUs), ...groupBy.map((by) => sum[by])];
      this.sums.set(at, this.plus(this.sums.get(at), sum));
    }
  }

  /** Covers a period with the longest spans that fit. */
  private *parts(owner: RowKey, fromUs: number, toUs: number, spansUs: readonly number[]): Generator<Sum> {
    if (fromUs >= toUs) return;
    const [spanUs, ...shorter] = spansUs;
    if (spansUs.length === 0) {
      const rows = this.rows.range({ from: [...owner, fromUs], to: [...owner, toUs] });
      for (const { value } of rows) yield this.terms.sumOf(value);
      return;
    }
    const [firstUs, endUs] = [floor(fromUs + spanUs - 1, spanUs), floor(toUs, spanUs)];
    if (firstUs >= endUs) return yield* this.parts(owner, fromUs, toUs, shorter);
    yield* this.parts(owner, fromUs, firstUs, shorter);
    const whole = this.sums.range({ from: [spanUs, ...owner, firstUs], to: [spanUs, ...owner, endUs] });
    for (const { value } of whole) yield value as Sum;
    yield* this.parts(owner, endUs, toUs, shorter);
  }

  private plus(before: Amounts | undefined, sum: Sum): Sum {
    if (before === undefined) return sum;
    const both: Record<string, number> = { ...sum };
    for (const column of Object.keys(sum)) {
      if (!this.terms.groupBy.includes(column)) both[column] += before[column];
    }
    return both as Sum;
  }
}

const floor = (timeUs: number, spanUs: number): number => timeUs - (timeUs % spanUs);
