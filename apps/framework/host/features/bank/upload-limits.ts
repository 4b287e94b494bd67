import { BankFileError, tooManyRows } from "./bank-entry.ts";

/** Bytes of all files of an upload, at all levels of an archive together. */
export const UNPACKED_BYTES_MAX = 100_000_000;
export const TRANSFERS_MAX = 5_000;

const ENTRY = /<(?:\w{1,20}:)?Ntry[\s>/]|:61:/g;
const DETAIL = /<(?:\w{1,20}:)?TxDtls[\s>/]/g;
const BOOKED_CREDIT = />CRDT(?:\s{0,99}<[^<>]{1,40}>(?:false)?){2,5}BOOK<|:61:[\d ]{6,10}C/g;

export const tooManyTransfers = (): BankFileError =>
  new BankFileError(
    `The statement has more than ${TRANSFERS_MAX} incoming transfers. Download a shorter period.`,
  );

/** Refuses a camt or MT940 file that is far past a limit, without the cost of parsing it. @throws BankFileError */
export function checkEntryCounts(text: string, rowsMax: number): void {
  if ([ENTRY, DETAIL].some((each) => indexAfter(text, each, rowsMax + 1) !== undefined)) throw tooManyRows();
  // Some credits may be returns, which do not count.
  if (indexAfter(text, BOOKED_CREDIT, 2 * TRANSFERS_MAX) !== undefined) throw tooManyTransfers();
}

/** Gives the beginning of a very long CSV file, which may be past the limit by itself; undefined for other files. */
export function headOfLongTable(text: string): string | undefined {
  const lineEnd = /[\r\n]+/g;
  if (indexAfter(text, lineEnd, 8 * TRANSFERS_MAX) === undefined) return undefined;
  return text.slice(0, indexAfter(text, lineEnd, 2 * TRANSFERS_MAX));
}

/** Finds the end of the nth match, from 1. */
function indexAfter(text: string, pattern: RegExp, nth: number): number | undefined {
  pattern.lastIndex = 0;
  for (let count = 0; count < nth; count++) if (!pattern.test(text)) return undefined;
  return pattern.lastIndex;
}
