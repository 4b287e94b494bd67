import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Attachment } from "@lockstep/host/ports/mailer";
import type { Venue } from "../site/venue.ts";

export type EmailLine = readonly [text: string, amount: string];

/** One show of an email, with the guest's tickets for it. */
export interface EmailSection {
  readonly title: string;
  /** Time and hall. */
  readonly facts: readonly string[];
  readonly lines: readonly EmailLine[];
}

/** Content of an email, before it has the venue's look. */
export interface EmailContent {
  readonly title: string;
  readonly hello: string;
  readonly paragraphs: readonly string[];
  /** Caption of the QR code in the attachment with the content id `code`. */
  readonly codeCaption?: string | undefined;
  /** Such as `Order 1042`. */
  readonly reference?: string | undefined;
  readonly sections: readonly EmailSection[];
  readonly total?: EmailLine | undefined;
  readonly button?: { readonly text: string; readonly url: string } | undefined;
  /** Reason for which the guest gets the email. */
  readonly why: string;
}

/** The part of an email that depends on its reason. */
export interface Written extends Omit<EmailContent, "hello" | "why"> {
  readonly attachments?: readonly Attachment[];
}

/** Writes an email as text, for programs without HTML and for screen readers. */
export function emailText(content: EmailContent, venue: Venue): string {
  const { hello, paragraphs, reference, sections, total, button, why } = content;
  const link = button === undefined ? [] : [`${button.text}: ${button.url}`];
  const parts = [
    hello,
    ...paragraphs,
    reference,
    ...sections.map(({ title, facts, lines }) =>
      [title, ...facts, ...lines.map((line) => line.join(": "))].join("\n"),
    ),
    total?.join(": "),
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
  { title, hello, paragraphs, codeCaption, reference, sections, total, button, why }: EmailContent,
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
          role="main"
          style="max-width:560px;margin:0 auto;background:#ffffff;border-top:6px solid ${venue.colour};padding:24px;font-size:16px;line-height:1.5"
        >
          <p style="margin:0 0 24px;font-weight:bold">
            ${hasLogo && html`<img src="cid:logo" alt="" height="40" style="vertical-align:middle;margin-right:12px" />`}${venue.name}
          </p>
          <h1 style="font-size:22px;line-height:1.3;margin:0 0 16px">${title}</h1>
          <p>${hello}</p>
          ${paragraphs.map((text) => html`<p style="white-space:pre-line">${text}</p>`)}
          ${codeCaption !== undefined && html`<p><img src="cid:code" alt="" width="180" height="180" /><br />${codeCaption}</p>`}
          ${reference !== undefined && html`<h2 style="font-size:18px;margin:28px 0 0">${reference}</h2>`}
          ${sections.map(
            (section) =>
              html`<div style="border-left:4px solid ${venue.colour};padding-left:12px;margin:16px 0">
                <p style="margin:0 0 6px">
                  <b>${section.title}</b>${section.facts.map((fact) => html`<br />${fact}`)}
                </p>
                ${section.lines.length > 0 && table(section.lines, "color:#444444;font-size:15px")}
              </div>`,
          )}
          ${total !== undefined && table([total], "border-top:1px solid #dddddd;font-weight:bold")}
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

function table(lines: readonly EmailLine[], style: string): Html {
  return html`<table role="presentation" width="100%" cellpadding="0" cellspacing="0" style="${style}">
    ${lines.map(
      ([text, amount]) =>
        html`<tr>
          <td style="padding:4px 0">${text}</td>
          <td align="right" valign="top" style="padding:4px 0 4px 12px;white-space:nowrap">${amount}</td>
        </tr>`,
    )}
  </table>`;
}
