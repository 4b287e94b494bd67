/** A transfer as its sender orders it. */
export interface TransferOrder {
  /** Below 0 for money out. */
  readonly cents: number;
  readonly purpose: string;
  /** The other party. */
  readonly name?: string;
  readonly iban?: string;
  readonly endToEnd?: string;
}

/** Texts that it does not have are empty. */
export interface Transfer extends Required<TransferOrder> {
  readonly reference: string;
  /** The credit that it reverses, or the payout that it returns. */
  readonly takesBack?: Transfer;
}

/** One change of the balance. */
export interface Booking {
  readonly reference: string;
  readonly day: string;
  readonly cents: number;
  readonly transfers: readonly Transfer[];
  /** Id of the payment file; empty for other bookings. */
  readonly fileId: string;
}

/** A booking as one file shows it: `transfers` is empty for a batch without details. */
export interface ShownBooking extends Booking {
  readonly valueDay: string;
  readonly count: number;
}

/** The content of a file. */
export interface Extract {
  readonly number: number;
  readonly iban: string;
  readonly firstDay: string;
  readonly lastDay: string;
  /** True if the last day is not over. */
  readonly isInterim: boolean;
  readonly openingCents: number;
  readonly closingCents: number;
  readonly bookings: readonly ShownBooking[];
}

/** True for money that another party has sent, and for its recall. */
export const isPayers = (transfer: Transfer): boolean => (transfer.takesBack ?? transfer).cents > 0;
export const transfersOf = (bookings: readonly Booking[]): Transfer[] =>
  bookings.flatMap(({ transfers }) => transfers);
export const sumOf = (all: readonly { readonly cents: number }[]): number =>
  all.reduce((sum, { cents }) => sum + cents, 0);
export const unsigned = (cents: number, mark: string): string =>
  (Math.abs(cents) / 100).toFixed(2).replace(".", mark);
export const dayAfter = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10);
