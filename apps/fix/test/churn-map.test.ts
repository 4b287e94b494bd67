import { expect, test } from "vitest";
import { ChurnMap } from "../orders/churn-map.ts";

test("a churn map keeps its entries and their order while thousands come and go", () => {
  const [churn, plain] = [new ChurnMap<number, string>(), new Map<number, string>()];
  for (let key = 0; key < 5_000; key++) {
    for (const map of [churn, plain]) {
      map.set(key, `value ${key}`);
      if (key % 100 > 0) map.delete(key - 7);
    }
  }
  expect([...churn]).toEqual([...plain]);
  expect([churn.size, churn.has(4_999), churn.get(4_992)]).toEqual([plain.size, true, undefined]);
});

test("a loop that deletes each entry visits all of them", () => {
  const churn = new ChurnMap<number, number>();
  for (let key = 0; key < 1_000; key++) churn.set(key, key);
  for (const key of churn.values()) churn.delete(key);
  expect(churn.size).toBe(0);
});
