import { expect, test } from "vitest";
import { forkReadme, withoutDeadLinks, withoutDeadRows, withoutSection, withTitle } from "../fork/pages.ts";

const PAGES: Readonly<Record<string, string>> = { "docs/keys.md": "# Keys\n\n## Roles\n", "docs/a.png": "" };

test("a link to a deleted page or heading becomes text, and a deleted picture goes", () => {
  const text =
    "[a](keys.md#roles) [b](keys.md#gone) [c](fix.md) ![d](a.png) ![e](b.png) [f](https://example.org/x)";
  expect(withoutDeadLinks(text, "docs/page.md", (path) => PAGES[path])).toBe(
    "[a](keys.md#roles) b c ![d](a.png)  [f](https://example.org/x)",
  );
});

test("the README loses rows about deleted things, and tables that have no row left", () => {
  const kept = "| run | |\n|--|--|\n| Keys? | [Keys](docs/keys.md), [FIX](docs/fix.md) |\n";
  const text = `| trade | |\n|--|--|\n| FIX? | [FIX](docs/fix.md) |\n\n${kept}| \`apps/exchange\` | both |\n`;
  expect(withoutDeadRows(text, (path) => path in PAGES)).toBe(kept);
});

test("the index loses a part that has no page left", () => {
  const partOf = (title: string, page: string): string =>
    `## ${title}\n\n| Page |\n|--|\n| [A](${page}) |\n\n`;
  const kept = partOf("Operating", "keys.md");
  expect(withoutDeadRows(partOf("Exchange", "fix.md") + kept, (path) => path === "keys.md")).toBe(kept);
});

test("a product's README replaces Lockstep's, with links from the root, but not a fork's own", () => {
  const own = "# Exchange\n\nBefore `npm run keep`.\n\n[Orders](../../docs/exchange.md#oco)\n";
  const written = forkReadme("# Lockstep\n\nBoth.\n", "apps/trading/README.md", own);
  expect(written).toMatch(/^# Exchange\n\n\[Orders\]\(docs\/exchange.md#oco\)\n\n## Manual\n/);
  expect(forkReadme("# Our own\n", "apps/trading/README.md", own)).toBe("# Our own\n");
});

test("a venue's name is text in the title, and replaces only a title that keep has written", () => {
  const named = withTitle("# Exchange\n\nText\n", "A*B <i> & $& Co", [undefined, "Exchange"]);
  expect(named).toBe("# A\\*B \\<i\\> & $& Co\n\nText\n");
  expect(withTitle(named, "Acme", ["A*B <i> & $& Co"])).toBe("# Acme\n\nText\n");
  expect(withTitle("# Our own\n", "Acme", ["Exchange"])).toBe("# Our own\n");
});

test("a section goes with its subsections", () => {
  expect(withoutSection("# A\n## B\n### C\n## D\n", "B")).toBe("# A\n## D\n");
});
