import { readFileSync } from "node:fs";
import { parseSync, Visitor } from "oxc-parser";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

/** Paraphrases that the manual once used, each with the term that readers search for. */
const RETIRED: readonly (readonly [paraphrase: RegExp, term: string])[] = [
  [/\bafter this page\b/i, "the task itself"],
  [/\bthe (command line )?tool\b/i, "the CLI"],
  [/\bthe house\b/i, "the venue"],
  [/\bkinds? of guests?\b/i, "price type, concession"],
  [/\bby the head\b/i, "general admission"],
  [/\b(mails|mail address(es)?|by mail)\b/i, "email"],
  [/\b(give|gives|given) (money )?back\b/i, "return, refund"],
  [/\b(orders? in parts|worked orders?)\b/i, "algo order"],
  [/\bsets? aside\b/i, "hold"],
  [/\btakes? back (a trade|trades)\b/i, "bust"],
  [/\bcheck against programs\b/i, "bot protection"],
  [/\bbehind the places?\b/i, "after the cursor"],
  [/\bfounding\b/i, "bootstrap"],
  [/\bnotes of answers\b/i, "reply digests"],
  [/\bprocessor time\b/i, "CPU time"],
];

/** Texts that keep a retired term, because programs or stored data depend on them. */
const FIXED_TEXTS: readonly string[] = [
  "given back", // A column of the CSV that `lockstep takings` prints.
  "sign-in by mail", // A secret is derived from it.
  "too many mails were waiting", // Stored in the ticket office's state.
];

/** Imports by which a source declares options of a command line, or messages and fields of a contract. */
const DECLARES_TEXTS =
  /from "(commander|[^"]*(\/node-option|\/contract|(contract\/|\.\/|-)fields|-part|\/service|\/extension)(\.ts)?)"/;

/** Sources whose every text is checked: labels, messages and log lines. */
const THEATRE = /^(apps\/theatre|domain\/ticketing)\//;

/** Tests and their tooling, whose texts no user reads. */
const TEST_CODE = /(^|\/)(test|testing)\/|\.test\.ts$/;

function retiredTerms(text: string): string[] {
  const prose = text.replaceAll(/\s+/g, " ");
  return RETIRED.flatMap(([paraphrase, term]) => {
    const found = paraphrase.exec(prose)?.[0];
    return found === undefined ? [] : [`"${found}": write ${term}`];
  });
}

/** Lists the retired terms in a page's prose. Code, link targets and “quoted labels” show the product as it is. */
function retiredIn(page: string): string[] {
  return retiredTerms(
    page.replaceAll(/^```[^]*?^```|^ {4}.*$/gm, "").replaceAll(/`[^`\n]*`|“[^“”]*”|\]\([^()\s]*\)/g, "…"),
  );
}

/** Lists the retired terms in a source's strings. Single words, paths and `code` are names, and stay. */
function retiredInStrings(path: string, source: string): string[] {
  if (!RETIRED.some(([paraphrase]) => paraphrase.test(source))) return []; // Parsing every file takes too long.
  const texts: string[] = [];
  new Visitor({
    Literal: ({ value }) => void (typeof value === "string" && texts.push(value)),
    TemplateLiteral: ({ quasis }) => void texts.push(quasis.map(({ value }) => value.raw).join("…")),
  }).visit(parseSync(path, source).program);
  return texts
    .filter((text) => text.includes(" ") && !FIXED_TEXTS.includes(text))
    .flatMap((text) => retiredTerms(text.replaceAll(/\/[\w-]+|`[\w-]+`/g, "…")));
}

test("pages use the field's terms instead of the retired ones", () => {
  const pages = repositoryFiles(".", "*.md");
  expect(pages.length).toBeGreaterThan(20);
  const found = pages.flatMap((page) =>
    retiredIn(readFileSync(page, "utf8")).map((each) => `${page}: ${each}`),
  );
  expect(found).toEqual([]);
});

test("a retired term is found across a line break, but not in code, a link's target or a quoted label", () => {
  expect(retiredIn("Seats are sold by the\nhead.")).toEqual(['"by the head": write general admission']);
  expect(retiredIn("See `mails`, [emails](mails.md) and “Give back”.")).toEqual([]);
});

test("the contracts' docs, every --help and all texts of the theatre use the field's terms too", () => {
  const sources = repositoryFiles(".", "*.ts", "*.tsx")
    .filter((path) => !TEST_CODE.test(path))
    .map((path) => ({ path, source: readFileSync(path, "utf8") }))
    .filter(({ path, source }) => THEATRE.test(path) || DECLARES_TEXTS.test(source));
  expect(sources.map(({ path }) => path)).toEqual(
    expect.arrayContaining([
      "domain/access/access-contract.ts",
      "apps/framework/host/node/options/option-table.ts",
      "apps/cli/commands/cluster/key-commands.ts",
    ]),
  );
  const found = sources.flatMap(({ path, source }) =>
    retiredInStrings(path, source).map((each) => `${path}: ${each}`),
  );
  expect(found).toEqual([]);
});

test("a retired term is found in a doc and in a help text, but not in a comment, a name or a path", () => {
  const found = (source: string): string[] => retiredInStrings("sample.ts", source);
  expect(found('command({ doc: "Ends a worked order." });')).toEqual(['"worked order": write algo order']);
  expect(found("program.description(`list the mails of ${show}`);")).toEqual(['"mails": write email']);
  expect(found('table("mails", "the outbox is at /staff/mails"); // the house')).toEqual([]);
});
