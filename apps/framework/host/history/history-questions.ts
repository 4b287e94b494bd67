import type { History } from "@lockstep/cluster/history/history";
import type { Projection } from "@lockstep/domain/contract/projection";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { type Application, historyOf } from "../application.ts";
import type { KeptRows } from "./rows/kept-rows.ts";
import type { FromHistory, PastPage, ToHistory } from "./thread-messages.ts";

type Question = Extract<ToHistory, { readonly kind: "query" | "read" | "reach" }>;

/** Events in one page for a subscriber that resumes. */
const PAGE_EVENTS = 500;

/** Answers questions in the history's thread, each once the rows have reached its position. */
export class HistoryQuestions {
  /** New projections. Their queries wait for the rebuild, because the old rows have nothing of them. */
  unmade: readonly Projection[] = [];
  private readonly waiting = new Map<number, Question>();
  private readonly sharedChannels: ReadonlySet<string>;

  constructor(
    private readonly rows: KeptRows,
    application: Application,
    private readonly tell: (word: FromHistory, memory?: ArrayBuffer[]) => void,
  ) {
    const { kept } = historyOf(application);
    this.sharedChannels = new Set(kept.flatMap(({ channel, isShared }) => (isShared ? channel : [])));
  }

  get areWaiting(): boolean {
    return this.waiting.size > 0;
  }

  ask(question: Question): void {
    const { id } = question;
    if (this.rows.isUsable && !this.hasRowsFor(question)) return void this.waiting.set(id, question);
    this.waiting.delete(id);
    const answer = this.rows.read((history) => this.answer(question, history)) ?? { kind: "damaged", id };
    this.tell(answer, answer.kind === "answer" ? [answer.message.buffer as ArrayBuffer] : []);
  }

  forget(id: number): void {
    this.waiting.delete(id);
  }

  answerWaiting(): void {
    for (const question of this.waiting.values()) this.ask(question);
  }

  private hasRowsFor(question: Question): boolean {
    const schemaId = question.kind === "query" ? viewOf(question.message).getUint16(4, true) : undefined;
    const isUnmade = this.unmade.some(({ protocol }) => protocol.contract.schemaId === schemaId);
    return !isUnmade && question.minPosition <= this.rows.history.taken.position;
  }

  private answer(question: Question, history: History): FromHistory {
    if (question.kind === "reach") return { kind: "reached", id: question.id };
    if (question.kind === "read") {
      return { kind: "page", id: question.id, page: this.readPage(question, history) };
    }
    const { id, message, principalId, roles } = question;
    const reply = history.query(message, principalId, roles, Date.now() * 1_000).slice();
    return { kind: "answer", id, message: reply, position: history.taken.position };
  }

  private readPage({ channel, key, after }: Question & { kind: "read" }, history: History): PastPage {
    const list = this.sharedChannels.has(channel) ? 0 : key;
    const events: PastPage["events"][number][] = [];
    for (const { view, offset, length, position, step, timeUs } of history
      .events(channel)
      .oldest(list, after)) {
      if (events.length === PAGE_EVENTS) return { events, endPosition: undefined };
      const message = new Uint8Array(view.buffer, view.byteOffset + offset, length).slice();
      events.push({ message, position, step, timeUs });
    }
    return { events, endPosition: history.taken.position };
  }
}
