import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, beforeEach, expect, test } from "vitest";
import { keep } from "../fork/keep.ts";
import { repositoryFiles, unsavedFiles } from "../fork/repository-files.ts";

let root: string;

function write(...paths: readonly string[]): void {
  for (const path of paths) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), "");
  }
}

beforeEach(() => {
  root = makeDirectory();
  write("apps/examples/counter/main.ts", "apps/exchange/main.ts", "apps/exchange/old.ts");
  writeFileSync(join(root, ".gitignore"), "node_modules/\ndist/\n*.tsbuildinfo\n*.key\n");
  execFileSync("git", ["init", "--quiet"], { cwd: root });
  execFileSync("git", ["add", "-A"], { cwd: root });
});
afterEach(stopProcesses);

test.each(["venue.key", "notes.txt", "Schlüssel/größe.key"])(
  "keep names %s in a folder that it would delete, and deletes nothing",
  (name) => {
    write(`apps/exchange/${name}`);
    expect(() => keep(root, "framework")).toThrow(`\n  apps/exchange/${name}`);
    expect(existsSync(join(root, "apps/exchange/main.ts"))).toBe(true);
  },
);

test("a changed file is unsaved; build output, and keys in other folders, are not", () => {
  write("apps/exchange/dist/main.js", "apps/exchange/node_modules/a/b.js", "apps/exchange/c.tsbuildinfo");
  write("venue.key");
  expect(unsavedFiles(root, ["apps/exchange"])).toEqual([]);
  expect(unsavedFiles(root, [])).toEqual([]);
  writeFileSync(join(root, "apps/exchange/main.ts"), "changed");
  expect(unsavedFiles(root, ["apps/exchange"])).toEqual(["apps/exchange/main.ts"]);
});

test("the repository's files include new ones, and neither ignored nor deleted ones", () => {
  write("apps/exchange/größe.ts", "apps/exchange/venue.key");
  rmSync(join(root, "apps/exchange/old.ts"));
  expect(repositoryFiles(root, "apps/exchange").toSorted()).toEqual([
    "apps/exchange/größe.ts",
    "apps/exchange/main.ts",
  ]);
});
