import { PASSES_MAX } from "../../documents/printed-tickets.ts";
import { renderSVG } from "uqr";
import { Html, html } from "@lockstep/host/features/pages/html";
import { notice, type Page, type Visit } from "../layout.ts";
import {
  areGiftCards,
  type GuestTicket,
  hasQuestions,
  isOwnTicket,
  type Purchases,
  type TicketsOfPerformance,
} from "../guest-tickets.ts";
import { openingTexts } from "../products/catalogue.ts";
import { type Performance, whenAndWhere } from "../programme.ts";
import type { Reservation } from "../reservations.ts";
import { signedIn } from "./contact.ts";
import { reservedSeats } from "./reservation.ts";
import { paymentCode } from "../../books/bill-page.ts";
import type { OwedRefund } from "../owed-refunds.ts";

export function ticketsPage(
  visit: Visit,
  { performances: all, contact, orders }: Purchases,
  reservations: readonly Reservation[],
  said: Html | undefined,
  refunds: readonly OwedRefund[] = [],
): Page {
  const { language } = visit;
  const played = all.filter(({ performance }) => performance.show.phase !== "cancelled");
  const hasAdmissions = played.length > 0 && !areGiftCards(played);
  return {
    title: language.say("yourTickets"),
    body: html`
      ${said} ${refunds.map((refund) => refund.notes.length > 0 && refundPart(visit, refund))}
      ${reservations.map((reservation) => reservationPart(visit, reservation))}
      ${all.length === 0 && reservations.length === 0 && html`<p class="hint">${language.say("noTickets")}</p>`}
      ${hasAdmissions && html`<p class="hint">${language.say("ticketsKept")}</p>`}
      ${all.length > 0 && html`<button class="quiet" data-prints hidden>${language.say("print")}</button>`}
      ${
        all.some(({ tickets }) => tickets.length > 0) &&
        html`<p class="files">
          <a href="/tickets.pdf">${language.say("asDocument")}</a>
          ${hasAdmissions && html`· <a href="/tickets.ics">${language.say("asCalendar")}</a>`}
          ${visit.venue.passSigner !== undefined && passLinks(language.say("asPasses"), all)}
        </p>`
      }
      ${all.map(({ performance, tickets }) => {
        const { show, asset } = performance;
        return html`<section class="evening">
          <h2>${show.name}</h2>
          <p class="when">
            ${performance.isGiftCard === true ? visit.venue.name : whenAndWhere(language, performance)}
          </p>
          ${show.phase === "cancelled" && notice(language.about([performance]).say("cancelledTicket"))}
          ${show.phase !== "cancelled" && tickets.some(hasQuestions) && html`<p class="files"><a class="button" href="/tickets/${show.showId}/answers">${language.say("attendees")}</a></p>`}
          <ul class="tickets">
            ${tickets.map((ticket) =>
              ticket.isGiftCard === true
                ? giftCardPart(visit, ticket.code, language.money(ticket.price - ticket.feeAmount, asset))
                : ticketCard(visit, performance, ticket, true),
            )}
          </ul>
          ${
            tickets.some((ticket) => isOwnTicket(performance, ticket)) &&
            html`<p><a href="/tickets/${show.showId}">${language.say("changeTickets")}</a></p>`
          }
        </section>`;
      })}
      ${orders.map(({ orderId: number, invoicePaymentId }) => invoicePaymentId !== undefined && html`<p class="files"><a href="/invoices/${number}">${language.say("invoiceOfOrder", { number })}</a></p>`)}
      ${contact.mail !== "" && html`<p class="files"><a href="/receipts">${language.say("receipts")}</a></p>`}
      <form class="cart find-orders" method="post" action="/tickets/send">
        <p>${language.say("askForTickets")}</p>
        <label>
          ${language.say("yourMail")}
          <input type="email" name="mail" maxlength="254" required autocomplete="email" />
        </label>
        <button ${all.length > 0 && html`class="quiet"`}>${language.say("sendTickets")}</button>
      </form>
      ${signedIn(visit, contact)}
    `,
  };
}

/** Shows a ticket with its code and its add-ons. @param isForBuyer false leaves out prices and the order */
export function ticketCard(
  { language }: Visit,
  { asset, timeZone }: Performance,
  ticket: GuestTicket,
  isForBuyer: boolean,
): Html {
  const { place, kind, code, ticketId, orderId, attendeeName, addOns } = ticket;
  const priceOf = ({ price }: GuestTicket): string => (isForBuyer ? language.money(price, asset) : "");
  const timesOf = ({ openings }: GuestTicket): Html[] =>
    openingTexts(language, timeZone, openings).map((text) => html`<small>${text}</small>`);
  return html`<li>
    <div role="img" aria-label="${language.say("codeOf", { place: language.place(place) })}">
      ${new Html(renderSVG(code, { ecc: "M" }))}
    </div>
    <b>${language.place(place)}</b>
    ${attendeeName !== "" && html`<b>${attendeeName}</b>`} ${timesOf(ticket)}
    <span>${priceOf(ticket)} ${kind}</span>
    ${addOns.map((addOn) => html`<span>+ ${[addOn.place.name, priceOf(addOn)].filter(Boolean).join(" · ")}</span> ${timesOf(addOn)}`)}
    <small>${language.say("ticketNumber", { number: ticketId })}</small>
    ${isForBuyer && orderId !== undefined && html`<span>${language.say("order", { number: orderId })}</span>`}
  </li>`;
}

function giftCardPart({ language }: Visit, code: string, value: string): Html {
  const title = `${language.say("wayPrepaid")}, ${value}`;
  if (code === "") return html`<li><b>${title}</b> <span>${language.say("giftCardPending")}</span></li>`;
  return html`<li>
    <div role="img" aria-label="${title}">${new Html(renderSVG(code, { ecc: "M" }))}</div>
    <b>${title}</b>
    <b><code>${code}</code></b>
    <span>${language.say("giftCardHint")}</span>
  </li>`;
}

function reservationPart(visit: Visit, reservation: Reservation): Html {
  const { language } = visit;
  const { order, request, transfer, takesCard = false } = reservation;
  const { orderId, paymentId, invoiceNumber } = order;
  return html`<section class="evening">
    <h2>${language.say("reserved")} · ${language.say("order", { number: orderId })}</h2>
    ${reservedSeats(visit, reservation)}
    <p><b>${request}</b></p>
    ${transfer && html`<p>${transfer.text.split("\n").map((line) => html`${line}<br />`)}</p>`}
    ${transfer?.code !== undefined && paymentCode(transfer.code, language.say("scanToPay"))}
    ${takesCard && html`<form method="post" action="/orders/${orderId}/pay"><button>${language.say("payByCard")}</button></form>`}
    ${!takesCard && paymentId !== undefined && invoiceNumber === undefined && html`<p><a href="/payments/${paymentId}">${language.say("cancelReservation")}</a></p>`}
  </section>`;
}

function refundPart(
  { language }: Visit,
  { order: { orderId, name }, notes, needsAccount }: OwedRefund,
): Html {
  const form = html`<form class="cart" method="post" action="/refunds/${orderId}">
    <label>IBAN <input name="iban" maxlength="50" required autocomplete="off" spellcheck="false" /></label>
    <label
      >${language.say("accountHolder")} <input name="holder" value="${name}" maxlength="70" required
    /></label>
    <button>${language.say("saveAccount")}</button>
  </form>`;
  return html`<section class="evening">
    <h2>${language.say("yourRefund")} · ${language.say("order", { number: orderId })}</h2>
    ${notes.map((note) => html`<p>${note}</p>`)} ${needsAccount && form}
  </section>`;
}

/** Links the files for Apple Wallet: one for every ten tickets. */
function passLinks(text: string, all: readonly TicketsOfPerformance[]): Html[] {
  const count = Math.ceil(all.flatMap(({ tickets }) => tickets).length / PASSES_MAX);
  if (count === 1) return [html`· <a href="/tickets.pkpasses">${text}</a>`];
  return Array.from(
    { length: count },
    (_, nth) => html`· <a href="/tickets.pkpasses?bundle=${nth + 1}">${text} (${nth + 1}/${count})</a> `,
  );
}
