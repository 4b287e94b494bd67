import { on } from "node:events";
import { parentPort } from "node:worker_threads";
import { runSeed, type SeedRequest } from "./seed-run.ts";

const requests = on(parentPort!, "message") as AsyncIterable<[SeedRequest]>;
for await (const [request] of requests) parentPort!.postMessage(await runSeed(request));
