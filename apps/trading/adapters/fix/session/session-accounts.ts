import { type LockstepClient, LockstepError } from "@lockstep/trading/client";
import { FIX_ACCOUNTS_MAX } from "@lockstep/domain/access/fix-session-part";

/** Accounts whose orders a session reports. */
export interface SessionAccounts {
  readonly accountIds: readonly number[];
  /** True for the drop copy of a group, which takes no requests. */
  readonly isGroup: boolean;
}

/**
 * Finds the accounts that a SenderSubID names: one number, or a group such as `2,5,10-14`.
 *
 * @param subId undefined for the first account of the key
 * @throws Error that names the mistake
 */
export async function accountsIn(
  subId: string | undefined,
  client: LockstepClient,
): Promise<SessionAccounts> {
  if (subId === undefined) return { accountIds: [await firstAccount(client)], isGroup: false };
  const accountIds = new Set<number>();
  for (const part of subId.split(",")) {
    const [, first, last = first] = /^ *([1-9]\d{0,8})(?:-([1-9]\d{0,8}))? *$/.exec(part) ?? [];
    if (!(Number(first) <= Number(last))) {
      throw new Error("SenderSubID is the number of an account, or a group of them such as 2,5,10-14");
    }
    for (let accountId = Number(first); accountId <= Number(last); accountId++) {
      if (accountIds.add(accountId).size <= FIX_ACCOUNTS_MAX) continue;
      throw new Error(
        `a group has at most ${FIX_ACCOUNTS_MAX} accounts: open a further session for the others`,
      );
    }
  }
  await Promise.all(Array.from(accountIds, (accountId) => checkReadable(client, accountId)));
  return { accountIds: [...accountIds], isGroup: /[,-]/.test(subId) };
}

/** Checks an account before the session is opened, which would end its live connection. */
async function checkReadable(client: LockstepClient, accountId: number): Promise<void> {
  try {
    await client.query("exchange.open-orders", { accountId });
  } catch (error) {
    const { code, message } = error as LockstepError;
    throw new Error(`account ${accountId}: ${code}: ${message}`, { cause: error });
  }
}

/** A key that is limited to accounts sees only those. */
async function firstAccount(client: LockstepClient): Promise<number> {
  const [first] = (await client.query("accounts.my-accounts", {})).accounts;
  if (first !== undefined) return first.accountId;
  throw new LockstepError(
    "NO_ACCOUNT",
    "the key has no account: an operator can open one, or SenderSubID names one",
  );
}
