import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { anchorsOf } from "../apps/host/fork/pages.ts";

const pages = [".", "docs", "gateway", "loadtest", ...readdirSync("apps").map((name) => `apps/${name}`)]
  .filter(existsSync)
  .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
  .filter((path) => path.endsWith(".md"));

/** Links of all pages to files and headings, from the repository's root. */
const links = pages.flatMap((page) =>
  [...readFileSync(page, "utf8").matchAll(/\]\(([^)\s#]*)(?:#([^)]*))?\)/g)]
    .filter(([, target]) => !/^[a-z]+:/.test(target!))
    .map(([, target, heading]) => ({
      page,
      file: target === "" ? page : join(dirname(page), target!),
      heading,
    })),
);

test("every link of a page to a file leads to one", () => {
  const broken = links.filter(({ file }) => !existsSync(file)).map(({ page, file }) => `${page}: ${file}`);
  expect(broken).toEqual([]);
});

test("every link to a heading leads to one", () => {
  const toHeadings = links.filter(({ heading }) => heading !== undefined);
  expect(toHeadings.length).toBeGreaterThan(20);
  const broken = toHeadings
    .filter(({ file, heading }) => !anchorsOf(readFileSync(file, "utf8")).includes(heading!))
    .map(({ page, file, heading }) => `${page}: ${file}#${heading}`);
  expect(broken).toEqual([]);
});

test("every page of the manual is in the table of the README", () => {
  const listed = new Set(links.filter(({ page }) => page === "README.md").map(({ file }) => file));
  expect(pages.filter((page) => page.startsWith("docs/") && !listed.has(page))).toEqual([]);
});
