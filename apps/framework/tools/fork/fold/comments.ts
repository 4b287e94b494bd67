import { type Edit, edited, type Module } from "./module.ts";

const SENTENCE_END = /(?<=[.?]\)?)(?=\s+[\p{Lu}`(@])|(?=\s+@)/u;
/** "Since version 4, …" and "… from version 9 on" introduce what holds today. */
const SINCE =
  /^(\s*)(?:Since|From)\s+version\s+(\d+)(?:\s+on)?,\s+(\S)|,?\s+(?:since|from)\s+version\s+(\d+)(?:\s+on)?(?=[.;:,])/;

/**
 * Removes what the comments of a file say about versions that are gone: a clause after a semicolon, or else the sentence.
 *
 * @param goneNames constants and other names that no longer exist
 */
export function withoutOldComments(module: Module, oldest: number, goneNames: ReadonlySet<string>): string {
  const isOld = (text: string): boolean =>
    /\b(earlier|older)\s+versions?\b|\blegacy\//i.test(text) ||
    text.matchAll(/\bversions?\s+(\d+)/gi).some(([, version]) => +version > 0 && +version <= oldest) ||
    text.matchAll(/`(\w+)`/g).some(([, name]) => goneNames.has(name));
  const edits = blocksOf(module).flatMap((block): Edit[] => {
    const lines = block.text.replace(/^\/\*+ ?|\s*\*\/$/g, "").replaceAll(/^ *(\*|\/\/) ?/gm, "");
    if (!isOld(lines)) return [];
    const left = lines
      .split(SENTENCE_END)
      .map((sentence) => withoutSince(sentence, oldest))
      .map((sentence) => (isOld(sentence) ? firstClauses(sentence, isOld) : sentence))
      .join("")
      .trim();
    if (left !== "") {
      return [{ ...block, text: commentOf(wrapped(left), block.text, indentAt(module.text, block.start)) }];
    }
    const [space] = /\n? *$/.exec(module.text.slice(Math.max(0, block.start - 80), block.start))!;
    return [{ start: block.start - space.length, end: block.end, text: "" }];
  });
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

function withoutSince(sentence: string, oldest: number): string {
  return sentence.replace(SINCE, (phrase, space = "", first?: string, letter = "", later?: string) =>
    Number(first ?? later) > oldest ? phrase : `${space}${(letter as string).toUpperCase()}`,
  );
}

function firstClauses(sentence: string, isOld: (text: string) => boolean): string {
  const clauses = sentence.split(/;(?=\s)/);
  const kept = clauses.slice(0, clauses.findIndex(isOld));
  return kept.length === 0 ? "" : `${kept.join(";")}.`;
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
