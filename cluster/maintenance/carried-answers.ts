import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  ANSWERS_NAME,
  answerFilePath,
  encodeAnswerFileHeader,
  notesOfNodes,
} from "../consistency/answer-files.ts";
import { noteForHash, type NoteSource, notesIn } from "../consistency/answer-notes.ts";
import { syncDirectory, syncFile } from "../log/disk/directory.ts";

const WRITE_BYTES = 1_048_576;
/** A node removes whole files. */
const FILE_BYTES_MAX = 16_777_216;

/** Copies the notes of a node's answers along with its batches, so that a changed build is refused on the copy too. */
export class CarriedAnswers {
  /** Index of the last batch that has got a note; 0 before the first. */
  lastIndex = 0;
  private readonly stored: NoteSource;
  private readonly directory: string;
  private readonly paths: string[] = [];
  private waiting: Uint8Array[] = [];
  private waitingBytes = 0;
  private fileBytes = FILE_BYTES_MAX;

  /** @param from directory of the node, or of several @param into directory of the copy */
  constructor(from: string | readonly string[], into: string) {
    this.stored = notesOfNodes([from].flat());
    this.directory = join(into, ANSWERS_NAME);
  }

  /** Copies the note of the next batch, if it has one. @param copyHash hash of the batch in the copy's log */
  add(index: number, hash: number, copyHash: number): void {
    const note = this.stored.at(index, hash);
    if (note !== undefined) this.append(index, noteForHash(note, copyHash));
  }

  /** Adds notes that have come with the log, one after the other. Of two for one batch, the first counts. */
  addAll(notes: Uint8Array): void {
    for (const { index, bytes } of notesIn(notes)) if (index > this.lastIndex) this.append(index, bytes);
  }

  /** Makes the notes durable. */
  finish(): void {
    if (this.paths.length === 0) return;
    this.write();
    for (const path of this.paths) syncFile(path);
    syncDirectory(this.directory);
  }

  private append(index: number, note: Uint8Array): void {
    if (this.fileBytes >= FILE_BYTES_MAX) this.beginFile(index);
    this.lastIndex = index;
    this.waiting.push(note);
    this.waitingBytes += note.length;
    this.fileBytes += note.length;
    if (this.waitingBytes >= WRITE_BYTES) this.write();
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
