import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { expect, test } from "vitest";
import type { ticketing } from "../../client/index.ts";
import type { Catalogue } from "../../page/box-office/products/catalogue.ts";
import { entrancesOf, MAIN_DOOR } from "../../page/tickets/door-entrances.ts";
import { DoorList, type KnownTicket } from "../../page/tickets/door-list.ts";
import { doorShowId, isOnAnotherDay } from "../../page/tickets/door-shows.ts";
import {
  atConference,
  type Conference,
  DAY,
  EARLY,
  EARLY_BIRD,
  HOUR_US,
  LARGE,
  line,
  PASS,
  RUST,
  SATURDAY,
  shirt,
  showId,
  SMALL,
  SUNDAY,
  workshop,
} from "../conference.ts";
import { operator } from "../extended-office.ts";

const product = (quotas: number[], parentTicketId?: string): Partial<KnownTicket> => ({
  quotas,
  ...(parentTicketId !== undefined && { parentTicketId }),
});
const TICKETS = [
  product([SATURDAY, SUNDAY, EARLY]),
  product([SATURDAY, SUNDAY]),
  product([SUNDAY]),
  product([RUST], "1"),
  product([SMALL], "1"),
  product([SMALL], "1"),
];

const catalogueOf = ({ play }: Conference): Catalogue =>
  play.ask(operator, "Products", { showId }).reply as unknown as Catalogue;
const coded = (ticketId: number) => ({ showId, ticketId: String(ticketId), issue: 0 });

/** Sells `TICKETS`, and gives them to a door. */
function doorOf(conference: Conference): DoorList {
  conference.buy(line(EARLY_BIRD, 1, workshop, shirt, shirt), line(PASS), {
    ...line(DAY),
    sectionNumber: SUNDAY,
  });
  const list = new DoorList();
  const plain = {
    status: "valid",
    isInside: false,
    sectionNumber: 1,
    rowName: "",
    label: "",
    priceName: "",
  } as const;
  list.takeEntrances(showId, entrancesOf(catalogueOf(conference), false));
  list.takeAll(
    showId,
    TICKETS.map((ticket, at) => ({ ...plain, ...coded(at + 1), ...ticket })),
  );
  return list;
}

test("a door without network gives the verdicts of the ticket office, for each ticket, door and time", () =>
  atConference((conference, scenario) => {
    const list = doorOf(conference);
    const verdicts = new Set<string>();
    // Before the first day, during its workshop, at night, on the second day, and after it.
    for (const wait of ["1h", "101h", "12h", "12h", "12h"]) {
      scenario.after(wait);
      for (const isLeaving of [false, false, true, true, false]) {
        for (const door of [MAIN_DOOR, SATURDAY, SUNDAY, EARLY, SMALL, LARGE, RUST]) {
          for (const ticketId of TICKETS.keys().map((at) => at + 1)) {
            const offline = list.pass(coded(ticketId), showId, isLeaving, scenario.now, door);
            const online = scenario.when(operator, isLeaving ? "CheckOut" : "CheckIn", {
              ticketId,
              ...(door !== MAIN_DOOR && { sectionNumber: door }),
            });
            if ("code" in offline) {
              const names = ["WrongEntrance", "EntranceClosed", "TicketInside", "TicketNotInside"];
              online.expectRejection(names.find((name) => upperSnake(name) === offline.code)!);
            } else
              online.expect("TicketScanned", {
                ticketId: Number(offline.ticketId),
                isInside: offline.isInside,
              });
            verdicts.add("code" in offline ? offline.code : "passed");
          }
        }
      }
    }
    expect(verdicts.size).toBe(5);
  }));

test("a door offers the quotas that admit and the desks, but none that only counts passes", () =>
  atConference((conference) => {
    expect(entrancesOf(catalogueOf(conference), false).doors).toEqual([SATURDAY, SUNDAY, SMALL, LARGE, RUST]);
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
