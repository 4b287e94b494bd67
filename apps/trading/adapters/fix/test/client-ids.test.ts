import { orderNumberOf } from "@lockstep/trading/adapters/order-numbers";
import type { LockstepClient } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { ClientIds } from "../orders/client-ids.ts";
import type { ReportedOrder } from "../orders/reported-order.ts";

test("an open order keeps its ClOrdID however many requests follow, and a closed one does not", () => {
  const client = { subscribe: () => undefined } as unknown as LockstepClient;
  const ids = new ClientIds(client, 2, "0.0", () => [{ clientId: "resting", orderId: "1" } as ReportedOrder]);
  ids.noteReported("resting", "1");
  ids.noteReported("closed", "2");
  ids.noteReported("read-again-and-again", "W3");
  for (let nth = 0; nth < 110_000; nth++) {
    ids.noteSent(String(nth));
    if (nth % 10_000 === 0) ids.isKnown("read-again-and-again");
  }
  expect(ids.isOfAlgoOrder("read-again-and-again")).toBe(true);
  expect([ids.isKnown("109999"), ids.orderIdOf("109999")]).toEqual([true, undefined]);
  expect([ids.orderIdOf("resting"), ids.orderIdOf("closed")]).toEqual(["1", undefined]);
});

test("a text stands for the number that earlier releases have stored for it", () => {
  expect(["order-1", "007", "7"].map(orderNumberOf)).toEqual(["7049724458784466", "8271210655331195", "7"]);
});
