import { parentPort, workerData } from "node:worker_threads";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { type Application, historyOf } from "../application.ts";
import { CommitSchedule } from "./rows/commit-schedule.ts";
import { EventIntake } from "./event-intake.ts";
import { historyDirectories, projectionsLackingIn, projectionsNote } from "./rows/history-directory.ts";
import { KeptRows } from "./rows/kept-rows.ts";
import { Throttle } from "./rows/throttle.ts";
import { DiskQuota } from "./rows/disk-quota.ts";
import { RowsRenewal } from "./rows/rows-renewal.ts";
import type { FromHistory, HistoryThreadData, PastPage, StartData, ToHistory } from "./thread-messages.ts";

/** Main module of the thread that keeps a node's history: it turns events into rows and answers queries from them. */
const data = workerData as StartData<HistoryThreadData>;
const { directory } = data;
/** Events in one page for a subscriber that resumes. */
const PAGE_EVENTS = 500;
/** Interval at which the members are asked again for events that were left out. */
const LENGTHEN_MS = 60_000;
type Question = Extract<ToHistory, { readonly kind: "query" | "read" | "reach" }>;

const port = parentPort!;
const { application } = (await import(data.application)) as { application: Application };
const sharedChannels = new Set(
  historyOf(application).kept.flatMap(({ channel, isShared }) => (isShared ? channel : [])),
);
const notice = (text: string): void => tell({ kind: "notice", text });
const { answering, making } = historyDirectories(directory, application);
const rows = new KeptRows(directory, answering, application, notice);
/** Awaited after every other wait, before rows are used, so that work in progress does not continue after a stop. */
const goOn = (): Promise<void> | undefined => (isStopping ? FOR_EVER : undefined);
const room = new DiskQuota({ ...data, rows, notice, goOn });
const schedule = new CommitSchedule(commit, () => rows.history.gatheredBytes);
const throttle = new Throttle(() => data.end[0]!);
const intake = new EventIntake({
  directory,
  application,
  taker: rows,
  tell,
  async onTaken(replayed) {
    await goOn();
    schedule.changed(isBehindSnapshot());
    onProgress();
    await room.make();
    await throttle.keep(replayed ?? rows.history.cursor.position, () => waiting.size > 0);
    await goOn();
  },
  onGap: () => renewal.bridgeGap(),
});
const renewal: RowsRenewal = new RowsRenewal({
  ...data,
  application,
  rows,
  appliedPosition: () => data.end[0]!,
  members: () => members,
  whileIdle: (work) => intake.moveTaker(work),
  pause,
  onChange: commit,
  notice,
});
/** Queries whose rows are not there yet. */
const waiting = new Map<number, Question>();
/** Schema ids of new projections. Their queries wait for the rebuild, because the old rows have nothing of them. */
const unmade = new Set(
  projectionsLackingIn(answering, application).map(({ protocol }) => protocol.contract.schemaId),
);
let { members } = data;
/** True while the rows are of other projection versions. */
let isOutdated = making !== undefined;
/** True while the rows are checked or replaced; one such job runs at a time. */
let isRenewing = false;
let lengthenedMs = -Infinity;
/** Position of the node's newest snapshot. */
let snapshotPosition = 0;
let fileBytes = rows.size().fileBytes;
let isStopping = false;
const FOR_EVER = new Promise<void>(() => {});

port.on("message", (word: ToHistory) => {
  if (isStopping) return;
  switch (word.kind) {
    case "events":
    case "missed":
      void intake.hear(word);
      return;
    case "query":
    case "read":
    case "reach":
      if (hasRowsFor(word)) return answer(word);
      waiting.set(word.id, word);
      return;
    case "snapshot":
      snapshotPosition = word.position;
      if (isBehindSnapshot()) schedule.changed(true);
      return;
    case "copy":
      void giveCopy(word);
      return;
    case "digest":
      void giveDigest(word);
      return;
    case "repair":
      void repair(word);
      return;
    case "members":
      ({ members } = word);
      if (rows.hasLeftOut && performance.now() - lengthenedMs > LENGTHEN_MS && !isOutdated) {
        void renew(lengthen);
      }
      return;
    case "forget":
      waiting.delete(word.id);
      return;
    case "stop":
      void stop();
  }
});
await renew(async () => {
  if (rows.history.completeSince > 0 && making === undefined) await lengthen();
  tellProgress();
  intake.begin();
  if (making !== undefined) await upgrade(making);
  if (!isOutdated && !rows.history.isContiguous) await renewal.check();
});

/** Runs a job that checks or replaces the rows, unless another one is running. */
async function renew(job: () => Promise<void>): Promise<void> {
  if (isRenewing) return;
  isRenewing = true;
  await job();
  isRenewing = false;
  commit();
}

async function upgrade(made: string): Promise<void> {
  if ((await renewal.upgrade(made)) === "halted") return;
  isOutdated = false;
  unmade.clear();
  commit();
}

function lengthen(): Promise<void> {
  lengthenedMs = performance.now();
  return renewal.lengthen();
}

async function repair({ id, sources }: ToHistory & { kind: "repair" }): Promise<void> {
  let isReplaced = false;
  await renew(async () => {
    isReplaced = await renewal.repair(sources);
  });
  tell({ kind: "repaired", id, isReplaced });
}

async function giveDigest({ id, range }: ToHistory & { kind: "digest" }): Promise<void> {
  const digest = isOutdated || isRenewing ? undefined : await rows.digest(range, pause);
  tell({ kind: "digested", id, digest });
}

/** Lets the thread answer queries and take events in the middle of a long job. */
async function pause(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
  await goOn();
}

/**
 * True if a commit would bring the stored rows up to the node's snapshot. After a crash the node applies its log from there,
 * and with the next snapshot it may delete the log before it.
 */
function isBehindSnapshot(): boolean {
  const { position, taken } = rows.history;
  return position < snapshotPosition && snapshotPosition <= taken.position;
}

function commit(): void {
  rows.history.commit();
  ({ fileBytes } = rows.size());
  onProgress();
}

function onProgress(): void {
  tellProgress();
  for (const [id, query] of waiting) {
    if (!hasRowsFor(query)) continue;
    waiting.delete(id);
    answer(query);
  }
}

function hasRowsFor(question: Question): boolean {
  const isUnmade = question.kind === "query" && unmade.has(viewOf(question.message).getUint16(4, true));
  return !isUnmade && question.minPosition <= rows.history.taken.position;
}

function answer(question: Question): void {
  if (question.kind === "reach") return tell({ kind: "reached", id: question.id });
  if (question.kind === "read") return tell({ kind: "page", id: question.id, page: readPage(question) });
  const { id, message, principalId, roles } = question;
  const { history } = rows;
  const reply = history.query(message, principalId, roles, Date.now() * 1_000).slice();
  port.postMessage({ kind: "answer", id, message: reply, position: history.taken.position }, [reply.buffer]);
}

function readPage({ channel, key, after }: Question & { kind: "read" }): PastPage {
  const list = sharedChannels.has(channel) ? 0 : key;
  const events: { message: Uint8Array; position: number; step: number }[] = [];
  for (const { view, offset, length, position, step } of rows.history.events(channel).oldest(list, after)) {
    if (events.length === PAGE_EVENTS) return { events, endPosition: undefined };
    const message = new Uint8Array(view.buffer, view.byteOffset + offset, length).slice();
    events.push({ message, position, step });
  }
  return { events, endPosition: rows.history.taken.position };
}

/** Copies the rows for a member whose history is shorter. */
async function giveCopy(request: ToHistory & { kind: "copy" }): Promise<void> {
  const { id, projections, completeSince } = request;
  const knowsMore = !isOutdated && !renewal.hasHole && rows.history.completeSince < completeSince;
  const isThere = knowsMore && projections === projectionsNote(application);
  if (isThere) {
    commit();
    await rows.copyTo(request.directory);
  }
  tell({ kind: "copied", id, isThere });
}

async function stop(): Promise<void> {
  isStopping = true;
  intake.stop();
  schedule.stop();
  rows.history.commit();
  await rows.close();
  process.exit(); // Ends this thread only, and with it waits for members and disks.
}

function tellProgress(): void {
  const { position: storedPosition, taken, completeSince } = rows.history;
  const { remadePosition, hasHole } = renewal;
  const state = { ...taken, storedPosition, completeSince, bytes: fileBytes, remadePosition, hasHole };
  tell({ kind: "progress", state });
}

function tell(word: FromHistory, memory: ArrayBuffer[] = []): void {
  port.postMessage(word, memory);
}
