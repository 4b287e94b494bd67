import { ID_PAGE_ROWS, type IdPage } from "@lockstep/domain/contract/values/id-pages";
import type { accounts, LockstepApi } from "../lockstep-api.ts";
import type { QueryOptions, Requester } from "../requests/requester.ts";

/** Reads all pages of a list by id, each at its own moment. */
export async function allRows<Row>(
  load: (page: IdPage) => Promise<readonly Row[]>,
  idOf: (row: Row) => number,
  pageRows: number = ID_PAGE_ROWS,
): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (let page = await load({}); ; page = await load({ afterId: idOf(rows.at(-1)!) })) {
    rows.push(...page);
    if (page.length < pageRows) return rows;
  }
}

export function allAssets(
  client: Pick<Requester<LockstepApi>, "query">,
  options?: QueryOptions,
): Promise<accounts.AssetList["assets"]> {
  return allRows(
    async (page) => (await client.query("accounts.assets", page, options)).assets,
    (row) => row.assetId,
  );
}

/** Returns the smallest page that has the row with this id. Versions without pages have no id above 255. */
export function pageWith(id: number): IdPage {
  return id > 255 ? { afterId: id - 1, pageSize: 1 } : {};
}

/** @throws RangeError if there is no such asset, or it is retired */
export async function assetWithId(
  client: Pick<Requester<LockstepApi>, "query">,
  id: number,
  options?: QueryOptions,
): Promise<accounts.AssetList["assets"][number]> {
  const { assets } = await client.query("accounts.assets", pageWith(id), options);
  const asset = assets.find(({ assetId }) => assetId === id);
  if (asset === undefined) throw new RangeError(`there is no asset ${id}`);
  return asset;
}

/** @param load sends `accounts.balances` with these further fields */
export function allBalances(
  load: (page: IdPage) => Promise<accounts.BalanceList>,
): Promise<accounts.BalanceList["balances"]> {
  return allRows(
    async (page) => (await load(page)).balances,
    (row) => row.assetId,
  );
}

/** @param load sends `accounts.my-accounts` with these further fields */
export async function allAccounts<Row extends { readonly accountId: number }>(
  load: (page: { afterAccountId?: number }) => Promise<{ accounts: readonly Row[]; isLast?: boolean }>,
): Promise<Row[]> {
  const all: Row[] = [];
  for (let page = await load({}); ; page = await load({ afterAccountId: all.at(-1)!.accountId })) {
    all.push(...page.accounts);
    if (page.isLast !== false) return all;
  }
}
