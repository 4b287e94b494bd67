import { isDeepStrictEqual } from "node:util";
import type { RowKey } from "@lockstep/domain/contract/projection";
import { Random } from "@lockstep/test-kit/drawing/random";
import { MemoryBlocks } from "@lockstep/test-kit/memory/memory-history-file";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { expect, test } from "vitest";
import type { HistoryStore, SortedValues } from "../history/history-store.ts";
import { ConvertibleStore } from "../history/legacy/convertible-store.ts";
import { CheckedStore } from "../history/store/checked-store.ts";
import { HistoryDamagedError } from "../history/store/history-damage.ts";
import { packEvents, unpackEvents } from "../history/store/packed-events.ts";

const ALL = { from: [""] as RowKey, to: ["\uffff"] as RowKey, isReverse: false };

function create(): [CheckedStore, MemoryBlocks] {
  const blocks = new MemoryBlocks();
  CheckedStore.create(blocks);
  return [new CheckedStore(blocks), blocks];
}

function entries<Value>(values: SortedValues<Value>, range = ALL): [RowKey, Value][] {
  return Array.from(values.range(range), ({ key, value }) => [key, value]);
}

function drawKey(random: Random): RowKey {
  const last = random.pick([0, -7, 0.1, 2 ** 53 - 1, 1_799_053_200_000_001, "", "é😀", "long".repeat(100)]);
  return [random.pick(["", "a", "ab"]), random.below(150), last].slice(
    0,
    random.chance(0.9) ? 3 : 1 + random.below(2),
  );
}

/** Makes the same changes in each store. Rows have more shapes than the store numbers. */
function change(random: Random, ...stores: Omit<HistoryStore, "close">[]): void {
  const changes = Array.from({ length: random.pick([1, 20, 600]) }, () => {
    const row = {
      [`field${random.below(50)}`]: "x".repeat(random.pick([1, 200, 200, 400, 4_500])),
      inner: { at: random.below(9) },
    };
    return { key: drawKey(random), row: random.chance(0.3) ? undefined : row };
  });
  for (const store of stores) {
    store.transaction(() =>
      changes.forEach(({ key, row }) => (row ? store.rows.set(key, row) : store.rows.delete(key))),
    );
  }
}

/** Events of three templates and many lengths, with a share of random words. */
function drawEvents(random: Random, count: number, share: number): Uint8Array {
  const words = Array.from({ length: count }, () => {
    const event = Array.from({ length: 8 + 2 * random.below(40) }, (_, at) =>
      random.chance(share) ? random.nextUint32() : at,
    );
    return event.with(0, 4 * event.length).with(6, random.below(3) << 16);
  });
  return new Uint8Array(Uint32Array.from(words.flat()).buffer);
}

test("it answers like a sorted list through random changes and reopenings, and frees every block", () => {
  const [random, model] = [new Random(1), new MemoryHistoryStore()];
  const [first, blocks] = create();
  let store = first;
  for (let round = 0; round < 60; round++) {
    change(random, store, model);
    if (random.chance(0.3)) store = new CheckedStore(blocks);
    const range = { from: drawKey(random), to: drawKey(random), isReverse: random.chance(0.5) };
    expect(entries(store.rows, range)).toEqual(entries(model.rows, range));
    expect(store.rows.get(range.from)).toEqual(model.rows.get(range.from));
  }
  expect(entries(store.rows)).toEqual(entries(model.rows));
  store.transaction(() => entries(model.rows).forEach(([key]) => store.rows.delete(key)));
  blocks.delete(0);
  expect(blocks.image).toHaveLength(0);
});

test("a transaction that fails leaves no trace", () => {
  const [store, blocks] = create();
  const fail = (): void => {
    store.rows.set(["a"], { text: "x".repeat(999) });
    throw new Error("no space");
  };
  expect(() => store.transaction(fail)).toThrow("no space");
  store.transaction(() => store.rows.set(["b"], { text: "y" }));
  expect(entries(new CheckedStore(blocks).rows)).toEqual([[["b"], { text: "y" }]]);
});

test("after a bit of any byte has flipped, each read is right or an error, and verification fails", () => {
  const [store, blocks] = create();
  store.transaction(() => {
    for (let id = 0; id < 20; id++) store.rows.set(["balance", 2 * id], { note: "x".repeat(200) });
    for (const count of [1, 4]) store.events.set(["trades", count], drawEvents(new Random(1), count, 0.5));
  });
  const reads: ((from: CheckedStore) => unknown)[] = [
    ({ rows }) => rows.get(["balance", 38]),
    ({ rows }) => rows.get(["balance", 7]),
    ({ rows }) => entries(rows, { ...ALL, isReverse: true }),
    ({ events }) => entries(events),
  ];
  const right = reads.map((read) => read(store));
  const isRefusedOr = (expected: unknown, read: (from: CheckedStore) => unknown): boolean => {
    try {
      return isDeepStrictEqual(read(new CheckedStore(blocks)), expected);
    } catch (error) {
      return error instanceof HistoryDamagedError;
    }
  };
  const { image } = blocks;
  const unnoticed = [...image.keys()].filter((at) => {
    blocks.image = Buffer.concat([image.with(at, image[at] ^ (1 << (at % 8))), Buffer.of(0)]);
    return (
      !isRefusedOr("an error", (from) => from.verify()) ||
      !reads.every((read, which) => isRefusedOr(right[which], read))
    );
  });
  expect(unnoticed).toEqual([]);
});

test("a block whose last write was lost is an error, although it was once valid", () => {
  const [store, blocks] = create();
  store.transaction(() => store.rows.set(["balance"], { amount: 1 }));
  const stale = blocks.get(1)!;
  store.transaction(() => store.rows.set(["balance"], { amount: 2 }));
  blocks.put(1, stale);
  expect(() => new CheckedStore(blocks).rows.get(["balance"])).toThrow("fails its checksum");
});

test("events come back byte for byte, and similar ones take less than half of the space", () => {
  const random = new Random(2);
  const others = [new Uint8Array(0), Uint8Array.of(1, 2, 3), drawEvents(random, 3, 0).subarray(0, -8)];
  for (const bytes of [...[0, 0.2, 1].map((share) => drawEvents(random, 2_000, share)), ...others]) {
    expect(Buffer.compare(unpackEvents(Buffer.from(packEvents(bytes))), bytes)).toBe(0);
  }
  const similar = drawEvents(random, 100, 0.05);
  expect(packEvents(similar).length).toBeLessThan(similar.length / 2);
});

test("a conversion has the changes that were made while it ran", () => {
  const [random, target] = [new Random(3), new MemoryHistoryStore()];
  const source = new ConvertibleStore(new MemoryHistoryStore());
  for (let id = 0; id < 10_500; id++) source.rows.set(["a", id / 100], { id });
  source.events.set(["trades", 1], Uint8Array.of(1));
  const pauses = Array.from(source.mirrorInto(target), () => [1, 2, 3, 4].map(() => change(random, source)));
  expect(pauses).not.toHaveLength(0);
  expect([entries(target.rows), entries(target.events)]).toEqual([
    entries(source.rows),
    entries(source.events),
  ]);
});
