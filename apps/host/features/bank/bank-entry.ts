import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Money that has arrived on a bank account. */
export interface BankEntry {
  /** Identifies the entry in files of the same format. Up to version 3, an invoice stores it as its reference. */
  readonly id: string;
  /** Booking date as the bank writes it. */
  readonly bookedOn: string;
  /** Amount as the bank writes it, such as `1.234,50`. */
  readonly amount: string;
  /** Amount with a decimal point and nothing else, such as `1234.5`. Without it, `amount` is read. */
  readonly decimal?: string;
  /** ISO code; undefined if the file names none. */
  readonly currency: string | undefined;
  readonly payer: string;
  /** The payer's account, if the file certainly names it. */
  readonly iban?: string | undefined;
  /** Place in the upload, such as `march.csv, line 7`. */
  readonly place?: string;
  /** All text of the entry, in which references are searched. */
  readonly text: string;
  /** Part of the text that the payer has written, if the file tells it apart. */
  readonly purpose?: string;
  /** The bank's own reference, which is the same in all its files. */
  readonly bankReference?: string;
  /** Counts the equal transfers of one day in a file, from 1. */
  readonly occurrence?: number;
}

/**
 * Only `incoming` entries pay invoices. `pending` ones come again when they are booked, and the transfers of a
 * `collective` one are listed in another file.
 */
export type EntryKind = "incoming" | "outgoing" | "pending" | "collective";

/** An entry of any kind. Its amount has no sign. */
export interface StatementLine extends BankEntry {
  readonly kind: EntryKind;
  readonly decimal: string;
  /** True for a credit that is `pending`, or `outgoing` because it returns a payment. */
  readonly isCredit?: true;
}

/** The bank account that a statement is about. */
export interface StatedAccount {
  /** IBAN or national account number, as the bank writes it; may be empty. */
  readonly name: string;
  /** Booked balance at the end of a day, which is written as `2027-01-31`. The decimal may have a minus sign. */
  readonly closing?: {
    readonly day: string;
    readonly decimal: string;
    readonly currency: string | undefined;
  };
}

/** Reasons for which a row is not booked, as staff read them. */
export const SKIP_REASONS = {
  outgoing: "Money out, or a returned payment",
  pending: "Pending or failed",
  collective: "Collective credit without its details: upload the bank's camt.054 file",
  summary: "Balance or total",
  noAmount: "No amount",
  heading: "Above the table, or a repeated header",
  document: "PDF file",
} as const;
export type SkipReason = keyof typeof SKIP_REASONS;

export interface SkippedRow {
  readonly place: string;
  readonly text: string;
  readonly reason: SkipReason;
}

/** All rows of a file but blank ones and the header: each is in exactly one of the lists. */
export interface Rows {
  readonly lines: readonly StatementLine[];
  readonly skipped: readonly SkippedRow[];
  /** One for each statement of a camt or MT940 file. */
  readonly accounts?: readonly StatedAccount[];
}

/** Most rows of an upload, in all its files. */
export const ROWS_MAX = 200_000;

export const tooManyRows = (): BankFileError =>
  new BankFileError(`The upload has more than ${ROWS_MAX} rows. Download a shorter period.`);

export const isIncoming = ({ kind }: StatementLine): boolean => kind === "incoming";

/** A bank statement that cannot be read. The message names the cause and the remedy. */
export class BankFileError extends CodedError {
  constructor(problem: string) {
    super("BANK_FILE", problem);
  }
}
