// The journal's tables. A product keeps them in its own state.
import type { FieldValues } from "../contract/contract-types.ts";
import { ascii, group, i53, u32, u53, u8, utf8 } from "../contract/fields.ts";
import { type ReadonlyTable, type Table, table } from "../contract/services/declaration/declaration.ts";
import { OPENING_DAY } from "./days.ts";
import {
  entryId,
  EntryState,
  type journalEnums,
  postingFields,
  progressFields,
  reportedFields,
  type targetFields,
  uploadFields,
} from "./journal-fields.ts";

/** Most postings in force on one entry. Those that were undone make room, the oldest first. */
export const POSTINGS_MAX = 2_000;

export const ENTRY_INDEXES = {
  byDay: ["day", "number"],
  // Entries with nothing open are thus in the order in which they are forgotten.
  byState: ["state", "openAmount", "day", "number"],
  byContent: ["contentId"],
} as const;
export const DAY_INDEXES = { byAsset: ["assetId", "day"] } as const;

export const journalTables = {
  journal: table(
    entryId,
    {
      ...reportedFields,
      ...progressFields,
      bookedOn: utf8(30, "its date as a client has written it; empty for an upload"),
      itemisedAmount: i53("part that other entries itemise"),
      postings: group(POSTINGS_MAX, "where its money went, the oldest first", postingFields),
    },
    ENTRY_INDEXES,
  ),
  journalHead: table(u8("always 0"), {
    ...uploadFields,
    lastNumber: u53("number of the newest entry"),
    waitingCount: u32("credits that wait for staff"),
    forgottenDay: ascii(10, "last day of which an entry is forgotten"),
  }),
};

export type Values<Fields> = Readonly<FieldValues<typeof journalEnums, Fields>>;
export type Entry = Values<typeof journalTables.journal.fields>;
export type Head = Values<typeof journalTables.journalHead.fields>;
export type Posting = Entry["postings"][number];
export type Named = Values<typeof targetFields>;

/** A change at the bank, and one in the product's ledger, that count on a day. */
export interface Sides {
  readonly assetId: number;
  readonly day: string;
  readonly bankAmount: number;
  readonly ledgerAmount: number;
}

/** The totals of a day's settled payments, and the balance that the bank has reported for it. */
export interface DayTotals extends Sides {
  readonly balance?: number | undefined;
  readonly closesFrom: string;
  readonly isInterim: boolean;
}

type Readable<Key, Row, Ix = {}> = Pick<ReadonlyTable<Key, Row, Ix>, "size" | "get" | "find">;
/** Rows are replaced, never changed, so that a snapshot in another thread can share them. */
interface Writable<Key, Row, Ix = {}> extends Readable<Key, Row, Ix>, Pick<Table<Key, Row>, "delete"> {
  set(key: Key, row: Row): unknown;
}

export interface JournalView {
  readonly journal: Readable<number, Entry, typeof ENTRY_INDEXES>;
  readonly journalHead: Readable<number, Head>;
  readonly days: Readable<string, DayTotals, typeof DAY_INDEXES>;
}
export interface JournalTables extends JournalView {
  readonly journal: Writable<number, Entry, typeof ENTRY_INDEXES>;
  readonly journalHead: Writable<number, Head>;
  readonly days: Writable<string, DayTotals, typeof DAY_INDEXES>;
}

export const NO_TEXTS = { payer: "", purpose: "", iban: "", holder: "" };
export const BLANK_ENTRY: Entry = {
  assetId: 0,
  isReturn: false,
  partCount: 0,
  day: OPENING_DAY,
  bookedOn: "",
  amount: 0,
  twinId: 0,
  sumId: 0,
  contentId: 0,
  bankId: 0,
  traits: "",
  named: [],
  ...NO_TEXTS,
  number: 0,
  state: EntryState.Open,
  openAmount: 0,
  itemisedAmount: 0,
  postings: [],
};
const FIRST_HEAD: Head = { uploadId: 0, revision: 0, lastNumber: 0, waitingCount: 0, forgottenDay: "" };

export const headOf = ({ journalHead }: JournalView): Head => journalHead.get(0) ?? FIRST_HEAD;

export const isWaiting = ({ state }: Entry): boolean =>
  state === EntryState.Open || state === EntryState.Held;

/** False for an entry whose money is not taken to be at the bank. */
export const isCounted = ({ state }: Entry): boolean =>
  state !== EntryState.Held && state !== EntryState.Duplicate;

export const postingsInForce = ({ postings }: Entry): Posting[] => postings.filter((each) => each.isInForce);

export const sumOf = (parts: readonly { readonly amount: number }[]): number =>
  parts.reduce((sum, { amount }) => sum + amount, 0);
