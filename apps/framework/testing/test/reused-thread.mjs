// Runs the main modules of one history's thread after the other (history-threads.mjs). Each gets its own data and port.
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { pathToFileURL } from "node:url";
import threads from "node:worker_threads";

let runCount = 0;
os.setPriority = () => {}; // Each run would lower it further.
process.setMaxListeners(0); // Each run waits for the exit.

threads.parentPort.on("message", ({ path, workerData, port }) => {
  const anew = `?run=${++runCount}`;
  threads.workerData = { ...workerData, mainModule: workerData.mainModule + anew };
  threads.parentPort = port;
  process.exit = () => port.postMessage("exit");
  syncBuiltinESMExports();
  void import(pathToFileURL(path).href + anew);
});
