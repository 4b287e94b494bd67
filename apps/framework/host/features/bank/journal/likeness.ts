/*
 * Whether a row and a known entry of the same amount are one transfer. No reference can be relied on: a bank may give one only
 * in its notices, another one in each format, or the same one to a whole batch. So each answer needs evidence, and without
 * it staff decide.
 */
import { BANK_REFERENCES, Trait, type Traits } from "./traits.ts";

export type Likeness = "same" | "other" | "doubtful";

/** Most entries with one trait that a row is compared with in vain, so that equal amounts take linear time. */
export const COMPARED_MAX = 100;
const DETAILS = [Trait.EndToEnd, Trait.Account, Trait.Party];

/** True if an entry of a nearby day would have the row's day in the row's format. */
export function isRedated(day: string, row: Traits, entry: Traits): boolean {
  if (entry.isDatedOn(day, row)) return true;
  return !row.sharesFormat(entry) && !(row.isProved && entry.isProved) && row.shares(entry, Trait.ValueDay);
}

/** Compares a row with an entry of the same day that no other row of its statement is. */
export function likenessOnDay(row: Traits, entry: Traits): Likeness {
  if (isOtherPayment(row, entry)) return mayBeRelabelled(row, entry) ? "doubtful" : "other";
  const place = placeOf(row, entry);
  // Between the same balances, there is no room for both.
  if (hasOtherReference(row, entry)) return place === "overlapping" ? "doubtful" : "other";
  const hasReference = row.sharesBankReference(entry);
  if (place === "consecutive") return hasReference ? "doubtful" : "other";
  if (hasReference) return "same";
  if (hasOtherParty(row, entry)) return "other";
  if (isSumBeside(row, entry) || isSumBeside(entry, row)) return "doubtful";
  if (place === "overlapping") return "same";
  if (row.differs(entry, Trait.ValueDay)) return "doubtful";

  const hasSubject = row.shares(entry, Trait.Subject);
  if (row.differsInFormat(entry, Trait.Words)) {
    return hasSubject || row.shares(entry, Trait.Party) ? "doubtful" : "other";
  }
  if (DETAILS.some((kind) => row.differs(entry, kind))) return "doubtful";
  if (place === "apart" && row.sharesFormat(entry)) return "doubtful";
  if (row.shares(entry, Trait.EndToEnd)) return "same";
  if (!hasSubject && !row.shares(entry, Trait.Words)) {
    const isAnonymous = !row.has(Trait.Subject) && !entry.has(Trait.Subject);
    return isAnonymous && (row.isProved || entry.isProved || row.shares(entry, Trait.Party))
      ? "same"
      : "doubtful";
  }
  return !row.isProved && hasOtherCamtReference(row, entry) ? "doubtful" : "same";
}

/**
 * Compares a row with an entry of a nearby day: a notice or an export may have the value date.
 *
 * @param isContradicted true if the statements leave room for only one of them
 */
export function likenessAcrossDays(row: Traits, entry: Traits, isContradicted: boolean): Likeness {
  if (isOtherPayment(row, entry) || hasOtherReference(row, entry)) return "other";
  const [areProved, hasReference] = [row.isProved && entry.isProved, row.sharesBankReference(entry)];
  if (row.sharesFormat(entry)) {
    // Some banks count their references from 1 each day. Another format may have given the row's id to an equal transfer.
    const isLinked = hasReference || row.sharesOnlyAcrossFormats(entry, Trait.EndToEnd);
    return isLinked && !areProved ? "doubtful" : "other";
  }
  if (hasReference) return "same";
  const isAlike = [Trait.Subject, Trait.Words, ...DETAILS].some((kind) => row.shares(entry, kind));
  const mayHaveValueDate =
    !areProvedApart(row, entry) && (isUndisputed(row, entry) || row.shares(entry, Trait.EndToEnd));
  return isAlike && (isContradicted || mayHaveValueDate) ? "doubtful" : "other";
}

/** True if balances show that there is an entry on each of the two days. */
function areProvedApart(row: Traits, entry: Traits): boolean {
  if (!row.isProved || !entry.isProved) return false;
  const place = placeOf(row, entry);
  const [isExport, hasValueDay] = [
    row.isProvedByExport || entry.isProvedByExport,
    row.shares(entry, Trait.ValueDay),
  ];
  if (place === "overlapping" || (isExport && hasValueDay)) return false;
  // An MT940 statement need not have booking dates either.
  if (isExport || hasValueDay) return place === "consecutive";
  // A statement may seem to prove a part of a batch, by listing an equal single transfer on its value date.
  return row.batchTotal === 0 || row.batchTotal !== entry.batchTotal;
}

/** True if nothing speaks against one transfer. With one value date, other references may just be those of a notice. */
const isUndisputed = (row: Traits, entry: Traits): boolean =>
  !DETAILS.some((kind) => row.differs(entry, kind)) &&
  (row.shares(entry, Trait.ValueDay) || !hasOtherCamtReference(row, entry));

const hasOtherCamtReference = (row: Traits, entry: Traits): boolean =>
  BANK_REFERENCES.some((kind) => row.differsInCamt(entry, kind));

const isOtherPayment = (row: Traits, entry: Traits): boolean =>
  DETAILS.some((kind) => row.differsInFormat(entry, kind)) ||
  row.differs(entry, Trait.Subject) ||
  isOtherPart(row, entry);

const hasOtherParty = (row: Traits, entry: Traits): boolean =>
  row.differs(entry, Trait.Account) && row.differs(entry, Trait.Party);

/** The booking's reference does not tell the payers of a batch apart. */
const isOtherPart = (row: Traits, entry: Traits): boolean =>
  row.has(Trait.Batch) && hasOtherParty(row, entry) && !row.shares(entry, Trait.TransactionReference);

/** Two CSV layouts may have different texts in the payer's column. Only the transfers of a batch should share a reference. */
const mayBeRelabelled = (row: Traits, entry: Traits): boolean =>
  row.batchTotal === 0 &&
  row.sharesBankReference(entry) &&
  !hasOtherReference(row, entry) &&
  !row.differs(entry, Trait.Subject);

/** A sum is a single transfer only if its file had no other. */
const isSumBeside = (sum: Traits, single: Traits): boolean =>
  sum.has(Trait.Collective) &&
  !single.has(Trait.Collective) &&
  (single.has(Trait.Subject) || single.has(Trait.Party));

/** The transfers of a batch share the booking's reference, and differ in their own. */
const hasOtherReference = (row: Traits, entry: Traits): boolean =>
  [...BANK_REFERENCES, Trait.BatchContent].some((kind) => row.differsInFormat(entry, kind)) &&
  !row.shares(entry, Trait.TransactionReference);

/** Tells from their balances how the statements of both lie within the day; undefined unless both have balances. */
function placeOf(row: Traits, entry: Traits): "overlapping" | "consecutive" | "apart" | undefined {
  const [[own], others] = [row.spans, entry.spans];
  if (own === undefined || others.length === 0) return undefined;
  if (others.some(([before, after]) => before === own[0] || after === own[1])) return "overlapping";
  return others.some(([before, after]) => before === own[1] || after === own[0]) ? "consecutive" : "apart";
}
