import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { ticketing } from "../../../client/index.ts";
import { NORMAL_PRICE } from "../purchase/price-types.ts";
import type { ShowFeed } from "../show-feed.ts";
import { AnswerFields } from "./answer-fields.tsx";
import { type AnswerDraft, answerDraftOf, differs, readAnswers } from "./answers.ts";
import { nameOf, productIn } from "./catalogue.ts";

export interface LineAnswers {
  /** Null if no product of the hold has questions. */
  readonly form: JSX.Element | null;
  /** True if the typed answers differ from those of the hold. */
  readonly isChanged: boolean;
}

/**
 * Answers for the tickets that a hold will become.
 *
 * @param onStore runs the work that stores them, and loads the hold again
 */
export function useLineAnswers(
  feed: ShowFeed,
  hold: ticketing.HoldDetails,
  onStore: (work: () => Promise<void>) => Promise<void>,
): LineAnswers {
  /** By line and product, so that nothing typed for one product passes to another in its place. */
  const typed = useSignal<Readonly<Record<string, AnswerDraft>>>({});
  const lines = Array.from({ length: hold.seatCount }, (_, nth) => {
    const productNumber = hold.lines[nth]?.productNumber ?? hold.guests[nth]?.priceType ?? NORMAL_PRICE;
    const product = productIn(feed.catalogue.value, productNumber);
    if (product === undefined || product.questions.length === 0) return [];
    const [lineNumber, key] = [nth + 1, `${nth} ${productNumber}`];
    const stored = hold.lineAnswers.find((line) => line.lineNumber === lineNumber)?.answers ?? [];
    const { productName = nameOf(product), parentLineNumber } = hold.lines.at(nth) ?? {};
    const legend = `${productName}, ${parentLineNumber === undefined ? `ticket ${lineNumber}` : `for ticket ${parentLineNumber}`}`;
    return {
      lineNumber,
      key,
      legend,
      stored,
      questions: product.questions,
      draft: typed.value[key] ?? answerDraftOf(stored),
    };
  }).flat();
  const changed = lines.filter(({ questions, draft, stored }) => differs(questions, draft, stored));
  const store = async (): Promise<void> => {
    const read = changed.map(({ lineNumber, questions, draft, stored }) => ({
      lineNumber,
      answers: readAnswers(questions, draft, stored),
    }));
    for (const line of read) {
      await client.peek()!.command("ticketing.set-answers", { holdId: hold.holdId, ...line });
    }
  };
  if (lines.length === 0) return { form: null, isChanged: false };
  const form = (
    <details class="fold">
      <summary>Attendees’ answers{changed.length > 0 && " (not saved)"}</summary>
      <form class="form-column" aria-label="Answers" onSubmit={submitted(() => onStore(store))}>
        {lines.map(({ key, legend, questions, draft }) => (
          <AnswerFields
            key={key}
            legend={legend}
            questions={questions}
            draft={draft}
            onChange={(next) => (typed.value = { ...typed.peek(), [key]: next })}
          />
        ))}
        {changed.length > 0 && <ActionButton type="submit">Save the answers</ActionButton>}
      </form>
    </details>
  );
  return { form, isChanged: changed.length > 0 };
}
