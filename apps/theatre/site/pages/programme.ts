import type { ticketing } from "../../client/index.ts";
import { type Html, html } from "@lockstep/host/pages/html";
import type { Page, Visit } from "../layout.ts";
import { seriesList } from "../other-ways/subscriptions.ts";
import { type Performance, priceOf } from "../programme.ts";

/** Programme of the venue: the coming shows by month. */
export function programmePage(
  visit: Visit,
  performances: readonly Performance[],
  series: ticketing.SeriesPage["series"],
): Page {
  const { venue, language } = visit;
  const monthOf = ({ show: { startsAt }, timeZone }: Performance): string =>
    startsAt === undefined ? language.say("withoutDate") : language.month(startsAt, timeZone);
  const months = [...new Set(performances.map(monthOf))];
  const { welcome } = venue;
  const greeting =
    typeof welcome === "object" ? (welcome[language.code] ?? welcome[venue.language]) : welcome;
  return {
    title: venue.name,
    description: greeting ?? `${venue.name}: ${language.say("programme")}`,
    body: html`
      ${greeting !== undefined && html`<p class="lead">${greeting}</p>`}
      ${months.length === 0 && html`<p>${language.say("noShows")}</p>`}
      ${months.map(
        (month) =>
          html`<section>
            <h2>${month}</h2>
            <ul class="shows">
              ${performances.filter((performance) => monthOf(performance) === month).map((performance) => entry(visit, performance))}
            </ul>
          </section>`,
      )}
      ${seriesList(visit, series)}
    `,
  };
}

function entry(visit: Visit, performance: Performance): Html {
  const { venue, language } = visit;
  const { showId, name, startsAt } = performance.show;
  return html`<li>
    ${venue.pictureOf(name) !== undefined && html`<img src="/shows/${showId}/picture" alt="" loading="lazy" />`}
    <div>
      ${startsAt !== undefined && html`<time datetime="${new Date(startsAt / 1_000).toISOString()}">${language.moment(startsAt, performance.timeZone)}</time>`}
      <h3><a href="/shows/${showId}">${name}</a></h3>
      <p>${performance.hall.name}</p>
    </div>
    <p class="sale">${saleText(visit, performance)}</p>
  </li>`;
}

/** Describes the sale of a show: its state, and the lowest price. */
export function saleText({ language }: Visit, performance: Performance): string {
  const { phase, freeCount, onSaleAt, prices } = performance.show;
  if (phase === "cancelled") return language.say("cancelled");
  if (performance.isOver) return language.say("saleClosed");
  if (phase === "announced") {
    return language.say("onSaleFrom", { time: language.moment(onSaleAt, performance.timeZone) });
  }
  if (phase === "paused") return language.say("salePaused");
  if (phase === "closed") return language.say("saleClosed");
  if (freeCount === 0) return language.say("soldOut");
  const lowest = Math.min(
    ...prices.map(({ category, priceType }) => priceOf(performance, category, priceType)),
  );
  return lowest === 0
    ? language.say("free")
    : language.say("from", { price: language.money(lowest, performance.asset) });
}
