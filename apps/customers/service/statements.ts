/*
 * Entries of bank statements.
 *
 * Invariants:
 * - An entry is booked once, in whatever files, formats and order it comes.
 * - Nothing is booked on a guess: an entry needs a reference, and to end a payment also its exact amount. All others wait for staff.
 */
import { bool, enumOf, optional, u32, u53, whenAbsent } from "@lockstep/host/index";
import { addToTotals, book } from "./books.ts";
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

const LAST = { reverse: true, limit: 1 };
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
      state.entries.set(entryId, { day, contentId, bankId, occurrence: countOf(context, contentId) + 1 });
      const accountId = state.customers.has(entry.accountId ?? 0) ? entry.accountId! : 0;
      const booking = entry.isPending ? notePending(context, entry) : match(context, entry);
      if (booking === Booking.Unassigned) {
        book(context, `entry-${entryId}`, {
          assetId,
          day,
          cause: Cause.Unassigned,
          bankAmount: amount,
          accountId,
          text,
        });
      }
      return { booking };
    },
  }),

  AssignEntry: command({
    ...BY_STAFF,
    doc: "Books an unassigned entry as a customer's deposit or reversal, or as the payment or return of a withdrawal. Also charges a customer with a loss on a withdrawal.",
    fields: { differenceId, accountId: optional(accountId), withdrawalId: optional(withdrawalId), note },
    reply: { booking },
    handle({ differenceId, accountId, withdrawalId, note }, context) {
      const { state, reject } = context;
      const entry = state.differences.get(differenceId);
      if (entry === undefined) return reject("UnknownDifference");
      const { cause, bankAmount, ledgerAmount } = entry;
      const isLoss =
        (cause === Cause.Payout || cause === Cause.Return) &&
        bankAmount !== 0 &&
        bankAmount < ledgerAmount &&
        accountId !== undefined;
      if (
        (cause !== Cause.Unassigned && !isLoss) ||
        (accountId === undefined) === (withdrawalId === undefined)
      ) {
        return reject("NotAssignable");
      }
      const transfer = { assetId: entry.assetId, day: entry.day, amount: bankAmount - ledgerAmount };
      addToTotals(context, { ...entry, bankAmount: ledgerAmount }); // The part on which both sides agree.
      state.differences.delete(differenceId);
      if (accountId === undefined) {
        const row = state.withdrawals.get(withdrawalId!);
        if (row?.assetId !== transfer.assetId || !row.isManual) return reject("UnknownPayout");
        record(context, row.accountId, `Assigned ${differenceId} to withdrawal ${withdrawalId}`, note);
        return { booking: bookPayout(context, transfer, withdrawalId!) };
      }
      if (!state.customers.has(accountId)) return reject("NotEnrolled", accountId);
      record(context, accountId, `Assigned ${differenceId} to the customer`, note);
      const booking = isLoss ? Booking.Unassigned : bookForCustomer(context, transfer, accountId);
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
function isKnown(context: Writing, { contentId, occurrence, bankId }: Entry): boolean {
  if (bankId === 0) return countOf(context, contentId) >= occurrence;
  const find = (id: number): Row<"entries"> | undefined =>
    context.state.entries.find("byBankId", { contentId, bankId: id }, LAST).at(0)?.[1];
  const same = find(bankId) ?? find(0);
  if (same !== undefined) same.bankId = bankId;
  return same !== undefined;
}

const countOf = ({ state }: Writing, contentId: number): number =>
  state.entries.find("byContent", { contentId }, LAST).at(0)?.[1].occurrence ?? 0;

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
  const find = (status: Row<"deposits">["status"]): number | undefined =>
    equalDeposit(context, transfer, accountId, status)?.[0];
  if (amount > 0) {
    const depositId = find(DepositStatus.Pending) ?? newDeposit(context, transfer, accountId);
    context.cancel("PendingDepositExpires", depositId);
    record(context, accountId, `Booked deposit ${depositId} from a statement`);
    receive(context, depositId, day);
    reverseIfReported(context, transfer, accountId, depositId);
    return Booking.Deposit;
  }
  const depositId = find(DepositStatus.Held) ?? find(DepositStatus.Credited);
  if (depositId === undefined) return Booking.Unassigned;
  record(context, accountId, `Booked the reversal of deposit ${depositId} from a statement`);
  reverse(context, depositId, day);
  return Booking.Reversal;
}

/** The statement with a deposit's reversal may have come first. */
function reverseIfReported(
  context: Writing,
  { assetId, day, amount }: Transfer,
  accountId: number,
  depositId: number,
): void {
  const { differences } = context.state;
  const [differenceId, debit] =
    differences
      .find("byAccount", { accountId, cause: Cause.Unassigned, bankAmount: -amount })
      .find(([, row]) => row.assetId === assetId && row.day >= day) ?? [];
  if (debit === undefined) return;
  differences.delete(differenceId!);
  reverse(context, depositId, debit.day);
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
  const equals = Object.values(DepositStatus).map(
    (status) => equalDeposit(context, entry, accountId, status)?.[1],
  );
  if (!equals.some((row) => row !== undefined && row.seenAtUs > now - PENDING_US)) {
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

function equalDeposit(
  { state }: Writing,
  { assetId, amount }: Transfer,
  accountId: number,
  status: Row<"deposits">["status"],
): [number, Row<"deposits">] | undefined {
  return state.deposits
    .find("byAmount", { accountId, status, assetId, amount: Math.abs(amount) }, LAST)
    .at(0);
}
