import type { Service } from "@lockstep/domain/contract/context";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import type { RejectedCommand } from "@lockstep/domain/contract/projection";
import { commandHeaderBytes } from "../../log/batches/batch.ts";
import { OutputBuffer, RECORD_HEADER_BYTES, RecordFlag, RecordStamp } from "./outputs.ts";

/**
 * The rejected commands of a batch, for the history. They are no events: no subscriber gets them, they take no step, and no
 * digest covers them, so every log replays as it was recorded. They have the whole command, and so stay in memory.
 *
 * Behind the header of a record (outputs.ts):
 *
 *     0 f64 timeUs       cluster time
 *     8 u32 principalId
 *    12 u32 replyOffset  from 0
 *    16 the command's SBE message, then the reply's; both padded
 */
export class RejectedCommands extends OutputBuffer {
  constructor() {
    super(new RecordStamp());
  }

  /**
   * Adds a command with its reply. Hot path under a flood of rejections.
   *
   * @param command offset of the command's header in `view`
   * @param reply offset of the reply's record in `replies`
   */
  add(view: DataView, command: number, replies: OutputBuffer, reply: number, at: Moment): void {
    const message = command + commandHeaderBytes(view.getUint8(command + 2));
    const end = command + view.getUint16(command, true) * 8;
    const replyOffset = MESSAGE_OFFSET + end - message;
    this.stamp.at(at.position);
    const offset = this.claim(replyOffset + replies.end - reply - RECORD_HEADER_BYTES);
    const { words } = this;
    this.view.setFloat64(offset, at.now, true);
    let word = (offset >> 2) + 2;
    words[word++] = view.getInt32(command + 4, true);
    words[word++] = replyOffset;
    for (let read = message; read < end; read += 4) words[word++] = view.getInt32(read, true);
    for (let read = reply + RECORD_HEADER_BYTES; read < replies.end; read += 4) {
      words[word++] = replies.words[read >> 2];
    }
  }
}

interface Moment {
  readonly position: number;
  readonly now: number;
}

/**
 * True if the reply in a record rejects its command for good, or may reject a part of it. A retry that gets the first reply
 * again does not count. Hot path: once per command.
 */
export function isRejection(
  { words, view }: OutputBuffer,
  record: number,
  services: readonly ({ readonly service: Service } | undefined)[],
): boolean {
  const word = record >> 2;
  const schemaId = words[word + 5] & 0xffff;
  const isRejected =
    words[word + 4] >>> 16 === REJECTED_TEMPLATE_ID
      ? schemaId !== SYSTEM_SCHEMA_ID || FINAL_CODES.has(words[word + 6] & 0xffff)
      : services[schemaId]?.service.mayRejectInPart?.(view, record + RECORD_HEADER_BYTES) === true;
  return isRejected && ((words[word + 1] >>> 16) & RecordFlag.Duplicate) === 0;
}

/** Reads a record. The result is valid as long as the view. */
export function rejectedCommandAt(view: DataView, record: number): RejectedCommand & { timeUs: number } {
  const offset = record + RECORD_HEADER_BYTES;
  return {
    view,
    timeUs: view.getFloat64(offset, true),
    principalId: view.getUint32(offset + 8, true),
    commandOffset: offset + MESSAGE_OFFSET,
    replyOffset: offset + view.getUint32(offset + 12, true),
  };
}

const MESSAGE_OFFSET = 16;

/** After the cluster's other rejections, clients send the command again, or it has been applied before. */
const FINAL_CODES: ReadonlySet<number> = new Set([
  SystemRejection.IDEMPOTENCY_CONFLICT,
  SystemRejection.SKIPPED,
  SystemRejection.COMMAND_FAILED,
]);
