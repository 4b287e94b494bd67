import { type MessagePort, Worker } from "node:worker_threads";
import { makeSnapshots } from "@lockstep/cluster/snapshots/snapshot-worker";
import type { Application } from "@lockstep/host/application";
import { type ReaderThreadData, readWebhook } from "@lockstep/host/features/webhooks/webhook-reader";
import { HistoryKeeper } from "@lockstep/host/history/history-keeper";
import type { HistoryThreadData, StartData, ToHistory } from "@lockstep/host/history/thread-messages";
import { threadPort } from "@lockstep/host/history/thread-port";
import { answerFromPast } from "@lockstep/host/history/time-machine/past-worker";
import { threadMains } from "./runtime/threads.ts";
import { simulateHistoryFiles } from "./simulated-history.ts";

export const HISTORY_THREAD = "history-worker.js";
export const SNAPSHOT_THREAD = "snapshot-thread.js";

/** Lets simulated nodes start their threads, with the history on the memory store. */
export function simulateThreads(): void {
  simulateHistoryFiles();
  threadPort.start = (path, workerData) => new Worker(path, { workerData });
  threadMains
    .set(HISTORY_THREAD, keepHistory)
    .set(SNAPSHOT_THREAD, makeSnapshots)
    .set("past-thread.js", answerFromPast)
    .set("reader-thread.js", readEvents)
    .set("copy-memory-thread.js", (_, port) => port.close()); // It only touches pages.
}

async function keepHistory(data: StartData<HistoryThreadData>, port: MessagePort): Promise<void> {
  const { application } = (await import(data.application)) as { application: Application };
  const keeper = await HistoryKeeper.open({
    ...data,
    application,
    tell: (word, memory = []) => port.postMessage(word, memory),
    exit: () => port.close(),
  });
  port.on("message", (word: ToHistory) => void keeper.hear(word));
}

async function readEvents(data: StartData<ReaderThreadData>, port: MessagePort): Promise<void> {
  const hear = await readWebhook(data, (word) => port.postMessage(word));
  port.on("message", (word) => (word.kind === "stop" ? port.close() : hear(word)));
}
