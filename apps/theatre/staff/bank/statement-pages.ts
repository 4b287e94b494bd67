import { type Html, html } from "@lockstep/host/features/pages/html";
import { SKIP_REASONS } from "@lockstep/host/features/bank/bank-entry";
import type { TablePreview } from "@lockstep/host/features/bank/column-mapping";
import { exact, exactText } from "@lockstep/host/features/bank/balances";
import type { BookedStatement } from "../../payments/bank/statement-upload.ts";
import type { MatchedTransfer, TransferResult } from "../../payments/bank/transfer-results.ts";
import { staffTable } from "../staff-table.ts";
import { mappingFields, mappingText } from "./mapping-form.ts";
import { assignButton, BANK_PATH } from "./transfer-pages.ts";

const RESULTS: Readonly<Record<TransferResult, string>> = {
  paid: "paid",
  known: "already booked",
  recorded: "already recorded by hand; any excess that was typed stays under Differences",
  late: "seats no longer available: a refund is due",
  refund: "pays a refund",
  returned: "a refund has come back, and is owed again",
  recalled: "the bank has taken a payment back",
  possibleDuplicate: "possible duplicate",
  collective: "a sum without its transfers: upload the bank's camt.054 file",
  unexpected: "matches no refund or payment",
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
export function previewPage(statement: BookedStatement, packed: string): Html {
  const { table, problem, formats, counts, transfers, otherAccount } = statement;
  const newCount =
    (counts.booked ?? 0) +
    (counts.waiting ?? 0) +
    transfers.filter(({ result }) => result === "recorded").length;
  if (problem !== undefined && table === undefined) return html`<p role="alert">${problem}</p>`;
  return html`${problem === undefined ? html`<p role="status">Read as ${formats.join(" and ")}. Nothing is booked yet.</p>` : html`<p role="alert">${problem}</p>`}
    ${otherAccount !== undefined && html`<p role="alert">This statement is of ${otherAccount}, which is not the account in your settings. Its entries would show as a difference.</p>`}
    <form method="post" action="${BANK_PATH}" enctype="multipart/form-data">
      <input type="hidden" name="statement" value="${packed}" />
      ${table !== undefined && DEFAULT_BUTTON}
      ${
        problem === undefined &&
        html`${totals(statement)}
          <section>
            ${entryTables(statement, true)}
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
export function bookedPage(statement: BookedStatement): Html {
  return html`<p role="status">The statement is booked. <a href="${BANK_PATH}">See the differences</a></p>
    <section>${entryTables(statement, false)}</section>
    ${totals(statement)}`;
}

function entryTables({ transfers, others = [] }: BookedStatement, isPreview: boolean): Html {
  return html`${transferTable("Incoming transfers", transfers, isPreview)}
  ${others.length > 0 && transferTable("Money out, returns and sums", others, isPreview)}`;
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

function transferTable(title: string, transfers: readonly MatchedTransfer[], isPreview: boolean): Html {
  const rows = transfers.map((transfer) => {
    const {
      bookedOn,
      payer,
      amount,
      decimal,
      isCredit = false,
      currency = "",
      text,
      purpose,
      transferId,
    } = transfer;
    return [
      bookedOn,
      payer,
      `${decimal === undefined ? amount : exactText(exact(decimal, !isCredit))} ${currency}`,
      purpose || text,
      transferId === undefined || isPreview
        ? resultText(transfer, isPreview)
        : html`<div class="beside">${RESULTS[transfer.result]} ${assignButton(transferId)}</div>`,
    ];
  });
  return html`<h2>${title}</h2>
    ${staffTable(title, ["Date", "Name", "Amount", "Purpose", "Result"], rows)}`;
}

function resultText({ result, status }: MatchedTransfer, isPreview: boolean): string {
  if (status === "skipped") return UNSTORED;
  if (result === "paid" && isPreview) return "matches its invoice";
  const wasWaiting = status === "known" && result !== "known" && result !== "recorded";
  return `${wasWaiting ? "already waiting: " : ""}${RESULTS[result]}`;
}

/** Accounts for every row of the upload. */
function totals({ totals: all, skipped: unpaying, counts, others }: BookedStatement): Html {
  const countOf = (status: MatchedTransfer["status"]): number => counts[status] ?? 0;
  const skipped = unpaying.filter(
    ({ reason }) => others === undefined || (reason !== "outgoing" && reason !== "collective"),
  );
  const skippedCount =
    all.reduce((sum, { count }) => sum + count, 0) -
    Object.values(counts).reduce((sum, count) => sum + count, 0);
  const rows = all.map(({ kind, count, sums }) => [
    kind === "incoming" ? "Money in" : SKIP_REASONS[kind],
    count,
    sums.join(", "),
  ]);
  const listed = skipped.map(({ place, text, reason }) => [place, text, SKIP_REASONS[reason]]);
  return html`<section>
    <h2>Totals</h2>
    <p>
      Matched: ${countOf("booked")}. Waiting for a clerk: ${countOf("waiting")}. Already known:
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
