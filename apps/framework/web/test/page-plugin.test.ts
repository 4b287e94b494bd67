import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { startTestGateway, type TestGateway } from "../../../../gateway/test/test-gateway.ts";
import { builtPage } from "../page-assets.ts";
import { buildPage } from "../page-build.ts";
import { pagePlugin } from "../page-plugin.ts";

let served: TestGateway | undefined;
afterEach(() => served?.gateway.close());

test("the page is served at / under a policy of its own, and its files by names that never change", async () => {
  await buildPage();
  served = await startTestGateway({ plugins: [pagePlugin([])] });
  const { app } = served.gateway;
  const page = await app.inject("/");
  expect([page.statusCode, page.headers["content-type"], page.headers["cache-control"]]).toEqual([
    200,
    "text/html; charset=utf-8",
    "no-cache",
  ]);
  expect(page.headers["content-security-policy"]).toMatch(/^default-src 'none'; script-src 'self';/);

  const [, script] = /<script type="module" crossorigin src="([^"]+)"/.exec(page.body)!;
  const file = await app.inject({ url: script!, headers: { "accept-encoding": "gzip" } });
  expect([file.statusCode, file.headers["content-encoding"], file.headers["cache-control"]]).toEqual([
    200,
    "gzip",
    "public, max-age=31536000, immutable",
  ]);
  expect(existsSync(join(builtPage, script!))).toBe(true);
  const headers = { origin: "http://elsewhere.test" }; // A cache keeps one answer for each encoding.
  for (const url of ["/", script!]) {
    for (const encoding of ["gzip", "identity"]) {
      const { headers: got } = await app.inject({
        url,
        headers: { ...headers, "accept-encoding": encoding },
      });
      expect(got.vary).toMatch(/(^|, )Accept-Encoding$/);
    }
  }
});

test("the licences of the libraries in the page's files are served beside them", async () => {
  await buildPage();
  served = await startTestGateway({ plugins: [pagePlugin([])] });
  const { app } = served.gateway;
  expect((await app.inject("/")).body).toContain('rel="license" href="/licenses"');
  const { statusCode, headers, body } = await app.inject("/licenses");
  expect([statusCode, headers["content-type"]]).toEqual([200, "text/plain; charset=utf-8"]);
  for (const library of ["preact", "@preact/signals", "uplot"]) expect(body).toContain(library);
  expect(body).toMatch(/Permission is hereby granted/);
});

test("what is not there is answered as everywhere, also when somebody tries to climb out of the folder", async () => {
  served = await startTestGateway({ plugins: [pagePlugin([])] });
  for (const url of ["/nothing", "/assets/nothing.js", "/assets/..%2f..%2fpackage.json"]) {
    const { statusCode, headers } = await served.gateway.app.inject(url);
    expect([url, statusCode, headers["content-type"]]).toEqual([
      url,
      404,
      "application/problem+json; charset=utf-8",
    ]);
  }
});

test("a page with screens that the build lacks asks for a build", async () => {
  await buildPage();
  served = await startTestGateway({ plugins: [pagePlugin(["no-such-feature"])] });
  expect((await served.gateway.app.inject("/")).body).toContain("npm run build");
});
