import { parentPort, workerData } from "node:worker_threads";
import { openStore, type StoreAccess } from "./open-store.ts";
import { movable, type StoreAnswer, type StoreCall } from "./threaded-store.ts";

const store = await openStore(workerData as StoreAccess);
const answer = (message: StoreAnswer): void => parentPort!.postMessage(message, movable([message.result]));

parentPort!.on("message", ({ id, method, args }: StoreCall) => {
  if (method === "open") return answer({ id });
  (store[method] as (...given: readonly unknown[]) => Promise<unknown>)(...args).then(
    (result) => answer({ id, result }),
    ({ code = "BACKUP_STORE", message }: NodeJS.ErrnoException) => answer({ id, error: { code, message } }),
  );
});
