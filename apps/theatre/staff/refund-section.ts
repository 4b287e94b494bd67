import { printedIban } from "@lockstep/domain/contract/values/iban";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { accounts, ticketing } from "../client/index.ts";
import { confirmed } from "../site/confirmation.ts";
import { moneyText } from "./money-text.ts";
import { METHOD_LABELS } from "./month-file.ts";
import { staffTable } from "./staff-table.ts";
import type { Party } from "@lockstep/host/features/bank/payee";
import { checkRefundAccount, payeeOf, type Refund, transferable } from "./refund-payees.ts";

export interface RefundFacts {
  readonly owed: ticketing.OwedMoneyList;
  readonly assets: readonly accounts.AssetList["assets"][number][];
  readonly bankAccount?: Party | undefined;
  /** True since version 6. */
  readonly hasFixedFiles?: boolean;
}

/** Lists all money that guests are owed, with the forms that pay it. */
export function refundSection(facts: RefundFacts, titleOf: (showId: number) => string): Html {
  const { owed, assets } = facts;
  const money = (assetId: number, amount: number): string => moneyText(assets, assetId, amount);
  const rows = [
    ...owed.refunds.map((refund) => [
      refund.name ||
        (refund.orderId === undefined ? `account ${refund.accountId}` : `Order ${refund.orderId}`),
      titleOf(refund.showId),
      money(refund.assetId, refund.amount),
      [methodOf(refund), accountOf(refund, facts), warningOf(refund, facts)],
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
      "at the box office: refund the tickets on the Box office screen, which says how to pay",
      "",
    ]),
  ];
  const unlistedCount = owed.totals.reduce((sum, { refundCount }) => sum + refundCount, -owed.refunds.length);
  return html`<section>
    <h2>Refunds to pay</h2>
    ${staffTable("Refunds to pay", ["Guest", "Show", "Amount", "Payment method", "Action"], rows, "No refunds are due.")}
    ${unlistedCount > 0 && html`<p class="dim">Further card refunds, which the payment service pays: ${unlistedCount}</p>`}
    ${fileForms(facts)}
  </section>`;
}

function methodOf({ way, isRefused, isUnknown, isDisputed, fileId }: Refund): string {
  if (fileId !== undefined) return `in SEPA file ${fileId}`;
  if (isDisputed) return "disputed: do not pay, the bank decides";
  if (isUnknown) return "card refund may have been paid: do not pay, ask an operator";
  return isRefused ? "card refund failed" : METHOD_LABELS[way];
}

/** Says why a refund by transfer is in no SEPA file. */
function warningOf(refund: Refund, { assets, bankAccount }: RefundFacts): Content {
  const { way, isRefused, isUnconfirmed, isAccountRefused, orderId, assetId, iban, fileId } = refund;
  if (isUnconfirmed === true) {
    return html`<p>
      <b>Do not pay yet:</b> no statement has shown the transfer that was recorded for
      <a href="/staff/#orders/${orderId}">order ${orderId}</a>. Upload the statement, or reverse that payment.
    </p>`;
  }
  if ((way !== "transfer" && !isRefused) || iban === "" || fileId !== undefined) return false;
  if (isAccountRefused === true) {
    return html`<p><b>The bank returned a refund to this account.</b> Ask the payer for another one.</p>`;
  }
  const payee = checkRefundAccount(
    payeeOf(refund),
    bankAccount,
    assets.find((each) => each.assetId === assetId)?.code,
  );
  return "problem" in payee && html`<p><b>${payee.problem}</b></p>`;
}

function accountOf(
  { refundId, way, isRefused, orderId, name, iban, holder, fileId }: Refund,
  { hasFixedFiles = false }: RefundFacts,
): Content {
  if ((way !== "transfer" && !isRefused) || orderId === undefined) return false;
  const payee = iban !== "" && ` to ${printedIban(iban)} (${holder || name})`;
  if (fileId !== undefined && hasFixedFiles) return payee;
  return html`${payee}
    <details>
      <summary>${iban === "" ? "Enter the account" : "Change the account"}</summary>
      ${fileId !== undefined && html`<p>If your bank already has the file, it pays the account in it. Do not upload the file again.</p>`}
      <form method="post" action="/staff/money/refund-accounts/${orderId}">
        <input type="hidden" name="refund" value="${refundId}" />
        <label>IBAN <input name="iban" required autocomplete="off" /></label>
        <label
          >Account holder <input name="holder" value="${holder || name}" maxlength="70" required
        /></label>
        <button>Save the account</button>
      </form>
    </details>`;
}

function recordForm(
  { refundId, amount, way, isRefused, isAccountRefused, fileId }: Refund,
  amountText: string,
): Content {
  if (way === "card" && !isRefused) return false;
  const buttons = [
    way === "transfer" &&
      isAccountRefused === true &&
      fileId === undefined &&
      html`<button name="way" value="cash-instead">Paid in cash</button> `,
    way !== "transfer" &&
      fileId === undefined &&
      html`<button>${way === "terminal" ? "Refunded at the terminal" : "Paid in cash"}</button> `,
    html`<button name="way" value="transfer">Transferred</button>`,
  ];
  return html`<form method="post" action="/staff/money/refunds/${refundId}">
    <input type="hidden" name="amount" value="${amount}" />
    ${confirmed("Record the refund", `Has the guest received ${amountText}?`, buttons)}
  </form>`;
}

/** Offers a file of the refunds that are in none, and lists the files that are not paid yet. */
function fileForms({ owed: { refunds }, assets, bankAccount, hasFixedFiles = false }: RefundFacts): Content {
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
      ${hasFixedFiles && confirmed("Discard the file", "Only if your bank has rejected the file, or never got it. Otherwise these guests are paid twice.", html`<button formaction="/staff/money/discarded-files/${fileId}">Discard</button>`)}
    </form>`;
  });
  const others = transferable(refunds, assets, bankAccount);
  return [
    files,
    others.length > 0 &&
      html`<form method="post" action="/staff/money/sepa-files">
        <button>Create SEPA file: ${describe(others)}</button>
      </form>`,
  ];
}
