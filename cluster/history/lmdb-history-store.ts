import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Database, RootDatabase } from "lmdb";
import { checkAddressSpace, HISTORY_MAP_BYTES } from "../log/disk/address-space.ts";
import { openLmdb } from "../log/disk/lmdb-environment.ts";
import type { HistoryFile, HistoryFormat, SortedValues, StoreFormat } from "./history-store.ts";
import { UncheckedStore } from "./legacy/unchecked-store.ts";
import type { BlockStore } from "./store/blocks.ts";
import { CheckedStore } from "./store/checked-store.ts";
import { fromLmdb, unreadable } from "./store/lmdb-errors.ts";
import { checkPages, type FileStats } from "./store/lmdb-pages.ts";
import { isPresent } from "../optional-file.ts";

interface TreeStats {
  readonly treeBranchPageCount: number;
  readonly treeLeafPageCount: number;
  readonly overflowPages: number;
}

/**
 * Stores the history in an LMDB environment of its own. Its newest rows can be made again from the log, so a commit need
 * not wait for the disk: `overlappingSync` makes it visible at once, and durable in order.
 */
export class LmdbHistoryStore implements HistoryFile {
  readonly format: HistoryFormat;
  readonly rows: SortedValues<object>;
  readonly events: SortedValues<Uint8Array>;
  private readonly path: string;
  private readonly root: RootDatabase;
  private readonly content: StoreFormat;
  private readonly databases: readonly Database[];
  /** Settled when all copies so far have ended. */
  private copies: Promise<unknown> = Promise.resolve();
  private hasFreeList = false;

  /**
   * @param access "read" needs an existing history, and works on a read-only disk. Beside a writer, read in the turn of the
   *   event loop that opens it: LMDB keeps its snapshot for that long.
   * @param format of a new file
   * @throws HistoryDamagedError
   */
  constructor(directory: string, access: "read" | "write" = "write", format: HistoryFormat = "checked") {
    this.path = join(directory, "data.mdb");
    const isNew = !isPresent(this.path);
    const root = (this.root = openEnvironment(directory, access === "read"));
    try {
      this.format = isNew ? format : formatIn(root);
      if (this.format === "unchecked") {
        ({ databases: this.databases } = this.content = new UncheckedStore(root));
      } else {
        const database = root.openDB<Uint8Array, number>({ name: "blocks", encoding: "binary" });
        const blocks = blocksIn(database);
        if (isNew) blocks.transaction(() => CheckedStore.create(blocks));
        this.content = new CheckedStore(blocks);
        this.databases = [database];
      }
    } catch (error) {
      void root.close();
      throw fromLmdb(error);
    }
    ({ rows: this.rows, events: this.events } = this.content);
  }

  transaction(work: () => void): void {
    this.root.readerCheck(); // A reader that was killed would keep LMDB from reusing any page.
    try {
      if (!this.hasFreeList) startFreeList(this.root);
      this.hasFreeList = true;
      this.content.transaction(work);
    } catch (error) {
      throw fromLmdb(error);
    }
  }

  /** As `StoreFormat.verify`. Damage to LMDB's own pages may kill the process: see file-check.ts. */
  verify(goesOn: () => boolean = () => true): void {
    checkPages(this.path, this.root.getStats() as FileStats, goesOn);
    this.content.verify(goesOn);
  }

  size(): { readonly usedBytes: number; readonly fileBytes: number } {
    const root = this.root.getStats() as FileStats;
    const pages = this.databases
      .map((database) => database.getStats() as TreeStats)
      .reduce((sum, tree) => sum + tree.treeBranchPageCount + tree.treeLeafPageCount + tree.overflowPages, 0);
    const [usedBytes, fileBytes] = [pages * root.pageSize, (root.lastPageNumber + 1) * root.pageSize];
    // Retention would delete rows because of a wrong count.
    if (usedBytes > fileBytes) throw unreadable("it counts more pages than it has");
    return { usedBytes, fileBytes };
  }

  /** Writes the committed history into another directory, for an LmdbHistoryStore of its own. */
  async copyTo(directory: string): Promise<void> {
    mkdirSync(directory, { recursive: true });
    const copy = this.root.backup(directory, true);
    // This only waits for the copies. Their callers get any error.
    this.copies = Promise.allSettled([this.copies, copy]).then(() => {});
    await copy.catch((error: unknown) => Promise.reject(fromLmdb(error)));
  }

  /** Waits for copies first: LMDB reads the file's map in another thread, and the process would crash without the map. */
  async close(): Promise<void> {
    await this.copies;
    await this.root.close();
  }
}

function openEnvironment(directory: string, readOnly: boolean): RootDatabase {
  checkAddressSpace(HISTORY_MAP_BYTES, "the history");
  if (!readOnly) mkdirSync(directory, { recursive: true });
  try {
    return openLmdb(directory, {
      noSubdir: false, // Also when the directory's name has a dot.
      overlappingSync: !readOnly,
      readOnly,
      maxDbs: 2,
      mapSize: HISTORY_MAP_BYTES,
      cache: false,
    });
  } catch (error) {
    throw fromLmdb(error);
  }
}

/**
 * Gives a file without a list of free pages, as every compacted copy is, its first entry by a commit that changes nothing.
 * LMDB's package (3.5) reads garbage, and mostly aborts the process, if that entry is too long for its page: when the commit
 * frees more than some 250 pages. From then on the list is never empty, because each commit adds to it before it removes any.
 */
function startFreeList(root: RootDatabase): void {
  const { free } = root.getStats() as { free: { entryCount: number } };
  if (free.entryCount > 0) return;
  root.transactionSync(() => {
    root.putSync("unused", 0);
    root.removeSync("unused");
  });
}

/** Looks before any database is opened, which would create an empty one in place of one whose name is damaged. */
function formatIn(root: RootDatabase): HistoryFormat {
  const names = new Set(Array.from(root.getKeys({ limit: 3 }), String));
  if (names.has("rows") && names.has("events")) return "unchecked";
  if (names.has("blocks")) return "checked";
  throw unreadable("its databases are missing");
}

function blocksIn(database: Database<Uint8Array, number>): BlockStore {
  return {
    get(id) {
      try {
        // LMDB reuses a larger buffer, and overrides only its `length`.
        const bytes = database.getBinaryFast(id);
        return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      } catch (error) {
        throw unreadable(`block ${id} cannot be read: ${(error as Error).message}`);
      }
    },
    put: (id, bytes) => database.putSync(id, bytes),
    delete: (id) => void database.removeSync(id),
    transaction: (work) => database.transactionSync(work),
  };
}
