import { expect, test } from "vitest";
import { ConnectionTable } from "../values/connection-table.ts";

/** Connections are named by their address and a number: `a1`. */
function tableOf(max: number, names: string, anonymousMax?: number) {
  const evicted: string[] = [];
  const table = new ConnectionTable<string>(max, (name) => evicted.push(name), anonymousMax);
  const add = (name: string): boolean => table.add(name, name[0]!);
  for (const name of names.split(" ")) add(name);
  return { table, evicted, add };
}

test("a full table evicts the longest idle connection of the address that has the most", () => {
  const { table, evicted, add } = tableOf(4, "b1 a1 a2 a3");
  table.touch("a1", "a");
  for (const name of ["c1", "a4", "a5"]) expect(add(name)).toBe(true);
  expect(evicted).toEqual(["a2", "a3", "a1"]);
});

test("an authenticated connection stays, and the newcomer is refused only if all others are", () => {
  const { table, evicted, add } = tableOf(2, "a1 a2");
  table.authenticate("a1");
  expect(add("a3")).toBe(true);
  table.authenticate("a3");
  expect(add("b1")).toBe(false);
  expect(evicted).toEqual(["a2", "b1"]);
});

test("a proxy's connection counts for the client that has used it last", () => {
  const { table, evicted, add } = tableOf(4, "p1 p2 p3 p4");
  table.authenticate("p3");
  for (const name of ["p2", "p3", "p4"]) table.touch(name, "x");
  add("p5");
  expect(evicted).toEqual(["p2"]);
});

test("anonymous connections may have a lower bound of their own", () => {
  expect(tableOf(10, "a1 b1 b2", 2).evicted).toEqual(["b1"]);
});

test("the largest address is found again after connections have closed", () => {
  const { table, evicted, add } = tableOf(5, "a1 a2 a3 b1 b2");
  for (const name of ["a1", "a2", "a3"]) table.delete(name);
  for (const name of ["c1", "d1", "e1", "f1"]) add(name);
  expect([evicted, table.size]).toEqual([["b1"], 5]);
});
