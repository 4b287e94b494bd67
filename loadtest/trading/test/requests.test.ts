import { expect, test } from "vitest";
import { nameOf } from "../requests/request-rows.ts";
import { costsOf, selectRows } from "../requests/requests.ts";

test("rows are selected by patterns, and a pattern without a row lists them", () => {
  expect(selectRows(["book.*integers", "batch/dec"]).map(nameOf)).toEqual([
    "place/batch/decimals",
    "book/http/integers",
  ]);
  expect(() => selectRows(["book", "bok"])).toThrow(/no row matches bok.*place\/http\/decimals/s);
});

test("a row is compared with the cheapest accepted form of its request on its transport", () => {
  const costsUs: Readonly<Record<string, number>> = {
    "place/http/integers": 100,
    "place/http/decimals": 150,
    "place/http/rejected/integers": 50,
    "place/ws/rejected/integers": 10,
    "book/http/decimals": 20,
  };
  const costs = costsOf(selectRows(Object.keys(costsUs)), (row) =>
    [1, 900, costsUs[nameOf(row)]].map((cpuUs) => ({ cpuUs, requestsPerSecond: 1 })),
  );
  expect(costs.map(({ ratio }) => ratio)).toEqual([1.5, 1, 0.5, undefined, 1]);
});
