// The requests of the bank journal. bank-books.ts says what its entries mean here.
import {
  duplicateFields,
  entryId,
  entryStatusFields,
  knownEntriesFields,
  knownEntriesReply,
  listEntriesFields,
  listEntriesReply,
  recordBalanceFields,
  recordEntryFields,
  Target,
} from "@lockstep/domain/bank/journal-fields";
import {
  findByFingerprints,
  knownEntries,
  listEntries,
  statusOf,
} from "@lockstep/domain/bank/journal-queries";
import { withoutTokens } from "@lockstep/domain/contract/values/personal";
import { bool, enumOf, optional, personal, type Refusal, u32, u53, whenAbsent } from "@lockstep/host/index";
import { legacy } from "./added-legacy.ts";
import { chargeFor, eraseUnusedText, forgetRepeatOfErased, journalOf } from "./bank-books.ts";
import { addToTotals, differenceIdOf, entryIdIn } from "./books.ts";
import { isBookable } from "./days.ts";
import { makeRoom } from "./deposits.ts";
import {
  assetOf,
  BY_STAFF,
  command,
  query,
  type Reading,
  record,
  type Values,
  type Writing,
} from "./handlers.ts";
import {
  accountId,
  assetId,
  batchId,
  Booking,
  Cause,
  day,
  differenceFields,
  differenceId,
  note,
  ROWS_MAX,
  signedMoney,
  withdrawalId,
} from "./model.ts";
import { withdrawalsOfFile } from "./payment-files.ts";
import { notePending } from "./pending-transfers.ts";
import { BANK_JOURNAL, PERSONAL_DATA } from "./versions.ts";

const singleEntryFields = {
  assetId,
  day,
  amount: signedMoney("negative for money out"),
  text: personal(differenceFields.text, { of: "contentId", since: PERSONAL_DATA }),
  accountId: optional(u32("account whose reference it has")),
  withdrawalId: optional(withdrawalId),
  isPending: whenAbsent(false, bool("true if the bank has not booked it yet")),
  contentId: u53("fingerprint of what is the same in all formats"),
  occurrence: whenAbsent(1, u32("counts the entries of a file that have this content, from 1")),
  bankId: whenAbsent(0, u53("fingerprint of the bank's own reference; 0 without one")),
};
const assignmentFields = {
  differenceId,
  accountId: optional(accountId),
  withdrawalId: optional(withdrawalId),
  note,
  batchId: optional(batchId),
};
const booked = { booking: enumOf("Booking", "what the entry was booked as") };
export type SingleEntry = Values<typeof singleEntryFields>;
export type Assignment = Values<typeof assignmentFields>;
export type Booked = Values<typeof booked>;

/** The exchange pays only to saved destinations, and shows one text for a difference. */
const { payer: _payer, iban: _iban, holder: _holder, ...uploadedFields } = recordEntryFields;

export const statementCommands = {
  BookStatementEntry: command({
    doc: "Books one entry from a bank's API, unless its fingerprints are known. Files go to upload-statement.",
    fields: singleEntryFields,
    reply: booked,
    handle(entry, context) {
      const refusal = checkEntry(context, entry);
      if (refusal !== undefined) return refusal;
      const book = context.version >= BANK_JOURNAL ? bookSingle : legacy.bookBeforeJournal;
      const answer = entry.amount === 0 ? { booking: Booking.Known } : book(entry, context);
      eraseUnusedText(context, entry.contentId);
      return answer;
    },
  }),

  AssignEntry: command({
    ...BY_STAFF,
    doc: "Books a waiting entry as a customer's deposit or reversal, as the payment or return of a withdrawal, or as the sum of a payment file. Also charges a customer with a loss on a withdrawal.",
    fields: assignmentFields,
    reply: booked,
    handle(assignment, context) {
      const { differenceId, accountId, withdrawalId, batchId } = assignment;
      const [stored, entryId = 0] = [context.state.differences.get(differenceId), entryIdIn(differenceId)];
      if (stored === undefined && !context.state.journal.has(entryId)) {
        return context.reject("UnknownDifference");
      }
      if ([accountId, withdrawalId, batchId].filter((id) => id !== undefined).length !== 1) {
        return context.reject("NotAssignable");
      }
      if (stored === undefined) return assign(entryId, assignment, context);
      // @before customers 2
      if (stored.cause === Cause.Unassigned) return legacy.assignBeforeJournal(assignment, context);
      return chargeLoss(assignment, context);
    },
  }),

  RecordJournalEntry: command({
    doc: "Adds a row of a statement to the bank journal. Uploading a statement sends these.",
    fields: { ...uploadedFields, purpose: personal(differenceFields.text, { of: "entryId" }) },
    reply: entryStatusFields,
    handle(entry, context) {
      if (!makeRoom(context)) return context.reject("FundingRecordsFull", ROWS_MAX);
      const refusal =
        checkEntry(context, entry) ??
        journalOf(context).record({ payer: "", iban: "", holder: "", ...entry });
      if (refusal !== undefined) return refusal;
      forgetRepeatOfErased(context, entry.entryId);
      return statusOf(context.state, entry.entryId);
    },
  }),

  RecordJournalBalance: command({
    doc: "Records the closing balance of an uploaded statement.",
    fields: recordBalanceFields,
    handle(balance, context) {
      record(context, 0, `Reported the ${assetOf(context, balance.assetId)?.code} balance of ${balance.day}`);
      return checkEntry(context, balance) ?? journalOf(context).recordBalance(balance);
    },
  }),

  UndoEntry: command({
    ...BY_STAFF,
    doc: "Reverses what an entry was booked as. It then waits for staff again.",
    fields: { entryId, note },
    reply: entryStatusFields,
    handle({ entryId, note }, context) {
      record(context, 0, `Undid the booking of ${differenceIdOf(entryId)}`, note);
      return journalOf(context).undo(entryId) ?? statusOf(context.state, entryId);
    },
  }),

  DecideDuplicate: command({
    ...BY_STAFF,
    doc: "Says whether a waiting entry repeats money that other entries have. Either answer can be changed.",
    fields: duplicateFields,
    reply: entryStatusFields,
    handle({ entryId, isDuplicate }, context) {
      record(
        context,
        0,
        `Marked ${differenceIdOf(entryId)} as ${isDuplicate ? "a duplicate" : "no duplicate"}`,
      );
      return journalOf(context).decide(entryId, isDuplicate) ?? statusOf(context.state, entryId);
    },
  }),
};

export const statementQueries = {
  KnownJournalEntries: query({
    doc: "Lists what an upload needs to recognise the entries of a period.",
    fields: knownEntriesFields,
    reply: knownEntriesReply,
    handle(page, context) {
      // @before customers 2
      if (isMigrating(context)) return context.reject("UploadOvertaken");
      return knownEntries(context.state, page);
    },
  }),

  JournalEntries: query({
    doc: "Lists the bank's entries of the last 400 days, with what each was booked as, and by whom.",
    fields: listEntriesFields,
    reply: listEntriesReply,
    handle: (page, { state }) => listEntries(state, page),
  }),
};

function checkEntry(
  context: Reading,
  { assetId, day }: Pick<SingleEntry, "assetId" | "day">,
): Refusal | undefined {
  const method = context.state.methods.get(assetId);
  if (!method?.iban) return context.reject(method === undefined ? "NoFundingMethod" : "OtherFundingMethod");
  if (!isBookable(day, context.now)) return context.reject("BadBookingDay");
  // @before customers 2
  if (isMigrating(context)) return context.reject("UploadOvertaken");
  return undefined;
}

const isMigrating = ({ state, version }: Reading): boolean =>
  version >= BANK_JOURNAL && state.entries.size > 0;

function bookSingle(entry: SingleEntry, context: Writing): Booked | Refusal {
  const { assetId, day, amount, contentId, bankId, accountId = 0, withdrawalId = 0 } = entry;
  const knownId = findByFingerprints(context.state, entry, entry.occurrence);
  if (knownId !== undefined) {
    context.state.journal.get(knownId)!.bankId ||= bankId;
    return { booking: Booking.Known };
  }
  if (!makeRoom(context)) return context.reject("FundingRecordsFull", ROWS_MAX);
  if (entry.isPending) {
    notePending(context, entry, accountId);
    return { booking: Booking.Pending };
  }
  const named = [
    { target: Target.Payment, targetId: accountId },
    { target: Target.Payout, targetId: withdrawalId },
  ].filter(({ targetId }) => targetId !== 0);
  const entryId = context.nextId();
  const purpose = context.version < PERSONAL_DATA ? withoutTokens(entry.text) : entry.text;
  const refusal = journalOf(context).add(entryId, {
    assetId,
    day,
    amount,
    contentId,
    bankId,
    named,
    purpose,
  });
  return refusal ?? bookingOf(context, entryId);
}

function assign(entryId: number, assignment: Assignment, context: Writing): Booked | Refusal {
  const { differenceId, accountId, withdrawalId, batchId, note } = assignment;
  const { journal, withdrawals } = context.state;
  const [target, targetId, name] =
    accountId !== undefined
      ? [Target.Payment, accountId, "the customer"]
      : withdrawalId !== undefined
        ? [Target.Payout, withdrawalId, `withdrawal ${withdrawalId}`]
        : [Target.File, batchId!, `payment file ${batchId}`];
  const concernedId = accountId ?? withdrawals.get(withdrawalId ?? 0)?.accountId ?? 0;
  record(context, concernedId, `Assigned ${differenceId} to ${name}`, note);
  const { openAmount } = journal.get(entryId)!;
  const part = {
    target,
    targetId,
    amount: withdrawalId === undefined ? openAmount : partFor(context, withdrawalId, openAmount),
  };
  return journalOf(context).assign(entryId, [part]) ?? bookingOf(context, entryId);
}

/** A withdrawal takes a whole entry, with any fee of the bank, unless the entry has room for another transfer of its file. */
function partFor(context: Reading, withdrawalId: number, openAmount: number): number {
  const { batchId = 0, amount = 0 } = context.state.withdrawals.get(withdrawalId) ?? {};
  const rest = Math.abs(openAmount) - amount;
  const isSum =
    batchId !== 0 &&
    withdrawalsOfFile(context, batchId).some(([id, row]) => id !== withdrawalId && row.amount <= rest);
  return isSum ? Math.sign(openAmount) * amount : openAmount;
}

/** A loss is a withdrawal that the bank has paid twice, or a return that is credited with more than came back. */
function chargeLoss({ differenceId, accountId, note }: Assignment, context: Writing): Booked | Refusal {
  const { state, version, reject } = context;
  const difference = state.differences.get(differenceId)!;
  const { assetId, day, cause, bankAmount, ledgerAmount } = difference;
  const isLoss = (cause === Cause.Payout || cause === Cause.Return) && bankAmount < ledgerAmount;
  if (!isLoss || accountId === undefined || (bankAmount === 0 && version < BANK_JOURNAL)) {
    return reject("NotAssignable");
  }
  if (!state.customers.has(accountId)) return reject("NotEnrolled", accountId);
  addToTotals(context, { ...difference, bankAmount: ledgerAmount }); // The part on which both sides agree.
  state.differences.delete(differenceId);
  record(context, accountId, `Assigned ${differenceId} to the customer`, note);
  chargeFor(context, differenceId, { assetId, day, amount: bankAmount - ledgerAmount }, accountId);
  return { booking: Booking.Reversal };
}

function bookingOf({ state }: Writing, entryId: number): Booked {
  const [{ target }, isCredit] = [statusOf(state, entryId), state.journal.get(entryId)!.amount > 0];
  if (target === Target.Payment) return { booking: isCredit ? Booking.Deposit : Booking.Reversal };
  if (target === Target.Payout) return { booking: isCredit ? Booking.Return : Booking.Payout };
  return { booking: Booking.Unassigned };
}
