import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PagedMap } from "../personal/paged-map.ts";

const entriesOf = (map: PagedMap<number>): unknown[] => [
  map.size,
  ...map.keys().map((key) => [key, map.get(key)]),
];
const key = fc.constantFrom(1, 2, 63, 64, 65, 200, 999_999_999);
const steps = fc.array(fc.tuple(fc.constantFrom("set", "delete", "copy"), key, fc.nat(9)), {
  size: "medium",
});

test("a paged map behaves like a map, and each copy keeps the entries of its moment", async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      const [paged, model] = [new PagedMap(-1), new Map<number, number>()];
      const expected = (): unknown[] => [model.size, ...[...model].sort(([one], [other]) => one - other)];
      const copies: [ReturnType<typeof paged.copy>, unknown[]][] = [];
      for (const [action, at, value] of all) {
        if (action === "copy") copies.push([paged.copy(), expected()]);
        else for (const map of [paged, model]) map[action](at, value);
        expect(entriesOf(paged)).toEqual(expected());
      }
      for (const [pages, entries] of copies) {
        const adopted = new PagedMap(-1);
        adopted.adopt(pages);
        expect(entriesOf(adopted)).toEqual(entries);
      }
    }),
  );
});

test("only pages with entries take room", () => {
  const paged = new PagedMap("");
  for (let number = 1; number <= 1_000; number++) paged.set(number, "owner");
  for (let number = 1; number < 1_000; number++) paged.delete(number);
  expect(paged.copy()).toHaveLength(1);
});
