import { contrastOf } from "@lockstep/web/accent-colour";
import type { Venue } from "./venue.ts";
import { type Content, Html, html } from "@lockstep/host/features/pages/html";
import type { Language } from "./language.ts";

/** Visit of a page: the venue, and the visitor's language. */
export interface Visit {
  readonly venue: Venue;
  readonly language: Language;
  /** Public address of the site, such as `https://tickets.example`. */
  readonly origin: string;
  /** Path of the page, without a query. */
  readonly path: string;
  /** Time of the cluster in microseconds since 1970. */
  readonly nowUs: number;
}

export interface Page {
  readonly title: string;
  readonly body: Html;
  /** Text of the first heading, if it is not the title. */
  readonly heading?: string;
  /** Picture beside the title. */
  readonly poster?: Html;
  /** Lines below the title. */
  readonly intro?: Content;
  /** True if the browser must load the page again when the guest goes back to it. */
  readonly isVolatile?: boolean;
  readonly description?: string;
  /** Address of a picture for messengers. */
  readonly picture?: string | undefined;
  /** Facts about the page in the vocabulary of schema.org, for search engines. */
  readonly facts?: object;
  /** Seconds between the page's requests for its own news. */
  readonly refreshS?: number | undefined;
  /** Address that the browser opens at once. */
  readonly leadsTo?: string | undefined;
}

/** @param assets elements that load the site's script and styles */
export function layout(visit: Visit, page: Page, assets: string): string {
  const { venue, language, origin, path } = visit;
  const { title, description = venue.name, picture, facts, refreshS, leadsTo } = page;
  const others = [...venue.languages.values()];
  const colours = Object.entries({ house: venue.colour, header: venue.headerColour }).map(
    ([name, colour]) => `--${name}: ${colour}; --on-${name}: ${textOn(colour)}`,
  );
  const link = (href: string, text: string): Html =>
    html`<a href="${href}" ${href === path && html`aria-current="page"`}>${text}</a>`;
  const facing = html`
    <meta property="og:type" content="website" />
    <meta property="og:site_name" content="${venue.name}" />
    <meta property="og:title" content="${title}" />
    <meta property="og:description" content="${description}" />
    <meta property="og:url" content="${origin + path}" />
    <meta property="og:locale" content="${language.code}" />
    ${picture !== undefined && html`<meta property="og:image" content="${picture}" />`}
    <link rel="canonical" href="${origin + path}" />
    ${others.map(
      ({ code }) =>
        html`<link rel="alternate" hreflang="${code}" href="${origin + path}?language=${code}" />`,
    )}
    ${
      facts !== undefined &&
      html`<script type="application/ld+json">
        ${new Html(JSON.stringify(facts).replaceAll("<", "\\u003c"))}
      </script>`
    }
  `;
  return html`<!doctype html>
    <html lang="${language.code}" style="${colours.join("; ")}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title === venue.name ? title : `${title} · ${venue.name}`}</title>
        <meta name="description" content="${description}" />
        ${refreshS !== undefined && html`<noscript><meta http-equiv="refresh" content="${refreshS}" /></noscript>`}
        ${leadsTo !== undefined && html`<meta http-equiv="refresh" content="0; url=${leadsTo}" />`} ${facing}
        ${venue.logo !== undefined && html`<link rel="icon" href="/logo" />`} ${new Html(assets)}
      </head>
      <body>
        <header>
          <a class="house" href="${venue.home}">
            ${venue.logo !== undefined && html`<img src="/logo" alt="" />`}
            <span>${venue.name}</span>
          </a>
          <nav>
            ${link(venue.home, language.say("programme"))} ${link("/cart", language.say("yourSeats"))}
            ${link("/tickets", language.say("yourTickets"))}
          </nav>
        </header>
        <main ${refreshS !== undefined && html`data-refresh="${refreshS}"`}>
          <div class="hero">
            ${page.poster}
            <h1>${page.heading ?? title}</h1>
            ${page.intro}
          </div>
          ${page.body}
        </main>
        <footer>
          <p><b>${venue.name}</b> ${venue.address}</p>
          <ul>
            ${venue.links.map(({ text, url }) => html`<li><a href="${url}">${text}</a></li>`)}
          </ul>
          <ul>
            ${others.map(
              ({ code, name }) =>
                html`<li>
                  <a
                    href="${path}?language=${code}"
                    lang="${code}"
                    hreflang="${code}"
                    ${code === language.code && html`aria-current="true"`}
                    >${name}</a
                  >
                </li>`,
            )}
          </ul>
        </footer>
      </body>
    </html>`.text;
}

/** Shows a sentence that the visitor should read first. */
export function notice(text: Content, isGood = false): Html {
  return text === undefined || text === ""
    ? html``
    : html`<p class="notice${isGood && " good"}" role="${isGood ? "status" : "alert"}">${text}</p>`;
}

/** Writes a text of the venue. An empty line begins a paragraph. */
export const paragraphs = (text: string = ""): Html[] =>
  text
    .split(/\n[ \t]*\n/)
    .filter((paragraph) => paragraph.trim() !== "")
    .map((paragraph) => html`<p class="about">${paragraph.trim()}</p>`);

/** Returns black or white, whichever is easier to read on a colour: at least 4.5 : 1 for any. */
function textOn(colour: string): string {
  return contrastOf(colour, "#000000") > contrastOf(colour, "#ffffff") ? "#000000" : "#ffffff";
}
