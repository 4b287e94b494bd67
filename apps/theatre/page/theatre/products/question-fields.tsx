import type { JSX } from "preact";
import { questionsMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { optionsOf } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import type { Question } from "../../box-office/products/catalogue.ts";
import { TextArea } from "../text-area.tsx";
import { Check } from "./check.tsx";

interface QuestionFieldsProps {
  readonly questions: readonly Question[];
  readonly onChange: (questions: readonly Question[]) => void;
}

const KINDS: Readonly<Record<Question["kind"], string>> = {
  name: "the attendee’s name",
  text: "a text",
  choice: "a choice",
  date: "a date",
};

/** The questions that a product asks for each ticket. An edited one keeps its number, and with it its answers. */
export function QuestionFields({ questions, onChange }: QuestionFieldsProps): JSX.Element {
  const change = (at: number, changed: Partial<Question>): void =>
    onChange(questions.with(at, { ...questions[at]!, ...changed }));
  const add = (): void =>
    onChange([...questions, { kind: "text", label: "", choices: "", isRequired: false }]);
  return (
    <>
      {questions.map(({ label, kind, choices, isRequired }, at) => (
        <fieldset key={at} class="form-column">
          <legend>Question {at + 1}</legend>
          <TextField label="Question" value={label} onInput={(text) => change(at, { label: text })} />
          <Choice
            label="Asks for"
            options={optionsOf(KINDS)}
            value={kind}
            onChange={(to) => change(at, { kind: to })}
          />
          {kind === "choice" && (
            <TextArea
              label="Choices, one on each line"
              rows={3}
              value={choices}
              onInput={(text) => change(at, { choices: text })}
            />
          )}
          <Check
            label="Must be answered before the purchase"
            value={isRequired}
            onChange={(to) => change(at, { isRequired: to })}
          />
          <p>
            <SmallButton onClick={() => onChange(questions.toSpliced(at, 1))}>
              Remove the question
            </SmallButton>
          </p>
        </fieldset>
      ))}
      {questions.length < questionsMax && (
        <p>
          <SmallButton onClick={add}>Add a question</SmallButton>
        </p>
      )}
    </>
  );
}
