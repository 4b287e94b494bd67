import { closeSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import type { Batch } from "../log/batches/batch.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { answerFilePath, encodeAnswerFileHeader } from "./answer-files.ts";
import { type AnswerKeeper, AnswerNotes } from "./answer-notes.ts";

/** A crash of the process loses the notes of this time; a crash of the machine, those that its system had not written. */
const WRITE_MS = 20;
const RETRY_MS = 10_000;
const FILE_BYTES_MAX = 16_777_216;
/** Most bytes that wait. If the disk takes nothing, further batches get no note. */
const WAITING_BYTES_MAX = 4_194_304;
/** Ending of files that no reader sees. */
const PROVISIONAL = ".new";

interface AnswerWriterOptions {
  /** Directory of the notes. */
  readonly directory: string;
  /** Number of the first new file. */
  readonly number: number;
  /** True if the notes count only once they are confirmed. */
  readonly isProvisional?: boolean;
  /** Called when the disk begins to refuse notes, and when it takes them again. */
  readonly notice: (message: string) => void;
  /** Called when a new file begins: older ones may be superfluous. */
  readonly onNewFile?: () => void;
}

/**
 * Writes notes of answers into the page cache, and never waits for the disk. If that is full or read-only, there are none, and
 * the node goes on.
 *
 * The note of a batch in which a declared service has run is written before its replies leave: no `kill -9` lets the next
 * build change what a client has been told.
 */
export class AnswerWriter implements AnswerKeeper {
  private number: number;
  private readonly notes = new AnswerNotes();
  private firstIndex = 0;
  private lastIndex = 0;
  private file: number | undefined;
  private fileBytes = 0;
  private timer: NodeJS.Timeout | undefined;
  /** Why the last write has failed. */
  problem: string | undefined;
  /** Final paths of the files that wait for `confirm`. */
  private provisional: string[] | undefined;

  constructor(private readonly options: AnswerWriterOptions) {
    this.number = options.number;
    this.provisional = options.isProvisional === true ? [] : undefined;
  }

  add(batch: Batch, outputs: Outputs): void {
    const { index } = batch;
    // The log was replayed from an earlier batch on and answered anew: a new file voids the older notes.
    if (index <= this.lastIndex) this.endFile();
    if (this.notes.end > WAITING_BYTES_MAX) return;
    if (this.notes.end === 0) this.firstIndex = index;
    this.notes.add(batch, outputs);
    this.lastIndex = index;
    const isUrgent =
      (outputs.writes.services.size > 0 && this.provisional === undefined) ||
      this.notes.end > WAITING_BYTES_MAX;
    if (isUrgent && this.problem === undefined) this.write();
    else {
      this.timer ??= setTimeout(() => this.write(), this.problem === undefined ? WRITE_MS : RETRY_MS).unref();
    }
  }

  /** Writes the note of a batch now, if it is waiting. */
  flushThrough(index: number): void {
    if (index >= this.firstIndex && this.problem === undefined) this.write();
  }

  /** Lets the notes so far, and all later ones, count. */
  confirm(): void {
    this.write();
    const { provisional = [] } = this;
    this.provisional = undefined;
    for (const path of provisional) this.attempt(() => renameSync(path + PROVISIONAL, path));
    if (provisional.length > 0) this.options.onNewFile?.();
  }

  /** Writes the waiting notes, and discards those that were not confirmed. */
  async close(): Promise<void> {
    this.endFile();
    for (const path of this.provisional ?? []) this.attempt(() => rmSync(path + PROVISIONAL));
  }

  private endFile(): void {
    this.write();
    this.closeFile();
  }

  private write(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { notes } = this;
    if (notes.end === 0) return;
    this.attempt(() => {
      if (this.fileBytes > FILE_BYTES_MAX) this.closeFile();
      writeFileSync(this.file ?? this.begin(), notes.bytes.subarray(0, notes.end));
      this.fileBytes += notes.end;
      if (this.problem !== undefined) this.options.notice("reply digests are being written again");
      this.problem = undefined;
    });
    notes.clear();
  }

  private attempt(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.closeFile(); // A partly written note is then the end of its file.
      const { message } = error as Error;
      if (this.problem === undefined) {
        this.options.notice(
          `cannot write reply digests, so a later build has fewer replies to compare: ${message}`,
        );
      }
      this.problem = message;
    }
  }

  /** Opens the next file. If it gets no header, readers ignore it, and the next attempt replaces it. */
  private begin(): number {
    const { directory, onNewFile } = this.options;
    mkdirSync(directory, { recursive: true });
    const path = answerFilePath(directory, this.number);
    const file = (this.file = openSync(this.provisional === undefined ? path : path + PROVISIONAL, "w"));
    writeFileSync(file, encodeAnswerFileHeader(this.firstIndex));
    this.number++;
    this.fileBytes = 0;
    if (this.provisional === undefined) onNewFile?.();
    else this.provisional.push(path);
    return file;
  }

  private closeFile(): void {
    const { file } = this;
    this.file = undefined;
    if (file !== undefined) this.attempt(() => closeSync(file));
  }
}
