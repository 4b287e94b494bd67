import { setTimeout as wait } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { wholePosition } from "@lockstep/cluster/history/history";
import { Catalog } from "@lockstep/gateway/catalog";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import type { Application } from "../../application.ts";
import { EventIntake } from "../../history/event-intake.ts";
import type { FromTaker, TakerThreadData, ToTaker } from "../../history/thread-messages.ts";
import { EventPublisher, type EventStream } from "./event-publisher.ts";
import type { TextQuestion } from "./postgres/instrument-texts.ts";
import { isPostgresUrl } from "./postgres/postgres-address.ts";
import { notePublished, readPublished } from "./published-note.ts";

/** Main module of the thread that publishes a node's events to other programs. */
export interface PublishThreadData extends TakerThreadData {
  readonly address: string;
  readonly passwordFile: string | undefined;
  readonly clusterId: number;
  readonly acceptedGapAfter: number | undefined;
}

export type FromPublisher =
  /** @param timeUs cluster time of the oldest event that waits in the thread; 0 if none does */
  | { readonly kind: "progress"; readonly position: number; readonly timeUs: number }
  | { readonly kind: "ask"; readonly id: string; readonly questions: readonly TextQuestion[] };

/** Answers "ask". The id tells an answer to a thread that has failed since. */
export interface ToPublisher {
  readonly kind: "texts";
  readonly id: string;
  readonly texts: (string | undefined)[] | Error;
}

const NOTE_MS = 1_000;
/** Size of the events that wait in memory. Later ones stay in the node's ring, and then in its log. */
const WAITING_BYTES_MAX = 16 * 2 ** 20;

const data = workerData as PublishThreadData;
const port = parentPort!;
const { application } = (await import(data.application)) as { application: Application };
const tell = (word: FromTaker | FromPublisher, memory: ArrayBuffer[] = []): void =>
  port.postMessage(word, memory);
const notice = (text: string): void => tell({ kind: "notice", text });
let notedMs = 0;
let noteTimer: NodeJS.Timeout | undefined;
const asked = new Map<string, PromiseWithResolvers<(string | undefined)[]>>();
let writing: Promise<void> | undefined;

const stream = await openStream();
const publisher = new EventPublisher({
  stream,
  catalog: new Catalog(application.protocols),
  place: readPublished(data.directory),
  acceptedGapAfter: data.acceptedGapAfter,
  notice,
  onProblem: (text) => tell({ kind: "problem", text }),
  wait: (ms) => wait(ms),
});
const intake = new EventIntake({
  ...data,
  application,
  taker: publisher,
  tell,
  async onTaken() {
    // The next events are taken while these are written, so that a slow answer makes the next write larger, not later.
    const written = flush();
    if (publisher.waitingBytes >= WAITING_BYTES_MAX) await written;
  },
  async onGap(throughPosition) {
    await flush();
    await publisher.waitForOthers(throughPosition);
    return false;
  },
  refuseGap: (end, cause) => publisher.refuseGap(end, cause),
  async onMissed() {
    await flush();
    return publisher.skipPublished();
  },
});

port.on("message", (word: ToTaker | ToPublisher) => {
  if (word.kind === "stop") void stop();
  else if (word.kind !== "texts") void intake.hear(word);
  else if (word.texts instanceof Error) asked.get(word.id)?.reject(word.texts);
  else asked.get(word.id)?.resolve(word.texts);
});
await publisher.begin();
intake.begin();

/** Loads only the driver that is needed. */
async function openStream(): Promise<EventStream> {
  const options = { ...data, notice: (text: string) => notice(`publishing: ${text}`) };
  if (!isPostgresUrl(data.address)) {
    return (await import("./nats-stream.ts")).natsStreamOf(application, options);
  }
  const { PostgresStream } = await import("./postgres/postgres-stream.ts");
  const { EventTables } = await import("./postgres/event-tables.ts");
  return new PostgresStream({
    ...options,
    url: data.address,
    logId: String(data.clusterId),
    tables: await EventTables.of(application),
    textsOf(questions) {
      const id = crypto.randomUUID();
      asked.set(id, Promise.withResolvers());
      tell({ kind: "ask", id, questions });
      return asked.get(id)!.promise.finally(() => asked.delete(id));
    },
  });
}

/** Settled when all events taken so far are written. A failure ends the thread. */
function flush(): Promise<void> {
  if (publisher.oldestWaiting === undefined && writing === undefined) return Promise.resolve(report());
  return (writing ??= write());
}

async function write(): Promise<void> {
  report();
  do await publisher.flush(report);
  while (publisher.oldestWaiting !== undefined);
  writing = undefined;
}

function report(): void {
  const { published, oldestWaiting } = publisher;
  tell({ kind: "progress", position: wholePosition(published), timeUs: oldestWaiting?.timeUs ?? 0 });
  noteSoon(published);
}

async function stop(): Promise<void> {
  intake.stop();
  port.close();
  await stream.close?.();
  process.exit(); // Ends this thread only, and with it waits for servers that are down.
}

/** Writes the note at most once a second, and also after the last events: no later ones may come. */
function noteSoon(place: EventCursor): void {
  clearTimeout(noteTimer);
  const waitMs = notedMs + NOTE_MS - performance.now();
  if (waitMs > 0) {
    noteTimer = setTimeout(noteSoon, waitMs, place);
    return;
  }
  notedMs = performance.now();
  notePublished(data.directory, place);
}
