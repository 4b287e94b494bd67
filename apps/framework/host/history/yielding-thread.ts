import { workerData } from "node:worker_threads";
import { giveWay } from "@lockstep/cluster/thread-priority";
import { holdExit } from "./exit-guard.ts";
import type { StartData, TakerThreadData } from "./thread-messages.ts";

const { application, mainModule, exitGuard } = workerData as StartData<TakerThreadData>;
// The node is ready already, so users wait for the first answer: the application loads with the priority of commands.
await import(application);
giveWay(); // Events can wait.
holdExit(exitGuard);
await import(mainModule);
