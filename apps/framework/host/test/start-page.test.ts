import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { expect, test } from "vitest";
import { answerWhileStarting } from "../node/start-page.ts";
import { until } from "@lockstep/test-kit/until";

test("a node that waits for others is alive and takes no requests, until its gateway listens", async () => {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const close = answerWhileStarting("127.0.0.1", port!, 0);
  await until(async () => (await fetch(`${url}/livez`).catch(() => undefined))?.ok === true, "it answers");
  const refused = await fetch(`${url}/v1/exchange/markets`);
  expect([refused.status, refused.headers.get("retry-after")]).toEqual([503, "1"]);
  expect(await refused.json()).toMatchObject({ code: "NO_LEADER" });
  const page = await fetch(url, { headers: { accept: "text/html,*/*" } });
  expect([page.status, await page.text()]).toEqual([503, expect.stringContaining("Lockstep starts")]);
  await close();
  await expect(fetch(`${url}/livez`)).rejects.toThrow("fetch failed");
});

test("a quick start opens nothing", async () => {
  const [port] = await freePorts(1);
  await answerWhileStarting("127.0.0.1", port!)();
  await expect(fetch(`http://127.0.0.1:${port}/livez`)).rejects.toThrow("fetch failed");
});
