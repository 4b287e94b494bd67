import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DividedParty } from "../seating/divided-party.ts";
import { Together } from "../ticketing-messages.ts";
import { divisionOf, type Guests, smallestDivision } from "./ticketing-naive-party.ts";
import { drawn, holdBest, holdSeats, seatsOf } from "./ticketing-office.ts";

test("a party of five in rows of four sits as two and three", () => {
  const found = seatsOf(holdBest(drawn(["....", "....", "...."]), 5)) as number[];
  expect(divisionOf(found, 4)).toEqual([2, 3]);
});

test("no guest of nine sits alone in rows of four", () => {
  const found = seatsOf(holdBest(drawn(["....", "....", "...."], { accountSeatsMax: 9 }), 9)) as number[];
  expect(Math.min(...divisionOf(found, 4))).toBeGreaterThan(1);
});

test("three sit together in the row behind rather than apart in the first one", () => {
  expect(seatsOf(holdBest(drawn(["..", "..."]), 3))).toEqual([2, 3, 4]);
});

test("four sit on both sides of an aisle, beside it", () => {
  expect(seatsOf(holdBest(drawn(["...|..."]), 4))).toEqual([1, 2, 3, 4]);
});

test("a full row between two free ones divides a party no further than necessary", () => {
  const host = drawn(["....", "....", "...."]);
  holdSeats(host, [4, 5, 6, 7], 3);
  expect(divisionOf(seatsOf(holdBest(host, 6)) as number[], 4)).toEqual([2, 4]);
});

test("a party that must sit side by side is not divided, and learns how many seats are free", () => {
  const host = drawn(["....", "...."]);
  expect(holdBest(host, 5, { together: Together.Row })).toEqual([{ message: "NotTogether", value: 8 }]);
});

test("a sold-out category is reported as such, even if others have free seats", () => {
  const host = drawn(["....", "...."]);
  expect(holdBest(host, 1, { category: 3 })).toEqual([{ message: "SoldOut", value: 0 }]);
});

test("a table is a row of its own: a party sits at one table", () => {
  const host = drawn(["....", "....", "...."]);
  holdBest(host, 3);
  expect([holdBest(host, 4), holdBest(host, 4, {}, 3)].map(seatsOf)).toEqual([
    [4, 5, 6, 7],
    [8, 9, 10, 11],
  ]);
});

test("a school class of fifty gets seats together, or none", () => {
  const rows = Array.from({ length: 5 }, () => ".".repeat(20));
  expect(seatsOf(holdBest(drawn(rows, { accountSeatsMax: 100 }), 50))).toHaveLength(50);
});

test("a divided party has the best division of an exhaustive search", { timeout: 60_000 }, async () => {
  const counts = { alone: 0, divided: 0, none: 0 };
  const hall = fc.array(
    fc.string({ unit: fc.constantFrom(".", ".", "x", "|"), minLength: 1, maxLength: 5 }),
    {
      minLength: 1,
      maxLength: 4,
    },
  );
  await fc.assert(
    fc.property(hall, fc.integer({ min: 2, max: 5 }), (rows, count) => {
      const guests: Guests = { rows, count };
      const { show, best } = smallestDivision(guests);
      const wish = { count, section: -1, category: 0, attributesAllowed: 0, together: Together.Section };
      const party = new DividedParty();
      // A party that finds seats side by side is not divided.
      fc.pre(best === undefined || best.pieces > 1);
      const isFound = party.find(show, wish, show.plan.isNoneApart);
      expect(isFound).toBe(best !== undefined);
      counts[best === undefined ? "none" : best.alone > 0 ? "alone" : "divided"]++;
      if (best === undefined) return;
      const {
        alone,
        pieces,
        rows: span,
      } = smallestDivision(guests, [...party.seats.subarray(0, count)]).best!;
      expect([alone, pieces, span]).toEqual([best.alone, best.pieces, best.rows]);
    }),
    { numRuns: 1_500, seed: 7 },
  );
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(20);
});
