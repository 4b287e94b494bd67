// What the exchange expects from the bank, and what a match means.
import type { Books, JournalProblem, Part } from "@lockstep/domain/bank/books";
import { Journal } from "@lockstep/domain/bank/journal";
import { EntryState, Target } from "@lockstep/domain/bank/journal-fields";
import { type Entry, type Posting, postingsInForce } from "@lockstep/domain/bank/journal-state";
import type { Refusal } from "@lockstep/host/index";
import { legacy } from "./added-legacy.ts";
import { addToTotals, book, differenceIdOf } from "./books.ts";
import { dayOf, keptSince } from "./days.ts";
import { addDeposit, charge, receive, release, reverse } from "./deposits.ts";
import { type Reading, record, type Row, type Writing } from "./handlers.ts";
import { Cause, DepositStatus, DIFFERENCES_MAX, PayoutStatus, ROWS_MAX } from "./model.ts";
import { withdrawalsOfFile } from "./payment-files.ts";
import { creditReference, payoutReference } from "./references.ts";
import { isClosed } from "./standing.ts";
import { PERSONAL_DATA, PLAIN_DUPLICATES } from "./versions.ts";

export type Transfer = Pick<Entry, "assetId" | "day" | "amount">;

/** Payment files, the latest first, with which a sum that names none is compared. */
const RECENT_FILES = { reverse: true, limit: 20 };
const REJECTIONS = {
  unknownEntry: "UnknownDifference",
  badEntry: "BadBookingDay",
  wrongAmount: "EntryDoesNotFit",
  nothingToUndo: "EntryNotPosted",
  stillPosted: "EntryStillPosted",
  overtaken: "UploadOvertaken",
  full: "FundingRecordsFull",
} as const;

export const journalOf = (context: Writing): Journal<Refusal> =>
  context.version < PLAIN_DUPLICATES
    ? new legacy.GuessingJournal(context.state, new CustomerBooks(context))
    : new Journal(context.state, new CustomerBooks(context));

/** Erases the texts of the entries that staff have assigned to a customer, and of the waiting ones that name her. */
export function forgetEntriesOf(context: Writing, accountId: number): void {
  const accountOf = ({ target, targetId }: Posting): number | undefined =>
    target === Target.Payout ? context.state.withdrawals.get(targetId)?.accountId : targetId;
  journalOf(context).forget((posting) => accountOf(posting) === accountId);
  if (context.version < PERSONAL_DATA) return;
  // They keep their tokens, so that another upload of their file does not bring the texts back.
  for (const [, entry] of context.state.journal.find("byState", { state: { lte: EntryState.Held } })) {
    if (accountsOfEntry(context.state, entry).includes(accountId)) context.erase(entry.purpose);
  }
}

/** A statement of her time must not bring an erased customer's name back as a possible duplicate. */
export function forgetRepeatOfErased({ state, version, erase }: Writing, entryId: number): void {
  const entry = state.journal.get(entryId)!;
  if (version < PERSONAL_DATA || entry.state !== EntryState.Held) return;
  if (accountsOfEntry(state, entry).some((accountId) => state.customers.get(accountId)!.name === "")) {
    erase(entry.purpose);
  }
}

/** Lists the customers to whom an entry is booked, or else those whom it names. */
export function accountsOfEntry({ customers, withdrawals }: Reading["state"], entry: Entry): number[] {
  const posted = postingsInForce(entry);
  return (posted.length > 0 ? posted : entry.named)
    .flatMap(({ target, targetId }) =>
      target === Target.Payout
        ? (withdrawals.get(targetId)?.accountId ?? [])
        : target === Target.Payment
          ? targetId
          : [],
    )
    .filter((accountId) => customers.has(accountId));
}

/** Destroys the key of a singly booked entry's text, unless an entry with this content still has the text. */
export function eraseUnusedText({ state, version, erase }: Writing, contentId: number = 0): void {
  if (version < PERSONAL_DATA || contentId === 0) return;
  if (state.journal.find("byContent", { contentId }).every(([, { purpose }]) => purpose === "")) {
    erase({ contentId });
  }
}

class CustomerBooks implements Books<Refusal> {
  readonly now: number;
  readonly principalId: number;
  readonly limits: Books<Refusal>["limits"];

  constructor(private readonly context: Writing) {
    ({ now: this.now, principalId: this.principalId } = context);
    this.limits = {
      entriesMax: ROWS_MAX,
      waitingMax: DIFFERENCES_MAX,
      keptFromDay: dayOf(keptSince(this.now)),
    };
  }

  expected(entry: Entry): Part[][] {
    const { context } = this;
    const named = entry.named.find(({ target }) => target === Target.Payout) ?? entry.named[0]!;
    const isExpected =
      named.target === Target.Payout
        ? isExpectedPayout(context, entry, named.targetId)
        : named.target === Target.Payment &&
          context.state.customers.has(named.targetId) &&
          (entry.amount > 0 || reversibleDeposit(context, entry, named.targetId) !== undefined);
    return isExpected ? [[{ amount: entry.amount, ...named }]] : [];
  }

  unconfirmedFiles(assetId: number, fileId: number): Part[][] {
    const { batches, differences } = this.context.state;
    const batchIds = fileId === 0 ? batches.range({}, RECENT_FILES).map(([batchId]) => batchId) : [fileId];
    return batchIds.map((batchId) =>
      withdrawalsOfFile(this.context, batchId)
        .filter(([, row]) => row.assetId === assetId)
        .filter(
          ([id, row]) =>
            row.status === PayoutStatus.Paying || differences.get(`payout-${id}`)?.bankAmount === 0,
        )
        .map(([targetId, { amount }]) => ({ target: Target.Payout, targetId, amount: -amount })),
    );
  }

  post(entryId: number, { assetId, day }: Entry, { target, targetId, amount }: Part): number | Refusal {
    const { context } = this;
    const transfer = { assetId, day, amount };
    if (target === Target.Payout) {
      const row = context.state.withdrawals.get(targetId);
      if (row?.assetId !== assetId || !row.isManual) return context.reject("UnknownPayout");
      bookPayout(context, transfer, targetId);
      return 0;
    }
    if (!context.state.customers.has(targetId)) return context.reject("NotEnrolled", targetId);
    if (amount > 0) return bookDeposit(context, transfer, targetId);
    const depositId = reversibleDeposit(context, transfer, targetId);
    const reversalId = depositId ?? context.nextId();
    if (depositId !== undefined) bookReversal(context, day, targetId, depositId);
    else {
      const payment = { accountId: targetId, assetId, amount: -amount, reference: differenceIdOf(entryId) };
      charge(context, `reversal-${reversalId}`, payment, day);
    }
    return reversalId;
  }

  undo(entryId: number, entry: Entry, { target, targetId, amount, bookingId }: Posting): Refusal | undefined {
    const { context } = this;
    const transfer = { assetId: entry.assetId, day: entry.day, amount };
    if (target === Target.Payout) {
      unbookPayout(context, transfer, targetId);
      return undefined;
    }
    if (!context.state.customers.has(targetId)) return context.reject("NotEnrolled", targetId);
    if (amount < 0) unbookReversal(context, transfer, targetId, bookingId);
    else {
      // A recall takes any equal deposit.
      const { status = DepositStatus.Reversed } = context.state.deposits.get(bookingId) ?? {};
      const depositId =
        status === DepositStatus.Reversed ? reversibleDeposit(context, transfer, targetId) : bookingId;
      if (depositId === undefined) return context.reject("DepositAlreadyRecalled");
      reverse(context, depositId, entry.day);
    }
    record(context, targetId, `Undid the assignment of ${differenceIdOf(entryId)} to the customer`);
    return undefined;
  }

  erase(entryId: number, { payer, purpose }: Pick<Entry, "payer" | "purpose">): void {
    if (payer === "" && purpose === "") return;
    this.context.erase({ entryId });
    eraseUnusedText(this.context, this.context.state.journal.get(entryId)?.contentId);
  }

  dropTextsAt(entryId: number, timeUs: number): void {
    this.context.schedule("EntryTextsExpire", timeUs, entryId);
  }

  rejectionOf(problem: JournalProblem, value?: number): Refusal {
    return this.context.reject(REJECTIONS[problem], value);
  }
}

export function isExpectedPayout(
  { state }: Writing,
  { assetId, amount }: Transfer,
  withdrawalId: number,
): boolean {
  const row = state.withdrawals.get(withdrawalId);
  if (row?.assetId !== assetId || !row.isManual || row.amount !== Math.abs(amount)) return false;
  // Anybody can send money with this reference, but only an exported withdrawal can have bounced.
  return amount < 0 || row.status !== PayoutStatus.Paying || row.batchId !== 0;
}

/** @returns the deposit's id */
export function bookDeposit(context: Writing, transfer: Transfer, accountId: number): number {
  const [depositId = newDeposit(context, transfer, accountId)] =
    equalDeposit(context, transfer, accountId, DepositStatus.Pending) ?? [];
  context.cancel("PendingDepositExpires", depositId);
  record(context, accountId, `Booked deposit ${depositId} from a statement`);
  receive(context, depositId, transfer.day);
  return depositId;
}

export function reversibleDeposit(
  context: Writing,
  transfer: Transfer,
  accountId: number,
): number | undefined {
  const held = equalDeposit(context, transfer, accountId, DepositStatus.Held);
  return (held ?? equalDeposit(context, transfer, accountId, DepositStatus.Credited))?.[0];
}

export function bookReversal(context: Writing, day: string, accountId: number, depositId: number): void {
  record(context, accountId, `Booked the reversal of deposit ${depositId} from a statement`);
  reverse(context, depositId, day);
}

/** Gives back what a reversal has cost: the part that was written off to the venue, and the rest to the customer. */
function unbookReversal(
  context: Writing,
  { assetId, day, amount }: Transfer,
  accountId: number,
  reversalId: number,
): void {
  const { deposits, writeOffs } = context.state;
  const lost = writeOffs.get(`reversal-${reversalId}`)?.amount ?? 0;
  writeOffs.delete(`reversal-${reversalId}`);
  addToTotals(context, { assetId, day, bankAmount: lost, ledgerAmount: 0 });
  if (-amount === lost) return;
  const depositId = bookDeposit(context, { assetId, day, amount: -amount - lost }, accountId);
  // Money that the customer had is no new deposit, so no limit holds it.
  const wasHeld = deposits.has(reversalId) && deposits.get(reversalId)!.creditedAtUs === undefined;
  if (deposits.get(depositId)!.status === DepositStatus.Held && !wasHeld && !isClosed(context, accountId)) {
    release(context, depositId, accountId);
  }
}

/** Charges a customer with money out that reverses none of their deposits. */
export function chargeFor(
  context: Writing,
  reference: string,
  { assetId, day, amount }: Transfer,
  accountId: number,
): void {
  charge(context, `reversal-${reference}`, { accountId, assetId, amount: -amount, reference }, day);
}

const sideOf = (amount: number): readonly [name: string, cause: Row<"differences">["cause"]] =>
  amount < 0 ? ["payout", Cause.Payout] : ["return", Cause.Return];

/** Books the bank's side. The ledger's follows in `afterWithdrawal`; where the status allows none, the difference stays open. */
export function bookPayout(context: Writing, { assetId, day, amount }: Transfer, withdrawalId: number): void {
  const { accountId, status } = context.state.withdrawals.get(withdrawalId)!;
  const text = payoutReference(withdrawalId);
  const [name, cause] = sideOf(amount);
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
}

/** Takes back the bank's side. A withdrawal never goes back to an earlier status, so it is listed until its own entry comes. */
function unbookPayout(context: Writing, { assetId, day, amount }: Transfer, withdrawalId: number): void {
  const { differences, withdrawals } = context.state;
  const { accountId = 0 } = withdrawals.get(withdrawalId) ?? {};
  const [[name, cause], text] = [sideOf(amount), payoutReference(withdrawalId)];
  const open = differences.find("byAccount", { accountId, cause }).filter(([, row]) => row.text === text);
  const own = open.find(([, { bankAmount }]) => bankAmount === amount);
  if (own === undefined) addToTotals(context, { assetId, day, bankAmount: -amount, ledgerAmount: -amount });
  else differences.delete(own[0]);
  const { ledgerAmount = amount } = own?.[1] ?? {};
  // The withdrawal's real entry may have come meanwhile, and been listed as a second payment.
  const [differenceId = `${name}-${withdrawalId}`] = open.find((each) => each !== own) ?? [];
  book(context, differenceId, { assetId, day, cause, ledgerAmount, accountId, text });
  record(context, accountId, `Undid the ${name} of withdrawal ${withdrawalId} from a statement`);
}

export function newDeposit(context: Writing, { assetId, amount }: Transfer, accountId: number): number {
  const depositId = context.nextId();
  const reference = creditReference(accountId, depositId);
  addDeposit(context, depositId, { accountId, assetId, amount, reference });
  return depositId;
}

export function equalDeposit(
  { state }: Writing,
  { assetId, amount }: Transfer,
  accountId: number,
  status: Row<"deposits">["status"],
): [number, Row<"deposits">] | undefined {
  const where = { accountId, status, assetId, amount: Math.abs(amount) };
  return state.deposits.find("byAmount", where, { reverse: true, limit: 1 }).at(0);
}
