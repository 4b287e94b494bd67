/*
 * The accounts service holds the money of a withdrawal and decides its status. This adds the customer's rules and the fee.
 *
 * Invariants:
 * - Statuses arrive only through `afterWithdrawal`, so fees and books are right whichever command has changed them.
 * - A fee is held in the fee account until the withdrawal has ended, so it is there to be refunded.
 */
import type { ChangedWithdrawal } from "@lockstep/domain/accounts/accounts-hooks";
import { group, id, optional, utf8 } from "@lockstep/host/index";
import { legacy } from "./added-legacy.ts";
import { book } from "./books.ts";
import { keptSince } from "./days.ts";
import { recorded, storedAddress } from "./destinations.ts";
import { BY_GATEWAY, BY_STAFF, type Changing, command, query, record, type Row } from "./handlers.ts";
import {
  accountId,
  assetId,
  Cause,
  money,
  name,
  PAGE_ROWS,
  payeeFields,
  PayoutStatus,
  personalText,
  ROWS_MAX,
  withdrawalFields,
  withdrawalId,
} from "./model.ts";
import { payoutReference } from "./references.ts";
import { notify } from "./notices.ts";
import { findDestination, objectionTo, obstacleTo, stopUnpaid } from "./payout-check.ts";
import { settle } from "./standing.ts";
import { FIXED_FILES, NOTICES, SHARED_FACTS } from "./versions.ts";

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
      address: payeeFields.address,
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
      const address = storedAddress(context, given.address, method);
      if (address === undefined) return reject(isManual ? "BadPayoutIban" : "BadPayoutAddress");

      const [knownId, known] =
        (clientId === "" ? [] : state.withdrawals.find("byClientId", { accountId, clientId })).at(0) ?? [];
      if (known !== undefined) {
        const isSame =
          known.assetId === assetId && known.address === address && known.amount + known.feeAmount === gross;
        return isSame ? { withdrawalId: knownId!, ...known } : reject("PayoutIdTaken");
      }
      const payout = { accountId, assetId, amount: gross - feeAmount, isManual };
      const objection = objectionTo(context, { ...payout, feeAmount, address, requestedAtUs: now });
      if (objection !== undefined) return reject(...objection);
      const [, saved] = findDestination(context, { accountId, assetId, address }) ?? [];
      if (!makeRoom(context)) return reject("FundingRecordsFull", ROWS_MAX);

      if (feeAmount > 0) {
        send("accounts.transfer", { accountId, toAccountId: feeAccountId, assetId, amount: feeAmount });
        send("accounts.hold-funds", { accountId: feeAccountId, assetId, amount: feeAmount });
      }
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
        note: recorded(context, address),
      });
      return { withdrawalId, ...row };
    },
  }),

  StopWithdrawal: command({
    ...BY_STAFF,
    doc: "Ends a withdrawal that awaits its approval or its payment file, and frees amount and fee.",
    fields: { accountId, withdrawalId, note: personalText(300, "reason, for the customer") },
    handle({ accountId, withdrawalId, note }, context) {
      const count = stopUnpaid(
        context,
        accountId,
        note || "Stopped by the exchange",
        (each) => each.withdrawalId === withdrawalId,
      );
      if (count === 0) return context.reject("PayoutUnderWay");
      record(context, accountId, `Stopped withdrawal ${withdrawalId}`, note);
    },
  }),
};

export const withdrawalQueries = {
  UnsentWithdrawals: query({
    doc: "Lists the customers' withdrawals that are approved and await their payment file, with their payees.",
    fields: {
      afterId: optional(id("last withdrawal of the previous page")),
      withdrawalId: optional(id("lists only this one, which may also await its approval")),
    },
    reply: {
      withdrawals: group(PAGE_ROWS, "withdrawals, oldest first", {
        withdrawalId,
        ...withdrawalFields,
        name,
        obstacle: utf8(100, "code of the rejection that keeps it from being paid; empty for none"),
      }),
    },
    handle({ afterId = 0, withdrawalId: onlyId }, context) {
      const { withdrawals, customers } = context.state;
      const open =
        onlyId === undefined
          ? withdrawals.find(
              "byExport",
              { status: Paying, isManual: true, batchId: 0 },
              { keys: { gt: afterId }, limit: PAGE_ROWS },
            )
          : withdrawals.range({ gte: onlyId, lte: onlyId });
      return {
        withdrawals: open
          .filter(([key, row]) => key > afterId && isUnsent(row))
          .map(([withdrawalId, row]) => ({
            withdrawalId,
            ...row,
            name: customers.get(row.accountId)!.name,
            obstacle: obstacleTo(context, withdrawalId, row),
          })),
      };
    },
  }),

  CustomerWithdrawals: query({
    doc: "Lists an account's withdrawals of the last 400 days, with their fees.",
    fields: { accountId, beforeId: optional(id("last withdrawal of the previous page")) },
    reply: {
      accountId,
      withdrawals: group(PAGE_ROWS, "withdrawals, newest first", { withdrawalId, ...withdrawalFields }),
    },
    handle({ accountId, beforeId = Infinity }, { state }) {
      const rows = state.withdrawals.find(
        "byAccount",
        { accountId },
        { reverse: true, keys: { lt: beforeId }, limit: PAGE_ROWS },
      );
      return {
        accountId,
        withdrawals: rows.map(([withdrawalId, row]) => ({ withdrawalId, ...row })),
      };
    },
  }),
};

const isUnsent = ({ status, isManual, batchId }: Withdrawal): boolean =>
  status === AwaitingApproval || (status === Paying && isManual && batchId === 0);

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
  if (context.version < NOTICES ? row === undefined : !state.customers.has(accountId)) return;
  if (changedBy !== 0 && changedBy !== self) {
    publish("Acted", {
      accountId,
      principalId: changedBy,
      action: `${changed.isNew ? "Requested" : action} withdrawal ${withdrawalId}`,
      note,
    });
  }
  if (row !== undefined) {
    Object.assign(row, { status, note, changedAtUs: now });
    if (status === Completed || status === Failed || status === Cancelled) endFee(context, withdrawalId, row);
    if (status === Failed || status === Cancelled || status === Returned) settle(context, accountId);
    if (context.version < FIXED_FILES) legacy.forgetEndedBatch(context, row);
  }
  if (changed.isNew) notify(context, accountId, "requested", changed);
  if (status === Failed || status === Cancelled) notify(context, accountId, "stopped", changed);
  if (status === Returned) notify(context, accountId, "returned", changed);
}

/** An operator may have freed the hold. The withdrawal has ended all the same. */
function endFee(context: Changing, withdrawalId: number, row: Withdrawal): void {
  const { self, version, send, publish, despiteBlocks } = context;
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
  if (row.status === Completed) return;
  const refund = (): unknown =>
    send("accounts.transfer", { accountId: feeAccountId, toAccountId: accountId, assetId, amount }, report);
  if (version >= SHARED_FACTS) despiteBlocks(feeAccountId, refund);
  else refund();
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
