import { expect, test } from "vitest";
import { CoreMemory } from "../core/core-memory.ts";
import { ClosedOrders } from "../orders/closed-orders.ts";
import { OrderPool } from "../orders/order-pool.ts";
import { SLOTS_MAX } from "../orders/order-fields.ts";

test("the core's memory holds the most orders that an exchange may have, and they grow without a copy", () => {
  const memory = new CoreMemory();
  const pool = new OrderPool(memory);
  const first = pool.take();
  pool.place(first, 7, 1, 0, 100, 5, 0, 500);
  const last = pool.restore(SLOTS_MAX - 1); // The pool doubles until it has this slot.
  pool.place(last, 8, 1, 0, 101, 6, 0, 606);
  expect([pool.account(first), pool.account(last), memory.hasRoom]).toEqual([7, 8, true]);
  memory.ints(2 ** 27, "balances");
  expect(memory.hasRoom).toBe(true);
});

test("beside them, the core has room for their index and for the closed orders of 100,000 accounts", () => {
  const memory = new CoreMemory();
  new OrderPool(memory).restore(SLOTS_MAX - 1);
  memory.ints(4 * SLOTS_MAX, "clientOrderIds");
  const closed = new ClosedOrders(memory);
  for (let clientOrderId = 1; clientOrderId <= 32; clientOrderId++) {
    for (let accountId = 1; accountId <= 100_000; accountId++) closed.add(accountId, clientOrderId);
  }
  expect([closed.count, memory.hasRoom]).toEqual([3_200_000, true]);
});

test("an array that outgrows its room moves with its content, and leaves the next array alone", () => {
  const memory = new CoreMemory();
  const first = memory.ints(2 ** 22, "closedOrders").fill(7, 0, 1);
  const next = memory.ints(1, "owners").fill(9);
  const moved = memory.ints(2 ** 27, "closedOrders", first);
  expect([moved[0], moved[2 ** 26], next[0]]).toEqual([7, 0, 9]);
});
