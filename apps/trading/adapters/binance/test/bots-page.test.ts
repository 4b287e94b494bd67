import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snippetsOf } from "../../../../../docs/test/page-snippets.ts";

test("the page shows the lines that the client libraries are tested with", () => {
  const shown = snippetsOf(readFileSync("docs/exchange/binance-api.md", "utf8")).filter(
    ({ language }) => language === "js",
  );
  expect(shown).toHaveLength(5);
  for (const { file, text } of shown) expect(text).toBe(readFileSync(file!, "utf8"));
});
