import { type Html, html } from "@lockstep/host/features/pages/html";
import { SKIP_REASONS } from "@lockstep/host/features/bank/bank-entry";
import type { TablePreview } from "@lockstep/host/features/bank/column-mapping";
import type { StatementReport } from "@lockstep/host/features/bank/statement-report";
import { exact, exactText } from "@lockstep/host/features/bank/balances";
import type { MatchedTransfer, TransferResult } from "../../payments/bank/match-transfers.ts";
import { staffTable } from "../staff-table.ts";
import { mappingFields, mappingText } from "./mapping-form.ts";
import { assignButton, BANK_PATH } from "./transfer-pages.ts";

const RESULTS: Readonly<Record<TransferResult, string>> = {
  paid: "paid",
  known: "already booked",
  recorded: "already recorded by hand",
  late: "seats no longer available: a refund is due",
  noReference: "no reference",
  severalReferences: "several references, and not their sum",
  unknownInvoice: "no such invoice",
  wrongAmount: "different amount",
  wrongCurrency: "different currency",
  paidBefore: "the invoice is already paid",
  cancelled: "the invoice was cancelled",
};

const UNSTORED =
  "skipped: the amount is in none of the venue's currencies. For CSV, enter the account currency";
const OPEN_ROWS_MAX = 20;
/** Enter in a field presses the first button of its form, which must not book. */
const DEFAULT_BUTTON = html`<button name="step" value="preview" hidden></button>`;

/** Shows how a statement was read and what booking it would do. @param packed the file, for the next step */
export function previewPage(
  statement: StatementReport,
  transfers: readonly MatchedTransfer[],
  packed: string,
): Html {
  const { table, problem, formats } = statement;
  const newCount = transfers.filter(
    ({ result, status, transferId }) =>
      result !== "known" && status !== "skipped" && transferId === undefined,
  ).length;
  if (problem !== undefined && table === undefined) return html`<p role="alert">${problem}</p>`;
  return html`${problem === undefined ? html`<p role="status">Read as ${formats.join(" and ")}. Nothing is booked yet.</p>` : html`<p role="alert">${problem}</p>`}
    <form method="post" action="${BANK_PATH}" enctype="multipart/form-data">
      <input type="hidden" name="statement" value="${packed}" />
      ${table !== undefined && DEFAULT_BUTTON}
      ${
        problem === undefined &&
        html`${totals(statement, transfers)}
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
    </form>`;
}

/** Shows what a statement has booked. */
export function bookedPage(statement: StatementReport, transfers: readonly MatchedTransfer[]): Html {
  return html`<section>
      <h2>Incoming transfers</h2>
      ${transferTable(transfers, RESULTS)}
    </section>
    ${totals(statement, transfers)}`;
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
    ({ bookedOn, payer, amount, decimal, currency = "", text, purpose, result, status, transferId }) => [
      bookedOn,
      payer,
      `${decimal === undefined ? amount : exactText(exact(decimal))} ${currency}`,
      purpose || text,
      transferId === undefined
        ? status === "skipped"
          ? UNSTORED
          : `${status === "known" && result !== "known" && result !== "recorded" ? "already waiting: " : ""}${results[result]}`
        : html`<div class="beside">${results[result]} ${assignButton(transferId)}</div>`,
    ],
  );
  return staffTable("Incoming transfers", ["Date", "Payer", "Amount", "Purpose", "Result"], rows);
}

/** Accounts for every row of the upload. */
function totals({ totals: all, skipped }: StatementReport, transfers: readonly MatchedTransfer[]): Html {
  const countOf = (wanted: MatchedTransfer["status"]): number =>
    transfers.filter(({ status }) => status === wanted).length;
  const skippedCount = all.reduce((sum, { count }) => sum + count, 0) - transfers.length;
  const rows = all.map(({ kind, count, sums }) => [
    kind === "incoming" ? "Money in" : SKIP_REASONS[kind],
    count,
    sums.join(", "),
  ]);
  const listed = skipped.map(({ place, text, reason }) => [place, text, SKIP_REASONS[reason]]);
  return html`<section>
    <h2>Totals</h2>
    <p>
      Booked on invoices: ${countOf("booked")}. Waiting for a clerk: ${countOf("waiting")}. Already known:
      ${countOf("known")}. Skipped: ${skippedCount + countOf("skipped")}.
    </p>
    ${staffTable("Totals", ["Entries", "Count", "Sum"], rows)}
    ${
      skippedCount > 0 &&
      html`<details ${skippedCount <= OPEN_ROWS_MAX && "open"}>
        <summary>Skipped rows${listed.length < skippedCount && ", the first of each reason"}</summary>
        ${staffTable("Skipped rows", ["Place", "Row", "Reason"], listed)}
      </details>`
    }
  </section>`;
}
