import type { ticketing } from "../../client/index.ts";
import { TimeZone } from "@lockstep/host/node/time-zone";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import { notice, type Page, paragraphs, type Visit } from "../layout.ts";
import { type Offer, offersForm } from "../other-ways/offers.ts";
import { type WaitingChoice, waitingForm } from "../other-ways/waiting-list.ts";
import { productOf } from "../products/catalogue.ts";
import { type Exchanged, exchangeList } from "../products/exchange-list.ts";
import { productFacts, productList } from "../products/product-list.ts";
import {
  kindName,
  kindsIn,
  type Listing,
  type Performance,
  priceOf,
  priceRangeOf,
  type Section,
  whenOf,
} from "../programme.ts";
import { NO_CONTACT } from "./contact.ts";
import { feeNote } from "./fee-note.ts";
import { dateList, poster } from "./listings.ts";
import { saleText } from "./programme.ts";
import { colourOf, type DrawnSection, seatPlan } from "./seat-plan.ts";

export interface ShowPage {
  readonly performance: Performance;
  /** The next dates of the same production, and the number of all its dates. */
  readonly others: { readonly next: readonly Listing[]; readonly count: number };
  /** Free places of each section, by its number. */
  readonly free: ReadonlyMap<number, number>;
  /** Free seats and places of the hall. */
  readonly freeSeatCount: number;
  /** Fields of a form for products that was rejected. */
  readonly typed: URLSearchParams;
  /** Sections on the plan; none until the visitor chooses a part of a large hall. */
  readonly drawn: readonly DrawnSection[];
  readonly picked: ReadonlySet<number>;
  /** Sentence that the visitor should read first. */
  readonly said: Html | undefined;
  /** True if the visitor holds seats of the show. */
  readonly isInCart: boolean;
  /** True if the visitor has seats to pay for at the box office. */
  readonly isReserved: boolean;
  /** True if the show has begun, and the guest would have to reserve its seats to pay at the box office. */
  readonly isTooLateToReserve: boolean;
  /** Tickets for which the guest wants other seats; usually none. */
  readonly exchangedIds: readonly string[];
  /** The same tickets, if they are products. */
  readonly exchangedProducts: Exchanged | undefined;
  /** Tickets that other guests offer. */
  readonly offers: readonly Offer[];
  /** Waiting list of a show that has too few seats for the guest, with the guest's place on it. */
  readonly waiting: WaitingChoice | undefined;
  /** Waiting room before the show, with the visitor's place in it. */
  readonly queue:
    | { readonly drawAt: number; readonly place: ticketing.QueuePlaceDetails | undefined }
    | undefined;
}

export function showPage(visit: Visit, show: ShowPage): Page {
  const { venue, language, origin } = visit;
  const { performance, said, isInCart, queue, offers, waiting } = show;
  const { showId, name, startsAt, phase } = performance.show;
  const text = venue.textOf(name, language);
  const hasPicture = venue.pictureOf(name) !== undefined;
  const when = whenOf(language, performance);
  const isGiftCard = performance.isGiftCard === true;
  const hasPriceTable = !isGiftCard && !performance.isEvent && show.exchangedProducts === undefined;
  const [lead, ...rest] = paragraphs(text);
  return {
    title: name,
    description: `${[when, performance.hall.name].filter(Boolean).join(", ")}. ${text ?? ""}`
      .slice(0, 300)
      .trim(),
    picture: hasPicture ? `${origin}/shows/${showId}/picture` : undefined,
    ...(!isGiftCard && { facts: eventOf(visit, performance) }),
    refreshS: queue?.place === undefined ? undefined : 10,
    poster: poster(visit, performance.show),
    intro: html`<p class="when">
        ${startsAt === undefined ? when : html`<time datetime="${isoOf(startsAt, performance.timeZone)}">${when}</time>`}
        ${!isGiftCard && html`<span>${performance.hall.name}</span>`}
      </p>
      <div class="intro">${lead}</div>`,
    body: html`
      ${said}
      ${isInCart && html`<p class="notice good"><a href="/cart">${language.say(isGiftCard ? "backToSeats" : "toCart")}</a></p>`}
      ${show.isReserved && html`<p class="notice good"><a href="/tickets">${language.say("toReservation")}</a></p>`}
      <div class="booking">${hasPriceTable && priceTable(visit, performance)} ${saleOf(visit, show)}</div>
      ${!performance.isOver && offers.length > 0 && offersForm(visit, performance, offers, waiting?.contact ?? NO_CONTACT)}
      ${!performance.isOver && !show.isTooLateToReserve && !isGiftCard && (phase === "onSale" || phase === "announced") && codeForm(visit, showId)}
      <div class="columns">
        ${
          rest.length > 0 &&
          html`<section>
            <h2>${language.say("about")}</h2>
            ${rest}
          </section>`
        }
        ${otherDates(visit, show)}
      </div>
    `,
  };
}

function otherDates(visit: Visit, { performance, others: { next, count } }: ShowPage): Content {
  const { language } = visit;
  if (next.length === 0) return undefined;
  const all = language.say("allDates", { count });
  return html`<section>
    <h2>${language.say("otherDates")}</h2>
    ${dateList(visit, next)}
    ${count > next.length + 1 && html`<a class="all" href="/shows/${performance.show.showId}/dates">${all}</a>`}
  </section>`;
}

/** Returns the forms for choosing seats and products, or the reason why the show has none. */
function saleOf(visit: Visit, show: ShowPage): Content {
  const { language } = visit;
  const { performance, queue, typed, waiting, exchangedProducts } = show;
  const { phase } = performance.show;
  if (phase === "cancelled") return notice(language.say("cancelledLong"));
  if (performance.isOver) return html`<p class="state">${saleText(visit, performance)}</p>`;
  if (show.isTooLateToReserve) return notice(language.say("showBegun"));
  const state = html`<p class="state">${saleText(visit, performance)}</p>`;
  if (phase === "paused" || phase === "closed") return [state, productList(visit, performance, typed, false)];
  const list = phase === "onSale" && waiting !== undefined && waitingForm(visit, performance, waiting);
  // What a voucher unlocks does not count as free.
  const hasPlaces =
    performance.show.freeCount > 0 ||
    performance.products.some(({ status, freeCount = 0 }) => status === "onSale" && freeCount > 0);
  if (!hasPlaces && exchangedProducts === undefined) {
    return [state, productList(visit, performance, typed, false), !show.isInCart && list];
  }
  if (queue !== undefined) return waitingRoom(visit, performance, queue);
  if (exchangedProducts !== undefined) return exchangeList(visit, performance, exchangedProducts);
  if (show.exchangedIds.length > 0) return exchangeForms(visit, show);
  const seats = show.freeSeatCount > 0 && [
    performance.isGiftCard === true ? giftCardForm(visit, show) : bestForm(visit, show),
    planForm(visit, show, { action: "hold", button: language.say("reservePicked") }),
  ];
  const products = productList(visit, performance, typed, true);
  const isHallFull = !performance.isEvent && seats === false;
  return [
    phase === "announced" && state,
    isHallFull && html`<p class="state">${language.say("hallSeats")}: ${language.say("soldOut")}</p>`,
    waiting?.lacksSeats === true ? [list, seats, products] : [seats, products, list],
  ];
}

/** Returns the forms for choosing seats, or places of an area, in exchange for tickets. */
function exchangeForms(visit: Visit, show: ShowPage): Html {
  const { language } = visit;
  const { performance, free, exchangedIds } = show;
  const { length: count } = exchangedIds;
  const fields = exchangedIds.map((id) => html`<input type="hidden" name="ticket" value="${id}" />`);
  const areas = performance.sections.filter(({ number, category }) => {
    return category !== undefined && (free.get(number) ?? 0) >= count;
  });
  return html`<p class="notice good">${language.say("exchangeSeats", { count })}</p>
    ${planForm(visit, show, { action: "exchange", method: "get", button: language.say("exchange"), fields })}
    ${
      areas.length > 0 &&
      html`<form class="cart" action="/shows/${performance.show.showId}/exchange">
        ${fields}
        ${areas.map(({ number, name }) => {
          const text = language.say("exchangePlaces", { section: name });
          return html`<button class="quiet" name="section" value="${number}">${text}</button>`;
        })}
      </form>`
    }`;
}

function priceTable(visit: Visit, performance: Performance): Html {
  const { language } = visit;
  const { prices } = performance.show;
  const categories = [...new Set(prices.map(({ category }) => category))];
  const line = (category: number): Html[] => {
    const kinds = kindsIn(performance, category);
    return kinds.map((listed) => {
      const amount = priceOf(performance, category, listed.priceType);
      const kind = kinds.length > 1 && (kindName(listed) || language.say("normalPrice"));
      const price = amount === 0 ? language.say("noCharge") : language.money(amount, performance.asset);
      return html`<span>${kind} <b>${price}</b></span> `;
    });
  };
  const shown = new Set(
    categories.flatMap((each) => kindsIn(performance, each)).map(({ priceType = 1 }) => priceType),
  );
  const terms = [...shown].map((priceType) => {
    const product = productOf(performance, priceType);
    const facts = product === undefined ? [] : productFacts(visit, performance, product);
    return (
      facts.length > 0 &&
      html`<div class="kind"><b>${product!.name || language.say("normalPrice")}</b> ${facts}</div>`
    );
  });
  return html`<section class="box">
    <h2>${language.say("prices")}</h2>
    <ul class="prices">
      ${categories.map(
        (category) =>
          html`<li>
            <span
              ><i class="c${colourOf(category)}"></i>
              ${performance.bandNames?.get(category) ?? language.say("category", { category })}</span
            >
            ${line(category)}
          </li>`,
      )}
    </ul>
    ${terms} ${feeNote(visit, performance)}
  </section>`;
}

const hasWheelchairs = (drawn: readonly DrawnSection[]): boolean =>
  drawn.some(({ seats }) => seats.some(({ attributes }) => attributes.includes("accessible")));

function bestForm({ language }: Visit, { performance, free, drawn }: ShowPage): Html {
  const { show, sections } = performance;
  const seated = sections.filter(({ category }) => category === undefined);
  const isSeated = seated.length > 0;
  // The seats of a large hall are not loaded, so it may have places for wheelchairs.
  const mayTakeWheelchairs = drawn.length < seated.length || hasWheelchairs(drawn);
  const label = ({ number, name }: Section): string =>
    `${name}: ${language.say("freePlaces", { count: free.get(number) ?? 0 })}`;
  return html`<form class="best box" method="post" action="/shows/${show.showId}/hold">
    <h2>${language.say("bestSeats")}</h2>
    <label>
      ${language.say("seatCount")}
      <input type="number" name="count" value="2" min="1" max="${show.accountSeatsMax}" required />
    </label>
    <label>
      ${language.say("where")}
      <select name="section">
        ${isSeated && html`<option value="">${language.say("anywhere")}</option>`}
        ${sections.map(
          (section) =>
            html`<option value="${section.number}" ${(free.get(section.number) ?? 0) === 0 && " disabled"}>
              ${label(section)}
            </option>`,
        )}
      </select>
    </label>
    ${
      mayTakeWheelchairs &&
      html`<label>
        ${language.say("wheelchairs")}
        <input type="number" name="wheelchairs" value="0" min="0" max="20" />
      </label>`
    }
    <button>${language.say("reserveBest")}</button>
  </form>`;
}

/** Each area of the hall has the cards of one value. */
function giftCardForm(visit: Visit, { performance, free }: ShowPage): Html {
  const { language } = visit;
  const { show, sections, asset } = performance;
  const option = ({ number, name, category }: Section): Html =>
    html`<option value="${number}" ${(free.get(number) ?? 0) === 0 && " disabled"}>
      ${category === undefined ? name : language.money(priceOf(performance, category), asset)}
    </option>`;
  return html`<form class="best box" method="post" action="/shows/${show.showId}/hold">
    <h2>${language.say("chooseGiftCard")}</h2>
    <label
      >${language.say("giftCardValue")}
      <select name="section">
        ${sections.map(option)}
      </select></label
    >
    <label>
      ${language.say("giftCardCount")}
      <input type="number" name="count" value="1" min="1" max="${show.accountSeatsMax}" required />
    </label>
    <button>${language.say("reservePicked")}</button>
    ${feeNote(visit, performance)}
  </form>`;
}

interface PlanForm {
  /** Last part of the address that gets the form. */
  readonly action: string;
  /** `get` for a form that changes nothing yet. */
  readonly method?: "get" | "post";
  readonly button: string;
  readonly fields?: Content;
}

function planForm(
  visit: Visit,
  { performance, free, drawn, picked, exchangedIds }: ShowPage,
  { action, method = "post", button, fields }: PlanForm,
): Content {
  const { language } = visit;
  const { show, asset } = performance;
  const seated = performance.sections.filter(({ category }) => category === undefined);
  if (seated.length === 0) return undefined;
  const isInParts = drawn.length < seated.length;
  const tickets = exchangedIds.map((id) => `&ticket=${id}`).join("");
  return html`<form class="pick" method="${method}" action="/shows/${show.showId}/${action}" id="plan">
    ${fields}
    <h2>${language.say("pickSeats")}</h2>
    ${
      isInParts &&
      html`<nav class="parts" aria-label="${language.say("parts")}">
        ${seated.map(({ number, name }) => {
          const isDrawn = drawn.some(({ section }) => section.number === number);
          return html`<a
            href="/shows/${show.showId}?part=${number}${tickets}#plan"
            ${isDrawn && html` aria-current="true"`}
          >
            ${name} <small>${language.say("freePlaces", { count: free.get(number) ?? 0 })}</small>
          </a>`;
        })}
      </nav>`
    }
    ${
      drawn.length === 0
        ? html`<p>${language.say("choosePart")}</p>`
        : html`
            ${isInParts && html`<input type="hidden" name="part" value="${drawn[0]?.section.number}" />`}
            ${seatPlan(visit, performance, drawn, picked)}
            <p class="legend">
              <span><i></i> ${language.say("taken")}</span>
              <span><i class="picked"></i> ${language.say("picked")}</span>
              ${hasWheelchairs(drawn) && html`<span><i class="wheelchair"></i> ${language.say("wheelchairs")}</span>`}
            </p>
            <p class="choice">
              <output
                data-none="${language.say("nothingPicked")}"
                data-forms="${language.say("pickedSeats", { count: 1 }).replace("1", "#")} | ${language.say("pickedSeats", { count: 2 }).replace("2", "#")}"
                data-currency="${asset.code}"
                data-decimals="${asset.decimals}"
              ></output>
              <button>${button}</button>
            </p>
          `
    }
  </form>`;
}

function codeForm({ language }: Visit, showId: number): Html {
  return html`<form class="code" method="post" action="/shows/${showId}/code">
    <label>
      ${language.say("code")}
      <input name="code" maxlength="24" required autocomplete="off" autocapitalize="characters" />
    </label>
    <button class="quiet">${language.say("useCode")}</button>
  </form>`;
}

function waitingRoom(
  { language }: Visit,
  { show: { showId }, timeZone }: Performance,
  { drawAt, place }: NonNullable<ShowPage["queue"]>,
): Html {
  const ahead = place?.aheadCount ?? 0;
  const position = ahead === 0 ? language.say("queueNext") : language.say("queueAhead", { count: ahead });
  return html`<section class="queue">
    <h2>${language.say("queueTitle")}</h2>
    ${
      place === undefined
        ? html`<p>${language.say("queueText")}</p>
            <form method="post" action="/shows/${showId}/queue">
              <button>${language.say("joinQueue")}</button>
            </form>`
        : html`<p role="status">
            ${place.place === undefined ? language.say("queueDraw", { time: language.moment(drawAt, timeZone) }) : position}
          </p>`
    }
  </section>`;
}

/** Describes a show in the vocabulary of schema.org. */
function eventOf({ venue, origin }: Visit, performance: Performance): object {
  const { show, hall, asset } = performance;
  const url = `${origin}/shows/${show.showId}`;
  const availability = show.phase === "announced" ? "PreOrder" : show.freeCount === 0 ? "SoldOut" : "InStock";
  const { lowest, highest } = priceRangeOf(performance);
  return {
    "@context": "https://schema.org",
    "@type": performance.isEvent ? "Event" : "TheaterEvent",
    name: show.name,
    url,
    ...(show.startsAt !== undefined && { startDate: isoOf(show.startsAt, performance.timeZone) }),
    ...(show.endsAt !== undefined && { endDate: isoOf(show.endsAt, performance.timeZone) }),
    eventStatus: `https://schema.org/${show.phase === "cancelled" ? "EventCancelled" : "EventScheduled"}`,
    eventAttendanceMode: "https://schema.org/OfflineEventAttendanceMode",
    location: { "@type": "Place", name: hall.name || venue.name, address: venue.address ?? venue.name },
    organizer: { "@type": "Organization", name: venue.name, url: origin },
    ...(venue.pictureOf(show.name) !== undefined && { image: `${url}/picture` }),
    offers: {
      "@type": "AggregateOffer",
      url,
      lowPrice: lowest / 10 ** asset.decimals,
      highPrice: highest / 10 ** asset.decimals,
      priceCurrency: asset.code,
      availability: `https://schema.org/${availability}`,
      ...(show.onSaleAt > 0 && { validFrom: isoOf(show.onSaleAt, performance.timeZone) }),
    },
  };
}

/** Writes a time in the clock of a place, with its distance from Greenwich: `2027-03-02T19:30:00+01:00`. */
function isoOf(timeUs: number, timeZone: string): string {
  return TimeZone.namedOrLocal(timeZone)
    .at(timeUs / 1_000)
    .toString({ smallestUnit: "second", timeZoneName: "never" });
}
