import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { membersDiscount } from "../extensions/members-discount.ts";
import { ann, inTheatre, operator, seatsOf } from "./extended-office.ts";

const HOUR_US = 3_600_000_000;
const three = { showId: 7, accountId: 2, seats: seatsOf(0, 1, 2) };
const asMember = { holdId: 1, customFields: { memberNumber: 1_234 } };

test("a member pays a fifth less", () =>
  inTheatre([membersDiscount], ({ given, when, now }) => {
    given(operator, "StoreMember", { memberNumber: 1_234, validUntilUs: now + HOUR_US });
    when(ann, "HoldSeats", three).expect("HoldPlaced", { amount: 3_300 });
    when(ann, "SetCustomFields", asMember).expect("HoldPlaced", {
      seats: [{ price: 880 }, { price: 880 }, { price: 880 }],
    });
    when(ann, "BuyHold", { holdId: 1 }).expect("HoldBought", { amount: 2_640 });
  }));

test("an unknown or expired number is rejected, and the guest may buy without one", () =>
  inTheatre([membersDiscount], ({ given, when, now }) => {
    given(ann, "HoldSeats", three);
    when(ann, "SetCustomFields", asMember).expectRejection("NotAMember");
    given(operator, "StoreMember", { memberNumber: 1_234, validUntilUs: now });
    when(ann, "SetCustomFields", asMember).expectRejection("NotAMember");
    when(ann, "BuyHold", { holdId: 1 }).expect("HoldBought", { amount: 3_300 });
  }));

test("only staff store members", () =>
  inTheatre([membersDiscount], ({ when, now }) => {
    when(ann, "StoreMember", { memberNumber: 1, validUntilUs: now + HOUR_US }).expectRejection("Forbidden");
  }));

test("the example has fewer than 60 lines", () => {
  expect(readFileSync("apps/theatre/extensions/members-discount.ts", "utf8").split("\n").length).toBeLessThan(
    60,
  );
});
