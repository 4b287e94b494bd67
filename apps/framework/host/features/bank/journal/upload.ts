// Reads the journal, plans an upload, and writes the plan. One that is interrupted is completed by uploading the file again.
import { setTimeout as delay } from "node:timers/promises";
import { isDay, OPENING_DAY } from "@lockstep/domain/bank/days";
import { BankFileError } from "../bank-entry.ts";
import { type DraftEntry, isCounted, NO_ID } from "./draft.ts";
import type { EntryStatus, JournalPort, KnownEntries, KnownEntry, Period, Turn } from "./journal-port.ts";
import { REPEAT_DAYS } from "./candidates.ts";
import { addDays, marksOf, type Named, type Row, type RowList, withDayAndMonthSwapped } from "./rows.ts";
import { fingerprint, Detail } from "./details.ts";
import { UploadPlan } from "./upload-plan.ts";

const IN_FLIGHT_MAX = 100;
const ATTEMPTS_MAX = 12;
const PAUSE_MS = 100;

/** What has become of a row. In a preview, a new entry that is not held is `open`. */
export type Outcome<Status> = EntryStatus & Partial<Status> & { readonly isNew: boolean };

export interface JournalUpload {
  readonly assetId: number;
  readonly lists: readonly RowList[];
  readonly isPreview: boolean;
}

/** @throws BankFileError, or a rejection of the journal */
export async function uploadToJournal<Status extends EntryStatus>(
  port: JournalPort<Status>,
  upload: JournalUpload,
): Promise<Map<Row, Outcome<Status>>> {
  const outcomes = new Map<Row, Outcome<Status>>();
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    try {
      if (await tryUpload(port, upload, outcomes)) return outcomes;
    } catch (error) {
      if ((error as { readonly code?: unknown }).code !== port.overtakenCode) throw error;
    }
    await delay(attempt * PAUSE_MS * (1 + Math.random()));
  }
  throw new BankFileError("Another statement is being booked. Upload this one again in a minute.");
}

/** @returns false if another upload has changed the journal while this one read it */
async function tryUpload<Status extends EntryStatus>(
  port: JournalPort<Status>,
  { assetId, lists, isPreview }: JournalUpload,
  outcomes: Map<Row, Outcome<Status>>,
): Promise<boolean> {
  const days = [
    ...new Set(
      lists.flatMap(({ rows, closing }) => [...rows, ...(closing ? [closing] : [])]).map(({ day }) => day),
    ),
  ].sort();
  if (days.length === 0) return true;
  let known = await readJournal(port, assetId, periodsAround(days, REPEAT_DAYS));
  // A statement may join the run of a held entry nearby, whose original may be as far from that.
  if (known?.entries.some(({ state }) => state === "held") && lists.some(({ closing }) => closing)) {
    known = await readJournal(port, assetId, periodsAround(days, 2 * REPEAT_DAYS));
  }
  if (known === undefined) return false;
  if (days[0]! <= known.forgottenDay) {
    throw new BankFileError(
      `Entries up to ${known.forgottenDay} are no longer kept, and would be booked again. Download a later period.`,
    );
  }
  const uploadId = fingerprint(known.revision, Math.random());
  const plan = new UploadPlan(lists, known, uploadId);
  const turn = { uploadId, revision: known.revision, assetId };
  const statuses = isPreview ? new Map<DraftEntry, Status>() : await write(port, turn, plan);
  for (const [row, entry] of plan.entryOf) {
    const { entryId, state, openAmount } = entry;
    const status = (state === "settled" ? undefined : statuses.get(entry)) as Partial<Status>;
    outcomes.set(row, { entryId, state, openAmount, ...status, isNew: plan.news.has(row) });
  }
  return true;
}

/** Lists where entries of these days may be: near them, on a day that was read in the other date order, or on none. */
function periodsAround(days: readonly string[], margin: number): Period[] {
  const [fromDay, toDay] = [addDays(days[0]!, -margin), addDays(days.at(-1)!, margin)];
  const swapped = days
    .map(withDayAndMonthSwapped)
    .filter((day) => isDay(day) && (day < fromDay || day > toDay));
  return [{ fromDay, toDay }, ...[OPENING_DAY, ...swapped].map((day) => ({ fromDay: day, toDay: day }))];
}

async function readJournal(
  port: JournalPort,
  assetId: number,
  periods: readonly Period[],
): Promise<KnownEntries | undefined> {
  const entries: KnownEntry[] = [];
  const closed: Period[] = [];
  let first: KnownEntries | undefined;
  for (const { fromDay, toDay } of periods) {
    let next = { fromDay, afterNumber: 0 };
    do {
      const page = await port.known({ assetId, toDay, ...next });
      if (page.revision !== (first ??= page).revision) return undefined;
      entries.push(...page.entries);
      closed.push(...page.closed);
      next = { fromDay: page.nextDay, afterNumber: page.nextNumber };
    } while (next.afterNumber !== 0);
  }
  return { ...first!, entries, closed };
}

async function write<Status extends EntryStatus>(
  port: JournalPort<Status>,
  turn: Turn,
  { changes, balances }: UploadPlan,
): Promise<Map<DraftEntry, Status>> {
  const statuses = new Map<DraftEntry, Status>();
  for (const entries of stagesOf(changes)) {
    await inBatches(entries, async (entry) => statuses.set(entry, await record(port, turn, entry)));
  }
  for (const balance of balances) await port.recordBalance({ ...turn, ...balance });
  return statuses;
}

/**
 * A sum must exist before its parts. Split debits come first: a posted credit matches the open debits of its amount again,
 * and a sum that still lacks its parts would then pay its file beside them.
 */
function stagesOf(changes: readonly DraftEntry[]): DraftEntry[][] {
  const sumIds = new Set(changes.map(({ sumId }) => sumId));
  const stageOf = ({ entryId, sumId, amount }: DraftEntry): number =>
    (amount < 0 && (sumId !== NO_ID || sumIds.has(entryId)) ? 0 : 2) + Number(sumId !== NO_ID);
  return [0, 1, 2, 3].map((stage) => changes.filter((entry) => stageOf(entry) === stage));
}

/** The log gets no name or purpose of an entry that no one will look at. */
async function record<Status extends EntryStatus>(
  port: JournalPort<Status>,
  turn: Turn,
  entry: DraftEntry,
): Promise<Status> {
  const { entryId, day, amount, originalId, sumId, contentId, bankId, row } = entry;
  const files = [...new Set(entry.details.values(Detail.File))].map((targetId): Named => ({
    target: "file",
    targetId,
  }));
  // The journal keeps the other references of an entry that this upload does not list.
  const named = isWaiting(entry) ? (row?.named ?? files) : [];
  const command = {
    entryId,
    day,
    amount,
    twinId: originalId,
    sumId,
    contentId,
    bankId,
    traits: entry.details.toString(),
    isHeld: !isCounted(entry),
    ...marksOf(row?.line),
    named,
    ...turn,
    ...(isWaiting(entry) && row?.account),
  };
  if (!isWaiting(entry) || (entry.state === "open" && named.length > 0)) {
    const status = await port.recordEntry(command);
    if (!isWaiting(entry) || !isWaiting(status)) return status;
  }
  return port.recordEntry(Object.assign({}, command, row?.texts));
}

export const isWaiting = ({ state }: Pick<EntryStatus, "state">): boolean =>
  state === "open" || state === "held";

/** Maps items with a bounded number of requests under way. After a failure, none is left. */
export async function inBatches<Item, Result>(
  items: readonly Item[],
  request: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += IN_FLIGHT_MAX) {
    const batch = items.slice(at, at + IN_FLIGHT_MAX).map(request);
    await Promise.allSettled(batch); // The next line throws the first error, once no request is under way.
    results.push(...(await Promise.all(batch)));
  }
  return results;
}
