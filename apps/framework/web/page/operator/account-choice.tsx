import { allAccounts } from "@lockstep/gateway/client/units/all-rows";
import { FIRST_SIGNED_UP_ID } from "@lockstep/domain/contract/values/principal-ids";
import type { LockstepClient } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Choice } from "../controls/choice.tsx";
import { showingFailure, unlessRefused } from "../session/failed-loads.ts";
import type { Reply } from "../session/reply.ts";
import { client, isOnline } from "../session/session.ts";

type User = Reply<"access.principals">["principals"][number];

/** Users whom operators have added, as opposed to those who have signed up. */
export const addedUsers: Signal<readonly User[]> = signal([]);
/** Their accounts' names by id: `Olga, account 1`. */
export const accountNames: Signal<ReadonlyMap<number, string>> = signal(new Map());
/** Names of stored choices that belong to other users. */
const otherNames: Signal<ReadonlyMap<number, string>> = signal(new Map());

interface AccountChoiceProps {
  readonly label: string;
  /** 0 before a choice. */
  readonly value: number;
  readonly onChange: (accountId: number) => void;
}

/** Choice of an account by its owner's name. It has no preset, and offers no account of somebody who has signed up. */
export function AccountChoice(props: AccountChoiceProps): JSX.Element {
  const { value } = props;
  const isListed = value === 0 || accountNames.value.has(value);
  useEffect(() => {
    if (isOnline.value) loading ??= loadAccounts().finally(() => (loading = undefined));
  }, [isOnline.value]);
  useEffect(() => {
    if (isOnline.value && !isListed) {
      void showingFailure("an account’s owner", loadOwner(client.peek()!, value));
    }
  }, [isOnline.value, isListed, value]);
  const options = new Map(accountNames.value);
  if (!isListed) options.set(value, otherNames.value.get(value) ?? `account ${value}`);
  const prompt = options.size === 0 ? "no account yet" : "choose";
  return <Choice {...props} options={value === 0 ? [[0, prompt], ...options] : [...options]} />;
}

/** Loads the added users and their accounts again. */
export async function loadAccounts(): Promise<void> {
  await showingFailure("the accounts", load(client.peek()!));
}

/** Shared by the choices that a screen opens together. */
let loading: Promise<void> | undefined;

async function load(from: LockstepClient): Promise<void> {
  const users: User[] = [];
  const names = new Map<number, string>();
  for (let isLast = false; !isLast;) {
    const page = await from.query("access.principals", { afterPrincipalId: users.at(-1)?.principalId ?? 0 });
    const added = page.principals.filter(({ principalId }) => principalId < FIRST_SIGNED_UP_ID);
    const lists = await Promise.all(
      added.map(({ principalId }) =>
        allAccounts((part) => from.query("accounts.my-accounts", { ownerPrincipalId: principalId, ...part })),
      ),
    );
    for (const [at, accounts] of lists.entries()) {
      for (const { accountId } of accounts) names.set(accountId, nameOf(added[at]!.name, accountId));
    }
    users.push(...added);
    isLast = page.isLast || added.length < page.principals.length;
  }
  addedUsers.value = users;
  accountNames.value = names;
}

async function loadOwner(from: LockstepClient, accountId: number): Promise<void> {
  const { ownerPrincipalId: principalId } = await from.query("accounts.account", { accountId });
  const owner = await from.query("access.principal", { principalId }).catch(unlessRefused);
  if (owner === undefined) return;
  const name = principalId < FIRST_SIGNED_UP_ID ? owner.name : `Customer ${owner.name}`;
  otherNames.value = new Map(otherNames.peek()).set(accountId, nameOf(name, accountId));
}

const nameOf = (owner: string, accountId: number): string => `${owner}, account ${accountId}`;
