import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import { expect, test } from "vitest";
import { lastRowsById, pageById, rowsById, sumsBy } from "../partitions/joins.ts";

const message = {
  definition: { fields: { rows: { kind: "group", entriesMax: 3 } } },
} as unknown as MessageProtocol;
const reply = (...ids: number[]): { rows: { id: number }[] } => ({ rows: ids.map((id) => ({ id })) });

test("rows of partitions whose ranges of ids alternate are cut in the order of their ids", () => {
  const replies = [reply(1, 1_001), reply(101, 1_101)];
  expect(rowsById("rows", "id", 2)(replies, message)).toEqual(reply(1, 101));
  expect(sumsBy("id", "rows")(replies, message)).toEqual(reply(1, 101, 1_001));
  expect(lastRowsById("rows", "id")(replies, message)).toEqual(reply(101, 1_001, 1_101));
  expect(pageById("rows", "id")(replies, message)).toEqual({ ...reply(1, 101, 1_001), cursor: "1101" });
});

test("a joined page ends at the earliest cursor of any partition", () => {
  const replies = [reply(1, 1_001), { ...reply(101), cursor: "102" }];
  expect(pageById("rows", "id")(replies, message)).toEqual({ ...reply(1, 101), cursor: "102" });
});
