import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Batch } from "../log/batches/batch.ts";
import { CommandCursor } from "../log/batches/command-cursor.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { type ReplayLog, skipsIn } from "../state-machine/replay.ts";
import type { HandlerFailure } from "../state-machine/services/service-context.ts";
import { schemaIdOf } from "../state-machine/system-messages.ts";
import { commandOutputs, messageOf } from "../time-travel/command-outputs.ts";
import {
  type AnswerKind,
  answerKindAt,
  AnswerNotes,
  differenceOf,
  differingWrites,
  hasWrites,
  noteAt,
  type NoteSource,
} from "./answer-notes.ts";

/** Command to which this build gives another answer than the stored one, or for which it publishes or writes something else. */
export interface AnswerDifference {
  /** Index of the command's batch. */
  readonly index: number;
  /** Position of the command, or of the first one that it may be. */
  readonly position: number;
  /** Position of the last command that it may be: one digest covers all answers to a batch. */
  readonly lastPosition: number;
  readonly sessionId: number;
  readonly correlationId: number;
  readonly principalId: number;
  /** SBE message of the command. */
  readonly command: DataView;
  readonly was: AnswerKind;
  /** SBE message of the reply that this build gives. */
  readonly is: DataView;
  /** True if only `writes` differ. */
  readonly hasSameOutputs?: boolean;
  /** Declared services whose handlers have run in the batch. */
  readonly services?: readonly string[];
  /** Parts of declared services that this build writes differently. */
  readonly writes?: readonly string[];
  /** Exception of a handler in this batch of the replay, which may be the cause. */
  readonly failure?: HandlerFailure | undefined;
}

const READ_BYTES = 1_048_576;

/** Compares the answers of a replay with the stored notes of the first answers. */
export class AnswerComparison {
  /** Commands whose answers were compared. */
  compared = 0;
  /** Index of the last batch whose note had all that this build would note. */
  completeIndex = 0;
  private readonly notes = new AnswerNotes();
  /** First index to compare. The log skips a command before it, so earlier answers may depend on that command. */
  private comparedFrom = 0;

  constructor(
    private readonly stored: NoteSource,
    private readonly log: ReplayLog,
  ) {}

  /**
   * Compares the outputs of a batch; a replay that ends within it cannot be compared.
   *
   * @returns `undefined` when nothing differs, or the batch has no note
   */
  compare(batch: Batch, outputs: Outputs): AnswerDifference | undefined {
    const { index, hash, count, firstPosition } = batch;
    if (index < this.comparedFrom || count === 0 || outputs.position !== firstPosition + count - 1) return;
    const then = this.stored.at(index, hash);
    if (then === undefined) return undefined;
    this.notes.clear();
    this.notes.add(batch, outputs);
    const now = noteAt(this.notes.bytes, 0)!;
    this.compared += count;
    if (hasWrites(then) || !hasWrites(now)) this.completeIndex = index;
    const ofOutputs = differenceOf(then, now);
    const writes = differingWrites(then, outputs.writes);
    const found = ofOutputs ?? (writes.length > 0 ? { first: 0, last: count - 1 } : undefined);
    if (found === undefined) return undefined;

    const copy = batch.wrap(Uint8Array.from(batch.bytes)); // Reading further in the log may overwrite the caller's bytes.
    this.comparedFrom = this.lastSkipOf(copy);
    if (this.comparedFrom > 0) return undefined;
    const command = new CommandCursor(copy);
    while (command.position < firstPosition + found.first) command.next();
    const { position, sessionId, correlationId, principalId, messageOffset, messageLength } = command;
    const message = copy.bytes.subarray(messageOffset, messageOffset + messageLength);
    return {
      index,
      position,
      lastPosition: firstPosition + found.last,
      sessionId,
      correlationId,
      principalId,
      command: new DataView(message.buffer, message.byteOffset, message.byteLength),
      was: answerKindAt(then, found.first, schemaIdOf(copy.view, messageOffset)),
      is: messageOf(commandOutputs(outputs, copy)[found.first].reply),
      ...(writes.length > 0 && { writes }),
      hasSameOutputs: ofOutputs === undefined,
      services: [...outputs.writes.services],
    };
  }

  /**
   * Returns the index of the last batch that skips a command after this one: every answer in between was given anew. 0
   * without such a batch.
   */
  private lastSkipOf({ index, firstPosition, count }: Batch): number {
    let last = 0;
    const batch = new Batch();
    for (let next = index + 1; next <= this.log.lastIndex;) {
      next = this.log.read(next, READ_BYTES, (bytes, at) => {
        const isSkip = skipsIn(batch.wrap(bytes)).some(({ position }) => position < firstPosition + count);
        if (isSkip) last = at;
      });
    }
    return last;
  }
}

/**
 * Stops a start: this build would change answers that clients have. The message serves programs without the contracts;
 * with them, `difference` gives the names of command and answers.
 */
export class AnswersDifferError extends CodedError {
  constructor(readonly difference: AnswerDifference) {
    const { position, command, was, writes } = difference;
    super(
      "ANSWERS_DIFFER",
      `position ${position}: the command with schema ${command.getUint16(4, true)}, template ${command.getUint16(2, true)} ` +
        `was answered with template ${was.templateId}, and this build ${writes === undefined ? "answers" : `writes ${writes.join(", ")}`} otherwise`,
    );
  }
}
