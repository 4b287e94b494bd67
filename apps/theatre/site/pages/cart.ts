import type { ticketing } from "../../client/index.ts";
import { estimatedSplit, type PriceSplit } from "../../client/price-split.ts";
import { type Content, html, type Html } from "@lockstep/host/features/pages/html";
import { returnableUntil, returnFee } from "../after-sale/returns.ts";
import { notice, type Page, paragraphs, type Visit } from "../layout.ts";
import { inLanguage } from "../venue.ts";
import { poster } from "./listings.ts";
import { feeNote } from "./fee-note.ts";
import { answerFields } from "../attendees/answers.ts";
import { paymentWayFields, transferDeadline } from "../invoice-checkout.ts";
import { cartLineButtons, cartLines } from "../products/cart-lines.ts";
import { startOfLines } from "../products/catalogue.ts";
import { digestOf, formFor, type HeldLine } from "../products/held-lines.ts";
import { kindName, kindsIn, type Performance, type Place, whenOf } from "../programme.ts";
import { type Contact, contactFields, signedIn } from "./contact.ts";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import type { Question } from "../questions.ts";

/** Seats that a guest holds for a show. */
export interface HeldPerformance {
  readonly hold: ticketing.HoldDetails;
  readonly performance: Performance;
  /** Its places in the hall; none for a hold of products. */
  readonly places: readonly HeldPlace[];
  readonly lines: readonly HeldLine[];
}

/** What a guest has typed into the cart. */
export interface TypedCart {
  readonly fields: URLSearchParams | undefined;
  /** True for the whole form that was just sent, false for a draft. */
  readonly isSent: boolean;
}

export interface HeldPlace extends Place {
  /** Undefined if only the total of the hold is known. */
  readonly price: number | undefined;
}

interface CartDetails {
  /** Guest of this browser's session. */
  readonly contact: Contact;
  /** Name and address in the fields, if the guest has typed any. */
  readonly typed: Contact | undefined;
  readonly form?: TypedCart;
  readonly said: Html | undefined;
  readonly questions: readonly Question[];
  readonly answers: CustomValues;
  /** False if the venue has no payment service. */
  readonly takesMoney: boolean;
  /** Balance of a gift card, or of another account that pays first. */
  readonly prepaidBalance?: number;
  readonly split?: PriceSplit;
  /** Holds in other currencies. */
  readonly paidLater?: readonly HeldPerformance[];
}

/** Enter in a field presses a form's first button, which must not be one that gives up seats. */
const DEFAULT_BUTTON = html`<button class="spoken" tabindex="-1" aria-hidden="true"></button>`;

/** Cart: held seats with their deadline and price types, fees and terms, and the payment. */
export function cartPage(
  visit: Visit,
  held: readonly HeldPerformance[],
  {
    contact,
    typed,
    form = { fields: undefined, isSent: false },
    said,
    questions,
    answers,
    takesMoney,
    prepaidBalance = 0,
    split,
    paidLater = [],
  }: CartDetails,
): Page {
  const { language } = visit;
  const title = language.say("yourSeats");
  if (held.length === 0) {
    const empty = html`<p>${language.say("cartEmpty")}</p>
      <p><a class="button" href="${visit.venue.home}">${language.say("toProgramme")}</a></p>`;
    return { title, body: html`${said}${empty}` };
  }
  const total = held.reduce((sum, { hold }) => sum + hold.amount, 0);
  const money = (sum: number): string => language.money(sum, held[0]!.performance.asset);
  const { prepaidAmount: prepaid, dueAmount } =
    split ??
    estimatedSplit(
      held.map(({ hold }) => hold),
      prepaidBalance,
    );
  const deposited = total - prepaid - dueAmount;
  const amount = money(dueAmount);
  const payBy = dueAmount === 0 ? undefined : transferDeadline(visit, held);
  const button =
    dueAmount === 0 ? language.say("take") : language.say(takesMoney ? "pay" : "reserve", { amount });
  const asksLater = held.some(({ lines }) =>
    lines.some((line) => line.questions.some(({ isRequired }) => !isRequired)),
  );
  return {
    title,
    body: html`
      ${said}
      ${paidLater.map(({ hold, performance: { show, asset } }) => notice(language.say("otherCurrency", { show: show.name, amount: language.money(hold.amount, asset) })))}
      <form class="checkout" method="post" action="/cart/pay">
        ${DEFAULT_BUTTON}
        <input type="hidden" name="total" value="${total}" />
        <div>
          ${held.map((one) => heldPart(visit, one, form))}
          ${asksLater && html`<p class="hint">${language.say("answerLater")}</p>`}
          ${
            held.some(hasKinds) &&
            html`<button class="quiet" formaction="/cart/guests" formnovalidate data-updates>
              ${language.say("updatePrices")}
            </button>`
          }
        </div>
        <div class="box cart">
          <h2>${language.say("yourDetails")}</h2>
          ${contactFields(visit, typed ?? contact)}
          ${
            questions.length > 0 &&
            html`${questionFields(visit, questions, answers)}
              <button class="quiet" formaction="/cart/answers" formnovalidate>
                ${language.say("updatePrices")}
              </button>`
          }
          ${payBy !== undefined && paymentWayFields(visit, form.fields, { takesMoney, payBy: language.moment(payBy, held[0]!.performance.timeZone) })}
          <div>
            ${feeLines(visit, held, total)}
            <p class="total"><span>${language.say("total")}</span> <b>${money(total)}</b></p>
            ${
              prepaid > 0 &&
              html`<input type="hidden" name="prepaid" value="${prepaid}" />
                <p class="sum">
                  <span>${language.say("prepaid", { amount: money(prepaidBalance) })}</span>
                  −${money(prepaid)}
                </p>`
            }
            ${deposited > 0 && html`<p class="sum"><span>${language.say("billPaid")}</span> −${money(deposited)}</p>`}
            ${dueAmount < total && html`<p class="total"><span>${language.say("leftToPay")}</span> <b>${amount}</b></p>`}
          </div>
          ${termsOf(visit, held, total)}
          <button>
            ${payBy === undefined ? button : html`<span class="unless-transfer">${button}</span><span class="if-transfer">${language.say("orderOnInvoice", { amount })}</span>`}
          </button>
        </div>
      </form>
      ${signedIn(visit, contact)}
    `,
  };
}

/** Divides the total into tickets and booking fees. Before version 4, the office does not name the fees of a hold. */
function feeLines(visit: Visit, held: readonly HeldPerformance[], total: number): Content {
  const { language } = visit;
  const fees = held.reduce((sum, { hold }) => sum + (hold.feeAmount ?? 0), 0);
  const { asset } = held[0]!.performance;
  if (fees === 0) return held.map(({ hold, performance }) => hold.amount > 0 && feeNote(visit, performance));
  return html`<p class="sum">
      <span>${language.say("ticketsSum")}</span> ${language.money(total - fees, asset)}
    </p>
    <p class="sum"><span>${language.say("feesSum")}</span> ${language.money(fees, asset)}</p>`;
}

/** States whether the tickets can be returned, and the venue's own terms. */
function termsOf({ venue, language, nowUs }: Visit, held: readonly HeldPerformance[], total: number): Html {
  const tickets = held.filter(({ performance }) => performance.isGiftCard !== true);
  const returns = tickets.map(({ performance, hold }) => {
    const until = returnableUntil(venue, performance, startOfLines(performance, hold.lines), nowUs);
    if (until === undefined || venue.returns === false) return language.say("noReturns");
    const fee = returnFee(venue, performance);
    const values = { count: venue.returns.untilHours, fee: language.money(fee, performance.asset) };
    const deadline = language.say(values.count === 0 ? "returnsUntilStart" : "returnsUntil", values);
    return fee === 0 ? deadline : `${deadline} ${language.say("returnsFee", values)}`;
  });
  const isAlike = new Set(returns).size === 1;
  const lines = isAlike
    ? [returns[0]]
    : returns.map((text, at) => `${tickets[at]!.performance.show.name}: ${text}`);
  const hasFees = held.some(({ hold }) => hold.feeAmount !== undefined);
  const terms = inLanguage(venue.terms, language, venue);
  return html`<div class="terms">
    ${total > 0 && html`<p>${lines.join(" ")} ${hasFees && language.say("feeKept")}</p>`}
    ${
      terms !== undefined &&
      html`<p id="terms"><b>${language.say("acceptTerms")}</b></p>
        <div role="group" aria-labelledby="terms" tabindex="0">${paragraphs(terms)}</div>`
    }
  </div>`;
}

/** True if the guests of a hold may pay different prices. */
const hasKinds = ({ performance, places }: HeldPerformance): boolean =>
  places.some(({ category }) => kindsIn(performance, category).length > 1);

function heldPart(visit: Visit, held: HeldPerformance, typed: TypedCart): Html {
  const { hold, performance, places, lines } = held;
  const hasProducts = hold.lines.length > 0;
  const hasQuestions = performance.products.some(({ questions }) => questions.length > 0);
  const { language, nowUs } = visit;
  const { holdId, deadline, isExtended } = hold;
  const { show, asset } = performance;
  const { timeZone } = performance;
  const until =
    language.day(deadline, timeZone) === language.day(nowUs, timeZone)
      ? language.say("heldUntil", { time: language.time(deadline, timeZone) })
      : language.say("heldUntilDay", { time: language.moment(deadline, timeZone) });
  const leftS = Math.max(0, Math.floor((deadline - nowUs) / 1_000_000));
  const when = whenOf(language, performance, startOfLines(performance, hold.lines));
  return html`<div class="box held">
    ${poster(visit, show)}
    <div>
      <h2><a href="/shows/${show.showId}">${show.name}</a></h2>
      <p class="when">
        ${when}${!performance.isEvent && html`<br />${performance.hall.name}`}${hold.code !== undefined && html`<br />${language.say("withCode", { code: hold.code })}`}
      </p>
    </div>
    <input type="hidden" name="hold" value="${holdId}" />
    ${(hasProducts || hasQuestions) && html`<input type="hidden" name="lines-${holdId}" value="${digestOf(hold)}" />`}
    <ul class="places">
      ${hasProducts && cartLines(visit, held, typed)}
      ${places.map((place, at) => {
        const { category, price } = place;
        const name = language.place(place);
        const mayDrop = hold.seatCount > 1 && (hold.seats.length > 0 || at === places.length - 1);
        const chosen = hold.guests[at]?.priceType ?? 1;
        const kinds = kindsIn(performance, category, chosen);
        const fields = answerFields(language, lines[at]!, formFor(hold, typed.fields), "all");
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
                (kind) =>
                  html`<option
                    value="${kind.priceType ?? 1}"
                    ${(kind.priceType ?? 1) === chosen && " selected"}
                  >
                    ${kindName(kind) || language.say("normalPrice")}
                  </option>`,
              )}
            </select>`
          }
          <span class="price">${price !== undefined && language.money(price, asset)}</span>
          ${mayDrop && html`<button class="quiet drop" formaction="/cart/drop/${holdId}" formnovalidate name="drop" value="${hold.seats[at]?.seat ?? hold.seatCount}" aria-label="${language.say("dropSeat", { place: name })}"></button>`}
          ${fields.length > 0 && html`<div class="fields" role="group" aria-label="${name}">${fields}</div>`}
        </li>`;
      })}
    </ul>
    <p class="hint">
      ${until}
      <span class="left" data-left="${leftS}" data-text="${language.say("timeLeft", { time: "#" })}"></span>
    </p>
    <p class="more">
      ${hasProducts && cartLineButtons(visit, held)}
      ${
        !isExtended &&
        show.extensionUs > 0 &&
        html`<button class="quiet" formaction="/cart/extend/${holdId}" formnovalidate>
          ${language.say("keepLonger")}
        </button>`
      }
      <button class="quiet" formaction="/cart/release/${holdId}" formnovalidate>
        ${language.say("giveUp")}
      </button>
    </p>
  </div>`;
}

/** Fields of a form for the questions of extensions, with the answers so far. */
function questionFields({ language }: Visit, questions: readonly Question[], answers: CustomValues): Html[] {
  return questions.map(({ name, label: declared, type, isRequired, min, max, choices }) => {
    const label = name === "giftCardCode" ? language.say(name) : declared;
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
