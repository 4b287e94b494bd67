import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

/** Lists the rows that begin a block without being a table's head. Markdown shows them as plain text. */
function strayRows(page: string): string[] {
  const prose = page.replaceAll(/^ *```[^]*?^ *```/gm, "code");
  return [...prose.matchAll(/\n *\n *(\|.*)$(?!\n *\|[ :]*-[-|: ]*$)/gm)].map(([, row]) => row!);
}

test("no table is split by a blank line", () => {
  const pages = repositoryFiles(".", "*.md");
  expect(pages.length).toBeGreaterThan(20);
  const stray = pages.flatMap((page) =>
    strayRows(readFileSync(page, "utf8")).map((row) => `${page}: ${row}`),
  );
  expect(stray).toEqual([]);
});

test("a row after a blank line is found, but not the head of a second table or a line of code", () => {
  const table = "| A | B |\n|--|--:|\n| 1 | 2 |\n";
  expect(strayRows(`${table}\n| 3 | 4 |\n| 5 | 6 |\n`)).toEqual(["| 3 | 4 |"]);
  expect(strayRows(`${table}\n${table}`)).toEqual([]);
  expect(strayRows("```text\n\n| drawing\n```\n")).toEqual([]);
});
