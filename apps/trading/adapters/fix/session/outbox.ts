import { type Field, writeFields } from "../codec/message.ts";
import { MessageWriter } from "../codec/message-writer.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { Body, Envelope } from "./envelope.ts";
import { ReportJournal } from "./report-journal.ts";
import { BYTES_PER_REPORT, ReportWindow } from "./report-window.ts";
import type { KeptReport, Progress, SessionLog } from "./session-log.ts";
import { JOINED_MAX, type Report, type Waiting, WaitingMessages } from "./waiting-messages.ts";

/** Numbers that the log reserves ahead for messages that it does not keep, such as heartbeats and market data. */
const NUMBERS_AHEAD = 1_000;
/** Messages that may wait for a client's confirmation. The client gets the reports after its next Logon. */
const WAITING_MAX = 100_000;
/** Characters of resent messages that are written before the client must have read some. */
const RESENT_TOGETHER = 2 ** 18;

/** Shared by all sessions: each takes its messages out before it waits. */
const writer = new MessageWriter();

export interface OutboxOptions {
  readonly log: Pick<SessionLog, "begin" | "keptBytes" | "nowMs" | "record" | "series">;
  /** Reads the sent messages from one number until before another one. */
  readonly sentBetween: (from: number, end: number) => Promise<readonly KeptReport[]>;
  readonly envelope: Envelope;
  /** Accounts of the session; the log forgets the places of others. */
  readonly accountIds: readonly number[];
  /** Entries that the log has of earlier connections. */
  readonly earlier: readonly KeptReport[];
  readonly write: (text: string) => void;
  /** Resolves when the client has read most of what was written, or is gone. */
  readonly drained: () => Promise<void>;
  /** Returns the number of the client's first message that is not answered yet. */
  readonly firstUnanswered: () => number;
  /** Called when the log no longer takes messages from this gateway, or the client takes none. */
  readonly onFailed: (error: Error) => void;
}

/**
 * Numbers a session's messages, and sends them in order. Reports are in the log before the client gets them, in one
 * command with the progress that they make: all that arrive while the log takes some go together with the next one.
 */
export class SessionOutbox {
  readonly journal: ReportJournal;
  readonly #options: OutboxOptions;
  readonly #waiting = new WaitingMessages();
  readonly #window: ReportWindow;
  /** Numbers that the client wants again, from the first one until before the second one. */
  readonly #resends: (readonly [from: number, end: number])[] = [];
  /** Number of the next message. */
  #nextSenderSeqNum: number;
  /** First number that the log has not reserved. */
  #reserved: number;
  /** Progress that the sent messages have made. */
  #nextTargetSeqNum: number;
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
    const { nextTargetSeqNum, nextSenderSeqNum, places } = options.log.begin;
    this.#options = options;
    this.journal = new ReportJournal(options.envelope, options.log.series !== 0);
    const sent = options.earlier.filter(({ number }) => number > 0);
    this.#window = new ReportWindow(
      this.#weigh(
        sent.length,
        sent.reduce((sum, { text }) => sum + text.length, 0),
      ),
    );
    this.#nextSenderSeqNum = nextSenderSeqNum;
    this.#reserved = nextSenderSeqNum;
    this.#nextTargetSeqNum = nextTargetSeqNum;
    this.#places = new Map([...places].filter(([accountId]) => options.accountIds.includes(accountId)));
  }

  /** @param report undefined for a message that is not sent again */
  send(type: string, fields: readonly Field[], report?: Report): void {
    this.sendBody(type, writeFields(fields), report);
  }

  sendBody(type: string, body: Body, report?: Report): void {
    this.#add(type, body, report);
  }

  /** Notes that an account's events up to a place need no further report. */
  notePlace(accountId: number, place: string): void {
    if (this.#state !== "open") return;
    this.#waiting.addPlace(accountId, place, this.#options.firstUnanswered());
    this.#onAdded();
  }

  /** Records the messages and places that a function adds in one command: the next gateway has all, or none. */
  together(add: () => void): void {
    this.#waiting.join(add);
  }

  /** Sends a Logout as the last message. @param onSent called also if the log allows no further message */
  logOut(text: string, onSent: () => void): void {
    const body = writeFields([[Tag.Text, text]]);
    if (this.#state === "closed") return onSent();
    if (this.#state === "open") return this.#add(MsgType.Logout, body, undefined, onSent);
    const { envelope, log, write } = this.#options;
    if (this.#nextSenderSeqNum < this.#reserved) {
      const number = this.#nextSenderSeqNum++;
      write(envelope.textOf({ type: MsgType.Logout, number, timeMs: log.nowMs(), body }));
    }
    onSent();
  }

  /** Stops recording, because another connection has the session. Only a Logout may follow. */
  abandon(): void {
    if (this.#state === "open") this.#state = "failed";
  }

  /** Takes the client's answer to a TestRequest: it has all reports before that. */
  confirm(testId: string): void {
    this.#window.confirm(testId);
    this.#wake();
  }

  /** Sends recorded messages again, and closes the gaps between them. @param to 0 for all */
  resend(from: number, to: number): void {
    // Number 0 stands for states of orders, which had another number before.
    this.#resends.push([
      Math.max(1, from),
      to === 0 ? this.#nextSenderSeqNum : Math.min(to + 1, this.#nextSenderSeqNum),
    ]);
    this.#wake();
  }

  /** Saves the progress that no report has taken into the log. Call it at least once a second. */
  save(): void {
    this.#isSaveDue = true;
    this.#wake();
  }

  /**
   * Saves the progress when the connection is lost, and gives unused numbers back to the log.
   *
   * @returns false if another gateway may have the session
   */
  async close(): Promise<boolean> {
    if (this.#state === "open") {
      this.#advance([]);
      this.#state = "closed";
    }
    await this.#sending;
    if (this.#state === "failed") return false;
    const { log } = this.#options;
    for (let isDone = false; !isDone;) {
      this.journal.begin(log.nowMs(), log.keptBytes, true);
      isDone = !this.journal.isFull;
      await log.record(this.#progress(this.#nextSenderSeqNum), this.journal.take());
    }
    return true;
  }

  #add(type: string, body: Body, report: Report | undefined, onSent?: () => void): void {
    if (this.#state !== "open") return;
    this.#waiting.add(type, body, report, onSent, this.#options.firstUnanswered());
    this.#onAdded();
  }

  #onAdded(): void {
    this.#wake();
    if (this.#waiting.count !== WAITING_MAX) return;
    this.#options.onFailed(new Error("too many messages wait for the answer to a TestRequest: log on again"));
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
        // Further messages of the same task go with the first one, while their orders are still in the CPU's cache.
        await new Promise((resolve) => process.nextTick(resolve));
        this.#isWanted = false;
        if (this.#resends.length > 0) await this.#answerResends();
        if (this.#state === "open") await this.#sendSome();
      }
    } catch (error) {
      this.#state = "failed";
      this.#options.onFailed(error as Error);
    } finally {
      this.#isSending = false;
    }
  }

  async #answerResends(): Promise<void> {
    const { drained, envelope, log, sentBetween, write } = this.#options;
    for (const [from, end] of this.#resends.splice(0)) {
      let all = "";
      for (const text of envelope.resend(await sentBetween(from, end), from, end, () => log.nowMs())) {
        if (this.#state !== "open") return;
        all += text;
        if (all.length < RESENT_TOGETHER) continue;
        write(all);
        all = "";
        await drained();
      }
      write(all);
    }
    this.#window.forgetQuestions();
  }

  async #sendSome(): Promise<void> {
    const { envelope, log, write } = this.#options;
    const { journal } = this;
    const [nowMs, bytesBefore] = [log.nowMs(), journal.writtenBytes];
    let reportCount = 0;
    const weight = (): number => this.#weigh(reportCount, journal.writtenBytes - bytesBefore);
    const number = ({ type, body = "", report }: Pick<Waiting, "type" | "body" | "report">): void => {
      if (type === undefined) return;
      const message = { type, number: this.#nextSenderSeqNum++, timeMs: nowMs, body };
      envelope.write(writer, message);
      if (report === undefined) return;
      journal.add(message, report);
      reportCount++;
    };
    writer.clear();
    journal.begin(nowMs, log.keptBytes, false);
    const inOrder = this.#waiting.take(
      () => !journal.isFull && this.#window.room - weight() >= JOINED_MAX,
      number,
    );
    const { isFull } = journal;
    const isBlocked = inOrder.length === 0 && this.#waiting.count > 0 && !isFull;
    const hasNewAccount = this.#advance(inOrder);
    const batch = isBlocked ? this.#waiting.takePlain() : inOrder;
    if (isBlocked) for (const waiting of batch) number(waiting);
    const onSent = batch.at(-1)?.onSent;
    const testId = onSent ? undefined : this.#window.add(weight(), isBlocked);
    if (testId) number({ type: MsgType.TestRequest, body: writeFields([[Tag.TestReqID, testId]]) });
    const all = writer.text();
    const entries = journal.take();
    const isSaved =
      entries.length > 0 ||
      hasNewAccount ||
      this.#nextSenderSeqNum > this.#reserved ||
      // The client's next Logon may follow its Logout at once, and at another gateway.
      ((this.#isSaveDue || onSent !== undefined) && this.#isUnsaved);
    this.#isSaveDue = false;
    if (isSaved) {
      const reserved = this.#nextSenderSeqNum + (onSent ? 0 : NUMBERS_AHEAD);
      this.#isUnsaved = false;
      await log.record(this.#progress(reserved), entries);
      this.#reserved = reserved;
    }
    if (all !== "") write(all);
    if (onSent) this.#state = "closed";
    onSent?.();
    this.#isWanted ||= isFull || (batch.length > 0 && this.#waiting.count > 0);
  }

  /** Converts messages into the unit of the window: the log limits their bytes, or without a series their number. */
  #weigh(count: number, bytes: number): number {
    return this.#options.log.series === 0 ? count : Math.ceil(bytes / BYTES_PER_REPORT);
  }

  /** Takes the progress of messages that are sent now. @returns true if an account has got its first place */
  #advance(batch: readonly Waiting[]): boolean {
    const { size } = this.#places;
    for (const { accountId, place } of batch) {
      if (place === undefined) continue;
      this.#places.set(accountId, place);
      this.#isUnsaved = true;
    }
    const isAll = this.#waiting.count === 0;
    const nextTargetSeqNum = isAll
      ? this.#options.firstUnanswered()
      : (batch.at(-1)?.nextTargetSeqNum ?? this.#nextTargetSeqNum);
    this.#isUnsaved ||= nextTargetSeqNum !== this.#nextTargetSeqNum;
    this.#nextTargetSeqNum = nextTargetSeqNum;
    return this.#places.size > size;
  }

  #progress(nextSenderSeqNum: number): Progress {
    return { nextTargetSeqNum: this.#nextTargetSeqNum, nextSenderSeqNum, places: this.#places };
  }
}
