import type { RowKey } from "@lockstep/domain/contract/projection";
import type { HistoryStore, SortedValues } from "../history-store.ts";

const SLICE_ENTRIES = 10_000;
const SLICE_BYTES = 16 * 1_048_576;

/** A store of the old format, which stays in use while its content is copied into another. */
export class ConvertibleStore implements HistoryStore {
  readonly rows: SortedValues<object>;
  readonly events: SortedValues<Uint8Array>;
  private target: HistoryStore | undefined;

  constructor(private readonly source: HistoryStore) {
    this.rows = mirrored(source.rows, () => this.target?.rows);
    this.events = mirrored(source.events, () => this.target?.events);
  }

  transaction(work: () => void): void {
    const { source, target } = this;
    source.transaction(target === undefined ? work : () => target.transaction(work));
  }

  /** Copies everything, and yields between slices. From now on writes go to both, so the two end up equal. */
  *mirrorInto(target: HistoryStore): Iterable<void> {
    this.target = target;
    yield* copy(this.source.rows, target.rows, target);
    yield* copy(this.source.events, target.events, target);
  }

  stopMirroring(): void {
    this.target = undefined;
  }

  close(): Promise<void> {
    return this.source.close();
  }
}

function* copy<Value>(
  source: SortedValues<Value>,
  target: SortedValues<Value>,
  store: HistoryStore,
): Iterable<void> {
  let next: RowKey | undefined = [""];
  const copySlice = (from: RowKey): RowKey | undefined => {
    let [entries, bytes] = [0, 0];
    for (const entry of source.range({ from, to: ["\u{10ffff}"] })) {
      const key = [entry.key].flat(); // LMDB returns a key of one part as that part.
      if (entries++ === SLICE_ENTRIES || bytes > SLICE_BYTES) return key;
      target.set(key, entry.value);
      if (entry.value instanceof Uint8Array) bytes += entry.value.length;
    }
    return undefined;
  };
  const advance = (): void => void (next = copySlice(next!));
  for (store.transaction(advance); next !== undefined; store.transaction(advance)) yield;
}

function mirrored<Value>(
  source: SortedValues<Value>,
  target: () => SortedValues<Value> | undefined,
): SortedValues<Value> {
  return {
    get: (key) => source.get(key),
    range: (range) => source.range(range),
    set(key, value) {
      source.set(key, value);
      target()?.set(key, value);
    },
    delete(key) {
      source.delete(key);
      target()?.delete(key);
    },
  };
}
