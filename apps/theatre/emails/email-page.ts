import { Html, html } from "@lockstep/host/pages/html";
import type { Venue } from "../site/venue.ts";

/** Content of an email, before it has the venue's look. */
export interface EmailContent {
  readonly title: string;
  readonly hello: string;
  readonly paragraphs: readonly string[];
  /** Lines about the show: its name, time and place. */
  readonly facts: readonly string[];
  readonly button?: { readonly text: string; readonly url: string } | undefined;
  /** Reason for which the guest gets the email. */
  readonly why: string;
}

/** Writes an email as text, for programs without HTML and for screen readers. */
export function emailText({ hello, paragraphs, facts, button, why }: EmailContent, venue: Venue): string {
  const link = button === undefined ? [] : [`${button.text}: ${button.url}`];
  const parts = [
    hello,
    ...paragraphs,
    facts.join("\n"),
    ...link,
    `${venue.name}\n${venue.address ?? ""}`.trim(),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n\n-- \n${why}\n`;
}

/**
 * Writes an email as HTML. Email clients know no style sheets and no scripts, so each element has its style.
 *
 * @param hasLogo true if the email has an attachment with the content id `logo`
 */
export function emailHtml(
  { title, hello, paragraphs, facts, button, why }: EmailContent,
  venue: Venue,
  language: string,
  hasLogo: boolean,
): string {
  const small = "color:#555555;font-size:13px;line-height:1.4";
  return html`<!doctype html>
    <html lang="${language}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title}</title>
      </head>
      <body style="margin:0;background:#f3f3f3;font-family:Helvetica,Arial,sans-serif;color:#1a1a1a">
        <div
          style="max-width:560px;margin:0 auto;background:#ffffff;border-top:6px solid ${venue.colour};padding:24px;font-size:16px;line-height:1.5"
        >
          <p style="margin:0 0 24px;font-weight:bold">
            ${hasLogo && html`<img src="cid:logo" alt="" height="40" style="vertical-align:middle;margin-right:12px" />`}${venue.name}
          </p>
          <h1 style="font-size:22px;line-height:1.3;margin:0 0 16px">${title}</h1>
          <p>${hello}</p>
          ${paragraphs.map((text) => html`<p style="white-space:pre-line">${text}</p>`)}
          ${
            facts.length > 0 &&
            html`<p style="border-left:4px solid ${venue.colour};padding-left:12px">
              ${facts.map((fact, at) => [at > 0 && new Html("<br />"), fact])}
            </p>`
          }
          ${
            button !== undefined &&
            html`<p style="margin:24px 0">
              <a
                href="${button.url}"
                style="display:inline-block;border:2px solid ${venue.colour};border-radius:6px;padding:10px 18px;color:#1a1a1a;font-weight:bold;text-decoration:none"
                >${button.text}</a
              >
            </p>`
          }
          <p style="${small};border-top:1px solid #dddddd;padding-top:12px;margin-top:32px">
            ${venue.name}${venue.address !== undefined && ` · ${venue.address}`}<br />${why}
          </p>
        </div>
      </body>
    </html>`.text;
}
