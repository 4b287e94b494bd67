import { expect, test } from "vitest";
import type { Seat } from "../../page/box-office/hall/hall.ts";
import { SeatClicks } from "../../page/box-office/hall/seat-clicks.ts";
import { seatNamed, seatTowards } from "../../page/box-office/hall/seat-cursor.ts";

/** Rows A, B and 3 of twelve seats, curved, with an aisle after the sixth. */
const seats = ["A", "B", "3"].flatMap((rowName, row) =>
  Array.from({ length: 12 }, (_, nth): Seat => {
    const place = { x: 55 * nth + (nth < 6 ? 0 : 120), y: 90 * row - (nth - 5.5) ** 2 };
    return {
      ...place,
      index: 12 * row + nth,
      rowName,
      label: `${nth + 1}`,
      category: 1,
      isAccessible: false,
      hasRestrictedView: false,
    };
  }),
);
const nameOf = (seat: Seat | undefined): string => `${seat?.rowName} ${seat?.label}`;

test("the arrow keys follow a curved row across its aisle, and stop at the edges", () => {
  const walk = (key: string, from: Seat, steps: number): string[] =>
    Array.from({ length: steps }, () => nameOf((from = seatTowards(seats, from, key)!)));
  expect(walk("ArrowRight", seats[16]!, 8)).toEqual([
    "B 6",
    "B 7",
    "B 8",
    "B 9",
    "B 10",
    "B 11",
    "B 12",
    "B 12",
  ]);
  expect(walk("ArrowDown", seats[0]!, 3)).toEqual(["B 1", "3 1", "3 1"]);
  expect(walk("ArrowUp", seats[5]!, 1)).toEqual(["A 6"]);
});

test("typing goes to a seat, or to the nearest one of a row", () => {
  const typed = ["b12", "B", "3-7", "37", "Z"].map((text) => nameOf(seatNamed(seats, seats[2]!, text)));
  expect(typed).toEqual(["B 12", "B 3", "3 7", "3 7", "undefined undefined"]);
});

test("quick clicks show at once, and a seat that has just been taken costs no other", async () => {
  let held: readonly number[] = [];
  const sent: (readonly number[])[] = [];
  const clicks = new SeatClicks(
    () => held,
    async (wanted) => {
      sent.push(wanted);
      if (wanted.includes(2)) throw new Error("taken");
      held = wanted;
    },
  );
  const done = Promise.allSettled([1, 2, 3, 1].map((seat) => clicks.toggle(seat)));
  expect([[...clicks.picked], clicks.isBusy]).toEqual([[2, 3], true]);
  expect((await done).map(({ status }) => status)).toEqual([
    "fulfilled",
    "rejected",
    "fulfilled",
    "fulfilled",
  ]);
  expect(sent).toEqual([[1], [1, 2], [1, 3], [3]]);
  expect([[...clicks.picked], clicks.isBusy]).toEqual([[3], false]);
});
