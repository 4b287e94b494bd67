import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { Page, Visit } from "../layout.ts";
import type { Listing } from "../programme.ts";
import { dayOf } from "../season.ts";
import { isBookable, saleLabel } from "./listings.ts";
import { programmeBar } from "./programme.ts";

export interface MonthDay {
  /** Such as `2027-03-02`. */
  readonly day: string;
  /** The first shows of the day. */
  readonly listings: readonly Listing[];
  readonly showCount: number;
}

/** Nearest months with a show, such as `2027-03`. */
interface Neighbours {
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Returns noon of a day in UTC, which stands for the day in any time zone. */
export const noonOf = (day: string): number => Date.parse(`${day}T12:00Z`) * 1_000;

/** Month view: a grid of weeks on a wide screen, and a list of the days with shows on a phone. */
export function monthPage(visit: Visit, days: readonly MonthDay[], { before, after }: Neighbours): Page {
  const { language } = visit;
  const firstUs = noonOf(days[0]!.day);
  const daysSinceMonday = Temporal.PlainDate.from(days[0]!.day).dayOfWeek - 1;
  const weekdays = Array.from({ length: 7 }, (_, nth) =>
    language.weekday(firstUs + (nth - daysSinceMonday) * DAY_US, "UTC"),
  );
  const link = (month: string | undefined, rel: string): Content =>
    month !== undefined &&
    html`<a class="button quiet" rel="${rel}" href="/calendar/${month}"
      >${language.month(noonOf(`${month}-01`), "UTC")}</a
    >`;
  const neighbours =
    (before ?? after) !== undefined &&
    html`<p class="pager">${link(before, "prev")} ${link(after, "next")}</p>`;
  return {
    title: language.month(firstUs, "UTC"),
    body: html`
      ${programmeBar(visit)}
      ${days.every(({ showCount }) => showCount === 0) && html`<p>${language.say("emptyMonth")}</p>`}
      ${neighbours}
      <p class="weekdays" aria-hidden="true">${weekdays.map((name) => html`<span>${name}</span>`)}</p>
      <ol class="month" style="--first: ${daysSinceMonday + 1}">
        ${days.map((day) => dayCell(visit, day))}
      </ol>
      ${neighbours}
    `,
  };
}

function dayCell(visit: Visit, { day, listings, showCount }: MonthDay): Html {
  const { language } = visit;
  const number = Number(day.slice(8));
  if (showCount === 0) return html`<li class="dark" aria-hidden="true"><time>${number}</time></li>`;
  const entry = (listing: Listing): Html => {
    const { showId, name, startsAt, timeZone } = listing;
    return html`<a href="/shows/${showId}" class="${isBookable(listing) ? "open" : "shut"}"
      ><b>${name}</b> ${dayOf(startsAt!, timeZone) === day && language.time(startsAt!, timeZone)}
      <span>${saleLabel(visit, listing, timeZone)}</span></a
    >`;
  };
  const more = language.say("moreShows", { count: showCount - listings.length });
  return html`<li>
    <time datetime="${day}"><small>${language.weekday(noonOf(day), "UTC")}</small> ${number}</time>
    ${listings.map(entry)} ${showCount > listings.length && html`<a href="/calendar/${day}">${more}</a>`}
  </li>`;
}
