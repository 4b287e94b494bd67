import { parentPort, workerData } from "node:worker_threads";
import type { Application } from "../application.ts";
import { HistoryKeeper } from "./history-keeper.ts";
import type { HistoryThreadData, StartData, ToHistory } from "./thread-messages.ts";

/* Main module of the thread that keeps a node's history. */

const data = workerData as StartData<HistoryThreadData>;
const port = parentPort!;
const { application } = (await import(data.application)) as { application: Application };
const keeper = await HistoryKeeper.open({
  ...data,
  application,
  tell: (word, memory = []) => port.postMessage(word, memory),
  exit: () => process.exit(), // Ends this thread only, and with it waits for members and disks.
});
port.on("message", (word: ToHistory) => void keeper.hear(word));
