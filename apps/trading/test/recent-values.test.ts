import { expect, test } from "vitest";
import { RecentValues } from "../adapters/recent-values.ts";

test("the newest values are kept, and those that are read now and then", () => {
  const values = new RecentValues<number>(10);
  for (let at = 0; at < 100; at++) {
    values.set(`key ${at}`, at);
    expect(values.get("key 3")).toBe(at < 3 ? undefined : 3);
  }
  const newest = Array.from({ length: 9 }, (_, nth) => 91 + nth);
  expect(newest.map((at) => values.get(`key ${at}`))).toEqual(newest);
  expect(values.get("key 50")).toBeUndefined();
});
