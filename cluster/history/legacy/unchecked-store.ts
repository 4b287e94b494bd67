import type { Database, RootDatabase } from "lmdb";
import type { RowKey, RowRange } from "@lockstep/domain/contract/projection";
import type { SortedValues, StoreFormat } from "../history-store.ts";
import { unreadable } from "../store/lmdb-errors.ts";

/** The format before version 6: rows and events directly in two of LMDB's databases, without checksums. */
export class UncheckedStore implements StoreFormat {
  readonly rows: SortedValues<object>;
  readonly events: SortedValues<Uint8Array>;
  readonly databases: readonly Database[];

  constructor(private readonly root: RootDatabase) {
    const rows = root.openDB<object, LmdbKey>({ name: "rows", encoding: "msgpack" });
    const events = root.openDB<Uint8Array, LmdbKey>({ name: "events", encoding: "binary" });
    this.rows = new LmdbValues(rows);
    this.events = new LmdbValues(events);
    this.databases = [rows, events];
  }

  transaction(work: () => void): void {
    this.root.transactionSync(work);
  }

  /** Finds only entries that are lost or do not decode. */
  verify(goesOn: () => boolean = () => true): void {
    for (const database of this.databases) {
      let { entryCount } = database.getStats() as { entryCount: number };
      try {
        for (const _ of database.getRange()) {
          if (!goesOn()) return;
          entryCount--;
        }
      } catch (error) {
        throw unreadable((error as Error).message);
      }
      if (entryCount !== 0) throw unreadable("its entries are not as many as it has counted");
    }
  }
}

type LmdbKey = (number | string)[];

class LmdbValues<Value> implements SortedValues<Value> {
  constructor(private readonly database: Database<Value, LmdbKey>) {}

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
