import { RejectedError } from "@lockstep/gateway/problem";
import type { FastifyRequest } from "fastify";
import { type Answer, answersFor, areSame, carryOver, complaintAbout } from "./attendees/answers.ts";
import type { ticketing } from "../client/index.ts";
import type { Guest } from "./guests.ts";
import type { Language } from "./language.ts";
import { includedCount, productOf } from "./products/catalogue.ts";
import { addOnsIn, type Chosen, chosenOf, optionIn } from "./products/choice-fields.ts";
import { addOnsOf, formFor, type HeldLine, heldLinesOf, ticketCountOf } from "./products/held-lines.ts";
import type { Performance } from "./programme.ts";
import { answersIn } from "./questions.ts";
import { productRefusal } from "./refusals.ts";
import type { Site } from "./site.ts";

/** A form of the cart cannot be applied. The message is a sentence for the guest. */
export class CartComplaint extends Error {}

/** A ticket that a hold is to have. */
interface WantedTicket extends Chosen {
  readonly addOns: readonly Chosen[];
  /** The line whose answers it keeps; undefined for a new one. */
  readonly former: HeldLine | undefined;
}

/** A line from before a change, with the answers that it has in the form. */
type Answered = Pick<HeldLine, "questions"> & { readonly answers: readonly Answer[] };

/** Applies one form of the cart to a guest's holds. Each change sets their prices anew, so it sends no other. */
export class CartChanges {
  readonly #site: Site;
  readonly #request: FastifyRequest;
  readonly #guest: Guest;
  readonly #office: Guest["office"];
  readonly #form: URLSearchParams;

  constructor(site: Site, request: FastifyRequest<{ readonly Body: URLSearchParams }>, guest: Guest) {
    this.#site = site;
    this.#request = request;
    this.#guest = guest;
    this.#office = guest.office;
    this.#form = request.body;
  }

  /** Applies all fields. @throws CartComplaint, RejectedError */
  async update(): Promise<void> {
    const questions = await this.#site.questions.list();
    const customFields = answersIn(this.#form, questions);
    for (const holdId of this.#form.getAll("hold")) {
      if (questions.length > 0) {
        const { customFields: stored = {} } = await this.#office.query("ticketing.hold-fields", { holdId });
        if (questions.some(({ name }) => stored[name] !== customFields[name])) {
          await this.#office.command("ticketing.set-custom-fields", { holdId, customFields });
        }
      }
      await this.#updateLines(holdId, this.#form.getAll(`guest-${holdId}`).map(Number));
    }
  }

  /** Applies the options, add-ons and answers of tickets, which a draft may have no room for. */
  async keepLines(exceptId?: string): Promise<void> {
    for (const holdId of this.#form.getAll("hold")) {
      if (holdId !== exceptId) await this.#updateLines(holdId, []);
    }
  }

  /**
   * Takes one place out of a hold. A repeated request takes no other.
   *
   * @param dropped index of a seat; in a general-admission area, the number of places before the change
   */
  async dropPlace(holdId: string, dropped: number): Promise<void> {
    const hold = await this.#office.query("ticketing.hold", { holdId });
    const { seats, seatCount } = hold;
    const kept = seats.filter(({ seat }) => seat !== dropped).map(({ seat }) => ({ seat }));
    if (kept.length < seats.length) {
      await this.#office.command("ticketing.exchange-hold", { holdId, seats: kept });
      const performance = await this.#performanceOf(hold);
      const lines = heldLinesOf(performance, hold).filter((_, nth) => seats[nth]!.seat !== dropped);
      await this.#storeAnswers(performance, holdId, () => lines.map((line) => answered(line)));
    } else if (seats.length === 0 && seatCount === dropped) {
      await this.#office.command("ticketing.exchange-hold", { holdId, seatCount: seatCount - 1 });
    }
  }

  async #performanceOf({ showId, lines }: ticketing.HoldDetails): Promise<Performance> {
    const { programme } = this.#site;
    return programme.unlockedFor(this.#guest, await programme.performanceWith(showId, lines));
  }

  async #updateLines(holdId: string, priceTypes: readonly number[]): Promise<void> {
    if (priceTypes.length === 0 && !this.#form.has(`lines-${holdId}`)) return;
    const hold = await this.#office.query("ticketing.hold", { holdId });
    if (hold.status !== "pending" && priceTypes.length === 0) return; // The cart says why it has gone.
    const performance = await this.#performanceOf(hold);
    const language = this.#site.visit(this.#request, [performance]).language;
    const lines = heldLinesOf(performance, hold);
    const form = formFor(hold, this.#form);
    // Before any change, so that the page with the complaint still has the lines that the form was written for.
    const complaint = form && lines.map((line) => complaintAbout(language, line, form, "none")).find(Boolean);
    if (complaint !== undefined) throw new CartComplaint(complaint);
    try {
      if (priceTypes.some((priceType, nth) => priceType !== (hold.guests[nth]?.priceType ?? 1))) {
        const guests = priceTypes.map((priceType) => ({ priceType }));
        await this.#office.command("ticketing.choose-price-types", { holdId, guests });
      }
      if (form === undefined) return;
      if (hold.lines.length === 0) {
        return await this.#storeAnswers(performance, holdId, () => lines.map((line) => answered(line, form)));
      }
      const wanted = wantedTickets(language, performance, holdId, lines, form);
      await this.#changeProducts(language, hold, lines, wanted);
      await this.#storeAnswers(performance, holdId, (changed) => formerLines(changed, lines, wanted, form));
    } catch (error) {
      const text =
        error instanceof RejectedError &&
        productRefusal(language, performance, error.code, error.problem["value"]);
      if (!text) throw error;
      this.#site.programme.forget(hold.showId); // The last place may just have gone.
      throw new CartComplaint(text, { cause: error });
    }
  }

  async #changeProducts(
    language: Language,
    hold: ticketing.HoldDetails,
    lines: readonly HeldLine[],
    wanted: readonly WantedTicket[],
  ): Promise<void> {
    const keyOf = ({ productNumber, sectionNumber }: Chosen): string => `${productNumber}-${sectionNumber}`;
    const keysOf = (ticket: Chosen, addOns: readonly Chosen[]): string =>
      [keyOf(ticket), ...addOns.map(keyOf).toSorted()].join();
    const addedCount = wanted.length - ticketCountOf(hold);
    const isKept = ({ former, ...ticket }: WantedTicket): boolean =>
      former !== undefined && keysOf(ticket, ticket.addOns) === keysOf(former, addOnsOf(lines, former));
    if (addedCount === 0 && wanted.every(isKept)) return;
    if (addedCount > 0 && !(await this.#site.mayHold(this.#request, addedCount))) {
      throw new CartComplaint(language.say("tooMany"));
    }
    const changed = await this.#office.command("ticketing.change-products", {
      holdId: hold.holdId,
      lines: wanted.map(({ former: _former, ...line }) => line),
    });
    this.#site.countHeld(this.#request, changed);
  }

  /** The office keeps answers by position, so they are written again when lines have moved. */
  async #storeAnswers(
    performance: Performance,
    holdId: string,
    sourcesOf: (lines: readonly HeldLine[]) => readonly (Answered | undefined)[],
  ): Promise<void> {
    if (performance.products.every(({ questions }) => questions.length === 0)) return;
    const lines = heldLinesOf(performance, await this.#office.query("ticketing.hold", { holdId }));
    const sources = sourcesOf(lines);
    for (const { lineNumber, questions, stored } of lines) {
      const source = sources[lineNumber - 1];
      const answers = source === undefined ? [] : carryOver(source.answers, source.questions, questions);
      if (areSame(answers, stored)) continue;
      if (stored.length === 0) await this.#site.limits.countEntry(this.#request); // It takes a personal key.
      await this.#office.command("ticketing.set-answers", { holdId, lineNumber, answers });
    }
  }
}

const answered = (line: HeldLine, form?: URLSearchParams): Answered => ({
  questions: line.questions,
  answers: answersFor(line, form),
});

/** Reads the fields and buttons that `cartLines` wrote. */
function wantedTickets(
  language: Language,
  performance: Performance,
  holdId: string,
  lines: readonly HeldLine[],
  form: URLSearchParams,
): WantedTicket[] {
  const tickets = lines
    .filter(({ parentLineNumber }) => parentLineNumber === 0)
    .map((former) => {
      const { productNumber, lineNumber } = former;
      const key = `${holdId}-${lineNumber}`;
      const addOns = addOnsIn(form, performance, productNumber, `addon-${key}`);
      if (addOns === undefined) throw new CartComplaint(language.say("wrongCountEvent"));
      const sectionNumber = optionIn(form.get(`option-${key}`)) ?? former.sectionNumber;
      return { key, ticket: { ...chosenOf(productNumber, sectionNumber), addOns, former } };
    });
  const isIncluded = ({ productNumber }: Chosen): boolean =>
    includedCount(productOf(performance, productNumber)!) > 0;
  return [
    ...tickets.filter(({ key }) => key !== form.get("remove")).map(({ ticket }) => ticket),
    ...tickets
      .filter(({ key }) => key === form.get("another"))
      .map(({ ticket }) => ({ ...ticket, addOns: ticket.addOns.filter(isIncluded), former: undefined })),
  ];
}

/** Finds for each line of a changed hold the one that it was. Tickets keep their order, and add-ons follow them. */
function formerLines(
  changed: readonly HeldLine[],
  before: readonly HeldLine[],
  wanted: readonly WantedTicket[],
  form: URLSearchParams,
): (Answered | undefined)[] {
  const left = new Set(before);
  return changed.map(({ lineNumber, parentLineNumber, productNumber }) => {
    const ticket = wanted[(parentLineNumber || lineNumber) - 1]?.former;
    const former =
      ticket === undefined || parentLineNumber === 0
        ? ticket
        : addOnsOf(before, ticket).find((each) => left.has(each) && each.productNumber === productNumber);
    if (former === undefined) return undefined;
    left.delete(former);
    return answered(former, form);
  });
}
