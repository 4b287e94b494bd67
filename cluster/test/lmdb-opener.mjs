// Usage: lmdb-opener.mjs segment|history PATH TIMES
// Opens and closes a file that often, or with 0 keeps it open for a moment. Prints a line when it is ready, and then waits for one.
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { LmdbHistoryStore } from "../dist/history/lmdb-history-store.js";
import { closeSegment, openSegment } from "../dist/log/segment.js";

const [kind, path, times] = process.argv.slice(2);

function open() {
  if (kind === "history") return new LmdbHistoryStore(path, "read");
  const segment = openSegment(path, true);
  return { close: () => closeSegment(segment) };
}

const held = times === "0" ? open() : undefined;
console.log("ready");
await once(process.stdin, "data");
for (let time = 0; time < Number(times); time++) await open().close();
if (held !== undefined) await setTimeout(100).then(() => held.close());
