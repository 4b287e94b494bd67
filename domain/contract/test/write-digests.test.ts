import { expect, test } from "vitest";
import { bool, data, group, u53, utf8 } from "../fields.ts";
import { RowDigest } from "../services/declaration/write-digests.ts";

const fields = {
  total: u53("number"),
  'guest "name"': utf8(20, "text under a name that is no identifier"),
  isPaid: bool("flag"),
  token: data(4, "bytes"),
  seats: group(4, "list", { row: u53("number in a list") }),
};
const places = {
  total: { form: "number" },
  'guest "name"': { form: "text" },
  isPaid: { form: "bool" },
  token: { form: "data" },
  seats: { form: "list", fields: { row: { form: "number" } } },
};
const FIRST = {
  total: 5,
  'guest "name"': "Zoë",
  isPaid: true,
  token: Uint8Array.of(1, 2),
  seats: [{ row: 3 }],
};
const SECOND = { ...FIRST, total: 2 ** 53 - 1, isPaid: false, seats: [{ row: 4 }, { row: 0 }] };

/** Takes a row through these values. @returns the digests of its parts */
function digestsAfter(...rows: (Record<string, unknown> | undefined)[]): number[] {
  const digest = new RowDigest({ path: "desk.rooms", place: "100.rooms 1", fields, places }, {});
  const writes: Parameters<RowDigest["add"]>[0] = {
    add: (part, change) => void (part.total = (part.total + change) | 0),
  };
  for (const [at, row] of rows.entries()) digest.add(writes, -(2 ** 31), rows[at - 1], row);
  return digest.parts.map(({ total }) => total);
}

test("the digests of a row are those that release 7 has stored", () => {
  expect(digestsAfter(FIRST)).toEqual([
    -2147483648, -1405766022, 4335563, 176585368, 555087495, 149311062, 585303490,
  ]);
  expect(digestsAfter(SECOND)).toEqual([
    -2147483648, 1983103469, 4335563, 0, 555087495, 475207492, 2033851007,
  ]);
});

test("a digest depends only on the net change", () => {
  expect(digestsAfter(FIRST, SECOND)).toEqual(digestsAfter(SECOND));
  expect(new Set(digestsAfter(FIRST, SECOND, undefined))).toEqual(new Set([0]));
});
