import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { checksum } from "../checksum.ts";
import type { Batch } from "../log/batches/batch.ts";
import { type Outputs, REPLIES_FRAME_HEADER_BYTES } from "../state-machine/tables/outputs.ts";
import { SystemTemplate } from "../state-machine/system-messages.ts";

/**
 * Notes of a node's answers, so that a later build cannot change them unnoticed. They go wherever their batches go: into copies,
 * the backup, captures and a log on NATS servers. Each batch with commands has one:
 *
 *     0 u32 checksum     CRC-32 of the bytes behind it
 *     4 u16 count        commands
 *     6 u16 writes       1 + the number of written parts; 0 if the build had no declared service, or noted no writes
 *     8 u53 index        of the batch
 *    16 u32 hash         of the batch, which identifies the log up to it: notes of other logs are ignored
 *    20 u32 digest       CRC-32 of all replies to the batch, and then all its events
 *    24 for each command, in order:
 *       0 u16 template   of the reply; 65,535: the service refused the command, 65,534: the cluster did
 *       2 u16 detail     the schema id of the reply, or the code of the refusal
 *       then for each part of a declared service that the batch has written:
 *       0 i32 id         of the part
 *       4 i32 digest     of its changes
 */
export const NOTE_HEADER_BYTES = 24;
export const NOTE_BYTES_PER_COMMAND = 4;

const WRITE_BYTES = 8;
const REFUSED_BY_CLUSTER = 65_534;
const INITIAL_BYTES = 65_536;

/** Stores the answers to a batch in a note. */
export interface AnswerKeeper {
  /** Adds the note of a batch. Hot path: once per batch. */
  add(batch: Batch, outputs: Outputs): void;
}

/** Notes in sequence, in memory that grows and is reused. Hot path: once per batch, a store per command. */
export class AnswerNotes implements AnswerKeeper {
  bytes: Uint8Array = new Uint8Array(INITIAL_BYTES);
  end = 0;
  private view = new DataView(this.bytes.buffer);

  clear(): void {
    this.end = 0;
  }

  /** Adds the note of a batch that was applied whole. A batch without commands gets none. */
  add(batch: Batch, outputs: Outputs): void {
    const { index, hash, count } = batch;
    if (outputs.runCount === 0) return;
    const from = this.end;
    const { known, written } = outputs.writes;
    const writesAt = from + NOTE_HEADER_BYTES + count * NOTE_BYTES_PER_COMMAND;
    const to = writesAt + written.length * WRITE_BYTES;
    if (to > this.bytes.length) this.grow(to);
    const { view } = this;
    view.setUint16(from + 4, count, true);
    view.setUint16(from + 6, known.size === 0 ? 0 : 1 + written.length, true);
    writeU53(view, from + 8, index);
    view.setUint32(from + 16, hash, true);
    view.setUint32(from + 20, outputs.checksum, true);
    this.addCommands(from + NOTE_HEADER_BYTES, outputs);
    for (let nth = 0; nth < written.length; nth++) {
      view.setInt32(writesAt + nth * WRITE_BYTES, written[nth].id, true);
      view.setInt32(writesAt + nth * WRITE_BYTES + 4, written[nth].digest, true);
    }
    view.setUint32(from, checksum(this.bytes.subarray(from + 4, to)), true);
    this.end = to;
  }

  private addCommands(from: number, { replies, runCount, runOffsets }: Outputs): void {
    const { view } = this;
    const { words } = replies;
    let at = from;
    for (let run = 0; run < runCount; run++) {
      const end = runOffsets[run + 1];
      for (let record = runOffsets[run] + REPLIES_FRAME_HEADER_BYTES; record < end;) {
        const word = record >> 2;
        const templateId = words[word + 4] >>> 16;
        const schemaId = words[word + 5] & 0xffff;
        const isRefusal = templateId === SystemTemplate.Rejected;
        const isByCluster = isRefusal && schemaId === SYSTEM_SCHEMA_ID;
        view.setUint16(at, isByCluster ? REFUSED_BY_CLUSTER : templateId, true);
        view.setUint16(at + 2, isRefusal ? words[word + 6] : schemaId, true);
        at += NOTE_BYTES_PER_COMMAND;
        record += words[word];
      }
    }
  }

  private grow(bytes: number): void {
    const grown = new Uint8Array(Math.max(bytes, this.bytes.length * 2));
    grown.set(this.bytes.subarray(0, this.end));
    this.bytes = grown;
    this.view = new DataView(grown.buffer);
  }
}

/** Stored note of one batch. */
export interface AnswerNote {
  readonly index: number;
  readonly hash: number;
  readonly digest: number;
  readonly count: number;
  /** Bytes of the note with its header. */
  readonly bytes: Uint8Array;
}

/** Notes, wherever they are kept. */
export interface NoteSource {
  /** Returns the note of a batch. Fast when callers ask for batches in order. */
  at(index: number, hash: number): AnswerNote | undefined;
}

/** Lists the notes in bytes that have one after the other. */
export function* notesIn(bytes: Uint8Array): Generator<AnswerNote> {
  for (let offset = 0, note; (note = noteAt(bytes, offset)) !== undefined; offset += note.bytes.length) {
    yield note;
  }
}

/** @returns `undefined` if no whole note begins there: a crash cut it off, or it is damaged */
export function noteAt(bytes: Uint8Array, offset: number): AnswerNote | undefined {
  if (offset + NOTE_HEADER_BYTES > bytes.byteLength) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, bytes.byteLength - offset);
  const count = view.getUint16(4, true);
  const length =
    NOTE_HEADER_BYTES +
    count * NOTE_BYTES_PER_COMMAND +
    Math.max(0, view.getUint16(6, true) - 1) * WRITE_BYTES;
  if (length > view.byteLength) return undefined;
  const note = bytes.subarray(offset, offset + length);
  if (checksum(note.subarray(4)) !== view.getUint32(0, true)) return undefined;
  const [hash, digest] = [view.getUint32(16, true), view.getUint32(20, true)];
  return { index: readU53(view, 8), hash, digest, count, bytes: note };
}

/** Copies a note for the same batch in another log, where it has this hash. */
export function noteForHash({ bytes }: AnswerNote, hash: number): Uint8Array {
  const copy = Uint8Array.from(bytes);
  const view = new DataView(copy.buffer);
  view.setUint32(16, hash, true);
  view.setUint32(0, checksum(copy.subarray(4)), true);
  return copy;
}

/** Kind of a reply, which is all that a note keeps of it. */
export interface AnswerKind {
  /** Schema id of the reply; 0 for the cluster's own. */
  readonly schemaId: number;
  readonly templateId: number;
  /** Code of the refusal; `undefined` if the command was not refused. */
  readonly rejectionCode: number | undefined;
}

/** Range of commands in a batch, one of which has another answer than before. */
export interface NoteDifference {
  /** Places in the batch, from 0; `first` and `last` are equal when the command is known. */
  readonly first: number;
  readonly last: number;
}

/** @returns `undefined` if both notes have the same answers */
export function differenceOf(then: AnswerNote, now: AnswerNote): NoteDifference | undefined {
  const [old, own] = [commandsOf(then), commandsOf(now)];
  for (let nth = 0; nth < then.count; nth++) {
    const at = nth * NOTE_BYTES_PER_COMMAND;
    if (old.getUint32(at, true) !== own.getUint32(at, true)) return { first: nth, last: nth };
  }
  // Another field of a reply or event: any command of the batch may have it.
  return then.digest === now.digest ? undefined : { first: 0, last: then.count - 1 };
}

/** False for a note of a build that had no declared service, or noted no writes. */
export function hasWrites({ bytes }: AnswerNote): boolean {
  return bytes[6] !== 0 || bytes[7] !== 0;
}

/** Lists the parts that a replay has written differently. Those that this build lacks are dropped, which it has to declare. */
export function differingWrites(then: AnswerNote, { known, written }: Outputs["writes"]): string[] {
  const from = then.count * NOTE_BYTES_PER_COMMAND;
  if (!hasWrites(then) || (written.length === 0 && NOTE_HEADER_BYTES + from === then.bytes.length)) return [];
  const view = commandsOf(then);
  const noted = new Map(written.map((part) => [part, 0]));
  for (let at = from; at < view.byteLength; at += WRITE_BYTES) {
    const part = known.get(view.getInt32(at, true));
    if (part !== undefined) noted.set(part, view.getInt32(at + 4, true));
  }
  return [...noted].flatMap(([part, digest]) => (part.digest === digest ? [] : [part.path]));
}

/** @param schemaId schema id of the command, which is that of its service's refusals */
export function answerKindAt(note: AnswerNote, nth: number, schemaId: number): AnswerKind {
  const view = commandsOf(note);
  const at = nth * NOTE_BYTES_PER_COMMAND;
  const template = view.getUint16(at, true);
  const detail = view.getUint16(at + 2, true);
  if (template !== REFUSED_BY_CLUSTER && template !== SystemTemplate.Rejected) {
    return { schemaId: detail, templateId: template, rejectionCode: undefined };
  }
  const isByCluster = template === REFUSED_BY_CLUSTER;
  return {
    schemaId: isByCluster ? SYSTEM_SCHEMA_ID : schemaId,
    templateId: SystemTemplate.Rejected,
    rejectionCode: detail,
  };
}

function commandsOf({ bytes }: AnswerNote): DataView {
  const { buffer, byteOffset, byteLength } = bytes;
  return new DataView(buffer, byteOffset + NOTE_HEADER_BYTES, byteLength - NOTE_HEADER_BYTES);
}
