import { NO_DEFAULT_BUTTON } from "../confirmation.ts";
import { type GuestTicket, type TicketsOfPerformance, withAddOns } from "../guest-tickets.ts";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { Page, Visit } from "../layout.ts";
import { type Paged, pager } from "../pages/listings.ts";
import { productOf } from "../products/catalogue.ts";
import type { Performance } from "../programme.ts";
import { obstacleToExchange, obstacleToReturn, startOf } from "./returns.ts";

interface ChangePage {
  readonly held: TicketsOfPerformance;
  readonly said: Html | undefined;
  /** Next deadline for giving a ticket back; undefined if all have passed, infinite without a date. */
  readonly returnableUntil: number | undefined;
  /** False when the show has begun: the guest can no longer offer tickets. */
  readonly isChangeable: boolean;
  /** Amount that the venue keeps of each returned ticket, in minor units. */
  readonly fee: number;
  /** Tickets that the guest offers to others. */
  readonly offeredIds: ReadonlySet<string>;
  /** False without a payment service, because nobody could then buy an offer. */
  readonly mayOffer: boolean;
  /** False before version 9. */
  readonly mayWithdrawLinks: boolean;
}

/** Page on which a guest gives back, exchanges, passes on or offers the tickets for a show. */
export function changePage({ language, venue, nowUs }: Visit, change: ChangePage): Page {
  const { held, said, returnableUntil, isChangeable, fee, offeredIds } = change;
  const { performance, tickets } = held;
  const { show, asset, timeZone } = performance;
  const action = (name: string, explanation: string, button: string): Html =>
    html`<p>
      <button class="quiet" formaction="/tickets/${show.showId}/${name}">${button}</button>
      <small>${explanation}</small>
    </p>`;
  const obstacle = tickets.every((ticket) => obstacleToReturn(venue, [ticket]))
    ? obstacleToReturn(venue, tickets)
    : undefined;
  const exchangeableIds = new Set(
    withAddOns(tickets)
      .filter((ticket) => startOf([ticket]) > nowUs && obstacleToExchange([ticket]) === undefined)
      .map(({ ticketId }) => ticketId),
  );
  const hasOrders = new Set(tickets.map(({ orderId }) => orderId)).size > 1;
  const line = ({
    ticketId,
    orderId = "",
    place,
    price,
    productNumber,
    parentTicketId,
    attendeeName,
  }: GuestTicket): Html => {
    const { isRequired = false, options = [] } = productOf(performance, productNumber) ?? {};
    const isAddOn = parentTicketId !== undefined;
    const parts = [
      language.place(place),
      attendeeName,
      hasOrders && !isAddOn && language.say("order", { number: orderId }),
    ];
    const name = parts.filter(Boolean).join(" · ");
    const box = html`<input type="checkbox" name="ticket" value="${ticketId}" ${!isAddOn && "checked"} />`;
    return html`<li ${isAddOn && html`class="add-on"`}>
      ${isRequired ? html`<span>${name}</span>` : html`<label>${box} ${name}</label>`}
      ${exchangeableIds.has(ticketId) && options.length > 1 && html`<a href="/shows/${show.showId}?ticket=${ticketId}#plan" aria-label="${language.say("changeOption")}: ${name}">${language.say("changeOption")}</a>`}
      <span>${language.money(price, asset)}</span>
    </li>`;
  };
  const terms = (untilUs: number): readonly (string | false)[] => [
    fee === 0
      ? language.say("giveBackText")
      : language.say("giveBackFee", { fee: language.money(fee, asset) }),
    tickets.some(({ isGift }) => isGift) && language.say("giveBackGift"),
    tickets.some(({ feeAmount }) => feeAmount > 0) && language.say("giveBackServiceFee"),
    untilUs < Infinity && language.say("giveBackUntil", { time: language.moment(untilUs, timeZone) }),
  ];
  return {
    title: language.say("changeTitle"),
    body: html`
      ${said}
      <form class="cart" method="post">
        ${NO_DEFAULT_BUTTON}
        <fieldset>
          <legend>${show.name}</legend>
          <p>${language.say("whichTickets")}</p>
          <ul class="places">
            ${withAddOns(tickets).map(line)}
          </ul>
          ${tickets.some(({ addOns }) => addOns.length > 0) && html`<p class="hint">${language.say("addOnsGoAlong")}</p>`}
        </fieldset>
        ${returnableUntil !== undefined && obstacle !== undefined && html`<p class="hint">${language.say(obstacle)}</p>`}
        ${
          returnableUntil !== undefined &&
          obstacle === undefined &&
          action("return", terms(returnableUntil).filter(Boolean).join(" "), language.say("giveBack"))
        }
        ${exchangeableIds.size > 0 && action("exchange", language.say("exchangeText"), language.say("exchange"))}
        ${action("gift", language.say("passOnText"), language.say("passOn"))}
        ${change.mayWithdrawLinks && action("withdraw-links", language.say("withdrawLinksText"), language.say("withdrawLinks"))}
        ${isChangeable && change.mayOffer && tickets.some(({ price, addOns }) => price > 0 && addOns.length === 0) && action("offer", language.say("offerText"), language.say("offer"))}
        ${offeredIds.size > 0 && action("withdraw", language.say("offered"), language.say("withdraw"))}
      </form>
    `,
  };
}

/** Page on which a guest reads the amount of a refund, and then confirms the return. @param amount in minor units */
export function returnPage(
  { language, path }: Visit,
  { show, asset }: Performance,
  tickets: readonly GuestTicket[],
  amount: number,
  said: Html | undefined,
): Page {
  return {
    title: language.say("giveBack"),
    body: html`${said}
      <form class="cart" method="post" action="${path}">
        ${tickets.map(({ ticketId }) => html`<input type="hidden" name="ticket" value="${ticketId}" />`)}
        <p><b>${show.name}</b><br />${tickets.map(({ place }) => language.place(place)).join("; ")}</p>
        <p><b>${language.say("giveBackAmount", { amount: language.money(amount, asset) })}</b></p>
        ${tickets.some(({ isGift }) => isGift) && html`<p>${language.say("giveBackGift")}</p>`}
        <button name="amount" value="${amount}">${language.say("giveBackNow")}</button>
        <p><a href="/tickets/${show.showId}">${language.say("keepTickets")}</a></p>
      </form>`,
  };
}

/** Page with the performances for which a guest can exchange tickets. */
export function exchangePage(
  visit: Visit,
  performances: Paged<Performance>,
  ticketIds: readonly string[],
): Page {
  const { language } = visit;
  const query = ticketIds.map((ticketId) => `ticket=${ticketId}`).join("&");
  return {
    title: language.say("exchange"),
    body: html`
      <p>${language.say("exchangeText")}</p>
      <ul class="shows">
        ${performances.entries.map(
          ({ show: { showId, name, startsAt, freeCount }, timeZone }) =>
            html`<li>
              <div>
                <h2><a href="/shows/${showId}?${query}#plan">${name}</a></h2>
                <p>${startsAt === undefined ? "" : language.moment(startsAt, timeZone)}</p>
              </div>
              <p class="sale">${language.say("freePlaces", { count: freeCount })}</p>
            </li>`,
        )}
      </ul>
      ${pager(visit, performances, new URLSearchParams(query))}
    `,
  };
}

/** Page with the link by which a guest passes tickets on. */
export function giftLinkPage({ language }: Visit, url: string): Page {
  return {
    title: language.say("passOn"),
    body: html`<p id="gift">${language.say("giftLink")}</p>
      <p><input readonly aria-labelledby="gift" value="${url}" /></p>
      <p><a href="/tickets">${language.say("yourTickets")}</a></p>`,
  };
}

/** Page on which a person takes the tickets of a friend. */
export function giftPage(
  { language, path }: Visit,
  { show, timeZone }: Performance,
  count: number,
  startsAt: number | undefined,
  contact: Content,
): Page {
  const when = startsAt === undefined ? "" : language.moment(startsAt, timeZone);
  return {
    title: language.say("giftFor"),
    body: html`<form class="cart" method="post" action="${path}">
      <p>${language.say("giftText", { count })}</p>
      <p><b>${show.name}</b>, ${when}</p>
      ${contact}
      <button>${language.say("takeGift")}</button>
    </form>`,
  };
}
