/*
 * Whether a withdrawal may be paid.
 *
 * Invariant: its request, its approval and its export pass the same check, so none is paid that a new request would be refused.
 * One that fails later waits, with its money held, until it passes again or is stopped.
 */
import type { Payout } from "@lockstep/domain/accounts/accounts-hooks";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { type Refusal, Role } from "@lockstep/host/index";
import { startOfDay } from "./days.ts";
import type { Changing, Looking, Reading, Row } from "./handlers.ts";
import { levelOf } from "./levels.ts";
import { PayoutStatus, type rejections } from "./model.ts";
import { isBlocked } from "./standing.ts";

type Terms = Pick<
  Row<"withdrawals">,
  "accountId" | "assetId" | "amount" | "feeAmount" | "address" | "isManual" | "requestedAtUs"
>;
type Objection = readonly [name: keyof typeof rejections, value?: number | undefined];

/** Applies this extension's rules. @param withdrawalId undefined for a request, whose money is not held yet */
export function objectionTo(context: Looking, terms: Terms, withdrawalId?: number): Objection | undefined {
  const { state, now, ask } = context;
  const { accountId, assetId, feeAmount } = terms;
  const [method, gross] = [state.methods.get(assetId)!, terms.amount + feeAmount];
  const { mayWithdraw, isTrusted, limits } = levelOf(context, accountId);
  if (isBlocked(context, accountId)) return ["CustomerBlocked"];
  if (!mayWithdraw) return ["LevelTooLow"];
  if (terms.isManual !== (method.iban !== "")) return ["FundingMethodChanged"];
  const least = Math.max(method.minimumAmount, feeAmount + 1);
  if (gross < least) return ["BelowPayoutMinimum", least];
  const free = withdrawalId === undefined ? ask("accounts.balance", { accountId, assetId }).free : gross;
  if (gross > free) return ["NotEnoughToWithdraw", free];
  const limit = limits.find((each) => each.assetId === assetId)?.withdrawalAmount;
  const rest = limit === undefined ? Infinity : limit - earlierThatDay(context, terms, withdrawalId);
  if (gross > rest) return ["OverLevelLimit", Math.max(0, rest)];
  const [, saved] = findDestination(context, terms) ?? [];
  if (saved === undefined) return isTrusted ? undefined : ["DestinationNotSaved"];
  return (saved.usableAtUs ?? Infinity) > now ? ["DestinationTooNew", saved.usableAtUs] : undefined;
}

/** Applies everybody's rules to an open withdrawal. @returns the code of the rejection; empty if it may be paid */
export function obstacleTo(context: Looking, withdrawalId: number, row: Terms): string {
  const [name] = objectionTo(context, row, withdrawalId) ?? [];
  if (name !== undefined) return upperSnake(name);
  const answer = context.ask("accounts.check-withdrawal", { withdrawalId }, ({ code }) => code);
  if (typeof answer === "string") return answer;
  return isByDisabledUser(context, answer) ? "CUSTOMER_BLOCKED" : "";
}

export function beforePayout(payout: Payout, context: Reading): Refusal | undefined {
  const { state, reject } = context;
  const { withdrawalId, accountId, assetId } = payout;
  if (isByDisabledUser(context, payout)) return reject("CustomerBlocked");
  const row = state.withdrawals.get(withdrawalId ?? 0);
  if (row !== undefined) {
    const objection = objectionTo(context, row, withdrawalId);
    return objection && reject(...objection);
  }
  // It was requested from the accounts service.
  const isByCustomer = state.customers.get(accountId)?.principalId === payout.requestedBy;
  if (isByCustomer && !levelOf(context, accountId).isTrusted) return reject("OnlyFromWallet");
  const { iban = "", hasPayoutProvider = false } = state.methods.get(assetId) ?? {};
  return iban === "" || hasPayoutProvider || payout.isManual ? undefined : reject("PaidByFile");
}

/** Keeps customers from going round these rules through the accounts service. */
export function checkOutflow(
  { accountId }: { readonly accountId: number },
  context: Reading,
): Refusal | undefined {
  const { state, principalId, roles, reject } = context;
  const isByCustomer =
    state.customers.get(accountId)?.principalId === principalId && (roles & Role.Operator) === 0;
  return isByCustomer && !levelOf(context, accountId).isTrusted ? reject("OnlyFromWallet") : undefined;
}

/** Ends withdrawals that certainly have not reached the bank or provider. @returns their number */
export function stopUnpaid(
  { state, ask, commit }: Changing,
  accountId: number,
  note: string,
  isMeant: (withdrawal: Pick<Payout, "withdrawalId" | "assetId" | "destination">) => boolean,
): number {
  const unpaid = ask("accounts.withdrawals", { accountId })
    .withdrawals.filter(isMeant)
    .filter(({ withdrawalId, status }) => {
      const row = status === "paying" ? state.withdrawals.get(withdrawalId) : undefined;
      return status === "awaitingApproval" || (row?.isManual === true && row.batchId === 0);
    });
  for (const { withdrawalId, status } of unpaid) {
    if (status === "paying") commit("accounts.resolve-withdrawal", { withdrawalId, status: "failed", note });
    else commit("accounts.cancel-withdrawal", { accountId, withdrawalId, note });
  }
  return unpaid.length;
}

export function findDestination(
  { state }: Pick<Looking, "state">,
  { accountId, assetId, address }: Pick<Row<"destinations">, "accountId" | "assetId" | "address">,
): [number, Readonly<Row<"destinations">>] | undefined {
  return state.destinations
    .find("byAccount", { accountId })
    .find(([, row]) => row.assetId === assetId && row.address === address);
}

/** Staff may still pay out to a disabled customer. A principal that the access service does not know cannot be disabled. */
function isByDisabledUser(
  { state, ask }: Looking,
  { accountId, requestedBy }: Pick<Payout, "accountId" | "requestedBy">,
): boolean {
  if (state.customers.get(accountId)?.principalId !== requestedBy) return false;
  return !ask("access.principal", { principalId: requestedBy }, () => ({ isEnabled: true })).isEnabled;
}

function earlierThatDay(
  { state }: Looking,
  { accountId, assetId, requestedAtUs }: Terms,
  withdrawalId: number = Infinity,
): number {
  return state.withdrawals
    .find("byRequest", {
      accountId,
      assetId,
      requestedAtUs: { gte: startOfDay(requestedAtUs), lte: requestedAtUs },
    })
    .filter(
      ([id, { status }]) =>
        id < withdrawalId && status !== PayoutStatus.Failed && status !== PayoutStatus.Cancelled,
    )
    .reduce((sum, [, row]) => sum + row.amount + row.feeAmount, 0);
}
