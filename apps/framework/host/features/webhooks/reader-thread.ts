import { parentPort, workerData } from "node:worker_threads";
import type { ToTaker } from "../../history/thread-messages.ts";
import { type ReaderThreadData, readWebhook, type ToReader } from "./webhook-reader.ts";

/* Main module of the leader's thread for one webhook. */

const port = parentPort!;
const hear = await readWebhook(workerData as ReaderThreadData, (word, memory = []) =>
  port.postMessage(word, memory),
);
port.on("message", (word: ToTaker | ToReader) => {
  if (word.kind === "stop") process.exit(); // Ends this thread only. Its progress is in the log.
  hear(word);
});
