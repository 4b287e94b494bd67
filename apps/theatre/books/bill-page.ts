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
  /** True for the present state of an invoice, which is no part of the document. */
  readonly isNotice?: boolean;
  /** Paragraphs above the table. */
  readonly head: readonly string[];
  readonly columns: BillRow;
  readonly rows: readonly BillRow[];
  readonly foot: readonly string[];
  /** QR code for a banking app, and its caption. */
  readonly payment?: { readonly code: string; readonly caption: string } | undefined;
}

export function billPage({
  language,
  title,
  isNotice = false,
  head,
  columns,
  rows,
  foot,
  payment,
}: Bill): Html {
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
  if (isNotice) {
    const lines = [...rows.map(({ text, amount }) => `${text} ${amount}`), ...foot];
    return html`<section role="status" lang="${language}">
      ${lines.map((text) => html`<p class="lines"><b>${text}</b></p>`)}
      ${payment && paymentCode(payment.code, payment.caption)}
    </section>`;
  }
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
