import { expect, test } from "vitest";
import { CoreMemory } from "../core/core-memory.ts";
import { OrderPool, SLOTS_MAX } from "../orders/order-pool.ts";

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
