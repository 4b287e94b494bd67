import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snippetsOf } from "../../../../../docs/test/page-snippets.ts";

test("the pages show the lines that the client libraries are tested with", () => {
  const pages = ["docs/exchange/binance-api.md", "apps/trading/adapters/binance/README.md"];
  const shown = pages
    .flatMap((page) => snippetsOf(readFileSync(page, "utf8")))
    .filter(({ language }) => language === "js");
  expect(shown).toHaveLength(5);
  for (const { file, text } of shown) expect(text).toBe(readFileSync(file!, "utf8"));
});
