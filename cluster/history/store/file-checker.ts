import { accessSync, constants, writeSync } from "node:fs";
import { join } from "node:path";
import { LmdbHistoryStore } from "../lmdb-history-store.ts";
import type { FileCheck, FileVerdict } from "./file-check.ts";
import { HistoryDamagedError } from "./history-damage.ts";

/* Main module of the process that `checkFile` starts. */

const SLICE_MS = 1_000;
const parent = process.ppid;

try {
  report(await check(JSON.parse(process.argv[2]) as FileCheck));
} catch (error) {
  if (error instanceof HistoryDamagedError) report({ damage: error.damage });
  else writeSync(2, String(error));
}

async function check({
  directory,
  isBeforeUse = false,
  isBrief = false,
  copyTo,
}: FileCheck): Promise<FileVerdict> {
  // LMDB may also crash on a file that it is not allowed to open.
  accessSync(join(directory, "data.mdb"), isBeforeUse ? constants.R_OK | constants.W_OK : constants.R_OK);
  writeSync(1, "reading\n");
  const store = new LmdbHistoryStore(directory, isBeforeUse ? "write" : "read");
  try {
    if (copyTo !== undefined) {
      await store.copyTo(copyTo);
      return await check({ directory: copyTo });
    }
    let isPartial = false;
    let sliceEndMs = performance.now() + SLICE_MS;
    store.verify(() => {
      if (performance.now() < sliceEndMs) return !isPartial;
      sliceEndMs += SLICE_MS;
      isPartial = isBrief || process.ppid !== parent;
      return !isPartial;
    });
    store.size();
    if (isBeforeUse) tryCommit(store);
    return { isPartial };
  } finally {
    await store.close();
  }
}

/** Only a commit reads LMDB's list of free pages. */
function tryCommit(store: LmdbHistoryStore): void {
  try {
    store.transaction(() => {});
  } catch (error) {
    if (error instanceof HistoryDamagedError) throw error;
    // A full disk must not keep the history from answering. The node reports its own commits that fail.
  }
}

function report(verdict: FileVerdict): void {
  writeSync(1, `\nverdict ${JSON.stringify(verdict)}\n`);
}
