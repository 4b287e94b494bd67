import type { FastifyReply } from "fastify";
import { sendPage } from "@lockstep/host/features/pages/staff-pages";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { accounts, ticketing } from "../../client/index.ts";
import { dueOn } from "../../payments/bank/open-transfers.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { confirmed, NO_DEFAULT_BUTTON } from "../../site/confirmation.ts";
import { moneyText } from "../money-text.ts";
import { decimal } from "../month-file.ts";
import { staffTable } from "../staff-table.ts";

export const BANK_PATH = "/staff/money/bank";

export type Transfer = ticketing.TransferList["transfers"][number];
type Invoice = ticketing.InvoiceList["invoices"][number];

export interface BankFacts {
  readonly assets: accounts.AssetList["assets"];
  readonly invoices: readonly Invoice[];
  readonly reservations?: ticketing.InvoiceList["reservations"];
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

export const sendBankPage = (reply: FastifyReply, body: Content): FastifyReply =>
  sendPage(
    reply,
    "Bank",
    html`<nav><a href="/staff/money">Accounting</a> <a href="${BANK_PATH}">Bank</a></nav>
      ${body}`,
  );

export const dismissalForm = (transferId: string, amount: string): Html =>
  html`<form method="post" action="${BANK_PATH}/${transferId}/dismissal">
    ${confirmed("Paid back, or not for tickets", `Take ${amount} off the list, and book it on no order?`, html`<button>Dismiss</button>`)}
  </form>`;

/** Lists the unpaid invoices for a transfer, the likeliest first. @param named invoices whose references it has */
export function invoiceSection(facts: BankFacts, transfer: Transfer, named: readonly Invoice[]): Html {
  const { assetId } = transfer;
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
  return html`${named.map((invoice) => overpaymentForm(facts, transfer, invoice))}
    <section>
      <h2>Unpaid invoices</h2>
      ${staffTable("Unpaid invoices", ["Invoice", "Recipient", "Reference", "Total", "Due", "Action"], rows, "No unpaid invoices in this currency.")}
    </section>`;
}

/** Offers to book all of a transfer on an invoice that needs less, or nothing. */
function overpaymentForm(facts: BankFacts, transfer: Transfer, invoice: Invoice): Content {
  const { transferId, assetId, openAmount } = transfer;
  const { paymentId, invoiceNumber, dueAmount = Infinity } = invoice;
  if (invoice.assetId !== assetId || openAmount <= dueAmount) return false;
  const part = facts.list.parts.find(
    (each) => each.transferId === transferId && each.paymentId === paymentId,
  );
  const label = `Book on invoice ${invoiceNumber} of ${invoice.recipient.split("\n", 1)[0]}, and owe ${moneyText(facts.assets, assetId, openAmount - dueAmount)} back`;
  return fixedForm(facts, transfer, {
    paymentId,
    amount: openAmount + (part?.amount ?? 0),
    as: "overpayment",
    label,
  });
}

export function fixedForm(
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
    ${NO_DEFAULT_BUTTON}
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
function likeness(facts: BankFacts, transfer: Transfer, invoice: Invoice): number {
  const { purpose, openAmount } = transfer;
  const isNamed = purpose.replaceAll(" ", "").includes(referenceOf(invoice.paymentId).replaceAll(" ", ""));
  const shared = sharedWordCount(transfer, `${invoice.recipient.split("\n", 1)[0]} ${invoice.invoiceNumber}`);
  return (isNamed ? 100 : 0) + (dueOf(facts, invoice) === openAmount ? 2 : 0) + shared;
}

export function sharedWordCount({ payer, purpose }: Transfer, name: string): number {
  const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}{4,}|\d+/gu) ?? [];
  const words = new Set(wordsIn(`${payer} ${purpose}`));
  return wordsIn(name).filter((word) => words.has(word)).length;
}

const dueOf = ({ list }: BankFacts, invoice: Invoice): number => dueOn(invoice, list);

export const decimalsOf = ({ assets }: Pick<BankFacts, "assets">, assetId: number): number =>
  assets.find((asset) => asset.assetId === assetId)?.decimals ?? 0;
