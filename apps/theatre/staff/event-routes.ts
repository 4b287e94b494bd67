import { Role } from "@lockstep/domain/contract/context";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { staffPages } from "@lockstep/host/features/pages/staff-pages";
import { TimeZone } from "@lockstep/host/node/time-zone";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import { officeFor } from "../site/office.ts";
import { servedVenue } from "../site/served-venue.ts";
import { attendeeFile } from "./attendee-file.ts";
import { VenueClock } from "./venue-clock.ts";

/** What the screens need of a node for events: the venue's time zone, and the attendees as a file. */
export const eventRoutes: GatewayPlugin = async (app) => {
  const { name: timeZone } = TimeZone.namedOrLocal(servedVenue(app)?.folder.timeZone);
  // An event without a hall has this zone. It is no secret, because the public site shows its times.
  app.get("/staff/time-zone", UNLISTED_ROUTE, () => Promise.resolve({ timeZone }));

  const access = staffPages(app)({
    roles: Role.Operator | Role.Clerk | Role.Organiser,
    refusal: "Only the box office and organisers see the attendees.",
    right: "read",
  });
  app.get<{ Params: { id: string } }>("/staff/shows/:id/attendees", access, async (request, reply) => {
    if (!/^\d{1,7}$/.test(request.params.id)) throw new Problem("NOT_FOUND", "There is no such show.");
    const showId = Number(request.params.id);
    // The ticket office refuses an organiser the shows of others.
    const table = await attendeeFile(
      officeFor(app.cluster, request.principal!),
      showId,
      new VenueClock(timeZone),
    );
    return reply
      .type("text/csv; charset=utf-8")
      .header("content-disposition", `attachment; filename="attendees-${showId}.csv"`)
      .header("cache-control", "no-store")
      .send(table);
  });
};
