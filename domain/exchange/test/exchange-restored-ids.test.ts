import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import type { Context } from "../../contract/context.ts";
import { skippedIds } from "../../contract/values/restored-ids.ts";
import { Exchange } from "../exchange-service.ts";
import { GENERATION_MAX, OrderPool } from "../orders/order-pool.ts";
import { partitionedExchange } from "../exchange-partition.ts";
import { partitionOfId } from "../../partitions/partition-numbers.ts";

const at = (date: string): Context => ({ now: Date.parse(date) * 1_000 + 123_456 }) as Context;

test.each([1, 2, 10])(
  "the order ids of partition %i stay in its range through a century of restores",
  (partition) => {
    const exchange = new Exchange(new Ledger());
    partitionedExchange(exchange).numberAs(partition);
    const { pool } = exchange.trading.orders;
    for (let year = 2027; year < 2127; year += 5) {
      exchange.onRestored(at(`${year}-01-01`));
      expect(partitionOfId(pool.idOf(pool.take()))).toBe(partition);
    }
  },
);

test("a slot that has used most of its generations is retired, and leaves the others their room", () => {
  const pool = new OrderPool();
  const [cool, hot] = [pool.take(), pool.take()];
  pool.restore((GENERATION_MAX - 5) * 2 ** 24 + hot);
  for (const slot of [cool, hot]) pool.give(slot);
  pool.skipGenerations((unusedCount) => skippedIds(at("2027-01-01"), unusedCount));
  expect(pool.take()).toBe(cool);
  expect(pool.generation(cool)).toBeGreaterThan(8_000_000);
  expect(pool.generation(cool)).toBeLessThan(34_000_000);
});
