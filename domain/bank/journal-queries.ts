import { LAST_DAY } from "./days.ts";
import {
  CLOSED_PERIODS_MAX,
  EntryState,
  type entryStatusFields,
  KNOWN_PAGE_MAX,
  type knownEntriesFields,
  type knownEntriesReply,
  LISTED_ENTRIES_MAX,
  LISTED_POSTINGS_MAX,
  type listEntriesFields,
  type listEntriesReply,
  Target,
} from "./journal-fields.ts";
import {
  type Entry,
  headOf,
  isCounted,
  type JournalView,
  postingsInForce,
  type Sides,
  type Values,
} from "./journal-state.ts";

/** A reply has 64 KiB, of which the other fields of a full page take 42. */
const PAGE_TRAITS_BYTES = 21_000;

/** An entry that waits for staff, as a difference. A held one does not count yet. */
export interface WaitingEntry extends Sides {
  readonly entryId: number;
  readonly entry: Entry;
}

/** Lists the entries that wait for staff, in the order of their arrival. */
export function waitingEntries({ journal }: JournalView): WaitingEntry[] {
  return journal
    .find("byState", { state: { lte: EntryState.Held } })
    .sort(([, one], [, other]) => one.number - other.number)
    .map(([entryId, entry]) => {
      const { assetId, day, openAmount } = entry;
      return { entryId, entry, assetId, day, bankAmount: isCounted(entry) ? openAmount : 0, ledgerAmount: 0 };
    });
}

export function statusOf({ journal }: JournalView, entryId: number): Values<typeof entryStatusFields> {
  const entry = journal.get(entryId)!;
  const { state, openAmount } = entry;
  return { entryId, state, openAmount, target: postingsInForce(entry).at(-1)?.target };
}

/** Finds an entry for a client that books single ones. Equal content is the same entry, unless the bank's references differ. */
export function findByFingerprints(
  { journal }: JournalView,
  { contentId, bankId }: Pick<Entry, "contentId" | "bankId">,
  occurrence: number = 1,
): number | undefined {
  const alike = journal.find("byContent", { contentId });
  const having = (id: number): number | undefined => alike.find(([, each]) => each.bankId === id)?.[0];
  return bankId === 0 ? alike[Math.max(0, occurrence - 1)]?.[0] : (having(bankId) ?? having(0));
}

/** Returns a page of what an upload needs to recognise the entries of a period. */
export function knownEntries(
  view: JournalView,
  { assetId, fromDay, afterNumber, toDay }: Values<typeof knownEntriesFields>,
): Values<typeof knownEntriesReply> {
  const { journal } = view;
  const rest = journal.find(
    "byDay",
    { day: fromDay, number: { gt: afterNumber } },
    { limit: KNOWN_PAGE_MAX },
  );
  const later = journal.find(
    "byDay",
    { day: { gt: fromDay, lte: toDay } },
    { limit: KNOWN_PAGE_MAX - rest.length },
  );
  const found = [...rest, ...later];
  let bytes = 0;
  const page = found.filter(([, { traits }]) => (bytes += traits.length) <= PAGE_TRAITS_BYTES);
  const last = page.length < found.length || page.length === KNOWN_PAGE_MAX ? page.at(-1)![1] : undefined;
  const { revision, forgottenDay } = headOf(view);
  return {
    revision,
    forgottenDay,
    nextDay: last?.day ?? "",
    nextNumber: last?.number ?? 0,
    closed: afterNumber === 0 ? closedPeriods(view, assetId, fromDay, toDay) : [],
    entries: page
      .filter(([, entry]) => entry.assetId === assetId || entry.assetId === 0)
      .map(([entryId, entry]) => ({
        entryId,
        ...entry,
        isPosted: postingsInForce(entry).length > 0,
        payoutId: postingsInForce(entry).find(({ target }) => target === Target.Payout)?.targetId ?? 0,
        isDescribed: entry.payer !== "" || entry.purpose !== "",
      })),
  };
}

function closedPeriods(
  { days }: JournalView,
  assetId: number,
  fromDay: string,
  toDay: string,
): { fromDay: string; toDay: string }[] {
  return days
    .find("byAsset", { assetId, day: { gte: fromDay } })
    .filter(([, { closesFrom }]) => closesFrom !== "" && closesFrom <= toDay)
    .slice(-CLOSED_PERIODS_MAX)
    .map(([, { closesFrom, day }]) => ({ fromDay: closesFrom, toDay: day }));
}

/** Returns a page of the journal for staff. */
export function listEntries(
  { journal }: JournalView,
  { entryId, assetId, toDay = LAST_DAY, beforeNumber }: Partial<Values<typeof listEntriesFields>>,
): Values<typeof listEntriesReply> {
  const latest = { reverse: true, limit: LISTED_ENTRIES_MAX };
  const page =
    entryId === undefined
      ? [
          ...journal.find("byDay", { day: toDay, number: { lt: beforeNumber } }, latest),
          ...journal.find("byDay", { day: { lt: toDay } }, latest),
        ].slice(0, LISTED_ENTRIES_MAX)
      : [journal.get(entryId)].flatMap((entry) => (entry === undefined ? [] : [[entryId, entry] as const]));
  // Of the entries without an amount, an earlier version has left only the fingerprints. An earlier day may have been
  // booked since, so a page of them ends the list only if no day is left.
  const isEnd = page.every(([, { amount }]) => amount === 0) && page.at(-1)?.[1].day === "";
  const last = isEnd ? undefined : page[LISTED_ENTRIES_MAX - 1]?.[1];
  const listed = page.filter(
    ([, entry]) => entry.amount !== 0 && entry.assetId === (assetId ?? entry.assetId),
  );
  return {
    nextDay: last?.day ?? "",
    nextNumber: last?.number ?? 0,
    entries: listed.map(([id, entry]) => ({ ...entry, entryId: id, postingCount: entry.postings.length })),
    postings: listed.flatMap(([id, { postings }]) =>
      postings.slice(-LISTED_POSTINGS_MAX).map((posting) => ({ ...posting, entryId: id })),
    ),
  };
}
