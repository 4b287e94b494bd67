// Parts of the manual that come from the code. Each stands between two comments, and a test named `generated-manual` checks
// it. `npm run generate` runs those tests with WRITE_MANUAL=1, which rewrites the blocks.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "vitest";
import { mentions, withoutMentions } from "../../apps/framework/tools/fork/mentions.ts";
import { withoutDeadLinks } from "../../apps/framework/tools/fork/pages.ts";
import { layers } from "../../apps/framework/tools/layers.ts";

/** Matches a generated block with its comments. */
export const GENERATED_BLOCK = /^<!-- Generated from .*: ([\w-]+) -->\n[^]*?^<!-- End of \1 -->\n/gm;

/** Checks that the block `name` of a page has this text. @param page below `docs`, without `.md` */
export function expectGenerated(page: string, name: string, text: string): void {
  const path = `docs/${page}.md`;
  const written = readFileSync(path, "utf8");
  const [block] = [...written.matchAll(GENERATED_BLOCK)].find(([, each]) => each === name) ?? [];
  if (block === undefined) throw new Error(`${path} has no generated block ${name}`);
  const current = `${block.split("\n")[0]}\n\n${asInThisClone(text, path).trim()}\n\n<!-- End of ${name} -->\n`;
  if (process.env["WRITE_MANUAL"] === "1") {
    const [before, after] = written.split(block);
    writeFileSync(path, before + current + after);
  } else {
    expect(block, `${path} is outdated: run npm run generate`).toBe(current);
  }
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `|${cells.map((cell) => (cell === "" ? " " : ` ${cell.replaceAll("|", "\\|")} `)).join("|")}|`;
  return [line(head), `|${"--|".repeat(head.length)}`, ...rows.map(line)].join("\n");
}

export function codeBlock(language: string, source: string): string {
  return `\`\`\`${language}\n${source.trimEnd()}\n\`\`\``;
}

export const grouped = (value: number): string => Math.floor(value).toLocaleString("en-US");

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Does what `keep` has done to the pages of a fork. */
function asInThisClone(text: string, page: string): string {
  if (existsSync("apps/exchange")) return text;
  const isGone = (option: string): boolean =>
    layers.every((layer) => layer.option !== option || !existsSync(layer.folders[0]));
  const parts = new Set(layers.flatMap(({ option }) => (option && isGone(option) ? option : [])));
  const pruned = [...parts].reduce((left, part) => withoutMentions(left, mentions[part]), text);
  const read = (path: string): string | undefined =>
    existsSync(path) ? readFileSync(path, "utf8") : undefined;
  // A link within the page is judged against the whole page, not against this block.
  const own = `](${basename(page)}#`;
  return withoutDeadLinks(pruned.replaceAll("](#", own), page, read).replaceAll(own, "](#");
}
