import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { viewOf } from "@lockstep/domain/contract/codec/layout";
import type { Application } from "../application.ts";
import { CommitSchedule } from "./rows/commit-schedule.ts";
import { EventIntake } from "./event-intake.ts";
import {
  historyDirectories,
  keepRows,
  projectionsLackingIn,
  projectionsNote,
} from "./rows/history-directory.ts";
import { KeptRows } from "./rows/kept-rows.ts";
import { copyFromMember } from "./rows/member-copy.ts";
import { Pace } from "./rows/pace.ts";
import { remakeRows } from "./rows/remake-rows.ts";
import { Room } from "./rows/room.ts";
import type { FromHistory, HistoryThreadData, PastPage, StartData, ToHistory } from "./thread-words.ts";

/** Main module of the thread that keeps a node's history: it turns events into rows and answers queries from them. */
const data = workerData as StartData<HistoryThreadData>;
const { directory } = data;
/** Events in one page for a subscriber that resumes. */
const PAGE_EVENTS = 500;
type Question = Extract<ToHistory, { readonly kind: "query" | "read" }>;

const port = parentPort!;
const { application } = (await import(data.application)) as { application: Application };
const notice = (text: string): void => tell({ kind: "notice", text });
const { answering, making } = historyDirectories(directory, application);
const rows = new KeptRows(directory, answering, application, notice);
/** Awaited after every other wait, before rows are used, so that work in progress does not continue after a stop. */
const goOn = (): Promise<void> | undefined => (isStopping ? FOR_EVER : undefined);
const room = new Room({ ...data, rows, notice, goOn });
const schedule = new CommitSchedule(commit, () => rows.history.gatheredBytes);
const pace = new Pace(() => data.end[0]!);
const intake = new EventIntake({
  directory,
  application,
  taker: rows,
  tell,
  async onTaken() {
    await goOn();
    schedule.changed(waiting.size > 0);
    await room.make();
    await pace.keep(rows.history.place.position, () => waiting.size > 0);
    await goOn();
  },
  onGap: copyRows,
});
/** Queries whose rows are not there yet. */
const waiting = new Map<number, Question>();
/** Schema ids of new projections. Their queries wait for the rebuild, because the old rows have nothing of them. */
const unmade = new Set(
  projectionsLackingIn(answering, application).map(({ protocol }) => protocol.contract.schemaId),
);
let remadePosition: number | undefined;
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
      if (hasRowsFor(word)) return answer(word);
      waiting.set(word.id, word);
      if (!rows.history.isCommitted) schedule.changed(true);
      return;
    case "copy":
      void giveCopy(word);
      return;
    case "forget":
      waiting.delete(word.id);
      return;
    case "stop":
      void stop();
  }
});
if (rows.history.completeSince > 0 && making === undefined) await copyRows();
tellProgress();
intake.begin();
if (making !== undefined) await remake(making);

/** Replaces the rows by those of a member with a longer history. */
async function copyRows(): Promise<boolean> {
  const { completeSince } = rows.history;
  const copy = join(directory, "history-copy");
  const isThere = await copyFromMember({
    ...data,
    application,
    completeSince: completeSince === 0 ? Number.MAX_SAFE_INTEGER : completeSince,
    directory: copy,
    notice,
  });
  await goOn();
  if (isThere) await rows.replaceBy(copy);
  await goOn();
  return isThere;
}

/** Rebuilds the rows from the log, because another version of a projection makes other rows of the same events. */
async function remake(made: string): Promise<void> {
  notice(
    "rebuilding the rows of the history for new projection versions; the old rows answer queries meanwhile",
  );
  const { completeSince } = rows.history;
  const remade = await remakeRows({
    directory,
    making: made,
    application,
    position: () => rows.history.position,
    leaveOutThrough: completeSince,
    copy: () =>
      copyFromMember({
        ...data,
        application,
        completeSince: completeSince + 1,
        directory: made,
        notice,
      }),
    onProgress: async (position) => {
      remadePosition = position;
      await new Promise((resolve) => setImmediate(resolve));
      await goOn();
    },
    notice,
  });
  await goOn();
  remadePosition = undefined;
  if (remade === "trimmed") {
    keepRows(directory, application);
    notice(
      "the log no longer reaches back to the first rows of the history: they stay as an earlier version made them",
    );
    unmade.clear();
    commit();
  }
  if (remade !== "made") return;
  await rows.replaceBy(made);
  await goOn();
  notice("rebuilt the rows of the history");
  unmade.clear();
  commit();
  intake.begin();
}

function commit(): void {
  rows.history.commit();
  tellProgress();
  for (const [id, query] of waiting) {
    if (!hasRowsFor(query)) continue;
    waiting.delete(id);
    answer(query);
  }
}

function hasRowsFor(question: Question): boolean {
  const isUnmade = question.kind === "query" && unmade.has(viewOf(question.message).getUint16(4, true));
  return !isUnmade && question.minPosition <= rows.history.position;
}

function answer(question: Question): void {
  if (question.kind === "read") return tell({ kind: "page", id: question.id, page: readPage(question) });
  const { id, message, principalId, roles } = question;
  const { history } = rows;
  const reply = history.query(message, principalId, roles, Date.now() * 1_000).slice();
  port.postMessage({ kind: "answer", id, message: reply, position: history.position }, [reply.buffer]);
}

function readPage({ channel, key, after }: Question & { kind: "read" }): PastPage {
  const events: { message: Uint8Array; position: number; step: number }[] = [];
  for (const { view, offset, length, position, step } of rows.history.events(channel).oldest(key, after)) {
    if (events.length === PAGE_EVENTS) return { events, endPosition: undefined };
    const message = new Uint8Array(view.buffer, view.byteOffset + offset, length).slice();
    events.push({ message, position, step });
  }
  return { events, endPosition: rows.history.position };
}

/** Copies the rows for a member whose history is shorter. */
async function giveCopy(request: ToHistory & { kind: "copy" }): Promise<void> {
  const { id, projections, completeSince } = request;
  const knowsMore = making === undefined && rows.history.completeSince < completeSince;
  const isThere = knowsMore && projections === projectionsNote(application);
  if (isThere) await rows.copyTo(request.directory);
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
  const { position, timeUs, completeSince } = rows.history;
  const { fileBytes: bytes } = rows.size();
  tell({ kind: "committed", state: { position, timeUs, completeSince, bytes, remadePosition } });
}

function tell(word: FromHistory, memory: ArrayBuffer[] = []): void {
  port.postMessage(word, memory);
}
