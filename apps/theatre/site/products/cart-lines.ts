import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import { answerFields } from "../attendees/answers.ts";
import type { Visit } from "../layout.ts";
import type { HeldPerformance, TypedCart } from "../pages/cart.ts";
import { openingsOf, openingTexts, productOf } from "./catalogue.ts";
import { addOnFields, addOnsIn, optionIn, optionList } from "./choice-fields.ts";
import { addOnsOf, formFor, type HeldLine } from "./held-lines.ts";

/** Lists the tickets of a hold of products, each with its option, add-ons and questions. */
export function cartLines(visit: Visit, held: HeldPerformance, typed: TypedCart): Html[] {
  const { language } = visit;
  const { hold, performance, lines } = held;
  const { holdId } = hold;
  const { asset, timeZone } = performance;
  const form = formFor(hold, typed.fields);
  // A draft has only answers, and an unticked box looks like a missing field.
  const sent = typed.isSent ? form : undefined;
  const tickets = lines.filter(({ parentLineNumber }) => parentLineNumber === 0);
  return tickets.map((line) => {
    const { lineNumber, productNumber, sectionNumber, name } = line;
    const key = `${holdId}-${lineNumber}`;
    const addOns = addOnsOf(lines, line);
    const chosen = (sent && addOnsIn(sent, performance, productNumber, `addon-${key}`)) ?? addOns;
    const option = optionIn(sent?.get(`option-${key}`) ?? null) ?? sectionNumber;
    const times = openingTexts(language, timeZone, openingsOf(performance, productNumber, sectionNumber));
    const title = tickets.length > 1 ? `${lineNumber}. ${name}` : name;
    return html`<li class="line">
      <span><b>${title}</b>${times.map((time) => html`<br /><small>${time}</small>`)}</span>
      <span class="price">${language.money(line.price, asset)}</span>
      ${tickets.length > 1 && html`<button class="quiet drop" formaction="/cart/guests" formnovalidate name="remove" value="${key}" aria-label="${language.say("dropSeat", { place: title })}"></button>`}
      ${addOns.map((addOn) => html`<p class="sum"><span>+ ${addOn.name}</span> ${language.money(addOn.price, asset)}</p>`)}
      <div class="fields" role="group" aria-label="${title}">
        ${
          sectionNumber !== undefined &&
          html`<label>
            ${language.say("option")}
            <select name="option-${key}">
              ${optionList(visit, performance, productOf(performance, productNumber)!, option)}
            </select>
          </label>`
        }
        ${answerFields(language, line, form, "all")}
        ${addOnFields(visit, performance, productNumber, `addon-${key}`, chosen)}
      </div>
      ${addOns.map((addOn) => addOnQuestions(visit, addOn, form))}
    </li>`;
  });
}

/** Buttons that apply the fields of `cartLines`, and that add one more of each of its products. */
export function cartLineButtons({ language }: Visit, { hold, performance, lines }: HeldPerformance): Html {
  const offered = lines.filter(
    ({ parentLineNumber, productNumber }) =>
      parentLineNumber === 0 && productOf(performance, productNumber)?.status === "onSale",
  );
  const update = html`class="quiet" formaction="/cart/guests" formnovalidate`;
  return html`<button ${update}>${language.say("updateCart")}</button> ${[
      ...Map.groupBy(offered, ({ name }) => name),
    ].map(
      ([product, [first]]) =>
        html`<button ${update} name="another" value="${hold.holdId}-${first!.lineNumber}">
          ${language.say("addAnother", { product })}
        </button>`,
    )}`;
}

function addOnQuestions({ language }: Visit, addOn: HeldLine, form: URLSearchParams | undefined): Content {
  return (
    addOn.questions.length > 0 &&
    html`<div class="fields" role="group" aria-label="${addOn.name}">
      <b>${addOn.name}</b> ${answerFields(language, addOn, form, "all")}
    </div>`
  );
}
