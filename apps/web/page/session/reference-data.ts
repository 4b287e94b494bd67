import type { Asset, LockstepClient, MarketTerms } from "@lockstep/trading/client";
import { type Signal, signal } from "@preact/signals";
import { person } from "./person.ts";
import { MarketUnits } from "../units/market-units.ts";

export interface Market extends MarketTerms {
  readonly units: MarketUnits;
}

export const assets: Signal<ReadonlyMap<number, Asset>> = signal(new Map());
export const markets: Signal<readonly Market[]> = signal([]);
/** Accounts of the signed-in principal. */
export const accountIds: Signal<readonly number[]> = signal([]);
/** Account that trades and buys; 0 while unknown. */
export const accountId: Signal<number> = signal(0);

/** Roles of the signed-in principal; undefined while unknown. */
export const roles: Signal<readonly string[] | undefined> = signal();

/** Settled after the last load; at once in applications without accounts. */
let loading: Promise<void> = Promise.resolve();

/** Loads data that rarely change: at the sign-in, and again when a market is added. */
export function loadReferenceData(client: LockstepClient): Promise<void> {
  loading = load(client);
  return loading;
}

/** Resolves when the accounts are known. */
export const accountsKnown = (): Promise<void> => loading;

async function load(client: LockstepClient): Promise<void> {
  const [assetList, marketList, accountList] = await Promise.all([
    client.query("accounts.assets", {}),
    client.query("exchange.markets", {}),
    client.query("accounts.my-accounts", {}),
  ]);
  const byId = new Map(assetList.assets.map((asset) => [asset.assetId, asset]));
  assets.value = byId;
  markets.value = marketList.markets.map((market) => {
    const [base, quote] = [byId.get(market.baseAssetId)!, byId.get(market.quoteAssetId)!];
    return { ...market, units: new MarketUnits(market, base, quote) };
  });
  accountIds.value = accountList.accounts.map((account) => account.accountId);
  if (!accountIds.value.includes(accountId.peek())) accountId.value = accountIds.value[0] ?? 0;
  const account = accountId.peek();
  roles.value = person.peek()?.roles ?? (account === 0 ? undefined : await loadRoles(client, account));
}

/** Clears the accounts after a sign-out. */
export function forgetAccounts(): void {
  accountIds.value = [];
  accountId.value = 0;
  roles.value = undefined;
}

/** Returns the roles of the account's owner. */
async function loadRoles(client: LockstepClient, account: number): Promise<readonly string[] | undefined> {
  try {
    const { ownerPrincipalId: principalId } = await client.query("accounts.account", { accountId: account });
    return (await client.query("access.principal", { principalId })).roles;
  } catch {
    return undefined; // A cluster without principals has no roles.
  }
}
