// The journal stores hashes of names and purposes, and a hash of a CSV file's header. They are made of a text that is read by
// the fixed rule below, however garbled. With a guessed encoding, a known statement could look new, and so could a transfer in
// two files whose encodings are guessed differently.
import { isUtf8 } from "node:buffer";
import type { Rows, StatementLine } from "../bank-entry.ts";

/** @returns undefined if the file was refused, or was UTF-16, which leaves nothing to guess */
export function fingerprintedText(bytes: Buffer): string | undefined {
  if (bytes.includes(0)) return undefined;
  const declared = /^<\?xml[^>]*encoding=["'](?!utf-8)([^"']+)/i.exec(bytes.toString("latin1", 0, 200))?.[1];
  try {
    return new TextDecoder(declared ?? (isUtf8(bytes) ? "utf-8" : "windows-1252")).decode(bytes);
  } catch {
    return undefined; // It declares an unknown encoding.
  }
}

/** Gives a line with the texts of which its fingerprints are made. */
export const asFingerprinted = (line: StatementLine): StatementLine =>
  line.fingerprinted === undefined ? line : { ...line, ...line.fingerprinted };

/** Gives the rows of a file the fingerprints of the same rows in its `fingerprintedText`. */
export function withFingerprintsOf(fixed: Rows, { lines, skipped, accounts = [] }: Rows): Rows {
  const keyOf = ({ place, decimal }: StatementLine): string => `${place} ${decimal}`;
  const twins = Map.groupBy(fixed.lines, keyOf);
  return {
    skipped,
    accounts: accounts.map((account, at) => {
      const layout = fixed.accounts?.[at]?.layout;
      return layout === undefined ? account : { ...account, layout };
    }),
    lines: lines.map((line) => {
      const twin = twins.get(keyOf(line))?.shift();
      if (twin === undefined) return line;
      const { id, payer, text, purpose, references, bankReference, released } = twin;
      const fingerprinted = { payer, text, purpose, references, bankReference } as Partial<StatementLine>;
      return { ...line, id, fingerprinted, released: { ...fingerprinted, ...released } };
    }),
  };
}
