import { expect, test } from "vitest";
import type { ObjectStore } from "../backup/object-store.ts";

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Adds the tests that every store has to pass. @param open returns an empty one */
export function testObjectStore(open: () => ObjectStore | Promise<ObjectStore>): void {
  test("of concurrent creations of an object, one wins and stays", async () => {
    const store = await open();
    const outcomes = await Promise.all(
      Array.from({ length: 8 }, (_, at) => store.create("log/1/1", bytesOf(`${at}`))),
    );
    expect(outcomes.filter(Boolean)).toHaveLength(1);
    expect(new TextDecoder().decode(await store.get("log/1/1"))).toBe(`${outcomes.indexOf(true)}`);
  });

  test("shared memory may be used again after its write", async () => {
    const store = await open();
    const bytes = new Uint8Array(new SharedArrayBuffer(100_000));
    for (const value of [1, 2]) await store.create(`log/1/${value}`, bytes.fill(value).subarray(1));
    expect(Buffer.alloc(bytes.length - 1, 1).equals((await store.get("log/1/1"))!)).toBe(true);
  });

  test("a list is ascending across folders, from any name on", async () => {
    const store = await open();
    for (const name of ["log/3/1", "log/1/2", "logs", "log/1/1", "log/3/0"]) {
      await store.put(name, bytesOf(name));
    }
    expect(await store.list("log/")).toEqual(["log/1/1", "log/1/2", "log/3/0", "log/3/1"]);
    expect(await store.list("log/", { after: "log/1/1", limit: 2 })).toEqual(["log/1/2", "log/3/0"]);
    expect(await store.list("log/", { after: "log/2/5", limit: 1 })).toEqual(["log/3/0"]);
    expect(await store.list("keys/")).toEqual([]);
  });

  test("a removed object is gone, and removing it again is no error", async () => {
    const store = await open();
    for (const name of ["log/1/1", "log/2/1"]) await store.put(name, bytesOf(name));
    for (let count = 0; count < 2; count++) await store.remove(["log/1/1"]);
    expect([await store.has("log/1/1"), await store.has("log/2/1")]).toEqual([false, true]);
    expect([await store.get("log/1/1"), await store.list("log/", { limit: 1 })]).toEqual([
      undefined,
      ["log/2/1"],
    ]);
  });
}
