import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { accounts, ticketing } from "../../client/index.ts";
import { confirmed } from "../../site/confirmation.ts";
import { moneyText } from "../money-text.ts";
import { staffTable } from "../staff-table.ts";
import type { VenueClock } from "../venue-clock.ts";
import { assignButton, BANK_PATH } from "./transfer-pages.ts";

type Assets = accounts.AssetList["assets"];
type Difference = ticketing.BankComparison["differences"][number];

export const orderLink = (orderId: string): Html =>
  html`<a href="/staff/#orders/${orderId}">Order ${orderId}</a>`;

/** Shows the books against the bank, and a page of the differences. */
export function reconciliationSections(
  assets: Assets,
  clock: VenueClock,
  report: ticketing.BankComparison,
  offset: number,
): Html {
  const { currencies, differences, differenceCount } = report;
  const next = offset + differences.length;
  const rows = differences.map((each) => [
    each.recordedAtUs === undefined ? each.day : clock.dayOf(each.recordedAtUs),
    titleOf(each),
    [each.name, each.purpose].filter(Boolean).join(": "),
    each.cause === "possibleDuplicate"
      ? html`<span class="dim">${moneyText(assets, each.assetId, each.heldAmount)}</span>`
      : moneyText(assets, each.assetId, each.bankAmount - each.ledgerAmount),
    actionFor(assets, each),
  ]);
  return html`<section>
      <h2>Books and bank</h2>
      <p class="dim">The books count transfers for tickets, less refunds by transfer.</p>
      ${currencies.length === 0 && html`<p class="dim">No transfers yet.</p>`}
      ${currencies.map((each) => comparison(assets, each))}
    </section>
    <section>
      <h2>Differences</h2>
      ${staffTable("Differences", ["Date", "Difference", "Details", "Amount", "Action"], rows, "The books match the bank.")}
      ${next < differenceCount && html`<p>These are ${offset + 1} to ${next} of ${differenceCount}. <a href="${BANK_PATH}?offset=${next}">Next</a></p>`}
      ${bulkDismissal(assets, differences)}
      <p><a href="${BANK_PATH}/entries">All entries</a>: see or undo what was booked.</p>
    </section>`;
}

function comparison(assets: Assets, currency: ticketing.BankComparison["currencies"][number]): Html {
  const { assetId, ledgerAmount, acceptedAmount, differenceAmount, bankAmount, balanceDay } = currency;
  const money = (amount: number): string => moneyText(assets, assetId, amount);
  const head = ["In the books", "Not for tickets", "Differences", "At the bank"];
  const row = [
    ...[ledgerAmount, acceptedAmount, differenceAmount].map(money),
    html`<b>${money(bankAmount)}</b>`,
  ];
  return html`${staffTable("Books and bank", head, [row])}
    <details>
      <summary>
        ${balanceDay === "" ? "No statement has given a balance, so a missing one would not show." : `The last balance is from ${balanceDay}.`}
        Enter a balance
      </summary>
      <form method="post" action="${BANK_PATH}/balances">
        <input type="hidden" name="asset" value="${assetId}" />
        <label>End of day <input type="date" name="day" required /></label>
        <label>Closing balance <input name="amount" size="12" required /></label>
        <button>Record balance</button>
      </form>
    </details>`;
}

function titleOf({ cause, bankAmount, ledgerAmount }: Difference): string {
  const titles: Readonly<Record<Difference["cause"], string>> = {
    unassigned: bankAmount > 0 ? "Unmatched money in" : "Unmatched money out",
    possibleDuplicate: "Possible duplicate, not counted",
    unconfirmedPayment: "Payment recorded by hand, in no statement",
    unconfirmedRefund:
      ledgerAmount < 0
        ? "Refund recorded as paid, in no statement"
        : "Refund reopened, but its return is in no statement",
    bankGap: "Balance without entries: the opening balance, or a missing statement",
    ledgerGap: "Old payments that no statement has shown",
  };
  return titles[cause];
}

function actionFor(assets: Assets, difference: Difference): Content {
  const { cause, entryId, orderId, assetId, bankAmount, ledgerAmount } = difference;
  if (entryId !== "0") return assignButton(entryId, cause === "unassigned" ? "Assign" : "Review");
  if (orderId !== "0") return orderLink(orderId);
  const amount = bankAmount - ledgerAmount;
  const question = `Book ${moneyText(assets, assetId, amount)} as not for tickets? Do so only for the opening balance. Otherwise upload the missing statement, or undo the entry that counts twice.`;
  return html`<form method="post" action="${BANK_PATH}/gaps">
    <input type="hidden" name="asset" value="${assetId}" />
    <input type="hidden" name="amount" value="${amount}" />
    ${confirmed("Accept", question, html`<button name="cause" value="${cause}">Accept the balance</button>`)}
  </form>`;
}

/** Most money out is the venue's other business, such as rent. */
function bulkDismissal(assets: Assets, differences: readonly Difference[]): Content {
  const boxes = differences
    .filter(({ cause, bankAmount }) => cause === "unassigned" && bankAmount < 0)
    .map(
      ({ entryId, assetId, bankAmount, name, purpose }) =>
        html`<p>
          <label
            ><input type="checkbox" name="entry" value="${entryId}" checked />
            ${moneyText(assets, assetId, bankAmount)} ${name} ${purpose}</label
          >
        </p>`,
    );
  if (boxes.length < 2) return false;
  return html`<form method="post" action="${BANK_PATH}/dismissals">
    ${confirmed("Dismiss money out that is not for tickets", "Untick refunds and recalled payments.", [...boxes, html`<button>Dismiss the ticked entries</button>`])}
  </form>`;
}
