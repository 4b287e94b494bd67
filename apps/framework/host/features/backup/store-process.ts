import { openStore, type StoreAccess } from "./open-store.ts";
import { answerTo, type StoreCall } from "./store-calls.ts";

// A signal to the whole group must leave the node time for its last chunk.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "SIGUSR1", "SIGUSR2"]) process.on(signal, () => {});
// An ordinary exit would wait for a call that hangs.
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));

process.once("message", (access: StoreAccess) => {
  const opened = openStore(access);
  process.on("message", (call: StoreCall) => {
    void opened.then(async (store) => process.send!(await answerTo(store, call)));
  });
});
