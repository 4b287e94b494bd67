import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { expect, test, vi } from "vitest";
import { Table } from "../history/table.ts";

test("a table keeps the rows that commits change in memory, and lets go of many that they do not", () => {
  const store = new MemoryHistoryStore();
  const table = new Table("rows", store.rows);
  const read = vi.spyOn(store.rows, "get");
  const commit = (count: number): void => {
    for (let id = 0; id < count; id++) table.set([id], { id });
    store.transaction(() => table.write());
  };
  commit(5_000);
  expect([table.get([7]), read.mock.calls.length]).toEqual([{ id: 7 }, 0]);
  commit(1);
  expect([table.get([7]), read.mock.calls.length]).toEqual([{ id: 7 }, 1]);
});
