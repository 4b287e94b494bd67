import { floatsOf, heap, type Memory } from "../../contract/memory.ts";
import { LevelPages } from "./level-pages.ts";

/** Number of slots. No two markets have the same one, so tables by slot find a market without a search. */
export const MARKET_SLOTS = 0x1_0000;

export function marketSlotOf(marketId: number): number {
  return marketId & 0xffff;
}

const ROW_WORDS = 64;
/** Rows that are allocated together. They never move. */
const CHUNK_ROWS = 256;

/** Numbers of a market: integers, then floats; see `Market`. */
interface Row {
  readonly ints: Int32Array;
  /** The same bytes as floats, for numbers that may be large. */
  readonly floats: Float64Array;
  /** Index in `ints` at which the row begins; half of it is the index in `floats`. */
  readonly at: number;
}

/**
 * Memory that all markets share. A market has rows and pages in it, and no array of its own, so that a
 * command for another market finds the headers of the arrays in the cache.
 */
export class MarketMemory {
  readonly pages: LevelPages;
  /** Addresses of the rows by slot, for the core. */
  private readonly addresses: Int32Array;
  private readonly rows = new Map<number, Row>();
  private readonly freeRows: Row[] = [];

  constructor(private readonly memory: Memory = heap) {
    this.pages = new LevelPages(memory);
    this.addresses = memory.ints(MARKET_SLOTS, "markets");
  }

  /** Returns the row of a market, which is all zeros at the first call. */
  take(marketId: number): Row {
    if (this.freeRows.length === 0) this.addRows();
    const row = this.rows.get(marketId) ?? this.freeRows.pop()!;
    this.rows.set(marketId, row);
    this.addresses[marketSlotOf(marketId)] = row.ints.byteOffset + 4 * row.at;
    return row;
  }

  /** Frees the row of a market. The core then knows no such market. */
  clear(marketId: number): void {
    const row = this.rows.get(marketId)!;
    row.ints.fill(0, row.at, row.at + ROW_WORDS);
    this.rows.delete(marketId);
    this.freeRows.push(row);
    this.addresses[marketSlotOf(marketId)] = 0;
  }

  private addRows(): void {
    const ints = this.memory.ints(CHUNK_ROWS * ROW_WORDS);
    const floats = floatsOf(ints);
    for (let row = CHUNK_ROWS - 1; row >= 0; row--) this.freeRows.push({ ints, floats, at: row * ROW_WORDS });
  }
}
