import { parentPort, workerData } from "node:worker_threads";
import { giveWay } from "@lockstep/cluster/thread-priority";
import { answerFromPast } from "./past-worker.ts";

// A user waits for the first answer, and only so long: the modules are loaded with the priority of commands.
await answerFromPast(workerData, parentPort!);
giveWay();
