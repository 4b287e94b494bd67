import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import { EmailBook } from "../emails/email-book.ts";
import type { TicketingLimits } from "../ticketing-limits.ts";
import { SHARES } from "../ticketing-versions.ts";
import { timesOf } from "../../contract/test/times-of.ts";
import { BoxOfficeHost, customer } from "./ticketing-host.ts";
import { hall, reply, showTerms } from "./ticketing-office.ts";

function officeWith(limits: Partial<TicketingLimits>): BoxOfficeHost {
  const host = new BoxOfficeHost(limits).activate(SHARES);
  for (const command of chartCommands(hall)) host.send(command);
  return host;
}

/** Customers own the accounts with their own numbers. */
const organiser = (accountId: number): ReturnType<typeof customer> => ({
  ...customer(accountId),
  roles: Role.Organiser,
});

test("an account cannot take all holds", () => {
  const host = officeWith({ holdsMax: 128 });
  host.send("BuildChart", { chartId: 2, name: "Field", plan: "Lawn, category 1, 1000 places" });
  host.send("CreateShow", {
    ...showTerms,
    chartId: 2,
    accountSeatsMax: 1_000,
    prices: [{ category: 1, price: 1 }],
  });
  const holds = (accountId: number): boolean =>
    host.send("HoldPlaces", { showId: 7, accountId, sectionNumber: 1, seatCount: 1 }, customer(accountId))[0]
      .holdId !== undefined;
  expect(timesOf(() => holds(2))).toBe(80);
  expect(holds(3)).toBe(true);
});

test("an organiser cannot take all halls, and an operator gets the last ones", () => {
  const host = officeWith({ chartsMax: 96 });
  const builds = (chartId: number, caller?: ReturnType<typeof customer>): boolean =>
    reply(host.send("BuildChart", { chartId, name: `Studio ${chartId}`, plan: "Stalls\nA: 1-8" }, caller)) ===
    "ChartChanged";
  expect(timesOf((nth) => builds(100 + nth, organiser(2)))).toBe(80);
  expect(builds(200, organiser(3))).toBe(true);
  expect(timesOf((nth) => builds(300 + nth))).toBe(14);
});

test("an organiser cannot take all shows, whichever accounts they name", () => {
  const host = officeWith({ showsMax: 96 });
  const announces = (showId: number, payeeAccountId: number): boolean => {
    const terms = { ...showTerms, showId, payeeAccountId, organiserAccountId: 2 + (showId % 2) };
    host.send("CreateShow", terms, organiser(payeeAccountId));
    return host.ticketing.office.shows.has(showId);
  };
  expect(timesOf((nth) => announces(100 + nth, 2))).toBe(80);
  expect(announces(200, 3)).toBe(true);
});

test("an organiser's letters push out no emails about the shows of another", () => {
  const mails = new EmailBook();
  const write = (showId: number): void =>
    mails.addRound({ kind: "letter", showId, accountIds: [2], subject: "", text: "" }, 0, (id) => id);
  write(1);
  for (let nth = 0; nth < 300; nth++) write(2);
  expect([mails.rounds.size, mails.rounds.get(1)?.showId]).toEqual([200, 1]);
});
