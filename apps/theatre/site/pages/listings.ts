import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import type { Listing, Sale } from "../programme.ts";
import { daysOf, type ShowDate } from "../season.ts";

/** Part of a long list. */
export interface Paged<Entry> {
  readonly entries: readonly Entry[];
  /** From 1. */
  readonly page: number;
  readonly hasMore: boolean;
}

/** Dates further away than this name their year. */
const NEAR_US = 300 * 86_400_000_000;

/** Shows the picture of a production, or else its name on a colour that follows from the name. */
export function poster({ venue }: Visit, { showId, name }: Pick<ShowDate, "showId" | "name">): Html {
  const picture = venue.pictureOf(name);
  if (picture !== undefined) {
    return html`<img class="poster" src="/shows/${showId}/picture?v=${picture.tag}" alt="" loading="lazy" />`;
  }
  const hue = Buffer.from(name).reduce((sum, byte) => (sum * 31 + byte) % 360, 0);
  return html`<span
    class="poster plain"
    style="--hue: ${hue}"
    data-title="${name}"
    aria-hidden="true"
  ></span>`;
}

/** Describes the sale of a show: its state, or the lowest price. */
export function saleLabel({ language }: Visit, sale: Sale, timeZone: string): string {
  const { phase, freeCount, onSaleAt, isFree, lowestPrice, asset } = sale;
  if (phase === "cancelled") return language.say("cancelled");
  if (phase === "announced") {
    return language.say("onSaleSoon", { day: language.shortDay(onSaleAt, timeZone) });
  }
  if (phase !== "onSale") return language.say("notOnSale");
  if (freeCount === 0) return language.say("soldOut");
  return isFree ? language.say("free") : language.say("from", { price: language.money(lowestPrice, asset) });
}

export const isBookable = ({ phase, freeCount }: Sale): boolean => phase === "onSale" && freeCount > 0;

/** Writes day and time: `Tue 2 Mar 19:30`. */
function shortTime({ language, nowUs }: Visit, date: ShowDate & Pick<Listing, "isGiftCard">): Html {
  const { startsAt, endsAt, timeZone, isGiftCard } = date;
  if (startsAt === undefined) {
    return html`<span>${language.say(isGiftCard === true ? "giftCardUse" : "withoutDate")}</span>`;
  }
  const day = language.shortDay(startsAt, timeZone, startsAt - nowUs > NEAR_US);
  const instant = new Date(startsAt / 1_000).toISOString();
  if (daysOf(date).length > 1) {
    return html`<time datetime="${instant}"
      ><b>${day} – ${language.shortDay(endsAt! - 1, timeZone)}</b></time
    >`;
  }
  return html`<time datetime="${instant}"><b>${day}</b> ${language.time(startsAt, timeZone)}</time>`;
}

/**
 * Lists dates, each as a link to its show.
 *
 * @param more returns further facts of a date
 * @param query added to each link
 */
export function dateList(
  visit: Visit,
  listings: readonly Listing[],
  more: (listing: Listing) => Content = () => undefined,
  query: string = "",
): Html {
  const item = (listing: Listing): Html =>
    html`<li>
      <a href="/shows/${listing.showId}${query}" class="${isBookable(listing) ? "open" : "shut"}">
        ${shortTime(visit, listing)} ${more(listing)}
        <span class="sale">${saleLabel(visit, listing, listing.timeZone)}</span>
      </a>
    </li>`;
  return html`<ul class="dates">
    ${listings.map(item)}
  </ul>`;
}

export const nameAndHall = ({ name, hallName }: Listing): Html =>
  html`<span class="what"><b>${name}</b> ${hallName}</span>`;

/** Links the pages before and after this one. @param query the other parameters of the address */
export function pager(
  { language, path }: Visit,
  { page, hasMore }: Omit<Paged<unknown>, "entries">,
  query: URLSearchParams = new URLSearchParams(),
): Content {
  const link = (number: number, rel: string, text: string): Html => {
    const address = new URLSearchParams([...query, ["page", String(number)]]);
    return html`<a class="button quiet" rel="${rel}" href="${path}?${address.toString()}">${text}</a>`;
  };
  if (page === 1 && !hasMore) return undefined;
  return html`<p class="pager">
    ${page > 1 && link(page - 1, "prev", language.say("earlier"))}
    ${hasMore && link(page + 1, "next", language.say("later"))}
  </p>`;
}

/** Reads the parameter `page`; anything but a number from 1 is the first page. */
export const pageIn = (value: unknown): number => (/^[1-9]\d{0,3}$/.test(String(value)) ? Number(value) : 1);

/** Cuts a page out of a list. */
export function pageOf<Entry>(all: readonly Entry[], page: number, size: number): Paged<Entry> {
  return { entries: all.slice((page - 1) * size, page * size), page, hasMore: all.length > page * size };
}
