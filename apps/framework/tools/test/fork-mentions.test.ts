import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { layerDocs } from "../fork/layer-docs.ts";
import { FORK_PAGE, mentions, withoutMentions } from "../fork/mentions.ts";
import { withoutSection } from "../fork/pages.ts";
import { repositoryFiles } from "../fork/repository-files.ts";
import { isInside, layers, type Option, options } from "../layers.ts";

const withoutFix = (page: string): string => withoutMentions(page, mentions.fix);

test("a sentence about a part goes, and so does a paragraph or a list item that begins with one", () => {
  expect(withoutFix("Send JSON. FIX works\ntoo. Then wait.\n\nFIX is old. It is fast.\n\nEnd.\n")).toBe(
    "Send JSON. Then wait.\n\nEnd.\n",
  );
  expect(withoutFix("1. Start. Log on with FIX.\n2. Use FIX. Wait.\n3. Stop.\n")).toBe(
    "1. Start.\n3. Stop.\n",
  );
});

test("a row goes if a cell begins with the part, and a table goes with its last row", () => {
  const head = "| Port | Limit |\n|--|--|\n";
  expect(withoutFix(`${head}| FIX | 9 |\n| HTTP | 8. FIX has more |\n\n${head}| All | As FIX |\n`)).toBe(
    `${head}| HTTP | 8. |\n`,
  );
});

test("a column goes with its heading", () => {
  expect(withoutFix("| A | FIX | B |\n|--|--:|--|\n| 1 | | 3 |\n")).toBe("| A | B |\n|--|--|\n| 1 | 3 |\n");
});

test("a section goes with its heading, and code with the sentence that introduces it", () => {
  const page = "# A\n\nStart. For FIX, add:\n\n```sh\na\n\nb\n```\n\n## FIX ports\n\nTwo.\n\n## B\n\n    c\n";
  expect(withoutFix(page)).toBe("# A\n\nStart.\n\n## B\n\n    c\n");
});

test.each(Object.keys(options) as Option[])("a fork without %s has no page that names it", (part) => {
  const gone = layers.filter(({ option }) => option === part || options[part].implies?.includes(option!));
  const docs = gone.flatMap(({ name }) => layerDocs[name] ?? []).map((page) => `docs/${page}`.split("#"));
  const paths = [...gone.flatMap(({ folders }) => folders), ...docs.flatMap((each) => (each[1] ? [] : each))];
  const pages = repositoryFiles(".", "*.md").filter(
    (page) => page !== FORK_PAGE && !paths.some((path) => isInside(page, path)),
  );
  expect(pages.length).toBeGreaterThan(20);
  const left = pages.flatMap((page) => {
    const headings = docs.flatMap(([path, heading]) => (path === page ? heading : []));
    const text = withoutMentions(headings.reduce(withoutSection, readFileSync(page, "utf8")), mentions[part]);
    return text.split("\n").flatMap((line) => (mentions[part].test(line) ? `${page}: ${line}` : []));
  });
  expect(left).toEqual([]);
});

test("the manual names each part whose code is here, so no search is empty by mistake", () => {
  const manual = repositoryFiles(".", "*.md")
    .filter((page) => page !== FORK_PAGE)
    .map((page) => readFileSync(page, "utf8"))
    .join("\n");
  const parts = layers.flatMap(({ option, folders }) => (option && existsSync(folders[0]) ? option : []));
  expect(parts.filter((part) => !mentions[part].test(manual))).toEqual([]);
});
