import { createHash } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { startTestGateway } from "../../../../gateway/test/test-gateway.ts";
import { buildPage } from "../page-build.ts";
import { pagePlugin } from "../page-plugin.ts";
import { UiFiles } from "../ui-files.ts";

const SCREEN = 'import { addScreen } from "lockstep/ui";\n';
const SCREEN_URL = "/assets/ui/0/gates.js";

beforeAll(buildPage);

function fileWith(code: string): string {
  const path = join(mkdtempSync(join(tmpdir(), "ui-")), "gates.js");
  writeFileSync(path, code);
  return path;
}

async function serve(path: string) {
  const { gateway } = await startTestGateway({ plugins: [pagePlugin([], { ui: [path] })] });
  onTestFinished(() => gateway.close());
  return (url: string) => gateway.app.inject(url);
}

test("a screen runs before the shell, under a policy that allows no inline script but the import map", async () => {
  const get = await serve(fileWith(SCREEN));
  const { body, headers } = await get("/");
  const [, map] = /<script type="importmap">(.*?)<\/script>/.exec(body)!;
  const hash = createHash("sha256").update(map).digest("base64");
  expect(headers["content-security-policy"]).toContain(`script-src 'self' 'sha256-${hash}';`);
  expect(body).toMatch(/importmap[^]*gates\.js[^]*src="\/assets\/index/);
  const { imports } = JSON.parse(map) as { imports: Record<string, string> };
  expect((await get(imports["lockstep/ui"])).body).toContain(" as addScreen");
});

test("a node keeps serving the screen that it started with", async () => {
  const path = fileWith(SCREEN);
  const get = await serve(path);
  writeFileSync(path, "changed();");
  expect((await get(SCREEN_URL)).body).toBe(SCREEN);
  expect((await get("/assets/ui/revision")).statusCode).toBe(404);
});

test("under lockstep dev, a changed screen is served at once, with a new revision", async () => {
  vi.stubEnv("LOCKSTEP_DEV", "1");
  onTestFinished(() => void vi.unstubAllEnvs());
  const path = fileWith(SCREEN);
  const get = await serve(path);
  const { body: page } = await get("/");
  expect(page).toContain((await get("/assets/ui/revision")).body);
  writeFileSync(path, "changed();");
  expect(page).not.toContain((await get("/assets/ui/revision")).body);
  expect((await get(SCREEN_URL)).body).toBe("changed();");
});

test.each(['import {} from "./rules.js";', 'import "./rules.js";', "export * from './rules.js';"])(
  "a screen with %s is rejected with advice",
  (line) =>
    expect(() => new UiFiles([fileWith(SCREEN + line)])).toThrow(/imports \.\/rules\.js.*import type/),
);

test("a screen that is not compiled is named", () => {
  expect(() => new UiFiles(["dist/none.js"])).toThrow("dist/none.js does not exist");
});
