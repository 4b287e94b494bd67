import type { FastifyInstance } from "fastify";
import type { ticketing } from "../../client/index.ts";
import { connectionOf } from "@lockstep/gateway/http/connection-of";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { Page, Visit } from "../layout.ts";
import { answerProved } from "../proved-request.ts";
import { explain } from "../refusals.ts";
import type { Performance } from "../programme.ts";
import { GUEST_FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";

interface SeriesRoute {
  readonly Params: { readonly seriesId: string };
  readonly Querystring: Readonly<Record<string, string>>;
  readonly Body: URLSearchParams;
}

/** Links to the series that guests can subscribe to. */
export function seriesList({ language }: Visit, series: ticketing.SeriesPage["series"]): Content {
  if (series.length === 0) return undefined;
  return html`<section>
    <h2>${language.say("subscriptions")}</h2>
    <ul>
      ${series.map(({ seriesId, name }) => html`<li><a href="/series/${seriesId}">${name}</a></li>`)}
    </ul>
  </section>`;
}

/** Page of a series: its performances, and the form that finds the same seats for all of them. */
function seriesPage(
  { language }: Visit,
  { seriesId, name, discountPpm = 0 }: ticketing.SeriesDetails,
  performances: readonly Performance[],
  said: Html | undefined,
): Page {
  const discount = language.percent(discountPpm);
  const [first] = performances;
  return {
    title: name,
    body: html`
      ${said}
      <p>
        ${discountPpm === 0 ? language.say("subscriptionText") : language.say("subscriptionCheaper", { discount })}
      </p>
      <ul class="places">
        ${performances.map(
          ({ show: { showId, name: title, startsAt }, timeZone }) =>
            html`<li>
              <a href="/shows/${showId}">${title}</a>
              <span>${startsAt === undefined ? "" : language.moment(startsAt, timeZone)}</span>
            </li>`,
        )}
      </ul>
      <form class="best" method="post" action="/series/${seriesId}">
        <label>
          ${language.say("seatCount")}
          <input
            type="number"
            name="count"
            value="2"
            min="1"
            max="${first?.show.accountSeatsMax ?? 10}"
            required
          />
        </label>
        <label>
          ${language.say("where")}
          <select name="section">
            <option value="">${language.say("anywhere")}</option>
            ${first?.sections.map((section) => html`<option value="${section.number}">${section.name}</option>`)}
          </select>
        </label>
        <button>${language.say("subscribe")}</button>
      </form>
    `,
  };
}

export function subscriptionRoutes(app: FastifyInstance, site: Site): void {
  const { guests, heldSeats, programme } = site;

  app.get<SeriesRoute>("/series/:seriesId", PAGE, async (request, reply) => {
    const { seriesId } = request.params;
    const series = await site.staff.query("ticketing.series", { seriesId: Number(seriesId) });
    const all = await Promise.all(series.shows.map(({ showId }) => programme.performance(showId)));
    const coming = all.filter(
      ({ show: { startsAt = Infinity, phase } }) => startsAt > site.nowUs && phase !== "cancelled",
    );
    const visit = site.visit(request);
    const said = coming[0] && (await explain(visit, request.query, site, coming[0]));
    return site.send(request, reply, seriesPage(visit, series, coming, said));
  });

  app.post<SeriesRoute>("/series/:seriesId", GUEST_FORM, async (request, reply) => {
    const { body: form, params } = request;
    const page = `/series/${params.seriesId}`;
    const seatCount = Number(form.get("count"));
    const address = connectionOf(request);
    if (!heldSeats.mayHold(address, seatCount, site.nowUs)) {
      return reply.redirect(`${page}?refused=RATE_LIMITED`, 303);
    }
    const guest = await guests.welcome(request, reply);
    const section = form.get("section") ?? "";
    return answerProved(site, request, reply, guest, {
      async act() {
        const { holds, deadline } = await guest.office.command("ticketing.hold-series", {
          seriesId: Number(params.seriesId),
          accountId: guest.accountId,
          seatCount,
          ...(section !== "" && { sectionNumber: Number(section) }),
        });
        for (const { holdId } of holds) heldSeats.add(holdId, { address, seatCount, untilUs: deadline });
        return "/cart";
      },
      refused: (query) => `${page}?${query.toString()}`,
    });
  });
}
