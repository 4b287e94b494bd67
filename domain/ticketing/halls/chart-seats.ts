import { i32, tableOf, u8 } from "../../contract/services/state/stored-columns.ts";

/** Fields of a seat, besides its label, in the order of snapshots. */
export const seatFields = {
  /** Index of the row in the chart, from 0. */
  row: i32,
  /** Position on the plan, in the unit of the chart. The focal point has the same coordinates. */
  x: i32,
  y: i32,
  category: u8,
  /** Bits of `SeatAttributes`. */
  attributes: u8,
  /** 1 if no aisle, pillar or gap lies between the seat and the previous one of its row. */
  besidePrevious: u8,
};
const columnNames = Object.keys(seatFields) as (keyof typeof seatFields)[];

/** Seat of a hall, as operators describe it. */
export interface ChartSeat extends Readonly<
  Record<Exclude<keyof typeof seatFields, "besidePrevious">, number>
> {
  readonly label: string;
  readonly besidePrevious: boolean;
}

/** Columns of `ChartSeats` as plain lists. */
export interface SeatColumns extends Readonly<Record<keyof typeof seatFields, readonly number[]>> {
  readonly label: readonly string[];
}

/**
 * Seats of a chart in columns, by the index of the seat. The largest hall has 200,000 seats, which one
 * command creates. An object for each seat would take several times the memory and the time.
 */
export class ChartSeats extends tableOf(seatFields) {
  length = 0;
  label: string[] = [];
  /** Seats of the last row, to recognise an equal row. */
  private lastRow: readonly Omit<ChartSeat, "row">[] | undefined;
  private lastRowY = 0;

  constructor() {
    super(0);
  }

  at(seat: number): ChartSeat | undefined {
    if (!(seat >= 0 && seat < this.length)) return undefined;
    return {
      label: this.label[seat],
      row: this.row[seat],
      x: this.x[seat],
      y: this.y[seat],
      category: this.category[seat],
      attributes: this.attributes[seat],
      besidePrevious: this.besidePrevious[seat] === 1,
    };
  }

  push(seat: ChartSeat): void {
    this.pushRow(seat.row, 0, [seat]);
  }

  /** Adds the seats of a row. @param rowY offset that is added to the y of each seat */
  pushRow(row: number, rowY: number, seats: readonly Omit<ChartSeat, "row">[]): void {
    const end = this.length + seats.length;
    if (end > this.row.length) this.reserve(Math.max(end, 2 * this.length));
    if (seats === this.lastRow) return this.repeatRow(row, rowY - this.lastRowY, seats.length);
    this.lastRow = seats;
    this.lastRowY = rowY;
    for (let nth = 0; nth < seats.length; nth++) {
      const { label, x, y, category, attributes, besidePrevious } = seats[nth];
      const seat = this.length++;
      this.label[seat] = label;
      this.row[seat] = row;
      this.x[seat] = x;
      this.y[seat] = y + rowY;
      this.category[seat] = category;
      this.attributes[seat] = attributes;
      this.besidePrevious[seat] = besidePrevious ? 1 : 0;
    }
  }

  /** Adds the seats of the last row again. Most rows of a large hall equal the previous one. */
  private repeatRow(row: number, below: number, count: number): void {
    const { length, label, y } = this;
    for (const column of [this.x, this.category, this.attributes, this.besidePrevious]) {
      column.copyWithin(length, length - count, length);
    }
    this.row.fill(row, length, length + count);
    for (let seat = length; seat < length + count; seat++) {
      label[seat] = label[seat - count];
      y[seat] = y[seat - count] + below;
    }
    this.lastRowY += below;
    this.length += count;
  }

  /** Makes room for a total number of seats. */
  reserve(count: number): void {
    if (count <= this.row.length) return;
    // A list that grows by itself would be copied a dozen times.
    const labels: string[] = [];
    labels.length = count;
    for (let seat = 0; seat < this.length; seat++) labels[seat] = this.label[seat];
    this.label = labels;
    for (const name of columnNames) {
      const larger = seatFields[name].create(count);
      larger.set(this[name]);
      Object.assign(this, { [name]: larger });
    }
  }

  /** Adds a seat whose columns the caller fills in; returns its index. */
  add(label: string): number {
    if (this.length === this.row.length) this.reserve(Math.max(64, 2 * this.length));
    this.label[this.length] = label;
    return this.length++;
  }

  /** Returns the columns, for `JSON.stringify`. */
  toJSON(): SeatColumns {
    const columns = columnNames.map((name) => [name, Array.from(this[name].subarray(0, this.length))]);
    return { ...Object.fromEntries(columns), label: this.label.slice(0, this.length) } as SeatColumns;
  }

  /** Reads the columns of `toJSON` into an empty chart. */
  restore({ label, ...columns }: SeatColumns): void {
    this.reserve(label.length);
    this.label = [...label];
    this.length = label.length;
    for (const name of columnNames) this[name].set(columns[name]);
  }
}
