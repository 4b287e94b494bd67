import { isDay } from "@lockstep/domain/bank/days";
import type { Question } from "./catalogue.ts";

export interface Answer {
  readonly questionNumber: number;
  readonly text: string;
}

/** Typed answers by the numbers of their questions. */
export type AnswerDraft = Readonly<Record<number, string>>;

const ANSWER_BYTES = 500;

export function answerDraftOf(answers: readonly Answer[]): AnswerDraft {
  return Object.fromEntries(answers.map(({ questionNumber, text }) => [questionNumber, text]));
}

export function differs(
  questions: readonly Question[],
  draft: AnswerDraft,
  stored: readonly Answer[],
): boolean {
  const before = answerDraftOf(stored);
  return questions.some(
    ({ questionNumber = 0 }) =>
      (draft[questionNumber] ?? "").trim() !== (before[questionNumber] ?? "").trim(),
  );
}

/**
 * Checks typed answers, which the ticket office cannot do, because they are encrypted before its log. Staff may leave a required
 * one out. An answer that was stored before its question changed passes as it is.
 *
 * @throws RangeError with a sentence about the first mistake
 */
export function readAnswers(
  questions: readonly Question[],
  draft: AnswerDraft,
  stored: readonly Answer[],
): Answer[] {
  const before = answerDraftOf(stored);
  return questions.flatMap((question) => {
    const { questionNumber = 0, label } = question;
    const text = (draft[questionNumber] ?? "").trim();
    if (text === "") return [];
    const mistake = text === before[questionNumber] ? undefined : mistakeIn(question, text);
    if (mistake !== undefined) throw new RangeError(`The answer to “${label}” ${mistake}.`);
    return { questionNumber, text };
  });
}

/** Writes answers as `Name: Ann Lee · Diet: vegan`. */
export function answersText(questions: readonly Question[], answers: readonly Answer[]): string {
  const texts = answerDraftOf(answers);
  return questions
    .flatMap(({ questionNumber = 0, label }) =>
      texts[questionNumber] ? `${label}: ${texts[questionNumber]}` : [],
    )
    .join(" · ");
}

function mistakeIn({ kind, choices }: Question, text: string): string | undefined {
  if (kind === "choice" && !choices.split("\n").includes(text)) return "must be one of its choices";
  if (kind === "date" && !isDay(text)) return "must be a date, such as 2027-03-14";
  return new TextEncoder().encode(text).length > ANSWER_BYTES
    ? `is too long: it may have ${ANSWER_BYTES} plain letters, or fewer with accents`
    : undefined;
}
