import { expect, test } from "vitest";
import { chaptersOf } from "../documentation/api-groups.ts";

test("a group that is named twice lists its operations once", () => {
  const group = { title: "Trade", requests: { "exchange.markets": "List markets" } };
  const chapters = chaptersOf([{ path: "exchange.markets", tag: "exchange" }], [group, group], new Map());
  expect(chapters).toMatchObject([{ name: "Trade", operations: [{ title: "List markets" }] }]);
});
