import type { Context } from "../../contract/context.ts";
import {
  key,
  list,
  number,
  StoredEntity,
  type StateOf,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { type EnteredText, keyNumberOf, type TextHandling } from "../../contract/values/personal.ts";
import type { Show } from "../halls/show.ts";
import type { Hold } from "../holds/hold.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { QuestionKind } from "../ticketing-messages.ts";
import { PRODUCTS } from "../ticketing-versions.ts";
import type { Ticket } from "../tickets/ticket.ts";

/*
 * Each ticket, and each line of a hold, has a key of its own, so one attendee is erased without the others.
 *
 * Invariant: a key is destroyed when the last answer under it leaves this book. No event and no history has answers, so the log
 * then has nothing readable of them either.
 */

const answerFields = { questionNumber: number, text };
export type Answer = Readonly<StateOf<typeof answerFields>>;

interface LineAnswers {
  readonly lineNumber: number;
  /** They count only while the line has this product. */
  readonly productNumber: number;
  readonly answers: readonly Answer[];
}

export function keyOfAttendee({ path, sibling }: EnteredText): TextHandling | undefined {
  if (!path.startsWith("SetAnswers.")) return undefined;
  const ticketId = sibling("ticketId");
  const owner =
    ticketId === undefined ? `hold ${sibling("holdId")} line ${sibling("lineNumber")}` : `ticket ${ticketId}`;
  return { of: ["ticketing.attendee", owner] };
}

/** Answers to the questions of products. */
export class AnswerBook {
  readonly byTicket: Map<number, readonly Answer[]> = new Map();
  /** Of pending holds. */
  readonly byHold: Map<number, readonly LineAnswers[]> = new Map();

  ofTicket(ticketId: number): readonly Answer[] {
    return this.byTicket.get(ticketId) ?? [];
  }

  /** Lists the lines that have answers for their present product. */
  ofHold(hold: Hold): LineAnswers[] {
    const lines = this.byHold.get(hold.id);
    if (lines === undefined) return [];
    const { productNumbers } = hold;
    return lines.filter(({ lineNumber, productNumber }) => productNumbers[lineNumber - 1] === productNumber);
  }

  /** @returns "" if the ticket's product asks for no name, or has no answer */
  nameOn({ id, priceType }: Ticket, show: Show): string {
    const question = show.products.get(priceType)?.questions.find(({ kind }) => kind === QuestionKind.Name);
    return (
      this.ofTicket(id).find(({ questionNumber }) => questionNumber === question?.questionNumber)?.text ?? ""
    );
  }

  /** Returns the fields with which replies give the answers of a ticket. */
  describe(ticket: Ticket, show: Show): { answers: readonly Answer[]; attendeeName: string } {
    return { answers: this.ofTicket(ticket.id), attendeeName: this.nameOn(ticket, show) };
  }

  /** Finds a line of a hold that lacks a required answer. @returns its number, or 0 */
  findUnanswered(hold: Hold): number {
    const lines = this.ofHold(hold);
    return (
      1 +
      hold.productNumbers.findIndex((productNumber, nth) => {
        const { answers = [] } = lines.find(({ lineNumber }) => lineNumber === nth + 1) ?? {};
        return hold.show
          .productOf(productNumber)
          .questions.some(
            ({ isRequired, questionNumber }) =>
              isRequired && !answers.some((each) => each.questionNumber === questionNumber),
          );
      })
    );
  }

  setTicket(ticketId: number, answers: readonly Answer[], context: Context): void {
    destroyKeys(this.ofTicket(ticketId), answers, context);
    if (answers.length === 0) this.byTicket.delete(ticketId);
    else this.byTicket.set(ticketId, answers);
  }

  eraseTicket(ticketId: number, context: Context): void {
    if (this.byTicket.has(ticketId)) this.setTicket(ticketId, [], context);
  }

  setLine(holdId: number, line: LineAnswers, context: Context): void {
    const others = (this.byHold.get(holdId) ?? []).filter(({ lineNumber }) => lineNumber !== line.lineNumber);
    destroyKeys(this.ofLine(holdId, line.lineNumber), line.answers, context);
    const lines =
      line.answers.length === 0 ? others : [...others, line].sort((a, b) => a.lineNumber - b.lineNumber);
    if (lines.length === 0) this.byHold.delete(holdId);
    else this.byHold.set(holdId, lines);
  }

  /** Returns what is stored for a line, whichever product it was for. */
  ofLine(holdId: number, lineNumber: number): readonly Answer[] {
    return this.byHold.get(holdId)?.find((line) => line.lineNumber === lineNumber)?.answers ?? [];
  }

  /** Hot path. */
  eraseHold(holdId: number, context: Context): void {
    if (this.byHold.size === 0) return;
    for (const { answers } of this.byHold.get(holdId) ?? []) destroyKeys(answers, [], context);
    this.byHold.delete(holdId);
  }

  /** Gives the answers of a hold to its new tickets, before it ends. Hot path. */
  sell(hold: Hold, context: Context): void {
    if (!this.byHold.has(hold.id)) return;
    const sold = this.ofHold(hold);
    for (const { lineNumber, answers } of sold) {
      this.byTicket.set(hold.firstTicketId + lineNumber - 1, answers);
    }
    this.byHold.set(
      hold.id,
      this.byHold.get(hold.id)!.filter((line) => !sold.includes(line)),
    );
    this.eraseHold(hold.id, context);
  }
}

/** Destroys the keys of answers, unless the kept ones have them too. */
export function destroyKeys(gone: readonly Answer[], kept: readonly Answer[], context: Context): void {
  const known = new Set([undefined, ...kept.map((answer) => keyNumberOf(answer.text))]);
  for (const answer of gone) {
    const keyNumber = keyNumberOf(answer.text);
    if (!known.has(keyNumber)) context.erase?.(answer.text);
    known.add(keyNumber);
  }
}

const answers = list("answerCount", answerFields);

export const answerParts: readonly StatePart<TicketingState>[] = [
  mapPartOf(
    new StoredEntity("ticketAnswers", { ticketId: key, answers }),
    ({ office }) => office.answers.byTicket,
    (ticketId, own) => ({ ticketId, answers: own }),
    ({ office }, stored) => office.answers.byTicket.set(stored.ticketId, stored.answers),
    { since: PRODUCTS },
  ),
  mapPartOf(
    new StoredEntity("holdAnswers", {
      holdId: key,
      lines: list("lineCount", { lineNumber: number, productNumber: number, answers }),
    }),
    ({ office }) => office.answers.byHold,
    (holdId, lines) => ({ holdId, lines }),
    ({ office }, { holdId, lines }) => office.answers.byHold.set(holdId, lines),
    { since: PRODUCTS },
  ),
];
