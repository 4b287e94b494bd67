import { mkdirSync } from "node:fs";
import { type Database, open, type RootDatabase } from "lmdb";
import type { RowKey, RowRange } from "@lockstep/domain/contract/projection";
import { checkAddressSpace, HISTORY_MAP_BYTES } from "../log/disk/address-space.ts";
import type { HistoryStore, SortedValues } from "./history-store.ts";

interface FileStats {
  readonly pageSize: number;
  readonly lastPageNumber: number;
}

interface TreeStats {
  readonly treeBranchPageCount: number;
  readonly treeLeafPageCount: number;
  readonly overflowPages: number;
}

/**
 * Stores the history in an LMDB environment of its own. The history is derived from the log, so a commit need not wait
 * for the disk: `overlappingSync` makes it visible at once, and durable in order.
 */
export class LmdbHistoryStore implements HistoryStore {
  readonly rows: LmdbValues<object>;
  readonly events: LmdbValues<Uint8Array>;
  private readonly root: RootDatabase;
  /** Settled when all copies so far have ended. */
  private copies: Promise<unknown> = Promise.resolve();

  /** @param access "read" needs an existing history, and works on a read-only disk */
  constructor(directory: string, access: "read" | "write" = "write") {
    const readOnly = access === "read";
    checkAddressSpace(HISTORY_MAP_BYTES, "the history");
    if (!readOnly) mkdirSync(directory, { recursive: true });
    this.root = open({
      path: directory,
      noSubdir: false, // Also when the directory's name has a dot.
      overlappingSync: !readOnly,
      readOnly,
      maxDbs: 2,
      mapSize: HISTORY_MAP_BYTES,
      cache: false,
    });
    this.rows = new LmdbValues<object>(this.root.openDB({ name: "rows", encoding: "msgpack" }));
    this.events = new LmdbValues<Uint8Array>(this.root.openDB({ name: "events", encoding: "binary" }));
  }

  transaction(work: () => void): void {
    this.root.transactionSync(work);
  }

  /** Returns the size of rows and events, and of the whole file: it does not shrink, and fills again. */
  size(): { readonly usedBytes: number; readonly fileBytes: number } {
    const root = this.root.getStats() as FileStats;
    const pages = [this.rows, this.events].reduce((sum, { pageCount }) => sum + pageCount, 0);
    return { usedBytes: pages * root.pageSize, fileBytes: (root.lastPageNumber + 1) * root.pageSize };
  }

  /** Writes the committed history into another directory, for an LmdbHistoryStore of its own. */
  async copyTo(directory: string): Promise<void> {
    mkdirSync(directory, { recursive: true });
    const copy = this.root.backup(directory, true);
    this.copies = Promise.allSettled([this.copies, copy]).then(() => {});
    await copy;
  }

  /** Waits for copies first: LMDB reads the file's map in another thread, and the process would crash without the map. */
  async close(): Promise<void> {
    await this.copies;
    await this.root.close();
  }
}

class LmdbValues<Value> implements SortedValues<Value> {
  constructor(private readonly database: Database<Value, (number | string)[]>) {}

  get pageCount(): number {
    const { treeBranchPageCount, treeLeafPageCount, overflowPages } = this.database.getStats() as TreeStats;
    return treeBranchPageCount + treeLeafPageCount + overflowPages;
  }

  get(key: RowKey): Value | undefined {
    return this.database.get([...key]);
  }

  set(key: RowKey, value: Value): void {
    this.database.putSync([...key], value);
  }

  delete(key: RowKey): void {
    this.database.removeSync([...key]);
  }

  range({ from, to, isReverse = false }: RowRange): Iterable<{ key: RowKey; value: Value }> {
    return this.database.getRange(
      isReverse
        ? { start: [...to], exclusiveStart: true, end: [...from], inclusiveEnd: true, reverse: true }
        : { start: [...from], end: [...to] },
    );
  }
}
