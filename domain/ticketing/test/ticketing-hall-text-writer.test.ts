import { expect, test } from "vitest";
import { demoHallPlan } from "../halls/demo-hall.ts";
import type { HallPlan } from "../halls/hall-plan.ts";
import { readHallText } from "../seating/hall-text.ts";
import { writeHallText } from "../seating/hall-text-writer.ts";

test.each([
  "Stalls, category 1\nA-H: 1-8 | 9-16",
  "Stalls, category 1\nA, É: 9w 7c 5-1 odd | 2-10 even\nB: 1-5 | 8-12",
  "Stalls, category 1\nA: | | 1-4\nB: 1-2 | | 3-4 |",
  "Boxes, category 2\nBox 1, Box 2: 1-2 category 3 3-4x\nBox 3: 12-12\nGallery, category 3, 80 places",
])("a hall is written as the organiser has typed it: %s", (text) => {
  expect(writeHallText(readHallText(text) as HallPlan["sections"])).toBe(text);
});

test("a hall with positions of its own has no text", () => {
  expect(writeHallText(demoHallPlan().sections)).toBeUndefined();
});
