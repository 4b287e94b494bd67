import { TextFileError, textIn } from "@lockstep/host/files/text-file";
import type { WorkerPool } from "@lockstep/host/workers/worker-pool";
import { type BankEntry, BankFileError } from "./bank-entry.ts";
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

/** Reads a bank's file in a worker thread. @throws BankFileError */
export async function readBankFileIn(workers: WorkerPool, bytes: Uint8Array): Promise<BankEntry[]> {
  const read = await workers.run<BankEntry[] | string>(import.meta.url, "entriesOrProblem", bytes);
  if (typeof read === "string") throw new BankFileError(read);
  return read;
}

/** Returns the message of a wrong file as a value, because an error loses its class between threads. */
export function entriesOrProblem(bytes: Uint8Array): BankEntry[] | string {
  try {
    return readBankFile(Buffer.from(bytes));
  } catch (error) {
    if (error instanceof BankFileError || error instanceof TextFileError) return error.message;
    throw error;
  }
}
