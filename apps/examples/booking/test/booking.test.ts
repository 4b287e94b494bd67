import { testKit } from "lockstep/testing";
import { test } from "vitest";
import { application } from "../booking.ts";

const scenario = testKit(application);
const ada = { name: "Ada", principalId: 1, roles: 0 };
const bob = { name: "Bob", principalId: 2, roles: 0 };
const HOUR_US = 3_600_000_000;

test("a room is booked once at a time, and free again after a cancellation or its end", () =>
  scenario(({ given, when, ask, after, now }) => {
    const morning = { room: "Garden", startsAtUs: now + HOUR_US, endsAtUs: now + 2 * HOUR_US };
    given(ada, "Book", { ...morning, guest: "Ada" });
    when(bob, "Book", { ...morning, guest: "Bob" }).expectRejection("RoomIsTaken", 1);
    given(bob, "Book", { ...morning, room: "Attic", guest: "Bob" });
    given(bob, "Cancel", { bookingId: 2 });
    when(bob, "Cancel", { bookingId: 2 }).expectRejection("UnknownBooking", 2);
    given(bob, "Book", {
      ...morning,
      startsAtUs: morning.endsAtUs,
      endsAtUs: morning.endsAtUs + HOUR_US,
      guest: "Bob",
    });
    after("2h");
    ask(bob, "Bookings", { room: "Garden" }).expect("BookingsReply", {
      bookings: [{ bookingId: 3, room: "Garden", guest: "Bob" }],
    });
    ask(ada, "Bookings", { room: "Garden" }).expect("BookingsReply", { bookings: [{ guest: "" }] });
  }));

test("a booking begins in the future", () =>
  scenario(({ when, now }) => {
    const past = { room: "Garden", startsAtUs: now - HOUR_US, endsAtUs: now + HOUR_US, guest: "Ada" };
    when(ada, "Book", past).expectRejection("BadTime");
  }));

test("any request leaves the service running", () =>
  scenario(({ sendAnything }) => sendAnything(500), { variants: "none" }));

test("commands of the past are answered as they were", () =>
  scenario.past(new URL("past.jsonl", import.meta.url)));
