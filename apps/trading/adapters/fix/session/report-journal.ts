import { FIX_RECENT_BYTES_MIN, REPORT_BYTES_MAX } from "@lockstep/domain/access/fix-sessions";
import { FixMessage, writeMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { Envelope, NumberedMessage } from "./envelope.ts";
import { ReferenceWriter } from "./event-references.ts";
import type { KeptReport } from "./session-log.ts";
import type { Report } from "./waiting-messages.ts";

/** Open order of which the log has only references to events. */
interface YoungOrder {
  readonly orderId: string;
  /** Its last report. */
  last: NumberedMessage | string;
  /** Time of its first report, and the bytes that were written before it. */
  readonly beganMs: number;
  readonly beganBytes: number;
}

/** Age up to which no order's state is stored. The log also has room for unconfirmed reports and one more record. */
const YOUNG_BYTES_MIN = 0.4 * FIX_RECENT_BYTES_MIN;
/** Share of a longer history that young orders may span. A full table shortens it gradually, by eighths. */
const YOUNG_SHARE = 0.25;
const YOUNG_MS_MAX = 600_000;
const NEARLY = 0.9;
/** Interval in which the young orders are looked through. */
const CHECK_MS = 1_000;
/** Size at which a record is full. A command has 64 KiB and 256 entries, and up to 16 joined messages may follow. */
const RECORD_BYTES_MAX = 36_000;
const RECORD_TEXTS_MAX = 200;

/**
 * Collects what the log needs in order to resend reports, and to continue at another gateway.
 *
 * Rejections and the reports of conditional orders, icebergs, lists, algo orders and busts are stored in full.
 *
 * A report that follows from one event is kept as a reference to it. Building it again takes the order's earlier events, so
 * this holds only while an order is young, and all of its reports are references. After that the log stores the order's
 * state, and the text of its further reports, like that of messages which follow from no event.
 */
export class ReportJournal {
  readonly #envelope: Envelope;
  readonly #takesReferences: boolean;
  readonly #references = new ReferenceWriter();
  readonly #young = new Map<string, YoungOrder>();
  /** Time, and number of written bytes, before which no young order began. */
  #sinceMs = -Infinity;
  #sinceBytes = -Infinity;
  /** Time at which these were exact. */
  #checkedMs = -Infinity;
  #texts: KeptReport[] = [];
  #recordBytes = 0;
  /** Bytes of all messages so far. */
  writtenBytes = 0;

  /** @param takesReferences false for a session that a gateway of version 3 may continue */
  constructor(envelope: Envelope, takesReferences: boolean) {
    this.#envelope = envelope;
    this.#takesReferences = takesReferences;
  }

  get isFull(): boolean {
    return this.#recordBytes >= RECORD_BYTES_MAX || this.#texts.length >= RECORD_TEXTS_MAX;
  }

  /** Takes an order that an earlier gateway has left without its state, which is stored with the next records. */
  adopt(orderId: string, text: string, beganMs: number): void {
    this.#young.set(orderId, { orderId, last: text, beganMs, beganBytes: -Infinity });
  }

  /**
   * Begins a record with the states of the orders that have come of age.
   *
   * @param keptBytes length of the history that the log keeps
   * @param isClosing true to store all, so that the next connection needs few events
   */
  begin(nowMs: number, keptBytes: number, isClosing: boolean): void {
    const youngBytesMax = Math.max(YOUNG_BYTES_MIN, YOUNG_SHARE * keptBytes);
    const mayBeOld = this.writtenBytes - this.#sinceBytes > youngBytesMax;
    if (!mayBeOld && !isClosing && nowMs - this.#checkedMs < CHECK_MS) return;
    [this.#checkedMs, this.#sinceMs, this.#sinceBytes] = [nowMs, nowMs, this.writtenBytes];
    // Some that are nearly of age go too, so that the next record need not look again.
    const bytesMax = mayBeOld ? NEARLY * youngBytesMax : youngBytesMax;
    for (const { orderId, last, beganMs, beganBytes } of this.#young.values()) {
      const isOld = this.writtenBytes - beganBytes > bytesMax || nowMs - beganMs > YOUNG_MS_MAX;
      if (this.isFull || !(isOld || isClosing)) {
        [this.#sinceMs, this.#sinceBytes] = [Math.min(nowMs, beganMs), beganBytes];
        return;
      }
      this.#young.delete(orderId);
      const text = this.#keptTextOf(last);
      this.#addText({ number: 0, orderId, isOpen: true, text });
    }
  }

  /** Adds a message that is about to be sent. */
  add(message: NumberedMessage, report: Report): void {
    const { number, timeMs: nowMs } = message;
    const { orderId = "0", isOpen = false, isFirst = false, reference, memo = "" } = report;
    const young = this.#young.get(orderId);
    if (reference === undefined || !this.#takesReferences || (young === undefined && !isFirst)) {
      const text = this.#keptTextOf(message, memo);
      this.#young.delete(orderId);
      this.writtenBytes += text.length;
      return this.#addText({ number, orderId, isOpen, text: this.#takesReferences ? text + memo : text });
    }
    if (!isOpen) this.#young.delete(orderId);
    else if (young !== undefined) young.last = message;
    else this.#young.set(orderId, { orderId, last: message, beganMs: nowMs, beganBytes: this.writtenBytes });
    const bytes = this.#references.add(reference, number, nowMs, this.#sinceMs);
    this.#recordBytes += bytes;
    this.writtenBytes += bytes;
  }

  /** Ends a record. References come first: an order's texts are later than its references. */
  take(): KeptReport[] {
    this.#recordBytes = 0;
    return [...this.#references.take(), ...this.#texts.splice(0)];
  }

  /** Long ids beside long custom fields exceed an entry of the log. Its refusal would end the session again and again. */
  #keptTextOf(message: NumberedMessage | string, memo = ""): string {
    const text = typeof message === "string" ? message : this.#envelope.textOf(message);
    if (text.length + memo.length <= REPORT_BYTES_MAX) return text;
    return writeMessage(
      FixMessage.parse(text)
        .fields.slice(2, -1)
        .filter(([tag]) => tag !== Tag.CustomFields),
    );
  }

  #addText(report: KeptReport): void {
    this.#texts.push(report);
    this.#recordBytes += report.text.length;
  }
}
