import type { FastifyRequest } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { staffPages } from "@lockstep/host/features/pages/staff-pages";
import { TimeZone } from "@lockstep/host/node/time-zone";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import { TicketCodes } from "../documents/ticket-codes.ts";
import { type Office, officeFor } from "../site/office.ts";
import { servedVenue } from "../site/served-venue.ts";
import { attendeeFile } from "./attendee-file.ts";
import { VenueClock } from "./venue-clock.ts";

interface ShowRoute {
  readonly Params: { readonly id: string };
  readonly Querystring: { readonly after?: string };
}

/** What the screens need of a node for events: the venue's time zone, the attendees as a file, and the codes for badges. */
export const eventRoutes: GatewayPlugin = async (app) => {
  const { name: timeZone } = TimeZone.namedOrLocal(servedVenue(app)?.folder.timeZone);
  // An event without a hall has this zone. It is no secret, because the public site shows its times.
  app.get("/staff/time-zone", UNLISTED_ROUTE, () => Promise.resolve({ timeZone }));

  const access = staffPages(app)({
    roles: Role.Operator | Role.Clerk | Role.Organiser,
    refusal: "Only the box office and organisers see the attendees.",
    right: "read",
  });
  // The ticket office refuses an organiser the attendees of other organisers' shows.
  const officeOf = ({ principal }: FastifyRequest): Office => officeFor(app.cluster, principal!);

  app.get<ShowRoute>("/staff/shows/:id/attendees", access, async (request, reply) => {
    const showId = showIdOf(request);
    const table = await attendeeFile(officeOf(request), showId, new VenueClock(timeZone));
    return reply
      .type("text/csv; charset=utf-8")
      .header("content-disposition", `attachment; filename="attendees-${showId}.csv"`)
      .header("cache-control", "no-store")
      .send(table);
  });

  // `ticket-code` is for one ticket and refuses organisers, who need all codes of their own show for its badges.
  const codes = new TicketCodes(app.secretFor("ticket codes"));
  app.get<ShowRoute>("/staff/shows/:id/codes", access, async (request, reply) => {
    const [office, showId] = [officeOf(request), showIdOf(request)];
    const { after } = request.query;
    const page = { showId, ...(after !== undefined && { afterTicketId: after }) };
    // Whoever may scan can list tickets, so the query for attendees decides who gets their codes.
    await office.query("ticketing.attendees", page);
    const { tickets, isLast } = await office.query("ticketing.tickets-of-show", page);
    const signed = tickets
      .filter(({ status, parentTicketId }) => status === "valid" && parentTicketId === undefined)
      .map(({ ticketId, issue }) => [ticketId, codes.codeOf({ showId, ticketId, issue })]);
    return reply
      .header("cache-control", "no-store")
      .send({ codes: signed, ...(!isLast && { after: tickets.at(-1)!.ticketId }) });
  });
};

/** @throws Problem NOT_FOUND */
function showIdOf({ params }: FastifyRequest<ShowRoute>): number {
  if (/^\d{1,7}$/.test(params.id)) return Number(params.id);
  throw new Problem("NOT_FOUND", "There is no such show.");
}
