import { addressProblem } from "@lockstep/host/ports/mailer";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import { utf8Length } from "@lockstep/domain/contract/values/text";

/** Name and email address that a guest leaves with the office. */
export interface Contact {
  readonly name: string;
  readonly mail: string;
}

/** Room for a name and an address in the log. A letter of another alphabet takes two or three bytes. */
const NAME_BYTES_MAX = 100;
const ADDRESS_BYTES_MAX = 254;

export const NO_CONTACT: Contact = { name: "", mail: "" };

/** Fields of a form for the guest's name and email address. An incomplete address says so, and has the focus. */
export function contactFields({ language }: Visit, { name, mail }: Contact): Html {
  const isBad = mail !== "" && !isAddress(mail);
  const isLong = utf8Length(name) > NAME_BYTES_MAX;
  return html`<label>
      ${language.say("yourName")}
      <input
        name="name"
        value="${name}"
        maxlength="100"
        required
        autocomplete="name"
        ${isLong && html`aria-invalid="true" aria-describedby="long-name" autofocus`}
      />
    </label>
    ${isLong && html`<p class="bad" id="long-name">${language.say("nameTooLong")}</p>`}
    <label>
      ${language.say("yourMail")}
      <input
        type="email"
        name="mail"
        value="${mail}"
        maxlength="254"
        required
        autocomplete="email"
        pattern="[^@]+@[^@]+\\.[^@.]{2,}"
        title="name@example.org"
        ${isBad && html`aria-invalid="true" aria-describedby="bad-mail" autofocus`}
      />
    </label>
    ${isBad && html`<p class="bad" id="bad-mail">${language.say("badMail", { mail })}</p>`}
    <p class="hint">${language.say("contactUse")}</p>`;
}

/** Reads the fields of a form that `contactFields` wrote. */
export const contactIn = (form: URLSearchParams): Contact => ({
  name: textOf(form, "name"),
  mail: textOf(form, "mail"),
});

export const isAddress = (mail: string): boolean =>
  addressProblem(mail) === undefined && utf8Length(mail) <= ADDRESS_BYTES_MAX;

export const isComplete = ({ name, mail }: Contact): boolean =>
  name !== "" && utf8Length(name) <= NAME_BYTES_MAX && isAddress(mail);

/** Names the text that says what is wrong with an incomplete contact. */
export const complaintOf = ({ name }: Contact): "nameTooLong" | "badContact" =>
  utf8Length(name) > NAME_BYTES_MAX ? "nameTooLong" : "badContact";

/** Returns a field of a form without blanks around it; empty if the form lacks the field. */
export const textOf = (form: URLSearchParams, name: string): string => (form.get(name) ?? "").trim();

/** Names the guest of this browser's session, with a button that ends the session. */
export function signedIn({ language }: Visit, contact: Contact): Html | undefined {
  if (!isAddress(contact.mail)) return undefined; // The guest has still to type it.
  const { name, mail } = contact;
  return html`<form class="signed-in" method="post" action="/sign-out">
    <span>${language.say("signedInAs", { name: `${name} (${mail})` })}</span>
    <button class="quiet">${language.say("signOut")}</button>
  </form>`;
}
