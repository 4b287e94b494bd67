import type { ticketing } from "../../client/index.ts";
import { type Html, html } from "@lockstep/host/pages/html";
import type { Page, Visit } from "../layout.ts";
import { seriesList } from "../other-ways/subscriptions.ts";
import { type Evening, priceOf } from "../repertoire.ts";

/** Programme of the house: the coming shows by month. */
export function programmePage(
  visit: Visit,
  evenings: readonly Evening[],
  series: ticketing.SeriesPage["series"],
): Page {
  const { house, language } = visit;
  const monthOf = ({ show: { startsAt }, timeZone }: Evening): string =>
    startsAt === undefined ? language.say("withoutDate") : language.month(startsAt, timeZone);
  const months = [...new Set(evenings.map(monthOf))];
  const { welcome } = house;
  const greeting =
    typeof welcome === "object" ? (welcome[language.code] ?? welcome[house.language]) : welcome;
  return {
    title: house.name,
    description: greeting ?? `${house.name}: ${language.say("programme")}`,
    body: html`
      ${greeting !== undefined && html`<p class="lead">${greeting}</p>`}
      ${months.length === 0 && html`<p>${language.say("noShows")}</p>`}
      ${months.map(
        (month) =>
          html`<section>
            <h2>${month}</h2>
            <ul class="shows">
              ${evenings.filter((evening) => monthOf(evening) === month).map((evening) => entry(visit, evening))}
            </ul>
          </section>`,
      )}
      ${seriesList(visit, series)}
    `,
  };
}

function entry(visit: Visit, evening: Evening): Html {
  const { house, language } = visit;
  const { showId, name, startsAt } = evening.show;
  return html`<li>
    ${house.pictureOf(name) !== undefined && html`<img src="/shows/${showId}/picture" alt="" loading="lazy" />`}
    <div>
      ${startsAt !== undefined && html`<time datetime="${new Date(startsAt / 1_000).toISOString()}">${language.moment(startsAt, evening.timeZone)}</time>`}
      <h3><a href="/shows/${showId}">${name}</a></h3>
      <p>${evening.hall.name}</p>
    </div>
    <p class="sale">${saleText(visit, evening)}</p>
  </li>`;
}

/** Describes the sale of a show: its state, and the lowest price. */
export function saleText({ language }: Visit, evening: Evening): string {
  const { phase, freeCount, onSaleAt, prices } = evening.show;
  if (phase === "cancelled") return language.say("cancelled");
  if (evening.isOver) return language.say("saleClosed");
  if (phase === "announced") {
    return language.say("onSaleFrom", { time: language.moment(onSaleAt, evening.timeZone) });
  }
  if (phase === "paused") return language.say("salePaused");
  if (phase === "closed") return language.say("saleClosed");
  if (freeCount === 0) return language.say("soldOut");
  const lowest = Math.min(...prices.map(({ category, priceType }) => priceOf(evening, category, priceType)));
  return lowest === 0
    ? language.say("free")
    : language.say("from", { price: language.money(lowest, evening.asset) });
}
