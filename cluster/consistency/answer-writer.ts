import { mkdirSync } from "node:fs";
import { type FileHandle, open, unlink } from "node:fs/promises";
import type { Batch } from "../log/batches/batch.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { answerFilePath, encodeAnswerFileHeader } from "./answer-files.ts";
import { type AnswerKeeper, AnswerNotes } from "./answer-notes.ts";

/**
 * Interval of the writes. A crash of the process loses the notes of this time; a crash of the machine, those that its
 * system had not written.
 */
const WRITE_MS = 20;
const RETRY_MS = 10_000;
const FILE_BYTES_MAX = 16_777_216;
/** Most bytes that wait for a disk that takes nothing. Further batches get no note. */
const WAITING_BYTES_MAX = 4_194_304;

interface AnswerWriterOptions {
  /** Directory of the notes. */
  readonly directory: string;
  /** Number of the first new file. */
  readonly number: number;
  /** Called when the disk begins to refuse notes, and when it takes them again. */
  readonly notice: (message: string) => void;
  /** Called when a new file begins: older ones may be superfluous. */
  readonly onNewFile?: () => void;
}

/**
 * Writes notes of answers in the background. If the disk is full or read-only, there are none, and the node goes on.
 */
export class AnswerWriter implements AnswerKeeper {
  private number: number;
  private notes = new AnswerNotes();
  private spare: AnswerNotes | undefined;
  private firstIndex = 0;
  private lastIndex = 0;
  private file: FileHandle | undefined;
  private fileBytes = 0;
  private timer: NodeJS.Timeout | undefined;
  private written: Promise<void> = Promise.resolve();
  /** Buffers on their way to the disk. */
  private writing = 0;
  /** Why the last write has failed. */
  problem: string | undefined;

  constructor(private readonly options: AnswerWriterOptions) {
    this.number = options.number;
  }

  add(batch: Batch, outputs: Outputs): void {
    const { index } = batch;
    if (index <= this.lastIndex) this.beginAgain();
    if (this.notes.end > WAITING_BYTES_MAX) return;
    if (this.notes.end === 0) this.firstIndex = index;
    this.notes.add(batch, outputs);
    this.lastIndex = index;
    this.writeSoon();
  }

  async close(): Promise<void> {
    this.write();
    await this.written;
    clearTimeout(this.timer);
    await this.closeFile();
  }

  private writeSoon(): void {
    if (this.writing > 0) return;
    this.timer ??= setTimeout(() => this.write(), this.problem === undefined ? WRITE_MS : RETRY_MS).unref();
  }

  /**
   * Begins a new file, because the log was replayed from an earlier batch on and answered anew: the older notes of it
   * are void.
   */
  private beginAgain(): void {
    this.write();
    this.written = this.written.then(() => this.closeFile());
  }

  private write(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { notes, firstIndex } = this;
    if (notes.end === 0) return;
    this.notes = this.spare ?? new AnswerNotes();
    this.spare = undefined;
    this.writing++;
    this.written = this.written.then(async () => {
      await this.append(notes.bytes.subarray(0, notes.end), firstIndex);
      notes.clear();
      this.spare = notes;
      this.writing--;
      if (this.notes.end > 0) this.writeSoon();
    });
  }

  private async append(bytes: Uint8Array, firstIndex: number): Promise<void> {
    const { notice } = this.options;
    try {
      if (this.fileBytes > FILE_BYTES_MAX) await this.closeFile();
      this.file ??= await this.begin(firstIndex);
      await this.file.appendFile(bytes);
      this.fileBytes += bytes.byteLength;
      if (this.problem !== undefined) notice("reply digests are being written again");
      this.problem = undefined;
    } catch (error) {
      await this.closeFile(); // A partly written note is then the end of its file.
      const { message } = error as Error;
      if (this.problem === undefined) {
        notice(`cannot write reply digests, so a later build has fewer replies to compare: ${message}`);
      }
      this.problem = message;
    }
  }

  private async begin(firstIndex: number): Promise<FileHandle> {
    const { directory, onNewFile } = this.options;
    mkdirSync(directory, { recursive: true });
    const path = answerFilePath(directory, this.number);
    const file = await open(path, "wx");
    try {
      await file.appendFile(encodeAnswerFileHeader(firstIndex));
    } catch (error) {
      await file.close();
      await unlink(path);
      throw error;
    }
    this.number++;
    this.fileBytes = 0;
    onNewFile?.();
    return file;
  }

  private async closeFile(): Promise<void> {
    const { file } = this;
    this.file = undefined;
    await file?.close().catch(() => {}); // The node does not depend on the file.
  }
}
