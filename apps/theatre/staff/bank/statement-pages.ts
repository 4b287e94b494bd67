import { type Html, html } from "@lockstep/host/features/pages/html";
import type { EntryKind, StatementLine } from "../../payments/bank/bank-entry.ts";
import type { Statement } from "../../payments/bank/bank-file.ts";
import type { TablePreview } from "../../payments/bank/column-mapping.ts";
import type { MatchedTransfer, TransferResult } from "../../payments/bank/match-transfers.ts";
import { staffTable } from "../staff-table.ts";
import { mappingFields, mappingText } from "./mapping-form.ts";
import { assignButton, BANK_PATH } from "./transfer-pages.ts";

const RESULTS: Readonly<Record<TransferResult, string>> = {
  paid: "paid",
  known: "already booked",
  late: "seats no longer available: a refund is due",
  noReference: "no reference",
  severalReferences: "several references, and not their sum",
  unknownInvoice: "no such invoice",
  wrongAmount: "different amount",
  wrongCurrency: "different currency",
  paidBefore: "the invoice is already paid",
  cancelled: "the invoice was cancelled",
};

const KINDS: Readonly<Record<EntryKind, string>> = {
  incoming: "Money in",
  outgoing: "Money out, and returned payments (ignored)",
  pending: "Pending or failed (ignored until booked)",
  collective: "Collective credits without details (upload the bank's camt.054 file)",
};

/** Shows how a statement was read and what booking it would do. @param packed the file, for the next step */
export function previewPage(
  statement: Statement,
  transfers: readonly MatchedTransfer[],
  packed: string,
): Html {
  const { table, problem, formats } = statement;
  const newCount = transfers.filter(
    ({ result, transferId }) => result !== "known" && transferId === undefined,
  ).length;
  if (problem !== undefined && table === undefined) return html`<p role="alert">${problem}</p>`;
  return html`${problem === undefined ? html`<p role="status">Read as ${formats.join(" and ")}. Nothing is booked yet.</p>` : html`<p role="alert">${problem}</p>`}
    <form method="post" action="${BANK_PATH}" enctype="multipart/form-data">
      <input type="hidden" name="statement" value="${packed}" />
      ${
        table !== undefined &&
        html`<section>
          <h2>Columns</h2>
          ${firstRows(table)} ${mappingFields(table)}
          <input type="hidden" name="shown" value="${mappingText(table.corrections)}" />
          <p>Your corrections are remembered for files with these columns.</p>
          <button class="quiet" name="step" value="preview">Update preview</button>
        </section>`
      }
      ${
        problem === undefined &&
        html`${totals(statement)}
          <section>
            <h2>Incoming transfers</h2>
            ${transferTable(
              transfers.map(({ transferId: _transferId, ...each }) => each),
              { ...RESULTS, paid: "matches its invoice" },
            )}
            <button name="step" value="book">
              Book ${newCount} ${newCount === 1 ? "transfer" : "transfers"}
            </button>
          </section>`
      }
    </form>`;
}

/** Shows what a statement has booked. */
export function bookedPage(statement: Statement, transfers: readonly MatchedTransfer[]): Html {
  return html`<section>
      <h2>Incoming transfers</h2>
      ${transferTable(transfers, RESULTS)}
    </section>
    ${totals(statement)}`;
}

/** Shows the beginning of a CSV file as it is, also on a phone, where it scrolls sideways. */
function firstRows({ names, rows }: TablePreview): Html {
  return html`<div class="scroll" role="region" aria-label="First rows" tabindex="0">
    <table>
      <tr>
        ${names.map((name) => html`<th>${name}</th>`)}
      </tr>
      ${rows.map(
        (row) =>
          html`<tr>
            ${row.map((cell) => html`<td>${cell}</td>`)}
          </tr>`,
      )}
    </table>
  </div>`;
}

function transferTable(transfers: readonly MatchedTransfer[], results: typeof RESULTS): Html {
  const rows = transfers.map(
    ({ bookedOn, payer, amount, decimal, currency = "", text, purpose, result, transferId }) => [
      bookedOn,
      payer,
      `${decimal === undefined ? amount : sumOf([decimal])} ${currency}`,
      purpose || text,
      transferId === undefined
        ? results[result]
        : html`<div class="beside">${results[result]} ${assignButton(transferId)}</div>`,
    ],
  );
  return staffTable("Incoming transfers", ["Date", "Payer", "Amount", "Purpose", "Result"], rows);
}

function totals({ lines, skippedFiles }: Statement): Html {
  const rows = (Object.keys(KINDS) as EntryKind[]).flatMap((kind) => {
    const ofKind = lines.filter((line) => line.kind === kind);
    const isShown = ofKind.length > 0 || kind === "incoming";
    return isShown ? [[KINDS[kind], ofKind.length, sumsByCurrency(ofKind)]] : [];
  });
  return html`<section>
    <h2>Totals</h2>
    ${staffTable("Totals", ["Entries", "Count", "Sum"], rows)}
    ${skippedFiles.length > 0 && html`<p>PDF files in the archive were not read: ${skippedFiles.join(", ")}.</p>`}
  </section>`;
}

function sumsByCurrency(lines: readonly StatementLine[]): string {
  const currencies = [...new Set(lines.map(({ currency }) => currency))];
  const sumIn = (code?: string): string =>
    sumOf(lines.filter(({ currency }) => currency === code).map(({ decimal }) => decimal));
  return currencies.map((code) => `${sumIn(code)} ${code ?? ""}`).join(", ");
}

/** Adds decimals exactly. The sum has at least two decimals. */
function sumOf(decimals: readonly string[]): string {
  const parts = decimals.map((decimal) => decimal.split("."));
  const places = parts.reduce((most, [, fraction = ""]) => Math.max(most, fraction.length), 2);
  const sum = parts.reduce(
    (total, [whole, fraction = ""]) => total + BigInt(whole + fraction.padEnd(places, "0")),
    0n,
  );
  const digits = String(sum).padStart(places + 1, "0");
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}
