import { expect, test } from "vitest";
import type { ticketing } from "../../client/index.ts";
import { entrancesOf, MAIN_DOOR } from "../../page/tickets/door-entrances.ts";
import { doorShowId, isOnAnotherDay } from "../../page/tickets/door-shows.ts";
import { atConference, HOUR_US, LARGE, RUST, SATURDAY, showId, SMALL, SUNDAY } from "../conference.ts";
import { catalogueOf, coded, doorOf } from "./conference-door.ts";

test("a door offers the quotas that admit and the desks, but none that only counts passes", () =>
  atConference((conference) => {
    expect(entrancesOf(catalogueOf(conference), false).doors).toEqual([SATURDAY, SUNDAY, SMALL, LARGE, RUST]);
  }));

test("offline, a second scan on the second day is not refused with the time of the first day", () =>
  atConference((conference) => {
    const list = doorOf(conference);
    const [saturday, sunday] = [conference.startsAt + 2 * HOUR_US, conference.startsAt + 25 * HOUR_US];
    const verdicts = [saturday, saturday + 1, sunday, sunday + 1].map((nowUs) =>
      list.pass(coded(1), showId, false, nowUs),
    );
    expect(verdicts.filter((verdict) => "code" in verdict)).toEqual([
      { code: "TICKET_INSIDE", value: saturday },
      { code: "TICKET_INSIDE" },
    ]);
  }));

test("the ticket office's verdicts count offline for their day and door alone, and leave no name on the device", () =>
  atConference((conference) => {
    const list = doorOf(conference);
    const [saturday, sunday] = [conference.startsAt + 2 * HOUR_US, conference.startsAt + 25 * HOUR_US];
    const answer = {
      showId,
      ticketId: "1",
      isInside: true,
      entranceNumber: SATURDAY,
      attendeeName: "Ann Lee",
    };
    list.takeAnswer(answer as ticketing.TicketScanned, coded(1), MAIN_DOOR, false);
    list.takeRefusal(
      coded(2),
      { code: "TICKET_INSIDE", value: 5 },
      { door: MAIN_DOOR, isLeaving: false, nowUs: saturday },
    );
    const pass = (ticketId: number, nowUs: number, door?: number): object =>
      list.pass(coded(ticketId), showId, false, nowUs, door);
    expect([
      pass(1, saturday),
      pass(2, saturday),
      pass(1, saturday, RUST),
      pass(1, sunday),
      pass(2, sunday),
    ]).toMatchObject([
      { code: "TICKET_INSIDE" },
      { code: "TICKET_INSIDE" },
      { ticketId: "4" },
      { ticketId: "1" },
      { ticketId: "2" },
    ]);
    expect(JSON.stringify(list.changes())).not.toContain("Ann Lee");
  }));

test("only the main door admits a ticket that was sold after its list", () =>
  atConference((conference) => {
    const list = doorOf(conference);
    const pass = (door: number): object =>
      list.pass(coded(7), showId, false, conference.startsAt + 2 * HOUR_US, door);
    expect([pass(RUST), pass(MAIN_DOOR)]).toMatchObject([{ code: "NOT_LISTED" }, { isInside: true }]);
  }));

test("an event is today's until its last quota has closed", () => {
  const terms = { chartId: 0, onSaleAt: 0, freeCount: 1, name: "", phase: "onSale" } as const;
  const festival = { ...terms, showId: 1, startsAt: HOUR_US, endsAt: 60 * HOUR_US };
  const evening = { ...terms, showId: 2, startsAt: 55 * HOUR_US };
  expect(doorShowId([festival, evening], undefined, 50 * HOUR_US)).toBe(1);
  expect([50, 80].map((hours) => isOnAnotherDay(festival, hours * HOUR_US))).toEqual([false, true]);
});
