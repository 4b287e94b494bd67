import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import type { ticketing } from "../client/index.ts";
import { holdBestPlaces } from "../client/seat-choice.ts";
import { isChangeable } from "./after-sale/returns.ts";
import { LOCAL, unlessUnknown } from "./office.ts";
import type { Guest } from "./guests.ts";
import { notice, type Page } from "./layout.ts";
import { namedOffers } from "./other-ways/offers.ts";
import { scarceProducts, waitingOf } from "./other-ways/waiting-list.ts";
import { type DrawnSection, freeSeats } from "./pages/seat-plan.ts";
import { type ShowPage, showPage } from "./pages/show.ts";
import { answerProved } from "./proved-request.ts";
import { explain, refusalQuery } from "./refusals.ts";
import { purchasesOf, withAddOns } from "./guest-tickets.ts";
import { isInvoiced } from "./invoice-checkout.ts";
import type { Exchanged } from "./products/exchange-list.ts";
import { type Performance, priceRangeOf } from "./programme.ts";
import { GUEST_FORM, PAGE } from "./route-options.ts";
import { SharedPages } from "./shared-pages.ts";
import type { Site } from "./site.ts";
import { allHolds } from "../client/whole-lists.ts";

/** Largest hall that a page shows at once; visitors of a larger one choose a part of it. */
const SEATS_AT_ONCE_MAX = 1_500;
const OTHER_DATES_MAX = 5;
const SHARED_QUERY = ["part", "language"];

type Query = Readonly<Record<string, string | readonly string[] | undefined>>;
interface ShowRoute {
  readonly Params: { readonly showId: string };
  readonly Querystring: Query;
  readonly Body: URLSearchParams;
}
type ShowRequest = FastifyRequest<ShowRoute>;

/** Page of a show, and the forms by which guests choose seats. */
export function showRoutes(app: FastifyInstance, site: Site): void {
  const { programme, guests } = site;
  const performanceOf = ({ params }: ShowRequest): Promise<Performance> =>
    programme.performance(Number(params.showId));

  const pages = new SharedPages();

  app.get<ShowRoute>("/shows/:showId", PAGE, async (request, reply) => {
    const performance = await performanceOf(request);
    const [visit, guest] = [site.visit(request, [performance]), await guests.find(request)];
    const write = async (): Promise<Page> => showPage(visit, await showOf(site, request, performance, guest));
    // Without a session, and without an answer to a form in the address, nothing on the page is the visitor's own.
    const isShared =
      guest === undefined && Object.keys(request.query).every((name) => SHARED_QUERY.includes(name));
    if (!isShared) return site.send(request, reply, await write());
    const states = await Promise.all(
      performance.sections.map((section) => programme.states(performance, section)),
    );
    const page = pages.get(visit, await programme.season(), request.url, write, [performance, ...states]);
    return site.send(request, reply, await page);
  });

  // An open page asks for the seats that are taken meanwhile.
  app.get<ShowRoute>("/shows/:showId/taken", PAGE, async (request) => {
    const drawn = await drawnOf(site, await performanceOf(request), request.query["part"]);
    return drawn.flatMap(({ seats, image }) => {
      const free = freeSeats(image);
      return seats.filter(({ index }) => !free.has(index)).map(({ index }) => index);
    });
  });

  app.post<ShowRoute>("/shows/:showId/hold", GUEST_FORM, async (request, reply) => {
    const { body: form } = request;
    const performance = await performanceOf(request);
    if (performance.isOver) return back(reply, performance);
    const seats = form.getAll("seat").map(Number);
    const wanted = seats.length === 0 ? Number(form.get("count")) : seats.length;
    if (!(await site.mayHold(request, wanted))) {
      return back(reply, performance, new URLSearchParams({ refused: "RATE_LIMITED" }));
    }
    const guest = await guests.welcome(request, reply);
    return answerProved(site, request, reply, guest, {
      async act() {
        site.countHeld(request, { ...(await hold(guest, performance, seats, form)), lines: [] });
        return "/cart";
      },
      refused(query) {
        programme.forget(performance.show.showId); // The last seat may just have gone.
        for (const seat of seats) query.append("seat", String(seat));
        const part = form.get("part");
        if (part !== null) query.set("part", part);
        return `/shows/${performance.show.showId}?${query.toString()}`;
      },
    });
  });

  app.post<ShowRoute>("/shows/:showId/code", GUEST_FORM, async (request, reply) => {
    const performance = await performanceOf(request);
    const code = (request.body.get("code") ?? "").trim();
    const guest = await guests.welcome(request, reply);
    const { accountId, office } = guest;
    try {
      await office.command("ticketing.use-voucher", { showId: performance.show.showId, accountId, code });
    } catch (error) {
      return back(reply, performance, refusalQuery(error));
    }
    const isApplied = (await holdsFor(guest, performance)).some(
      (hold) => hold.code !== undefined && hold.paymentId === undefined,
    );
    if (isApplied) return reply.redirect("/cart?said=codeApplied", 303);
    return back(reply, performance, new URLSearchParams({ accepted: "code" }));
  });

  app.post<ShowRoute>("/shows/:showId/queue", GUEST_FORM, async (request, reply) => {
    const performance = await performanceOf(request);
    const { accountId, office } = await guests.welcome(request, reply);
    try {
      await office.command("ticketing.join-queue", { showId: performance.show.showId, accountId });
    } catch (error) {
      return back(reply, performance, refusalQuery(error));
    }
    return back(reply, performance);
  });
}

/** Returns the browser to the show's page. */
function back(reply: FastifyReply, { show }: Performance, query = new URLSearchParams()): FastifyReply {
  return reply.redirect(`/shows/${show.showId}${query.size === 0 ? "" : `?${query.toString()}`}`, 303);
}

/** Holds the picked seats, places of an area, or the best seats for a party. */
function hold(
  { accountId, office }: Guest,
  { show: { showId }, sections }: Performance,
  seats: readonly number[],
  form: URLSearchParams,
): Promise<{ readonly holdId: string; readonly seatCount: number; readonly deadline: number }> {
  const party = { showId, accountId };
  if (seats.length > 0 || !form.has("count")) {
    return office.command("ticketing.hold-seats", { ...party, seats: seats.map((seat) => ({ seat })) });
  }
  return holdBestPlaces(
    office,
    { ...party, seatCount: Number(form.get("count")), wheelchairCount: Number(form.get("wheelchairs")) },
    sections.map(({ number, category }) => ({ number, isArea: category !== undefined })),
    Number(form.get("section")),
  );
}

async function showOf(
  site: Site,
  request: ShowRequest,
  shared: Performance,
  guest: Guest | undefined,
): Promise<ShowPage> {
  const { programme } = site;
  const { query } = request;
  const visit = site.visit(request, [shared]);
  const performance = await programme.unlockedFor(guest, shared);
  const free = await Promise.all(
    performance.sections.map(
      async (section) => [section.number, (await programme.states(performance, section)).freeCount] as const,
    ),
  );
  const isAccepted = query["accepted"] === "code";
  const dates = (await programme.season()).datesOf(performance.show.name);
  const others = dates
    .slice(0, OTHER_DATES_MAX + 1)
    .filter(({ showId }) => showId !== performance.show.showId);
  const holds = guest === undefined ? [] : await holdsFor(guest, performance);
  // Without a payment service, the checkout turns a hold into a reservation.
  const areReserved = await Promise.all(
    holds.map(async (each) => (site.takesMoney ? isInvoiced(site, each) : each.paymentId !== undefined)),
  );
  const reservedCount = areReserved.filter(Boolean).length;
  const hasProducts = performance.products.some(({ productNumber }) => !isPriceType(productNumber));
  const freeSeatCount = hasProducts
    ? free.reduce((sum, [, count]) => sum + count, 0)
    : performance.show.freeCount;
  const refused = String(query["refused"]);
  const lacksSeats =
    !performance.isEvent && (freeSeatCount === 0 || ["SOLD_OUT", "NOT_TOGETHER"].includes(refused));
  const scarce = scarceProducts(
    performance,
    site.nowUs,
    refused === "PRODUCT_SOLD_OUT" ? Number(query["value"]) : 0,
  );
  const isTooFew = lacksSeats || scarce.length > 0;
  const mayWait = isTooFew || hasProducts || freeSeatCount < performance.show.accountSeatsMax;
  const waiting = mayWait ? { ...(await waitingOf(guest, performance)), lacksSeats, scarce } : undefined;
  const exchangedIds = [query["ticket"] ?? []].flat().filter((id) => /^\d+$/.test(id));
  return {
    performance,
    others: { next: await programme.listings(others.slice(0, OTHER_DATES_MAX)), count: dates.length },
    free: new Map(free),
    freeSeatCount,
    typed: new URL(request.url, "http://site").searchParams,
    drawn: await drawnOf(site, performance, query["part"]),
    picked: new Set([query["seat"] ?? []].flat().map(Number)),
    said: isAccepted
      ? notice(visit.language.say("codeUsed"), true)
      : await explain(visit, query, site, performance),
    isInCart: holds.length > reservedCount,
    isReserved: reservedCount > 0,
    isTooLateToReserve:
      !site.takesMoney && !isChangeable(performance, site.nowUs) && priceRangeOf(performance).highest > 0,
    exchangedIds,
    exchangedProducts:
      exchangedIds.length === 0 ? undefined : await productsAmong(site, request, exchangedIds),
    offers: site.takesMoney ? await namedOffers(site, performance) : [],
    waiting: isTooFew || waiting?.place !== undefined ? waiting : undefined,
    queue: await queueOf(site, guest, performance),
  };
}

/** Finds the tickets of an exchange among those of the visitor; undefined unless they are products. */
async function productsAmong(
  site: Site,
  request: ShowRequest,
  ticketIds: readonly string[],
): Promise<Exchanged | undefined> {
  const { performances } = await purchasesOf(site, request);
  return performances
    .map((from) => ({
      from,
      tickets: withAddOns(from.tickets).filter(
        ({ ticketId, productNumber }) => ticketIds.includes(ticketId) && !isPriceType(productNumber),
      ),
    }))
    .find(({ tickets }) => tickets.length > 0);
}

/** Returns the sections on the plan: all of them, or the chosen part of a large hall. */
async function drawnOf(
  { programme }: Site,
  performance: Performance,
  part: unknown,
): Promise<DrawnSection[]> {
  const seated = performance.sections.filter(({ category }) => category === undefined);
  const isWhole = performance.hall.seatCount <= SEATS_AT_ONCE_MAX;
  const drawn = isWhole ? seated : seated.filter(({ number }) => String(number) === part);
  return Promise.all(
    drawn.map(async (section) => ({
      section,
      seats: await programme.seats(performance, section),
      image: await programme.states(performance, section),
    })),
  );
}

async function holdsFor(
  { accountId, office }: Guest,
  { show }: Performance,
): Promise<ticketing.HoldDetails[]> {
  const holds = await allHolds(office, accountId, LOCAL);
  const own = holds.filter(({ showId }) => showId === show.showId);
  return Promise.all(own.map(({ holdId }) => office.query("ticketing.hold", { holdId })));
}

/** Returns the waiting room, unless there is none or it has admitted the guest. */
async function queueOf(
  { programme }: Site,
  guest: Guest | undefined,
  { show: { showId } }: Performance,
): Promise<ShowPage["queue"]> {
  const queue = await programme.queue(showId);
  if (queue === undefined) return undefined;
  const { drawAt } = queue;
  if (guest === undefined) return { drawAt, place: undefined };
  const place = await unlessUnknown(
    guest.office.query("ticketing.queue-place", { showId, accountId: guest.accountId }),
  );
  return place?.isAdmitted === true ? undefined : { drawAt, place };
}
