import { writeTime } from "../codec/fix-time.ts";
import { type Field, FixMessage, writeFields, writeMessage } from "../codec/message.ts";
import { Fragment, MessageWriter } from "../codec/message-writer.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { KeptReport } from "./session-log.ts";

/** Fields behind the header: written ones, or an object that writes them when the message has its SendingTime. */
export type Body = string | { writeTo(writer: MessageWriter, sendingMs: number): void };

/** Message that has its place in the session. */
export interface NumberedMessage {
  readonly type: string;
  readonly number: number;
  /** SendingTime, in milliseconds since 1970. */
  readonly timeMs: number;
  readonly body: Body;
}

const single = new MessageWriter();

/** Writes the headers of a session's messages, also of those that it sends again. */
export class Envelope {
  readonly #names: string;
  /** Header before MsgSeqNum of the most frequent message. */
  readonly #reportHead: Fragment;

  /** @param names CompIDs and other fields of the header that all messages have */
  constructor(names: readonly Field[]) {
    this.#names = writeFields(names);
    this.#reportHead = new Fragment(writeFields([[Tag.MsgType, MsgType.ExecutionReport], ...names]));
  }

  /** Adds a message to those of a writer. */
  write(writer: MessageWriter, { type, number, timeMs, body }: NumberedMessage): void {
    if (type === MsgType.ExecutionReport) writer.begin().fragment(this.#reportHead);
    else writer.begin().field(Tag.MsgType, type).written(this.#names);
    writer.integer(Tag.MsgSeqNum, number).time(Tag.SendingTime, timeMs);
    if (typeof body === "string") writer.written(body);
    else body.writeTo(writer, timeMs);
    writer.end();
  }

  textOf(message: NumberedMessage): string {
    this.write(single.clear(), message);
    return single.text();
  }

  /** Writes the messages from one number until before another one again: the kept ones, and gap fills between them. */
  *resend(kept: readonly KeptReport[], from: number, end: number, nowMs: () => number): Iterable<string> {
    let next = from;
    for (const { number, text } of kept) {
      const timeMs = nowMs();
      yield this.#gapFill(next, number, timeMs) + repeated(text, writeTime(timeMs));
      next = number + 1;
    }
    yield this.#gapFill(next, end, nowMs());
  }

  #gapFill(from: number, until: number, timeMs: number): string {
    if (from >= until) return "";
    const fields: Field[] = [
      [Tag.PossDupFlag, "Y"],
      [Tag.OrigSendingTime, writeTime(timeMs)],
      [Tag.GapFillFlag, "Y"],
      [Tag.NewSeqNo, String(until)],
    ];
    return this.textOf({ type: MsgType.SequenceReset, number: from, timeMs, body: writeFields(fields) });
  }
}

/** Marks a sent message as a repetition. */
function repeated(text: string, time: string): string {
  const { fields } = FixMessage.parse(text);
  return writeMessage(
    fields
      .slice(
        2,
        fields.findIndex(([tag]) => tag === Tag.CheckSum),
      )
      .flatMap((field) => {
        if (field[0] !== Tag.SendingTime) return [field];
        return [
          [Tag.PossDupFlag, "Y"],
          // The clock of the gateway before may have been a little ahead, and a client refuses a later OrigSendingTime.
          [Tag.SendingTime, time < field[1] ? field[1] : time],
          [Tag.OrigSendingTime, field[1]],
        ] satisfies Field[];
      }),
  );
}
