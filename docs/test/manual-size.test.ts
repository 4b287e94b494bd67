import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";
import { GENERATED_BLOCK } from "./generated-blocks.ts";

// A page that outgrows its limit answers more than one question. Move a whole topic to its reader (CONTRIBUTING.md#the-manual).
const MANUAL_WORDS_MAX = 80_000;
const GUIDE_WORDS_MAX = 2_000;

/** Counts as `wc -w` does, without the generated blocks. */
const writtenWords = (page: string): number =>
  readFileSync(page, "utf8").replaceAll(GENERATED_BLOCK, "").match(/\S+/g)!.length;

const pages = repositoryFiles(".", "docs/*.md");

test("the manual has at most 80,000 written words", () => {
  expect(pages.length).toBeGreaterThan(20);
  expect(pages.reduce((sum, page) => sum + writtenWords(page), 0)).toBeLessThanOrEqual(MANUAL_WORDS_MAX);
});

test("no guide has more than 2,000", () => {
  const guides = pages.filter((page) => !/^docs\/(reference|internals)\//.test(page));
  const long = guides.filter((page) => writtenWords(page) > GUIDE_WORDS_MAX);
  expect(long.map((page) => `${page}: ${writtenWords(page)}`)).toEqual([]);
});
