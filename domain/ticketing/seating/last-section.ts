import type { Chart } from "../halls/chart.ts";

type Labelled = readonly { readonly label: string }[];

/** Rows that share one name. */
interface NamedRow {
  /** Index ranges of the rows' seats in the chart, as pairs of first seat and end. */
  readonly ends: number[];
  /** First seat of each label in the first `read` entries of `ends`. */
  readonly labels: Map<string, number>;
  read: number;
}

/**
 * Finds seats by name in the section that is being built. It reads labels again only if several rows share a
 * name.
 */
export class LastSection {
  private readonly rows = new Map<string, NamedRow>();
  private readonly firstSeat: number;
  private endSeat: number;
  /** Last row of seats that has no repeated labels. Equal rows share the same object, so one check is enough. */
  private distinct: Labelled | undefined;

  constructor(
    readonly chart: Chart,
    readonly section: number,
  ) {
    const { seats, rows } = chart;
    // Sections come in order, so the seats of the last one are the last seats, or it has none.
    this.firstSeat = seats.length;
    while (this.firstSeat > 0 && rows[seats.row[this.firstSeat - 1]].section === section) this.firstSeat--;
    this.endSeat = this.firstSeat;
  }

  get seatCount(): number {
    return this.chart.seats.length - this.firstSeat;
  }

  /**
   * Finds a repeated name: an existing seat with the name of a new one, or a new seat with the name of
   * another. @returns undefined if all names are unique
   */
  findDuplicateName(rowName: string, added: Labelled): number | undefined {
    this.catchUp();
    const row = this.rows.get(rowName);
    if (row === undefined && added === this.distinct) return undefined;
    const known = row && this.labelsOf(row);
    const labels = new Map<string, number>();
    for (let nth = 0; nth < added.length; nth++) {
      const { label } = added[nth];
      const other = known?.get(label) ?? labels.get(label);
      if (other !== undefined) return other;
      labels.set(label, this.endSeat + nth);
    }
    this.distinct = added;
    return undefined;
  }

  private labelsOf(row: NamedRow): ReadonlyMap<string, number> {
    const { seats } = this.chart;
    const { ends, labels } = row;
    for (let at = row.read; at < ends.length; at += 2) {
      for (let seat = ends[at]; seat < ends[at + 1]; seat++) {
        const label = seats.label[seat];
        if (!labels.has(label)) labels.set(label, seat);
      }
    }
    row.read = ends.length;
    return labels;
  }

  private catchUp(): void {
    const { seats, rows } = this.chart;
    while (this.endSeat < seats.length) {
      const first = this.endSeat;
      const row = seats.row[first];
      while (this.endSeat < seats.length && seats.row[this.endSeat] === row) this.endSeat++;
      const { name } = rows[row];
      const known = this.rows.get(name);
      if (known !== undefined) known.ends.push(first, this.endSeat);
      else this.rows.set(name, { ends: [first, this.endSeat], labels: new Map(), read: 0 });
    }
  }
}
