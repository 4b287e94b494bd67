import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { RowKey, RowRange } from "@lockstep/domain/contract/projection";
import type { HistoryStore } from "../history/history-store.ts";
import { LmdbHistoryStore } from "../history/lmdb-history-store.ts";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";

const directory = mkdtempSync(join(tmpdir(), "history-store-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const stores: Record<string, () => HistoryStore> = {
  LMDB: () => new LmdbHistoryStore(mkdtempSync(join(directory, "store-"))),
  "LMDB, before version 6": () =>
    new LmdbHistoryStore(mkdtempSync(join(directory, "store-")), "write", "unchecked"),
  memory: () => new MemoryHistoryStore(),
};

describe.each(Object.entries(stores))("a history store in %s", (_name, open) => {
  test("has rows in the order of their keys, both ways, between two keys", async () => {
    const store = open();
    const keys: RowKey[] = [
      ["a", 2, 0],
      ["a", 1, 300],
      ["a", 1, 2 ** 40],
      ["a", 1, 7],
      ["b", 1, 1],
      ["a", 1],
    ];
    store.transaction(() => {
      for (const key of keys) store.rows.set(key, { key });
    });
    const read = (range: RowRange): RowKey[] => [...store.rows.range(range)].map(({ key }) => key);
    expect(read({ from: ["a", 1, 0], to: ["a", 1, 2 ** 40] })).toEqual([
      ["a", 1, 7],
      ["a", 1, 300],
    ]);
    expect(read({ from: ["a", 1, 7], to: ["a", 1, Number.MAX_VALUE], isReverse: true })).toEqual([
      ["a", 1, 2 ** 40],
      ["a", 1, 300],
      ["a", 1, 7],
    ]);
    expect(read({ from: ["a"], to: ["b"] })).toHaveLength(5);
    await store.close();
  });

  test("replaces and deletes rows, and keeps what it was given", async () => {
    const store = open();
    const row = { amount: 1, name: "é", at: 2 ** 52 };
    store.transaction(() => {
      store.rows.set(["x", 1], row);
      store.rows.set(["x", 2], row);
    });
    row.amount = 2;
    expect(store.rows.get(["x", 1])).toEqual({ amount: 1, name: "é", at: 2 ** 52 });
    store.transaction(() => {
      store.rows.set(["x", 1], row);
      store.rows.delete(["x", 2]);
    });
    expect(store.rows.get(["x", 1])).toEqual(row);
    expect(store.rows.get(["x", 2])).toBeUndefined();
    await store.close();
  });

  test("hands out stretches of events whole, one after the other", async () => {
    const store = open();
    store.transaction(() => {
      for (let at = 0; at < 50; at++) {
        store.events.set(["trades", 1, at], new Uint8Array(1_000 * at + 8).fill(at));
      }
    });
    let count = 0;
    for (const { key, value } of store.events.range({ from: ["trades", 1, 0], to: ["trades", 2] })) {
      expect(value.byteLength).toBe(1_000 * count + 8);
      expect(value.every((byte) => byte === key[2])).toBe(true);
      count++;
    }
    expect(count).toBe(50);
    await store.close();
  });
});

test("a store that closes during a copy completes the copy first", async () => {
  const store = new LmdbHistoryStore(join(directory, "copied"));
  store.transaction(() => {
    for (let key = 0; key < 200; key++) store.events.set([key], new Uint8Array(100_000));
  });
  const ended: string[] = [];
  const copying = store.copyTo(join(directory, "copy")).then(() => ended.push("copy"));
  await store.close();
  ended.push("store");
  await copying;
  expect(ended).toEqual(["copy", "store"]);
  const copy = new LmdbHistoryStore(join(directory, "copy"));
  expect(copy.events.get([199])).toHaveLength(100_000);
  await copy.close();
});

describe.each(["checked", "unchecked"] as const)("a copy of a store that is %s", (format) => {
  test.for([1, 100, 250, 300, 2_000])("lets its first commit replace %i pages", async (count) => {
    const fill = (store: HistoryStore, keys: number, byte: number): void =>
      store.transaction(() => {
        for (let key = 0; key < keys; key++) store.events.set([key], new Uint8Array(4_000).fill(byte));
      });
    const folder = mkdtempSync(join(directory, "store-"));
    const store = new LmdbHistoryStore(join(folder, "original"), "write", format);
    fill(store, 2_001, 1);
    await store.copyTo(join(folder, "copy"));
    await store.close();

    const copy = new LmdbHistoryStore(join(folder, "copy"));
    fill(copy, count, 2);
    await copy.close();
    const reopened = new LmdbHistoryStore(join(folder, "copy"));
    reopened.verify();
    expect(reopened.format).toBe(format);
    expect([count - 1, count].map((key) => reopened.events.get([key])![0])).toEqual([2, 1]);
    await reopened.close();
  });
});
