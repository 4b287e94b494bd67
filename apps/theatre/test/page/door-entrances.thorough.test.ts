import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { expect, test } from "vitest";
import { MAIN_DOOR } from "../../page/tickets/door-entrances.ts";
import { atConference, EARLY, LARGE, RUST, SATURDAY, showId, SMALL, SUNDAY } from "../conference.ts";
import { operator } from "../extended-office.ts";
import { coded, doorOf, TICKETS } from "./conference-door.ts";

test("a door without network gives the verdicts of the ticket office, for each ticket, door and time", () =>
  atConference(
    (conference, scenario) => {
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
              } else {
                online.expect("TicketScanned", {
                  ticketId: Number(offline.ticketId),
                  isInside: offline.isInside,
                });
              }
              verdicts.add("code" in offline ? offline.code : "passed");
            }
          }
        }
      }
      expect(verdicts.size).toBe(5);
    },
    [],
    { snapshotSteps: 50 },
  ));
