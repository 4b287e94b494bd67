// Version 1 kept the fingerprints of statement entries in `entries`, and unassigned ones in `differences`.
import { EntryState, Target } from "@lockstep/domain/bank/journal-fields";
import { BLANK_ENTRY } from "@lockstep/domain/bank/journal-state";
import { withoutTokens } from "@lockstep/domain/contract/values/personal";
import type { Refusal } from "@lockstep/host/index";
import {
  bookDeposit,
  bookPayout,
  bookReversal,
  chargeFor,
  isExpectedPayout,
  journalOf,
  reversibleDeposit,
  type Transfer,
} from "../bank-books.ts";
import { addToTotals, book, differenceIdOf, entryIdIn } from "../books.ts";
import { dayOf, keptSince } from "../days.ts";
import { makeRoom, reverse } from "../deposits.ts";
import { record, type Row, type Writing } from "../handlers.ts";
import { Booking, Cause, DIFFERENCES_MAX, ROWS_MAX } from "../model.ts";
import { notePending } from "../pending-transfers.ts";
import type { Assignment, Booked, SingleEntry } from "../statements.ts";

const LAST = { reverse: true, limit: 1 };

export function bookBeforeJournal(entry: SingleEntry, context: Writing): Booked | Refusal {
  const { state, now, reject } = context;
  if (isKnown(context, entry)) return { booking: Booking.Known };
  for (const [key] of state.entries.find("byDay", { day: { lt: dayOf(keptSince(now)) } }, { limit: 2 })) {
    state.entries.delete(key);
  }
  if (state.entries.size >= ROWS_MAX || !makeRoom(context)) return reject("FundingRecordsFull", ROWS_MAX);
  if (state.differences.size >= DIFFERENCES_MAX) return reject("FundingRecordsFull", DIFFERENCES_MAX);

  const entryId = context.nextId();
  const { assetId, day, amount, text, contentId, bankId } = entry;
  state.entries.set(entryId, { day, contentId, bankId, occurrence: countOf(context, contentId) + 1 });
  const accountId = state.customers.has(entry.accountId ?? 0) ? entry.accountId! : 0;
  if (entry.isPending) notePending(context, entry, accountId);
  const booking = entry.isPending ? Booking.Pending : match(context, entry);
  if (booking === Booking.Unassigned) {
    const side = { assetId, day, cause: Cause.Unassigned, bankAmount: amount, accountId, text };
    book(context, differenceIdOf(entryId), side);
  }
  return { booking };
}

export function assignBeforeJournal(
  { differenceId, accountId, withdrawalId, note }: Assignment,
  context: Writing,
): Booked | Refusal {
  const { state, reject } = context;
  const entry = state.differences.get(differenceId)!;
  const transfer = { assetId: entry.assetId, day: entry.day, amount: entry.bankAmount };
  addToTotals(context, { ...entry, bankAmount: 0 });
  state.differences.delete(differenceId);
  if (accountId === undefined) {
    const row = state.withdrawals.get(withdrawalId!);
    if (row?.assetId !== transfer.assetId || !row.isManual) return reject("UnknownPayout");
    record(context, row.accountId, `Assigned ${differenceId} to withdrawal ${withdrawalId}`, note);
    return { booking: bookForWithdrawal(context, transfer, withdrawalId!) };
  }
  if (!state.customers.has(accountId)) return reject("NotEnrolled", accountId);
  record(context, accountId, `Assigned ${differenceId} to the customer`, note);
  const booking = bookForCustomer(context, transfer, accountId);
  if (booking !== Booking.Unassigned) return { booking };
  chargeFor(context, differenceId, transfer, accountId);
  return { booking: Booking.Reversal };
}

export function moveUnassigned(context: Writing, key: string): void {
  const row = context.state.differences.get(key)!;
  if (row.cause !== Cause.Unassigned) return;
  const { assetId, day, bankAmount: amount, accountId, text } = row;
  const entryId = entryIdIn(key)!;
  const { contentId = 0, bankId = 0 } = context.state.entries.get(entryId) ?? {};
  const named = accountId === 0 ? [] : [{ target: Target.Payment, targetId: accountId }];
  const entry = {
    assetId,
    day,
    amount,
    openAmount: amount,
    contentId,
    bankId,
    named,
    purpose: withoutTokens(text),
  };
  journalOf(context).store(entryId, { ...BLANK_ENTRY, ...entry });
  context.state.differences.delete(key);
}

/** The last migration. Until it has emptied `entries`, nothing is booked. */
export function moveFingerprints(context: Writing, key: number): void {
  const { day, contentId, bankId } = context.state.entries.get(key)!;
  if (!context.state.journal.has(key)) {
    journalOf(context).store(key, { ...BLANK_ENTRY, day, contentId, bankId, state: EntryState.Settled });
  }
  context.state.entries.delete(key);
}

function isKnown(context: Writing, { contentId, occurrence, bankId }: SingleEntry): boolean {
  if (bankId === 0) return countOf(context, contentId) >= occurrence;
  const find = (id: number): Row<"entries"> | undefined =>
    context.state.entries.find("byBankId", { contentId, bankId: id }, LAST).at(0)?.[1];
  const same = find(bankId) ?? find(0);
  if (same !== undefined) same.bankId = bankId;
  return same !== undefined;
}

const countOf = ({ state }: Writing, contentId: number): number =>
  state.entries.find("byContent", { contentId }, LAST).at(0)?.[1].occurrence ?? 0;

function match(context: Writing, entry: SingleEntry): Booked["booking"] {
  const { accountId = 0, withdrawalId = 0 } = entry;
  if (withdrawalId === 0) {
    return context.state.customers.has(accountId)
      ? bookForCustomer(context, entry, accountId)
      : Booking.Unassigned;
  }
  return isExpectedPayout(context, entry, withdrawalId)
    ? bookForWithdrawal(context, entry, withdrawalId)
    : Booking.Unassigned;
}

function bookForWithdrawal(context: Writing, transfer: Transfer, withdrawalId: number): Booked["booking"] {
  bookPayout(context, transfer, withdrawalId);
  return transfer.amount < 0 ? Booking.Payout : Booking.Return;
}

function bookForCustomer(context: Writing, transfer: Transfer, accountId: number): Booked["booking"] {
  if (transfer.amount > 0) {
    reverseIfReported(context, transfer, accountId, bookDeposit(context, transfer, accountId));
    return Booking.Deposit;
  }
  const depositId = reversibleDeposit(context, transfer, accountId);
  if (depositId === undefined) return Booking.Unassigned;
  bookReversal(context, transfer.day, accountId, depositId);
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
