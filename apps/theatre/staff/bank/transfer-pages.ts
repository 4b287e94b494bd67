import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { accounts, ticketing } from "../../client/index.ts";
import { dueOn } from "../../payments/bank/match-transfers.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { confirmed } from "../../site/confirmation.ts";
import { moneyText } from "../money-text.ts";
import { decimal } from "../month-file.ts";
import { staffTable } from "../staff-table.ts";

export const BANK_PATH = "/staff/money/bank";

export type Transfer = ticketing.TransferList["transfers"][number];
type Invoice = ticketing.InvoiceList["invoices"][number];

export interface BankFacts {
  readonly assets: accounts.AssetList["assets"];
  readonly invoices: readonly Invoice[];
  readonly list: ticketing.TransferList;
}

export const STATEMENT_FORM: Html = html`<form
  method="post"
  action="${BANK_PATH}"
  enctype="multipart/form-data"
>
  <label>Bank statement (camt, MT940, CSV or ZIP) <input type="file" name="file" required /></label>
  <button name="step" value="preview">Preview</button>
</form>`;

export const assignButton = (transferId: string, label = "Assign"): Html =>
  html`<form action="${BANK_PATH}/${transferId}"><button>${label}</button></form>`;

/** Lists the transfers that wait for a clerk. */
export function openTransfersSection(facts: BankFacts | undefined): Html {
  if (facts === undefined) {
    return html`<p>To assign transfers by hand, activate version 4 of the ticket office.</p>`;
  }
  const { transfers, transferCount } = facts.list;
  const rows = transfers.map(({ transferId, bookedOn, payer, purpose, assetId, amount, openAmount }) => [
    bookedOn,
    payer,
    purpose,
    moneyText(facts.assets, assetId, amount),
    moneyText(facts.assets, assetId, openAmount),
    assignButton(transferId, openAmount > 0 ? "Assign" : "Review"),
  ]);
  return html`<section>
    <h2>Unmatched transfers and part payments</h2>
    ${staffTable("Unmatched transfers", ["Date", "Payer", "Purpose", "Amount", "Unassigned", "Action"], rows, "No transfers are waiting.")}
    ${transferCount > transfers.length && html`<p>These are the oldest ${transfers.length} of ${transferCount}.</p>`}
  </section>`;
}

/** Shows a transfer with the unpaid invoices, the likeliest first. @param named invoices whose references it has */
export function transferPage(facts: BankFacts, transfer: Transfer, named: readonly Invoice[]): Html {
  const { transferId, bookedOn, payer, purpose, assetId, amount, openAmount } = transfer;
  const invoices = facts.invoices
    .filter((invoice) => invoice.assetId === assetId)
    .toSorted((one, other) => likeness(facts, transfer, other) - likeness(facts, transfer, one));
  const rows = invoices.map((invoice) => [
    html`<a href="/staff/money/invoices/${invoice.paymentId}">${invoice.invoiceNumber}</a>`,
    invoice.recipient.split("\n", 1)[0],
    referenceOf(invoice.paymentId),
    moneyText(facts.assets, assetId, invoice.amount),
    moneyText(facts.assets, assetId, dueOf(facts, invoice)),
    assignmentForm(facts, transfer, invoice),
  ]);
  const question = `Take ${moneyText(facts.assets, assetId, openAmount)} off the list? It can then no longer pay an invoice.`;
  return html`<section>
      <h2>${moneyText(facts.assets, assetId, amount)} from ${payer || "an unnamed payer"}</h2>
      <p>${bookedOn}: ${purpose}</p>
      <p><b>${moneyText(facts.assets, assetId, openAmount)}</b> is unassigned.</p>
      ${named.map((invoice) => overpaymentForm(facts, transfer, invoice))}
    </section>

    <section>
      <h2>Unpaid invoices</h2>
      ${staffTable("Unpaid invoices", ["Invoice", "Recipient", "Reference", "Total", "Due", "Action"], rows, "No unpaid invoices in this currency.")}
    </section>
    ${recordedSection(facts, transfer)}
    ${
      openAmount > 0 &&
      html`<form method="post" action="${BANK_PATH}/${transferId}/dismissal">
        ${confirmed("Paid back, or not for tickets", question, html`<button>Dismiss</button>`)}
      </form>`
    }`;
}

/** Offers to book all of a transfer on an invoice that needs less, or nothing. */
function overpaymentForm(facts: BankFacts, transfer: Transfer, invoice: Invoice): Content {
  const { transferId, assetId, openAmount } = transfer;
  const { paymentId, invoiceNumber, dueAmount = Infinity } = invoice;
  if (invoice.assetId !== assetId || openAmount <= dueAmount) return false;
  const part = facts.list.parts.find(
    (each) => each.transferId === transferId && each.paymentId === paymentId,
  );
  const label = `Book on invoice ${invoiceNumber}, and owe ${moneyText(facts.assets, assetId, openAmount - dueAmount)} back`;
  return fixedForm(facts, transfer, {
    paymentId,
    amount: openAmount + (part?.amount ?? 0),
    as: "overpayment",
    label,
  });
}

/** Lists the transfers that clerks have recorded by hand, of which this may be one. */
function recordedSection(facts: BankFacts, transfer: Transfer): Content {
  const { assetId, openAmount } = transfer;
  const rows = (facts.list.expected ?? [])
    .filter((each) => each.assetId === assetId)
    .map(({ paymentId, invoiceNumber, recipient, amount }) => [
      invoiceNumber,
      recipient.split("\n", 1)[0],
      moneyText(facts.assets, assetId, amount),
      fixedForm(facts, transfer, {
        paymentId,
        amount: Math.min(amount, openAmount),
        as: "recorded",
        label: "This is the same transfer",
      }),
    ]);
  if (rows.length === 0 || openAmount === 0) return false;
  return html`<section>
    <h2>Recorded by hand, and not yet in a statement</h2>
    ${staffTable("Recorded transfers", ["Invoice", "Recipient", "Amount", "Action"], rows)}
  </section>`;
}

function fixedForm(
  facts: BankFacts,
  { transferId, assetId }: Transfer,
  form: {
    readonly paymentId: string;
    readonly amount: number;
    readonly as: ticketing.AssignedAs;
    readonly label: string;
  },
): Html {
  return html`<form method="post" action="${BANK_PATH}/${transferId}">
    <input type="hidden" name="payment" value="${form.paymentId}" />
    <input type="hidden" name="amount" value="${decimal(form.amount, decimalsOf(facts, assetId))}" />
    <button name="as" value="${form.as}">${form.label}</button>
  </form>`;
}

function assignmentForm(
  facts: BankFacts,
  { transferId, assetId, openAmount }: Transfer,
  invoice: Invoice,
): Html {
  const { paymentId, invoiceNumber } = invoice;
  const part = facts.list.parts.find(
    (each) => each.transferId === transferId && each.paymentId === paymentId,
  );
  const proposed = decimal(Math.min(openAmount, dueOf(facts, invoice)), decimalsOf(facts, assetId));
  return html`<form method="post" action="${BANK_PATH}/${transferId}">
    <input type="hidden" name="payment" value="${paymentId}" />
    ${
      part === undefined
        ? openAmount > 0 &&
          html`<input
              name="amount"
              value="${proposed}"
              inputmode="decimal"
              size="9"
              aria-label="Amount for invoice ${invoiceNumber}"
              required
            />
            <button>Assign</button>`
        : html`${moneyText(facts.assets, assetId, part.amount)} assigned
            <button name="amount" value="0">Undo</button>`
    }
  </form>`;
}

/** Orders invoices for the clerk's eye. It decides nothing. */
function likeness(facts: BankFacts, { payer, purpose, openAmount }: Transfer, invoice: Invoice): number {
  const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}{4,}|\d+/gu) ?? [];
  const words = new Set(wordsIn(`${payer} ${purpose}`));
  const isNamed = purpose.replaceAll(" ", "").includes(referenceOf(invoice.paymentId).replaceAll(" ", ""));
  const shared = wordsIn(`${invoice.recipient.split("\n", 1)[0]} ${invoice.invoiceNumber}`).filter((word) =>
    words.has(word),
  );
  return (isNamed ? 100 : 0) + (dueOf(facts, invoice) === openAmount ? 2 : 0) + shared.length;
}

const dueOf = ({ list }: BankFacts, invoice: Invoice): number => dueOn(invoice, list);

export const decimalsOf = ({ assets }: BankFacts, assetId: number): number =>
  assets.find((asset) => asset.assetId === assetId)!.decimals;
