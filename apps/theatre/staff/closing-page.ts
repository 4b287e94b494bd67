import { UnitError } from "@lockstep/gateway/client";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { type accounts, readTypedAmount, type ticketingHistory } from "../client/index.ts";
import type { Office } from "../site/office.ts";
import { staffName } from "./money-facts.ts";
import { moneyText } from "./money-text.ts";
import type { VenueClock } from "./venue-clock.ts";

export const CLOSING_PATH = "/staff/money/closing";

type Asset = accounts.AssetList["assets"][number];
type ClerkSum = ticketingHistory.ClerkCashList["clerks"][number];

export interface ClosingRequest {
  /** Such as `2027-03-02`. */
  readonly day: string;
  readonly callerId: number;
  /** The form: `clerk`, and for each asset's id `float-1` and `counted-1`. */
  readonly typed: Readonly<Record<string, unknown>>;
}

const ALL_CLERKS = "all";

/**
 * Makes the page on which a clerk compares the drawer with the day's receipts. It stores nothing: the receipts own the expected
 * cash, and the printed page is the record of the count.
 *
 * @param records requests of an operator
 */
export async function closingPage(
  records: Office,
  clock: VenueClock,
  { day, callerId, typed }: ClosingRequest,
): Promise<Html> {
  const period = clock.day(day);
  // Linearizable, so that the last sale counts.
  const [assets, { clerks, completeSinceUs = 0 }] = await Promise.all([
    allAssets(records),
    records.query("ticketing.clerk-cash", period),
  ]);
  const names = new Map([[ALL_CLERKS, "All clerks"]]);
  for (const { clerkPrincipalId: id } of clerks) names.set(`${id}`, await staffName(records, id));
  const textOf = (name: string): string => (typeof typed[name] === "string" ? typed[name].trim() : "");
  const drawer = textOf("clerk") || (names.has(`${callerId}`) ? `${callerId}` : ALL_CLERKS);
  const own = clerks.filter(({ clerkPrincipalId }) => [ALL_CLERKS, `${clerkPrincipalId}`].includes(drawer));
  const used = assets.filter(({ assetId }) => clerks.some((sum) => sum.assetId === assetId));
  const field = (label: string, name: string): Html =>
    html`<label
      >${label} <input name="${name}" inputmode="decimal" size="10" value="${textOf(name)}"
    /></label>`;
  const options = [...names].map(
    ([id, name]) => html`<option value="${id}" ${id === drawer && "selected"}>${name}</option>`,
  );
  return html`<nav><a href="/staff/money">Accounting</a></nav>
    <section class="unprinted">
      <form action="${CLOSING_PATH}">
        <label>Day <input type="date" name="day" value="${day}" required /></label>
        <label
          >Drawer of
          <select name="clerk">
            ${options}
          </select></label
        >
        ${used.map(({ assetId, code }) => [
          field(`Opening float in ${code}`, `float-${assetId}`),
          field(`Counted cash in ${code}`, `counted-${assetId}`),
        ])}
        <button>Compare</button>
        <button type="button" class="quiet" data-prints hidden>Print</button>
      </form>
    </section>
    <article class="bill">
      <h2>Cash count of ${day}: ${names.get(drawer) ?? "no sales by this clerk"}</h2>
      <p class="dim">Receipts until ${clock.text(Math.min(period.toUs - 1, Date.now() * 1_000))}</p>
      ${completeSinceUs > period.fromUs && html`<p role="alert">This node's history lacks the receipts before ${clock.text(completeSinceUs)}.</p>`}
      ${used.length === 0 && html`<p>No clerk took money on this day.</p>`}
      ${used.map((asset) => countTable(asset, own, textOf))}
      <p><br />Counted by ____________________ &nbsp; Checked by ____________________</p>
    </article>`;
}

function countTable(asset: Asset, sums: readonly ClerkSum[], textOf: (name: string) => string): Html {
  const { assetId } = asset;
  const totalOf = (column: "cashAmount" | "paidOutAmount" | "terminalAmount"): number =>
    sums.reduce((total, sum) => total + (sum.assetId === assetId ? sum[column] : 0), 0);
  const [cash, paidOut] = [totalOf("cashAmount"), totalOf("paidOutAmount")];
  const float = readTyped(asset, "opening float", textOf(`float-${assetId}`)) ?? 0;
  const counted = readTyped(asset, "counted cash", textOf(`counted-${assetId}`));
  if (typeof float === "string" || typeof counted === "string") {
    return html`<p role="alert">${typeof float === "string" ? float : counted}</p>`;
  }
  const money = (amount: number): string => moneyText([asset], assetId, amount);
  const row = (name: string, text: string | Html): Html =>
    html`<tr>
      <td>${name}</td>
      <td>${text}</td>
    </tr>`;
  const difference = counted === undefined ? undefined : counted - (float + cash);
  const verdict = difference === 0 ? "" : (difference ?? 0) < 0 ? " short" : " over";
  return html`<table>
    ${row("Opening float", money(float))} ${row("Cash taken, less refunds", money(cash + paidOut))}
    ${paidOut > 0 && row("Paid out of accounts", money(-paidOut))}
    ${row("Expected cash", html`<b>${money(float + cash)}</b>`)}
    ${row("Counted cash", counted === undefined ? "not counted" : money(counted))}
    ${difference !== undefined && row("Difference", html`<b>${money(Math.abs(difference))}${verdict}</b>`)}
    ${row("Card terminal, less refunds", money(totalOf("terminalAmount")))}
  </table>`;
}

/** @returns undefined for an empty field, and a sentence for a mistake */
function readTyped(asset: Asset, what: string, text: string): number | string | undefined {
  try {
    return text === "" ? undefined : readTypedAmount(asset, text);
  } catch (error) {
    if (error instanceof UnitError) return `The ${what} must be ${error.expected}.`;
    throw error;
  }
}
