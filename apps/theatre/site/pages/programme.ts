import type { ticketing } from "../../client/index.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { type Page, paragraphs, type Visit } from "../layout.ts";
import { seriesList } from "../other-ways/subscriptions.ts";
import { type Listing, type Performance, saleOf } from "../programme.ts";
import type { Production, ShowDate } from "../season.ts";
import { inLanguage } from "../venue.ts";
import { dateList, nameAndHall, type Paged, pager, poster, saleLabel } from "./listings.ts";

/** A production with its next dates. */
export interface Card extends Production {
  readonly next: readonly Listing[];
}

/**
 * Programme of the venue: a card for each production.
 *
 * @param searched words that the guest has typed; empty for the whole programme
 */
export function programmePage(
  visit: Visit,
  cards: Paged<Card>,
  series: ticketing.SeriesPage["series"],
  searched: string = "",
): Page {
  const { venue, language } = visit;
  const greeting = inLanguage(venue.welcome, language, venue);
  const nothing = searched === "" ? language.say("noShows") : language.say("noMatch", { words: searched });
  return {
    title: venue.name,
    heading: language.say("whatsOn"),
    description: greeting ?? `${venue.name}: ${language.say("programme")}`,
    intro: greeting !== undefined && html`<p class="lead">${greeting}</p>`,
    body: html`
      ${programmeBar(visit, searched)} ${cards.entries.length === 0 && html`<p role="status">${nothing}</p>`}
      <div class="cards">${cards.entries.map((each) => card(visit, each))}</div>
      ${pager(visit, cards, new URLSearchParams(searched === "" ? {} : { q: searched }))}
      ${searched === "" && seriesList(visit, series)}
    `,
  };
}

/** Switch between the productions and the month view, and the search. */
export function programmeBar({ language, path, venue: { home } }: Visit, searched: string = ""): Html {
  const current = html`aria-current="true"`;
  return html`<div class="bar">
    <p class="views">
      <a href="${home}" ${path === home && current}>${language.say("productions")}</a>
      <a href="/calendar" ${path !== home && current}>${language.say("calendar")}</a>
    </p>
    <form role="search" action="${home}">
      <input
        type="search"
        name="q"
        value="${searched}"
        maxlength="100"
        aria-label="${language.say("searchLabel")}"
        placeholder="${language.say("searchLabel")}"
      />
      <button class="quiet">${language.say("search")}</button>
    </form>
  </div>`;
}

function card(visit: Visit, { name, dates, next }: Card): Html {
  const first = dates[0]!;
  const address = `/shows/${first.showId}${dates.length > 1 ? "/dates" : ""}`;
  const all = visit.language.say("allDates", { count: dates.length });
  return html`<article class="card">
    <a href="${address}" tabindex="-1" aria-hidden="true">${poster(visit, first)}</a>
    <div>
      <h2><a href="${address}">${name}</a></h2>
      <p class="when">${[...new Set(next.map(({ hallName }) => hallName))].filter(Boolean).join(" · ")}</p>
    </div>
    ${dateList(visit, next)}
    ${dates.length > next.length && html`<a class="all" href="${address}">${all}</a>`}
  </article>`;
}

/** Page of a production: its poster, its text and all its dates. */
export function productionPage(
  visit: Visit,
  show: Pick<ShowDate, "showId" | "name">,
  dates: Paged<Listing>,
): Page {
  const { venue, language, origin } = visit;
  const text = venue.textOf(show.name, language);
  const hall = ({ hallName }: Listing): Html => html`<span class="what">${hallName}</span>`;
  return {
    title: show.name,
    ...(text !== undefined && { description: text.slice(0, 300) }),
    picture: venue.pictureOf(show.name) && `${origin}/shows/${show.showId}/picture`,
    poster: poster(visit, show),
    intro: html`<div class="intro">${paragraphs(text)}</div>`,
    body: html`<section>
      <h2>${language.say("dates")}</h2>
      ${dates.entries.length === 0 ? html`<p>${language.say("noShows")}</p>` : dateList(visit, dates.entries, hall)}
      ${pager(visit, dates)}
    </section>`,
  };
}

/** Lists all shows of one day. @param noonUs noon of that day in UTC */
export function dayPage(visit: Visit, noonUs: number, dates: Paged<Listing>): Page {
  const { language } = visit;
  return {
    title: language.day(noonUs, "UTC"),
    body: html`${programmeBar(visit)}
    ${dates.entries.length === 0 ? html`<p>${language.say("noShows")}</p>` : dateList(visit, dates.entries, nameAndHall)}
    ${pager(visit, dates)}`,
  };
}

/** Describes the sale of a show in a sentence. */
export function saleText(visit: Visit, performance: Performance): string {
  const { language } = visit;
  const { show, timeZone, isOver } = performance;
  if (show.phase === "cancelled") return language.say("cancelled");
  if (isOver || show.phase === "closed") return language.say("saleClosed");
  if (show.phase === "paused") return language.say("salePaused");
  if (show.phase === "onSale") return saleLabel(visit, saleOf(performance), timeZone);
  return language.say("onSaleFrom", { time: language.moment(show.onSaleAt, timeZone) });
}
