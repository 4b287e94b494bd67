import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  ANSWERS_NAME,
  answerFilePath,
  encodeAnswerFileHeader,
  StoredAnswers,
} from "../consistency/answer-files.ts";
import { type AnswerNote, noteForHash } from "../consistency/answer-notes.ts";
import { syncDirectory, syncFile } from "../log/disk/directory.ts";

const WRITE_BYTES = 1_048_576;
/** A node reads each file whole. */
const FILE_BYTES_MAX = 16_777_216;

/** Copies the notes of a node's answers along with its batches, so that a changed build is refused on the copy too. */
export class CarriedAnswers {
  private readonly stored: readonly StoredAnswers[];
  private readonly directory: string;
  private readonly paths: string[] = [];
  private waiting: Uint8Array[] = [];
  private waitingBytes = 0;
  private fileBytes = FILE_BYTES_MAX;

  /** @param from directory of the node, or of several @param into directory of the copy */
  constructor(from: string | readonly string[], into: string) {
    this.stored = [from].flat().map((directory) => new StoredAnswers(join(directory, ANSWERS_NAME)));
    this.directory = join(into, ANSWERS_NAME);
  }

  /** Copies the note of the next batch, if it has one. @param copyHash hash of the batch in the copy's log */
  add(index: number, hash: number, copyHash: number): void {
    let note: AnswerNote | undefined;
    for (const stored of this.stored) note ??= stored.at(index, hash);
    if (note === undefined) return;
    if (this.fileBytes >= FILE_BYTES_MAX) this.beginFile(index);
    this.waiting.push(noteForHash(note, copyHash));
    this.waitingBytes += note.bytes.length;
    this.fileBytes += note.bytes.length;
    if (this.waitingBytes >= WRITE_BYTES) this.write();
  }

  /** Makes the notes durable. */
  finish(): void {
    if (this.paths.length === 0) return;
    this.write();
    for (const path of this.paths) syncFile(path);
    syncDirectory(this.directory);
  }

  private beginFile(firstIndex: number): void {
    this.write();
    mkdirSync(this.directory, { recursive: true });
    const path = answerFilePath(this.directory, this.paths.length + 1);
    writeFileSync(path, encodeAnswerFileHeader(firstIndex));
    this.paths.push(path);
    this.fileBytes = 0;
  }

  private write(): void {
    if (this.waiting.length > 0) appendFileSync(this.paths.at(-1)!, Buffer.concat(this.waiting));
    this.waiting = [];
    this.waitingBytes = 0;
  }
}
