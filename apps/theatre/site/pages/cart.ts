import type { ticketing } from "../../client/index.ts";
import { type Html, html } from "@lockstep/host/pages/html";
import type { Page, Visit } from "../layout.ts";
import { type Performance, kindsIn } from "../programme.ts";
import { type Contact, contactFields, signedIn } from "./contact.ts";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import type { Question } from "../questions.ts";
import { questionFields } from "./questions.ts";

/** Seats that a guest holds for a show. */
export interface HeldPerformance {
  readonly hold: ticketing.HoldDetails;
  readonly performance: Performance;
  readonly places: readonly HeldPlace[];
}

export interface HeldPlace {
  readonly name: string;
  readonly category: number;
  /** Undefined if only the total of the hold is known. */
  readonly price: number | undefined;
}

interface CartDetails {
  readonly contact: Contact;
  readonly said: Html | undefined;
  readonly nowUs: number;
  readonly questions: readonly Question[];
  readonly answers: CustomValues;
}

/** Cart: held seats with their deadline, price types, and payment. */
export function cartPage(
  visit: Visit,
  held: readonly HeldPerformance[],
  { contact, said, nowUs, questions, answers }: CartDetails,
): Page {
  const { language } = visit;
  const title = language.say("yourSeats");
  if (held.length === 0) {
    const empty = html`<p>${language.say("cartEmpty")}</p>
      <p><a href="/">${language.say("toProgramme")}</a></p>`;
    return { title, body: html`${said}${empty}` };
  }
  const total = held.reduce((sum, { hold }) => sum + hold.amount, 0);
  const amount = language.money(total, held[0]!.performance.asset);
  return {
    title,
    body: html`
      ${said}
      <form class="cart" method="post" action="/cart/pay">
        <input type="hidden" name="total" value="${total}" />
        ${held.map((one) => heldPart(visit, one, nowUs))}
        ${
          questions.length > 0 &&
          html`${questionFields(questions, answers)}
            <button class="quiet" formaction="/cart/answers" formnovalidate>
              ${language.say("updatePrices")}
            </button>`
        }
        <p class="total"><span>${language.say("total")}</span> <b>${amount}</b></p>
        ${contactFields(visit, contact)}
        <button>${total === 0 ? language.say("take") : language.say("pay", { amount })}</button>
        ${
          held.some(hasKinds) &&
          html`<button class="quiet" formaction="/cart/guests" formnovalidate data-updates>
            ${language.say("updatePrices")}
          </button>`
        }
      </form>
      <form id="more" method="post"></form>
      ${signedIn(visit, contact)}
    `,
  };
}

/** True if the guests of a hold may pay different prices. */
export const hasKinds = ({ performance, places }: HeldPerformance): boolean =>
  places.some(({ category }) => kindsIn(performance, category).length > 1);

function heldPart({ language }: Visit, { hold, performance, places }: HeldPerformance, nowUs: number): Html {
  const { holdId, deadline, isExtended } = hold;
  const { show, asset } = performance;
  const { timeZone } = performance;
  const until =
    language.day(deadline, timeZone) === language.day(nowUs, timeZone)
      ? language.say("heldUntil", { time: language.time(deadline, timeZone) })
      : language.say("heldUntilDay", { time: language.moment(deadline, timeZone) });
  const leftS = Math.max(0, Math.floor((deadline - nowUs) / 1_000_000));
  return html`<fieldset>
    <legend><a href="/shows/${show.showId}">${show.name}</a></legend>
    ${show.startsAt !== undefined && html`<p class="when">${language.moment(show.startsAt, performance.timeZone)}</p>`}
    <input type="hidden" name="hold" value="${holdId}" />
    <ul class="places">
      ${places.map(({ name, category, price }, at) => {
        const chosen = hold.guests[at]?.priceType ?? 1;
        const kinds = kindsIn(performance, category);
        return html`<li>
          <span>${name}</span>
          ${
            kinds.length > 1 &&
            html`<select
              name="guest-${holdId}"
              data-submits
              aria-label="${language.say("guestAt", { place: name })}"
            >
              ${kinds.map(
                ({ priceType = 1, priceName = "" }) =>
                  html`<option value="${priceType}" ${priceType === chosen && " selected"}>
                    ${priceName === "" ? language.say("normalPrice") : priceName}
                  </option>`,
              )}
            </select>`
          }
          <span>${price !== undefined && language.money(price, asset)}</span>
        </li>`;
      })}
    </ul>
    <p>
      ${until}
      <span class="left" data-left="${leftS}" data-text="${language.say("timeLeft", { time: "#" })}"></span>
    </p>
    <p class="more">
      ${
        !isExtended &&
        show.extensionUs > 0 &&
        html`<button class="quiet" form="more" formaction="/cart/extend/${holdId}">
          ${language.say("keepLonger")}
        </button>`
      }
      <button class="quiet" form="more" formaction="/cart/release/${holdId}">
        ${language.say("giveUp")}
      </button>
    </p>
  </fieldset>`;
}
