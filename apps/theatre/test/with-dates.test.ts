import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { withDates } from "@lockstep/host/tools/changes/with-dates";

const protocols = [protocol(ticketingContract, ticketingCodecs)];
const MAY_DAY = Date.UTC(2030, 4, 1, 19, 30) * 1_000;

test("moments become dates, in lists too, and other numbers stay", () => {
  const fields = {
    shows: [
      { showId: 7, startsAt: MAY_DAY + 250_000 },
      { showId: 8, startsAt: null },
    ],
  };

  expect(withDates({ service: "ticketing", name: "ShowList", fields }, protocols).fields).toEqual({
    shows: [
      { showId: 7, startsAt: "2030-05-01T19:30:00.25Z" },
      { showId: 8, startsAt: null },
    ],
  });
});

test("a message that no contract has stays as it is", () => {
  const message = { service: "schema 9", name: "template 3", fields: { startsAt: MAY_DAY } };

  expect(withDates(message, protocols)).toBe(message);
});
