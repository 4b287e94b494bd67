/*
 * The bank journal: every entry of the venue's bank account, once, and what became of its money.
 *
 * Invariants:
 * - The amount of an entry is its postings in force, plus what other entries itemise, plus its open amount.
 * - Nothing is posted on a guess: an automatic match needs a reference and the exact amount. All else waits for staff.
 * - A posting is undone by another one, which names who made it.
 * - Telling whether a row is a known entry takes the whole file, so the gateway does that, and logs the result. An upload
 *   writes only if no other has written since it read the journal.
 */
import type { Books, Part } from "./books.ts";
import { addToTotals, changeDay, dayKeyOf } from "./comparison.ts";
import { isDay, OPENING_DAY } from "./days.ts";
import {
  EntryState,
  type recordBalanceFields,
  type recordEntryFields,
  Target,
  type uploadFields,
} from "./journal-fields.ts";
import {
  BLANK_ENTRY,
  type Entry,
  type Head,
  headOf,
  isCounted,
  isWaiting,
  type JournalTables,
  NO_TEXTS,
  type Posting,
  POSTINGS_MAX,
  postingsInForce,
  sumOf,
  type Values,
} from "./journal-state.ts";

const { Open, Held, Decided, Settled, Duplicate } = EntryState;
/** Time for which an entry that staff have assigned keeps its texts, so that they can correct a slip. */
export const TEXTS_KEPT_US = 30 * 86_400_000_000;
/** Most waiting entries that one posting tries to match again. */
const RETRIED_MAX = 50;
const AUTOMATIC = 0;

/** The journal during one command. Each method returns a rejection, or undefined if it has succeeded. */
export class Journal<Rejection extends object> {
  constructor(
    protected readonly tables: JournalTables,
    private readonly books: Books<Rejection>,
  ) {}

  /** Adds an entry of an upload, or what the upload knows about an earlier one. It is safe to repeat. */
  record(command: Values<typeof recordEntryFields>): Rejection | undefined {
    const { uploadId: _uploadId, revision: _revision, entryId, isHeld, sumId, ...reported } = command;
    if (this.isOvertaken(command)) return this.books.rejectionOf("overtaken");
    if (entryId === 0 || reported.amount === 0 || !isDay(reported.day)) {
      return this.books.rejectionOf("badEntry");
    }
    const known = this.tables.journal.get(entryId);
    if (known === undefined) {
      const rejection = this.add(entryId, { state: isHeld ? Held : Open, ...reported });
      if (rejection !== undefined) return rejection;
    } else {
      const state = isCounted(known) || isHeld ? known.state : Open;
      if (known.day !== reported.day) this.moveTotals(known, reported.day);
      this.change(entryId, { state, ...learnt(known, reported) });
      // An upload names no file for a sum whose transfers follow, and those confirm the file instead.
      const mayBeItemised =
        reported.named.length === 0 && known.named.some(({ target }) => target === Target.File);
      if (!mayBeItemised) this.match(entryId);
    }
    if (sumId !== 0) this.itemise(sumId, entryId);
    this.takeTurn(command);
    return undefined;
  }

  recordBalance(command: Values<typeof recordBalanceFields>): Rejection | undefined {
    if (this.isOvertaken(command)) return this.books.rejectionOf("overtaken");
    if (!isDay(command.day)) return this.books.rejectionOf("badEntry");
    changeDay(this.tables, command, (before) => ({
      balance: command.balance,
      isInterim: command.isInterim && (before.isInterim || before.balance !== command.balance),
      closesFrom: [before.closesFrom, command.closesFrom].filter(isDay).sort()[0] ?? "",
    }));
    this.takeTurn(command);
    return undefined;
  }

  /** Adds an entry that is certainly new, and posts it if the product expects it. */
  add(entryId: number, given: Partial<Entry> & Pick<Entry, "amount">): Rejection | undefined {
    const { entriesMax, waitingMax } = this.books.limits;
    const entry = { ...BLANK_ENTRY, ...given, openAmount: given.amount };
    const parts = this.expectedParts(entry);
    if (parts === undefined && entry.amount > 0 && headOf(this.tables).waitingCount >= waitingMax) {
      return this.books.rejectionOf("full", waitingMax);
    }
    if (!this.makeRoom()) return this.books.rejectionOf("full", entriesMax);
    const isPosted = parts !== undefined && this.post(entryId, entry, parts, AUTOMATIC) === undefined;
    if (!isPosted) this.store(entryId, entry);
    return undefined;
  }

  /** Posts money as staff say. That also decides that a held entry is no duplicate. */
  assign(entryId: number, assigned: readonly Part[]): Rejection | undefined {
    const entry = this.tables.journal.get(entryId);
    if (entry === undefined || !isWaiting(entry)) return this.books.rejectionOf("unknownEntry", entryId);
    const parts = assigned.flatMap((part) =>
      part.target === Target.File ? this.books.unconfirmedFiles(entry.assetId, part.targetId).flat() : [part],
    );
    const open = Math.abs(entry.openAmount);
    // Only a fee that the bank has deducted goes the other way.
    const total = sumOf(parts) * Math.sign(entry.amount);
    const isWithin =
      total > 0 &&
      total <= open &&
      parts.every((part) => part.target === Target.Own || part.amount * entry.amount > 0);
    if (!isWithin) return this.books.rejectionOf("wrongAmount", open);
    if (postingsInForce(entry).length + parts.length > POSTINGS_MAX) {
      return this.books.rejectionOf("full", POSTINGS_MAX);
    }
    return this.post(entryId, entry, parts, this.books.principalId);
  }

  /** Takes back postings, as far as the product allows. Their money waits for staff again. */
  undo(entryId: number, isMeant: (posting: Posting) => boolean = () => true): Rejection | undefined {
    const { books } = this;
    const entry = this.tables.journal.get(entryId);
    if (entry === undefined) return books.rejectionOf("unknownEntry", entryId);
    const undone: Posting[] = [];
    const latestFirst = postingsInForce(entry).filter(isMeant).reverse();
    // The venue's own money comes last, so that a fee stays with a payment that the product refuses to undo.
    const isOwn = ({ target }: Posting): number => Number(target === Target.Own);
    for (const posting of latestFirst.sort((one, other) => isOwn(one) - isOwn(other))) {
      const rejection =
        posting.target === Target.Own
          ? void this.bookAsOwn(entry, -posting.amount)
          : books.undo(entryId, entry, posting);
      if (rejection !== undefined && undone.length === 0) return rejection;
      if (rejection === undefined) undone.push(posting);
    }
    if (undone.length === 0) return books.rejectionOf("nothingToUndo");
    const stamp = { isInForce: false, principalId: books.principalId, postedAtUs: books.now };
    const postings = [
      ...entry.postings.map((each) => (undone.includes(each) ? { ...each, isInForce: false } : each)),
      ...undone.map((each) => ({ ...each, ...stamp, amount: -each.amount })),
    ];
    this.change(entryId, { postings: bounded(postings), openAmount: entry.openAmount + sumOf(undone) });
    // The debit that really paid them may have come meanwhile.
    if (undone.some(({ target }) => target === Target.Payout)) this.matchWaiting(entry.amount, OPENING_DAY);
    return undefined;
  }

  /** Decides whether other entries already have the money of an entry without postings. */
  decide(entryId: number, isDuplicate: boolean): Rejection | undefined {
    const entry = this.tables.journal.get(entryId);
    if (entry === undefined) return this.books.rejectionOf("unknownEntry", entryId);
    const isUsed = entry.openAmount === 0 || entry.openAmount !== entry.amount || entry.sumId !== 0;
    if (isDuplicate && isUsed) return this.books.rejectionOf("stillPosted");
    this.conclude(entryId, isDuplicate);
    return undefined;
  }

  dropTexts(entryId: number): void {
    const entry = this.tables.journal.get(entryId);
    if (entry?.state === Decided) this.store(entryId, { ...entry, state: Settled });
  }

  /** Erases the texts of the entries that staff have assigned to a person who is being erased. */
  forget(isOfPerson: (posting: Posting) => boolean): void {
    for (const [entryId, entry] of this.tables.journal.find("byState", { state: Decided })) {
      if (postingsInForce(entry).some(isOfPerson)) this.dropTexts(entryId);
    }
  }

  protected conclude(entryId: number, isDuplicate: boolean): void {
    this.change(entryId, { state: isDuplicate ? Duplicate : Open });
    this.match(entryId);
  }

  protected match(entryId: number): void {
    const entry = this.tables.journal.get(entryId)!;
    const parts = this.expectedParts(entry);
    if (parts !== undefined) this.post(entryId, entry, parts, AUTOMATIC);
  }

  private matchWaiting(openAmount: number, firstDay: string): void {
    const where = { state: Open, openAmount, day: { gte: firstDay } };
    for (const [id] of this.tables.journal.find("byState", where, { limit: RETRIED_MAX })) this.match(id);
  }

  /** Returns the automatic match of an entry. One that staff have touched is theirs. */
  expectedParts(entry: Entry): readonly Part[] | undefined {
    const { state, postings, named, assetId, amount, openAmount } = entry;
    if (state !== Open || postings.length > 0 || named.length === 0 || openAmount !== amount) {
      return undefined;
    }
    const fits = (parts: readonly Part[]): boolean =>
      parts.length <= POSTINGS_MAX && sumOf(parts) === amount && parts.every((part) => part.amount !== 0);
    const files = named.filter(({ target }) => target === Target.File);
    if (files.length === 0) return this.books.expected(entry).find(fits);
    const hasCount = ({ length }: readonly Part[]): boolean => length === (entry.partCount || length);
    const fitting = files.map(({ targetId }) =>
      this.books.unconfirmedFiles(assetId, targetId).filter(fits).filter(hasCount),
    );
    return fitting.find(({ length }) => length === 1)?.[0];
  }

  /** Posts the parts that the product takes. @returns its rejection if it takes none */
  private post(
    entryId: number,
    entry: Entry,
    parts: readonly Part[],
    principalId: number,
  ): Rejection | undefined {
    const { books } = this;
    const posted: Posting[] = [];
    for (const part of parts) {
      const bookingId =
        part.target === Target.Own ? this.bookAsOwn(entry, part.amount) : books.post(entryId, entry, part);
      if (typeof bookingId === "number") {
        posted.push({ bookingId, isInForce: true, principalId, postedAtUs: books.now, ...part });
      } else if (posted.length === 0) return bookingId;
    }
    const postings = bounded([...entry.postings, ...posted]);
    this.change(entryId, { state: Open, postings, openAmount: entry.openAmount - sumOf(posted) }, entry);
    if (entry.amount < 0 || principalId !== AUTOMATIC) return undefined;
    // The statement with this payment's recall may have come first. An assignment may be a slip, so nothing follows from it.
    this.matchWaiting(-entry.amount, entry.day);
    return undefined;
  }

  private bookAsOwn({ assetId, day }: Entry, bankAmount: number): 0 {
    addToTotals(this.tables, { assetId, day, bankAmount, ledgerAmount: 0 });
    return 0;
  }

  private moveTotals(entry: Entry, day: string): void {
    const { assetId } = entry;
    for (const { target, amount } of postingsInForce(entry)) {
      const ledgerAmount = target === Target.Own ? 0 : amount;
      addToTotals(this.tables, { assetId, day: entry.day, bankAmount: -amount, ledgerAmount: -ledgerAmount });
      addToTotals(this.tables, { assetId, day, bankAmount: amount, ledgerAmount });
    }
  }

  /** Moves money from a collective booking to one of its transfers, so that it counts once. */
  private itemise(sumId: number, partId: number): void {
    const [sum, part] = [this.tables.journal.get(sumId), this.tables.journal.get(partId)!];
    if (sum === undefined || sumId === partId || part.sumId !== 0 || !isCounted(sum) || !isCounted(part)) {
      return;
    }
    const [itemisedAmount, openAmount] = [sum.itemisedAmount + part.amount, sum.openAmount - part.amount];
    if (!Number.isSafeInteger(itemisedAmount) || !Number.isSafeInteger(openAmount)) return;
    this.change(partId, { sumId });
    this.change(sumId, { itemisedAmount, openAmount });
  }

  /** Changes an entry, and derives the state of one that counts. */
  protected change(
    entryId: number,
    changes: Partial<Entry>,
    before: Entry = this.tables.journal.get(entryId)!,
  ): void {
    const entry = { ...before, ...changes };
    if (isCounted(entry) && entry.openAmount !== 0) entry.state = Open;
    else if (entry.state === Open) {
      const isByStaff = entry.postings.some(({ principalId }) => principalId !== AUTOMATIC);
      entry.state = isByStaff ? Decided : Settled;
      if (isByStaff) this.books.dropTextsAt(entryId, this.books.now + TEXTS_KEPT_US);
    }
    this.store(entryId, entry);
  }

  /** Stores an entry in the state that it has, and numbers a new one. */
  store(entryId: number, entry: Entry): void {
    const { tables } = this;
    const before = tables.journal.get(entryId);
    const number = before?.number ?? headOf(tables).lastNumber + 1;
    if (before === undefined) this.changeHead({ lastNumber: number });
    const changeOf = (valueOf: (each: Entry) => number): number =>
      valueOf(entry) - (before === undefined ? 0 : valueOf(before));
    const waiting = changeOf((each) => Number(isWaiting(each) && each.amount > 0));
    if (waiting !== 0) this.changeHead({ waitingCount: headOf(tables).waitingCount + waiting });
    const counted = changeOf((each) => (isCounted(each) ? each.amount - each.itemisedAmount : 0));
    // Only the uploads of earlier releases mark a balance as interim.
    if (counted !== 0 && tables.days.get(dayKeyOf(entry))?.isInterim === true) {
      changeDay(tables, entry, ({ balance }) => ({ balance: balance! + counted }));
    }
    const isOver = entry.state === Settled || entry.state === Duplicate;
    const named = entry.state === Settled ? BLANK_ENTRY.named : entry.named;
    tables.journal.set(entryId, { ...entry, number, named, ...(isOver && NO_TEXTS) });
    if (isOver) this.books.erase(entryId, entry);
  }

  /** Forgets the oldest explained entries. @returns false if there is no room for another one */
  private makeRoom(): boolean {
    const { journal } = this.tables;
    const { entriesMax, keptFromDay } = this.books.limits;
    const isFull = (): boolean => journal.size >= entriesMax;
    if (!isFull() && journal.find("byDay", { day: { lt: keptFromDay } }, { limit: 1 }).length === 0) {
      return true;
    }
    const explained = [Settled, Decided, Duplicate].flatMap((state) =>
      journal.find("byState", { state }, { limit: 2 }),
    );
    for (const [entryId, entry] of explained) {
      if (!isFull() && entry.day >= keptFromDay) continue;
      if (entry.day > headOf(this.tables).forgottenDay) this.changeHead({ forgottenDay: entry.day });
      journal.delete(entryId);
      this.books.erase(entryId, entry);
    }
    return !isFull();
  }

  private isOvertaken({ uploadId, revision }: Values<typeof uploadFields>): boolean {
    const head = headOf(this.tables);
    return uploadId !== head.uploadId && revision !== head.revision;
  }

  private takeTurn({ uploadId }: Values<typeof uploadFields>): void {
    this.changeHead({ uploadId, revision: headOf(this.tables).revision + 1 });
  }

  private changeHead(changes: Partial<Head>): void {
    this.tables.journalHead.set(0, { ...headOf(this.tables), ...changes });
  }
}

type Reported = Omit<
  Values<typeof recordEntryFields>,
  "uploadId" | "revision" | "entryId" | "isHeld" | "sumId"
>;

/** Returns what another report adds to an entry. Of one that an earlier version booked, even the amount is unknown. */
function learnt(known: Entry, reported: Reported): Partial<Entry> {
  const { traits, named, payer, purpose, iban, holder, assetId, day, amount } = reported;
  return {
    day,
    traits,
    isReturn: known.isReturn || reported.isReturn,
    partCount: reported.partCount || known.partCount,
    payer: known.payer || payer,
    purpose: known.purpose || purpose,
    ...(named.length > 0 && { named }),
    ...(known.iban === "" && known.holder === "" && { iban, holder }),
    ...(known.amount === 0 && { assetId, amount }),
  };
}

function bounded(postings: readonly Posting[]): Posting[] {
  let excess = postings.length - POSTINGS_MAX;
  return postings.filter(({ isInForce }) => isInForce || excess-- <= 0);
}
