import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { person } from "@lockstep/web/page/session/person.ts";
import { accountIds, isOperator, loadReferenceData } from "@lockstep/web/page/session/reference-data.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import type { LockstepClient, ticketing } from "../../client/index.ts";
import { shows } from "../box-office/show-feed.ts";
import { unless } from "../orders/show-titles.ts";
import { allShows } from "../../client/whole-lists.ts";

/** An account that receives money, with the name of its owner. */
export interface Payee {
  readonly accountId: number;
  readonly ownerName: string;
}

/** Principal of the first operator. It owns a new theatre's account if the page was opened with a key. */
const FIRST_OPERATOR = 1;

/**
 * Lists the accounts that may be the theatre's: the one that the ticket office knows, or else those that shows pay and that
 * no organiser owns. A new theatre has none.
 *
 * @returns undefined while they are loading, and for others than operators
 */
export function useVenuePayees(): readonly Payee[] | undefined {
  const payees = useSignal<readonly Payee[] | undefined>(undefined);
  useEffect(() => {
    if (!isOnline.value || isOperator.value !== true) return;
    void showingFailure("the theatre’s account", venuePayees(client.peek()!)).then(
      (found) => (payees.value = found),
    );
  }, [isOnline.value, isOperator.value, shows.value.length]);
  return payees.value;
}

/**
 * Returns the theatre's account. The first call tells it to the ticket office, which then checks each new show against it.
 *
 * @param chosenId the operator's choice, if several accounts may be the theatre's
 */
export async function venueAccount(from: LockstepClient, chosenId?: number): Promise<number> {
  const known = await storedVenueAccount(from);
  if (known !== undefined) return known;
  const payees = await venuePayees(from);
  if (payees.length > 1 && chosenId === undefined) {
    throw new Error("Shows pay several accounts. Choose the theatre’s under “New show”, and announce one.");
  }
  const accountId =
    chosenId ?? payees[0]?.accountId ?? (await accountOf(from, person.peek()?.principalId ?? FIRST_OPERATOR));
  await from.command("ticketing.set-venue-payee", { accountId }).catch(unless("UNSUPPORTED"));
  await loadReferenceData(from);
  return accountId;
}

/** Finds the first account of a principal, or opens one. Only operators may. */
export async function accountOf(from: LockstepClient, ownerPrincipalId: number): Promise<number> {
  const { accounts } = await from.query("accounts.my-accounts", { ownerPrincipalId });
  return (accounts[0] ?? (await from.command("accounts.open-account", { ownerPrincipalId }))).accountId;
}

/** True if the user may change a show: an operator, or the owner of an account that it pays. */
export function mayRun({ payeeAccountId, organiserAccountId }: ticketing.ShowDetails): boolean {
  return (
    isOperator.value === true ||
    accountIds.value.some((id) => id === payeeAccountId || id === organiserAccountId)
  );
}

/** Names who gets the earnings of a show that the user may run: `the theatre`, `Touring Players, less 15 % commission`. */
export async function earnerOf(from: LockstepClient, show: ticketing.ShowDetails): Promise<string> {
  const { payeeAccountId, organiserAccountId = payeeAccountId, commissionPpm = 0 } = show;
  const isSettled = organiserAccountId !== payeeAccountId;
  const commission = isSettled && commissionPpm > 0 ? `, less ${commissionPpm / 10_000} % commission` : "";
  if (isOperator.peek() !== true) {
    return `${accountIds.peek().includes(organiserAccountId) ? "you" : "the visiting company"}${commission}`;
  }
  const payees = isSettled ? [] : await venuePayees(from);
  if (payees.length === 1 && payees[0]!.accountId === payeeAccountId) return "the theatre";
  return `${(await ownerOf(from, organiserAccountId)).name}${commission}`;
}

async function venuePayees(from: LockstepClient): Promise<Payee[]> {
  const known = await storedVenueAccount(from);
  if (known !== undefined) return [{ accountId: known, ownerName: (await ownerOf(from, known)).name }];
  const accountIdsOfShows = new Set<number>();
  for (const { showId } of await allShows(from)) {
    accountIdsOfShows.add((await from.query("ticketing.show", { showId })).payeeAccountId);
  }
  const payees: Payee[] = [];
  for (const accountId of accountIdsOfShows) {
    const { name, roles } = await ownerOf(from, accountId);
    if (roles.includes("operator") || !roles.includes("organiser")) {
      payees.push({ accountId, ownerName: name });
    }
  }
  return payees;
}

async function storedVenueAccount(from: LockstepClient): Promise<number | undefined> {
  return (await from.query("ticketing.venue-settings", {}).catch(unless("UNSUPPORTED")))?.payeeAccountId;
}

async function ownerOf(
  from: LockstepClient,
  accountId: number,
): Promise<{ readonly name: string; readonly roles: readonly string[] }> {
  const { ownerPrincipalId: principalId } = await from.query("accounts.account", { accountId });
  const owner = await from.query("access.principal", { principalId }).catch(unless("UNKNOWN_PRINCIPAL"));
  return owner ?? { name: `the owner of account ${accountId}`, roles: [] };
}
