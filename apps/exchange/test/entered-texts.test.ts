import { expect, test } from "vitest";
import { enteredTexts, NOT_PERSONAL } from "./entered-texts.ts";

test("every text of a command is personal, or has a reason not to be", () => {
  const listed = Object.values(NOT_PERSONAL).flatMap((paths) => paths.trim().split(/\s+/));
  expect(enteredTexts(false)).toEqual(listed.toSorted());
});
