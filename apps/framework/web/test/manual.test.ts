import { createHash } from "node:crypto";
import { beforeAll, expect, test } from "vitest";
import { startTestGateway, type TestGateway } from "../../../../gateway/test/test-gateway.ts";
import { repositoryFiles } from "../../tools/fork/repository-files.ts";
import type { ManualPage } from "../manual-page.ts";
import { manualPlugin } from "../manual-plugin.ts";
import { searchManual } from "../manual-search.ts";
import { buildPage } from "../page-build.ts";

let served: TestGateway;
beforeAll(async () => {
  await buildPage();
  served = await startTestGateway({ plugins: [manualPlugin] });
  return () => served.gateway.close();
});

async function page(url: string): Promise<string> {
  const { statusCode, headers, body } = await served.gateway.app.inject(url);
  expect([url, statusCode, headers["content-type"]]).toEqual([url, 200, "text/html; charset=utf-8"]);
  return body;
}

const linksIn = (html: string): string[] =>
  [...html.matchAll(/(?:href|src)="([^"]+)"/g)].map(([, link]) => link!.replaceAll("&amp;", "&"));

test("every link in the manual leads to a page, a heading or a file of the node", async () => {
  const waiting = ["/manual"];
  const pages = new Map<string, string>();
  for (const url of waiting) {
    const html = await page(url);
    pages.set(url, html);
    const next = linksIn(html).flatMap((link) => /^\/manual(?!\/files)[^#?]*/.exec(link) ?? []);
    waiting.push(...new Set(next.filter((each) => !waiting.includes(each))));
  }
  const docs = repositoryFiles(".", "docs/*.md");
  expect(pages.size).toBeGreaterThan(docs.length);
  const broken: string[] = [];
  for (const [url, html] of pages) {
    for (const link of linksIn(html)) {
      const [path = "", anchor] = link.split("#");
      if (/^[a-z]+:|^\/$/.test(path)) continue;
      const target = pages.get(path === "" ? url : path);
      const isThere =
        target === undefined
          ? (await served.gateway.app.inject(path)).statusCode === 200
          : anchor === undefined || target.includes(`id="${anchor}"`);
      if (!isThere) broken.push(`${url}: ${link}`);
    }
  }
  expect(broken).toEqual([]);
});

test("a page loads nothing from other places, and its policy admits only its own script", async () => {
  const { body, headers } = await served.gateway.app.inject("/manual/access-control");
  expect(body).not.toMatch(/<script |<link|src="http/);
  expect(Buffer.byteLength(body)).toBeLessThan(60_000);
  const hash = createHash("sha256").update(/<script>(.*)<\/script>/s.exec(body)![1]!);
  expect(headers["content-security-policy"]).toContain(`script-src 'sha256-${hash.digest("base64")}';`);
});

test("a page has the parts of the index at its side, with itself marked, and highlighted code", async () => {
  const html = await page("/manual/first-service");
  const navigation = /<nav id="all-pages".*?<\/nav>/s.exec(html)![0];
  expect(navigation).toMatch(/<h2>Getting started<\/h2>.*<h2>Operating<\/h2>/s);
  expect(navigation.match(/href="[^"]*" aria-current/g)).toEqual([
    'href="/manual/first-service" aria-current',
  ]);
  expect(html).toContain('<span class="hljs-keyword">import</span>');
});

test("the search lists the sections that have all words, and shows the search as text", async () => {
  const html = await page("/manual?search=Development+KEY");
  expect(html).toMatch(/<p role="status">\d+ found<\/p>/);
  expect(html).toContain('value="Development KEY"');
  const [first] = linksIn(html.split("<main")[1]!);
  expect(await page(first!.split("#")[0]!)).toContain(`id="${first!.split("#")[1]}"`);
  const none = await page("/manual?search=%3Cblink%3Ezzz");
  expect(none).toContain("No section has all these words.");
  expect(none).not.toContain("<blink>");
});

test("the search ranks titles before headings before text, and matches inside a word only as a last resort", () => {
  const pageOf = (title: string, heading: string, text: string): ManualPage => ({
    title,
    html: "",
    sections: [{ heading, anchor: "", text }],
  });
  const manual = {
    inside: pageOf("Keys", "Private keys", "clientOrderId"),
    text: pageOf("Receipts", "Totals", "VAT, VAT and more VAT"),
    heading: pageOf("Prices", "VAT rates", ""),
    title: pageOf("VAT", "VAT", ""),
  };
  const namesFor = (search: string): string[] => searchManual(manual, search).map(({ name }) => name);
  expect(namesFor("vat")).toEqual(["title", "heading", "text"]);
  expect(namesFor("orderid")).toEqual(["inside"]);
  expect(namesFor(" -- ")).toEqual([]);
});

test("a name that no page has is not found", async () => {
  for (const url of ["/manual/constructor", "/manual/files/..%2fmanual.json", "/manual/files/none.png"]) {
    expect((await served.gateway.app.inject(url)).statusCode).toBe(404);
  }
});
