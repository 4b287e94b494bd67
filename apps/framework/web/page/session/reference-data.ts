import type { Asset, LockstepClient, LockstepError } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import { features } from "../shell/features.ts";
import { person } from "./person.ts";
import { clientOptions } from "./session.ts";
import { isUnanswered } from "./unanswered.ts";
import { allAccounts, allAssets } from "@lockstep/gateway/client/units/all-rows";
import { unlessRefused } from "./failed-loads.ts";

export const assets: Signal<ReadonlyMap<number, Asset>> = signal(new Map());
/** Accounts of the signed-in principal. */
export const accountIds: Signal<readonly number[]> = signal([]);
/** Account for which the user acts; 0 while unknown. */
export const accountId: Signal<number> = signal(0);

/** Roles of the signed-in principal; undefined while unknown. */
export const roles: Signal<readonly string[] | undefined> = signal();
/** Undefined until the reference data is loaded; known also where `roles` is not. False for a key that may not operate. */
export const isOperator: Signal<boolean | undefined> = signal();

/** Settled after the last load; at once in applications without accounts. */
let loading: Promise<void> = Promise.resolve();

/** Loads data that rarely change: at the sign-in, and again after a change. */
export function loadReferenceData(client: LockstepClient): Promise<void> {
  loading = load(client);
  return loading;
}

/** Resolves when the accounts are known. */
export const accountsKnown = (): Promise<void> => loading;

async function load(client: LockstepClient): Promise<void> {
  const [assetList, accountList, ...publishers] = await Promise.all([
    allAssets(client),
    allAccounts((page) => client.query("accounts.my-accounts", page)),
    ...features.flatMap((feature) => feature.loadReferenceData?.(client) ?? []),
  ]);
  assets.value = new Map(assetList.map((asset) => [asset.assetId, asset]));
  for (const publish of publishers) publish();
  accountIds.value = accountList.map((account) => account.accountId);
  if (!accountIds.value.includes(accountId.peek())) accountId.value = accountIds.value[0] ?? 0;
  const account = accountId.peek();
  const user: User | undefined =
    person.peek() ?? (account === 0 ? undefined : await loadOwner(client, account));
  roles.value = user?.roles;
  // A key without an account does not tell its principal, but only operators may list principals.
  isOperator.value =
    (user && user.roles.includes("operator") && user.mayOperate !== false) ??
    (await client.query("access.principals", {}).then(
      () => true,
      (error: LockstepError) => {
        if (isUnanswered(error)) throw error;
        return false;
      },
    ));
}

interface User {
  readonly roles: readonly string[];
  /** False if the page's API key lacks that right. */
  readonly mayOperate?: boolean;
}

/** Returns the roles of the account's owner, and what the page's key leaves of an operator's. */
async function loadOwner(client: LockstepClient, account: number): Promise<User | undefined> {
  try {
    const { ownerPrincipalId: principalId } = await client.query("accounts.account", { accountId: account });
    const [owner, list] = await Promise.all([
      client.query("access.principal", { principalId }),
      client.query("access.api-keys", { principalId }).catch(unlessRefused),
    ]);
    const rights = list?.keys.find(({ keyId }) => keyId === clientOptions.peek()?.key)?.rights ?? [];
    return { roles: owner.roles, mayOperate: rights.length === 0 || rights.includes("operate") };
  } catch (error) {
    return unlessRefused(error); // A cluster without principals has no roles.
  }
}
