import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ApplicationNode } from "lockstep";
import { afterAll, beforeAll, expect, test } from "vitest";
import { application } from "../lobby.ts";
import { startNodeInProcess } from "../../../framework/host/test/node-in-process.ts";

const data = mkdtempSync(join(tmpdir(), "lockstep-lobby-"));
let node: ApplicationNode;
beforeAll(async () => {
  node = await startNodeInProcess(application, { data, demo: false });
});
afterAll(async () => {
  await node.stop();
  rmSync(data, { recursive: true });
});

const play = (key: string): Promise<Response> =>
  fetch(`${node.url}/lobby/play`, { method: "POST", headers: { "x-lockstep-key": key } });

test("a route of the application's own asks and sends in the name of its caller", async () => {
  expect(await (await play("dev")).json()).toEqual({ roomId: 1, seat: 1 });
  const again = await play("dev");
  expect([again.status, await again.json()]).toEqual([
    422,
    expect.objectContaining({ code: "ALREADY_SEATED", value: 1 }),
  ]);
  expect((await play("mallory")).status).toBe(401);
});

test("a page needs no key, and has a content security policy of its own", async () => {
  const page = await fetch(`${node.url}/lobby`);
  expect(page.headers.get("content-type")).toBe("text/html; charset=utf-8");
  expect(page.headers.get("content-security-policy")).toBe("default-src 'none'; style-src 'unsafe-inline'");
  expect(await page.text()).toContain("<tr><td>1<td>50 points<td>1 free");
});
