import { posix } from "node:path";

/** Matches a link or a picture: its mark, text, file and anchor. */
const LINK = /(!?)\[([^\][]*)\]\((?![a-z]+:)([^()\s#]*)(?:#([^()\s]*))?\)/g;
/** First heading of the README that is about the framework; a product's introduction replaces what comes before. */
const FRAMEWORK_HEADING = "\n## Write a service\n";
const MANUAL_HEADING = "\n## Manual\n";
const DELETED_PARTS =
  "Some examples and figures in the manual come from parts of Lockstep that this fork has deleted.";

/**
 * Turns links to pages or headings that no longer exist into plain text, and removes such pictures.
 *
 * @param read returns a page's text, an empty text for another file, and undefined if there is none
 */
export function withoutDeadLinks(
  text: string,
  page: string,
  read: (path: string) => string | undefined,
): string {
  return text.replaceAll(LINK, (link, mark: string, label: string, file: string, anchor?: string) => {
    const target = file === "" ? text : read(posix.join(posix.dirname(page), file));
    const isAlive = target !== undefined && (!anchor || target === "" || anchorsOf(target).includes(anchor));
    return isAlive ? link : mark === "" ? label : "";
  });
}

/** Removes table rows about nothing but pages or folders that no longer exist, and tables and sections left empty. */
export function withoutDeadRows(text: string, exists: (path: string) => boolean): string {
  const isDead = (line: string): boolean => {
    const paths = [...line.matchAll(/\]\(([^()#:]+)[)#]|^\| `(apps\/[^`]+)` \|/g)].map(
      ([, file, folder]) => file ?? folder,
    );
    return line.startsWith("|") && paths.length > 0 && !paths.some(exists);
  };
  const lines = text.split("\n").filter((line) => !isDead(line));
  return lines
    .join("\n")
    .replaceAll(/^\|.*\n\|[-|]+\n\n/gm, "")
    .replaceAll(/^## .*\n\n(?=## )/gm, "");
}

/** Puts a product's own README at the beginning of the repository's, and drops the advice on how to fork. */
export function withIntroduction(readme: string, path: string, introduction: string): string {
  const fromRoot = introduction.replaceAll(
    LINK,
    (link, mark: string, label: string, file: string, anchor?: string) => {
      if (file === "") return link;
      return `${mark}[${label}](${posix.join(posix.dirname(path), file)}${anchor ? `#${anchor}` : ""})`;
    },
  );
  const at = readme.indexOf(FRAMEWORK_HEADING);
  if (at < 0) return readme; // The fork has rewritten it.
  const paragraphs = (fromRoot + readme.slice(at))
    .split("\n\n")
    .filter((text) => !text.includes("npm run keep"));
  return paragraphs.join("\n\n").replace(MANUAL_HEADING, `${MANUAL_HEADING}\n${DELETED_PARTS}\n`);
}

/** Removes a section with its subsections. */
export function withoutSection(text: string, heading: string): string {
  const parts = text.split(/^(?=#{2,} )/m);
  const levelOf = (part: string): number => part.indexOf(" ");
  const first = parts.findIndex((part) => part.replace(/^#+ /, "").startsWith(`${heading}\n`));
  if (first < 0) return text;
  const next = parts.findIndex((part, at) => at > first && levelOf(part) <= levelOf(parts[first]));
  return [...parts.slice(0, first), ...(next < 0 ? [] : parts.slice(next))].join("");
}

/** Lists the anchors that a forge makes of a page's headings. */
export function anchorsOf(text: string): string[] {
  const prose = text.replaceAll(/^```[^]*?^```/gm, "");
  return [...prose.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}
