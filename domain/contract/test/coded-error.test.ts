import { expect, test } from "vitest";
import { CodedError } from "../errors/coded-error.ts";

test("an error has the name that its code makes, and keeps its cause", () => {
  const cause = new Error("ENOSPC");
  const error = new CodedError("NO_SPACE", "the disk is full", { cause });
  expect(error).toMatchObject({ name: "NoSpaceError", code: "NO_SPACE", message: "the disk is full", cause });
  expect(String(error)).toBe("NoSpaceError: the disk is full");
});
