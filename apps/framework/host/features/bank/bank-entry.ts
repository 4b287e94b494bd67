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
  /** The other party: for money out, and for its return, the payee. */
  readonly payer: string;
  /** That party's account, if the file certainly names it. */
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
  /** True exactly if money comes in, whatever the kind. */
  readonly isCredit?: true;
  /** True if it takes back an earlier entry. Such a credit is not `incoming`, because it pays nothing. */
  readonly isReturn?: true;
  /** Index of its statement in `accounts`. */
  readonly statement: number;
  readonly references: EntryReferences;
  readonly batch?: Batch;
  /** Value date of a camt or MT940 entry, as `YYYY-MM-DD`; empty if it has none. */
  readonly valuedOn?: string;
  /** Values of which fingerprints are made, where they differ from those above. */
  readonly released?: Partial<StatementLine>;
  /** The texts of which fingerprints are made, if the guessed encoding gives others. */
  readonly fingerprinted?: Partial<StatementLine>;
}

/** All that a file gives to identify an entry. Another file may give less, or more. */
export interface EntryReferences {
  /** The bank's reference of the booking, which the transfers of a batch share. */
  readonly entry?: string;
  /** The bank's reference of the single transfer. */
  readonly transaction?: string;
  /** Chosen by the payer, so it need not be unique. */
  readonly endToEnd?: string;
  /** Ids between banks: UETR and TxId. */
  readonly others?: readonly string[];
  /** Ids of the file that ordered the transfer. MT940 may cut one to 16 characters. */
  readonly paymentFile?: readonly string[];
}

/** One booking of several transfers. Its signed lines sum to its total. */
export interface Batch {
  /** The same for the lines of one booking, and for no other line of the upload. */
  readonly booking: number;
  /** Number of transfers, if the file tells. */
  readonly count?: number;
  /** Total, without a sign. */
  readonly decimal: string;
  /** True for the line with what the listed transfers leave: charges, or the other transfers if it is `collective`. */
  readonly isRest?: true;
}

export type StatementFormat = "camt.052" | "camt.053" | "camt.054" | "MT940" | "MT942" | "CSV";

/** A statement, notice or table. If it has both balances, its signed lines that are not pending lead from one to the other. */
export interface StatedAccount {
  /** IBAN or national account number, as the bank writes it; may be empty. */
  readonly name: string;
  readonly format: StatementFormat;
  /** Short fingerprint of a CSV file's header, and of the roles of its columns. */
  readonly layout?: string;
  /** Balance before the first line. Banks date it on the first day, or on the last day of the previous statement. */
  readonly opening?: StatedBalance;
  readonly closing?: StatedBalance;
}

/** A booked balance. */
export interface StatedBalance {
  /** `2027-01-31`; in a CSV file, as the bank writes it. */
  readonly day: string;
  /** May have a minus sign. */
  readonly decimal: string;
  readonly currency: string | undefined;
  /** True if it may lie between two entries of that day. A CSV file never says that its days are complete. */
  readonly isInterim?: true;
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
  /** One for each statement, notice or table. */
  readonly accounts?: readonly StatedAccount[];
}

/** Most rows of an upload, in all its files. */
export const ROWS_MAX = 200_000;

export const tooManyRows = (): BankFileError =>
  new BankFileError(`The upload has more than ${ROWS_MAX} rows. Download a shorter period.`);

export const isIncoming = ({ kind }: StatementLine): boolean => kind === "incoming";

export const kindOfBooked = (isCredit: boolean, isReturn: boolean): EntryKind =>
  isCredit && !isReturn ? "incoming" : "outgoing";

/** A bank statement that cannot be read. The message names the cause and the remedy. */
export class BankFileError extends CodedError {
  constructor(problem: string) {
    super("BANK_FILE", problem);
  }
}
