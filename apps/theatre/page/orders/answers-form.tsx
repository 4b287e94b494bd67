import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import type { LockstepClient } from "../../client/index.ts";
import { AnswerFields } from "../box-office/products/answer-fields.tsx";
import { type AnswerDraft, answerDraftOf, differs, readAnswers } from "../box-office/products/answers.ts";
import { act, isBusy, type LiveTicket, questionsOf } from "./open-order.ts";
import { ticketsText } from "./order-texts.ts";
import { placeText } from "./show-titles.ts";

interface AnswersFormProps {
  readonly tickets: readonly LiveTicket[];
  readonly onEnd: (isDone: boolean) => void;
}

/** Form that changes the answers of tickets. */
export function AnswersForm({ tickets, onEnd }: AnswersFormProps): JSX.Element {
  const typed = useSignal<Readonly<Record<string, AnswerDraft>>>({});
  const draftOf = ({ ticketId, answers }: LiveTicket): AnswerDraft =>
    typed.value[ticketId] ?? answerDraftOf(answers);
  const changed = tickets.filter((ticket) => differs(questionsOf(ticket), draftOf(ticket), ticket.answers));
  const save = async (from: LockstepClient): Promise<string> => {
    const read = changed.map((ticket) => ({
      ticketId: ticket.ticketId,
      answers: readAnswers(questionsOf(ticket), draftOf(ticket), ticket.answers),
    }));
    for (const request of read) await from.command("ticketing.set-answers", request);
    return `The answers of ${ticketsText(read.length)} are saved.`;
  };
  return (
    <form class="ticket-form" aria-label="Answers" onSubmit={submitted(() => act(save).then(onEnd))}>
      {tickets.map((ticket) => (
        <AnswerFields
          key={ticket.ticketId}
          legend={`${placeText(ticket)}, ticket ${ticket.ticketId}`}
          questions={questionsOf(ticket)}
          draft={draftOf(ticket)}
          onChange={(draft) => (typed.value = { ...typed.peek(), [ticket.ticketId]: draft })}
        />
      ))}
      <SmallButton type="submit" disabled={changed.length === 0 || isBusy.value}>
        Save the answers
      </SmallButton>
    </form>
  );
}
