import { html } from "@lockstep/host/features/pages/html";
import type { Page, Visit } from "../layout.ts";

/**
 * Page whose script solves a task and then sends the form again. The task takes seconds, which adds up for a program that sends many forms.
 *
 * @param form as the guest has sent it
 */
export function proofPage(
  { language, path }: Visit,
  form: URLSearchParams,
  { challenge, bits }: { readonly challenge: string; readonly bits: number },
): Page {
  const fields = [...form].filter(([name]) => name !== "proof");
  return {
    title: language.say("proofTitle"),
    body: html`<form method="post" action="${path}" data-challenge="${challenge}" data-bits="${bits}">
      ${fields.map(([name, value]) => html`<input type="hidden" name="${name}" value="${value}" />`)}
      <input type="hidden" name="proof" />
      <p role="status">${language.say("proofText")}</p>
    </form>`,
  };
}
