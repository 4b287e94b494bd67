import type { HallPlan } from "@lockstep/domain/ticketing/halls/hall-plan";
import { readHallText } from "@lockstep/domain/ticketing/seating/hall-text";
import { writeHallText } from "@lockstep/domain/ticketing/seating/hall-text-writer";
import { expect, test } from "vitest";
import {
  type Drawing,
  type Numbering,
  paint,
  rowName,
  textOfDrawing,
} from "../../page/theatre/drawing/hall-drawing.ts";

/** Makes a drawing from lines: a digit is a seat of that category, `w` a wheelchair's place. */
const drawn = (...lines: readonly string[]): Drawing =>
  lines.map((line) =>
    Array.from(line, (mark) => {
      if (mark === ".") return undefined;
      return mark === "w" ? { category: 1, letter: "w" } : { category: Number(mark), letter: "" };
    }),
  );

const written = (drawing: Drawing, numbering: Numbering = "left"): string[] =>
  writeHallText(readHallText(textOfDrawing(drawing, numbering)) as HallPlan["sections"])!.split("\n");

test("a drawing becomes a hall with its aisles, prices, parts and rows away from the middle", () => {
  expect(
    written(drawn("..11.1w..", ".111.111.", ".111.122.", ".........", ".22......", "....3....")),
  ).toEqual([
    "Stalls, category 1",
    "A: 1-2 | 3 4w",
    "B: 1-3 | 4-6",
    "C: 1-3 | 4 category 2 5-6",
    "Balcony, category 2",
    "A: 1-2 | | | | |",
    "B: category 3 1-1",
  ]);
});

test.each([
  ["right", "A: 6-4 | 3-1"],
  ["sides", "A: 5-1 odd | 2-6 even"],
] as const)("seats have their numbers from the %s", (numbering, row) => {
  expect(written(drawn("111.111"), numbering)[1]).toBe(row);
});

test("a stroke fills its rectangle from any corner, and removes seats too", () => {
  const filled = paint([], { row: 1, column: 3 }, { row: 0, column: 1 }, { category: 2, letter: "" });
  expect(paint(filled, { row: 1, column: 2 }, { row: 1, column: 2 }, undefined)).toEqual(
    drawn(".222", ".2.2"),
  );
});

test("rows after Z have two letters", () => {
  expect([0, 25, 26, 27, 52].map(rowName)).toEqual(["A", "Z", "AA", "AB", "BA"]);
});
