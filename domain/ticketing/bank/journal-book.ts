import { dayKeyOf } from "../../bank/comparison.ts";
import { type EntryState, Target } from "../../bank/journal-fields.ts";
import {
  DAY_INDEXES,
  type DayTotals,
  type Entry,
  ENTRY_INDEXES,
  type Head,
  type JournalTables,
} from "../../bank/journal-state.ts";
import { IndexedRows } from "../../contract/services/state/indexed-rows.ts";
import {
  flag,
  key,
  list,
  number,
  oneOf,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { personOf } from "../../contract/values/personal.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { BANK_JOURNAL, BANK_TRANSFERS } from "../ticketing-versions.ts";

/** The office's tables of the bank journal. */
export class JournalBook implements JournalTables {
  readonly journal = new IndexedRows<number, Entry>(ENTRY_INDEXES, (entry, sign) => this.count(entry, sign));
  readonly journalHead = new IndexedRows<number, Head>({});
  readonly days = new IndexedRows<string, DayTotals>(DAY_INDEXES);
  /** Mappings of CSV columns by layout id, the oldest first. */
  readonly layouts: Map<string, string> = new Map();
  private readonly accountUses = new Map<string, number>();
  private readonly returns = new Map<number, number>();

  hasAccount(iban: string): boolean {
    return this.accountUses.has(personOf(iban));
  }

  /** True if an entry is booked as the return of this refund. */
  hasReturnOf(payoutId: number): boolean {
    return this.returns.has(payoutId);
  }

  private count({ iban, postings }: Entry, sign: number): void {
    if (iban !== "") increase(this.accountUses, personOf(iban), sign);
    for (const { isInForce, target, targetId, amount } of postings) {
      if (isInForce && target === Target.Payout && amount > 0) increase(this.returns, targetId, sign);
    }
  }
}

function increase<Key>(counts: Map<Key, number>, at: Key, change: number): void {
  if (counts.set(at, (counts.get(at) ?? 0) + change).get(at) === 0) counts.delete(at);
}

const target = { target: oneOf<Target>(), targetId: number };
const storedEntries = new StoredEntity("bankEntry", {
  number: key,
  entryId: number,
  assetId: number,
  day: text,
  bookedOn: text,
  amount: number,
  isReturn: flag,
  partCount: number,
  state: oneOf<EntryState>(),
  openAmount: number,
  itemisedAmount: number,
  twinId: number,
  sumId: number,
  contentId: number,
  bankId: number,
  traits: text,
  payer: text,
  purpose: text,
  iban: text,
  holder: text,
  named: list("namedCount", target),
  postings: list("postingCount", {
    ...target,
    amount: number,
    bookingId: number,
    isInForce: flag,
    principalId: number,
    postedAtUs: number,
  }),
});
const storedHead = new StoredEntity("bankJournal", {
  uploadId: number,
  revision: number,
  lastNumber: number,
  waitingCount: number,
  forgottenDay: text,
});
const storedDays = new StoredEntity("bankDay", {
  rank: key,
  assetId: number,
  day: text,
  bankAmount: number,
  ledgerAmount: number,
  hasBalance: flag,
  balance: number,
  closesFrom: text,
  isInterim: flag,
});
const versions = { since: BANK_JOURNAL };

export const journalParts: readonly StatePart<TicketingState>[] = [
  partOf(
    storedEntries,
    ({ office }) => Array.from(office.bank.journal.all(), ([entryId, entry]) => ({ entryId, ...entry })),
    ({ office }, { entryId, ...entry }) => office.bank.journal.set(entryId, entry),
    versions,
  ),
  partOf(
    storedHead,
    ({ office }) => Array.from(office.bank.journalHead.all(), ([, head]) => head),
    ({ office }, head) => office.bank.journalHead.set(0, head),
    versions,
  ),
  partOf(
    storedDays,
    ({ office }) =>
      office.bank.days.find("byAsset").map(([, day], rank) => ({
        ...day,
        rank,
        hasBalance: day.balance !== undefined,
        balance: day.balance ?? 0,
      })),
    ({ office }, { rank: _rank, hasBalance, balance, ...day }) =>
      office.bank.days.set(dayKeyOf(day), hasBalance ? { ...day, balance } : day),
    versions,
  ),
];

export const layoutsPart: StatePart<TicketingState> = partOf(
  new StoredEntity("bankLayout", { age: key, layoutId: text, mapping: text }),
  ({ office }) => Array.from(office.bank.layouts, ([layoutId, mapping], age) => ({ age, layoutId, mapping })),
  ({ office }, { layoutId, mapping }) => office.bank.layouts.set(layoutId, mapping),
  { since: BANK_TRANSFERS },
);
