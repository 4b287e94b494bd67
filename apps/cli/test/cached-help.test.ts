import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { cachedHelp, isDefaultHelp } from "../output/cached-help.ts";

const directory = mkdtempSync(join(tmpdir(), "help-"));
afterAll(() => rmSync(directory, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

test("the help is made once for each build", async () => {
  const helpOf = (text: string, build: string): Promise<string> =>
    cachedHelp(() => Promise.resolve(text), join(directory, "cache/help.txt"), build);
  expect(await helpOf("first\nlines", "build 1")).toBe("first\nlines");
  expect(await helpOf("second", "build 1")).toBe("first\nlines");
  expect(await helpOf("third", "build")).toBe("third");
});

test("the help of a command, or of another application, is not taken from the cache", () => {
  expect([[], ["--help"], ["-h"], ["help"]].map(isDefaultHelp)).toEqual([true, true, true, true]);
  expect([["status"], ["help", "status"], ["--app", "theatre", "--help"]].some(isDefaultHelp)).toBe(false);
  vi.stubEnv("LOCKSTEP_APP", "theatre");
  expect(isDefaultHelp(["--help"])).toBe(false);
});
