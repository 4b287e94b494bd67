import { expect, test } from "vitest";
import { Ledger } from "../accounts/ledger.ts";
import type { Context } from "../contract/context.ts";
import { skippedIds } from "../contract/values/restored-ids.ts";
import { Exchange } from "../exchange/exchange-service.ts";
import { GENERATION_MAX, OrderPool } from "../exchange/orders/order-pool.ts";
import { partitionedExchange } from "../exchange/exchange-partition.ts";
import { partitionedTicketing, partitionOfTicket } from "../ticketing/ticketing-partition.ts";
import { partitionOfId } from "../partitions/partition-numbers.ts";
import { Ticketing } from "../ticketing/ticketing-service.ts";

const at = (date: string): Context => ({ now: Date.parse(date) * 1_000 + 123_456 }) as Context;

test.each([1, 2, 10])(
  "the ids of partition %i stay in its range through a century of restores",
  (partition) => {
    const ledger = new Ledger();
    const [exchange, ticketing] = [new Exchange(ledger), new Ticketing(ledger)];
    partitionedExchange(exchange).numberAs(partition);
    partitionedTicketing(ticketing).numberAs(partition);
    const { holds, tickets, payments } = ticketing.office;
    const { pool } = exchange.trading.orders;
    const ticketIds = [tickets.issue()];
    for (let year = 2027; year < 2127; year += 5) {
      for (const service of [exchange, ticketing]) service.onRestored(at(`${year}-01-01`));
      ticketIds.push(tickets.issue());
      const ids = [holds.lastId, payments.lastPaymentId, payments.lastRefundId, pool.idOf(pool.take())];
      expect(new Set([...ids.map(partitionOfId), ...ticketIds.map(partitionOfTicket)])).toEqual(
        new Set([partition]),
      );
    }
    expect([0, ...ticketIds].map((ticketId) => tickets.next(ticketId))).toEqual([...ticketIds, 0]);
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
