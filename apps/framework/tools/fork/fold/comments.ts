import { type Edit, edited, type Module, replacing } from "./module.ts";
import { withoutOldDescription, withoutOldRemarks, withoutSince } from "./remarks.ts";

/**
 * Removes what the comments of a file say about versions that are gone.
 *
 * @param goneNames constants and other names that no longer exist
 */
export function withoutOldComments(module: Module, oldest: number, goneNames: ReadonlySet<string>): string {
  const edits = blocksOf(module).flatMap((block): Edit[] => {
    const lines = block.text.replace(/^\/\*+ ?|(?<!\s)\s*\*\/$/g, "").replaceAll(/^ *(\*|\/\/) ?/gm, "");
    const left = withoutOldRemarks(lines, oldest, goneNames);
    if (left === lines) return [];
    if (left !== "") {
      return [{ ...block, text: commentOf(wrapped(left), block.text, indentAt(module.text, block.start)) }];
    }
    const [space] = /(\n|(?<! )) *$/.exec(module.text.slice(Math.max(0, block.start - 80), block.start))!;
    return [{ start: block.start - space.length, end: block.end, text: "" }];
  });
  return edited(module.text, edits);
}

/** Does the same for the names of tests, and for the descriptions in a contract. */
export function withoutOldStrings(module: Module, oldest: number): string {
  const reworded = module.path.includes("/test/") ? withoutSince : withoutOldDescription;
  const edits = module.nodes
    .filter((node) => node.type === "Literal" && /^".*\bversion \d/.test(module.textOf(node)))
    .map((node) => replacing(node, `"${reworded(module.textOf(node).slice(1, -1), oldest)}"`));
  return edited(module.text, edits);
}

/** Lists the comments, with consecutive lines of `//` as one. */
function blocksOf(module: Module): Edit[] {
  const blocks: Edit[] = [];
  for (const comment of module.comments) {
    const above = comment.type === "Line" ? module.commentsAbove(comment).at(-1) : undefined;
    const { start } = above?.type === "Line" ? blocks.pop()! : comment;
    blocks.push({ start, end: comment.end, text: module.text.slice(start, comment.end) });
  }
  return blocks;
}

/** Breaks a line that has grown because a line break went with a sentence. */
const wrapped = (text: string): string => text.replaceAll(/^(?=.{140})(.{1,120}) /gm, "$1\n");

const indentAt = (text: string, offset: number): string =>
  /^ */.exec(text.slice(text.lastIndexOf("\n", offset) + 1))![0];

function commentOf(text: string, former: string, indent: string): string {
  const [opening] = /^\/\*+|^\/\//.exec(former)!;
  if (opening === "//") return `// ${text.replaceAll("\n", `\n${indent}// `)}`;
  if (!text.includes("\n")) return `${opening} ${text} */`;
  const lines = text.split("\n").map((line) => `${indent} * ${line}`.trimEnd());
  return [opening, ...lines, `${indent} */`].join("\n");
}
