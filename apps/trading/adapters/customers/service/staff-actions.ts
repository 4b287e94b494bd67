// Records what staff do past this extension, with commands of the accounts service.
import type { ChangedLimit, FundingMovement, Transfer } from "@lockstep/domain/accounts/accounts-hooks";
import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import { assetOf, type Changing, record } from "./handlers.ts";
import { NOTICES } from "./versions.ts";

export function afterWithdrawalLimit({ accountId, assetId, amount }: ChangedLimit, context: Changing): void {
  const { code, decimals } = assetOf(context, assetId)!;
  const note = amount === undefined ? "none" : `${writeDecimal(amount, decimals)} ${code}`;
  if (accountId === undefined) return record(context, 0, `Set the withdrawal limit of ${code}`, note);
  record(
    context,
    context.state.customers.has(accountId) ? accountId : 0,
    `Let account ${accountId} exceed the withdrawal limit`,
    note,
  );
}

export function recordFunding(
  { accountId, assetId, change, withdrawalId, changedBy }: FundingMovement,
  context: Changing,
): void {
  const { state, self, version, publish } = context;
  if (
    version < NOTICES ||
    changedBy === self ||
    withdrawalId !== undefined ||
    !state.customers.has(accountId)
  ) {
    return;
  }
  const { code, decimals } = assetOf(context, assetId)!;
  const action = change > 0 ? "Credited the account directly" : "Debited the account directly";
  publish("Acted", {
    accountId,
    principalId: changedBy,
    action,
    note: `${writeDecimal(Math.abs(change), decimals)} ${code}`,
  });
}

export function recordTransfer(
  { accountId, toAccountId }: Transfer,
  { state, version, principalId, publish }: Pick<Changing, "state" | "version" | "principalId" | "publish">,
): void {
  if (version < NOTICES || (state.customers.get(accountId)?.principalId ?? principalId) === principalId) {
    return;
  }
  publish("Acted", {
    accountId,
    principalId,
    action: `Transferred money to account ${toAccountId}`,
    note: "",
  });
}
