import { type Content, type Html, html } from "@lockstep/host/features/pages/html";

/**
 * Puts the buttons of an action that cannot be undone behind a question, on pages that work without scripts. They appear
 * below the label, so a double click or a held Enter key only opens and closes the question.
 */
export function confirmed(label: string, question: string, buttons: Content): Html {
  return html`<details class="confirm">
    <summary>${label}</summary>
    <p>${question}</p>
    ${buttons}
  </details>`;
}

/**
 * First button of a form with fields and a confirmed action, which Enter in a field would press even while it is hidden.
 * This one does nothing outside of a dialog. Chromium would pass over a disabled one.
 */
export const NO_DEFAULT_BUTTON: Html = html`<button formmethod="dialog" hidden></button>`;
