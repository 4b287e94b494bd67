/*
 * Finds the rows of a file that nothing tells from an entry of the journal. This only saves staff a click, and never moves
 * money: a row that is not found here is new only if originals.ts says so. A row that is wrongly taken for an entry counts as soon
 * as one file lists both.
 */
import { daysOf, type Described, type DraftEntry, isCounted } from "./draft.ts";
import { pairUp, type Pass } from "./pair-up.ts";
import { overlaps, spansOf } from "./runs.ts";
import { BANK_IDS, intersect, Detail, type Details } from "./details.ts";

const SAME_IN_FORMAT = [...BANK_IDS, Detail.EndToEnd, Detail.Words, Detail.Account];
const SAME_EVERYWHERE = [Detail.EndToEnd, Detail.Account, Detail.Initials, Detail.BatchContent];

const by = (valuesOf: (each: Described) => readonly string[]): Pass => ({
  keysOf: (each) => valuesOf(each).map((value) => `${each.amount} ${value}`),
  test: isSame,
});
const onDay = (valuesOf: (details: Details) => readonly string[]): Pass =>
  by((each) => daysOf(each).flatMap((day) => valuesOf(each.details).map((value) => `${day} ${value}`)));
/** Of an entry that no upload has shown, only the fingerprints are known. */
const byContent = (test: (rowId: number, entryId: number) => boolean): Pass => ({
  keysOf: ({ contentId }) => (contentId === 0 ? [] : [`${contentId}`]),
  test: (row, entry) => entry.details.isEmpty && test(row.bankId, entry.bankId),
});

/** Stronger evidence comes first, so that the order of the rows decides nothing. */
const PASSES: readonly Pass[] = [
  by(({ day, details }) => details.values(Detail.TransactionId).map((id) => `${day} ${id}`)),
  by(({ day, details }) => details.bankIds.map((id) => `${day} ${id}`)),
  by(({ day, details }) => (details.isStated ? [`${day} ${details.reference}`] : [])),
  by(({ details }) => details.bankIds),
  onDay((details) => details.values(Detail.EndToEnd)),
  onDay((details) => details.values(Detail.Words)),
  onDay((details) => [details.reference]),
  by((each) =>
    [...daysOf(each), ...each.details.values(Detail.ValueDay)].map(
      (day) => `${day.slice(-5)} ${each.details.reference}`,
    ),
  ),
  by((each) => spansOf(each).map(({ day, after }) => `${day} ${after}`)),
  byContent((rowId, entryId) => rowId === entryId),
  byContent((rowId, entryId) => rowId === 0 || entryId === 0),
];

/** Every pass but those by content needs one of these in common. A value date has no year. */
const linksOf = (each: Described): string[] => [
  ...daysOf(each).map((day) => day.slice(-5)),
  ...each.details.values(Detail.ValueDay),
  ...each.details.bankIds,
];

/** Gives each entry to one row at most, because the rows of a file are different transfers. */
export function knownRows<Row extends Described>(
  rows: readonly Row[],
  entries: readonly DraftEntry[],
): Map<Row, DraftEntry> {
  // Most files have only new days, which leaves no entry for the passes to index.
  const links = new Set(entries.length > 0 ? rows.flatMap(linksOf) : []);
  const candidates = entries.filter(
    (each) => each.details.isEmpty || linksOf(each).some((link) => links.has(link)),
  );
  return pairUp(rows, [...candidates.filter(isCounted), ...candidates], PASSES);
}

function isSame(row: Described, entry: Described): boolean {
  const [a, b] = [row.details, entry.details];
  if (entry.day === row.day && b.with(a) === b) return true;
  if (b.isEmpty || SAME_IN_FORMAT.some((kind) => a.differsInFormat(b, kind))) return false;
  if (SAME_EVERYWHERE.some((kind) => a.differs(b, kind))) return false;
  if (a.reference !== b.reference && a.reference !== "" && b.reference !== "") return false;
  const hasId = intersect(a.bankIds, b.bankIds);
  const isInSpan = spansOf(row).some((span) => spansOf(entry).some((each) => overlaps(span, each)));
  const areStated = a.isStated && b.isStated;
  // One format dates a transfer one way, and some banks count their ids from 1 each day.
  const isOnDay = entry.day === row.day || b.isDatedOn(row.day, a);
  if (!isOnDay && (a.sharesFormat(b) || (areStated && !hasId))) return false;
  if (hasId) return isOnDay || !(a.isStatedByBank && b.isStatedByBank);
  if (areStated && entry.day === row.day && !isInSpan) return false;
  if (a.batchTotal !== b.batchTotal && !a.shares(b, Detail.EndToEnd)) return false;
  if ((a.has(Detail.Collective) && b.isSingle) || (b.has(Detail.Collective) && a.isSingle)) return false;
  // The entry gets the row's reference, and with it perhaps a posting, so an equal amount between the same balances is too little.
  const isOfPayer =
    a.has(Detail.Reference) === b.has(Detail.Reference) || SAME_EVERYWHERE.some((kind) => a.shares(b, kind));
  return a.reference === b.reference || (isInSpan && isOfPayer);
}
