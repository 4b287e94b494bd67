import { workerData } from "node:worker_threads";

// Touches each page of the memory for a copy, so that commands need not wait for the pages. The node may begin to copy
// meanwhile: adding 0 atomically changes no byte.
const PAGE_BYTES = 4_096;

const added = workerData as Uint8Array;
for (let at = 0; at < added.length; at += PAGE_BYTES) Atomics.add(added, at, 0);
