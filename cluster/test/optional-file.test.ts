import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, test } from "vitest";
import { listSegments } from "../log/segment.ts";
import { isPresent, readIfPresent, textIfPresent } from "../optional-file.ts";

test("a file is absent if it or its folder has no entry", () => {
  const folder = makeDirectory();
  symlinkSync(folder, join(folder, "link"));
  for (const name of ["note", "a/b/note", "link/note"]) {
    expect([isPresent(join(folder, name)), textIfPresent(join(folder, name))]).toEqual([false, undefined]);
  }
  writeFileSync(join(folder, "note"), "");
  expect(textIfPresent(join(folder, "link/note"))).toBe("");
});

test.each<[string, string, (entry: string) => void]>([
  ["a dangling link", "", (entry) => symlinkSync(`${entry}-unmounted`, entry)],
  ["below a dangling link", "a/note", (entry) => symlinkSync(`${entry}-unmounted`, entry)],
  ["a link to itself", "", (entry) => symlinkSync(entry, entry)],
  ["a directory", "", (entry) => mkdirSync(entry)],
  ["below a file", "note", (entry) => writeFileSync(entry, "")],
])("a file that is %s is an error with its name", (_, below, make) => {
  const entry = join(makeDirectory(), "entry");
  make(entry);
  const path = join(entry, below);
  expect(() => textIfPresent(path)).toThrow(`${path} cannot be read`);
});

test("a file that is removed just before the read is absent", () => {
  const path = join(makeDirectory(), "note");
  writeFileSync(path, "text");
  const read = (): Buffer => {
    rmSync(path);
    return readFileSync(path);
  };
  expect(readIfPresent(path, read)).toBeUndefined();
});

test("a log on a volume that is not mounted is not an empty log", () => {
  const log = join(makeDirectory(), "log");
  expect(listSegments(log)).toEqual([]);
  symlinkSync(`${log}-unmounted`, log);
  expect(() => listSegments(log)).toThrow("Is its volume mounted?");
});
