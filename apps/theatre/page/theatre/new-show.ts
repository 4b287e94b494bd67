import type { Asset, ticketing } from "../../client/index.ts";
import { showFeed } from "../box-office/show-feed.ts";
import { person } from "@lockstep/web/page/session/person.ts";
import { accountId, assets, loadReferenceData, roles } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import type { MoreTerms } from "./more-terms.tsx";

/** Principal of the first operator. It owns a new theatre's account if the page was opened with a key. */
const FIRST_OPERATOR = 1;

/** Terms of a show that the organiser chooses. */
export interface NewShow extends MoreTerms {
  readonly name: string;
  readonly chartId: number;
  readonly startsAt: number;
  readonly onSaleAt: number;
  readonly taxPpm: number;
  readonly currency: Asset;
  readonly prices: ticketing.ShowDetails["prices"];
}

/** Returns a currency by its ISO code: that of the cluster, or one that the first show will create. */
export function currencyNamed(code: string): Asset {
  const known = [...assets.value.values()].find((asset) => asset.code === code);
  const { maximumFractionDigits = 2 } = new Intl.NumberFormat("en", {
    style: "currency",
    currency: code,
  }).resolvedOptions();
  return known ?? { assetId: 0, code, decimals: maximumFractionDigits };
}

/**
 * Announces a show, whose money goes to the account of the theatre. The first show creates the account and the currency.
 *
 * @returns the id of the show
 */
export async function announceShow({ currency, companyId, ...terms }: NewShow): Promise<number> {
  const from = client.peek()!;
  const { code, decimals } = currency;
  const assetId =
    currency.assetId || (await from.command("accounts.create-asset", { code, decimals })).assetId;
  const payeeAccountId = await theatreAccount();
  const { showId } = await from.query("ticketing.next-show-id", {});
  const company = companyId === undefined ? {} : { organiserAccountId: await accountOf(companyId) };
  await from.command("ticketing.create-show", { ...terms, ...company, showId, assetId, payeeAccountId });
  return showId;
}

/** Finds the account that gets the money: that of the other shows, or the organiser's own. */
async function theatreAccount(): Promise<number> {
  const isOperator = roles.peek()?.includes("operator") ?? true;
  const known = (isOperator && showFeed.peek()?.show.payeeAccountId) || accountId.peek();
  if (known !== 0) return known;
  const from = client.peek()!;
  const ownerPrincipalId = person.peek()?.principalId ?? FIRST_OPERATOR;
  const opened = await from.command("accounts.open-account", { ownerPrincipalId });
  await loadReferenceData(from);
  return opened.accountId;
}

/** Finds the first account of an organiser, or opens one. */
async function accountOf(ownerPrincipalId: number): Promise<number> {
  const from = client.peek()!;
  const { accounts } = await from.query("accounts.my-accounts", { ownerPrincipalId });
  return (accounts[0] ?? (await from.command("accounts.open-account", { ownerPrincipalId }))).accountId;
}
