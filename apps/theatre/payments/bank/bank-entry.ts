import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Money that arrived on a bank account. */
export interface BankEntry {
  /** Identifies the entry, also in another file of the same bank. */
  readonly id: string;
  /** Day of the booking as the bank writes it. */
  readonly bookedOn: string;
  /** Amount as the bank writes it, such as `1.234,50`. */
  readonly amount: string;
  /** ISO code; undefined if the file names none. */
  readonly currency: string | undefined;
  readonly payer: string;
  /** Purpose of the transfer. */
  readonly text: string;
}

/** A bank's file that cannot be read. The message names the cause and the remedy. */
export class BankFileError extends CodedError {
  constructor(problem: string) {
    super("BANK_FILE", problem);
  }
}
