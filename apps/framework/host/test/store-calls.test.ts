import { expect, test } from "vitest";
import { movable } from "../features/backup/store-calls.ts";

test.each([1, 5_000, 30_000, 1_000_000])("an object of %i bytes reaches another thread whole", (size) => {
  const bytes = Buffer.allocUnsafe(size).fill(7);
  const received = structuredClone(bytes, { transfer: movable([bytes]) });
  expect(Buffer.alloc(size, 7).equals(received)).toBe(true);
});

test("a large object is moved, and shared memory is not", () => {
  const large = Buffer.alloc(1_000_000);
  expect(movable([large, new Uint8Array(new SharedArrayBuffer(8)), "name"])).toHaveLength(1);
});
