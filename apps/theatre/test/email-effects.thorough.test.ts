import { expect, test } from "vitest";
import { inTheatre, operator, type Scenario, seatsOf } from "./extended-office.ts";

/** Sells a seat of show 7 to an account with an email address. */
function sell({ given }: Scenario, accountId: number, seat: number): void {
  given(operator, "StoreContact", { accountId, name: "Guest", mail: `guest${accountId}@example.org` });
  const held: object = given(operator, "HoldSeats", { showId: 7, accountId, seats: seatsOf(seat) });
  given(operator, "BuyHold", { holdId: (held as { holdId: number }).holdId });
}

test("each purchase starts an email, which a later purchase does not change", () => {
  inTheatre([], (scenario, { office: { emails } }) => {
    sell(scenario, 2, 0);
    sell(scenario, 2, 1);
    expect([...emails.due.values()].map(({ ticketCount }) => ticketCount)).toEqual([1, 1]);
    for (const effect of scenario.effects("SendMail")) effect.succeed({});
    expect([emails.waitingCount, emails.undelivered.size]).toEqual([0, 0]);
  });
});

test.each(["fail", "unknown", "abandon"] as const)("after %s the email is listed as undelivered", (end) => {
  inTheatre([], (scenario, { office: { emails } }) => {
    sell(scenario, 2, 0);
    scenario.effect("SendMail")[end]("550 no such mailbox");
    expect([emails.waitingCount, emails.undelivered.size, scenario.effects("SendMail")]).toEqual([0, 1, []]);
  });
});

// @before ticketing 9
test("emails that wait at the activation get one effect each, and a sender's late report ends it", () => {
  inTheatre(
    [],
    (scenario, { office: { emails } }) => {
      const { given, activate, effects } = scenario;
      sell(scenario, 2, 0);
      given(operator, "TakeMails", {});
      sell(scenario, 3, 1);
      given(operator, "WriteToGuests", { showId: 7, subject: "News", text: "Use the side entrance." });
      expect(effects("SendMail")).toEqual([]);
      activate(4);
      expect([effects("SendMail").length, effects("SendBulkMail").length]).toEqual([2, 2]);
      expect(scenario.ask(operator, "WaitingMail", { mailId: 1 }).reply).toMatchObject({
        takenUntil: emails.due.get(1)!.notedAt + 60_000_000,
      });
      given(operator, "ReportMail", { mailId: 1, isSent: true, isRefused: false });
      expect(effects("SendMail").map(({ fields }) => fields)).toEqual([{ mailId: 2 }]);
      expect(emails.waitingCount).toBe(3);
    },
    { version: 3 },
  );
});
