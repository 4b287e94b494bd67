import type { Asset, LockstepClient, ticketing } from "../../client/index.ts";
import {
  accountId,
  assets,
  isOperator,
  loadReferenceData,
} from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { showFeed } from "../box-office/show-feed.ts";
import type { Earnings } from "./earnings-fields.tsx";
import type { MoreTerms } from "./more-terms.tsx";
import { accountOf, venueAccount } from "./payees.ts";

/** Terms of a show that the organiser chooses. */
export interface NewShow extends MoreTerms, Earnings {
  readonly name: string;
  readonly chartId: number;
  readonly startsAt: number;
  readonly onSaleAt: number;
  readonly taxPpm: number;
  readonly currency: Asset;
  readonly prices: ticketing.ShowDetails["prices"];
}

export const CURRENCIES: readonly string[] = Intl.supportedValuesOf("currency");

/** Lists the codes of the currencies that the cluster has. */
export function knownCurrencies(): string[] {
  return Array.from(assets.value.values(), ({ code }) => code).filter((code) => CURRENCIES.includes(code));
}

/** Lists the currencies that a new show may have. Only operators create one. */
export function offeredCurrencies(): readonly string[] {
  return isOperator.value === false ? knownCurrencies() : CURRENCIES;
}

/** Returns the code of the currency that a form begins with: that of the selected show. */
export function usualCurrency(): string {
  return assets.value.get(showFeed.value?.show.assetId ?? 0)?.code ?? knownCurrencies()[0] ?? "EUR";
}

/** Says what an operator must do before an organiser can announce anything. @returns undefined if nothing */
export function missingForOrganiser(): string | undefined {
  if (isOperator.value !== false || (accountId.value !== 0 && knownCurrencies().length > 0)) return undefined;
  const missing =
    accountId.value === 0
      ? "open your account under “People”"
      : "announce the first show, which sets the currency";
  return `Ask an operator to ${missing}. Then reload this page.`;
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
 * Announces a show. An operator's pays the theatre's account, and an organiser's pays their own. The first show creates the
 * theatre's account and the currency.
 *
 * @returns the id of the show
 */
export async function announceShow({
  currency,
  companyId,
  venueAccountId,
  ...terms
}: NewShow): Promise<number> {
  const from = client.peek()!;
  const assetId = await assetOf(from, currency);
  const payeeAccountId =
    isOperator.peek() === true ? await venueAccount(from, venueAccountId) : accountId.peek();
  const { showId } = await from.query("ticketing.next-show-id", {});
  const company = companyId === undefined ? {} : { organiserAccountId: await accountOf(from, companyId) };
  await from.command("ticketing.create-show", { ...terms, ...company, showId, assetId, payeeAccountId });
  return showId;
}

/** Returns the id of a currency, and creates one that the cluster lacks. */
export async function assetOf(from: LockstepClient, { assetId, code, decimals }: Asset): Promise<number> {
  if (assetId !== 0) return assetId;
  const created = await from.command("accounts.create-asset", { code, decimals });
  await loadReferenceData(from);
  return created.assetId;
}
