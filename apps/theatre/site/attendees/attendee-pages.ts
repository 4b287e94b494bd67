import { createHash } from "node:crypto";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { type GuestTicket, type TicketsOfPerformance, withAddOns } from "../guest-tickets.ts";
import type { Page, Visit } from "../layout.ts";
import { ticketCard } from "../pages/tickets.ts";
import { type Performance, whenAndWhere } from "../programme.ts";
import { type Answer, answerFields, answersFor, type Demand, type Questionnaire } from "./answers.ts";

interface Shown {
  readonly said: Html | undefined;
  /** Fields of a form that was rejected. */
  readonly typed: URLSearchParams | undefined;
}

export const questionnaireOf = ({ ticketId, questions, answers }: GuestTicket): Questionnaire => ({
  prefix: `q-${ticketId}`,
  questions,
  stored: answers,
});

/** Digest of the answers that a page showed. It tells a field that the guest left alone from one that was emptied. */
export const digestOf = (answers: readonly Answer[]): string =>
  createHash("sha256").update(JSON.stringify(answers)).digest("base64url").slice(0, 12);

/** Page on which a buyer answers for all tickets of a show. @param linkOf returns the address for an attendee */
export function buyerAnswersPage(
  visit: Visit,
  { performance, tickets }: TicketsOfPerformance,
  linkOf: (ticket: GuestTicket) => string | undefined,
  { said, typed }: Shown,
): Page {
  const { language, path } = visit;
  const part = (ticket: GuestTicket): Html => {
    const link = linkOf(ticket);
    return html`<fieldset>
      <legend>${language.place(ticket.place)}</legend>
      <p class="hint">
        ${[language.say("ticketNumber", { number: ticket.ticketId }), ...ticket.addOns.map(({ place }) => place.name)].join(" · ")}
      </p>
      ${ticketFields(visit, ticket, typed, "answered")}
      ${link !== undefined && html`<label class="link">${language.say("attendeeLink")} <input readonly value="${link}" data-selects /></label>`}
    </fieldset>`;
  };
  return {
    title: language.say("attendees"),
    isVolatile: true,
    intro: introOf(visit, performance),
    body: html`${said}
      <form class="cart" method="post" action="${path}">
        <p>${language.say("attendeeLinks")}</p>
        ${tickets.map(part)}
        <button>${language.say("saveAnswers")}</button>
        <p><a href="/tickets">${language.say("yourTickets")}</a></p>
      </form>`,
  };
}

/** Page on which an attendee sees one ticket, without its price or its order, and answers for it. */
export function attendeePage(
  visit: Visit,
  { performance, tickets }: TicketsOfPerformance,
  { said, typed }: Shown,
): Page {
  const { language, path } = visit;
  const ticket = tickets[0]!;
  return {
    title: language.say("yourTicket"),
    isVolatile: true,
    intro: introOf(visit, performance),
    body: html`${said}
      <form class="cart" method="post" action="${path}">
        ${ticketFields(visit, ticket, typed, "all")}
        <button>${language.say("saveAnswers")}</button>
      </form>
      <ul class="tickets">
        ${ticketCard(visit, performance, ticket, false)}
      </ul>`,
  };
}

const introOf = ({ language }: Visit, performance: Performance): Html =>
  html`<p class="when"><b>${performance.show.name}</b> · ${whenAndWhere(language, performance)}</p>`;

function ticketFields(
  { language }: Visit,
  ticket: GuestTicket,
  typed: URLSearchParams | undefined,
  demand: Demand,
): Html[] {
  return withAddOns([ticket])
    .filter(({ questions }) => questions.length > 0)
    .map((each) => {
      const questionnaire = questionnaireOf(each);
      const name = `shown-${each.ticketId}`;
      return html`<div class="fields" role="group" aria-label="${language.place(each.place)}">
        ${each !== ticket && html`<b>${each.place.name}</b>`}
        <input
          type="hidden"
          name="${name}"
          value="${typed?.get(name) ?? digestOf(answersFor(questionnaire))}"
        />
        ${answerFields(language, questionnaire, typed, demand)}
      </div>`;
    });
}
