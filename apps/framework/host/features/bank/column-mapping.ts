import type { DecimalMark } from "./written-amount.ts";

/** Meanings that a column of a CSV statement can have, with their labels. */
export const COLUMN_ROLES = {
  date: "Booking date",
  payer: "Payer",
  iban: "Payer's IBAN",
  purpose: "Reference or purpose",
  amount: "Amount",
  credit: "Money in",
  debit: "Money out",
  direction: "Credit or debit mark",
  status: "Status",
  currency: "Currency",
  balance: "Balance",
  entryId: "Bank's transaction ID",
} as const;
export type ColumnRole = keyof typeof COLUMN_ROLES;

/** Describes a bank's CSV files. A remembered mapping has only the clerk's corrections; the rest is detected in each file. */
export interface ColumnMapping {
  /** Column of each role, from 0. A correction may be `NO_COLUMN`. */
  readonly columns: Readonly<Partial<Record<ColumnRole, number>>>;
  /** Value of the direction column for money in; all others mean money out. By default, the usual words are known. */
  readonly creditMark?: string | undefined;
  /** Value of the status column for booked rows; all others are pending. By default, the usual words are known. */
  readonly bookedMark?: string | undefined;
  /** Needed if no amount shows it. */
  readonly decimalMark?: DecimalMark | undefined;
  /** Currency of the account, if the rows name none. */
  readonly currency?: string | undefined;
  /** Order of a date such as `04/01/2027`, if no date of the file shows it. */
  readonly dateOrder?: DateOrder | undefined;
}

/** A mapping with the detected columns, by which a table is read. */
export interface TableMapping extends ColumnMapping {
  /** True if the clerk has chosen no balance, because the export leaves rows out. */
  readonly isFiltered?: true;
}

export const DATE_ORDERS = ["dayFirst", "monthFirst"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

export const NO_COLUMN = -1;

/** Corrections by the ids of their layouts. */
export type Layouts = Readonly<Record<string, ColumnMapping>>;

/** A CSV file as a preview shows it. */
export interface TablePreview {
  readonly layoutId: string;
  readonly names: readonly string[];
  /** The first rows. */
  readonly rows: readonly (readonly string[])[];
  /** Columns as they were detected. */
  readonly detected: ColumnMapping["columns"];
  readonly corrections: ColumnMapping;
}
