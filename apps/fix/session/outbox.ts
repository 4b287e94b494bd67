import { writeTime } from "../codec/fix-time.ts";
import { type Field, writeFields } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { Envelope } from "./envelope.ts";
import { ReportWindow } from "./report-window.ts";
import type { KeptReport, Progress, SessionLog } from "./session-log.ts";
import { type Report, type Waiting, WaitingMessages } from "./waiting-messages.ts";

/** Numbers that the log reserves ahead for messages that it does not keep, such as heartbeats and market data. */
const NUMBERS_AHEAD = 1_000;
/** Messages that may wait for a client's confirmation. The client gets the reports after its next Logon. */
const WAITING_MAX = 100_000;

export interface OutboxOptions {
  readonly log: Pick<SessionLog, "begin" | "nowMs" | "record" | "reports">;
  readonly envelope: Envelope;
  /** Accounts of the session; the log forgets the places of others. */
  readonly accountIds: readonly number[];
  /** Number of reports that the log has of earlier connections. */
  readonly earlierCount: number;
  readonly write: (text: string) => void;
  /** Returns the number of the client's first message that is not answered yet. */
  readonly firstUnanswered: () => number;
  /** Called when the log no longer takes messages from this gateway, or the client takes none. */
  readonly onFailed: (error: Error) => void;
}

/**
 * Numbers a session's messages, and sends them in order. Reports are in the log before the client gets them, in one
 * command with the progress that they make: all that arrive while the log takes some go together with the next one.
 */
export class Outbox {
  readonly #options: OutboxOptions;
  readonly #waiting: WaitingMessages;
  readonly #window: ReportWindow;
  /** Numbers that the client wants again, from the first one until before the second one. */
  readonly #resends: (readonly [from: number, end: number])[] = [];
  /** Number of the next message. */
  #next: number;
  /** First number that the log has not reserved. */
  #reserved: number;
  /** Progress that the sent messages have made. */
  #nextIncoming: number;
  readonly #places: Map<number, string>;
  #isUnsaved = false;
  #isSaveDue = false;
  /** `failed`: the log may have a record whose messages the client lacks, so that no further one may follow it. */
  #state: "open" | "failed" | "closed" = "open";
  /** True if there may be something to send or save. */
  #isWanted = false;
  #isSending = false;
  #sending: Promise<void> = Promise.resolve();

  constructor(options: OutboxOptions) {
    const { nextIncoming, nextOutgoing, places } = options.log.begin;
    this.#options = options;
    this.#waiting = new WaitingMessages(options.envelope.bytesMax);
    this.#window = new ReportWindow(options.earlierCount);
    this.#next = nextOutgoing;
    this.#reserved = nextOutgoing;
    this.#nextIncoming = nextIncoming;
    this.#places = new Map([...places].filter(([accountId]) => options.accountIds.includes(accountId)));
  }

  /** @param report undefined for a message that is not sent again */
  send(type: string, fields: readonly Field[], report?: Report): void {
    this.#add({ type, body: writeFields(fields), report });
    if (this.#waiting.count !== WAITING_MAX) return;
    this.#options.onFailed(new Error("too many messages wait for the answer to a TestRequest: log on again"));
  }

  /** Notes that an account's events up to a place need no further report. */
  notePlace(accountId: number, place: string): void {
    this.#add({ accountId, place });
  }

  /** Records the messages and places that a function adds in one command: the next gateway has all, or none. */
  together(add: () => void): void {
    this.#waiting.join(add);
  }

  /** Sends a Logout as the last message. @param onSent called also if the log allows no further message */
  logOut(text: string, onSent: () => void): void {
    const body = writeFields([[Tag.Text, text]]);
    if (this.#state === "closed") return onSent();
    if (this.#state === "open") return this.#add({ type: "5", body, onSent });
    const { envelope, log, write } = this.#options;
    if (this.#next < this.#reserved) write(envelope.wrap("5", this.#next++, writeTime(log.nowMs()), body));
    onSent();
  }

  /** Takes the client's answer to a TestRequest: it has all reports before that. */
  confirm(testId: string): void {
    this.#window.confirm(testId);
    this.#wake();
  }

  /** Sends recorded messages again, and closes the gaps between them. @param to 0 for all */
  sendAgain(from: number, to: number): void {
    // Number 0 stands for states of orders, which had another number before.
    this.#resends.push([Math.max(1, from), to === 0 ? this.#next : Math.min(to + 1, this.#next)]);
    this.#wake();
  }

  /** Saves the progress that no report has taken into the log. Call it at least once a second. */
  save(): void {
    this.#isSaveDue = true;
    this.#wake();
  }

  /** Saves the progress when the connection is lost, and gives unused numbers back to the log. */
  async close(): Promise<void> {
    if (this.#state === "open") {
      this.#advance([]);
      this.#state = "closed";
    }
    await this.#sending;
    if (this.#state === "failed") return;
    await this.#options.log.record(this.#progress(this.#next));
  }

  #add(waiting: Omit<Waiting, "nextIncoming" | "isJoined">): void {
    if (this.#state !== "open") return;
    this.#waiting.add(waiting, this.#options.firstUnanswered());
    this.#wake();
  }

  #wake(): void {
    this.#isWanted = true;
    if (this.#isSending) return;
    this.#isSending = true;
    this.#sending = this.#sendAll();
  }

  async #sendAll(): Promise<void> {
    try {
      while (this.#isWanted && this.#state === "open") {
        await new Promise(setImmediate); // Further messages of this turn go with the first one.
        this.#isWanted = false;
        if (this.#resends.length > 0) await this.#resend();
        if (this.#state === "open") await this.#sendSome();
      }
    } catch (error) {
      this.#state = "failed";
      this.#options.onFailed(error as Error);
    } finally {
      this.#isSending = false;
    }
  }

  async #resend(): Promise<void> {
    const { envelope, log, write } = this.#options;
    const kept = await log.reports();
    for (const [from, end] of this.#resends.splice(0)) write(envelope.repeat(kept, from, end, log.nowMs()));
    this.#window.forgetQuestions();
  }

  async #sendSome(): Promise<void> {
    const { envelope, log, write } = this.#options;
    const inOrder = this.#waiting.take(this.#window.room);
    const isBlocked = inOrder.length === 0 && this.#waiting.count > 0;
    const hasNewAccount = this.#advance(inOrder);
    const batch = isBlocked ? this.#waiting.takePlain() : inOrder;
    const time = writeTime(log.nowMs());
    const reports: KeptReport[] = [];
    let all = "";
    for (const { type, body = "", report } of batch) {
      if (type === undefined) continue;
      const number = this.#next++;
      const text = envelope.wrap(type, number, time, body);
      if (report) {
        reports.push({ number, orderId: report.orderId ?? "0", isOpen: report.isOpen ?? false, text });
      }
      all += text;
    }
    const onSent = batch.at(-1)?.onSent;
    const testId = onSent ? undefined : this.#window.add(reports.length, isBlocked);
    if (testId) all += envelope.wrap("1", this.#next++, time, writeFields([[Tag.TestReqID, testId]]));
    const isSaved =
      reports.length > 0 ||
      hasNewAccount ||
      this.#next > this.#reserved ||
      (this.#isSaveDue && this.#isUnsaved);
    this.#isSaveDue = false;
    if (isSaved) {
      const reserved = this.#next + NUMBERS_AHEAD;
      this.#isUnsaved = false;
      await log.record(this.#progress(reserved), reports);
      this.#reserved = reserved;
    }
    if (all !== "") write(all);
    if (onSent) this.#state = "closed";
    onSent?.();
    this.#isWanted ||= batch.length > 0 && this.#waiting.count > 0;
  }

  /** Takes the progress of messages that are sent now. @returns true if an account has got its first place */
  #advance(batch: readonly Waiting[]): boolean {
    const { size } = this.#places;
    for (const { accountId, place } of batch) {
      if (place === undefined) continue;
      this.#places.set(accountId!, place);
      this.#isUnsaved = true;
    }
    const isAll = this.#waiting.count === 0;
    const nextIncoming = isAll
      ? this.#options.firstUnanswered()
      : (batch.at(-1)?.nextIncoming ?? this.#nextIncoming);
    this.#isUnsaved ||= nextIncoming !== this.#nextIncoming;
    this.#nextIncoming = nextIncoming;
    return this.#places.size > size;
  }

  #progress(nextOutgoing: number): Progress {
    return { nextIncoming: this.#nextIncoming, nextOutgoing, places: this.#places };
  }
}
