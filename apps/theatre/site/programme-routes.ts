import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { Problem } from "@lockstep/gateway/problem";
import type { Page, Visit } from "./layout.ts";
import { type Paged, pageIn, pageOf } from "./pages/listings.ts";
import { monthPage, noonOf } from "./pages/month.ts";
import { dayPage, productionPage, programmePage } from "./pages/programme.ts";
import type { Listing } from "./programme.ts";
import { PAGE } from "./route-options.ts";
import { dayOf, type Season, type ShowDate } from "./season.ts";
import { SharedPages } from "./shared-pages.ts";
import type { Site } from "./site.ts";

// These sizes bound the work of a page, whatever the size of the season.
const CARDS_A_PAGE = 12;
const DATES_A_CARD = 3;
const DATES_A_PAGE = 30;
const SHOWS_A_DAY = 4;
const SEARCH_CHARACTERS_MAX = 100;

interface ProgrammeRoute {
  readonly Params: { readonly showId: string; readonly date?: string };
  readonly Querystring: { readonly q?: string | readonly string[]; readonly page?: string };
}
type ProgrammeRequest = FastifyRequest<ProgrammeRoute>;

/** The programme: productions, their dates, the search and the month view. */
export function programmeRoutes(app: FastifyInstance, site: Site): void {
  const { programme } = site;
  const pages = new SharedPages();

  /** Makes the handler of a page that depends on nothing but its address, the language and the season. */
  const shared =
    (write: (request: ProgrammeRequest, visit: Visit, season: Season) => Promise<Page>) =>
    async (request: ProgrammeRequest, reply: FastifyReply): Promise<FastifyReply> => {
      const season = await programme.season();
      const visit = site.visit(request);
      return site.send(
        request,
        reply,
        await pages.get(visit, season, request.url, () => write(request, visit, season)),
      );
    };

  async function listed(all: readonly ShowDate[], { query }: ProgrammeRequest): Promise<Paged<Listing>> {
    const paged = pageOf(all, pageIn(query.page), DATES_A_PAGE);
    return { ...paged, entries: await programme.listings(paged.entries) };
  }

  /** Adds the state of the sale to the first dates of each list, with one query. */
  async function firstOf(lists: readonly (readonly ShowDate[])[], count: number): Promise<Listing[][]> {
    const firsts = lists.map((dates) => dates.slice(0, count));
    const byId = new Map((await programme.listings(firsts.flat())).map((each) => [each.showId, each]));
    return firsts.map((dates) => dates.flatMap(({ showId }) => byId.get(showId) ?? []));
  }

  const productions = shared(async (request, visit, season) => {
    const searched = [request.query.q ?? ""].flat().join(" ").trim().slice(0, SEARCH_CHARACTERS_MAX);
    const page = pageIn(request.query.page);
    const found =
      searched === "" ? season.productions : season.search(searched, visit.venue, page * CARDS_A_PAGE + 1);
    const paged = pageOf(found, page, CARDS_A_PAGE);
    const next = await firstOf(
      paged.entries.map(({ dates }) => dates),
      DATES_A_CARD,
    );
    const cards = { ...paged, entries: paged.entries.map((each, at) => ({ ...each, next: next[at]! })) };
    const series = await programme.series();
    return programmePage(visit, cards, series, searched);
  });

  const production = shared(async (request, visit, season) => {
    const { show } = await programme.performance(Number(request.params.showId));
    const dates = await listed(season.datesOf(show.name), request);
    return productionPage(visit, show, dates);
  });

  const calendar = shared(async (request, visit, season) => {
    const { months } = season;
    const { date = months[0] ?? dayOf(site.nowUs, site.venue.timeZone).slice(0, 7) } = request.params;
    const [, month, ofMonth] = /^([12]\d{3}-(?:0[1-9]|1[0-2]))(-\d\d)?$/.exec(date) ?? [];
    const days = month === undefined ? [] : daysOf(month);
    if (month === undefined || (ofMonth !== undefined && !days.includes(date))) {
      throw new Problem("NOT_FOUND", "A month has the form 2027-03, and a day 2027-03-02.");
    }
    if (ofMonth !== undefined) {
      return dayPage(visit, noonOf(date), await listed(season.datesOn(date), request));
    }
    const lists = days.map((day) => season.datesOn(day));
    const listings = await firstOf(lists, SHOWS_A_DAY);
    const cells = days.map((day, at) => ({ day, listings: listings[at]!, showCount: lists[at]!.length }));
    const neighbours = {
      before: months.findLast((each) => each < month),
      after: months.find((each) => each > month),
    };
    return monthPage(visit, cells, neighbours);
  });

  app.get<ProgrammeRoute>(site.venue.home, PAGE, productions);
  app.get<ProgrammeRoute>("/shows/:showId/dates", PAGE, production);
  app.get<ProgrammeRoute>("/calendar", PAGE, calendar);
  app.get<ProgrammeRoute>("/calendar/:date", PAGE, calendar);
}

/** Lists the days of a month such as `2027-03`. */
function daysOf(month: string): string[] {
  const length = Temporal.PlainYearMonth.from(month).daysInMonth;
  return Array.from({ length }, (_, at) => `${month}-${String(at + 1).padStart(2, "0")}`);
}
