import { type Dirent, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { textIn, TextFileError } from "@lockstep/host/node/files/text-file";

/** A file or directory in the venue's folder. */
export interface Entry {
  readonly path: string;
  /** Name in lower case, without its endings: `othello.de` of `Othello.de.TXT.txt`. */
  readonly stem: string;
  /** Such as `txt`; empty if the name has no known ending. */
  readonly ending: string;
  readonly isDirectory: boolean;
}

/** Files that operating systems, editors and version control leave behind. */
const LITTER = /^(\.|~\$|thumbs\.db$|desktop\.ini$|readme|licen[cs]e|__macosx$)|~$/i;
const ENDINGS = new Set("json txt text md svg png jpg jpeg jfif webp gif avif ttf otf woff woff2".split(" "));
const TEXT_BYTES_MAX = 1_000_000;

/** Reads files as people name and save them, and notes each one that it cannot use. */
export class FolderReader {
  /** Sentences that begin with a file's path. */
  readonly problems: string[] = [];

  report(path: string, problem: string): undefined {
    this.problems.push(`${path}: ${problem}`);
    return undefined;
  }

  /** Lists a directory in the order of its names, which is the same on every machine. */
  list(directory: string | undefined): Entry[] {
    if (directory === undefined) return [];
    const found = this.attempt(directory, () => readdirSync(directory, { withFileTypes: true })) ?? [];
    return found
      .filter(({ name }) => !LITTER.test(name))
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
      .flatMap((each) => this.attempt(join(directory, each.name), () => entryOf(directory, each)) ?? []);
  }

  /** Returns a text with plain line ends; undefined for an empty or unreadable file. */
  text(path: string): string | undefined {
    const bytes = this.attempt(path, () => readFileSync(path));
    if (bytes === undefined) return undefined;
    if (bytes.length > TEXT_BYTES_MAX) return this.report(path, "the file is too large for a text");
    const text = bytes.length === 0 ? "" : this.attempt(path, () => this.#decode(path, bytes));
    if (text === undefined) return undefined;
    if (text.startsWith("{\\rtf") || text.includes("\0")) {
      return this.report(path, "this is not plain text; save it as plain text in UTF-8");
    }
    return text.replaceAll(/\r\n?/g, "\n").normalize("NFC").trim() || this.report(path, "the file is empty");
  }

  /** Reports an error of the file system or of a text's encoding, and throws any other. */
  attempt<Result>(path: string, read: () => Result): Result | undefined {
    try {
      return read();
    } catch (error) {
      if (error instanceof TextFileError) return this.report(path, error.message);
      const { syscall, code } = error as NodeJS.ErrnoException;
      if (syscall === undefined) throw error;
      return this.report(path, `it cannot be read (${String(code)})`);
    }
  }

  #decode(path: string, bytes: Buffer): string {
    try {
      return textIn("the file", bytes);
    } catch (error) {
      if (!(error instanceof TextFileError)) throw error;
      const text = textIn("the file", bytes, { otherwise: "windows-1252" });
      this.report(path, "the encoding is not UTF-8, so it was read as Windows-1252; save it as UTF-8");
      return text;
    }
  }
}

/** Windows hides endings, so people type them twice: `logo.png.png`, `site.json.txt`. The first one counts. */
function entryOf(directory: string, { name }: Dirent): Entry {
  const path = join(directory, name);
  const parts = name.normalize("NFC").toLowerCase().split(".");
  let ending = "";
  while (parts.length > 1 && ENDINGS.has(parts.at(-1)!.trim())) ending = parts.pop()!.trim();
  return { path, stem: parts.join(".").trim(), ending, isDirectory: statSync(path).isDirectory() };
}
