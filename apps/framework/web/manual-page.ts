import { escapeHtml } from "@lockstep/gateway/http/html-text";
import { searchManual } from "./manual-search.ts";
import { SCRIPT, STYLE } from "./manual-theme.ts";

export { escapeHtml };

/** All pages of the manual by their names in the address; the index, which lists the others, has none. */
export type Manual = Readonly<Record<string, ManualPage>>;

export interface ManualPage {
  readonly title: string;
  readonly html: string;
  readonly sections: readonly Section[];
  /** The navigation; only the index has it. */
  readonly parts?: readonly Part[];
}

/** Part of a page below one heading. */
export interface Section {
  readonly heading: string;
  readonly anchor: string;
  readonly text: string;
}

/** The pages for one kind of reader. */
export interface Part {
  readonly title: string;
  readonly links: readonly { readonly label: string; readonly href: string }[];
}

const RESULTS_MAX = 30;
const SNIPPET_LENGTH = 160;

/** Writes a page with the search field, the manual's navigation, and the list of its own headings. */
export function pageHtml(page: ManualPage, manual: Manual = {}): string {
  const headings = page.sections.slice(1).map(({ heading, anchor }) => item(`#${anchor}`, heading));
  const outline =
    headings.length < 2
      ? ""
      : `<nav class="outline" aria-label="On this page"><h2>On this page</h2><ul>${headings.join("")}</ul></nav>`;
  return frame(
    page.title,
    "",
    `${navigationHtml(manual, page)}<main id="main-text">${page.html}</main>${outline}`,
  );
}

/** Writes the results of a search. */
export function resultsHtml(manual: Manual, search: string): string {
  const found = searchManual(manual, search);
  const list = found.slice(0, RESULTS_MAX).map(({ name, title, section: { heading, anchor, text } }) => {
    const place = heading === title ? title : `${title}: ${heading}`;
    return item(`${addressOf(name)}#${anchor}`, place, `<p>${snippet(text, search)}</p>`);
  });
  const count = found.length === 0 ? "No section has all these words." : `${found.length} found`;
  const main = `<h1>Search</h1><p role="status">${count}</p><ul class="results">${list.join("")}</ul>`;
  return frame(`Search: ${search}`, search, `${navigationHtml(manual)}<main id="main-text">${main}</main>`);
}

/** On a narrow screen the navigation is a popover, which opens without a script. */
function navigationHtml(manual: Manual, current?: ManualPage): string {
  const name = Object.keys(manual).find((each) => manual[each] === current);
  const here = name === undefined ? undefined : addressOf(name);
  const parts = (manual[""]?.parts ?? []).map(({ title, links }) => {
    const items = links.map(({ label, href }) => {
      const mark = href === here ? ' aria-current="page"' : "";
      return `<li><a href="${escapeHtml(href)}"${mark}>${escapeHtml(label)}</a></li>`;
    });
    return `<h2>${escapeHtml(title)}</h2><ul>${items.join("")}</ul>`;
  });
  return `<nav id="all-pages" aria-label="Manual" popover>${parts.join("")}</nav>`;
}

const addressOf = (name: string): string => `/manual${name && `/${name}`}`;

const item = (href: string, text: string, more = ""): string =>
  `<li><a href="${escapeHtml(href)}">${escapeHtml(text)}</a>${more}</li>`;

/** Returns the text around the first word of the search. */
function snippet(text: string, search: string): string {
  const [word = ""] = search.trim().toLowerCase().split(" ");
  const lower = text.toLowerCase();
  const match = lower.includes(` ${word}`) ? lower.indexOf(` ${word}`) : lower.indexOf(word);
  const at = match < SNIPPET_LENGTH / 2 ? 0 : text.lastIndexOf(" ", match - SNIPPET_LENGTH / 3) + 1;
  const part = text.slice(at, at + SNIPPET_LENGTH);
  return `${at > 0 ? "… " : ""}${escapeHtml(part)}${at + SNIPPET_LENGTH < text.length ? " …" : ""}`;
}

function frame(title: string, search: string, columns: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · Manual</title>
<style>${STYLE}</style>
</head>
<body>
<header>
<a class="skip" href="#main-text">Skip to the text</a>
<button class="menu" popovertarget="all-pages">Menu</button>
<a class="home" href="/manual">Manual</a>
<form role="search" action="/manual"><input type="search" name="search" aria-label="Search the manual" placeholder="Search" value="${escapeHtml(search)}" required></form>
<a href="/">Web UI</a>
</header>
<div class="columns">
${columns}
</div>
<script>${SCRIPT}</script>
</body>
</html>
`;
}
