import { ibanIn, printedIban } from "@lockstep/domain/contract/values/iban";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import { isEuro } from "../books/transfer-details.ts";
import type { accounts, ticketing } from "../client/index.ts";
import { confirmed } from "../site/confirmation.ts";
import { moneyText } from "./money-text.ts";
import { METHOD_LABELS } from "./month-file.ts";
import { staffTable } from "./staff-table.ts";

export type Refund = ticketing.OwedMoneyList["refunds"][number];
type Assets = accounts.AssetList["assets"];

/** Lists the refunds that a new SEPA file can pay. */
export function transferable(refunds: readonly Refund[], assets: Assets): Refund[] {
  const euro = assets.find(isEuro);
  return refunds.filter(
    ({ way, isRefused, assetId, iban, fileId }) =>
      fileId === undefined &&
      (way === "transfer" || isRefused) &&
      assetId === euro?.assetId &&
      ibanIn(iban) === iban,
  );
}

/** Lists all money that guests are owed, with the forms that pay it. */
export function refundSection(
  owed: ticketing.OwedMoneyList,
  assets: Assets,
  titleOf: (showId: number) => string,
): Html {
  const money = (assetId: number, amount: number): string => moneyText(assets, assetId, amount);
  const rows = [
    ...owed.refunds.map((refund) => [
      refund.name ||
        (refund.orderId === undefined ? `account ${refund.accountId}` : `Order ${refund.orderId}`),
      titleOf(refund.showId),
      money(refund.assetId, refund.amount),
      [methodOf(refund), accountOf(refund)],
      recordForm(refund, money(refund.assetId, refund.amount)),
    ]),
    ...owed.accounts.map(({ accountId, name, assetId, amount }) => [
      name || `account ${accountId}`,
      "",
      money(assetId, amount),
      "cash, from the account",
      html`<form method="post" action="/staff/money/accounts/${accountId}">
        <input type="hidden" name="asset" value="${assetId}" />
        ${confirmed("Record the refund", `Has the guest received ${money(assetId, amount)}?`, html`<button name="amount" value="${amount}">Paid in cash</button>`)}
      </form>`,
    ]),
    ...owed.shows.map(({ showId, assetId, amount, ticketCount }) => [
      ticketCount === 1 ? "1 ticket" : `${ticketCount} tickets`,
      titleOf(showId),
      money(assetId, amount),
      "at the box office: refund the tickets on the Office screen, which says how to pay",
      "",
    ]),
  ];
  return html`<section>
    <h2>Refunds to pay</h2>
    ${staffTable("Refunds to pay", ["Guest", "Show", "Amount", "Payment method", "Action"], rows, "No refunds are due.")}
    ${fileForms(owed.refunds, assets)}
  </section>`;
}

function methodOf({ way, isRefused, isUnknown, isDisputed, fileId }: Refund): string {
  if (fileId !== undefined) return `in SEPA file ${fileId}`;
  if (isDisputed) return "disputed: do not pay, the bank decides";
  if (isUnknown) return "card refund may have been paid: do not pay, ask an operator";
  return isRefused ? "card refund failed" : METHOD_LABELS[way];
}

function accountOf({ way, isRefused, orderId, name, iban, holder, fileId }: Refund): Content {
  if ((way !== "transfer" && !isRefused) || orderId === undefined) return false;
  return html` ${iban !== "" && `to ${printedIban(iban)}`}
    <details>
      <summary>${iban === "" ? "Enter the account" : "Change the account"}</summary>
      ${fileId !== undefined && html`<p>If your bank already has the file, it pays the account in it. Do not upload the file again.</p>`}
      <form method="post" action="/staff/money/refund-accounts/${orderId}">
        <label>IBAN <input name="iban" required autocomplete="off" /></label>
        <label
          >Account holder <input name="holder" value="${holder || name}" maxlength="70" required
        /></label>
        <button>Save the account</button>
      </form>
    </details>`;
}

function recordForm({ refundId, amount, way, isRefused }: Refund, amountText: string): Content {
  if (way === "card" && !isRefused) return false;
  const buttons = [
    way !== "transfer" &&
      html`<button>${way === "terminal" ? "Refunded at the terminal" : "Paid in cash"}</button> `,
    html`<button name="way" value="transfer">Transferred</button>`,
  ];
  return html`<form method="post" action="/staff/money/refunds/${refundId}">
    <input type="hidden" name="amount" value="${amount}" />
    ${confirmed("Record the refund", `Has the guest received ${amountText}?`, buttons)}
  </form>`;
}

/** Offers a file of the refunds that are in none, and lists the files that are not paid yet. */
function fileForms(refunds: readonly Refund[], assets: Assets): Content {
  const describe = (some: readonly Refund[]): string => {
    const total = moneyText(
      assets,
      some[0]!.assetId,
      some.reduce((sum, { amount }) => sum + amount, 0),
    );
    return `${some.length} ${some.length === 1 ? "transfer" : "transfers"}, ${total}`;
  };
  const files = [...new Set(refunds.flatMap(({ fileId }) => fileId ?? []))].map((fileId) => {
    const batch = describe(refunds.filter((each) => each.fileId === fileId));
    return html`<form method="post" action="/staff/money/sepa-files/${fileId}">
      <a href="/staff/money/sepa-files/${fileId}">Download SEPA file ${fileId}: ${batch}</a>
      ${confirmed("Record the file as paid", `Has your bank accepted the file with ${batch}?`, html`<button>Record all</button>`)}
    </form>`;
  });
  const others = transferable(refunds, assets);
  return [
    files,
    others.length > 0 &&
      html`<form method="post" action="/staff/money/sepa-files">
        <button>Create SEPA file: ${describe(others)}</button>
      </form>`,
  ];
}
