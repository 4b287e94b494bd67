import fc from "fast-check";
import { expect, test } from "vitest";
import { RecentOrderIds } from "../orders/recent-order-ids.ts";

test("the table answers as a map does, while its generations take turns", () => {
  const clientId = fc.nat(150).map((nth) => `order-${nth}`);
  const number = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
  const value = fc.oneof(
    number.map(String),
    number.map((each) => `W${each}`),
    fc.constantFrom("unreported", "deleted"),
  );
  fc.assert(
    fc.property(fc.array(fc.tuple(clientId, value), { minLength: 300, maxLength: 600 }), (steps) => {
      const ids = new RecentOrderIds(100, () => []);
      for (const [id, each] of steps) {
        if (each === "deleted") ids.delete(id);
        else ids.set(id, each === "unreported" ? undefined : each);
      }
      // Reading an id keeps it for longer, which makes others older.
      for (const [id, each] of new Map(steps.slice(-50))) {
        const isOrder = each !== "deleted" && each !== "unreported";
        expect([ids.has(id), ids.get(id)]).toEqual([each !== "deleted", isOrder ? each : undefined]);
      }
    }),
    { seed: 1, numRuns: 20 },
  );
});

test("similar ClOrdIDs are never taken for each other", () => {
  const ids = new RecentOrderIds(200_000, () => []);
  let confusedCount = 0;
  for (let nth = 1; nth <= 100_000; nth++) {
    for (const id of [`${nth}`, `20261227-${nth}-A`]) {
      if (ids.has(id)) confusedCount++;
      ids.set(id, String(nth));
    }
  }
  expect([confusedCount, ids.get("20261227-77-A")]).toEqual([0, "77"]);
});

test("an id is forgotten after two generations, unless it was read since or its order is open", () => {
  const ids = new RecentOrderIds(10, () => [["open", "1"]]);
  for (const id of ["open", "unused", "read"]) ids.set(id, "1");
  for (let nth = 0; nth < 100; nth++) {
    ids.set(`other-${nth}`, "2");
    if (nth % 5 === 0) ids.has("read");
  }
  expect(["open", "unused", "read", "other-70", "other-99"].filter((id) => ids.has(id))).toEqual([
    "open",
    "read",
    "other-99",
  ]);
});
