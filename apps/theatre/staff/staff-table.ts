import { type Content, type Html, html } from "@lockstep/host/features/pages/html";

/** Columns with amounts, which are aligned right. */
const AMOUNTS = new Set([
  "Amount",
  "Tickets not refunded",
  "Cash",
  "Paid out of accounts",
  "Card terminal",
  "Sum",
  "Total",
  "Due",
  "Unassigned",
]);

/**
 * Writes a table. On a phone, each row becomes a list of labelled values, so that its action is in sight.
 *
 * @param label names it for screen readers
 * @param empty sentence in place of a table without rows
 */
export function staffTable(
  label: string,
  head: readonly string[],
  rows: readonly (readonly Content[])[],
  empty: string = "None.",
): Html {
  if (rows.length === 0) return html`<p class="dim">${empty}</p>`;
  const looks = head.map((name) => AMOUNTS.has(name) && html` class="amount"`);
  return html`<div class="scroll" role="region" aria-label="${label}" tabindex="0">
    <table class="records">
      <tr>
        ${head.map((cell, at) => html`<th${looks[at]}>${cell}</th>`)}
      </tr>
      ${rows.map(
        (row) =>
          html`<tr>
            ${row.map((cell, at) => html`<td${looks[at]} data-label="${head[at]}">${cell}</td>`)}
          </tr>`,
      )}
    </table>
  </div>`;
}
