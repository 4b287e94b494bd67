import { testKit } from "lockstep/testing";
import { expect, test } from "vitest";
import { application } from "../appointments.ts";

const scenario = testKit(application);
const ada = { name: "Ada", principalId: 1, roles: 0 };
const bob = { name: "Bob", principalId: 2, roles: 0 };
const HOUR_US = 3_600_000_000;
const inHours = (now: number, hours: number) => ({
  doctor: "Okafor",
  startsAtUs: now + hours * HOUR_US,
  phone: "+15550100",
});

test("a doctor has one appointment at a time, which other patients neither see nor cancel", () =>
  scenario(({ given, when, ask, now }) => {
    given(ada, "Book", inHours(now, 48));
    when(bob, "Book", inHours(now, 48.25)).expectRejection("Taken");
    when(bob, "Book", inHours(now, 47.75)).expectRejection("Taken");
    when(bob, "Cancel", { appointmentId: 1 }).expectRejection("UnknownAppointment");
    ask(bob, "Upcoming").expect("UpcomingReply", { visits: [] });
    given(bob, "Book", inHours(now, 48.5));
    when(ada, "Cancel", { appointmentId: 1 }).expectEvents(["Cancelled", { principalId: 1 }]);
    when(bob, "Book", inHours(now, 48)).expect("BookReply");
  }));

test("a reminder goes out a day before, unless the appointment is cancelled", () =>
  scenario(({ given, ask, after, effect, effects, now }) => {
    given(ada, "Book", inHours(now, 48));
    given(bob, "Book", inHours(now, 47));
    given(bob, "Cancel", { appointmentId: 2 });
    after("23h");
    expect(effects("SendReminder")).toEqual([]);
    after("1h");
    effect("SendReminder").succeed();
    ask(ada, "Upcoming").expect("UpcomingReply", { visits: [{ appointmentId: 1, reminder: "succeeded" }] });
  }));

test("any request leaves the service running", () =>
  scenario(({ sendAnything }) => sendAnything(500), { variants: "none" }));
