import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Result } from "axe-core";
import type { Page } from "playwright-core";

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Lists axe's findings on the present page. */
export async function violations(page: Page): Promise<string[]> {
  if (await page.evaluate("!window.axe")) await page.evaluate(axeSource);
  // Describing the elements that pass, and copying those descriptions out of the page, takes longer than the checks.
  const found = await page.evaluate<Result[]>(
    "axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations)",
  );
  return found.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}`));
}
