import { workerData } from "node:worker_threads";
import { giveWay } from "@lockstep/cluster/thread-priority";
import type { StartData, TakerThreadData } from "./thread-messages.ts";

giveWay(); // Events can wait: commands have priority, also while the application's modules are loaded and compiled.
await import((workerData as StartData<TakerThreadData>).mainModule);
