import { heap, type Memory } from "../../contract/memory.ts";
import { SLOTS_MAX } from "../orders/order-fields.ts";
import { webAssembly, type WebAssemblyMemory } from "./web-assembly.ts";

/**
 * Arrays that the core finds by name: their addresses are the first words of the memory, in this order, which
 * is that of `Places` in assembly/records.ts.
 */
const names = [
  "batch",
  "orders",
  "details",
  "times",
  "free",
  "accounts",
  "levels",
  "levelBits",
  "markets",
  "trades",
  "olderPrices",
  "balances",
  "owners",
  "accountFlags",
  "clientOrderIds",
  "closedOrders",
  "closedDetails",
  "closedRings",
  "closedHashes",
  "terms",
  "firstFees",
  "closedFirstFees",
  "orderTerms",
  "requests",
  "closedRequests",
];
/**
 * Addresses of small records, which never move. The core has them as constants (assembly/memory.ts): it reads such records
 * dozens of times in a command, and need not load their addresses.
 */
const records: Readonly<Record<string, number>> = {
  turn: 256,
  incoming: 384,
  pool: 448,
  tradeCounters: 480,
  sequence: 496,
  ledger: 504,
  uncopiedBalances: 508,
  clientOrderIdCounters: 512,
  closedCounters: 520,
  uncopiedOrders: 528,
  uncopiedClosedOrders: 532,
  orderTermsColumn: 536,
  requestsColumn: 544,
  closedRequestsColumn: 552,
  readAhead: 640,
};
/** Closed orders of 100,000 active accounts. More of them move to a new array. */
const CLOSED_RECORDS = 1 << 22;
/**
 * Room for the terms and names of a million orders. Longer arrays go to the heap, and the classes then handle the orders that
 * have any: a few of those in a very large book must not fill the memory, and so end the core for all.
 */
const sparseBytesMaxOf: Readonly<Record<string, number>> = {
  orderTerms: 64 << 20,
  requests: 48 << 20,
  closedRequests: 48 << 20,
};
/**
 * Room for the arrays that have a record for each order. With a sixteenth of that size, such an array gets all of it, and
 * then grows in place: a copy would hold up the node, and the copies left behind would fill the memory and end the core.
 */
const bytesMaxOf: Readonly<Record<string, number>> = {
  orders: 64 * SLOTS_MAX,
  details: 64 * SLOTS_MAX,
  times: 8 * SLOTS_MAX,
  firstFees: 8 * SLOTS_MAX,
  free: 4 * SLOTS_MAX,
  closedOrders: 64 * CLOSED_RECORDS,
  closedDetails: 64 * CLOSED_RECORDS,
  closedFirstFees: 8 * CLOSED_RECORDS,
  ...sparseBytesMaxOf,
};
/** Word behind the addresses: not 0 once arrays might move to the heap. */
const IS_FULL: number = names.length;

/** 4 GiB: all that an address of 32 bits reaches. */
const BYTES_MAX = 2 ** 32;
const PAGE_BYTES = 65_536;
/** Part of the memory in which arrays can grow while the core runs. */
const SPARE_PART = 1 / 8;
/** Size of a cache line. Each array begins on one. */
const LINE_BYTES = 64;

/**
 * Memory of an exchange with a compiled core. It is reserved at once, so that views of it stay valid; the
 * system provides a page when it is first written. When it is nearly full, the exchange continues without its
 * core, and puts further arrays on the heap.
 */
export class CoreMemory implements Memory {
  readonly memory: WebAssemblyMemory;
  private readonly addresses: Int32Array;
  private readonly bytes: number;
  private end = 1_024;
  /** Addresses of arrays that longer ones have replaced, by size. */
  private readonly unused = new Map<number, number[]>();
  /** Addresses of the arrays that have their room of `bytesMaxOf`. */
  private readonly settled = new Set<number>();

  constructor(bytes: number = BYTES_MAX) {
    this.bytes = bytes;
    this.memory = new webAssembly.Memory({ initial: bytes / PAGE_BYTES });
    this.addresses = new Int32Array(this.memory.buffer, 0, names.length + 1);
  }

  /** False once the core can no longer run, because arrays might move to the heap. */
  get hasRoom(): boolean {
    return this.addresses[IS_FULL] === 0;
  }

  /**
   * @param bytes all that an address reaches, by default. V8 counts them as used, and collects garbage for each such memory
   * @returns undefined if the system reserves no such memory; the exchange then runs without its core
   */
  static reserve(bytes?: number): CoreMemory | undefined {
    try {
      return new CoreMemory(bytes);
    } catch {
      return undefined; // The results are the same without the core.
    }
  }

  ints(length: number, name = "", before?: Int32Array): Int32Array {
    const { buffer } = this.memory;
    if (4 * length > sparseBytesMaxOf[name]) return heap.ints(length, name, before);
    if (before?.buffer === buffer && this.settled.has(before.byteOffset)) {
      if (4 * length <= bytesMaxOf[name]) return new Int32Array(buffer, before.byteOffset, length);
      this.settled.delete(before.byteOffset);
    }
    const address = records[name] ?? this.takeForGood(name, 4 * length) ?? this.take(4 * length);
    if (address === undefined) return heap.ints(length, name, before);
    const ints = new Int32Array(buffer, address, length);
    if (before === undefined) {
      if (name in records) ints.fill(0); // A new exchange ends an earlier one in the same memory.
    } else {
      ints.set(before);
      this.give(before);
    }
    const place = names.indexOf(name);
    if (place >= 0) this.addresses[place] = address;
    return ints;
  }

  /** Takes the room of `bytesMaxOf` for an array that has become large. @returns undefined if it gets none */
  private takeForGood(name: string, bytes: number): number | undefined {
    const bytesMax = bytesMaxOf[name];
    if (bytesMax === undefined || bytes < bytesMax / 16 || bytes > bytesMax) return undefined;
    if (this.end + bytesMax > this.bytes * (1 - SPARE_PART)) return undefined;
    const address = this.take(bytesMax)!;
    this.settled.add(address);
    return address;
  }

  private take(bytes: number): number | undefined {
    const free = this.unused.get(bytes)?.pop();
    if (free !== undefined) return free;
    const address = this.end;
    const end = address + Math.ceil(bytes / LINE_BYTES) * LINE_BYTES;
    if (end > this.bytes * (1 - SPARE_PART)) this.addresses[IS_FULL] = 1;
    if (end > this.bytes) return undefined;
    this.end = end;
    return address;
  }

  give(array: Int32Array): void {
    if (array.buffer !== this.memory.buffer) return;
    array.fill(0);
    const { byteLength, byteOffset } = array;
    const unused = this.unused.get(byteLength);
    if (unused === undefined) this.unused.set(byteLength, [byteOffset]);
    else unused.push(byteOffset);
  }
}
