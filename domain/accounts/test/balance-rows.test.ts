import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { History, Table } from "../../contract/projection.ts";
import { BalanceRows } from "../statement/balance-rows.ts";

/** Rows that were set, by account id, as the history stores them. */
type Stored = Map<number, object>;

function open(stored: Stored, completeSinceUs = 0): BalanceRows {
  const table: Partial<Table<object>> = {
    get: ([accountId]) => structuredClone(stored.get(accountId as number)),
    set: ([accountId], row) => void stored.set(accountId as number, structuredClone(row)),
  };
  const history = { completeSinceUs, table: () => table };
  return new BalanceRows(history as unknown as History);
}

const change = fc.record({
  accountId: fc.constantFrom(1, 2, 3, 5_000_000_000),
  assetId: fc.integer({ min: 1, max: 30 }),
  amount: fc.integer({ min: 0, max: 1_000 }),
  isReopened: fc.boolean(),
});

test("balances add up for any accounts and assets, also when they are read from their rows again", async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 200 }), (changes) => {
      const stored: Stored = new Map();
      const sums = new Map<string, number>();
      let balances = open(stored);
      for (const { accountId, assetId, amount, isReopened } of changes) {
        if (isReopened) {
          balances.writeRows();
          balances = open(stored);
        }
        const name = `${accountId} ${assetId}`;
        const before = sums.get(name) ?? 0;
        const signed = amount % 2 === 0 ? amount : -Math.min(amount, before);
        sums.set(name, before + signed);
        expect(balances.add(accountId, assetId, signed)).toBe(before + signed);
      }
    }),
  );
});

test("a row has the assets in the order in which the account got them", () => {
  const stored: Stored = new Map();
  const balances = open(stored);
  for (const assetId of [9, 4, 7, 1, 8, 2]) balances.set(1, assetId, 10 * assetId);
  balances.add(1, 4, -15);
  expect(stored).toEqual(new Map());
  balances.writeRows();
  expect(stored.get(1)).toEqual({
    lineCount: 0,
    isWhole: true,
    assetIds: [9, 4, 7, 1, 8, 2],
    totals: [90, 25, 70, 10, 80, 20],
  });
});

test("a change that would take a balance below zero waits for its counterpart, also in the row", () => {
  const stored: Stored = new Map();
  const balances = open(stored);
  expect(balances.add(1, 2, 100)).toBe(100);
  expect(balances.add(1, 2, -130)).toBeUndefined();
  balances.writeRows();
  expect(stored.get(1)).toMatchObject({ totals: [100], early: { assetId: 2, change: -130 } });
  const again = open(stored);
  expect(again.add(1, 2, 130)).toBe(100);
  again.writeRows();
  expect(stored.get(1)).toEqual({ isWhole: true, assetIds: [2], totals: [100], lineCount: 0 });
});

test("balances after unknown changes are unknown until an event has the whole balance", () => {
  const balances = open(new Map());
  balances.set(1, 2, 100);
  balances.forget(1);
  expect(balances.add(1, 2, 5)).toBeUndefined();
  balances.set(1, 2, 70);
  expect(balances.add(1, 2, 5)).toBe(75);
  expect(open(new Map(), 1).add(1, 2, 5)).toBeUndefined();
});

test("the row of an account does not grow with assets that it no longer has", () => {
  const balances = open(new Map());
  balances.add(1, 1, 7);
  for (let assetId = 2; assetId < 2_000; assetId++) {
    for (const change of [5, -5]) balances.add(1, assetId, change);
  }
  expect(balances.rowOf(1).assetIds.length).toBeLessThan(300);
  expect([balances.add(1, 1, 1), balances.add(1, 2, 1)]).toEqual([8, 1]);
});
