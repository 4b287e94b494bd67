import { giveWay } from "@lockstep/cluster/thread-priority";

// A user waits for the first answer, and only so long: the modules are loaded with the priority of commands.
await import("./past-worker.ts");
giveWay();
