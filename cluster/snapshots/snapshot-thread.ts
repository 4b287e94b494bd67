import { parentPort, workerData } from "node:worker_threads";
import { giveWay } from "../thread-priority.ts";

giveWay(); // Before the services are loaded and compiled: that is half of the work.
const { makeSnapshots } = await import("./snapshot-worker.ts");
await makeSnapshots(workerData, parentPort!);
