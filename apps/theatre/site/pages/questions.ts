import type { CustomValues } from "@lockstep/domain/contract/contract";
import { html, type Html } from "@lockstep/host/features/pages/html";
import type { Question } from "../questions.ts";

/** Fields of a form for the questions of extensions, with the answers so far. */
export function questionFields(questions: readonly Question[], answers: CustomValues): Html[] {
  return questions.map(({ name, label, type, isRequired, min, max, choices }) => {
    const answer = answers[name];
    const named = html`name="answer-${name}"`;
    const required = isRequired && html`required`;
    if (type === "flag") {
      return html`<label class="ticked"
        ><input type="checkbox" ${named} ${answer === true && html`checked`} /> ${label}</label
      >`;
    }
    if (type === "choice") {
      const options = choices.map(
        ({ value }) =>
          html`<option value="${value}" ${value === answer && html`selected`}>${inWords(value)}</option>`,
      );
      return html`<label
        >${label}<select ${named} ${required}>
          <option></option>
          ${options}
        </select></label
      >`;
    }
    const limits =
      type === "integer" ? html`type="number" min="${min}" max="${max}"` : html`maxlength="${max}"`;
    return html`<label
      >${label} <input ${named} value="${String(answer ?? "")}" ${limits} ${required}
    /></label>`;
  });
}

const inWords = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
