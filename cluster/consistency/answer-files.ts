import { closeSync, openSync, readdirSync, readSync, statSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { block, constant, encode } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";
import { type AnswerNote, noteAt, type NoteSource } from "./answer-notes.ts";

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
/** More than the longest note. */
const READ_BYTES = 1_048_576;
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
export class StoredAnswers implements NoteSource {
  /** Highest number of all files, unused ones included. */
  readonly highestNumber: number;
  /** Oldest first. */
  private readonly files: readonly AnswerFile[];
  private cursor: NoteCursor | undefined;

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
      const cursor = new NoteCursor(file.path);
      cursor.advanceTo(file.endIndex);
      if (cursor.passedIndex > 0) return cursor.passedIndex;
    }
    return 0;
  }

  at(index: number, hash: number): AnswerNote | undefined {
    const file = this.files.find((each) => index >= each.firstIndex && index < each.endIndex);
    if (file === undefined) return undefined;
    if (this.cursor?.path !== file.path || index <= this.cursor.passedIndex) {
      this.cursor = new NoteCursor(file.path);
    }
    const note = this.cursor.advanceTo(index);
    return note?.index === index && note.hash === hash ? note : undefined;
  }

  /** Removes the files whose batches all lie before an index. */
  removeBefore(index: number): void {
    for (const { path, endIndex } of this.files) if (endIndex <= index) unlinkSync(path);
  }
}

/** Reads the notes of some nodes of one cluster: a batch gets that of the first node that has one. */
export function notesOfNodes(directories: readonly string[]): NoteSource {
  const all = directories.map((directory) => new StoredAnswers(join(directory, ANSWERS_NAME)));
  return {
    at: (index, hash) =>
      all.reduce<AnswerNote | undefined>((note, stored) => note ?? stored.at(index, hash), undefined),
  };
}

/** Reads the notes of a file in order, also while a node appends to it. */
class NoteCursor {
  /** Index of the last note before the cursor; 0 at the beginning. */
  passedIndex = 0;
  /** Part of the file, from `start` on. */
  private bytes: Uint8Array = new Uint8Array();
  private start = 0;
  private offset = ANSWER_FILE_HEADER_BYTES;

  constructor(readonly path: string) {}

  /** Moves to the first note from an index on. @returns `undefined` at the end of the file, or at damage */
  advanceTo(index: number): AnswerNote | undefined {
    for (;;) {
      const note = noteAt(this.bytes, this.offset - this.start) ?? this.readOn();
      if (note === undefined || note.index >= index) return note;
      this.passedIndex = note.index;
      this.offset += note.bytes.length;
    }
  }

  private readOn(): AnswerNote | undefined {
    const { path, offset } = this;
    const end = Math.min(ifReadable(() => statSync(path).size) ?? 0, offset + READ_BYTES);
    if (end <= Math.max(offset, this.start + this.bytes.length)) return undefined;
    this.bytes = readPart(path, offset, end - offset);
    this.start = offset;
    return noteAt(this.bytes, 0);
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
  const header = readPart(path, 0, ANSWER_FILE_HEADER_BYTES);
  const view = new DataView(header.buffer);
  const isWhole = header.length === ANSWER_FILE_HEADER_BYTES && view.getUint32(0, true) === MAGIC;
  return isWhole && view.getUint32(4, true) === FORMAT
    ? answerFileHeader.read(view, 0).firstIndex
    : undefined;
}

/** Returns fewer bytes at the end of the file, and none if it cannot be read. */
function readPart(path: string, offset: number, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  const count = ifReadable(() => {
    const file = openSync(path, "r");
    try {
      return readSync(file, bytes, 0, length, offset);
    } finally {
      closeSync(file);
    }
  });
  return bytes.subarray(0, count ?? 0);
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
