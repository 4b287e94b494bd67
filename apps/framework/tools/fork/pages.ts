import { posix } from "node:path";

/** Matches a link or a picture: its mark, text, file and anchor. */
const LINK = /(!?)\[([^\][]*)\]\((?![a-z]+:)([^()\s#]*)(?:#([^()\s]*))?\)/g;
const OWN_TITLE = "# Lockstep\n";
const MANUAL = `## Manual

Start at the [index](docs/README.md); every node also serves it at \`/manual\`. It is Lockstep's manual, and some of its examples and figures come from
parts that this fork has deleted. It shows how to [change a rule](docs/getting-started/fork.md#change-a-rule) and
[merge a later release](docs/getting-started/fork.md#merge-a-later-release).
`;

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

/** Lists the pictures that a page shows or links to, from the repository's root. */
export function picturesOf(text: string, page: string): string[] {
  return [...text.matchAll(LINK)]
    .map(([, , , file]) => posix.join(posix.dirname(page), file))
    .filter((path) => /\.(png|svg)$/.test(path));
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

/** Replaces Lockstep's README with that of a product, without the advice on how to fork. A fork's own README stays. */
export function forkReadme(readme: string, path: string, ofProduct: string): string {
  if (!readme.startsWith(OWN_TITLE)) return readme;
  const fromRoot = ofProduct.replaceAll(
    LINK,
    (link, mark: string, label: string, file: string, anchor?: string) => {
      if (file === "") return link;
      return `${mark}[${label}](${posix.join(posix.dirname(path), file)}${anchor ? `#${anchor}` : ""})`;
    },
  );
  const paragraphs = fromRoot
    .trimEnd()
    .split("\n\n")
    .filter((text) => !text.includes("npm run keep"));
  return [...paragraphs, MANUAL].join("\n\n");
}

/** Makes plain text the title of a page, if it has one of the `former` titles. */
export function withTitle(page: string, title: string, former: readonly (string | undefined)[]): string {
  const headingOf = (text: string): string => `# ${text.replaceAll(/[\\`*_[\]<>#]|&(?=\S)/g, "\\$&")}\n`;
  const heading = former
    .flatMap((text) => (text === undefined ? [] : headingOf(text)))
    .find((each) => page.startsWith(each));
  return heading === undefined ? page : headingOf(title) + page.slice(heading.length);
}

/** Removes the table rows that begin with one of these npm scripts. */
export function withoutScripts(text: string, scripts: readonly string[]): string {
  return text.replaceAll(/^\| `npm run ([\w:-]+)[ `].*\n/gm, (row, script: string) =>
    scripts.includes(script) ? "" : row,
  );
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
