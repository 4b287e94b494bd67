import type { ArrayCopier, GradualCopy } from "@lockstep/domain/contract/context";
import { expect, test } from "vitest";
import { limits } from "../limits.ts";
import { IdempotencyTable } from "../state-machine/tables/idempotency.ts";
import { OutputBuffer, RecordStamp } from "../state-machine/tables/outputs.ts";

const KEPT_US = limits.idempotencyKeptUs;
const REPLY_BYTES = 48;
const stamp = new RecordStamp();
const reply = new OutputBuffer(stamp);
const hashes = new DataView(new ArrayBuffer(32));

function hashesOf(key: number): DataView {
  hashes.setInt32(0, Math.imul(key, 0x9e3779b1), true);
  hashes.setUint32(4, Math.imul(key, 0x85ebca6b) >>> 16, true);
  return hashes;
}

/** Adds each key at the position, and in the microsecond, of its number. */
function add(table: IdempotencyTable, from: number, to: number, replyBytes: number = REPLY_BYTES): void {
  for (let key = from; key < to; key++) {
    stamp.at(key);
    reply.clear();
    reply.claim(replyBytes - 16);
    table.add(hashesOf(key), 0, key, key, reply.bytes, 0, reply.end, key % 3);
  }
}

/** Lists the keys below `end` that lead to their own reply. */
function foundIn(table: IdempotencyTable, end: number): number[] {
  return range(0, end).filter((key) => {
    const slot = table.find(hashesOf(key), 0);
    return slot >= 0 && table.positionOf(slot) === key;
  });
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, nth) => from + nth);

test("memory grows by about 70 bytes a key besides its reply, and shrinks as the keys expire", () => {
  const table = new IdempotencyTable(limits);
  expect(table.memoryBytes).toBe(0);
  add(table, 0, 100_000);
  const fullBytes = table.memoryBytes;
  expect(fullBytes / 100_000 - REPLY_BYTES).toBeLessThan(72);
  table.expire(KEPT_US + 94_999);
  expect(table.memoryBytes).toBeLessThan(fullBytes / 10);
  expect(foundIn(table, 100_000)).toEqual(range(95_000, 100_000));
  table.expire(KEPT_US + 100_000);
  expect([table.count, table.replyBytes, table.memoryBytes]).toEqual([0, 0, 0]);
});

test("keys are found across the slabs of a large table", () => {
  const table = new IdempotencyTable(limits);
  add(table, 0, 50_000, 1_024);
  expect(table.memoryBytes).toBeGreaterThan(50_000_000);
  table.expire(KEPT_US + 9_999);
  expect(foundIn(table, 50_000)).toEqual(range(10_000, 50_000));
});

test("keys with the largest replies are found while the page numbers wrap around", () => {
  const table = new IdempotencyTable(limits);
  Reflect.set(table, "firstPageNumber", 2 ** 15 - 3);
  add(table, 0, 20, limits.replyBytesMax);
  expect(foundIn(table, 20)).toEqual(range(0, 20));
  table.expire(KEPT_US + 12);
  add(table, 20, 30, limits.replyBytesMax);
  expect(foundIn(table, 30)).toEqual(range(13, 30));
});

test("a snapshot copies no entry at once, and gets those of its moment while others come and go", () => {
  const table = new IdempotencyTable(limits);
  add(table, 0, 20_000);
  table.expire(KEPT_US + 999);
  const rests: GradualCopy[] = [];
  const copier: ArrayCopier = Object.assign(() => expect.unreachable(), {
    later: (rest: GradualCopy) => rests.push(rest),
  });
  const copy = table.copyState(copier);
  expect(copy.entries.every((byte) => byte === 0)).toBe(true);
  let steps = 1;
  for (; !rests[0].step(1); steps++) {
    add(table, 19_000 + steps * 1_000, 20_000 + steps * 1_000);
    table.expire(KEPT_US + steps * 5_000);
  }
  expect(steps).toBeGreaterThan(5);
  const adopted = new IdempotencyTable(limits);
  adopted.adoptState(copy);
  const entries = Array.from(adopted.entries(), ({ position, expiresUs, principalId }) => [
    position,
    expiresUs,
    principalId,
  ]);
  expect(entries).toEqual(range(1_000, 20_000).map((key) => [key, KEPT_US + key, key % 3]));
});
