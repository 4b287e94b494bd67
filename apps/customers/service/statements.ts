/*
 * Entries of bank statements.
 *
 * Invariants:
 * - An entry is booked once, in whatever files, formats and order it comes.
 * - Nothing is booked on a guess: an entry needs a reference, and to end a payment also its exact amount. All others wait for staff.
 */
import { bool, enumOf, optional, u32, u53, whenAbsent } from "@lockstep/host/index";
import { book } from "./books.ts";
import { dayOf, isBookable, keptSince } from "./days.ts";
import { addDeposit, charge, makeRoom, receive, reverse } from "./deposits.ts";
import { BY_STAFF, command, record, type Row, type Values, type Writing } from "./handlers.ts";
import {
  accountId,
  assetId,
  Booking,
  Cause,
  day,
  DAY_US,
  DepositStatus,
  differenceFields,
  differenceId,
  note,
  PayoutStatus,
  ROWS_MAX,
  signedMoney,
  withdrawalId,
} from "./model.ts";
import { depositReference, payoutReference } from "./references.ts";

const DIFFERENCES_MAX = 100_000;
/** Time after which a pending transfer that the bank has not booked counts as reversed. */
const PENDING_US = 14 * DAY_US;

const entryFields = {
  assetId,
  day,
  amount: signedMoney("negative for money out"),
  text: differenceFields.text,
  accountId: optional(u32("account whose reference it has")),
  withdrawalId: optional(withdrawalId),
  isPending: whenAbsent(false, bool("true if the bank has not booked it yet")),
  contentId: u53("fingerprint of what is the same in all formats"),
  occurrence: whenAbsent(1, u32("counts the entries of a file that have this content, from 1")),
  bankId: whenAbsent(0, u53("fingerprint of the bank's own reference; 0 without one")),
};
type Entry = Values<typeof entryFields>;
type Transfer = Pick<Entry, "assetId" | "day" | "amount">;
type Result = (typeof Booking)[keyof typeof Booking];
const booking = enumOf("Booking", "what the entry was booked as");

export const statementCommands = {
  BookStatementEntry: command({
    doc: "Books one entry of a bank statement, unless it is known. Uploading a statement sends these.",
    fields: entryFields,
    reply: { booking },
    handle(entry, context) {
      const { state, now, reject } = context;
      const method = state.methods.get(entry.assetId);
      if (!method?.iban) return reject(method === undefined ? "NoFundingMethod" : "OtherFundingMethod");
      if (!isBookable(entry.day, now)) return reject("BadBookingDay");
      if (entry.amount === 0 || isKnown(context, entry)) return { booking: Booking.Known };
      for (const [key] of state.entries.find("byDay", { day: { lt: dayOf(keptSince(now)) } }, { limit: 2 })) {
        state.entries.delete(key);
      }
      if (state.entries.size >= ROWS_MAX || !makeRoom(context)) return reject("FundingRecordsFull", ROWS_MAX);
      if (state.differences.size >= DIFFERENCES_MAX) return reject("FundingRecordsFull", DIFFERENCES_MAX);

      const entryId = context.nextId();
      const { assetId, day, amount, text, contentId, bankId } = entry;
      state.entries.set(entryId, { day, contentId, bankId });
      const booking = entry.isPending ? notePending(context, entry) : match(context, entry);
      if (booking === Booking.Unassigned) {
        book(context, `entry-${entryId}`, {
          assetId,
          day,
          cause: Cause.Unassigned,
          bankAmount: amount,
          text,
        });
      }
      return { booking };
    },
  }),

  AssignEntry: command({
    ...BY_STAFF,
    doc: "Books an unassigned entry as a customer's deposit or reversal, or as the payment or return of a withdrawal.",
    fields: { differenceId, accountId: optional(accountId), withdrawalId: optional(withdrawalId), note },
    reply: { booking },
    handle({ differenceId, accountId, withdrawalId, note }, context) {
      const { state, reject } = context;
      const entry = state.differences.get(differenceId);
      if (entry === undefined) return reject("UnknownDifference");
      if (entry.cause !== Cause.Unassigned || (accountId === undefined) === (withdrawalId === undefined)) {
        return reject("NotAssignable");
      }
      const transfer = { assetId: entry.assetId, day: entry.day, amount: entry.bankAmount };
      state.differences.delete(differenceId);
      if (accountId === undefined) {
        const row = state.withdrawals.get(withdrawalId!);
        if (row?.assetId !== transfer.assetId || !row.isManual) return reject("UnknownPayout");
        record(context, row.accountId, `Assigned ${differenceId} to withdrawal ${withdrawalId}`, note);
        return { booking: bookPayout(context, transfer, withdrawalId!) };
      }
      if (!state.customers.has(accountId)) return reject("NotACustomer", accountId);
      record(context, accountId, `Assigned ${differenceId} to the customer`, note);
      const booking = bookForCustomer(context, transfer, accountId);
      if (booking !== Booking.Unassigned) return { booking };
      const { assetId, day, amount } = transfer;
      charge(
        context,
        `reversal-${differenceId}`,
        { accountId, assetId, amount: -amount, reference: differenceId },
        day,
      );
      return { booking: Booking.Reversal };
    },
  }),
};

export function expirePending({ key }: { readonly key: number }, context: Writing): void {
  if (context.state.deposits.get(key)?.status === DepositStatus.Pending) {
    reverse(context, key, dayOf(context.now));
  }
}

/** Equal transfers of one day differ only in the bank's reference, which CSV and MT940 lack. Without it, their number decides. */
function isKnown({ state }: Writing, { contentId, occurrence, bankId }: Entry): boolean {
  const equals = state.entries.find("byContent", { contentId }).map(([, row]) => row);
  if (bankId === 0) return equals.length >= occurrence;
  const same = equals.find((row) => row.bankId === bankId) ?? equals.find((row) => row.bankId === 0);
  if (same !== undefined) same.bankId = bankId;
  return same !== undefined;
}

function match(context: Writing, entry: Entry): Result {
  const { state } = context;
  const { assetId, amount, accountId = 0, withdrawalId = 0 } = entry;
  if (withdrawalId === 0) {
    return state.customers.has(accountId) ? bookForCustomer(context, entry, accountId) : Booking.Unassigned;
  }
  const row = state.withdrawals.get(withdrawalId);
  if (row?.assetId !== assetId || !row.isManual || row.amount !== Math.abs(amount)) return Booking.Unassigned;
  // Anybody can send money with this reference, but only an exported withdrawal can have bounced.
  const isUnsent = row.status === PayoutStatus.Paying && row.batchId === 0;
  return amount > 0 && isUnsent ? Booking.Unassigned : bookPayout(context, entry, withdrawalId);
}

function bookForCustomer(context: Writing, transfer: Transfer, accountId: number): Result {
  const { amount, day } = transfer;
  const find = (status: number): number | undefined =>
    equalDeposits(context, transfer, accountId).find(([, row]) => row.status === status)?.[0];
  if (amount > 0) {
    const depositId = find(DepositStatus.Pending) ?? newDeposit(context, transfer, accountId);
    context.cancel("PendingDepositExpires", depositId);
    record(context, accountId, `Booked deposit ${depositId} from a statement`);
    receive(context, depositId, day);
    return Booking.Deposit;
  }
  const depositId = find(DepositStatus.Held) ?? find(DepositStatus.Credited);
  if (depositId === undefined) return Booking.Unassigned;
  record(context, accountId, `Booked the reversal of deposit ${depositId} from a statement`);
  reverse(context, depositId, day);
  return Booking.Reversal;
}

/** Books the bank's side. The ledger's follows in `afterWithdrawal`; where the status allows none, the difference stays open. */
function bookPayout(context: Writing, { assetId, day, amount }: Transfer, withdrawalId: number): Result {
  const { accountId, status } = context.state.withdrawals.get(withdrawalId)!;
  const text = payoutReference(withdrawalId);
  const [name, cause, result] =
    amount < 0 ? ["payout", Cause.Payout, Booking.Payout] : ["return", Cause.Return, Booking.Return];
  book(context, `${name}-${withdrawalId}`, { assetId, day, cause, bankAmount: amount, accountId, text });
  record(context, accountId, `Booked the ${name} of withdrawal ${withdrawalId} from a statement`);
  // A return shows that it was paid, even if that statement comes later.
  if (status === PayoutStatus.Paying) {
    context.commit("accounts.resolve-withdrawal", { withdrawalId, status: "completed", note: text });
  }
  if (amount > 0 && (status === PayoutStatus.Paying || status === PayoutStatus.Completed)) {
    const returned = { withdrawalId, status: "returned", note: "Returned by the bank" } as const;
    context.commit("accounts.resolve-withdrawal", returned, ({ code }) =>
      record(context, accountId, `Could not credit the return of withdrawal ${withdrawalId}`, code),
    );
  }
  return result;
}

/** Only shows the customer that money is on its way. A recent equal deposit may be the same transfer, from another file. */
function notePending(context: Writing, entry: Entry): Result {
  const { state, now, schedule } = context;
  const { accountId = 0, amount } = entry;
  if (amount < 0 || !state.customers.has(accountId)) return Booking.Pending;
  if (!equalDeposits(context, entry, accountId).some(([, { seenAtUs }]) => seenAtUs > now - PENDING_US)) {
    schedule("PendingDepositExpires", now + PENDING_US, newDeposit(context, entry, accountId));
  }
  return Booking.Pending;
}

function newDeposit(context: Writing, { assetId, amount }: Transfer, accountId: number): number {
  const depositId = context.nextId();
  const reference = `${depositReference(accountId).replaceAll(" ", "")}/${depositId}`;
  addDeposit(context, depositId, { accountId, assetId, amount, reference });
  return depositId;
}

function equalDeposits(
  { state }: Writing,
  { assetId, amount }: Transfer,
  accountId: number,
): [number, Row<"deposits">][] {
  return state.deposits
    .find("byAccount", { accountId }, { reverse: true })
    .filter(([, row]) => row.assetId === assetId && row.amount === Math.abs(amount));
}
