import { utf8Length } from "@lockstep/domain/contract/values/text";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Language } from "../language.ts";
import type { Product } from "../products/catalogue.ts";

// Answers are encrypted before the log, so the office cannot judge them: only this file does.

export type ProductQuestion = Product["questions"][number];

export interface Answer {
  readonly questionNumber: number;
  readonly text: string;
}

/** The questions of one ticket, or of one line of a hold. */
export interface Questionnaire {
  /** A field has the name `${prefix}-${questionNumber}`. */
  readonly prefix: string;
  readonly questions: readonly ProductQuestion[];
  readonly stored: readonly Answer[];
}

/** Which required questions need an answer now: all, those that have one already, or none. */
export type Demand = "all" | "answered" | "none";

/** Room for an answer in the log. */
const ANSWER_BYTES_MAX = 500;

/** Reads the answers of a form, without the empty ones. A field that the form lacks keeps its stored answer. */
export function answersFor({ prefix, questions, stored }: Questionnaire, form?: URLSearchParams): Answer[] {
  return questions.flatMap(({ questionNumber = 0 }) => {
    const typed = form
      ?.get(`${prefix}-${questionNumber}`)
      ?.replaceAll(/[\s\p{Cc}]+/gu, " ")
      .trim();
    const text = typed ?? textFor(stored, questionNumber);
    return text === "" ? [] : [{ questionNumber, text }];
  });
}

export const areSame = (one: readonly Answer[], other: readonly Answer[]): boolean =>
  one.length === other.length &&
  one.every(({ questionNumber, text }) => textFor(other, questionNumber) === text);

/** Says what is wrong with the first faulty answer of a form; undefined if all are fit. */
export function complaintAbout(
  language: Language,
  questionnaire: Questionnaire,
  form: URLSearchParams | undefined,
  demand: Demand,
): string | undefined {
  const answers = answersFor(questionnaire, form);
  return questionnaire.questions
    .map((question) => faultOf(language, question, answers, questionnaire.stored, demand))
    .find((fault) => fault !== undefined);
}

/** Writes a field for each question. @param typed replaces the stored answers */
export function answerFields(
  language: Language,
  questionnaire: Questionnaire,
  typed: URLSearchParams | undefined,
  demand: Demand,
): Html[] {
  const { prefix, questions, stored } = questionnaire;
  const answers = answersFor(questionnaire, typed);
  return questions.map((question) => {
    const { questionNumber = 0, kind, label, isRequired } = question;
    const text = textFor(answers, questionNumber);
    const isBad = faultOf(language, question, answers, stored, "none") !== undefined;
    const common = html`name="${prefix}-${questionNumber}"
    ${isDemanded(question, stored, demand) && "required"} ${isBad && html`aria-invalid="true"`}`;
    // A date field would hide a text that is no date.
    const type = kind === "date" && !isBad ? "date" : "text";
    const field =
      kind === "choice"
        ? html`<select ${common}>
            <option value=""></option>
            ${choicesOf(question, stored).map((choice) => html`<option value="${choice}" ${plain(choice) === plain(text) && "selected"}>${choice}</option>`)}
          </select>`
        : html`<input
            type="${type}"
            ${common}
            value="${text}"
            maxlength="${ANSWER_BYTES_MAX}"
            autocomplete="off"
          />`;
    return html`<label>
      <span>${label} ${!isRequired && html`<small>(${language.say("optional")})</small>`}</span> ${field}
    </label>`;
  });
}

/** Moves answers to the questions of another product that ask the same. */
export function carryOver(
  answers: readonly Answer[],
  from: readonly ProductQuestion[],
  to: readonly ProductQuestion[],
): Answer[] {
  return to.flatMap(({ questionNumber = 0, kind, label, choices }) => {
    const same = from.find((each) => each.kind === kind && each.label === label && each.choices === choices);
    const text = textFor(answers, same?.questionNumber);
    return text === "" ? [] : [{ questionNumber, text }];
  });
}

function faultOf(
  language: Language,
  question: ProductQuestion,
  answers: readonly Answer[],
  stored: readonly Answer[],
  demand: Demand,
): string | undefined {
  const { questionNumber, kind, label } = question;
  const text = textFor(answers, questionNumber);
  const values = { question: label };
  if (text === "") {
    return isDemanded(question, stored, demand) ? language.say("answerNeeded", values) : undefined;
  }
  if (utf8Length(text) > ANSWER_BYTES_MAX) return language.say("answerTooLong", values);
  if (kind === "date" && !isDate(text)) return language.say("answerNoDate", values);
  const isUnlisted = kind === "choice" && !choicesOf(question, stored).map(plain).includes(plain(text));
  return isUnlisted ? language.say("answerNoChoice", values) : undefined;
}

const isDemanded = (
  { isRequired, questionNumber }: ProductQuestion,
  stored: readonly Answer[],
  demand: Demand,
): boolean =>
  isRequired && (demand === "all" || (demand === "answered" && textFor(stored, questionNumber) !== ""));

/** An answer stays valid when the organiser removes its choice. */
function choicesOf({ choices, questionNumber }: ProductQuestion, stored: readonly Answer[]): string[] {
  const [listed, kept] = [choices.split("\n"), textFor(stored, questionNumber)];
  return kept === "" || listed.map(plain).includes(plain(kept)) ? listed : [...listed, kept];
}

const plain = (text: string): string => text.replaceAll(/\s+/g, " ");

function isDate(text: string): boolean {
  const [, year, month, day] = (/^(\d{4})-(0[1-9]|1[0-2])-(\d\d)$/.exec(text) ?? []).map(Number);
  return day !== undefined && day >= 1 && day <= new Temporal.PlainYearMonth(year!, month!).daysInMonth;
}

const textFor = (answers: readonly Answer[], number: number | undefined): string =>
  answers.find(({ questionNumber }) => questionNumber === number)?.text ?? "";
