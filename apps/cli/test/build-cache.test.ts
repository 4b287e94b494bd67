import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { BuildCache } from "../build-cache.ts";
import { isDefaultHelp } from "../run-cli.ts";

const directory = mkdtempSync(join(tmpdir(), "build-cache-"));
afterAll(() => rmSync(directory, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

test("a text is kept for its build and its variant only", () => {
  const cacheOf = (build: string): BuildCache => new BuildCache(join(directory, "cache"), build);
  cacheOf("build 1").set("outline-@acme/shop", "80", "first\nlines");
  expect(cacheOf("build 1").get("outline-@acme/shop", "80")).toBe("first\nlines");
  expect(cacheOf("build 1").get("outline-@acme/shop", "8")).toBeUndefined();
  expect(cacheOf("build 1").get("help", "80")).toBeUndefined();
  expect(cacheOf("build").get("outline-@acme/shop", "80")).toBeUndefined();
});

test("the help of a command, or of another application, is not taken from the cache", () => {
  expect([[], ["--help"], ["-h"], ["help"]].map(isDefaultHelp)).toEqual([true, true, true, true]);
  expect([["status"], ["help", "status"], ["--app", "theatre", "--help"]].some(isDefaultHelp)).toBe(false);
  vi.stubEnv("LOCKSTEP_APP", "theatre");
  expect(isDefaultHelp(["--help"])).toBe(false);
});
