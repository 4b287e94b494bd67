import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { entryPointTable } from "../../apps/framework/tools/entry-points.ts";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

const pages = repositoryFiles(".", "*.md");

test("commands to paste have no comment behind them: zsh, the shell of macOS, takes it for arguments", () => {
  expect(pages.length).toBeGreaterThan(20);
  const commented = pages.flatMap((page) =>
    [...readFileSync(page, "utf8").matchAll(/^(?: {4}\w|npm |npx |lockstep |git |curl ).* # .*$/gm)].map(
      ([line]) => `${page}:${line}`,
    ),
  );
  expect(commented).toEqual([]);
});

test("examples import from lockstep/…, which works in a clone and in a project", () => {
  // The client has a package of its own, and the web UI's sources are only in a clone.
  const scoped = /from "@lockstep\/(?!client"|web\/page\/)/;
  expect(pages.filter((page) => scoped.test(readFileSync(page, "utf8")))).toEqual([]);
});

test("every module that a page names is an entry point", () => {
  const named = pages.flatMap((page) =>
    [...readFileSync(page, "utf8").matchAll(/[`"](lockstep\/[a-z/-]+)[`"]/g)].map(([, name]) => name!),
  );
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter((name) => !(name in entryPointTable))).toEqual([]);
});
