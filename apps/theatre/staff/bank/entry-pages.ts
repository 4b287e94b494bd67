import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import type { accounts, ticketing } from "../../client/index.ts";
import { confirmed } from "../../site/confirmation.ts";
import { moneyText } from "../money-text.ts";
import { staffTable } from "../staff-table.ts";
import { orderLink } from "./reconciliation-page.ts";
import type { VenueClock } from "../venue-clock.ts";
import { assignButton, BANK_PATH, dismissalForm } from "./transfer-pages.ts";

type Assets = accounts.AssetList["assets"];
export type Entry = ticketing.BankEntryList["entries"][number];
type Posting = ticketing.BankEntryList["postings"][number];
type Candidate = ticketing.BankCandidateList["candidates"][number];

export interface EntryFacts {
  readonly assets: Assets;
  readonly clock: VenueClock;
  readonly entry: Entry;
  readonly postings: readonly Posting[];
  readonly candidates: readonly Candidate[];
  /** Names of staff by their principals. */
  readonly staff: ReadonlyMap<number, string>;
  /** The entry that it may repeat. */
  readonly originals: ticketing.BankEntryList | undefined;
}

/** Lists a page of the journal. */
export function entriesPage(assets: Assets, list: ticketing.BankEntryList): Html {
  return html`<section>
    <h2>All entries</h2>
    ${entryTable(assets, list)}
    ${list.nextNumber !== 0 && html`<p><a href="${BANK_PATH}/entries?day=${list.nextDay}&amp;before=${list.nextNumber}">Earlier entries</a></p>`}
  </section>`;
}

function entryTable(assets: Assets, { entries, postings }: ticketing.BankEntryList): Html {
  const rows = entries.map((entry) => [
    entry.day,
    detailsOf(entry),
    moneyText(assets, entry.assetId, entry.amount),
    bookedAs(entry, postings),
    assignButton(entry.entryId, "Open"),
  ]);
  return staffTable("Entries", ["Date", "Details", "Amount", "Booked as", "Action"], rows);
}

const detailsOf = ({ payer, purpose }: Entry): string => [payer, purpose].filter(Boolean).join(": ");

function bookedAs(entry: Entry, postings: readonly Posting[]): Html {
  const own = postings.filter((each) => each.entryId === entry.entryId && each.isInForce);
  return html`<div>
    ${own.map((each) => html`<div>${postingText(each, entry)}</div>`)}${stateText(entry)}
  </div>`;
}

/** Shows an entry, what it was booked as, and what it can be. @param invoices the forms that pay invoices with it */
export function entryPage(facts: EntryFacts, invoices: Content): Html {
  const { assets, entry } = facts;
  const { entryId, assetId, amount, openAmount, day, payer, purpose } = entry;
  const money = (value: number): string => moneyText(assets, assetId, Math.abs(value));
  const title = payer === "" ? (amount > 0 ? "in" : "out") : `${amount > 0 ? "from" : "to"} ${payer}`;
  return html`<section>
      <h2>${money(amount)} ${title}</h2>
      <p>${[day, purpose].filter(Boolean).join(": ")}</p>
      <p>${entry.state === "open" ? html`<b>${money(openAmount)}</b> is unassigned.` : stateText(entry)}</p>
      ${entry.state === "open" && payer + purpose === "" && html`<p class="dim">To see its name and purpose, upload its statement again.</p>`}
    </section>
    ${duplicateSection(facts)} ${postingSection(facts)}
    ${entry.state === "open" && [invoices, candidateSection(facts), dismissalForm(entryId, money(openAmount))]}
    ${
      entry.state === "open" &&
      openAmount === amount &&
      duplicateForm(
        entry,
        confirmed("Already booked from another file", "It then no longer counts.", duplicateButton(true)),
      )
    }`;
}

function stateText({ state, itemisedAmount, postingCount }: Entry): string {
  if (state === "open") return "Waits for a clerk";
  if (state === "held") return "Possible duplicate, not counted";
  if (state === "duplicate") return "Duplicate, not counted";
  if (itemisedAmount !== 0) return "Sum of transfers that are listed one by one";
  return postingCount === 0 ? "Booked before the upgrade" : "";
}

const duplicateButton = (isDuplicate: boolean): Html =>
  html`<button name="duplicate" value="${`${isDuplicate}`}">
    ${isDuplicate ? "It is a duplicate" : "It is another transfer"}
  </button>`;

const duplicateForm = ({ entryId }: Entry, buttons: Content): Html =>
  html`<form method="post" action="${BANK_PATH}/${entryId}/duplicate">${buttons}</form>`;

function duplicateSection({ assets, entry, originals }: EntryFacts): Content {
  if (entry.state === "duplicate") return duplicateForm(entry, duplicateButton(false));
  if (entry.state !== "held") return false;
  const [original] = originals?.entries ?? [];
  const details: [string, (each: Entry) => Content][] = [
    ["Date", ({ day }) => day],
    ["Amount", ({ assetId, amount }) => moneyText(assets, assetId, amount)],
    ["Details", (each) => detailsOf(each) || "Not kept after booking"],
    ["Booked as", (each) => bookedAs(each, originals!.postings)],
  ];
  return html`<section>
    <h2>Is it a duplicate?</h2>
    ${originals === undefined && html`<p>The bank's balance leaves no room for it, or it may be a part of an unassigned sum.</p>`}
    ${
      original !== undefined &&
      html`<table aria-label="Comparison">
        <tr>
          <td></td>
          <th>This row</th>
          <th>It may repeat</th>
        </tr>
        ${details.map(
          ([label, cellOf]) =>
            html`<tr>
              <th scope="row">${label}</th>
              <td>${cellOf(entry)}</td>
              <td>${cellOf(original)}</td>
            </tr>`,
        )}
      </table>`
    }
    <p>
      A file that lists both books it, and so do consecutive statements. Otherwise look it up in your online
      banking.
    </p>
    ${duplicateForm(entry, [duplicateButton(true), duplicateButton(false)])}
  </section>`;
}

function postingSection({ assets, entry, postings, staff, clock }: EntryFacts): Content {
  if (postings.length === 0) return false;
  const rows = postings.map((posting) => [
    clock.dayOf(posting.postedAtUs),
    html`<div>
      ${!posting.isInForce && posting.amount * entry.amount < 0 && "Undone: "}${postingText(posting, entry)}
    </div>`,
    moneyText(assets, entry.assetId, posting.amount),
    posting.principalId === 0 ? "Automatic match" : staff.get(posting.principalId),
  ]);
  const question =
    "Take this money out of the books? Tickets stay valid, and their order is due again. The entry then waits for you.";
  return html`<section>
    <h2>Booked as</h2>
    ${staffTable("Postings", ["Date", "Posting", "Amount", "By"], rows)}
    ${entry.postingCount > postings.length && html`<p>These are the last ${postings.length} of ${entry.postingCount}.</p>`}
    ${
      entry.openAmount + entry.itemisedAmount !== entry.amount &&
      html`<form method="post" action="${BANK_PATH}/${entry.entryId}/undo">
        ${confirmed("Undo", entry.amount > 0 ? question : "Reverse this booking? The entry then waits for you.", html`<button>Undo the booking</button>`)}
      </form>`
    }
  </section>`;
}

function postingText({ target, bookingId }: Posting, { amount }: Entry): Html {
  if (target === "own") return html`Not for tickets`;
  const [ofCredit, ofDebit] =
    target === "payout" ? ["Returned refund", "Refund"] : ["Payment", "Recalled payment"];
  return html`${amount > 0 ? ofCredit : ofDebit}, ${orderLink(bookingId)}`;
}

function candidateSection({ assets, entry, candidates }: EntryFacts): Content {
  if (candidates.length === 0) return false;
  const money = (amount: number): string => moneyText(assets, entry.assetId, Math.abs(amount));
  const rows = candidates.map((candidate) => {
    const { target, targetId, orderId, name } = candidate;
    const amount = target === "claim" ? Math.min(candidate.amount, entry.openAmount) : candidate.amount;
    const [kind, label] = wordsFor(candidate);
    const fee =
      amount > 0 && amount > entry.openAmount && `, less a fee of ${money(amount - entry.openAmount)}`;
    return [
      kind,
      orderId !== "0" && orderLink(orderId),
      name.split("\n", 1)[0],
      money(candidate.amount),
      html`<form method="post" action="${BANK_PATH}/${entry.entryId}/assignment">
        <input type="hidden" name="id" value="${targetId}" />
        <input type="hidden" name="amount" value="${amount}" />
        <button name="target" value="${target}">${label}${fee}</button>
      </form>`,
    ];
  });
  return html`<section>
    <h2>${entry.amount > 0 ? "Recorded payments and refunds" : "Refunds and payments"}</h2>
    ${staffTable("Other matches", ["Kind", "Order", "Name", "Amount", "Action"], rows)}
  </section>`;
}

function wordsFor({ target, targetId, amount }: Candidate): readonly [kind: string, button: string] {
  if (target === "claim") return ["Recorded by hand", "This is the same transfer"];
  if (target === "file") return [`SEPA file ${targetId}`, "This is its sum"];
  if (target === "payout") return ["Refund", amount > 0 ? "It came back" : "This paid it"];
  return ["Payment", amount > 0 ? "They paid again" : "The bank took it back"];
}
