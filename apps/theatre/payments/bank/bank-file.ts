import { textIn } from "@lockstep/host/files/text-file";
import { type BankEntry } from "./bank-entry.ts";
import { entriesInCamt } from "./camt-file.ts";
import { entriesInCsv } from "./csv-file.ts";

/** Encoding of tables that are not UTF-8: banks export them for Windows. */
const OF_WINDOWS = "windows-1252";

/**
 * Reads the money that arrived from a bank's file: CAMT.053 or CSV, also packed.
 *
 * @throws BankFileError, TextFileError
 */
export function readBankFile(bytes: Buffer): BankEntry[] {
  const declared = (head: string): string | undefined => /^<\?xml[^>]*encoding=["']([^"']+)/.exec(head)?.[1];
  const text = textIn("the bank's file", bytes, { declared, otherwise: OF_WINDOWS });
  return /^\s*</.test(text) ? entriesInCamt(text) : entriesInCsv(text);
}
