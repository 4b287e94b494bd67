import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { builtPage } from "@lockstep/web/page-assets";
import { buildPage } from "@lockstep/web/page-build";
import { type PageContent, pagePlugin } from "@lockstep/web/page-plugin";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { startTestGateway } from "../../../gateway/test/test-gateway.ts";

beforeAll(buildPage);

async function served(content: PageContent, url: string = "/"): Promise<string> {
  const { gateway } = await startTestGateway({ plugins: [pagePlugin(content)] });
  onTestFinished(() => gateway.close());
  return (await gateway.app.inject(url)).body;
}

const filesOf = (html: string): string[] =>
  Array.from(html.matchAll(/(?:src|href)="(\/assets\/[^"]+)"/g), ([, path]) => path!);

test("the first load is at most 49 KB, before the parts that come later", async () => {
  const files = filesOf(await served(["trading", "theatre", "customers"]));
  expect(files.length).toBeGreaterThan(2);
  const bytes = files.reduce((sum, path) => sum + statSync(join(builtPage, `${path}.gz`)).size, 0);
  expect(bytes).toBeLessThan(49_000);
});

test.each([
  [["trading"], ["trading", "index"]],
  [["theatre"], ["theatre", "index"]],
  [
    ["trading", "theatre"],
    ["trading", "theatre", "index"],
  ],
  ["exchange", ["theatre", "trading", "index"]],
] as const)("the page of %j runs the scripts %j, and names all that they import", async (content, names) => {
  const html = await served(content);
  expect(Array.from(html.matchAll(/<script [^>]*src="\/assets\/([a-z]+)/g), ([, name]) => name)).toEqual(
    names,
  );
  const files = filesOf(html);
  const imported = files.flatMap((path) =>
    Array.from(
      readFileSync(join(builtPage, path), "utf8").matchAll(/(?:from|import)"\.\/([^"]+)"/g),
      ([, file]) => `/assets/${file}`,
    ),
  );
  expect(imported.length).toBeGreaterThan(0);
  expect(files).toEqual(expect.arrayContaining(imported));
});

test.each([
  ["trading", "ticketing."],
  ["theatre", "exchange."],
])("the first load of %s alone has no code that uses %s", async (feature, otherService) => {
  const files = filesOf(await served([feature]));
  const hasOther = (path: string): boolean =>
    readFileSync(join(builtPage, path), "utf8").includes(otherService);
  expect(files.filter(hasOther)).toEqual([]);
});

test("the licences include those of the features' libraries, with the notice that one requires", async () => {
  const licenses = await served("exchange", "/licenses");
  for (const text of ["lightweight-charts", "jsqr", "TradingView, Inc."]) expect(licenses).toContain(text);
});
