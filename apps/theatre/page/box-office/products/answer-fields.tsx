import type { JSX } from "preact";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import type { AnswerDraft } from "./answers.ts";
import type { Question } from "./catalogue.ts";

interface AnswerFieldsProps {
  /** Names the ticket. */
  readonly legend: string;
  readonly questions: readonly Question[];
  readonly draft: AnswerDraft;
  readonly onChange: (draft: AnswerDraft) => void;
}

/** A field for each question of one ticket. */
export function AnswerFields({ legend, questions, draft, onChange }: AnswerFieldsProps): JSX.Element {
  return (
    <fieldset class="form-column answer-fields">
      <legend>{legend}</legend>
      {questions.map(({ questionNumber = 0, kind, label, choices }) => {
        const value = draft[questionNumber] ?? "";
        const set = (text: string): void => onChange({ ...draft, [questionNumber]: text });
        if (kind !== "choice") {
          return (
            <TextField
              key={questionNumber}
              label={label}
              type={kind === "date" ? "date" : "text"}
              value={value}
              onInput={set}
            />
          );
        }
        // A stored answer stays in the list after the organiser has removed its choice.
        const options = [...new Set(["", ...choices.split("\n"), value])].map(
          (each) => [each, each || "no answer"] as const,
        );
        return <Choice key={questionNumber} label={label} options={options} value={value} onChange={set} />;
      })}
    </fieldset>
  );
}
