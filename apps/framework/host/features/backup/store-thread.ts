import { parentPort, workerData } from "node:worker_threads";
import { openStore, type StoreAccess } from "./open-store.ts";
import { answerTo, movable, type StoreCall } from "./store-calls.ts";

const store = await openStore(workerData as StoreAccess);

parentPort!.on("message", (call: StoreCall) => {
  void answerTo(store, call).then((answer) => parentPort!.postMessage(answer, movable([answer.result])));
});
