import { expect, test } from "vitest";
import { textTable } from "../output/text-table.ts";

test("columns line up under wide characters, combining accents and escapes", () => {
  const rows = [
    ["東京", 1],
    ["Zoe\u0308", 22],
    ["a\nb", ""],
  ];
  expect(textTable(["name", "n"], rows).split("\n")).toEqual([
    "name    n",
    "東京    1",
    "Zoe\u0308     22",
    "a\\x0ab",
  ]);
});
