import type { RowKey, RowRange } from "@lockstep/domain/contract/projection";

/** Values in the order of their keys. Call `set` and `delete` in transactions only; reads may not see them before its end. */
export interface SortedValues<Value> {
  get(key: RowKey): Value | undefined;
  set(key: RowKey, value: Value): void;
  delete(key: RowKey): void;
  /** Reads the values of a range. Each is valid until the next one. */
  range(range: RowRange): Iterable<{ readonly key: RowKey; readonly value: Value }>;
}

/**
 * Storage of a node's history. A port with two implementations: LMDB (lmdb-history-store.ts), and memory for tests and
 * the simulator.
 */
export interface HistoryStore {
  readonly rows: SortedValues<object>;
  /** Stretches of events. */
  readonly events: SortedValues<Uint8Array>;
  /** Runs `work`. After a crash, all of its writes are there, or none. */
  transaction(work: () => void): void;
  close(): Promise<void>;
}

/** "unchecked" is the format before version 6, which earlier builds can open. */
export type HistoryFormat = "checked" | "unchecked";

/** A store in the file `data.mdb` of a directory. */
export interface HistoryFile extends HistoryStore {
  readonly format: HistoryFormat;
  /** Returns the size of rows and events, and of the whole file: it does not shrink, and fills again. */
  size(): { readonly usedBytes: number; readonly fileBytes: number };
}

/** The content of a file in one of the formats. */
export interface StoreFormat extends Omit<HistoryStore, "close"> {
  /** Reads everything, while `goesOn` returns true. @throws HistoryDamagedError */
  verify(goesOn?: () => boolean): void;
}
