import { renderSVG } from "uqr";
import { Html, html } from "@lockstep/host/features/pages/html";

export interface BillRow {
  readonly text: string;
  readonly amount: string;
  readonly isTotal?: boolean;
}

/** An invoice, credit note or receipt as text, from which its page and its PDF are made. */
export interface Bill {
  readonly language: string;
  readonly title: string;
  /** Paragraphs above the table. */
  readonly head: readonly string[];
  readonly columns: BillRow;
  readonly rows: readonly BillRow[];
  readonly foot: readonly string[];
  /** QR code for a banking app, and its caption. */
  readonly payment?: { readonly code: string; readonly caption: string } | undefined;
}

export function billPage({ language, title, head, columns, rows, foot, payment }: Bill): Html {
  const paragraphs = (texts: readonly string[]): Html[] =>
    texts.map((text) => html`<p class="lines">${text}</p>`);
  const rowOf = ({ text, amount, isTotal = false }: BillRow): Html =>
    isTotal
      ? html`<tr>
          <th scope="row">${text}</th>
          <td><b>${amount}</b></td>
        </tr>`
      : html`<tr>
          <td>${text}</td>
          <td>${amount}</td>
        </tr>`;
  return html`<article class="bill" lang="${language}">
    <h2>${title}</h2>
    ${paragraphs(head)}
    <table>
      <tr>
        <th>${columns.text}</th>
        <th>${columns.amount}</th>
      </tr>
      ${rows.map(rowOf)}
    </table>
    ${paragraphs(foot)} ${payment && paymentCode(payment.code, payment.caption)}
  </article>`;
}

export function paymentCode(code: string, caption: string): Html {
  const picture = renderSVG(code, { ecc: "M", border: 4 }).replace(
    "<svg",
    '<svg width="180" height="180" aria-hidden="true"',
  );
  return html`<p>${new Html(picture)}<br />${caption}</p>`;
}
