import type { ticketing, ticketingHistory } from "../client/index.ts";
import type { Receipt } from "../books/bills.ts";
import type { NamedShow } from "../books/show-names.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { confirmed } from "../site/confirmation.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { BANK_PATH, STATEMENT_FORM } from "./bank/transfer-pages.ts";
import { CLOSING_PATH } from "./closing-page.ts";
import { searchSection } from "./erasure/erasure-pages.ts";
import { staffTable } from "./staff-table.ts";
import type { VenueClock } from "./venue-clock.ts";
import { moneyText } from "./money-text.ts";
import { METHOD_LABELS } from "./month-file.ts";
import { type RefundFacts, refundSection } from "./refund-section.ts";

export interface MoneyFacts extends RefundFacts {
  readonly clock: VenueClock;

  readonly invoices: ticketing.InvoiceList["invoices"];
  readonly reservations?: ticketing.InvoiceList["reservations"];
  readonly clerks: ticketingHistory.ClerkCashList["clerks"];
  /** Names of the clerks, by their principals. */
  readonly people: ReadonlyMap<number, string>;
  readonly shows: ReadonlyMap<number, NamedShow>;
  /** Accounts that take money for tickets. */
  readonly payees: readonly number[];
  /** Names of the owners of these accounts. */
  readonly payeeNames?: ReadonlyMap<number, string>;
  /** Latest receipts of the day, the newest first. */
  readonly receipts: readonly Receipt[];
  /** Day of the clerks' cash, such as `2027-03-02`. */
  readonly day: string;
  /** Sentence about what was just done. */
  readonly said?: string | undefined;
}

/** Money of the ticket office: what is open, the bank's file, the cash of each clerk, and the books of a month. */
export function moneyPage(facts: MoneyFacts): Html {
  const { assets, clock, owed, invoices, clerks, people, shows, payees, receipts, day, said } = facts;
  const { reversals } = owed;
  const titleOf = (showId: number): string => {
    const { name = "", startsAt, timeZone } = shows.get(showId) ?? {};
    return startsAt === undefined ? name : `${name}, ${clock.text(startsAt, timeZone)}`;
  };
  const money = (assetId: number, amount: number): string => moneyText(assets, assetId, amount);
  return html`${said !== undefined && html`<p role="status"><b>${said}</b></p>`}
    ${refundSection(facts, titleOf)}
    ${
      reversals.length > 0 &&
      html`<section>
        <h2>Disputes and dashboard refunds</h2>
        <p class="dim">Tickets stay valid until you refund them. The guest is not paid this amount twice.</p>
        ${staffTable(
          "Disputes",
          ["Guest", "Show", "Amount", "State", "First ticket", "Tickets not refunded"],
          reversals.map(({ name, accountId, showId, assetId, amount, status, firstTicketId, openAmount }) => [
            name || `account ${accountId}`,
            titleOf(showId),
            money(assetId, amount),
            status === "chargedBack" ? "charged back" : status,
            firstTicketId,
            money(assetId, openAmount),
          ]),
        )}
      </section>`
    }
    <section>
      <h2>Invoices</h2>
      ${staffTable(
        "Unpaid invoices",
        ["Invoice", "For", "Amount", "Due", "Reference", "Held until", "Action"],
        invoices.map(
          ({
            paymentId,
            invoiceNumber,
            recipient,
            assetId,
            amount,
            dueAmount = amount,
            debtAmount,
            orderId,
            payBy,
          }) => [
            html`<a href="/staff/money/invoices/${paymentId}">${invoiceNumber}</a>`,
            recipient.split("\n", 1)[0],
            money(assetId, amount),
            money(assetId, dueAmount),
            referenceOf(paymentId),
            debtAmount === dueAmount ? "payment reversed" : payBy === 0 ? "released" : clock.text(payBy),
            debtAmount === dueAmount
              ? html`<a href="/staff/#orders/${orderId}">Order ${orderId}</a>`
              : html`<form method="post" action="/staff/money/invoices/${paymentId}">
                  ${confirmed("Cancel", "This issues a credit note. The seats stay reserved until you cancel the order.", html`<button>Cancel the invoice</button>`)}
                </form>`,
          ],
        ),
        "No unpaid invoices.",
      )}
      <p class="dim">To create an invoice, hold its seats or products on the Box office screen.</p>
    </section>
    ${reservationSection(facts)}
    <div class="panels">
      <section>
        <h2>Bank transfers</h2>
        ${STATEMENT_FORM}
        <p><a href="${BANK_PATH}">Compare with the bank</a></p>
      </section>
      <section>
        <h2>Monthly export</h2>
        ${booksForm(payees, day, facts.payeeNames)}
      </section>
    </div>
    <section>
      <h2>Cash and receipts</h2>
      <form action="/staff/money">
        <label>Day <input type="date" name="day" value="${day}" /></label> <button class="quiet">Show</button>
        <a href="${CLOSING_PATH}?day=${day}">Close the day</a>
      </form>
      ${staffTable(
        "Cash by clerk",
        ["Clerk", "Cash", "Paid out of accounts", "Card terminal"],
        clerks.map(({ clerkPrincipalId, assetId, cashAmount, paidOutAmount, terminalAmount }) => [
          people.get(clerkPrincipalId),
          money(assetId, cashAmount),
          money(assetId, paidOutAmount),
          money(assetId, terminalAmount),
        ]),
        "No clerk took money on this day.",
      )}
      ${staffTable(
        "Receipts",
        ["Receipt", "Time", "Show", "Amount", "Payment method"],
        receipts.map(
          ({ payeeAccountId, receiptNumber, issuedAtUs, showId, assetId, amount, way, isDeposit }) => [
            html`<a href="/staff/money/receipts/${payeeAccountId}?time=${issuedAtUs}&number=${receiptNumber}"
              >${receiptNumber}</a
            >`,
            clock.text(issuedAtUs).slice(11),
            titleOf(showId),
            money(assetId, amount),
            METHOD_LABELS[way] + (isDeposit === true ? ", deposit" : ""),
          ],
        ),
        "This day has no receipts.",
      )}
    </section>
    ${searchSection()}`;
}

function reservationSection({ reservations = [], assets, clock }: MoneyFacts): Html | false {
  if (reservations.length === 0) return false;
  const rows = reservations.map(({ orderId, name, assetId, dueAmount, payBy }) => [
    html`<a href="/staff/#orders/${orderId}">${orderId}</a>`,
    name,
    moneyText(assets, assetId, dueAmount),
    payBy === 0 ? "payment reversed" : clock.text(payBy),
  ]);
  return html`<section>
    <h2>Reservations without an invoice</h2>
    ${staffTable("Unpaid reservations", ["Order", "For", "Due", "Held until"], rows)}
  </section>`;
}

/** Form for the books of a month. @param accountIds the accounts that take money for tickets */
export function booksForm(
  accountIds: readonly number[],
  day: string,
  names?: ReadonlyMap<number, string>,
): Html {
  if (accountIds.length === 0) return html`<p class="dim">There are no receipts yet.</p>`;
  const options = accountIds.map(
    (id) => html`<option value="${id}">${names?.get(id) ?? "Account"} (${id})</option>`,
  );
  const account =
    accountIds.length === 1
      ? html`<input type="hidden" name="account" value="${accountIds[0]}" />`
      : html`<label
          >Books of
          <select name="account">
            ${options}
          </select></label
        >`;
  return html`<form action="/staff/money/month">
    ${account}
    <label>Month <input type="month" name="month" value="${day.slice(0, 7)}" required /></label>
    <button>Download CSV</button>
    <button class="quiet" formaction="/staff/money/documents">Print invoices and credit notes</button>
  </form>`;
}
