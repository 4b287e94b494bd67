/*
 * The accounts service holds the money of a withdrawal and decides its status. This adds the customer's rules and the fee.
 *
 * Invariants:
 * - Statuses arrive only through `afterWithdrawal`, so fees and books are right whichever command has changed them.
 * - A fee is held in the fee account until the withdrawal has ended, so it is there to be refunded.
 */
import type { ChangedWithdrawal } from "@lockstep/domain/accounts/accounts-hooks";
import { group, id, optional, type Refusal, Role } from "@lockstep/host/index";
import { book } from "./books.ts";
import { keptSince, startOfDay } from "./days.ts";
import { addressIn, findDestination } from "./destinations.ts";
import { BY_GATEWAY, type Changing, command, query, type Reading, type Row } from "./handlers.ts";
import {
  accountId,
  address,
  assetId,
  Cause,
  money,
  PAGE_ROWS,
  PayoutStatus,
  ROWS_MAX,
  withdrawalFields,
  withdrawalId,
} from "./model.ts";
import { forgetEndedBatch } from "./payment-files.ts";
import { payoutReference } from "./references.ts";
import { isBlocked, levelOf, settle } from "./standing.ts";

const { AwaitingApproval, Paying, Unknown, Completed, Failed, Cancelled, Returned } = PayoutStatus;
type Withdrawal = Row<"withdrawals">;

/** Each status, and the action by which a person causes it. */
const CHANGES = {
  awaitingApproval: [AwaitingApproval, "Requested"],
  paying: [Paying, "Approved"],
  unknown: [Unknown, "Abandoned the payout of"],
  completed: [Completed, "Confirmed the payment of"],
  failed: [Failed, "Confirmed the failure of"],
  cancelled: [Cancelled, "Cancelled"],
  returned: [Returned, "Confirmed the return of"],
} as const;

export const withdrawalCommands = {
  StartWithdrawal: command({
    ...BY_GATEWAY,
    doc: "Requests a withdrawal for a customer who has just signed in, or whose API key may move money.",
    fields: {
      accountId,
      assetId,
      amount: money("amount that leaves the account, with the fee"),
      address,
      clientId: withdrawalFields.clientId,
    },
    reply: { withdrawalId, ...withdrawalFields },
    handle({ accountId, assetId, amount: gross, clientId, ...given }, context) {
      const { state, now, principalId, send, commit, publish, reject } = context;
      const [customer, method] = [state.customers.get(accountId), state.methods.get(assetId)];
      if (customer === undefined) return reject("NotEnrolled", accountId);
      if (method === undefined) return reject("NoFundingMethod");
      const { feeAmount, feeAccountId } = method;
      const isManual = method.iban !== "";
      const address = addressIn(given.address, method);
      if (address === undefined) return reject(isManual ? "BadPayoutIban" : "BadPayoutAddress");

      const [knownId, known] =
        (clientId === "" ? [] : state.withdrawals.find("byClientId", { accountId, clientId })).at(0) ?? [];
      if (known !== undefined) {
        const isSame =
          known.assetId === assetId && known.address === address && known.amount + known.feeAmount === gross;
        return isSame ? { withdrawalId: knownId!, ...known } : reject("PayoutIdTaken");
      }
      const refusal = checkAmount(context, accountId, assetId, gross);
      if (refusal !== undefined) return refusal;
      const [, saved] = findDestination(context, { accountId, assetId, address }) ?? [];
      if (saved === undefined && !levelOf(context, accountId).isTrusted) return reject("DestinationNotSaved");
      if (saved !== undefined && (saved.usableAtUs ?? Infinity) > now) {
        return reject("DestinationTooNew", saved.usableAtUs);
      }
      if (!makeRoom(context)) return reject("FundingRecordsFull", ROWS_MAX);

      if (feeAmount > 0) {
        send("accounts.transfer", { accountId, toAccountId: feeAccountId, assetId, amount: feeAmount });
        send("accounts.hold-funds", { accountId: feeAccountId, assetId, amount: feeAmount });
      }
      const payout = { accountId, assetId, amount: gross - feeAmount, isManual };
      const { withdrawalId, status } = commit("accounts.request-withdrawal", {
        ...payout,
        destination: address,
        requestedBy: principalId,
      });
      const row = state.withdrawals.set(withdrawalId, {
        ...payout,
        status: CHANGES[status][0],
        feeAmount,
        feeAccountId,
        address,
        holder: saved?.holder ?? customer.name,
        clientId,
        requestedAtUs: now,
        changedAtUs: now,
      });
      publish("Acted", {
        accountId,
        principalId,
        action: `Requested withdrawal ${withdrawalId}`,
        note: address,
      });
      return { withdrawalId, ...row };
    },
  }),
};

export const withdrawalQueries = {
  CustomerWithdrawals: query({
    doc: "Lists an account's withdrawals of the last 400 days, with their fees.",
    fields: { accountId, beforeId: optional(id("last withdrawal of the previous page")) },
    reply: {
      accountId,
      withdrawals: group(PAGE_ROWS, "withdrawals, newest first", { withdrawalId, ...withdrawalFields }),
    },
    handle({ accountId, beforeId = Infinity }, { state }) {
      const rows = state.withdrawals
        .find("byAccount", { accountId }, { reverse: true })
        .filter(([key]) => key < beforeId);
      return {
        accountId,
        withdrawals: rows.slice(0, PAGE_ROWS).map(([withdrawalId, row]) => ({ withdrawalId, ...row })),
      };
    },
  }),
};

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

export function afterWithdrawal(changed: ChangedWithdrawal, context: Changing): void {
  const { state, now, self, publish } = context;
  const { withdrawalId, accountId, assetId, amount, note, changedBy } = changed;
  const [status, action] = CHANGES[changed.status];
  const [row, method] = [state.withdrawals.get(withdrawalId), state.methods.get(assetId)];
  if (method !== undefined && (status === Completed || status === Returned)) {
    const [name, cause, ledgerAmount] =
      status === Completed ? ["payout", Cause.Payout, -amount] : ["return", Cause.Return, amount];
    // A provider's word is both sides. A bank's comes with its statement.
    const bankAmount = (row?.isManual ?? method.iban !== "") ? 0 : ledgerAmount;
    book(context, `${name}-${withdrawalId}`, {
      assetId,
      cause,
      ledgerAmount,
      bankAmount,
      accountId,
      text: payoutReference(withdrawalId),
    });
  }
  if (row === undefined) return;
  Object.assign(row, { status, note, changedAtUs: now });
  if (changedBy !== 0 && changedBy !== self) {
    publish("Acted", {
      accountId,
      principalId: changedBy,
      action: `${action} withdrawal ${withdrawalId}`,
      note,
    });
  }
  if (status === Completed || status === Failed || status === Cancelled) endFee(context, withdrawalId, row);
  if (status === Failed || status === Cancelled || status === Returned) settle(context, accountId);
  forgetEndedBatch(context, row);
}

/** Ends the withdrawals that certainly have not reached the bank or provider. */
export function stopUnpaid({ state, commit }: Changing, accountId: number, assetId: number): void {
  const note = "A deposit was reversed";
  for (const [withdrawalId, row] of state.withdrawals.find("byOwnStatus", {
    accountId,
    assetId,
    status: { lte: Paying },
  })) {
    if (row.status === AwaitingApproval) {
      commit("accounts.cancel-withdrawal", { accountId, withdrawalId, note });
    }
    if (row.status === Paying && row.isManual && row.batchId === 0) {
      commit("accounts.resolve-withdrawal", { withdrawalId, status: "failed", note });
    }
  }
}

function checkAmount(
  context: Reading,
  accountId: number,
  assetId: number,
  gross: number,
): Refusal | undefined {
  const { state, now, ask, reject } = context;
  const { mayWithdraw, limits } = levelOf(context, accountId);
  if (isBlocked(context, accountId)) return reject("CustomerBlocked");
  if (!mayWithdraw) return reject("LevelTooLow");
  const { feeAmount, minimumAmount } = state.methods.get(assetId)!;
  const least = Math.max(minimumAmount, feeAmount + 1);
  if (gross < least) return reject("BelowPayoutMinimum", least);
  const { free } = ask("accounts.balance", { accountId, assetId });
  if (gross > free) return reject("NotEnoughToWithdraw", free);
  const limit = limits.find((each) => each.assetId === assetId)?.withdrawalAmount;
  if (limit === undefined) return undefined;
  const rest = state.withdrawals
    .find("byRequest", { accountId, assetId, requestedAtUs: { gte: startOfDay(now) } })
    .filter(([, { status }]) => status !== Failed && status !== Cancelled)
    .reduce((left, [, row]) => left - row.amount - row.feeAmount, limit);
  return gross > rest ? reject("OverLevelLimit", Math.max(0, rest)) : undefined;
}

/** An operator may have freed the hold or suspended the fee account. The withdrawal has ended all the same. */
function endFee({ self, send, publish }: Changing, withdrawalId: number, row: Withdrawal): void {
  const { accountId, assetId, feeAccountId, feeAmount: amount } = row;
  if (amount === 0) return;
  const report = ({ code }: { readonly code: string }): void =>
    publish("Acted", {
      accountId,
      principalId: self,
      action: `Could not settle the fee of withdrawal ${withdrawalId}`,
      note: code,
    });
  send("accounts.release-funds", { accountId: feeAccountId, assetId, amount }, report);
  if (row.status !== Completed) {
    send("accounts.transfer", { accountId: feeAccountId, toAccountId: accountId, assetId, amount }, report);
  }
}

/** Forgets old withdrawals. @returns false if there is no room for another one */
function makeRoom({ state: { withdrawals }, now }: Changing): boolean {
  for (const status of [Completed, Failed, Cancelled, Returned]) {
    for (const [key, { changedAtUs }] of withdrawals.find("byAge", { status }, { limit: 2 })) {
      if (changedAtUs < keptSince(now)) withdrawals.delete(key);
    }
  }
  return withdrawals.size < ROWS_MAX;
}
