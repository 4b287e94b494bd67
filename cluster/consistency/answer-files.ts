import { closeSync, openSync, readdirSync, readFileSync, readSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { block, constant, encode } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";
import { type AnswerNote, noteAt } from "./answer-notes.ts";

/**
 * Files of notes in a node's directory: `answers/000000000007.answers`. The number rises with each file; from the first
 * index of a file on, older files are void.
 */
export const ANSWERS_NAME = "answers";
const MAGIC = 0x4e41_534c; // "LSAN"
const FORMAT = 2;
/** Header of a file. The notes follow it, in the order of their batches. */
export const answerFileHeader = block({
  magic: constant(MAGIC, u32('"LSAN"')),
  format: constant(FORMAT, u32("of the file")),
  firstIndex: u53("of its first note"),
});
const { bytes: ANSWER_FILE_HEADER_BYTES } = answerFileHeader;
const NAME = /^(\d{12,})\.answers$/;

export function answerFilePath(directory: string, number: number): string {
  return join(directory, `${String(number).padStart(12, "0")}.answers`);
}

export function encodeAnswerFileHeader(firstIndex: number): Uint8Array {
  return encode(answerFileHeader, { firstIndex });
}

interface AnswerFile {
  readonly path: string;
  readonly number: number;
  readonly firstIndex: number;
  /** First index that newer files cover. */
  readonly endIndex: number;
}

/** Reads the notes in a node's directory. They serve comparison only: a note that cannot be read counts as missing. */
export class StoredAnswers {
  /** Highest number of all files, unused ones included. */
  readonly highestNumber: number;
  /** Oldest first. */
  private readonly files: readonly AnswerFile[];
  private open: { readonly file: AnswerFile; readonly bytes: Uint8Array } | undefined;
  /** Offset at which the next note is expected. */
  private offset = ANSWER_FILE_HEADER_BYTES;

  /** @param directory directory of the notes; it may not exist */
  constructor(directory: string) {
    const numbers = numbersIn(directory);
    this.highestNumber = numbers.at(-1) ?? 0;
    let endIndex = Infinity;
    this.files = numbers
      .toReversed()
      .flatMap((number): AnswerFile[] => {
        const path = answerFilePath(directory, number);
        const firstIndex = firstIndexIn(path);
        if (firstIndex === undefined || firstIndex >= endIndex) return [];
        const file = { path, number, firstIndex, endIndex };
        endIndex = firstIndex;
        return [file];
      })
      .toReversed();
  }

  /** Index of the last batch that has a note; 0 without one. */
  get lastIndex(): number {
    for (const file of this.files.toReversed()) {
      const bytes = this.read(file);
      let last = 0;
      for (let offset = ANSWER_FILE_HEADER_BYTES; ;) {
        const note = noteAt(bytes, offset);
        if (note === undefined || note.index >= file.endIndex) break;
        last = note.index;
        offset += note.bytes.byteLength;
      }
      if (last > 0) return last;
    }
    return 0;
  }

  /** Returns the note of a batch. Fast when callers ask for batches in order. */
  at(index: number, hash: number): AnswerNote | undefined {
    const file = this.files.find((each) => index >= each.firstIndex && index < each.endIndex);
    if (file === undefined) return undefined;
    const bytes = this.read(file);
    let note = noteAt(bytes, this.offset);
    if (note === undefined || note.index > index) {
      this.offset = ANSWER_FILE_HEADER_BYTES;
      note = noteAt(bytes, this.offset);
    }
    while (note !== undefined && note.index < index) {
      this.offset += note.bytes.byteLength;
      note = noteAt(bytes, this.offset);
    }
    return note?.index === index && note.hash === hash ? note : undefined;
  }

  /** Removes the files whose batches all lie before an index. */
  removeBefore(index: number): void {
    for (const { path, endIndex } of this.files) if (endIndex <= index) unlinkSync(path);
  }

  private read(file: AnswerFile): Uint8Array {
    if (this.open?.file !== file) {
      this.open = { file, bytes: readOrNothing(file.path) };
      this.offset = ANSWER_FILE_HEADER_BYTES;
    }
    return this.open.bytes;
  }
}

function numbersIn(directory: string): number[] {
  return (ifReadable(() => readdirSync(directory)) ?? [])
    .flatMap((name) => NAME.exec(name)?.[1] ?? [])
    .map(Number)
    .toSorted((one, other) => one - other);
}

/** Reads the first index; `undefined` if the file has another format, or was cut off before its first note. */
function firstIndexIn(path: string): number | undefined {
  const header = new Uint8Array(ANSWER_FILE_HEADER_BYTES);
  const length = ifReadable(() => {
    const file = openSync(path, "r");
    try {
      return readSync(file, header);
    } finally {
      closeSync(file);
    }
  });
  const view = new DataView(header.buffer);
  const isWhole = length === ANSWER_FILE_HEADER_BYTES && view.getUint32(0, true) === MAGIC;
  return isWhole && view.getUint32(4, true) === FORMAT
    ? answerFileHeader.read(view, 0).firstIndex
    : undefined;
}

function readOrNothing(path: string): Uint8Array {
  return ifReadable(() => readFileSync(path)) ?? new Uint8Array();
}

/** Returns `undefined` if reading fails: a damaged file makes the comparison smaller, and does not stop the node. */
function ifReadable<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}
