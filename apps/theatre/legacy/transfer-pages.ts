// The bank pages until version 6 of the ticket office is active.
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import {
  assignButton,
  type BankFacts,
  dismissalForm,
  fixedForm,
  type Transfer,
} from "../staff/bank/transfer-pages.ts";
import { moneyText } from "../staff/money-text.ts";
import { staffTable } from "../staff/staff-table.ts";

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

/** @param invoices the forms that pay invoices with the transfer */
export function transferPage(facts: BankFacts, transfer: Transfer, invoices: Html): Html {
  const { transferId, bookedOn, payer, purpose, assetId, amount, openAmount } = transfer;
  const open = moneyText(facts.assets, assetId, openAmount);
  return html`<section>
      <h2>${moneyText(facts.assets, assetId, amount)} from ${payer || "an unnamed payer"}</h2>
      <p>${bookedOn}: ${purpose}</p>
      <p><b>${open}</b> is unassigned.</p>
    </section>
    ${invoices} ${recordedSection(facts, transfer)} ${openAmount > 0 && dismissalForm(transferId, open)}`;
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
