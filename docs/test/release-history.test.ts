import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

/** The pages about releases, and those for contributors, who compare builds and keep old data readable. */
const MAY_HAVE_HISTORY =
  /^(docs\/operating\/upgrade\.md|docs\/internals\/|loadtest\/|\.ci\/|apps\/framework\/testing\/)/;

const HISTORY: readonly RegExp[] = [
  /\b(earlier|older|old|previous|past|last) releases?\b/gi,
  /\b(releases?|format versions?) \d+\b/gi,
  /\b(if you upgraded|formerly)\b/gi,
  // Examples take the reader's own service from version 1 to 2, so higher numbers are Lockstep's.
  /\bversions? (\d+ (and|or|to) )?([3-9]|\d{2,})\b(?!\.\d)/gi,
  // A short commit hash has both digits and letters, as has the name of one curve.
  /\b(?!ed25519)(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{7,8}\b/g,
];

/** Lists what a page says about Lockstep's past, outside its code blocks. */
function historyIn(page: string): string[] {
  const prose = page.replaceAll(/^```[^]*?^```/gm, "").replaceAll(/\s+/g, " ");
  return HISTORY.flatMap((pattern) => prose.match(pattern) ?? []);
}

test("pages for users leave earlier releases to the changelog", () => {
  const pages = repositoryFiles(".", "docs/*.md", "*README.md").filter(
    (page) => !MAY_HAVE_HISTORY.test(page),
  );
  expect(pages.length).toBeGreaterThan(20);
  const found = pages.flatMap((page) =>
    historyIn(readFileSync(page, "utf8")).map((each) => `${page}: ${each}`),
  );
  expect(found).toEqual([]);
});

test("releases, commits and built-in versions are found, but not the versions of the reader's service", () => {
  expect(historyIn("Older\nreleases, such as 067cce7, allow 255 before version 5.")).toEqual([
    "Older releases",
    "version 5",
    "067cce7",
  ]);
  expect(historyIn("Activate version 2, then release the hold of 1000000 with an ed25519 key.")).toEqual([]);
});
