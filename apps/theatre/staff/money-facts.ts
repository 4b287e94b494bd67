import { setTimeout as delay } from "node:timers/promises";
import { RejectedError } from "@lockstep/gateway/problem";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import type { Receipt } from "../books/bills.ts";
import { showNames } from "../books/show-names.ts";
import type { Office } from "../site/office.ts";
import type { VenueClock } from "./venue-clock.ts";
import type { MoneyFacts } from "./money-page.ts";
import { allOpenInvoices, allOwedMoney } from "../client/whole-lists.ts";

/** The page opens also while the history of a started node is still behind. */
const ROWS_THERE = { consistency: "local" } as const;
const CATCH_UP_MS_MAX = 1_000;
const RECEIPTS_MAX = 50;

/**
 * Reads what the page about money shows.
 *
 * @param office requests of the caller
 * @param records requests for the names of clerks and the receipts of all accounts
 * @param day such as `2027-03-02`
 */
export async function moneyFacts(
  office: Office,
  clock: VenueClock,
  day: string,
  hasHistory: boolean,
  records: Office = office,
): Promise<MoneyFacts> {
  // A clerk who has just taken money must see it in the drawer's total. A linearizable query makes the history catch up.
  if (hasHistory) {
    await Promise.race([
      Promise.allSettled([office.query("ticketing.payees", {})]), // If it fails, the rows that are there are shown.
      delay(CATCH_UP_MS_MAX, undefined, { ref: false }),
    ]);
  }
  const [assets, owed, unpaid, { clerks }, { accounts }] = await Promise.all([
    allAssets(office),
    allOwedMoney(office),
    allOpenInvoices(office),
    hasHistory ? office.query("ticketing.clerk-cash", clock.day(day), ROWS_THERE) : { clerks: [] },
    hasHistory ? office.query("ticketing.payees", {}, ROWS_THERE) : { accounts: [] },
  ]);
  const payees = accounts.map(({ accountId }) => accountId);
  const receipts = await latestReceipts(records, payees, clock.day(day));
  const shows = await showNames(
    office,
    [...owed.refunds, ...owed.shows, ...owed.reversals, ...receipts].map(({ showId }) => showId),
  );
  const people = new Map<number, string>();
  for (const { clerkPrincipalId } of clerks) {
    people.set(clerkPrincipalId, await staffName(records, clerkPrincipalId));
  }
  const payeeNames = new Map<number, string>();
  for (const accountId of payees.length > 1 ? payees : []) {
    const { ownerPrincipalId } = await records.query("accounts.account", { accountId });
    payeeNames.set(accountId, await staffName(records, ownerPrincipalId));
  }
  return { assets, clock, owed, ...unpaid, clerks, people, shows, payees, payeeNames, receipts, day };
}

/** @param records requests of an operator, because a clerk may not read other principals */
export async function staffName(records: Office, principalId: number): Promise<string> {
  try {
    return (await records.query("access.principal", { principalId })).name;
  } catch (error) {
    if (!(error instanceof RejectedError)) throw error;
    return "Operator"; // The development key and the CLI have no entry.
  }
}

async function latestReceipts(office: Office, payees: readonly number[], period: object): Promise<Receipt[]> {
  const latest: Receipt[] = [];
  for (const accountId of payees) {
    const request = { accountId, ...period, pageSize: RECEIPTS_MAX, isNewestFirst: true };
    latest.push(...(await office.query("ticketing.receipts", request, ROWS_THERE)).receipts);
  }
  return latest.toSorted((one, other) => other.issuedAtUs - one.issuedAtUs).slice(0, RECEIPTS_MAX);
}
