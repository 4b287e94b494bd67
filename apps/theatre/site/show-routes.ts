import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { connectionOf } from "@lockstep/gateway/http/connection-of";
import type { Guest } from "./guests.ts";
import { notice } from "./layout.ts";
import { waitingOf } from "./other-ways/waiting-list.ts";
import { type DrawnSection, freeSeats } from "./pages/seat-plan.ts";
import { type ShowPage, showPage } from "./pages/show.ts";
import { answerProved } from "./proved-request.ts";
import { explain, refusalQuery } from "./refusals.ts";
import type { Evening } from "./repertoire.ts";
import { GUEST_FORM, PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";

/** Largest hall that a page shows at once; visitors of a larger one choose a part of it. */
const SEATS_AT_ONCE_MAX = 1_500;

type Query = Readonly<Record<string, string | readonly string[] | undefined>>;
interface ShowRoute {
  readonly Params: { readonly showId: string };
  readonly Querystring: Query;
  readonly Body: URLSearchParams;
}
type ShowRequest = FastifyRequest<ShowRoute>;

/** Page of a show, and the forms by which guests choose seats. */
export function showRoutes(app: FastifyInstance, site: Site): void {
  const { repertoire, guests, heldSeats } = site;
  const eveningOf = ({ params }: ShowRequest): Promise<Evening> => repertoire.evening(Number(params.showId));

  app.get<ShowRoute>("/shows/:showId", PAGE, async (request, reply) => {
    const page = await showOf(site, request, await eveningOf(request));
    return site.send(request, reply, showPage(site.visit(request), page));
  });

  // An open page asks for the seats that are taken meanwhile.
  app.get<ShowRoute>("/shows/:showId/taken", PAGE, async (request) => {
    const drawn = await drawnOf(site, await eveningOf(request), request.query["part"]);
    return drawn.flatMap(({ seats, image }) => {
      const free = freeSeats(image);
      return seats.filter(({ index }) => !free.has(index)).map(({ index }) => index);
    });
  });

  app.post<ShowRoute>("/shows/:showId/hold", GUEST_FORM, async (request, reply) => {
    const { body: form } = request;
    const evening = await eveningOf(request);
    if (evening.isOver) return back(reply, evening);
    const seats = form.getAll("seat").map(Number);
    const wanted = seats.length === 0 ? Number(form.get("count")) : seats.length;
    const address = connectionOf(request);
    if (!heldSeats.mayHold(address, wanted, site.nowUs)) {
      return back(reply, evening, new URLSearchParams({ refused: "RATE_LIMITED" }));
    }
    const guest = await guests.welcome(request, reply);
    return answerProved(site, request, reply, guest, {
      async act() {
        const { holdId, seatCount, deadline } = await hold(guest, evening, seats, form);
        heldSeats.add(holdId, { address, seatCount, untilUs: deadline });
        return "/cart";
      },
      refused(query) {
        for (const seat of seats) query.append("seat", String(seat));
        const part = form.get("part");
        if (part !== null) query.set("part", part);
        return `/shows/${evening.show.showId}?${query.toString()}`;
      },
    });
  });

  app.post<ShowRoute>("/shows/:showId/code", GUEST_FORM, async (request, reply) => {
    const evening = await eveningOf(request);
    const code = (request.body.get("code") ?? "").trim();
    const { accountId, office } = await guests.welcome(request, reply);
    try {
      await office.command("ticketing.use-voucher", { showId: evening.show.showId, accountId, code });
    } catch (error) {
      return back(reply, evening, refusalQuery(error));
    }
    return back(reply, evening, new URLSearchParams({ accepted: "code" }));
  });

  app.post<ShowRoute>("/shows/:showId/queue", GUEST_FORM, async (request, reply) => {
    const evening = await eveningOf(request);
    const { accountId, office } = await guests.welcome(request, reply);
    await office.command("ticketing.join-queue", { showId: evening.show.showId, accountId });
    return back(reply, evening);
  });
}

/** Returns the browser to the show's page. */
function back(reply: FastifyReply, { show }: Evening, query = new URLSearchParams()): FastifyReply {
  return reply.redirect(`/shows/${show.showId}${query.size === 0 ? "" : `?${query.toString()}`}`, 303);
}

/** Holds the picked seats, places of an area, or the best seats for a party. */
function hold(
  { accountId, office }: Guest,
  { show: { showId }, sections }: Evening,
  seats: readonly number[],
  form: URLSearchParams,
): Promise<{ readonly holdId: string; readonly seatCount: number; readonly deadline: number }> {
  const party = { showId, accountId };
  if (seats.length > 0 || !form.has("count")) {
    return office.command("ticketing.hold-seats", { ...party, seats: seats.map((seat) => ({ seat })) });
  }
  const seatCount = Number(form.get("count"));
  const section = sections.find(({ number }) => String(number) === form.get("section"));
  if (section?.category !== undefined) {
    return office.command("ticketing.hold-places", { ...party, seatCount, sectionNumber: section.number });
  }
  return office.command("ticketing.hold-best-available", {
    ...party,
    seatCount,
    ...(section !== undefined && { sectionNumber: section.number }),
    wheelchairCount: Number(form.get("wheelchairs")),
    attributesAllowed: ["restrictedView"],
    together: "section",
  });
}

async function showOf(site: Site, request: ShowRequest, evening: Evening): Promise<ShowPage> {
  const { repertoire, guests } = site;
  const { query } = request;
  const visit = site.visit(request);
  const guest = await guests.find(request);
  const free = await Promise.all(
    evening.sections.map(
      async (section) => [section.number, (await repertoire.states(evening, section)).freeCount] as const,
    ),
  );
  const isAccepted = query["accepted"] === "code";
  return {
    evening,
    free: new Map(free),
    drawn: await drawnOf(site, evening, query["part"]),
    picked: new Set([query["seat"] ?? []].flat().map(Number)),
    said: isAccepted
      ? notice(visit.language.say("codeUsed"), true)
      : await explain(visit, query, repertoire, evening),
    isInCart: guest !== undefined && (await hasSeats(guest, evening)),
    exchangedIds: [query["ticket"] ?? []].flat().filter((id) => /^\d+$/.test(id)),
    offers: await repertoire.offers(evening.show.showId),
    waiting: evening.show.freeCount === 0 ? await waitingOf(guest, evening) : undefined,
    queue: await queueOf(site, guest, evening),
  };
}

/** Returns the sections on the plan: all of them, or the chosen part of a large hall. */
async function drawnOf({ repertoire }: Site, evening: Evening, part: unknown): Promise<DrawnSection[]> {
  const seated = evening.sections.filter(({ category }) => category === undefined);
  const isWhole = evening.hall.seatCount <= SEATS_AT_ONCE_MAX;
  const drawn = isWhole ? seated : seated.filter(({ number }) => String(number) === part);
  return Promise.all(
    drawn.map(async (section) => ({
      section,
      seats: await repertoire.seats(evening, section),
      image: await repertoire.states(evening, section),
    })),
  );
}

async function hasSeats({ accountId, office }: Guest, { show }: Evening): Promise<boolean> {
  const { holds } = await office.query("ticketing.holds", { accountId }, { consistency: "local" });
  return holds.some(({ showId }) => showId === show.showId);
}

/** Returns the waiting room, unless there is none or it has admitted the guest. */
async function queueOf(
  { repertoire }: Site,
  guest: Guest | undefined,
  { show: { showId } }: Evening,
): Promise<ShowPage["queue"]> {
  const queue = await repertoire.queue(showId);
  if (queue === undefined) return undefined;
  const { drawAt } = queue;
  if (guest === undefined) return { drawAt, place: undefined };
  const place = await guest.office
    .query("ticketing.queue-place", { showId, accountId: guest.accountId })
    .catch(() => undefined); // The guest has not joined.
  return place?.isAdmitted === true ? undefined : { drawAt, place };
}
