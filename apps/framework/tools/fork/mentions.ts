import type { Option } from "../layers.ts";
import { withoutSection } from "./pages.ts";

/** Matches a text that is about a part which a fork can leave out: its name, its pages, its commands or its folders. */
export const mentions: Readonly<Record<Option, RegExp>> = {
  fix: /FIX\b|`fix`|\bfix\.md|--fix-|-fix-(session|reports)|\.fix-|adapters\/fix\b/,
  binance: /[Bb]inance|\bccxt\b/,
  customers: /\bcustomers\.md|`customers[`.]|(adapters|v1)\/customers\b|#back-office\b|Customer funds/,
  bank: /bank-reconciliation\.md|\b[Bb]ank (statement|journal|file)|\bSEPA\b|(domain|features)\/bank\b/,
  packaging: /\brecord:(api|release)\b|\bAPI reports?\b|\.api\.txt/,
  "release-tests": /\btest:release\b|\.release\.test\b|\brelease tests\b/,
  "framework-tests": /\b(cluster|gateway|cli|host|web|testing)\/test(`|\/(etcd|[\w-]*\*|[\w.-]*\.test\.ts))/,
};

/** The page that explains `--without`, and so names every part. */
export const FORK_PAGE = "docs/getting-started/fork.md";

const SENTENCE_END = /(?<=[.?](?:\*\*)?)(?=\s+[\p{Lu}`[*“])/u;
/** Splits a page into blocks of code, and the paragraphs, lists and tables between them. */
const BLOCK = /^```[^]*?^```\n?|(?:^.+\n?)+/gm;
const CONTINUATION = /^(```| {4}|\||- |1\. )/;

/**
 * Removes what a page says about a part: each section or column that names it in its heading, each paragraph, list item or
 * row that names it in the first sentence of its text or of a cell, and each other sentence that names it. So a sentence that
 * names an optional part must be about that part alone. Code is never edited, but goes with the sentence that introduces it.
 */
export function withoutMentions(page: string, mention: RegExp): string {
  const headings = [...page.replaceAll(/^```[^]*?^```/gm, "").matchAll(/^#{2,} (.*)$/gm)].map(
    ([, each]) => each,
  );
  const rest = headings.filter((heading) => mention.test(heading)).reduce(withoutSection, page);
  if (!mention.test(rest)) return rest === page ? page : `${rest.trimEnd()}\n`;
  const kept: string[] = [];
  let hasLostIntroduction = false;
  for (const block of rest.match(BLOCK)!.map((each) => each.trimEnd())) {
    const left: string = hasLostIntroduction && CONTINUATION.test(block) ? "" : prunedBlock(block, mention);
    hasLostIntroduction = block.endsWith(":") && !left.endsWith(":");
    if (left !== "") kept.push(left);
  }
  return `${kept.join("\n\n")}\n`;
}

function prunedBlock(block: string, mention: RegExp): string {
  if (/^(```| {4}|#)/.test(block) || !mention.test(block.replaceAll(/\s+/g, " "))) return block;
  if (block.startsWith("|")) return prunedTable(block, mention);
  return block
    .split(/\n(?=- |\d+\. )/)
    .flatMap((item) => {
      const [number] = /^(\d+\. )?/.exec(item)!;
      const left = prunedText(item.slice(number.length), mention);
      return left === "" ? [] : number + left;
    })
    .join("\n");
}

function prunedTable(table: string, mention: RegExp): string {
  const lines = table.split("\n").map((line) => line.split(/(?<!\\)\|/));
  const [head, rule, ...rows] = lines.map((cells) =>
    cells.filter((_, at) => !mention.test(lines[0][at] ?? "")),
  );
  const left = rows.flatMap((cells) => {
    const pruned = cells.map((cell) => (mention.test(cell) ? `${prunedText(cell, mention)} ` : cell));
    const hasLostCell = pruned.some((cell, at) => cell.trim() === "" && cells[at].trim() !== "");
    return hasLostCell ? [] : [pruned];
  });
  return left.length === 0 ? "" : [head, rule, ...left].map((cells) => cells.join("|")).join("\n");
}

function prunedText(text: string, mention: RegExp): string {
  const sentences = text.trimEnd().split(SENTENCE_END);
  const isAbout = (sentence: string): boolean => mention.test(sentence.replaceAll(/\s+/g, " "));
  return isAbout(sentences[0]) ? "" : sentences.filter((each) => !isAbout(each)).join("");
}
