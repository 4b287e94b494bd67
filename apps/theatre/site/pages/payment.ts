import { type Content, html } from "@lockstep/host/features/pages/html";
import type { ticketing } from "../../client/index.ts";
import { confirmed } from "../confirmation.ts";
import type { Page, Visit } from "../layout.ts";
import type { Performance } from "../programme.ts";

interface PaymentService {
  /** Page of the payment service; undefined if the guest has paid there, or the service has no page. */
  readonly url: string | undefined;
  /** True if the guest has left that page without a payment. */
  readonly isBack: boolean;
  /** False if the venue has no payment service. */
  readonly takesMoney: boolean;
  /** True if the cluster is a paused restore, which opens no page. */
  readonly isPaused?: boolean;
  /** True if the payment service does not answer. */
  readonly isUnreachable?: boolean;
}

/** Leads to the payment service, or shows the progress of a payment and loads itself again until the outcome is known. */
export function paymentPage(
  { language, venue }: Visit,
  { paymentId, amount }: ticketing.PaymentDetails,
  performance: Performance,
  { url, isBack, takesMoney, isPaused = false, isUnreachable = false }: PaymentService,
): Page {
  const title = language.say("paying");
  const money = language.money(amount, performance.asset);
  if (url === undefined) {
    const key = isPaused ? "paymentsPaused" : takesMoney ? "payingText" : "noCardPayments";
    const text = language.say(key, { amount: money });
    const back = html`<form method="post" action="/payments/${paymentId}/give-up">
      <button class="quiet">${language.say("backToSeats")}</button>
    </form>`;
    return {
      title,
      refreshS: takesMoney ? 2 : undefined,
      body: html`<p role="status">${text}</p>
        ${isUnreachable && back}`,
    };
  }
  // Payment services refuse to be shown in a frame of another site.
  const isFramed = venue.frames.length > 0;
  return {
    title,
    ...(!isBack && !isFramed && { leadsTo: url }),
    body: html`<form class="cart" method="post" action="/payments/${paymentId}/give-up">
      <p><a class="button" href="${url}" target="_top">${language.say("pay", { amount: money })}</a></p>
      <button class="quiet">${language.say("backToSeats")}</button>
    </form>`,
  };
}

/** Confirms a reservation at a venue without a payment service. */
export function boxOfficePage(
  { language, venue }: Visit,
  { paymentId, orderId, amount, deadline }: ticketing.PaymentDetails & { readonly deadline: number },
  { asset, timeZone }: Performance,
  seats: Content,
): Page {
  const due = { amount: language.money(amount, asset), time: language.moment(deadline, timeZone) };
  return {
    title: language.say("reserved"),
    refreshS: 5, // The tickets appear when a clerk has taken the money.
    body: html`<form class="cart" method="post" action="/payments/${paymentId}/give-up">
      ${orderId !== undefined && html`<h2>${language.say("order", { number: orderId })}</h2>`} ${seats}
      <p role="status">${language.say("payAtTheatre", due)}</p>
      <p><a class="button" href="${venue.home}">${language.say("toProgramme")}</a></p>
      ${confirmed(language.say("cancelReservation"), language.say("cancelReservationText"), html`<button>${language.say("cancelReservationNow")}</button>`)}
    </form>`,
  };
}
