import { HistoryDamagedError } from "./history-damage.ts";

/** LMDB's own codes are negative. These two are limits, which an intact file can reach. */
const MDB_MAP_FULL = -30_792;
const MDB_READERS_FULL = -30_790;

/** Translates an error by which LMDB rejects its file. Others, such as those of a full disk, stay as they are. */
export function fromLmdb(error: unknown): unknown {
  const { code } = error as { readonly code?: unknown };
  const isOfFile = typeof code === "number" && code < 0 && code !== MDB_MAP_FULL && code !== MDB_READERS_FULL;
  return isOfFile ? unreadable((error as Error).message) : error;
}

export function unreadable(reason: string): HistoryDamagedError {
  return new HistoryDamagedError({ reason, isContained: false });
}
